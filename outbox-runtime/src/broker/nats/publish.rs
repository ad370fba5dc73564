use std::error::Error;
use std::sync::Arc;

use async_nats::HeaderMap;
use async_nats::jetstream::context::{PublishError as NatsError, PublishErrorKind};
use async_nats::jetstream::{self, ErrorCode};
use bytes::Bytes;
use tokio::time::timeout;

use super::client_errors::ClientErrors;
use super::connection::Connection;
use super::{NatsBroker, names, stream, topology};
use crate::broker::PublishError;
use crate::broker::cloud_events::{Binding, encode};
use crate::domain::{Message, Metadata};
use crate::lock::lock;

const MESSAGE_ID: &str = "Nats-Msg-Id";
const CONTENT_TYPE: &str = "Content-Type";

/// Publishes a message and waits for the confirmation of its stream.
pub(super) async fn publish(broker: &NatsBroker, message: &Message) -> Result<(), PublishError> {
    let limit = broker.options.confirm_within;
    let mut errors = None;
    let published = timeout(limit, publish_without_limit(broker, message, &mut errors)).await;
    published.unwrap_or_else(|_| {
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
    let encoded = encode(message, options.content_mode, Binding::NATS);
    let encoded = encoded.map_err(PublishError::permanent)?;
    let mut headers = HeaderMap::new();
    headers.insert(MESSAGE_ID, message_id(&message.metadata));
    headers.insert(CONTENT_TYPE, encoded.content_type);
    for (name, value) in encoded.headers {
        headers.insert(name, value.into_owned());
    }
    let body = Bytes::from(encoded.body.into_owned());
    let subject = names::subject(options, message);
    let connection = broker.connected().await.map_err(PublishError::transient)?;
    *errors = Some(Arc::clone(&connection.errors));
    let in_flight = broker.last_sent.start(&subject, &mut headers);
    let topic = options.topics.of(&message.metadata.event_type);
    let send = || async {
        connection
            .jetstream
            .publish_with_headers(subject.clone(), headers.clone(), body.clone())
            .await?
            .await
    };
    let mut sent = send().await;
    let is_missing = |error: &NatsError| matches!(error.kind(), PublishErrorKind::StreamNotFound);
    if options.declare && sent.as_ref().is_err_and(is_missing) {
        let stream = topology::stream_of(broker, &connection, topic).await;
        stream.map_err(PublishError::transient)?;
        sent = send().await;
    }
    match sent {
        // If the stream already has a duplicate, this is the sequence number of the first one.
        Ok(stored) => {
            check_stream(broker, &connection, topic, stored.stream).await?;
            in_flight.confirm(stored.sequence);
            Ok(())
        }
        // The stream exists.
        Err(error) if is_missing(&error) && options.declare => Err(PublishError::transient(
            format!("the stream with the subject {subject} has no leader, or is unreachable"),
        )),
        Err(error) if is_missing(&error) => Err(PublishError::destination_missing(format!(
            "no stream has the subject {subject}, or it has no leader; create a missing one, or \
             enable BrokerOptions::declare"
        ))),
        Err(error) if is_too_large(&error) => Err(PublishError::permanent(error)),
        Err(error) if error.kind() == PublishErrorKind::TimedOut => {
            Err(PublishError::transient(connection.errors.explain(error)))
        }
        Err(error) => Err(PublishError::transient(error)),
    }
}

/// Fails if consumers can't get the messages of the stream that has `confirmed` one.
async fn check_stream(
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
    let found = stream::find(connection, &own).await;
    let found = found.map_err(PublishError::transient)?;
    if found.is_some_and(|own| !stream::has_sources(&own.cached_info().config)) {
        return Err(PublishError::destination_missing(format!(
            "the stream {confirmed} receives the messages, but consumers read {own}; correct the subjects of \
             the streams, or the server's mappings"
        )));
    }
    lock(&broker.other_streams).insert(confirmed);
    Ok(())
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
