use std::borrow::Cow;
use std::collections::BTreeSet;
use std::future::ready;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, SystemTime};

use async_nats::jetstream::consumer::pull::{Config, MessagesError, MessagesErrorKind};
use async_nats::{RequestErrorKind, Subject, jetstream};
use futures_util::StreamExt;
use futures_util::stream::once;
use tokio::sync::watch;
use tokio::time::{MissedTickBehavior, interval, sleep, timeout};
use tokio_util::task::AbortOnDropHandle;
use tracing::error;

use super::api::unix_nanos;
use super::changes::ChangeWatch;
use super::checkpoint::Progress;
use super::connection::Connection;
use super::consumer::take_over;
use super::gaps::{LastReceived, is_gap, is_removed, previous};
use super::names::{self, ConsumerName};
use super::{NatsBroker, stream, topology};
use crate::broker::adapter::{
    Gaps, Redelivery, Source, TopicReader, TopicStream, UnreadableTopics,
};
use crate::broker::cloud_events::{Binding, Decoder};
use crate::broker::group::InboxLabel;
use crate::broker::raw::{Headers, RawView};
use crate::broker::{BoxError, Deliveries, Delivery, Subscription};
use crate::lock::lock;

/// Interval of the server's heartbeats while there are no messages.
const HEARTBEAT: Duration = Duration::from_secs(5);
/// How long the server keeps a request for messages.
const REQUEST_EXPIRES: Duration = Duration::from_secs(30);
/// Time for the server to delete a stream after its consumers.
const STREAM_DELETION: Duration = Duration::from_secs(1);
/// Acknowledges a message.
const ACK: &str = "+ACK";
/// Extends the deadline for the acknowledgement.
const IN_PROGRESS: &str = "+WPI";
/// The header of the empty message that the server stores in place of a removed one.
pub(super) const DELETE_MARKER: &str = "Nats-Marker-Reason";
const DISCONNECTED: &str =
    "the connection to NATS was lost; unacknowledged messages are redelivered";

/// The state that the streams of one subscription share.
struct Reader {
    broker: NatsBroker,
    group: String,
    label: Option<InboxLabel>,
    connection: Arc<Connection>,
    /// Has changed if the connection was lost since the subscription began.
    disconnects: watch::Receiver<u64>,
    decoder: Decoder,
    redelivery: Redelivery,
    gaps: Gaps,
    unreadable: UnreadableTopics,
    /// The subjects at which the delivered messages must be acknowledged.
    unacknowledged: Mutex<BTreeSet<Subject>>,
    /// Whether an acknowledgement has timed out, which ends the subscription.
    has_timed_out: AtomicBool,
}

/// A stream, or a partition of one, that is read.
struct OpenStream {
    name: String,
    source: Source,
    last_received: LastReceived,
    progress: Arc<Progress>,
    _tasks: [AbortOnDropHandle<()>; 2],
}

pub(super) async fn subscribe(
    broker: &NatsBroker,
    subscription: &Subscription,
    label: Option<InboxLabel>,
) -> Result<Box<dyn Deliveries>, BoxError> {
    let connection = broker.connected().await?;
    let mut disconnects = connection.disconnects.clone();
    disconnects.mark_unchanged();
    let mut topics = TopicReader::new(());
    // After a lost connection, the server would redeliver its messages only after `ack_wait`.
    let mut watched = disconnects.clone();
    let disconnected = async move {
        let _ = watched.changed().await;
        Err(DISCONNECTED.into())
    };
    topics.add(once(disconnected).boxed());
    let errors = Arc::clone(&connection.errors);
    topics.client_problem = Box::new(move || errors.repeated());
    let reader = Arc::new(Reader {
        broker: broker.clone(),
        group: subscription.group.clone(),
        label,
        connection,
        disconnects,
        decoder: Decoder::new(Binding::NATS, subscription, &broker.options.foreign),
        redelivery: topics.redelivery.clone(),
        gaps: topics.gaps.clone(),
        unreadable: topics.unreadable.clone(),
        unacknowledged: Mutex::default(),
        has_timed_out: AtomicBool::new(false),
    });
    topics.spawn(Arc::clone(&reader).extend_deadlines());
    let open = move |source| Arc::clone(&reader).open(source);
    topics
        .open(broker.options.sources(subscription), open)
        .await?;
    Ok(Box::new(topics))
}

impl Reader {
    async fn open(self: Arc<Self>, source: Source) -> Result<TopicStream, BoxError> {
        let (options, topic) = (&self.broker.options, source.topic.as_str());
        let connection = self.broker.connected().await?;
        let (stream, prefixes, filter_subject) = match source.partition {
            Some(partition) => (
                topology::stream_of(&self.broker, &connection, topic).await?,
                ConsumerName::prefixes(&self.group, partition),
                names::subjects_of_partition(&options.topics, topic, partition),
            ),
            None => (
                stream::existing(&connection, topic).await?,
                ConsumerName::foreign_prefixes(&options.topics, &self.group),
                String::new(),
            ),
        };
        let config = Config {
            filter_subject: filter_subject.clone(),
            ack_wait: self.broker.ack_wait,
            max_ack_pending: i64::try_from(options.prefetch).unwrap_or(i64::MAX),
            ..Config::default()
        };
        let readers = &self.broker.last_readers;
        let new = take_over(&connection, readers, &stream, &prefixes, self.label, config).await;
        let new = new.map_err(|error| connection.errors.explain(error))?;
        // The server sets its own limit here.
        let max_batch = usize::try_from(new.consumer.cached_info().config.max_batch).ok();
        let max_batch = max_batch.filter(|max| *max > 0).unwrap_or(usize::MAX);
        let messages = new
            .consumer
            .stream()
            .max_messages_per_batch(options.prefetch.min(max_batch))
            .heartbeat(HEARTBEAT)
            .expires(REQUEST_EXPIRES)
            .messages()
            .await?;
        let changes = ChangeWatch {
            connection,
            stream: new.checkpoints.stream.clone(),
            consumer: new.checkpoints.consumer.clone(),
            filter: filter_subject,
            unreadable: self.unreadable.clone(),
        };
        let stream = Arc::new(OpenStream {
            name: stream.cached_info().config.name.clone(),
            source,
            last_received: new.last_received,
            progress: Arc::clone(&new.checkpoints.progress),
            _tasks: [
                tokio::spawn(new.checkpoints.run()),
                tokio::spawn(changes.run()),
            ]
            .map(AbortOnDropHandle::new),
        });
        if new.start.is_after_loss {
            error!(
                stream = stream.name,
                partition = stream.source.partition,
                "the stream has lost confirmed messages; continuing with the first message after \
                 the loss"
            );
            self.report_gap(&stream.source);
        }
        let deliveries = messages.zip(futures_util::stream::iter(1..));
        let deliveries = deliveries.filter_map(move |(message, number)| {
            let (reader, stream) = (Arc::clone(&self), Arc::clone(&stream));
            async move { reader.deliver(&stream, message, number).await.transpose() }
        });
        let ended = once(ready(Err("the server ended the consumer".into())));
        Ok(deliveries.chain(ended).boxed())
    }

    /// The delivery of a message. A message that the subscription does not want is acknowledged.
    async fn deliver(
        self: Arc<Self>,
        stream: &OpenStream,
        message: Result<jetstream::Message, MessagesError>,
        number: u64,
    ) -> Result<Option<Delivery>, BoxError> {
        if let Err(error) = &message
            && error.kind() == MessagesErrorKind::ConsumerDeleted
        {
            // Its stream may be being deleted. If it is created again too early, the server deletes a part of it, too.
            sleep(STREAM_DELETION).await;
        }
        // A restarted server may have skipped messages before this one.
        if self.disconnects.has_changed().unwrap_or(true) {
            return Err(DISCONNECTED.into());
        }
        let message = message.map_err(|error| self.connection.errors.explain(error))?;
        let info = message.info()?;
        // The server numbers what it delivers to the consumer.
        if info.consumer_sequence != number {
            let name = &stream.name;
            return Err(format!(
                "messages of the stream {name} were lost on the way; unacknowledged ones are \
                 redelivered"
            )
            .into());
        }
        let (sequence, headers) = (info.stream_sequence, message.headers.as_ref());
        stream
            .progress
            .receive(sequence, unix_nanos(info.published));
        let reply = message.reply.clone();
        let reply = reply.ok_or("NATS delivered a message without a reply subject")?;
        if message.payload.is_empty() && headers.is_some_and(|it| it.get(DELETE_MARKER).is_some()) {
            return self.skip(stream, sequence, reply).await;
        }
        if self
            .is_after_gap(stream, &message, sequence, number == 1)
            .await?
        {
            self.report_gap(&stream.source);
        }
        let raw = view(&stream.name, &message, SystemTime::from(info.published));
        let Some(decoded) = self.decoder.decode_view(raw, || sequence.to_string()) else {
            return self.skip(stream, sequence, reply).await;
        };
        lock(&self.unacknowledged).insert(reply.clone());
        let (reader, progress) = (Arc::clone(&self), Arc::clone(&stream.progress));
        let acknowledge = async move {
            let acknowledged = reader.acknowledge(reply).await;
            acknowledged.inspect(|()| progress.acknowledge(sequence))
        };
        let ack_handle = self
            .redelivery
            .ack_handle(acknowledge)
            .at(&*stream.name, Some(sequence));
        Ok(Some(decoded.deliver(ack_handle)))
    }

    /// Records a message. Returns whether the group has missed one before it.
    async fn is_after_gap(
        &self,
        stream: &OpenStream,
        message: &jetstream::Message,
        sequence: u64,
        is_first: bool,
    ) -> Result<bool, BoxError> {
        let (connection, headers) = (&self.connection, message.headers.as_ref());
        let unnamed = stream.last_received.unnamed(headers, is_first);
        let missing = stream.last_received.receive(sequence, previous(headers));
        let named_by = (sequence, message.subject.as_str());
        match (missing, unnamed) {
            _ if stream.source.is_foreign() => Ok(false),
            // Boxed, because few messages need these large futures.
            (Some(missing), _) => {
                Box::pin(is_gap(connection, &stream.name, missing, named_by)).await
            }
            (None, Some(unnamed)) => Box::pin(is_removed(connection, &stream.name, unnamed)).await,
            (None, None) => Ok(false),
        }
    }

    /// Acknowledges a message that is not delivered.
    async fn skip(
        &self,
        stream: &OpenStream,
        sequence: u64,
        reply: Subject,
    ) -> Result<Option<Delivery>, BoxError> {
        // Unconfirmed: if it is lost, the message is redelivered and acknowledged again.
        self.connection.client.publish(reply, ACK.into()).await?;
        stream.progress.acknowledge(sequence);
        Ok(None)
    }

    fn report_gap(&self, source: &Source) {
        self.gaps.insert(source.gap(&self.broker.options.topics));
    }

    async fn acknowledge(self: Arc<Self>, reply: Subject) -> Result<(), BoxError> {
        // The messages of a lane are acknowledged one after another, and each would wait for the timeout.
        if self.has_timed_out.load(Ordering::Relaxed) {
            return Err("not sent, because an earlier acknowledgement has timed out".into());
        }
        let limit = self.broker.options.confirm_within;
        let request = self.connection.client.request(reply.clone(), ACK.into());
        let answer = timeout(limit, request).await;
        lock(&self.unacknowledged).remove(&reply);
        match answer {
            Ok(Ok(_)) => Ok(()),
            Ok(Err(error)) if error.kind() != RequestErrorKind::TimedOut => Err(error.into()),
            _ => {
                self.has_timed_out.store(true, Ordering::Relaxed);
                Err(format!("NATS did not answer within {limit:?}").into())
            }
        }
    }

    /// Extends the deadlines of the messages that are being handled.
    async fn extend_deadlines(self: Arc<Self>) {
        let mut ticks = interval(self.broker.ack_wait / 3);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            ticks.tick().await;
            let unacknowledged = lock(&self.unacknowledged).clone();
            for reply in unacknowledged {
                // It fails only without a connection, and then the subscription ends.
                let _ = self
                    .connection
                    .client
                    .publish(reply, IN_PROGRESS.into())
                    .await;
            }
        }
    }
}

/// The type of `published` in the client depends on the features that other crates enable.
fn view<'a>(
    stream: &'a str,
    message: &'a jetstream::Message,
    published: SystemTime,
) -> RawView<'a> {
    let headers = message.headers.iter().flat_map(|headers| headers.iter());
    let headers = Headers::from_iter(headers.filter_map(|(name, values)| {
        let name: &str = name.as_ref();
        Some((name.into(), values.first()?.as_str().into()))
    }));
    RawView {
        topic: stream,
        key: Some(message.subject.as_str().into()),
        content_type: content_type(&headers),
        headers,
        body: &message.payload,
        published_at: Some(published.into()),
        is_time_stored: true,
    }
}

pub(super) fn content_type<'a>(headers: &Headers<'a>) -> Option<Cow<'a, str>> {
    let is_content_type = |name: &str| name.eq_ignore_ascii_case("content-type");
    let header = headers.iter().find(|(name, _)| is_content_type(name));
    header.map(|(_, value)| value.clone())
}
