use tokio::time::Instant;

use super::context::Context;
use crate::coordination::incidents::{IncidentKind, LogCheck};
use crate::health::HealthReason;
use crate::log_reader::PeriodicTask;
use crate::store::stored_texts::RELAY_STOPPED;
use crate::store::{Anchor, Error};

/// The health key of unsafe settings.
const SETTINGS: &str = "the settings of the outbox";

/// Checks the settings and the stored positions (`incidents/log_check.rs`), and reports the problems to the health.
/// `engine/restore.rs` acts on the result.
#[derive(Debug)]
pub(super) struct RestoreCheck {
    /// Plans the next check.
    pub(super) task: PeriodicTask,
    /// Whether the relay waits for running calls and statements, whose ids can belong to other events.
    pub(super) is_draining: bool,
}

impl RestoreCheck {
    pub(super) fn new() -> Self {
        Self {
            task: PeriodicTask::new("the relay can't check its positions", Instant::now()),
            is_draining: false,
        }
    }

    /// Checks the outbox, and plans the next check. The caller reports an error.
    pub(super) async fn check(
        &mut self,
        context: &Context,
        anchor: Anchor,
    ) -> Result<LogCheck, Error> {
        let check = context.service.check_log(anchor);
        let check = context.in_time("checking the outbox", check).await?;
        let next = Instant::now() + context.options.lease;
        self.task.succeeded(next, context);
        self.report(context, &check);
        Ok(check)
    }

    fn report(&mut self, context: &Context, check: &LogCheck) {
        let service = &context.service;
        let health = &context.health;
        service.report_incident(
            health,
            IncidentKind::ReusedIds,
            check.state.incident.as_deref(),
        );
        if check.settings.is_empty() {
            return health.recover(SETTINGS);
        }
        let is_stopped = check.settings.iter().any(|setting| setting.is_critical);
        let effect = if is_stopped { RELAY_STOPPED } else { "" };
        let settings = check
            .settings
            .iter()
            .map(|one| (&*one.problem, &*one.remedy));
        let (problems, remedies): (Vec<_>, Vec<_>) = settings.unzip();
        let reason = HealthReason {
            critical_code: is_stopped.then(|| "relay_stopped".to_owned()),
            ..HealthReason::new(
                format!("{effect}{}", problems.join("; ")),
                remedies.join(" "),
            )
        };
        health.alarm(SETTINGS, reason);
    }
}
