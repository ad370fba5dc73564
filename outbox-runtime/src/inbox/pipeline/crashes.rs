//! Finds a message that crashes the process, and makes it a dead letter. See `docs/decisions/crashes.md`.
//!
//! 1. After a sign of a crash, an instance *watches* its next attempts: each has a row in `inbox_attempt` while it runs.
//! 2. A message that already has a row was running at a crash. It runs alone, and its row counts that first.
//! 3. A message that has not survived [`MAX_RUNS_ALONE`] such runs is not tried again.
//!
//! Each attempt, batch and external call holds a [`Turn`], so that another one can run alone.

use std::collections::HashSet;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use tokio::sync::{RwLock, RwLockReadGuard, RwLockWriteGuard};
use tokio::time::sleep;
use tracing::warn;

use super::Pipeline;
use super::retry_task::BUSY_DELAY;
use crate::domain::MessageId;
use crate::error::error_text;
use crate::inbox::connections::{count_down, return_to_pool};
use crate::inbox::failure::Failure;
use crate::lock::lock;
use crate::store::{AttemptStep, Backend, DueLane, Error, Receipt, TakeResult, TakenMessage};
use crate::unit_of_work::WriteTransaction;

/// The number of crashes during which a message ran alone, after which it is a dead letter.
const MAX_RUNS_ALONE: i32 = 3;
/// The number of attempts that are watched after a lease has expired. Duplicates don't count.
const WATCHED_ATTEMPTS: usize = 1_000;
/// The number of retries that are watched after a start beside another lease. Parked messages don't wait until the
/// lease of a crashed instance has expired.
const WATCHED_RETRIES: usize = 100;

const RECORDING: &str = "recording an attempt";

/// The consumer and the message of an attempt.
type AttemptId = (String, MessageId);

/// Which attempts are watched, and which are running.
pub(super) struct CrashWatch {
    /// The numbers of attempts and of retries that are still to be watched.
    attempts: AtomicUsize,
    retries: AtomicUsize,
    turns: RwLock<()>,
    /// The rows that this process may have written and has not deleted. They are no sign of a crash.
    own_rows: Mutex<HashSet<AttemptId>>,
}

/// The right to run the code of a handler. End it with [`Pipeline::end_turn`].
pub(super) struct Turn<'a> {
    shared: Option<RwLockReadGuard<'a, ()>>,
    alone: Option<RwLockWriteGuard<'a, ()>>,
    watched: Option<AttemptId>,
    /// Whether the message must become a dead letter without an attempt.
    pub(super) is_crashing: bool,
}

impl Turn<'_> {
    /// Lets another message run alone, while this one waits.
    pub(super) fn unlock(&mut self) {
        self.shared = None;
    }
}

impl CrashWatch {
    /// `has_leases` is whether another instance had a lease at the start.
    pub(super) fn new(has_leases: bool) -> Self {
        Self {
            attempts: AtomicUsize::new(0),
            retries: AtomicUsize::new(if has_leases { WATCHED_RETRIES } else { 0 }),
            turns: RwLock::default(),
            own_rows: Mutex::default(),
        }
    }

    pub(super) fn count_attempt(&self) {
        count_down(&self.attempts);
    }
}

/// The failure of a message that crashes the process.
pub(super) fn crashed() -> Failure {
    Failure {
        is_crash: true,
        ..Failure::refused(format!(
            "the process crashed again and again, the last {MAX_RUNS_ALONE} times while it handled only this message; \
             look for an abort, a stack overflow, a lack of memory or a kill, and then requeue or discard the message"
        ))
    }
}

impl<DB: Backend> Pipeline<DB> {
    /// Whether all attempts are watched. Batches are off then.
    pub(super) fn is_watching(&self) -> bool {
        let (saw_crash, attempts) = (&self.outbox.inner.saw_crash, &self.crashes.attempts);
        if saw_crash.load(Ordering::Relaxed) {
            attempts.store(WATCHED_ATTEMPTS, Ordering::Relaxed);
            saw_crash.store(false, Ordering::Relaxed);
        }
        attempts.load(Ordering::Relaxed) > 0
    }

    /// Waits until no message runs alone.
    pub(super) async fn shared_turn(&self) -> Turn<'_> {
        let turns = &self.crashes.turns;
        let shared = match turns.try_read() {
            Ok(shared) => shared,
            Err(_) => {
                // On SQLite, a kept transaction would block the attempts that have their turn.
                Box::pin(self.connections.return_kept()).await;
                turns.read().await
            }
        };
        Turn {
            shared: Some(shared),
            alone: None,
            watched: None,
            is_crashing: false,
        }
    }

    /// Waits for the turn of a delivered message.
    pub(super) async fn turn_of(&self, consumer: &str, id: MessageId) -> Result<Turn<'_>, Error> {
        if !self.is_watching() || Box::pin(self.is_redelivery(consumer, id)).await {
            return Ok(self.shared_turn().await);
        }
        loop {
            let turn = Box::pin(self.watched_turn((consumer.to_owned(), id), false)).await?;
            if turn.watched.is_some() || self.stop.is_cancelled() {
                return Ok(turn);
            }
        }
    }

    /// Whether a message follows a duplicate, and was handled too. A read is cheaper than watching it.
    async fn is_redelivery(&self, consumer: &str, id: MessageId) -> bool {
        if !self.expects_duplicates.load(Ordering::Relaxed) {
            return false;
        }
        let read = async {
            let mut open = self.connections.begin().await?;
            let (connection, queries) = (open.transaction.connection(), &self.outbox.inner.queries);
            let receipts = DB::receipts(connection, queries, &[id.as_uuid()]).await;
            let receipts = receipts.map_err(Error::database(RECORDING))?;
            return_to_pool(open.transaction).await;
            Ok(receipts)
        };
        let receipts = self.outbox.unless_lost(RECORDING, read).await;
        let is_own = |one: &Receipt| one.consumer == consumer && one.is_discarded.is_none();
        receipts.is_ok_and(|receipts| receipts.iter().any(is_own))
    }

    /// Records an attempt that no other instance can be making, and waits for its turn.
    pub(super) async fn exclusive_turn(
        &self,
        consumer: &str,
        id: MessageId,
    ) -> Result<Turn<'_>, Error> {
        Box::pin(self.watched_turn((consumer.to_owned(), id), true)).await
    }

    /// Takes the first message out of a lane, in its turn. A rollback puts it back.
    pub(super) async fn take_in_turn(
        &self,
        lane: &DueLane,
    ) -> Result<(Turn<'_>, WriteTransaction<DB>, TakeResult), Error> {
        let (mut turn, mut is_watched) = (self.shared_turn().await, false);
        loop {
            let (transaction, taken) = self.take_parked(lane).await?;
            let attempt = match &taken {
                TakeResult::Message(first) if self.runs_handler(lane, first) => {
                    is_watched =
                        is_watched || self.is_watching() || count_down(&self.crashes.retries);
                    is_watched.then(|| (lane.consumer.clone(), first.message.metadata.message_id))
                }
                _ => None,
            };
            if attempt == turn.watched {
                return Ok((turn, transaction, taken));
            }
            // The row must be committed before the transaction of the attempt begins.
            transaction.rollback().await?;
            self.end_turn(turn).await;
            turn = match attempt {
                Some(attempt) => Box::pin(self.watched_turn(attempt, false)).await?,
                None => self.shared_turn().await,
            };
        }
    }

    /// Whether the next step of a parked message is its handler. An external call has a turn of its own.
    fn runs_handler(&self, lane: &DueLane, parked: &TakenMessage) -> bool {
        let handler = self.handlers.find(&lane.consumer, &parked.message.metadata);
        handler.is_some_and(|one| one.registration.after.is_none() || parked.answer.is_some())
    }

    /// Records an attempt, and waits for its turn.
    ///
    /// Unless `is_exclusive`, a new row can be that of another instance that has the message too. The turn is not
    /// watched then, and begins after a pause.
    async fn watched_turn(
        &self,
        attempt: AttemptId,
        is_exclusive: bool,
    ) -> Result<Turn<'_>, Error> {
        let mut turn = self.shared_turn().await;
        let is_own = !lock(&self.crashes.own_rows).insert(attempt.clone());
        let begun = self.record_step(AttemptStep::Begin, &attempt).await?;
        if is_own || begun == Some(0) {
            turn.watched = Some(attempt);
            return Ok(turn);
        }
        turn.unlock();
        self.connections.return_kept().await;
        if begun.is_none() && !is_exclusive {
            lock(&self.crashes.own_rows).remove(&attempt);
            sleep(BUSY_DELAY).await;
            return Ok(self.shared_turn().await);
        }
        turn.alone = Some(self.crashes.turns.write().await);
        let runs = self.record_step(AttemptStep::BeginAlone, &attempt).await?;
        turn.is_crashing = runs > Some(MAX_RUNS_ALONE);
        warn!(
            consumer = self.handlers.names.shown(&attempt.0),
            message_id = %attempt.1,
            "an earlier attempt of this message has not ended, probably because its process crashed; {}",
            if turn.is_crashing { "it becomes a dead letter" } else { "it runs alone" }
        );
        turn.watched = Some(attempt);
        Ok(turn)
    }

    /// Records that the process has survived an attempt.
    pub(super) async fn end_turn(&self, turn: Turn<'_>) {
        if let Some(attempt) = &turn.watched {
            Box::pin(self.end_attempt(attempt)).await;
        }
    }

    /// Ends the attempts that were cancelled, so that a shutdown does not count as a crash.
    pub(super) async fn end_cancelled_attempts(&self) {
        let attempts = lock(&self.crashes.own_rows).clone();
        for attempt in &attempts {
            self.end_attempt(attempt).await;
        }
    }

    async fn end_attempt(&self, attempt: &AttemptId) {
        match self.record_step(AttemptStep::End, attempt).await {
            Ok(_) => drop(lock(&self.crashes.own_rows).remove(attempt)),
            Err(error) => warn!(reason = error_text::of_error(&error), "{RECORDING} failed"),
        }
    }

    async fn record_step(
        &self,
        step: AttemptStep,
        (consumer, id): &AttemptId,
    ) -> Result<Option<i32>, Error> {
        let record = async {
            let mut transaction = self.connections.begin_checked().await?;
            let (connection, queries) = (transaction.connection(), &self.outbox.inner.queries);
            let runs = DB::record_attempt(connection, queries, step, consumer, id.as_uuid()).await;
            let runs = runs.map_err(Error::database(RECORDING))?;
            transaction.commit().await.map(|()| runs)
        };
        self.outbox.unless_lost(RECORDING, Box::pin(record)).await
    }
}
