use lapin::Confirmation;
use lapin::options::BasicPublishOptions;
use tokio::time::{Instant, timeout, timeout_at};

use super::RabbitMqBroker;
use super::connection::{ChannelGuard, Connection};
use super::failure::Failure;
use super::names::subscription_marker;
use super::outgoing::OutgoingMessage;
use super::topology::{check_exchange, declare_exchange};
use crate::broker::PublishError;
use crate::broker::error::Reason;
use crate::domain::Message;

/// Publishes a message and waits for the confirmation of its queues. It must get a channel before
/// `begun_by`. Then the timeout for the confirmation starts.
pub(super) async fn publish(
    broker: &RabbitMqBroker,
    message: &Message,
    begun_by: Instant,
) -> Result<(), PublishError> {
    let outgoing = OutgoingMessage::new(broker, message)?;
    let event_type = message.metadata.event_type.as_str();
    let is_mandatory = !broker.allow_unroutable.contains(event_type);
    let limit = broker.options.confirm_within;
    let connection = timeout_at(begun_by, broker.publishing.get()).await;
    let connection = connection.map_err(|_| Failure::NoAnswer(limit))?;
    let connection = connection.map_err(Failure::Unreachable)?;
    match send(broker, &connection, &outgoing, is_mandatory, begun_by).await? {
        Confirmation::Ack(None) => {
            if is_mandatory {
                connection.unroutable.remove(event_type).await;
            }
            Ok(())
        }
        Confirmation::Nack(_) => Err(PublishError::transient(Reason(
            "a queue rejected the message, because it is full or its server failed".to_owned(),
        ))),
        // The channel has publisher confirms.
        Confirmation::NotRequested => Err(Failure::Closed.into()),
        // The server returned the message, because it has no queue for it.
        Confirmation::Ack(Some(_)) => {
            let exchange = &outgoing.exchange;
            let has_subscription = has_subscription(&connection, exchange.as_str(), event_type);
            let unroutable = &connection.unroutable;
            let answer = unroutable.insert(event_type, broker.unroutable_after, has_subscription);
            let answer = timeout_at(begun_by + limit, answer).await;
            let is_needed = answer.map_err(|_| Failure::NoAnswer(limit))??;
            Err(match is_needed {
                true => PublishError::destination_missing(Reason(format!(
                    "the exchange {exchange} has no queue for {event_type}; start the services that \
                     handle it, and all servers of the cluster"
                ))),
                false => PublishError::NoSubscription,
            })
        }
    }
}

/// Whether a consumer group has subscribed to the event type. Its queue may be unavailable.
async fn has_subscription(
    connection: &Connection,
    exchange: &str,
    event_type: &str,
) -> Result<bool, Failure> {
    let marker = subscription_marker(exchange, event_type)?;
    match check_exchange(&*connection.channel().await?, &marker).await {
        Ok(()) => Ok(true),
        Err(Failure::Missing(_)) => Ok(false),
        Err(failure) => Err(failure),
    }
}

async fn send(
    broker: &RabbitMqBroker,
    connection: &Connection,
    outgoing: &OutgoingMessage<'_>,
    is_mandatory: bool,
    begun_by: Instant,
) -> Result<Confirmation, PublishError> {
    let limit = broker.options.confirm_within;
    outgoing.check_frame(connection.frame_bytes())?;
    // Many messages wait here for the confirmations of others.
    let channel = timeout_at(begun_by, connection.publishing_channel()).await;
    let (channel, _permit) = channel.map_err(|_| Failure::NoChannel(limit))??;
    let sending = async {
        match send_over(connection, channel, outgoing, is_mandatory).await {
            Err(failure) if failure.is_missing() => {
                send_again(broker, connection, outgoing, is_mandatory).await
            }
            other => other,
        }
    };
    let sent = timeout(limit, sending).await;
    Ok(sent.map_err(|_| Failure::NoAnswer(limit))??)
}

impl From<Failure> for PublishError {
    fn from(failure: Failure) -> Self {
        match failure {
            // The channel had no other message, so the server rejected this one.
            _ if failure.is_rejection() => Self::permanent(failure),
            Failure::LongName(_) => Self::permanent(failure),
            Failure::Missing(_) => Self::destination_missing(failure),
            _ => Self::transient(failure),
        }
    }
}

/// Declares the missing exchange and sends the message. It uses the caller's permit. If it acquired another
/// one, all messages in flight could deadlock here.
async fn send_again(
    broker: &RabbitMqBroker,
    connection: &Connection,
    outgoing: &OutgoingMessage<'_>,
    is_mandatory: bool,
) -> Result<Confirmation, Failure> {
    let exchange = &outgoing.exchange;
    if !broker.options.declare {
        return Err(Failure::Missing(format!("exchange {exchange}")));
    }
    declare_exchange(&*connection.channel().await?, exchange).await?;
    let channel = connection.confirming_channel().await?;
    send_over(connection, channel, outgoing, is_mandatory).await
}

async fn send_over(
    connection: &Connection,
    channel: ChannelGuard,
    outgoing: &OutgoingMessage<'_>,
    is_mandatory: bool,
) -> Result<Confirmation, Failure> {
    let options = BasicPublishOptions {
        mandatory: is_mandatory,
        ..BasicPublishOptions::default()
    };
    let sent = channel.basic_publish(
        outgoing.exchange.clone(),
        outgoing.routing_key.clone(),
        options,
        outgoing.body.as_bytes(),
        outgoing.properties.clone(),
    );
    let confirmation = sent.await?.await?;
    // In RabbitMQ 3.10, a channel that first uses a queue while its leader is down rejects all later messages for it.
    if !matches!(confirmation, Confirmation::Nack(_)) {
        connection.keep(channel);
    }
    Ok(confirmation)
}
