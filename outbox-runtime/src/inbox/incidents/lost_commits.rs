//! Notices that the database has lost commits of handlers, whose messages the broker does not deliver again.
//!
//! A database loses its newest commits. So the consumer remembers the last commit of each short period, and checks
//! that these are still there. For the time in which no instance ran, only the database's identity shows a restore or a
//! failover, but not whether it lost anything.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::time::{Instant, timeout};
use tracing::debug;

use crate::coordination::incidents::IncidentKind;
use crate::domain::Message;
use crate::error::error_text;
use crate::inbox::context::Context;
use crate::inbox::handlers::Handler;
use crate::lock::lock;
use crate::store::{Backend, Error, RecentCommit, Signal};

/// The period of which one commit is remembered. No failover is faster.
const PERIOD: Duration = Duration::from_millis(100);
/// Maximum number of commits that wait for a check.
const MAX_UNCHECKED: usize = 256;
/// Without new commits, only one in this many rounds has a check.
const IDLE_ROUNDS: u32 = 6;

const CHECKING: &str = "checking the commits of handlers";
const KIND: IncidentKind = IncidentKind::LostCommits;

/// The commits that wait for a check, each with the beginning of its period.
#[derive(Default)]
pub(crate) struct RecentCommits(Mutex<Vec<(Instant, RecentCommit)>>);

impl RecentCommits {
    pub(crate) fn add_handled<DB: Backend>(&self, handler: Handler<DB>, message: &Message) {
        self.add(handler, message, None);
    }

    pub(crate) fn add_parked<DB: Backend>(
        &self,
        handler: Handler<DB>,
        message: &Message,
        key: String,
    ) {
        self.add(handler, message, Some(key));
    }

    fn add<DB: Backend>(
        &self,
        handler: Handler<DB>,
        message: &Message,
        parked_key: Option<String>,
    ) {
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
pub(crate) struct CommitCheckTask<DB: Backend> {
    context: Arc<Context<DB>>,
    recent: Arc<RecentCommits>,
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
}

impl<DB: Backend> CommitCheckTask<DB> {
    pub(crate) fn new(context: &Arc<Context<DB>>, recent: Arc<RecentCommits>) -> Self {
        Self {
            context: Arc::clone(context),
            recent,
            commits: Vec::new(),
            kept: 0,
            parked: None,
            identity: None,
            is_open: false,
            idle_rounds: 0,
        }
    }

    /// Checks the commits at intervals, until the consumer stops.
    pub(crate) async fn run(mut self) {
        let context = Arc::clone(&self.context);
        let mut signals = context.outbox.inner.signals.subscribe(Signal::Consumers);
        let watch = async {
            loop {
                if let Err(error) = context.outbox.unless_lost(CHECKING, self.check()).await {
                    // The health has the failures of the lease's statements.
                    debug!(reason = error_text::of_error(&error), "{CHECKING} failed");
                    self.idle_rounds = 0;
                }
                let interval = context.options.lease / 3;
                match self.is_open {
                    true => drop(timeout(interval, signals.changed()).await),
                    false => tokio::time::sleep(interval).await,
                }
            }
        };
        context.stop.run_until_cancelled(watch).await;
    }

    async fn check(&mut self) -> Result<(), Error> {
        let (outbox, health) = (&self.context.outbox, &self.context.health);
        let known = self.commits.len();
        if known < MAX_UNCHECKED {
            let new = std::mem::take(&mut *lock(&self.recent.0));
            self.commits
                .extend(new.into_iter().map(|(_, commit)| commit));
        }
        if self.commits.len() == known && !self.is_open && self.idle_rounds > 0 {
            self.idle_rounds -= 1;
            return Ok(());
        }
        let (mut connection, store) = (outbox.connection().await?, self.context.store());
        let row = outbox.read_incident(&mut connection, KIND).await?;
        let found = store.missing_commits(&mut connection, &self.commits).await;
        let (mut missing, identity) = found.map_err(Error::database(CHECKING))?;
        if self.parked.is_some() && self.identity.as_ref() != Some(&identity) {
            let parked = self.parked.as_slice();
            let found = store.missing_commits(&mut connection, parked).await;
            missing += found.map_err(Error::database(CHECKING))?.0;
        }
        drop(connection);
        let is_replaced = !row.last_seen.is_empty() && row.last_seen != identity;
        let detail = match missing {
            1.. => Some(
                "the database has lost commits of handlers, so acknowledged messages have no effect",
            ),
            _ if is_replaced && self.identity.is_none() => Some(
                "the database was restored or replaced while this instance was stopped, so acknowledged messages \
                 may have no effect",
            ),
            _ => None,
        };
        if let Some(detail) = detail {
            outbox.open_incident(KIND, detail).await?;
            self.commits.clear();
            self.parked = None;
        }
        if row.last_seen != identity {
            outbox.store_last_seen(KIND, &identity).await?;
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
        outbox.report_incident(health, KIND, detail);
        Ok(())
    }
}
