//! Notices that the database has lost commits of handlers, whose messages the broker does not deliver again.
//!
//! A database loses its newest commits. So the consumer remembers the last commit of each short period, and checks
//! that these are still there. For the time in which no instance ran, only the database's identity shows a restore or a
//! failover, but not whether it lost anything.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::time::{Instant, timeout};
use tracing::debug;

use super::Pipeline;
use super::attempt::Effect;
use crate::domain::Message;
use crate::error::error_text;
use crate::inbox::handlers::Handler;
use crate::incidents::IncidentKind;
use crate::lock::lock;
use crate::store::{Backend, Error, MessageToPark, RecentCommit, Signal};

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
pub(super) struct RecentCommits(Mutex<Vec<(Instant, RecentCommit)>>);

impl RecentCommits {
    fn add(&self, commit: RecentCommit) {
        let mut all = lock(&self.0);
        let is_full = all.len() >= MAX_UNCHECKED;
        match all.last_mut() {
            Some((start, last)) if is_full || commit.at - *start < PERIOD => *last = commit,
            _ => all.push((commit.at, commit)),
        }
    }
}

/// The state of the checks.
#[derive(Default)]
struct Checks {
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

impl<DB: Backend> Pipeline<DB> {
    /// Remembers the commit of an attempt.
    pub(super) fn remember(&self, effect: Effect, handler: Handler<DB>, message: &Message) {
        if effect == Effect::Committed {
            self.add_commit(handler, message, None);
        } else if effect == Effect::Parked
            && let Ok(key) = handler.key(message)
        {
            self.add_commit(handler, message, Some(key));
        }
    }

    /// Remembers that a message was parked. One without a key is left out: it leaves no trace if it is a duplicate.
    pub(super) fn remember_parked(&self, parked: &MessageToPark<'_>) {
        let handler = self
            .handlers
            .find(parked.consumer, &parked.message.metadata);
        if let Some((handler, key)) = handler.zip(parked.idempotency_key) {
            self.add_commit(handler, parked.message, Some(key.to_owned()));
        }
    }

    fn add_commit(&self, handler: Handler<DB>, message: &Message, parked_key: Option<String>) {
        self.commits.add(RecentCommit {
            consumer: handler.registration.consumer,
            message_id: message.metadata.message_id.as_uuid(),
            parked_key,
            at: Instant::now(),
        });
    }

    /// Checks the commits at intervals, until the consumer stops.
    pub(super) async fn watch_commits(self: Arc<Self>) {
        let mut signals = self.outbox.inner.signals.subscribe(Signal::Consumers);
        let mut checks = Checks::default();
        let watch = async {
            loop {
                let check = self
                    .outbox
                    .unless_lost(CHECKING, self.check_commits(&mut checks));
                if let Err(error) = check.await {
                    // The health has the failures of the lease's statements.
                    debug!(reason = error_text::of_error(&error), "{CHECKING} failed");
                    checks.idle_rounds = 0;
                }
                let interval = self.options.lease / 3;
                match checks.is_open {
                    true => drop(timeout(interval, signals.changed()).await),
                    false => tokio::time::sleep(interval).await,
                }
            }
        };
        self.stop.run_until_cancelled(watch).await;
    }

    async fn check_commits(&self, checks: &mut Checks) -> Result<(), Error> {
        let known = checks.commits.len();
        if known < MAX_UNCHECKED {
            let new = std::mem::take(&mut *lock(&self.commits.0));
            checks
                .commits
                .extend(new.into_iter().map(|(_, commit)| commit));
        }
        if checks.commits.len() == known && !checks.is_open && checks.idle_rounds > 0 {
            checks.idle_rounds -= 1;
            return Ok(());
        }
        let (mut connection, queries) =
            (self.outbox.connection().await?, &self.outbox.inner.queries);
        let row = self.outbox.read_incident(&mut connection, KIND).await?;
        let found = DB::missing_commits(&mut connection, queries, &checks.commits).await;
        let (mut missing, identity) = found.map_err(Error::database(CHECKING))?;
        if checks.parked.is_some() && checks.identity.as_ref() != Some(&identity) {
            let parked = checks.parked.as_slice();
            let found = DB::missing_commits(&mut connection, queries, parked).await;
            missing += found.map_err(Error::database(CHECKING))?.0;
        }
        drop(connection);
        let is_replaced = !row.last_seen.is_empty() && row.last_seen != identity;
        let detail = match missing {
            1.. => Some(
                "the database has lost commits of handlers, so acknowledged messages have no effect",
            ),
            _ if is_replaced && checks.identity.is_none() => Some(
                "the database was restored or replaced while this instance was stopped, so acknowledged messages \
                 may have no effect",
            ),
            _ => None,
        };
        if let Some(detail) = detail {
            self.outbox.open_incident(KIND, detail).await?;
            checks.commits.clear();
            checks.parked = None;
        }
        if row.last_seen != identity {
            self.outbox.store_last_seen(KIND, &identity).await?;
        }
        if let Some(last) = checks
            .commits
            .last()
            .filter(|_| checks.commits.len() > checks.kept)
        {
            checks.parked = last.parked_key.is_some().then(|| last.clone());
        }
        let newest = checks
            .commits
            .drain(..)
            .rfind(|commit| commit.parked_key.is_none());
        checks.commits.extend(newest);
        checks.kept = checks.commits.len();
        let detail = row.open_detail().or(detail);
        (checks.identity, checks.is_open) = (Some(identity), detail.is_some());
        checks.idle_rounds = IDLE_ROUNDS - 1;
        self.outbox.report_incident(&self.health, KIND, detail);
        Ok(())
    }
}
