//! Counts the running handlers of each consumer, and reports slow ones to the health.
//!
//! A handler that hangs causes no error until its timeout, which is five minutes by default. So one that has been running for
//! 30 s degrades the health. If it has set a longer timeout, it does so 30 s after that.

use std::collections::BTreeMap;
use std::mem::DropGuard;
use std::pin::pin;
use std::sync::Mutex;
use std::time::Duration;

use tokio::time::timeout;

use crate::domain::MessageId;
use crate::handler::USUAL_DURATION;
use crate::health::HealthHandle;
use crate::lock::lock;
use crate::telemetry::metrics::{Metrics, RUNNING_HANDLERS};

pub(super) struct RunningHandlers {
    health: HealthHandle,
    metrics: Metrics,
    counts: Mutex<BTreeMap<&'static str, u32>>,
}

impl RunningHandlers {
    pub(super) fn new(health: HealthHandle, metrics: Metrics) -> Self {
        Self {
            health,
            metrics,
            counts: Mutex::default(),
        }
    }

    /// Runs a handler, and reports it until it ends or is cancelled.
    pub(super) async fn observe<T>(
        &self,
        (function, own_timeout): (&str, Duration),
        consumer: &'static str,
        message_id: MessageId,
        handler: impl Future<Output = T>,
    ) -> T {
        self.update(consumer, |count| count.saturating_add(1));
        let _running = DropGuard::new(consumer, |consumer| {
            self.update(consumer, |count| count.saturating_sub(1));
        });
        let mut handler = pin!(handler);
        let limit = match own_timeout < USUAL_DURATION {
            true => USUAL_DURATION,
            false => own_timeout.saturating_add(USUAL_DURATION),
        };
        if let Ok(result) = timeout(limit, handler.as_mut()).await {
            return result;
        }
        let part = format!("slow handler of {consumer}#{message_id}");
        // Without the message's id, the health counts handlers with the same reason.
        let reason = format!(
            "the handler {function} of consumer {consumer} has been running for more than {limit:?}"
        );
        self.health.degrade(&part, reason);
        let _slow = DropGuard::new(part, |part| self.health.recover(&part));
        handler.await
    }

    fn update(&self, consumer: &'static str, change: impl FnOnce(u32) -> u32) {
        let mut counts = lock(&self.counts);
        let count = counts.entry(consumer).or_default();
        *count = change(*count);
        // Under the lock, so that the last value stays.
        let labels = [("consumer", consumer)];
        self.metrics
            .set(&RUNNING_HANDLERS, &labels, f64::from(*count));
    }
}

#[cfg(test)]
mod tests {
    use std::future::pending;

    use tokio::time::sleep;
    use uuid::Uuid;

    use super::*;
    use crate::clock::Clock;

    #[tokio::test(start_paused = true)]
    async fn slow_handlers_degrade_the_health_until_they_end() {
        let health = HealthHandle::new();
        let metrics = Metrics::new("test", &Clock::system());
        let handlers = RunningHandlers::new(health.clone(), metrics);
        let hang = |id| {
            let id = MessageId::from_uuid(Uuid::from_u128(id));
            handlers.observe(
                ("shop::ship", Duration::ZERO),
                "shipping",
                id,
                pending::<()>(),
            )
        };
        {
            let mut one = pin!(hang(1));
            let mut other = pin!(hang(2));
            tokio::select! {
                () = &mut one => {}
                () = &mut other => {}
                () = sleep(USUAL_DURATION - Duration::from_secs(1)) => {}
            }
            assert!(health.get().is_healthy());
            tokio::select! {
                () = &mut one => {}
                () = &mut other => {}
                () = sleep(Duration::from_secs(2)) => {}
            }
            assert_eq!(
                health.get().to_string(),
                "degraded: the handler shop::ship of consumer shipping has been running for more than 30s (2 times)"
            );
            assert_eq!(lock(&handlers.counts).get("shipping"), Some(&2));
        }
        assert!(health.get().is_healthy());
        assert_eq!(lock(&handlers.counts).get("shipping"), Some(&0));
    }

    #[tokio::test(start_paused = true)]
    async fn a_handler_is_not_slow_within_its_own_timeout() {
        let (health, hour) = (HealthHandle::new(), Duration::from_hours(1));
        let handlers = RunningHandlers::new(health.clone(), Metrics::new("test", &Clock::system()));
        let id = MessageId::from_uuid(Uuid::nil());
        let mut import =
            pin!(handlers.observe(("shop::import", hour), "import", id, pending::<()>()));
        timeout(hour, import.as_mut()).await.unwrap_err();
        assert!(health.get().is_healthy());
        timeout(hour, import.as_mut()).await.unwrap_err();
        assert!(!health.get().is_healthy());
    }
}
