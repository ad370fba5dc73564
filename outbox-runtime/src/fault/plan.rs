//! The faults of one run of `TestApp::explore`, and the record of the steps that the user's code has reached.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicU32, AtomicU64, Ordering};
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
    /// The consumers that have run while it was held, with their messages.
    pub(crate) overtaking: BTreeMap<&'static str, BTreeSet<Uuid>>,
    /// The messages that it has handled after those.
    pub(crate) overtaken: BTreeSet<Uuid>,
    /// The consumers that have run since the kit last took them.
    pub(crate) active: BTreeSet<ConsumerName>,
    /// The messages that have reached each step.
    pub(crate) reached: BTreeMap<(Code, u32), BTreeSet<Uuid>>,
}

/// The plan of a service during an exploration, and its running external calls.
#[derive(Default)]
pub(crate) struct ServicePlan {
    plan: Mutex<Option<Arc<Mutex<Plan>>>>,
    started_calls: AtomicU64,
    ended_calls: AtomicU64,
}

pub(crate) struct Attempt {
    plan: Arc<Mutex<Plan>>,
    code: Code,
    message: Uuid,
    steps: AtomicU32,
}

/// Counts an external call as running until it is dropped.
pub(crate) struct CallGuard<'a>(&'a ServicePlan);

impl Drop for CallGuard<'_> {
    fn drop(&mut self) {
        self.0.ended_calls.fetch_add(1, Ordering::SeqCst);
    }
}

impl ServicePlan {
    pub(crate) fn set(&self, plan: Option<Arc<Mutex<Plan>>>) {
        *lock(&self.plan) = plan;
    }

    pub(crate) fn is_set(&self) -> bool {
        self.has(|_| true)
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
        let plan = lock(&self.plan).clone();
        let steps = AtomicU32::new(0);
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

    pub(crate) fn start_call(&self) -> CallGuard<'_> {
        self.started_calls.fetch_add(1, Ordering::SeqCst);
        CallGuard(self)
    }

    /// The result returns whether a call has been running since now. The message of a running call is not due, so the
    /// tables alone would show an idle service.
    pub(crate) fn watch_calls(&self) -> impl Fn() -> bool {
        let ended = self.ended_calls.load(Ordering::SeqCst);
        move || self.started_calls.load(Ordering::SeqCst) != ended
    }

    fn has(&self, test: impl FnOnce(&Plan) -> bool) -> bool {
        lock(&self.plan)
            .as_ref()
            .is_some_and(|plan| test(&lock(plan)))
    }
}

/// Records the end of a step. Returns whether the plan has a crash here.
pub(super) fn end_step() -> bool {
    let is_crash = ATTEMPT.try_with(|attempt| attempt.as_deref().is_some_and(Attempt::end_step));
    is_crash.unwrap_or(false)
}

impl Attempt {
    fn end_step(&self) -> bool {
        let code = self.code;
        let step = self.steps.fetch_add(1, Ordering::SeqCst) + 1;
        let mut plan = lock(&self.plan);
        plan.active.insert(code.consumer);
        if plan.is_held {
            let messages = plan.overtaking.entry(code.consumer.shown).or_default();
            messages.insert(self.message);
        } else if plan.delayed == Some(code.consumer) && !plan.overtaking.is_empty() {
            plan.overtaken.insert(self.message);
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
