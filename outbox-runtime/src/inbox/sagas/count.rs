use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;

use crate::health::{HealthReason, Problems};
use crate::inbox::context::Context;
use crate::saga::SagaCount;
use crate::store::Error;
use crate::task::{REPORT_TIMEOUT, Task};
use crate::telemetry::metrics::{OVERDUE_SAGAS, RUNNING_SAGAS};

/// The health key for running sagas that no program has.
const STRANDED: &str = "sagas without a program";
/// Number of poll intervals between two counts of the sagas.
const RECOUNT: u32 = 3;

/// Reports the sagas to the metrics and the health.
pub(crate) struct SagaCountTask {
    context: Arc<Context>,
    problems: Problems,
}

#[async_trait]
impl Task for SagaCountTask {
    fn name(&self) -> &'static str {
        "counting the sagas"
    }

    fn timeout(&self) -> Duration {
        REPORT_TIMEOUT
    }

    async fn tick(&mut self) -> Result<Duration, Error> {
        self.report_sagas().await?;
        Ok(self.context.options.poll_interval.saturating_mul(RECOUNT))
    }
}

impl SagaCountTask {
    pub(crate) fn new(context: &Arc<Context>) -> Self {
        Self {
            context: Arc::clone(context),
            problems: Problems::from_tables(&context.health),
        }
    }

    async fn report_sagas(&self) -> Result<(), Error> {
        let counts = self.context.service.saga_counts().await?;
        let metrics = self.context.service.metrics();
        for saga in self.context.handlers.sagas() {
            let count = counts.iter().find(|count| count.saga == saga);
            let (running, overdue) = count.map_or((0, 0), |count| (count.running, count.overdue));
            metrics.set(&RUNNING_SAGAS, &[("saga", saga)], running as f64);
            metrics.set(&OVERDUE_SAGAS, &[("saga", saga)], overdue as f64);
            let part = format!("saga {saga}");
            let text = HealthReason::new(
                format!("{part}: {overdue} overdue"),
                "list them with `outbox sagas list --overdue`",
            );
            self.problems.set(&part, (overdue > 0).then_some(text));
        }
        self.report_stranded(&counts);
        Ok(())
    }

    /// Reports running sagas whose consumer has ended, as after a rename. Before that, it is reported as missing.
    fn report_stranded(&self, counts: &[SagaCount]) {
        let known = self.context.consumers();
        let stranded = counts
            .iter()
            .filter(|count| known.ended_consumers.contains(&count.saga));
        let names: Vec<_> = stranded
            .map(|count| format!("{} ({})", count.saga, count.running))
            .collect();
        if names.is_empty() {
            return self.problems.set(STRANDED, None);
        }
        let reason = format!(
            "no program has these running sagas, so their timeouts and compensations wait: {}",
            names.join(", ")
        );
        let remedy = "deploy them under this name, or end them with `outbox sagas`";
        self.problems
            .set(STRANDED, Some(HealthReason::new(reason, remedy)));
    }
}
