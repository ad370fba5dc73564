//! Opens subscriptions, with the checks of the consumer group that the broker supports.
//!
//! A broker accepts any subscriber, even if another database reads the same group, or if this database has lost commits that
//! the broker has as acknowledged. Either would lose messages without an error. The errors of this file are reasons for the
//! health.

use std::future::pending;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{FutureExt, TryFutureExt, try_join};
use tokio::sync::{Notify, OnceCell};
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;
use tracing::{Level, debug};

use super::history;
use super::ownership::GroupOwnership;
use crate::broker::audience::{Histories, SubscribingInbox};
use crate::broker::group::GroupStorage;
use crate::broker::{BrokerError, DatabaseBroker, Deliveries, Subscription};
use crate::error::error_text::of_error;
use crate::inbox::context::Context;
use crate::inbox::incidents::{AckCheck, AckCheckError};
use crate::inbox::source::Source;
use crate::service::store_read;

/// How long the check of acknowledged messages is retried after errors of the broker, and the delay of a retry.
const RETRY_FOR: Duration = Duration::from_secs(3);
const RETRY_AFTER: Duration = Duration::from_millis(500);

const UNCHECKED: &str = "can't check for lost commits; after a restore, run `outbox reconcile`";

/// Opens the subscriptions of an instance.
pub(super) struct Opener {
    source: Source,
    ownership: GroupOwnership,
    acks: Arc<AckCheck>,
    limit: Duration,
    /// The result of `inbox_times`.
    inbox: OnceCell<(i64, i64)>,
    context: Arc<Context>,
}

impl Opener {
    pub(super) fn new(context: &Arc<Context>, source: &Source, acks: Arc<AckCheck>) -> Self {
        Self {
            source: source.clone(),
            ownership: GroupOwnership::new(context),
            acks,
            inbox: OnceCell::new(),
            limit: context.options.broker_timeout,
            context: Arc::clone(context),
        }
    }

    /// Subscribes. Also returns whether another inbox was reading.
    pub(super) async fn open(
        &self,
        subscription: &Subscription,
        histories: Histories,
        withdrawn: &CancellationToken,
    ) -> Result<(Box<dyn Deliveries>, bool), String> {
        let (subscribing, has_later_readers) = match self.source.positions() {
            GroupStorage::Database(broker) => {
                let subscribing =
                    self.read_outboxes(broker, subscription.clone(), histories, withdrawn.clone());
                (subscribing.boxed(), false)
            }
            GroupStorage::Broker(broker) => {
                let admitted = self.ownership.admit(broker, subscription).await;
                let admitted = admitted.map_err(|error| of_error(&error))?;
                let subscribing = broker.subscribe_as(subscription.clone(), Some(admitted.label));
                (subscribing, admitted.has_later_readers)
            }
            _ => (
                self.source.subscriber.subscribe(subscription.clone()),
                false,
            ),
        };
        let limit = self.limit;
        match timeout(limit, subscribing).await {
            Ok(subscribed) => Ok((
                subscribed.map_err(|error| of_error(&error))?,
                has_later_readers,
            )),
            Err(_) => Err(format!(
                "the broker did not answer the subscription within {limit:?}"
            )),
        }
    }

    async fn read_outboxes(
        &self,
        broker: &DatabaseBroker,
        subscription: Subscription,
        histories: Histories,
        withdrawn: CancellationToken,
    ) -> Result<Box<dyn Deliveries>, BrokerError> {
        let service = &self.context.service;
        // If it fails, the consumer stays marked until the next subscription, and gets its events.
        let finish = history::finish(service, broker, &subscription.group, &histories);
        if let Err(error) = service
            .in_time(self.limit / 2, "ending a history", finish)
            .await
        {
            debug!(
                reason = of_error(&error),
                "can't check whether a history has ended"
            );
        }
        let inbox = self.inbox.get_or_try_init(|| async {
            store_read!(service, "identifying the inbox", inbox_times())
        });
        let (inbox, _) = inbox
            .await
            .map_err(|error| BrokerError::new("subscribing", error))?;
        let (options, consumers) = (&self.context.options, Arc::clone(&self.context));
        let inbox = SubscribingInbox {
            id: *inbox,
            histories,
            consumers,
            separate_after: options.timers.separate_after,
            prefetch: (options.prefetch, options.prefetch_bytes),
            withdrawn,
        };
        broker.open(subscription, Some(inbox)).await
    }

    /// Checks the acknowledged messages of an open subscription, when no other inbox can take more.
    pub(super) async fn check(
        &self,
        subscription: &Subscription,
        has_later_readers: bool,
    ) -> Result<(), String> {
        let Some(broker) = self.source.inspector() else {
            return Ok(());
        };
        // The subscription of a leased partition has replaced the former reader.
        if has_later_readers && subscription.partition.is_none() {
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
                    self.context.health.log(Level::WARN, UNCHECKED, text);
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
        let Some((broker, rebalances)) = self.source.inspector().zip(rebalances) else {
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
}
