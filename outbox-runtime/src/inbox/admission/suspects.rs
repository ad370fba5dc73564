//! Runs the messages that are suspected of a crash, so that the next crash shows which one is guilty.
//!
//! The simple proof is to run a suspect while nothing else runs. But a suspect can be a job of 30 minutes, and the whole
//! instance would wait for it. So a suspect is alone only for its first two seconds, which is enough for a stack overflow
//! or an abort. If it runs longer, it is a *long suspect*, and the other messages continue beside it.
//!
//! Before a suspect runs, its row in `inbox_attempt` counts the crash that may follow. If it survives, the row is deleted.
//! Three more rules keep an innocent long job from collecting the crashes of others:
//!
//! - Only the suspect that began last has its true count in the row. The others have a count of 1 until it has ended.
//! - The count of a long suspect is stored as a negative number. After the next crash, that message waits until no other
//!   suspect runs. So long suspects end up running one at a time, and a short one never waits for them.
//! - While a message runs as a suspect for the second time, all attempts are watched. So another message that crashes
//!   the process becomes a suspect at once.

use std::mem;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::sync::{
    Mutex as AsyncMutex, OwnedMutexGuard, OwnedRwLockReadGuard, OwnedRwLockWriteGuard, RwLock,
};
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::{CancellationToken, DropGuard};
use tokio_util::task::TaskTracker;
use tokio_util::task::task_tracker::TaskTrackerToken;
use tracing::debug;

use super::crashes::{AttemptId, BUSY_DELAY, record};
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
    /// Each running message has a read lock, and a suspect that is alone has the write lock. Each suspect replaces the
    /// lock by a new one. So a long job delays only the first suspect after its start.
    gate: Mutex<Arc<RwLock<()>>>,
    /// Held by the suspect that is alone.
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

/// What keeps the others waiting while a suspect is alone.
struct Alone {
    since: Instant,
    gate: OwnedRwLockWriteGuard<()>,
    turn: OwnedMutexGuard<()>,
}

impl Suspects {
    pub(super) fn new(context: &Arc<Context>) -> Arc<Self> {
        Arc::new(Self {
            context: Arc::clone(context),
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

    /// Waits until a suspect with this stored count is the next to begin.
    pub(super) async fn wait_for_turn(&self, stored: i32) -> OwnedMutexGuard<()> {
        loop {
            let turn = Arc::clone(&self.turn).lock_owned().await;
            if stored >= 0 || self.running.lock().await.is_empty() {
                return turn;
            }
            drop(turn);
            sleep(BUSY_DELAY).await;
        }
    }

    /// Stops the other messages, and counts the run of a suspect.
    pub(super) async fn begin(
        self: &Arc<Self>,
        turn: OwnedMutexGuard<()>,
        attempt: &AttemptId,
        stored: i32,
    ) -> Result<Suspect, Error> {
        let next = Arc::new(RwLock::new(()));
        let alone = Alone {
            since: Instant::now(),
            gate: Arc::clone(&next).write_owned().await,
            turn,
        };
        let former = mem::replace(&mut *lock(&self.gate), next);
        drop(timeout(DRAIN, former.write()).await);
        let (runs, ended) = (
            stored.saturating_abs().saturating_add(1),
            CancellationToken::new(),
        );
        let suspect = Suspect {
            runs,
            _ended: ended.clone().drop_guard(),
            _repeated: (runs > 1).then(|| self.repeated.token()),
        };
        let mut running = self.running.lock().await;
        running.push((attempt.clone(), runs));
        tokio::spawn(Arc::clone(self).follow(attempt.clone(), alone, ended));
        self.store_counts(&running).await.map(|()| suspect)
    }

    /// Ends the time alone, and later the run. It has a task of its own, because the suspect's task runs the user's code.
    async fn follow(self: Arc<Self>, attempt: AttemptId, alone: Alone, ended: CancellationToken) {
        // Its time begins when its count is stored.
        drop(self.running.lock().await);
        let is_long = timeout(ALONE, ended.cancelled()).await.is_err();
        let pause = alone.since.elapsed();
        drop(alone.gate);
        if is_long {
            self.update(|all| all.iter_mut().for_each(|(_, runs)| *runs = -runs.abs()))
                .await;
        }
        let next_turn = async {
            // However many suspects there are, the other messages get half of the time.
            sleep(pause.min(DRAIN + ALONE)).await;
            drop(alone.turn);
        };
        let end = async {
            ended.cancelled().await;
            self.update(|all| all.retain(|one| one.0 != attempt)).await;
        };
        tokio::join!(next_turn, end);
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
        if let [.., (earlier, _), _] = running {
            record(&self.context, AttemptStep::Count(-1), earlier).await?;
        }
        if let Some((last, runs)) = running.last() {
            record(&self.context, AttemptStep::Count(*runs), last).await?;
        }
        Ok(())
    }
}
