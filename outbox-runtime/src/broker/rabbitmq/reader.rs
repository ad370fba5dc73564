use std::future::ready;
use std::sync::Arc;
use std::time::Duration;

use futures_util::StreamExt;
use futures_util::future::FutureExt;
use futures_util::stream::once;
use lapin::options::{BasicAckOptions, BasicConsumeOptions, BasicQosOptions};
use lapin::types::{FieldTable, ShortString};
use lapin::{Acker, Channel, message};
use tokio::time::{sleep, timeout};
use tracing::{debug, warn};

use super::RabbitMqBroker;
use super::connection::{Connection, close};
use super::failure::Failure;
use super::frames::INVALID_HEADERS;
use super::incoming::{is_near_delivery_limit, raw_message};
use super::topology::{Queue, check_exchange, declare, exchanges};
use crate::broker::adapter::{Redelivery, Source, TopicReader, TopicStream, UnreadableTopics};
use crate::broker::cloud_events::{Binding, Decoded, Decoder};
use crate::broker::{BoxError, Deliveries, Delivery, Subscription};

/// How often a reader restores its queues and bindings. The server does not report that an exchange
/// was deleted, with all its bindings.
const RESTORE_EVERY: Duration = Duration::from_secs(10);
const RESTORE_TIMEOUT: Duration = Duration::from_secs(30);
/// The name under which a repeated failure to restore them is reported.
const TOPOLOGY: &str = "queues and bindings";

/// The state that the queues of one subscription share.
struct Reader {
    broker: RabbitMqBroker,
    subscription: Subscription,
    connection: Arc<Connection>,
    channel: Channel,
    decoder: Decoder,
    redelivery: Redelivery,
}

pub(super) async fn subscribe(
    broker: &RabbitMqBroker,
    subscription: Subscription,
) -> Result<Box<dyn Deliveries>, Failure> {
    let (connection, permit) = broker.consuming.reserve().await?;
    let guard = connection.channel().await?;
    let channel = Channel::clone(&guard);
    // The channel is closed before its consumers are dropped, so that RabbitMQ requeues the
    // unacknowledged messages before the next reader gets a message.
    let mut topics = TopicReader::new((guard, permit));
    let sources = broker.options.sources(&subscription);
    let portion = broker.options.prefetch / sources.len().max(1);
    let prefetch = u16::try_from(portion).unwrap_or(u16::MAX).max(1);
    let limited = channel.basic_qos(prefetch, BasicQosOptions::default());
    limited.await?;
    let reader = Arc::new(Reader {
        broker: broker.clone(),
        connection,
        channel,
        decoder: Decoder::new(Binding::AMQP, &subscription, &broker.options.foreign),
        redelivery: topics.redelivery.clone(),
        subscription,
    });
    if broker.options.declare {
        reader.declare_group().await?;
        reader.restore().await?;
    }
    topics.spawn(Arc::clone(&reader).maintain(topics.unreadable.clone()));
    let open = move |source| Arc::clone(&reader).open(source);
    topics.open(sources, open).await?;
    Ok(Box::new(topics))
}

impl Reader {
    async fn open(self: Arc<Self>, source: Source) -> Result<TopicStream, Failure> {
        let queue = self
            .broker
            .queue(&self.connection, &self.subscription, &source)
            .await?;
        // The server closes the channel on which something is missing, so this needs another one.
        if !self.broker.options.declare {
            queue.check(&*self.connection.channel().await?).await?;
        } else if queue.is_foreign {
            queue.declare_foreign(&self.connection).await?;
        }
        let consumer = self.channel.basic_consume(
            queue.name.clone(),
            ShortString::default(),
            BasicConsumeOptions::default(),
            FieldTable::default(),
        );
        let consumer = consumer.await.map_err(|error| queue.failure(error))?;
        let ended = Arc::clone(&self).ended(queue.name.to_string());
        let deliveries = consumer.filter_map(move |message| ready(self.deliver(message, &queue)));
        Ok(deliveries.chain(once(ended)).boxed())
    }

    /// The delivery of a message, unless the subscription does not want it.
    fn deliver(
        &self,
        message: lapin::Result<message::Delivery>,
        queue: &Queue,
    ) -> Option<Result<Delivery, BoxError>> {
        let mut message = match message {
            // The messages of a closed channel are redelivered.
            Ok(_) if !self.channel.status().connected() => return None,
            Ok(message) => message,
            Err(error) => return Some(Err(error.into())),
        };
        let exchange = queue.exchange.as_str();
        let raw = raw_message(&mut message, exchange, queue.is_foreign);
        let decoded = match raw.headers.contains_key(INVALID_HEADERS) {
            true => Some(Decoded::rejected(
                raw,
                "the AMQP headers can't be parsed; their names must be UTF-8",
            )),
            false => self.decoder.decode(raw),
        };
        let Some(decoded) = decoded else {
            // The first poll sends it. If that fails, the message is redelivered.
            let _ = message.acker.ack(BasicAckOptions::default()).now_or_never();
            return None;
        };
        let is_near_limit = is_near_delivery_limit(&message);
        let ack_handle = self
            .redelivery
            .ack_handle(acknowledge(message.acker))
            .at(exchange, None)
            .near_delivery_limit(is_near_limit);
        Some(Ok(decoded.deliver(ack_handle)))
    }

    /// Why a queue delivers no more messages.
    async fn ended(self: Arc<Self>, queue: String) -> Result<Delivery, BoxError> {
        if !self.channel.status().connected() {
            return Err(Failure::Closed.into());
        }
        // Other queues of the group may be missing as well, so the next subscription declares all.
        let mut declared = self.connection.declared.lock().await;
        declared.remove(&self.subscription.group);
        // After a consumer timeout, RabbitMQ 4.3 requeues only the messages that timed out. The next reader needs all.
        close(&self.channel);
        Err(Failure::Cancelled(queue).into())
    }

    /// Restores or checks what the subscription reads until the channel is closed. A failure that repeats is reported.
    async fn maintain(self: Arc<Self>, unreadable: UnreadableTopics) {
        let mut has_failed = false;
        while self.channel.status().connected() {
            sleep(RESTORE_EVERY).await;
            let restoring = async {
                if !self.broker.options.declare {
                    return self.check_exchanges(&unreadable).await;
                }
                self.restore().await?;
                self.restore_foreign().await
            };
            let result = timeout(RESTORE_TIMEOUT, restoring).await;
            let result = result.unwrap_or(Err(Failure::NoAnswer(RESTORE_TIMEOUT)));
            match &result {
                Ok(()) => unreadable.remove(TOPOLOGY),
                Err(error) if has_failed => {
                    unreadable.insert(TOPOLOGY, &format!("can't check {TOPOLOGY}: {error}"));
                }
                Err(error) => debug!(%error, "can't check {TOPOLOGY}"),
            }
            has_failed = result.is_err();
        }
    }

    /// Declares the queues of all partitions, once for each connection. Messages for partitions
    /// without a reader need a queue too.
    async fn declare_group(&self) -> Result<(), Failure> {
        let Subscription {
            group, event_types, ..
        } = &self.subscription;
        let mut declared = self.connection.declared.lock().await;
        if declared.get(group) != Some(event_types) {
            self.declare_all().await?;
            declared.insert(group.clone(), event_types.clone());
        }
        Ok(())
    }

    async fn declare_all(&self) -> Result<(), Failure> {
        let all = Subscription {
            partition: None,
            ..self.subscription.clone()
        };
        let queues = self.broker.own_queues(&self.connection, &all).await?;
        declare(&self.connection, &queues).await
    }

    /// Declares the subscription's queues again, with their exchanges and bindings.
    ///
    /// An exchange that was deleted had the bindings of all partitions. Those that are bound too late
    /// lose messages, so the first reader that notices it binds all queues of the group.
    async fn restore(&self) -> Result<(), Failure> {
        let _lock = self.connection.declared.lock().await;
        let own = self
            .broker
            .own_queues(&self.connection, &self.subscription)
            .await?;
        for exchange in exchanges(&own) {
            let checked = check_exchange(&*self.connection.channel().await?, exchange).await;
            match checked {
                Err(Failure::Missing(_)) => {
                    self.declare_all().await?;
                    warn!(%exchange, "an exchange was deleted; created it with all bindings");
                }
                other => other?,
            }
        }
        declare(&self.connection, &own).await
    }

    async fn restore_foreign(&self) -> Result<(), Failure> {
        let sources = self.broker.options.sources(&self.subscription);
        for source in sources.iter().filter(|source| source.is_foreign()) {
            let queue = self
                .broker
                .queue(&self.connection, &self.subscription, source)
                .await?;
            match queue.declare_foreign(&self.connection).await {
                // A missing exchange is reported when the source is opened.
                Err(Failure::Missing(_)) => {}
                declared => declared?,
            }
        }
        Ok(())
    }

    /// Reports missing exchanges. Their queues still exist, but get no messages.
    async fn check_exchanges(&self, unreadable: &UnreadableTopics) -> Result<(), Failure> {
        let queues = self
            .broker
            .own_queues(&self.connection, &self.subscription)
            .await?;
        for exchange in exchanges(&queues) {
            let channel = self.connection.channel().await?;
            match check_exchange(&channel, exchange).await {
                Ok(()) => unreadable.remove(exchange.as_str()),
                Err(missing @ Failure::Missing(_)) => {
                    unreadable.insert(exchange.as_str(), &missing);
                }
                Err(failure) => return Err(failure),
            }
        }
        Ok(())
    }
}

async fn acknowledge(acker: Acker) -> Result<(), BoxError> {
    match acker.ack(BasicAckOptions::default()).await? {
        true => Ok(()),
        false => Err(Failure::Closed.into()),
    }
}
