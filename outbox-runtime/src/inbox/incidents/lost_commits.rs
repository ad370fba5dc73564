//! Notices that the database has lost commits of handlers, whose messages the broker does not deliver again.
//!
//! A database loses its newest commits. So the consumer remembers the last commit of each short period, and checks
//! that these are still there. `ack_check.rs` covers the time in which no instance ran. If the database's identity has
//! changed in that time, the incident opens unless it is certain that nothing was lost.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use tokio::sync::watch;
use tokio::time::{Instant, timeout};

use super::ack_check::AckCheck;
use super::replay_tracker::ReplayTracker;
use crate::coordination::incidents::IncidentKind;
use crate::domain::Message;
use crate::inbox::context::Context;
use crate::inbox::handlers::Handler;
use crate::inbox::source::Source;
use crate::lock::lock;
use crate::service::store_read;
use crate::store::marks::IncidentMark;
use crate::store::{Error, RecentCommit, Signal};
use crate::task::Task;

/// The period of which one commit is remembered. No failover is faster.
const PERIOD: Duration = Duration::from_millis(100);
/// Maximum number of commits that wait for a check.
const MAX_UNCHECKED: usize = 256;
/// Without new commits, only one in this many rounds has a check.
const IDLE_ROUNDS: u32 = 6;
/// The longest time for the check at a shutdown.
const LAST_CHECK: Duration = Duration::from_secs(2);

const CHECKING: &str = "checking the commits of handlers";
const KIND: IncidentKind = IncidentKind::LostCommits;

/// The commits that wait for a check, each with the beginning of its period.
#[derive(Default)]
pub(crate) struct RecentCommits(Mutex<Vec<(Instant, RecentCommit)>>);

impl RecentCommits {
    pub(crate) fn add_handled(&self, handler: Handler, message: &Message) {
        self.add(handler, message, None);
    }

    pub(crate) fn add_parked(&self, handler: Handler, message: &Message, key: String) {
        self.add(handler, message, Some(key));
    }

    fn add(&self, handler: Handler, message: &Message, parked_key: Option<String>) {
        let commit = RecentCommit {
            consumer: handler.registration.consumer,
            message_id: message.metadata.message_id.as_uuid(),
            parked_key,
            at: Instant::now(),
        };
        let mut all = lock(&self.0);
        let is_full = all.len() >= MAX_UNCHECKED;
        match all.last_mut() {
            Some((start, last)) if is_full || commit.at - *start < PERIOD => *last = commit,
            _ => all.push((commit.at, commit)),
        }
    }
}

/// Checks that the database still has the recent commits.
pub(crate) struct CommitCheckTask {
    context: Arc<Context>,
    recent: Arc<RecentCommits>,
    source: Source,
    acks: Arc<AckCheck>,
    marks: Arc<ReplayTracker>,
    /// Whether the identity has changed while this instance was stopped, and a loss is neither ruled out nor reported.
    is_in_doubt: bool,
    /// Whether that change was a promotion or a move, which includes the tables of other modules.
    is_whole_database: bool,
    /// The commits for the next check. The newest handled message stays, for a restore while the service is idle.
    commits: Vec<RecentCommit>,
    /// How many of `commits` are from the last successful check.
    kept: usize,
    /// The newest checked commit, if it has parked a message. An operator can discard and purge that, so it is only
    /// checked again when the identity changes.
    parked: Option<RecentCommit>,
    /// The identity of the database at the last successful check.
    identity: Option<String>,
    is_open: bool,
    idle_rounds: u32,
    signals: watch::Receiver<u64>,
}

#[async_trait]
impl Task for CommitCheckTask {
    fn name(&self) -> &'static str {
        CHECKING
    }

    async fn tick(&mut self) -> Result<Duration, Error> {
        self.check(false).await?;
        Ok(self.context.options.lease / 3)
    }

    async fn woken(&mut self) {
        tokio::select! {
            Ok(()) = self.signals.changed(), if self.is_open => {}
            () = self.acks.opened.notified() => self.is_open = true,
        }
    }

    fn failed(&mut self, _: &Error) {
        self.idle_rounds = 0;
    }
}

impl CommitCheckTask {
    pub(crate) fn new(
        context: &Arc<Context>,
        recent: Arc<RecentCommits>,
        source: &Source,
        acks: &Arc<AckCheck>,
        marks: &Arc<ReplayTracker>,
    ) -> Self {
        Self {
            context: Arc::clone(context),
            recent,
            source: source.clone(),
            acks: Arc::clone(acks),
            marks: Arc::clone(marks),
            is_in_doubt: false,
            is_whole_database: false,
            commits: Vec::new(),
            kept: 0,
            parked: None,
            identity: None,
            is_open: false,
            idle_rounds: 0,
            signals: context.service.signals.subscribe(Signal::Consumers),
        }
    }

    /// The first check after all instances have stopped gracefully, in which the broker can rule out a loss. It must
    /// end before the lease begins, because other instances can't distinguish that lease from the one of a crash.
    pub(crate) async fn start(&mut self) {
        let context = Arc::clone(&self.context);
        if self.source.inspector().is_some() {
            let checked = timeout(context.options.broker_timeout, self.check(true));
            // After a failure, the first tick checks again.
            context.stop.run_until_cancelled(checked).await;
        }
    }

    /// The last check, within `limit`. The next start trusts the stored marks, which can have passed lost commits.
    pub(crate) async fn finish(&mut self, limit: Duration) {
        let has_marks = self.source.inspector().is_some();
        if self.identity.is_some() && (has_marks || self.is_in_doubt) {
            self.idle_rounds = 0;
            let _ = timeout(limit.min(LAST_CHECK), self.check(false)).await;
        }
    }

    /// Whether the broker proves that the database knows all acknowledged messages.
    async fn knows_all_acks(&self) -> bool {
        let Some(broker) = self.source.inspector() else {
            return false;
        };
        let partitions = match self.source.subscriber.leased_partitions() {
            Some(all) => (0..all.get()).map(Some).collect(),
            None => vec![None],
        };
        self.acks.knows_all(broker, partitions).await
    }

    /// Whether the changed identity can mean a loss. If the outboxes have the positions, nothing is lost if all were
    /// restored together with the inbox. The result can change, because the relay of another outbox can start later.
    fn must_report_doubt(&self) -> bool {
        let is_covered = |all: BTreeSet<(String, String)>| {
            let own = self.context.service.location();
            let is_included =
                |one: &(String, String)| *one == own || self.is_whole_database && one.0 == own.0;
            !all.is_empty() && all.iter().all(is_included)
        };
        self.is_in_doubt && !self.source.outboxes().is_some_and(is_covered)
    }

    /// Stores the address of the database, and returns whether it had another one.
    async fn has_moved(&self) -> Result<bool, Error> {
        let service = &self.context.service;
        let marks = store_read!(service, CHECKING, read_marks())?;
        let before = marks.get(IncidentMark::Address);
        let (address, _) = service.location();
        if before == Some(address.as_str()) {
            return Ok(false);
        }
        service.store_mark(IncidentMark::Address, &address).await?;
        Ok(before.is_some())
    }

    async fn check(&mut self, trusts_marks: bool) -> Result<(), Error> {
        let (service, health) = (&self.context.service, &self.context.health);
        let known = self.commits.len();
        if known < MAX_UNCHECKED {
            let new = std::mem::take(&mut *lock(&self.recent.0));
            self.commits
                .extend(new.into_iter().map(|(_, commit)| commit));
        }
        let is_idle = self.commits.len() == known && !self.is_open && !self.must_report_doubt();
        if is_idle && self.idle_rounds > 0 {
            self.idle_rounds -= 1;
            return Ok(());
        }
        let (mut connection, store) = (service.connection().await?, self.context.store());
        let row = service.read_incident(&mut *connection, KIND).await?;
        let found = store.missing_commits(&mut *connection, &self.commits).await;
        let (mut missing, mut identity) = found.map_err(Error::database(CHECKING))?;
        let timeline = store.timeline(&mut *connection).await;
        identity += &timeline.map_err(Error::database(CHECKING))?;
        if self.parked.is_some() && self.identity.as_ref() != Some(&identity) {
            let parked = self.parked.as_slice();
            let found = store.missing_commits(&mut *connection, parked).await;
            missing += found.map_err(Error::database(CHECKING))?.0;
        }
        drop(connection);
        let is_replaced = !row.last_seen.is_empty() && row.last_seen != identity;
        let has_outboxes = self.source.outboxes().is_some();
        if self.identity.is_none() && has_outboxes && service.database.has_server {
            // The identity begins with the OID of the inbox.
            let has_same_tables = row.last_seen.split(' ').next() == identity.split(' ').next();
            self.is_whole_database |= self.has_moved().await? || has_same_tables;
        }
        if is_replaced && self.identity.is_none() {
            self.is_in_doubt = !(trusts_marks && self.knows_all_acks().await);
        }
        let detail = match missing {
            1.. => Some(
                "the database has lost commits of handlers, so acknowledged messages have no effect",
            ),
            _ if self.must_report_doubt() => Some(
                "the database was restored or replaced while this instance was stopped, so acknowledged messages \
                 may have no effect",
            ),
            _ => None,
        };
        if let Some(detail) = detail {
            service.open_incident(KIND, detail).await?;
            self.commits.clear();
            (self.parked, self.is_in_doubt) = (None, false);
            if missing > 0 {
                self.marks.store_again();
            }
        }
        if row.last_seen != identity {
            service.store_last_seen(KIND, &identity).await?;
        }
        if let Some(last) = self
            .commits
            .last()
            .filter(|_| self.commits.len() > self.kept)
        {
            self.parked = last.parked_key.is_some().then(|| last.clone());
        }
        let newest = self
            .commits
            .drain(..)
            .rfind(|commit| commit.parked_key.is_none());
        self.commits.extend(newest);
        self.kept = self.commits.len();
        let detail = row.open_detail().or(detail);
        (self.identity, self.is_open) = (Some(identity), detail.is_some());
        self.idle_rounds = IDLE_ROUNDS - 1;
        service.report_incident(health, KIND, detail);
        Ok(())
    }
}
