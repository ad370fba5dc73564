use std::borrow::Cow;
use std::error::Error;
use std::sync::Arc;

use async_nats::header::{HeaderMap, HeaderName, IntoHeaderName, NATS_MESSAGE_ID};
use async_nats::jetstream::context::{PublishError as NatsError, PublishErrorKind};
use async_nats::jetstream::publish::PublishAck;
use async_nats::jetstream::{self, ErrorCode};
use bytes::Bytes;
use tokio::time::timeout;

use super::batches::Batch;
use super::client_errors::ClientErrors;
use super::connection::Connection;
use super::gaps::InFlight;
use super::{NatsBroker, names, stream, topology};
use crate::broker::PublishError;
use crate::broker::cloud_events::{Binding, encode_with};
use crate::broker::error::Reason;
use crate::domain::{Message, Metadata};
use crate::lock::lock;

const CONTENT_TYPE: HeaderName = HeaderName::from_static("Content-Type");

/// A message for NATS. It counts as in flight until it is dropped.
pub(super) struct Outgoing {
    pub(super) subject: String,
    pub(super) headers: HeaderMap,
    pub(super) body: Bytes,
    pub(super) in_flight: InFlight,
}

impl Outgoing {
    pub(super) fn new(broker: &NatsBroker, message: &Message) -> Result<Self, PublishError> {
        let mut headers = HeaderMap::new();
        let add = |name, value: Cow<'_, str>| headers.insert(header_name(name), value.into_owned());
        let encoded = encode_with(message, broker.options.content_mode, Binding::NATS, add);
        let (content_type, body) = encoded.map_err(PublishError::permanent)?;
        headers.insert(NATS_MESSAGE_ID, message_id(&message.metadata));
        headers.insert(CONTENT_TYPE, content_type);
        let subject = names::subject(&broker.options, message);
        Ok(Self {
            in_flight: broker.last_sent.start(&subject, &mut headers),
            subject,
            headers,
            body: Bytes::from(body.into_owned()),
        })
    }

    /// Sends the message, and waits for its confirmation.
    async fn send(self, connection: &Connection) -> Result<(PublishAck, InFlight), NatsError> {
        let jetstream = &connection.jetstream;
        let sent = jetstream.publish_with_headers(self.subject, self.headers, self.body);
        Ok((sent.await?.await?, self.in_flight))
    }
}

/// Publishes a message and waits for the confirmation of its stream. It can publish later ones of its batch, too.
pub(super) async fn publish(
    broker: &NatsBroker,
    message: &Message,
    batch: Option<&Batch<'_>>,
) -> Result<(), PublishError> {
    let limit = broker.options.confirm_within;
    let mut errors = None;
    let published = timeout(limit, async {
        match batch {
            Some(batch) if batch.has_stored(broker, message).await => Ok(()),
            _ => publish_without_limit(broker, message, &mut errors).await,
        }
    });
    published.await.unwrap_or_else(|_| {
        let failure = format!("NATS did not confirm the message within {limit:?}");
        Err(PublishError::transient(match errors {
            Some(errors) => errors.explain(failure),
            None => failure,
        }))
    })
}

/// Sets `errors` once it has a connection.
async fn publish_without_limit(
    broker: &NatsBroker,
    message: &Message,
    errors: &mut Option<Arc<ClientErrors>>,
) -> Result<(), PublishError> {
    let options = &broker.options;
    let connection = broker.connected().await.map_err(PublishError::transient)?;
    *errors = Some(Arc::clone(&connection.errors));
    let topic = options.topics.of(&message.metadata.event_type);
    let subject = || names::subject(options, message);
    let mut sent = Outgoing::new(broker, message)?.send(&connection).await;
    let is_missing = |error: &NatsError| matches!(error.kind(), PublishErrorKind::StreamNotFound);
    if options.declare && sent.as_ref().is_err_and(is_missing) {
        // Rare steps are boxed, because each message in flight has this future.
        let stream = Box::pin(topology::stream_of(broker, &connection, topic)).await;
        stream.map_err(PublishError::transient)?;
        sent = Outgoing::new(broker, message)?.send(&connection).await;
    }
    match sent {
        // If the stream already has a duplicate, this is the sequence number of the first one.
        Ok((stored, in_flight)) => {
            check_stream(broker, &connection, topic, stored.stream).await?;
            in_flight.confirm(stored.sequence);
            Ok(())
        }
        // The stream exists.
        Err(error) if is_missing(&error) && options.declare => {
            Err(PublishError::transient(Reason(format!(
                "the stream with the subject {} has no leader, or is unreachable",
                subject()
            ))))
        }
        Err(error) if is_missing(&error) => {
            Err(PublishError::destination_missing(Reason(format!(
                "no stream has the subject {}, or it has no leader; create a missing one, or \
             enable BrokerOptions::declare",
                subject()
            ))))
        }
        Err(error) if is_too_large(&error) => Err(PublishError::permanent(error)),
        Err(error) if error.kind() == PublishErrorKind::TimedOut => {
            Err(PublishError::transient(connection.errors.explain(error)))
        }
        Err(error) => Err(PublishError::transient(error)),
    }
}

/// Fails if consumers can't get the messages of the stream that has `confirmed` one.
pub(super) async fn check_stream(
    broker: &NatsBroker,
    connection: &Connection,
    topic: &str,
    confirmed: String,
) -> Result<(), PublishError> {
    let own = names::stream(&broker.options.topics, topic);
    if confirmed == own || lock(&broker.other_streams).contains(&confirmed) {
        return Ok(());
    }
    // Without our stream, the consumers are elsewhere.
    let found = Box::pin(stream::find(connection, &own)).await;
    let found = found.map_err(PublishError::transient)?;
    if found.is_some_and(|own| !stream::has_sources(&own.cached_info().config)) {
        return Err(PublishError::destination_missing(Reason(format!(
            "the stream {confirmed} receives the messages, but consumers read {own}; correct the subjects of \
             the streams, or the server's mappings"
        ))));
    }
    lock(&broker.other_streams).insert(confirmed);
    Ok(())
}

/// The header of a CloudEvents attribute. The usual ones need no allocation.
fn header_name(attribute: &str) -> HeaderName {
    macro_rules! with_constants {
        ($($name:literal)+) => {
            match attribute {
                $($name => const { HeaderName::from_static(concat!("ce-", $name)) },)+
                _ => [Binding::NATS.prefix, attribute].concat().into_header_name(),
            }
        };
    }
    with_constants! {
        "specversion" "id" "type" "time" "schemaversion" "correlationid" "causationid" "source"
        "aggregatetype" "aggregateid" "aggregatesequence" "subject" "partitionkey" "traceparent"
    }
}

/// The id by which the stream recognises duplicates. A republished event is not one.
fn message_id(metadata: &Metadata) -> String {
    match metadata.republish_run() {
        Some(run) => format!("{} {run}", metadata.message_id),
        None => metadata.message_id.to_string(),
    }
}

/// Whether the message is larger than the server or the stream allows.
fn is_too_large(error: &NatsError) -> bool {
    let code = error
        .source()
        .and_then(|source| source.downcast_ref::<jetstream::Error>())
        .map(jetstream::Error::error_code);
    error.kind() == PublishErrorKind::MaxPayloadExceeded
        || code == Some(ErrorCode::STREAM_MESSAGE_EXCEEDS_MAXIMUM)
        || code == Some(ErrorCode::STREAM_HEADER_EXCEEDS_MAXIMUM)
}
