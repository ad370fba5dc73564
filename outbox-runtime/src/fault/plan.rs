//! The faults of one run of `TestApp::explore`, and the record of the steps that the user's code has reached.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex};

use tokio::task::futures::TaskLocalFuture;
use uuid::Uuid;

use crate::lock::lock;

tokio::task_local! {
    static ATTEMPT: Option<Box<Attempt>>;
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ConsumerName {
    pub(crate) shown: &'static str,
    pub(crate) stored: &'static str,
}

/// A handler or its external call.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Code {
    pub(crate) consumer: ConsumerName,
    pub(crate) event_type: &'static str,
    pub(crate) call: Option<&'static str>,
}

/// The end of a step, for the `nth` message that reaches it. Both count from 1. Message ids differ between runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct CrashSite {
    pub(crate) nth: usize,
    pub(crate) code: Code,
    pub(crate) step: u32,
}

#[derive(Debug, Default)]
pub(crate) struct Plan {
    /// Removed when it happens.
    pub(crate) crash: Option<CrashSite>,
    /// Whether a crashed message may still wait for its backoff.
    pub(crate) needs_retry: bool,
    /// This consumer takes its parked lanes one by one, oldest first, so that it catches up in a repeatable order.
    pub(crate) delayed: Option<ConsumerName>,
    /// Whether that consumer parks its messages as during a pause.
    pub(crate) is_held: bool,
    /// The consumers that have run while it was held.
    pub(crate) overtaking: BTreeSet<&'static str>,
    /// The consumers that have run since the kit last took them.
    pub(crate) active: BTreeSet<ConsumerName>,
    /// The messages that have reached each step.
    pub(crate) reached: BTreeMap<(Code, u32), BTreeSet<Uuid>>,
    /// The message of a running external call is not due, so the tables alone would show an idle service.
    pub(crate) started_calls: u64,
    pub(crate) ended_calls: u64,
}

/// The plan of a service. It has none outside of an exploration.
#[derive(Default)]
pub(crate) struct ServicePlan(Mutex<Option<Arc<Mutex<Plan>>>>);

pub(crate) struct Attempt {
    plan: Arc<Mutex<Plan>>,
    code: Code,
    message: Uuid,
    steps: AtomicU32,
}

/// Counts an external call as running until it is dropped.
pub(crate) struct CallGuard(Arc<Mutex<Plan>>);

impl Drop for CallGuard {
    fn drop(&mut self) {
        lock(&self.0).ended_calls += 1;
    }
}

impl ServicePlan {
    pub(crate) fn set(&self, plan: Option<Arc<Mutex<Plan>>>) {
        *lock(&self.0) = plan;
    }

    pub(crate) fn delays(&self, stored: &str) -> bool {
        self.has(|plan| plan.delayed.is_some_and(|name| name.stored == stored))
    }

    pub(crate) fn holds(&self, stored: &str) -> bool {
        self.delays(stored) && self.has(|plan| plan.is_held)
    }

    /// Applies the plan to the steps of an attempt.
    pub(crate) fn apply<F: Future>(
        &self,
        code: Code,
        message: Uuid,
        attempt: F,
    ) -> TaskLocalFuture<Option<Box<Attempt>>, F> {
        let (plan, steps) = (lock(&self.0).clone(), AtomicU32::new(0));
        ATTEMPT.scope(
            plan.map(|plan| {
                Box::new(Attempt {
                    plan,
                    code,
                    message,
                    steps,
                })
            }),
            attempt,
        )
    }

    pub(crate) fn start_call(&self) -> Option<CallGuard> {
        let plan = lock(&self.0).clone()?;
        lock(&plan).started_calls += 1;
        Some(CallGuard(plan))
    }

    fn has(&self, test: impl FnOnce(&Plan) -> bool) -> bool {
        lock(&self.0).as_ref().is_some_and(|plan| test(&lock(plan)))
    }
}

/// Records the end of a step. Returns whether the plan has a crash here.
pub(super) fn end_step() -> bool {
    let is_crash = ATTEMPT.try_with(|attempt| attempt.as_deref().is_some_and(Attempt::end_step));
    is_crash.unwrap_or(false)
}

impl Attempt {
    fn end_step(&self) -> bool {
        let (code, step) = (self.code, self.steps.fetch_add(1, Ordering::SeqCst) + 1);
        let mut plan = lock(&self.plan);
        plan.active.insert(code.consumer);
        if plan.is_held {
            plan.overtaking.insert(code.consumer.shown);
        }
        let messages = plan.reached.entry((code, step)).or_default();
        messages.insert(self.message);
        let nth = messages.len();
        let crash = plan
            .crash
            .take_if(|site| *site == CrashSite { nth, code, step });
        plan.needs_retry |= crash.is_some();
        crash.is_some()
    }
}
