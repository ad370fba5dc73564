use std::sync::atomic::Ordering;

use tokio::time::Instant;

use super::context::Context;
use crate::error::error_text;
use crate::store::Error;

/// Plans when to repeat a database operation. After a failure, it waits with backoff and reports to
/// the health.
#[derive(Debug, Clone)]
pub(super) struct PeriodicTask {
    /// The problem that a failure causes, as a sentence without a full stop.
    problem: &'static str,
    failures: u32,
    due: Instant,
}

impl PeriodicTask {
    pub(super) fn new(problem: &'static str, due: Instant) -> Self {
        Self {
            problem,
            failures: 0,
            due,
        }
    }

    pub(super) fn is_due(&self) -> bool {
        self.due <= Instant::now()
    }

    pub(super) fn is_failing(&self) -> bool {
        self.failures > 0
    }

    pub(super) fn due(&self) -> Instant {
        self.due
    }

    /// Makes it due now, unless it waits after a failure.
    pub(super) fn run_now(&mut self) {
        if self.failures == 0 {
            self.due = Instant::now();
        }
    }

    /// Makes it due at `latest`, even after a failure.
    pub(super) fn run_by(&mut self, latest: Instant) {
        self.due = self.due.min(latest);
    }

    pub(super) fn succeeded(&mut self, next: Instant, context: &Context) {
        if self.failures > 0 {
            context.health.recover(self.problem);
        }
        self.failures = 0;
        self.due = next;
    }

    pub(super) fn failed(&mut self, error: &Error, context: &Context) {
        if error.is_log_changed() {
            // It is no failure, and the engine reacts to it.
            context.is_log_changed.store(true, Ordering::Relaxed);
            self.due = Instant::now() + context.options.poll_min;
            return;
        }
        self.failures = self.failures.saturating_add(1);
        // The backoff stays short, so that work resumes soon after an outage of the database.
        let backoff = context.options.backoff.delay(self.failures);
        self.due = Instant::now() + backoff.min(context.options.lease / 3);
        let reason = error_text::of_error(error);
        context
            .health
            .degrade(self.problem, format!("{}: {reason}", self.problem));
    }
}
