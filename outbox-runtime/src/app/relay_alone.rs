//! Runs a relay without an [`App`](super::App), but with its supervision, probes and sampled metrics.

use std::sync::Arc;

use futures_util::FutureExt;
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;
use tracing::Instrument;

use super::broker_check::CheckedBroker;
use super::database_check::check_database;
use super::running::APP;
#[cfg(feature = "metrics")]
use super::sampling::{self, Sampler};
use super::supervisor::supervise;
use crate::broker::Publisher;
use crate::error::options_error::OptionsError;
use crate::health::HealthHandle;
use crate::relay::{Relay, RelayOptions};
use crate::store::Backend;
use crate::unit_of_work::Outbox;

impl<DB: Backend> Outbox<DB> {
    /// An app would also check the program's aggregates, replace the service's routing and complete an upgrade.
    pub(crate) async fn run_relay_alone(
        &self,
        publisher: Arc<dyn Publisher>,
        options: RelayOptions,
        health: HealthHandle,
        shutdown: impl Future<Output = ()> + Send,
    ) -> Result<(), OptionsError> {
        let relay = Relay::new(self.clone(), Arc::clone(&publisher)).with_options(options)?;
        let relay = relay.with_health(health.clone());
        crate::telemetry::metrics::describe();
        health.make_ready(APP);
        let (stop, mut checks) = (CancellationToken::new(), JoinSet::new());
        checks.spawn(check_database(self.clone(), health.clone(), stop.clone()).in_current_span());
        let broker = CheckedBroker::Destination(publisher).watch(health.clone());
        let broker = stop.clone().run_until_cancelled_owned(broker).map(drop);
        checks.spawn(broker.in_current_span());
        #[cfg(feature = "metrics")]
        {
            let sampler = Sampler {
                outbox: self.clone(),
                interval: sampling::INTERVAL,
                consumers: [("", "")].into(),
                subscriber: None,
            };
            checks.spawn(sampler.run(stop.clone()).in_current_span());
        }
        let stopping = async {
            shutdown.await;
            health.make_unready(APP, "the relay is stopping or has stopped");
            stop.cancel();
        };
        let relaying = supervise("relay", &health, &stop, || async {
            relay.run_until(stop.cancelled()).await;
            Ok(())
        });
        let (_always_ok, ()) = tokio::join!(relaying, stopping);
        checks.shutdown().await;
        Ok(())
    }
}
