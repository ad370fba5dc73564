//! Reports settings of the broker with which messages are lost or stuck.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use tokio::time::timeout;
use tracing::debug;

use crate::broker::{Publisher, Subscriber};
use crate::error::error_text;
use crate::health::{HealthHandle, HealthReason};
use crate::store::Error;
use crate::task::Task;

/// Operators change settings while services run.
const INTERVAL: Duration = Duration::from_secs(60);
/// The interval until the broker has answered, and while there is a problem.
const SHORT_INTERVAL: Duration = Duration::from_secs(10);
const TIMEOUT: Duration = Duration::from_secs(30);

/// A broker of an app.
pub(in crate::app) enum CheckedBroker {
    Source(Arc<dyn Subscriber>),
    Destination(Arc<dyn Publisher>),
}

impl CheckedBroker {
    /// Lists the brokers. One that is both is listed once.
    pub(in crate::app) fn all(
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

    pub(in crate::app) fn into_task(self, health: &HealthHandle) -> impl Task + use<> {
        SettingsCheck {
            broker: self,
            health: health.clone(),
            interval: SHORT_INTERVAL,
        }
    }
}

/// Checks a broker. If a check fails, the last result stays.
struct SettingsCheck {
    broker: CheckedBroker,
    health: HealthHandle,
    interval: Duration,
}

#[async_trait]
impl Task for SettingsCheck {
    fn name(&self) -> &'static str {
        match self.broker {
            CheckedBroker::Source(_) => "checking the consumers' broker",
            CheckedBroker::Destination(_) => "checking the relay's broker",
        }
    }

    async fn tick(&mut self) -> Result<Duration, Error> {
        let part = format!("the result of {}", self.name());
        let check = match &self.broker {
            CheckedBroker::Source(subscriber) => subscriber.check(),
            CheckedBroker::Destination(publisher) => publisher.check_destination(),
        };
        match timeout(TIMEOUT, check).await {
            Ok(Ok(check)) => {
                let critical = check.findings.into_iter().filter(|it| it.is_critical);
                let found = BTreeMap::from_iter(critical.map(|it| (it.problem, it.remedy)));
                if found.is_empty() {
                    self.health.recover(&part);
                    self.interval = INTERVAL;
                } else {
                    let (problems, remedies): (Vec<_>, Vec<_>) = found.into_iter().unzip();
                    let reason = HealthReason::new(problems.join("; "), remedies.join("; "));
                    self.health.alarm(&part, reason);
                    self.interval = SHORT_INTERVAL;
                }
            }
            Ok(Err(error)) => debug!(
                reason = error_text::of_error(&error),
                "can't check the broker's settings"
            ),
            Err(_) => debug!("checking the broker's settings timed out"),
        }
        Ok(self.interval)
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use super::*;
    use crate::broker::{BrokerCheck, BrokerError, InProcessBroker, PublishError};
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
        let mut task = broker.into_task(&health);
        let degraded = "degraded: it evicts; turn that off";
        for expected in [degraded, degraded, "healthy"] {
            task.tick().await.unwrap();
            assert_eq!(health.get().to_string(), expected);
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
