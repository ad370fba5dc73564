//! Runs the messages that are suspected of a crash, so that the next crash shows which one is guilty.
//!
//! The simple proof is to run a suspect while nothing else runs. But a suspect can be a job of 30 minutes, and the whole
//! instance would wait for it. So a suspect is alone only for its first two seconds, which is enough for a stack overflow
//! or an abort. If it runs longer, it is a *long suspect*, and the other messages continue beside it.
//!
//! Before a suspect runs, its row in `inbox_attempt` counts the crash that may follow. If it survives, the row is deleted.
//! Four more rules keep an innocent long job from collecting the crashes of others:
//!
//! - If another suspect begins beside it, its count drops by one, but not below 1, until that one has ended.
//! - Its count is stored as a negative number. After the next crash, it begins only when its instance has been running for
//!   two leases, and no other suspect runs. So it stays out of a crash loop, and long suspects run one at a time.
//! - While it runs as a suspect for the second time, all attempts are watched. So another message that crashes the process
//!   becomes a suspect at once.
//! - When another message becomes a dead letter for its crashes, the count of the job returns to 1.

use std::mem;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::sync::{
    Mutex as AsyncMutex, OwnedMutexGuard, OwnedRwLockReadGuard, OwnedRwLockWriteGuard, RwLock,
};
use tokio::time::{Instant, sleep, timeout, timeout_at};
use tokio_util::sync::{CancellationToken, DropGuard};
use tokio_util::task::TaskTracker;
use tokio_util::task::task_tracker::TaskTrackerToken;
use tracing::debug;

use super::crashes::{AttemptId, MAX_RUNS, record};
use crate::error::error_text;
use crate::inbox::context::Context;
use crate::lock::lock;
use crate::store::{AttemptStep, Error};

/// How long a suspect waits for the messages that are already running.
const DRAIN: Duration = Duration::from_secs(1);
/// How long a suspect runs alone.
const ALONE: Duration = Duration::from_secs(2);

pub(super) struct Suspects {
    context: Arc<Context>,
    started_at: Instant,
    /// Running messages hold read locks. A suspect installs a new, write-locked gate, and waits up to `DRAIN` for the readers
    /// of the old one. So later suspects don't wait for the same long job again.
    gate: Mutex<Arc<RwLock<()>>>,
    /// Held while a suspect is alone, and during the pause before the next suspect.
    turn: Arc<AsyncMutex<()>>,
    /// The running suspects with their counts, in the order of their starts. It is locked while counts are stored.
    running: AsyncMutex<Vec<(AttemptId, i32)>>,
    /// Has a token for each running suspect with a count above 1.
    repeated: TaskTracker,
}

/// A running suspect. Dropping it ends the run.
pub(super) struct Suspect {
    /// How often it has begun to run as a suspect, including this time.
    pub(super) runs: i32,
    _ended: DropGuard,
    _repeated: Option<TaskTrackerToken>,
}

/// What stops the next suspect and the other messages, and since when.
type Alone = (OwnedMutexGuard<()>, OwnedRwLockWriteGuard<()>, Instant);

impl Suspects {
    pub(super) fn new(context: &Arc<Context>) -> Arc<Self> {
        Arc::new(Self {
            context: Arc::clone(context),
            started_at: Instant::now(),
            gate: Mutex::default(),
            turn: Arc::default(),
            running: AsyncMutex::default(),
            repeated: TaskTracker::new(),
        })
    }

    /// Whether a message is running that was a suspect before.
    pub(super) fn has_repeated(&self) -> bool {
        !self.repeated.is_empty()
    }

    /// Waits until no suspect is alone. Keep the result while the user's code runs.
    pub(super) async fn pass(&self) -> OwnedRwLockReadGuard<()> {
        let gate = Arc::clone(&lock(&self.gate));
        if let Ok(pass) = Arc::clone(&gate).try_read_owned() {
            return pass;
        }
        // On SQLite, a kept transaction would block the suspect.
        self.context.connections.return_kept();
        gate.read_owned().await
    }

    /// Stops the other messages, and adds this run to the count `stored`.
    ///
    /// Returns `None` if other suspects have the turn until `start_by`. A long suspect (`stored < 0`) also gets `None` during
    /// the instance's first two leases, and while another suspect runs.
    pub(super) async fn begin(
        self: &Arc<Self>,
        attempt: &AttemptId,
        stored: i32,
        start_by: Instant,
    ) -> Result<Option<Suspect>, Error> {
        let Ok(turn) = timeout_at(start_by, Arc::clone(&self.turn).lock_owned()).await else {
            return Ok(None);
        };
        let is_stable = self.started_at.elapsed() >= self.context.options.lease * 2;
        if stored < 0 && !(is_stable && self.running.lock().await.is_empty()) {
            return Ok(None);
        }
        let next = Arc::new(RwLock::new(()));
        let alone = (turn, Arc::clone(&next).write_owned().await, Instant::now());
        let former = mem::replace(&mut *lock(&self.gate), next);
        drop(timeout(DRAIN, former.write()).await);
        let runs = stored.saturating_abs().saturating_add(1);
        let ended = CancellationToken::new();
        let suspect = Suspect {
            runs,
            _ended: ended.clone().drop_guard(),
            _repeated: (runs > 1).then(|| self.repeated.token()),
        };
        let mut running = self.running.lock().await;
        if runs > MAX_RUNS {
            running.iter_mut().for_each(|(_, runs)| *runs = -1);
            record(&self.context, AttemptStep::AcquitOthers, attempt).await?;
        }
        running.push((attempt.clone(), runs));
        tokio::spawn(Arc::clone(self).follow(attempt.clone(), alone, ended));
        self.store_counts(&running).await.map(|()| Some(suspect))
    }

    /// Records that the process has survived a suspect, so that the run of the one before it counts again.
    pub(super) async fn survived(&self, attempt: &AttemptId) {
        self.update(|all| all.retain(|one| one.0 != *attempt)).await;
    }

    /// Ends the time alone, and later the run. It has a task of its own, because the suspect's task runs the user's code.
    async fn follow(self: Arc<Self>, attempt: AttemptId, alone: Alone, ended: CancellationToken) {
        let (turn, gate, since) = alone;
        // Its time begins when its count is stored.
        drop(self.running.lock().await);
        let is_long = timeout(ALONE, ended.cancelled()).await.is_err();
        let pause = since.elapsed();
        drop(gate);
        if is_long {
            self.update(|all| all.iter_mut().for_each(|(_, runs)| *runs = -runs.abs()))
                .await;
        }
        // However many suspects there are, the other messages get half of the time.
        sleep(pause.min(DRAIN + ALONE)).await;
        drop(turn);
        ended.cancelled().await;
        self.running.lock().await.retain(|one| one.0 != attempt);
    }

    /// If the counts can't be stored, the former ones apply to the next crash. That costs at most one further crash.
    async fn update(&self, change: impl FnOnce(&mut Vec<(AttemptId, i32)>)) {
        let mut running = self.running.lock().await;
        change(&mut running);
        if let Err(error) = self.store_counts(&running).await {
            let reason = error_text::of_error(&error);
            debug!(reason, "can't update the count of a suspected message");
        }
    }

    /// Only the counts of the last two can have changed.
    async fn store_counts(&self, running: &[(AttemptId, i32)]) -> Result<(), Error> {
        if let [.., (earlier, runs), _] = running {
            let without_this_run = -(runs.abs() - 1).max(1);
            record(&self.context, AttemptStep::Count(without_this_run), earlier).await?;
        }
        if let Some((last, runs)) = running.last() {
            record(&self.context, AttemptStep::Count(*runs), last).await?;
        }
        Ok(())
    }
}
