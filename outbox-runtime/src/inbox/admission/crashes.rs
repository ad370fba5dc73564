//! Finds a message that crashes the process, and makes it a dead letter.
//!
//! A stack overflow or a lack of memory rolls the handler's transaction back, so nothing counts the attempt. The message is
//! redelivered, and the next start crashes too. Counting each attempt before it runs would double the commits. So:
//!
//! 1. After a sign of a crash, an instance *watches* its next attempts: each has a row in `inbox_attempt` while it runs.
//! 2. If a message finds the row of an earlier attempt, it was running when its process ended. That proves nothing,
//!    because other messages ran too. It is a *suspect*, and `suspects.rs` runs it so that a further crash can be counted.
//! 3. After [`MAX_RUNS`] such crashes, it is not tried again.
//!
//! A row can also belong to a process that is alive: another instance can have the same message, or can't reach the
//! database. So a row is believed only if it is old and no instance lists the message as running, and its owner tries
//! to delete it until that succeeds. `docs/decisions/crashes.md` has the alternatives.

use std::collections::{HashMap, HashSet};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::sync::OwnedRwLockReadGuard;
use tokio::time::{Instant, sleep};
use tracing::{Level, warn};

use super::suspects::{Suspect, Suspects};
use crate::domain::MessageId;
use crate::error::error_text;
use crate::health::{HealthReason, Problems};
use crate::inbox::context::Context;
use crate::inbox::failure::Failure;
use crate::inbox::limits::count_down;
use crate::inbox::running::is_listed;
use crate::lock::lock;
use crate::store::{AttemptStep, EarlierRow, Error, FailureCode, Receipt};

/// The number of runs as a suspect that a message must fail to survive, to become a dead letter.
pub(super) const MAX_RUNS: i32 = 3;
/// The number of attempts that are watched after a lease has expired. Duplicates don't count.
const WATCHED_ATTEMPTS: usize = 1_000;
/// The number of retries that are watched after a start beside another lease. Parked messages don't wait until the
/// lease of a crashed instance has expired.
const WATCHED_RETRIES: usize = 100;
/// The pause before a handler that could not begin asks again. It also waits this long for its turn as a suspect.
pub(crate) const DEFERRAL: Duration = Duration::from_millis(500);
/// Within this time, a living instance has deleted the row of a handler, or lists the message in `inbox_running`.
const MIN_AGE: Duration = Duration::from_secs(10);

const RECORDING: &str = "recording an attempt";

/// The consumer and the message of an attempt.
pub(super) type AttemptId = (String, MessageId);

/// Which attempts are watched, and which are running.
pub(crate) struct CrashWatch {
    context: Arc<Context>,
    /// The numbers of attempts and of retries that are still to be watched.
    attempts: AtomicUsize,
    retries: AtomicUsize,
    /// Whether the last message was a duplicate. After a crash or a lost connection to the broker, many follow each other.
    pub(crate) expects_duplicates: AtomicBool,
    suspects: Arc<Suspects>,
    /// The rows that this process may have written and has not deleted. They are no sign of a crash.
    own_rows: Mutex<HashSet<AttemptId>>,
    /// The attempts that have found an earlier row, and must wait. They stay watched, even if their message is parked or
    /// redelivered before its turn. A suspect has the time at which this instance has last renewed its row.
    deferred: Mutex<HashMap<AttemptId, Option<Instant>>>,
}

/// The right to run the user's code. Each attempt, batch and request holds one. End it with [`CrashWatch::end`].
pub(crate) struct RunGuard {
    /// Lets a suspect wait until this run has ended.
    _pass: Option<OwnedRwLockReadGuard<()>>,
    /// With the problem that names it in the health.
    suspect: Option<Box<(Suspect, Problems)>>,
    /// The attempt, if it has a row.
    pub(crate) watched: Option<AttemptId>,
}

impl RunGuard {
    /// The failure of a message that must become a dead letter without an attempt.
    pub(super) fn crash(&self) -> Option<Failure> {
        let runs = self.suspect.as_ref()?.0.runs;
        (runs > MAX_RUNS).then(|| Failure {
            cause: FailureCode::Crash,
            // Building the event can crash too, so it is tried once.
            raises_event: runs == MAX_RUNS + 1,
            ..Failure::refused(format!(
                "the process crashed again and again, the last {MAX_RUNS} times while this message was the only suspect; \
                 look for an abort, a stack overflow, a lack of memory or a kill, and then requeue or discard the message"
            ))
        })
    }
}

impl CrashWatch {
    /// `has_leases` is whether another instance had a lease at the start.
    pub(super) fn new(context: &Arc<Context>, has_leases: bool) -> Self {
        Self {
            context: Arc::clone(context),
            attempts: AtomicUsize::new(0),
            retries: AtomicUsize::new(if has_leases { WATCHED_RETRIES } else { 0 }),
            expects_duplicates: AtomicBool::new(false),
            suspects: Suspects::new(context),
            own_rows: Mutex::default(),
            deferred: Mutex::default(),
        }
    }

    pub(crate) fn count_attempt(&self) {
        count_down(&self.attempts);
    }

    /// Whether all attempts are watched.
    fn is_watching(&self) -> bool {
        let saw_crash = &self.context.service.saw_crash;
        if saw_crash.load(Ordering::Relaxed) {
            self.attempts.store(WATCHED_ATTEMPTS, Ordering::Relaxed);
            saw_crash.store(false, Ordering::Relaxed);
        }
        self.attempts.load(Ordering::Relaxed) > 0 || self.watches_first_requests()
    }

    /// Whether the attempts with a message are watched, so that it takes no shortcut.
    pub(crate) fn watches(&self, id: MessageId) -> bool {
        self.is_watching() || self.is_deferred(id)
    }

    fn is_deferred(&self, id: MessageId) -> bool {
        lock(&self.deferred).keys().any(|attempt| attempt.1 == id)
    }

    /// Whether even the first requests of external calls are watched.
    pub(crate) fn watches_first_requests(&self) -> bool {
        self.suspects.has_repeated()
    }

    pub(crate) fn is_watching_retries(&self) -> bool {
        self.is_watching() || self.retries.load(Ordering::Relaxed) > 0
    }

    /// Counts the retry of a parked message. Returns whether it must be watched.
    pub(crate) fn count_retry(&self, id: MessageId) -> bool {
        self.watches(id) || count_down(&self.retries)
    }

    /// Waits until no suspect runs alone.
    pub(crate) async fn begin_unwatched(&self) -> RunGuard {
        RunGuard {
            _pass: Some(self.suspects.pass().await),
            suspect: None,
            watched: None,
        }
    }

    /// Waits until a delivered message may run. Returns `None` as [`begin_watched`](Self::begin_watched) does.
    pub(crate) async fn begin_delivered(
        &self,
        consumer: &str,
        id: MessageId,
    ) -> Result<Option<RunGuard>, Error> {
        let is_new = async || !Box::pin(self.is_redelivery(consumer, id)).await;
        if self.is_deferred(id) || self.is_watching() && is_new().await {
            return Box::pin(self.begin_watched((consumer.to_owned(), id), None)).await;
        }
        Ok(Some(self.begin_unwatched().await))
    }

    /// Records that the process has survived an attempt. It outlasts an outage of the database, because the row would
    /// otherwise look like a crash.
    pub(crate) async fn end(&self, guard: RunGuard) {
        let (Some(attempt), mut failures) = (&guard.watched, 0) else {
            return;
        };
        while !Box::pin(self.end_attempt(attempt)).await && !self.context.stop.is_cancelled() {
            failures += 1;
            let backoff = sleep(self.context.options.database_backoff(failures));
            self.context.stop.run_until_cancelled(backoff).await;
        }
        if guard.suspect.is_some() {
            Box::pin(self.suspects.survived(attempt)).await;
        }
    }

    /// Ends the attempts that were cancelled, so that a shutdown does not count as a crash.
    pub(crate) async fn end_cancelled_attempts(&self) {
        let attempts = lock(&self.own_rows).clone();
        for attempt in &attempts {
            self.end_attempt(attempt).await;
        }
    }

    /// Whether a message follows a duplicate, and was handled too. A read is cheaper than watching it.
    async fn is_redelivery(&self, consumer: &str, id: MessageId) -> bool {
        if !self.expects_duplicates.load(Ordering::Relaxed) {
            return false;
        }
        let read = async {
            let mut open = self.context.connections.begin().await?;
            let connection = open.transaction.connection();
            let store = self.context.store();
            let receipts = store.receipts(connection, &[id.as_uuid()]).await;
            let receipts = receipts.map_err(Error::database(RECORDING))?;
            open.transaction.abandon();
            Ok(receipts)
        };
        let receipts = self.context.service.unless_lost(RECORDING, read).await;
        let is_own = |one: &Receipt| one.consumer == consumer && one.is_discarded.is_none();
        receipts.is_ok_and(|receipts| receipts.iter().any(is_own))
    }

    /// Records an attempt, and waits until it may run. Returns `None` if it can't run now, because another instance may be
    /// making it, or because other suspects come first. The caller then frees its ticket, and asks again later.
    ///
    /// Only a claimed call has `start_by`. Its claim proves that no other instance is making the attempt.
    pub(crate) async fn begin_watched(
        &self,
        attempt: AttemptId,
        start_by: Option<Instant>,
    ) -> Result<Option<RunGuard>, Error> {
        let context = &*self.context;
        let mut guard = self.begin_unwatched().await;
        let deferred = lock(&self.deferred).get(&attempt).copied();
        // A deferred attempt has found the row of another one. That stays true if the following statement fails.
        let is_own = deferred.is_none() && !lock(&self.own_rows).insert(attempt.clone());
        let asked_at = Instant::now();
        let mut min_age = MIN_AGE.min(context.options.lease);
        // A row that this instance has just renewed is young, but no other instance can have believed it since.
        if start_by.is_some() || deferred.flatten().is_some_and(|at| at.elapsed() < min_age) {
            min_age = Duration::ZERO;
        }
        let earlier = record(context, AttemptStep::Begin(min_age), &attempt).await?;
        if is_own || earlier == EarlierRow::None {
            guard.watched = Some(self.adopt(attempt));
            return Ok(Some(guard));
        }
        lock(&self.own_rows).remove(&attempt);
        lock(&self.deferred).insert(attempt.clone(), None);
        drop(guard);
        context.connections.return_kept();
        let EarlierRow::Left(stored) = earlier else {
            return Ok(None);
        };
        if start_by.is_none() && is_listed(context, &attempt.0, &[attempt.1]).await {
            return Ok(None);
        }
        let start_by = start_by.unwrap_or_else(|| Instant::now() + DEFERRAL);
        let Some(suspect) = self.suspects.begin(&attempt, stored, start_by).await? else {
            lock(&self.deferred).insert(attempt, Some(asked_at));
            return Ok(None);
        };
        let problems = self.report(&attempt, suspect.runs);
        Ok(Some(RunGuard {
            _pass: None,
            suspect: Some(Box::new((suspect, problems))),
            watched: Some(self.adopt(attempt)),
        }))
    }

    /// Makes the row of an attempt that begins this instance's own.
    fn adopt(&self, attempt: AttemptId) -> AttemptId {
        lock(&self.deferred).remove(&attempt);
        lock(&self.own_rows).insert(attempt.clone());
        attempt
    }

    /// One row can also be left by an outage. So only a message that has not survived a run as a suspect degrades the
    /// health.
    fn report(&self, (consumer, message_id): &AttemptId, runs: i32) -> Problems {
        let consumer = self.context.handlers.names.shown(consumer);
        let problems = Problems::new(&self.context.health);
        let name = consumer.trim_start_matches('@');
        if runs == 1 {
            let cause = "its process has stopped or lost the database";
            warn!(consumer, %message_id, "an earlier attempt has not ended, because {cause}; the next one starts alone");
        } else if let left @ 1.. = MAX_RUNS - runs + 1 {
            let reason = format!(
                "message {message_id} of {name} was running when its process crashed or was killed, and becomes a \
                 dead letter after {left} more"
            );
            let reason = HealthReason::new(
                reason,
                "give a deployment a grace period above `shutdown_deadline`",
            );
            problems.set(&format!("suspect#{message_id} of {name}"), Some(reason));
        }
        problems
    }

    /// Returns `false` if it should be tried again.
    async fn end_attempt(&self, attempt: &AttemptId) -> bool {
        let Err(error) = record(&self.context, AttemptStep::End, attempt).await else {
            lock(&self.own_rows).remove(attempt);
            return true;
        };
        let text = error_text::of_error(&error);
        self.context.health.log(Level::WARN, RECORDING, text);
        !error.is_transient()
    }
}

/// Commits a step of an attempt.
pub(super) async fn record(
    context: &Context,
    step: AttemptStep,
    (consumer, id): &AttemptId,
) -> Result<EarlierRow, Error> {
    let store = async {
        let mut transaction = context.connections.begin_checked().await?;
        let connection = transaction.connection();
        let store = context.store();
        let earlier = store.record_attempt(connection, step, consumer, id.as_uuid());
        let earlier = earlier.await.map_err(Error::database(RECORDING))?;
        transaction.commit().await.map(|()| earlier)
    };
    let service = &context.service;
    service.unless_lost(RECORDING, Box::pin(store)).await
}
