//! Runs a relay without an [`App`](super::App), but with its supervision, probes and sampled metrics.

use std::sync::Arc;

use super::running::{AppParts, RunningApp};
use super::tasks::broker_check::CheckedBroker;
#[cfg(feature = "metrics")]
use super::tasks::sampling::{self, Sampler};
use crate::broker::Publisher;
use crate::error::options_error::OptionsError;
use crate::health::HealthHandle;
use crate::operator::operations::Operations;
use crate::relay::{RelayOptions, RelayPart};

impl Operations {
    /// Runs a relay until `shutdown` resolves, see [`Relay::run_until`](crate::relay::Relay::run_until).
    ///
    /// Like an [`App`](crate::App), it restarts the relay after a panic, checks the database and the broker's settings
    /// for `health`, and samples metrics.
    pub async fn run_relay(
        &self,
        publisher: Arc<dyn Publisher>,
        options: RelayOptions,
        health: HealthHandle,
        shutdown: impl Future<Output = ()> + Send,
    ) -> Result<(), OptionsError> {
        options.check()?;
        let deadline = options.shutdown_deadline;
        let mut relay = RelayPart::new(self.service.clone(), Arc::clone(&publisher));
        (relay.options, relay.health) = (options, health.clone());
        crate::telemetry::metrics::describe();
        let running = RunningApp::start(AppParts {
            service: self.service.clone(),
            relay: Some(relay),
            consumer: None,
            starting: None,
            cleaner: None,
            retention: None,
            #[cfg(feature = "recurring")]
            recurring: crate::recurring::RecurringTask::new(
                self.service.clone(),
                health.clone(),
                Vec::new(),
            ),
            brokers: vec![CheckedBroker::Destination(publisher)],
            routing: None,
            #[cfg(feature = "metrics")]
            sampler: Some(Sampler {
                service: self.service.clone(),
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
