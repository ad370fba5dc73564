use std::collections::BTreeMap;
use std::panic::resume_unwind;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex};

use uuid::Uuid;

use crate::lock::lock;

/// The payload with which a simulated crash unwinds. Its type distinguishes it from a panic in the user's code.
#[derive(Debug, thiserror::Error)]
#[error("a test simulates a crash here")]
pub(crate) struct SimulatedCrash;

/// The planned crashes, by the id of the message.
static PLANNED: Mutex<BTreeMap<Uuid, Arc<Steps>>> = Mutex::new(BTreeMap::new());

tokio::task_local! {
    /// The steps of the code that the current task runs for a message.
    static CURRENT: Arc<Steps>;
}

#[derive(Debug)]
struct Steps {
    crash_at: u32,
    reached: AtomicU32,
}

/// The plan to simulate one crash while a message is handled. Dropping it removes the plan.
#[derive(Debug)]
pub(crate) struct PlannedCrash {
    message: Uuid,
    steps: Arc<Steps>,
}

impl PlannedCrash {
    /// Plans a crash at the end of a step, counted from 1.
    pub(crate) fn new(message: Uuid, step: u32) -> Self {
        let steps = Arc::new(Steps {
            crash_at: step,
            reached: AtomicU32::new(0),
        });
        lock(&PLANNED).insert(message, Arc::clone(&steps));
        Self { message, steps }
    }

    /// The number of steps that have ended, in all attempts.
    pub(crate) fn steps(&self) -> u32 {
        self.steps.reached.load(Ordering::SeqCst)
    }
}

impl Drop for PlannedCrash {
    fn drop(&mut self) {
        lock(&PLANNED).remove(&self.message);
    }
}

/// Runs the user's code for a message. Its end is the last step.
pub(crate) async fn with_steps<T>(message: Uuid, code: impl Future<Output = T>) -> T {
    let planned = lock(&PLANNED).get(&message).cloned();
    let Some(steps) = planned else {
        let result = code.await;
        step();
        return result;
    };
    let code = async {
        let result = code.await;
        step();
        result
    };
    CURRENT.scope(steps, code).await
}

/// Ends a step of the user's code. If a crash is planned here, it unwinds, so that no code runs afterwards, as after a
/// real crash.
pub(crate) fn step() {
    let is_crash = CURRENT.try_with(|steps| {
        let reached = steps.reached.fetch_add(1, Ordering::SeqCst) + 1;
        reached == steps.crash_at
    });
    if super::plan::end_step() || is_crash.unwrap_or(false) {
        // Unlike `panic!`, it prints nothing.
        resume_unwind(Box::new(SimulatedCrash));
    }
}

#[cfg(test)]
mod tests {
    use std::panic::AssertUnwindSafe;

    use futures_util::FutureExt;

    use super::*;

    #[tokio::test]
    async fn a_crash_happens_once_at_its_step() {
        let message = Uuid::from_u128(7);
        let planned = PlannedCrash::new(message, 2);
        let mut ended = Vec::new();
        for _ in 0..2 {
            let code = with_steps(message, async { step() });
            ended.push(AssertUnwindSafe(code).catch_unwind().await.is_ok());
        }
        assert_eq!(ended, [false, true]);
        assert_eq!(planned.steps(), 4);
        drop(planned);
        // Without a plan, and outside of a handler.
        with_steps(message, async { step() }).await;
        step();
    }
}
