//! Finds a message that crashes the process, and makes it a dead letter. See `docs/decisions/crashes.md`.
//!
//! 1. After a sign of a crash, an instance *watches* its next attempts: each has a row in `inbox_attempt` while it runs.
//! 2. A message that already has a row was running at a crash. It runs alone, and its row counts that first.
//! 3. A message that has not survived [`MAX_RUNS_ALONE`] such runs is not tried again.
//!
//! Each attempt, batch and external call holds a [`RunGuard`], so that another one can run alone.

use std::collections::HashSet;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::sync::{RwLock, RwLockReadGuard, RwLockWriteGuard};
use tokio::time::sleep;
use tracing::{Level, warn};

use crate::domain::MessageId;
use crate::error::error_text;
use crate::health::Problems;
use crate::inbox::context::Context;
use crate::inbox::failure::{Failure, FailureCause};
use crate::inbox::limits::count_down;
use crate::lock::lock;
use crate::store::{AttemptStep, Error, Receipt};

/// The number of crashes during which a message ran alone, after which it is a dead letter.
const MAX_RUNS_ALONE: i32 = 3;
/// The number of attempts that are watched after a lease has expired. Duplicates don't count.
const WATCHED_ATTEMPTS: usize = 1_000;
/// The number of retries that are watched after a start beside another lease. Parked messages don't wait until the
/// lease of a crashed instance has expired.
const WATCHED_RETRIES: usize = 100;
/// Delay before an attempt that another instance may be making.
const BUSY_DELAY: Duration = Duration::from_millis(200);

const RECORDING: &str = "recording an attempt";

/// The consumer and the message of an attempt.
type AttemptId = (String, MessageId);

/// Which attempts are watched, and which are running.
pub(crate) struct CrashWatch {
    context: Arc<Context>,
    /// The numbers of attempts and of retries that are still to be watched.
    attempts: AtomicUsize,
    retries: AtomicUsize,
    /// Whether the last message was a duplicate. After a crash or a lost connection to the broker, many follow each other.
    pub(crate) expects_duplicates: AtomicBool,
    /// A message that runs alone is its writer.
    running: RwLock<()>,
    /// The rows that this process may have written and has not deleted. They are no sign of a crash.
    own_rows: Mutex<HashSet<AttemptId>>,
}

/// The right to run the user's code. End it with [`CrashWatch::end`].
pub(crate) struct RunGuard<'a> {
    unwatched: Option<RwLockReadGuard<'a, ()>>,
    /// With the problem that names the message.
    alone: Option<(RwLockWriteGuard<'a, ()>, Box<Problems>)>,
    /// The attempt, if it has a row.
    pub(crate) watched: Option<AttemptId>,
    /// How often the message has begun to run alone, including this time.
    runs_alone: i32,
}

impl RunGuard<'_> {
    /// Whether the message must become a dead letter without an attempt.
    pub(super) const fn is_crashing(&self) -> bool {
        self.runs_alone > MAX_RUNS_ALONE
    }
}

/// Whose row an attempt can find when it begins.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Rivals {
    /// Only that of a crashed process.
    None,
    /// Also that of a running instance that has the message too.
    OtherInstances,
}

/// The failure of a message that crashes the process.
pub(super) fn crashed(guard: Option<&RunGuard<'_>>) -> Failure {
    Failure {
        cause: FailureCause::Crash,
        // Building the event can crash too, so it is tried once.
        raises_event: guard.is_some_and(|guard| guard.runs_alone == MAX_RUNS_ALONE + 1),
        ..Failure::refused(format!(
            "the process crashed again and again, the last {MAX_RUNS_ALONE} times while it handled only this message; \
             look for an abort, a stack overflow, a lack of memory or a kill, and then requeue or discard the message"
        ))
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
            running: RwLock::default(),
            own_rows: Mutex::default(),
        }
    }

    pub(crate) fn count_attempt(&self) {
        count_down(&self.attempts);
    }

    /// Whether all attempts are watched. Batches are off then.
    pub(crate) fn is_watching(&self) -> bool {
        let saw_crash = &self.context.service.saw_crash;
        if saw_crash.load(Ordering::Relaxed) {
            self.attempts.store(WATCHED_ATTEMPTS, Ordering::Relaxed);
            saw_crash.store(false, Ordering::Relaxed);
        }
        self.attempts.load(Ordering::Relaxed) > 0
    }

    pub(crate) fn is_watching_retries(&self) -> bool {
        self.is_watching() || self.retries.load(Ordering::Relaxed) > 0
    }

    /// Counts the retry of a parked message. Returns whether it must be watched.
    pub(crate) fn count_retry(&self) -> bool {
        self.is_watching() || count_down(&self.retries)
    }

    /// Waits until no message runs alone.
    pub(crate) async fn begin_unwatched(&self) -> RunGuard<'_> {
        let unwatched = match self.running.try_read() {
            Ok(unwatched) => unwatched,
            Err(_) => {
                // On SQLite, a kept transaction would block the attempts that are running.
                self.context.connections.return_kept();
                self.running.read().await
            }
        };
        RunGuard {
            unwatched: Some(unwatched),
            alone: None,
            watched: None,
            runs_alone: 0,
        }
    }

    /// Waits until a delivered message may run.
    pub(crate) async fn begin_delivered(
        &self,
        consumer: &str,
        id: MessageId,
    ) -> Result<RunGuard<'_>, Error> {
        if !self.is_watching() || Box::pin(self.is_redelivery(consumer, id)).await {
            return Ok(self.begin_unwatched().await);
        }
        loop {
            let guard = self.begin_watched((consumer.to_owned(), id)).await?;
            if guard.watched.is_some() || self.context.stop.is_cancelled() {
                return Ok(guard);
            }
        }
    }

    /// Records an attempt, and waits until it may run. If another instance may be making it too, it is not watched,
    /// and begins after a pause.
    pub(crate) async fn begin_watched(&self, attempt: AttemptId) -> Result<RunGuard<'_>, Error> {
        Box::pin(self.watch(attempt, Rivals::OtherInstances)).await
    }

    /// Records an attempt that no other instance can be making, and waits until it may run.
    pub(crate) async fn begin_exclusive(&self, attempt: AttemptId) -> Result<RunGuard<'_>, Error> {
        Box::pin(self.watch(attempt, Rivals::None)).await
    }

    /// Records that the process has survived an attempt.
    pub(crate) async fn end(&self, guard: RunGuard<'_>) {
        if let Some(attempt) = &guard.watched {
            Box::pin(self.end_attempt(attempt)).await;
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
            let (connection, store) = (open.transaction.connection(), self.context.store());
            let receipts = store.receipts(connection, &[id.as_uuid()]).await;
            let receipts = receipts.map_err(Error::database(RECORDING))?;
            open.transaction.abandon();
            Ok(receipts)
        };
        let receipts = self.context.service.unless_lost(RECORDING, read).await;
        let is_own = |one: &Receipt| one.consumer == consumer && one.is_discarded.is_none();
        receipts.is_ok_and(|receipts| receipts.iter().any(is_own))
    }

    async fn watch(&self, attempt: AttemptId, rivals: Rivals) -> Result<RunGuard<'_>, Error> {
        let mut guard = self.begin_unwatched().await;
        let is_own = !lock(&self.own_rows).insert(attempt.clone());
        let begun = self.store_step(AttemptStep::Begin, &attempt).await?;
        if is_own || begun == Some(0) {
            guard.watched = Some(attempt);
            return Ok(guard);
        }
        guard.unwatched = None;
        self.context.connections.return_kept();
        if begun.is_none() && rivals == Rivals::OtherInstances {
            lock(&self.own_rows).remove(&attempt);
            sleep(BUSY_DELAY).await;
            return Ok(self.begin_unwatched().await);
        }
        let (name, id) = (self.context.handlers.names.shown(&attempt.0), attempt.1);
        let problem = Box::new(Problems::new(&self.context.health));
        let name = name.trim_start_matches('@');
        let reason = format!(
            "message {id} of {name} runs alone, and the other messages of this instance wait, because its process has \
             crashed or was killed; give a deployment a grace period above `shutdown_deadline`"
        );
        problem.set(&format!("runs alone#{id} of {name}"), Some(reason));
        guard.alone = Some((self.running.write().await, problem));
        let runs = self.store_step(AttemptStep::BeginAlone, &attempt).await?;
        guard.runs_alone = runs.unwrap_or_default();
        warn!(
            consumer = self.context.handlers.names.shown(&attempt.0),
            message_id = %attempt.1,
            "an earlier attempt of this message has not ended, probably because its process crashed; {}",
            if guard.is_crashing() { "it becomes a dead letter" } else { "it runs alone" }
        );
        guard.watched = Some(attempt);
        Ok(guard)
    }

    async fn end_attempt(&self, attempt: &AttemptId) {
        match self.store_step(AttemptStep::End, attempt).await {
            Ok(_) => drop(lock(&self.own_rows).remove(attempt)),
            Err(error) => {
                self.context
                    .health
                    .log(Level::WARN, RECORDING, error_text::of_error(&error))
            }
        }
    }

    async fn store_step(
        &self,
        step: AttemptStep,
        (consumer, id): &AttemptId,
    ) -> Result<Option<i32>, Error> {
        let store = async {
            let mut transaction = self.context.connections.begin_checked().await?;
            let (connection, store) = (transaction.connection(), self.context.store());
            let runs = store
                .record_attempt(connection, step, consumer, id.as_uuid())
                .await;
            let runs = runs.map_err(Error::database(RECORDING))?;
            transaction.commit().await.map(|()| runs)
        };
        self.context
            .service
            .unless_lost(RECORDING, Box::pin(store))
            .await
    }
}
