//! Reports settings of the broker with which messages are lost or stuck.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use tokio::time::{sleep, timeout};
use tracing::{debug, error};

use crate::broker::{BrokerCheck, BrokerError, Publisher, Subscriber};
use crate::error::error_text;
use crate::health::HealthHandle;

/// Operators change settings while services run.
const INTERVAL: Duration = Duration::from_secs(60);
/// The interval until the broker has answered, and while there is a problem.
const SHORT_INTERVAL: Duration = Duration::from_secs(10);
const TIMEOUT: Duration = Duration::from_secs(30);

/// A broker of an app.
pub(super) enum CheckedBroker {
    Source(Arc<dyn Subscriber>),
    Destination(Arc<dyn Publisher>),
}

impl CheckedBroker {
    /// Lists the brokers. One that is both is listed once.
    pub(super) fn all(
        subscriber: Option<&Arc<dyn Subscriber>>,
        publisher: Option<&Arc<dyn Publisher>>,
    ) -> Vec<Self> {
        let source = subscriber.map(|it| Arc::as_ptr(it).addr());
        let publisher = publisher.filter(|it| source != Some(Arc::as_ptr(it).addr()));
        let source = subscriber.cloned().map(Self::Source);
        source
            .into_iter()
            .chain(publisher.cloned().map(Self::Destination))
            .collect()
    }

    /// Checks the broker repeatedly. If a check fails, the last result stays.
    pub(super) async fn watch(self, health: HealthHandle) {
        let part = match self {
            Self::Source(_) => "the settings of the consumers' broker",
            Self::Destination(_) => "the settings of the relay's broker",
        };
        let (mut known, mut interval) = (BTreeSet::new(), SHORT_INTERVAL);
        loop {
            match timeout(TIMEOUT, self.check()).await {
                Ok(Ok(check)) => {
                    let critical = check.findings.into_iter().filter(|it| it.is_critical);
                    let found: BTreeSet<_> = critical
                        .map(|it| format!("{}; {}", it.problem, it.remedy))
                        .collect();
                    for problem in found.difference(&known) {
                        error!("{problem}");
                    }
                    known = found;
                    if known.is_empty() {
                        health.recover(part);
                        interval = INTERVAL;
                    } else {
                        health.degrade(
                            part,
                            Vec::from_iter(known.iter().map(String::as_str)).join("; "),
                        );
                        interval = SHORT_INTERVAL;
                    }
                }
                Ok(Err(error)) => debug!(
                    reason = error_text::of_error(&error),
                    "can't check the broker's settings"
                ),
                Err(_) => debug!("checking the broker's settings timed out"),
            }
            sleep(interval).await;
        }
    }

    async fn check(&self) -> Result<BrokerCheck, BrokerError> {
        match self {
            Self::Source(subscriber) => subscriber.check().await,
            Self::Destination(publisher) => publisher.check_destination().await,
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use super::*;
    use crate::broker::{InProcessBroker, PublishError};
    use crate::domain::Message;

    /// It evicts, is unreachable, and is repaired.
    #[derive(Default)]
    struct Evicting(AtomicUsize);

    #[async_trait::async_trait]
    impl Publisher for Evicting {
        async fn publish(&self, _: &[Message]) -> Vec<Result<(), PublishError>> {
            Vec::new()
        }

        async fn check_destination(&self) -> Result<BrokerCheck, BrokerError> {
            let mut check = BrokerCheck::default();
            check.report("one replica", "add two");
            match self.0.fetch_add(1, Ordering::SeqCst) {
                0 => check.report_critical("it evicts", "turn that off"),
                1 => return Err(BrokerError::new("reading its settings", "it is down")),
                _ => {}
            }
            Ok(check)
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_critical_finding_stays_in_the_health_until_a_check_lacks_it() {
        let health = HealthHandle::new();
        let broker = CheckedBroker::Destination(Arc::new(Evicting::default()));
        tokio::spawn(broker.watch(health.clone()));
        sleep(SHORT_INTERVAL / 2).await;
        let degraded = "degraded: it evicts; turn that off";
        for expected in [degraded, degraded, "healthy"] {
            assert_eq!(health.get().to_string(), expected);
            sleep(SHORT_INTERVAL).await;
        }
    }

    #[test]
    fn a_broker_of_relay_and_consumers_is_checked_once() {
        let broker = Arc::new(InProcessBroker::new());
        let subscriber = Arc::clone(&broker) as Arc<dyn Subscriber>;
        let count = |publisher: Arc<dyn Publisher>| {
            CheckedBroker::all(Some(&subscriber), Some(&publisher)).len()
        };
        assert_eq!(
            (count(broker), count(Arc::new(Evicting::default()))),
            (1, 2)
        );
    }
}
