use std::sync::atomic::Ordering;

use tokio::time::Instant;

use super::context::Context;
use crate::error::error_text;
use crate::store::Error;

/// Plans when to repeat a database operation. After a failure, it waits with backoff and reports to
/// the health.
#[derive(Debug, Clone)]
pub(crate) struct PeriodicTask {
    /// The problem that a failure causes, as a sentence without a full stop.
    problem: &'static str,
    failures: u32,
    /// The problem with its reason, while the operation fails.
    failure: Option<String>,
    due: Instant,
}

impl PeriodicTask {
    pub(crate) fn new(problem: &'static str, due: Instant) -> Self {
        Self {
            problem,
            failures: 0,
            failure: None,
            due,
        }
    }

    pub(crate) fn is_due(&self) -> bool {
        self.due <= Instant::now()
    }

    pub(crate) fn is_failing(&self) -> bool {
        self.failures > 0
    }

    pub(crate) fn failure(&self) -> Option<&str> {
        self.failure.as_deref()
    }

    pub(crate) fn due(&self) -> Instant {
        self.due
    }

    /// Makes it due now, unless it waits after a failure.
    pub(crate) fn run_now(&mut self) {
        if self.failures == 0 {
            self.due = Instant::now();
        }
    }

    /// Makes it due at `latest`, even after a failure.
    pub(crate) fn run_by(&mut self, latest: Instant) {
        self.due = self.due.min(latest);
    }

    pub(crate) fn succeeded(&mut self, next: Instant, context: &Context) {
        if let (Some(_), Some(health)) = (self.failure.take(), &context.reports_to) {
            health.recover(self.problem);
        }
        self.failures = 0;
        self.due = next;
    }

    pub(crate) fn failed(&mut self, error: &Error, context: &Context) {
        if error.is_log_changed() {
            // It is no failure, and the engine reacts to it.
            context.is_log_changed.store(true, Ordering::Relaxed);
            self.due = Instant::now() + context.limits.poll_min;
            return;
        }
        self.failures = self.failures.saturating_add(1);
        let backoff = context.limits.backoff.delay(self.failures);
        self.due = Instant::now() + backoff.min(context.limits.max_backoff);
        let failure = format!("{}: {}", self.problem, error_text::of_error(error));
        if let Some(health) = &context.reports_to {
            health.degrade(self.problem, failure.clone());
        }
        self.failure = Some(failure);
    }
}
