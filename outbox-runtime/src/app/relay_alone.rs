//! Runs a relay without an [`App`](super::App), but with its supervision, probes and sampled metrics.

use std::sync::Arc;

use super::running::{AppParts, RunningApp};
use super::tasks::broker_check::CheckedBroker;
#[cfg(feature = "metrics")]
use super::tasks::sampling::{self, Sampler};
use crate::broker::Publisher;
use crate::error::options_error::OptionsError;
use crate::health::HealthHandle;
use crate::relay::{RelayOptions, RelayPart};
use crate::service::Service;

impl Service {
    /// An app would also check the program's aggregates, replace the service's routing and complete an upgrade.
    pub(crate) async fn run_relay_alone(
        &self,
        publisher: Arc<dyn Publisher>,
        options: RelayOptions,
        health: HealthHandle,
        shutdown: impl Future<Output = ()> + Send,
    ) -> Result<(), OptionsError> {
        options.check()?;
        let deadline = options.shutdown_deadline;
        let mut relay = RelayPart::new(self.clone(), Arc::clone(&publisher));
        (relay.options, relay.health) = (options, health.clone());
        crate::telemetry::metrics::describe();
        let running = RunningApp::start(AppParts {
            service: self.clone(),
            relay: Some(relay),
            consumer: None,
            starting: None,
            cleaner: None,
            retention: None,
            #[cfg(feature = "recurring")]
            recurring: crate::recurring::RecurringTask::new(
                self.clone(),
                health.clone(),
                Vec::new(),
            ),
            brokers: vec![CheckedBroker::Destination(publisher)],
            routing: None,
            #[cfg(feature = "metrics")]
            sampler: Some(Sampler {
                service: self.clone(),
                interval: sampling::INTERVAL,
                consumers: [("", "")].into(),
                subscriber: None,
                runs_consumers: false,
            }),
            health,
            deadline,
            span: tracing::Span::current(),
        });
        shutdown.await;
        // The relay logs what it could not finish.
        let _ = running.shutdown().await;
        Ok(())
    }
}
