//! Opens subscriptions, with the checks of the consumer group that the broker supports.
//!
//! Errors are the reasons for the health.

use std::future::pending;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{TryFutureExt, try_join};
use tokio::sync::Notify;
use tokio::time::{Instant, sleep, timeout};
use tracing::Level;

use super::ownership::GroupOwnership;
use crate::broker::group::{GroupInspector, GroupStorage};
use crate::broker::{Deliveries, Subscriber, Subscription};
use crate::error::error_text::of_error;
use crate::health::HealthHandle;
use crate::inbox::context::Context;
use crate::inbox::incidents::{AckCheck, AckCheckError};

/// How long the check of acknowledged messages is retried after errors of the broker, and the delay of a retry.
const RETRY_FOR: Duration = Duration::from_secs(3);
const RETRY_AFTER: Duration = Duration::from_millis(500);

const UNCHECKED: &str = "can't check for lost commits; after a restore, run `outbox reconcile`";

/// Opens the subscriptions of an instance.
pub(super) struct Opener {
    subscriber: Arc<dyn Subscriber>,
    ownership: GroupOwnership,
    acks: Arc<AckCheck>,
    limit: Duration,
    health: HealthHandle,
}

impl Opener {
    pub(super) fn new(
        context: &Arc<Context>,
        subscriber: &Arc<dyn Subscriber>,
        acks: Arc<AckCheck>,
    ) -> Self {
        Self {
            subscriber: Arc::clone(subscriber),
            ownership: GroupOwnership::new(context),
            acks,
            limit: context.options.broker_timeout,
            health: context.health.clone(),
        }
    }

    /// Subscribes. Also returns whether another inbox was reading.
    pub(super) async fn open(
        &self,
        subscription: &Subscription,
    ) -> Result<(Box<dyn Deliveries>, bool), String> {
        let (subscribing, is_shared) = match self.inspector() {
            Some(broker) => {
                let admitted = self.ownership.admit(broker, subscription).await;
                let admitted = admitted.map_err(|error| of_error(&error))?;
                let subscribing = broker.subscribe_as(subscription.clone(), Some(admitted.label));
                (subscribing, admitted.is_shared)
            }
            None => (self.subscriber.subscribe(subscription.clone()), false),
        };
        let limit = self.limit;
        match timeout(limit, subscribing).await {
            Ok(subscribed) => Ok((subscribed.map_err(|error| of_error(&error))?, is_shared)),
            Err(_) => Err(format!(
                "the broker did not answer the subscription within {limit:?}"
            )),
        }
    }

    /// Checks the acknowledged messages of an open subscription, when no other inbox can take more.
    pub(super) async fn check(
        &self,
        subscription: &Subscription,
        is_shared: bool,
    ) -> Result<(), String> {
        let Some(broker) = self.inspector() else {
            return Ok(());
        };
        // The subscription of a leased partition has replaced the former reader.
        if is_shared && subscription.partition.is_none() {
            let alone = self.ownership.wait_until_alone(broker, subscription).await;
            alone.map_err(|error| of_error(&error))?;
        }
        let start = Instant::now();
        loop {
            match self.acks.run(broker, subscription).await {
                Err(AckCheckError::Database(error)) if error.is_transient() => {
                    return Err(of_error(&error));
                }
                Err(_) if start.elapsed() < RETRY_FOR => sleep(RETRY_AFTER).await,
                // One topic that can't be read must not stop the others.
                Err(error) => {
                    let text = format!("{UNCHECKED}: {}", of_error(&error));
                    self.health.log(Level::WARN, UNCHECKED, text);
                    return Ok(());
                }
                Ok(()) => return Ok(()),
            }
        }
    }

    /// Repeats the checks after each rebalance, because the member that has joined or left may have another database.
    /// Returns when the subscription must end.
    pub(super) async fn watch(
        &self,
        subscription: &Subscription,
        rebalances: Option<Arc<Notify>>,
    ) -> String {
        let Some((broker, rebalances)) = self.inspector().zip(rebalances) else {
            return pending().await;
        };
        loop {
            rebalances.notified().await;
            let alone = self.ownership.require_alone(broker, subscription);
            let alone = alone.map_err(|error| of_error(&error));
            if let Err(reason) = Box::pin(try_join(self.check(subscription, false), alone)).await {
                return reason;
            }
        }
    }

    fn inspector(&self) -> Option<&dyn GroupInspector> {
        match self.subscriber.__group_storage() {
            GroupStorage::Broker(broker) => Some(broker),
            GroupStorage::InProcess(_) | GroupStorage::Unknown => None,
        }
    }
}
