//! The readers of a group, and the messages that it has acknowledged.

use std::time::Duration;

use async_nats::jetstream::consumer;
use async_nats::jetstream::stream::{Info, RetentionPolicy, Stream};
use async_trait::async_trait;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use futures_util::TryStreamExt;
use serde::Deserialize;
use time::OffsetDateTime;

use super::api::unix_nanos;
use super::client_errors::OptionalApi;
use super::connection::Connection;
use super::consumer::acknowledged_until;
use super::names::{self, ConsumerName, Prefixes};
use super::{NatsBroker, reader, stream};
use crate::broker::adapter::Source;
use crate::broker::cloud_events::{Binding, Decoded, Decoder};
use crate::broker::group::{Acknowledged, GroupInspector, GroupReader, InboxLabel, Search};
use crate::broker::raw::{Headers, RawView};
use crate::broker::{BoxError, BrokerError, Deliveries, Subscription};
use crate::clock::Clock;

/// The time between the creation of a consumer and its first request for messages.
const STARTING: Duration = Duration::from_secs(2);
/// How long a reader with unacknowledged messages counts as active without a request, because it may have no room.
const BUSY: Duration = Duration::from_secs(30);

#[async_trait]
impl GroupInspector for NatsBroker {
    fn address(&self) -> String {
        self.options.address(&self.settings.url.hosts)
    }

    async fn subscribe_as(
        &self,
        subscription: Subscription,
        label: Option<InboxLabel>,
    ) -> Result<Box<dyn Deliveries>, BrokerError> {
        self.options.check_partition(&subscription)?;
        let subscribed = reader::subscribe(self, &subscription, label).await;
        subscribed.map_err(|error| BrokerError::new("subscribing", error))
    }

    async fn other_readers(
        &self,
        subscription: &Subscription,
        own: u64,
    ) -> Result<Vec<GroupReader>, BoxError> {
        let connection = self.connected().await?;
        let sources = self.options.sources(subscription).into_iter();
        let sources = Vec::from_iter(sources.map(|it| self.names_of(&subscription.group, &it)));
        let mut readers = Vec::new();
        for of_stream in sources.chunk_by(|one, next| one.0 == next.0) {
            let Some((name, _)) = of_stream.first() else {
                continue;
            };
            let Some(stream) = stream::find(&connection, name).await? else {
                continue;
            };
            for name in stream.consumer_names().try_collect::<Vec<_>>().await? {
                let mut prefixes = of_stream.iter().flat_map(|(_, prefixes)| prefixes);
                let parsed = prefixes.find_map(|prefix| ConsumerName::parse(&name, prefix));
                match parsed.map(|name| name.label()) {
                    Some(Some(label)) if label.id != own => {
                        // It fails if the next reader has just replaced the consumer.
                        let info = stream.consumer_info(&name).await.ok();
                        readers.push(match info.is_none_or(|info| is_active(&info)) {
                            true => GroupReader::Active(label),
                            false => GroupReader::Idle,
                        });
                    }
                    Some(None) => readers.push(GroupReader::Unlabelled),
                    _ => {}
                }
            }
        }
        Ok(readers)
    }

    async fn acknowledged(
        &self,
        subscription: &Subscription,
        search: &Search,
    ) -> Result<Vec<Acknowledged>, BoxError> {
        let connection = self.connected().await?;
        let decoder = Decoder::new(Binding::NATS, subscription, &self.options.foreign);
        let mut all = Vec::new();
        for source in self.options.sources(subscription) {
            let (name, prefixes) = self.names_of(&subscription.group, &source);
            let Some(stream) = stream::find(&connection, &name).await? else {
                all.push(search.begin(name, 0));
                continue;
            };
            let last = acknowledged_until(&stream, &prefixes).await?;
            let mut found = search.begin(name, last.map_or(0, |last| last.saturating_add(1)));
            if found.has_offsets() {
                for subjects in self.subjects_of(subscription, &source) {
                    read(&connection, &subjects, &decoder, search, &mut found).await?;
                }
                found.is_complete &= has_all_from(&stream, found.from)
                    && !connection.errors.is_denied(OptionalApi::GetMessage);
            }
            all.push(found);
        }
        Ok(all)
    }
}

impl NatsBroker {
    /// The stream of a source, and the prefixes of the group's consumers.
    fn names_of(&self, group: &str, Source { topic, partition }: &Source) -> (String, Prefixes) {
        let topics = &self.options.topics;
        match *partition {
            Some(partition) => (
                names::stream(topics, topic),
                ConsumerName::prefixes(group, partition),
            ),
            None => (topic.clone(), ConsumerName::foreign_prefixes(topics, group)),
        }
    }

    /// The subjects of each event type in a source. With them, the server skips the other types.
    fn subjects_of(&self, subscription: &Subscription, source: &Source) -> Vec<String> {
        let Some(partition) = source.partition else {
            return vec![">".to_owned()];
        };
        let (topics, all) = (&self.options.topics, subscription.event_types.iter());
        all.filter(|event_type| topics.of(event_type) == source.topic)
            .map(|event_type| names::subjects_of_type(topics, event_type, partition))
            .collect()
    }
}

/// The server drops the requests of a client that has left.
fn is_active(consumer: &consumer::Info) -> bool {
    let now = unix_nanos(Clock::system().now());
    let age = |time| Duration::from_nanos(now.abs_diff(unix_nanos(time)));
    let last_active = (consumer.delivered.last_active).max(consumer.ack_floor.last_active);
    consumer.num_waiting > 0
        || age(consumer.created) < STARTING
        || consumer.num_ack_pending > 0 && last_active.is_some_and(|time| age(time) < BUSY)
}

fn has_all_from(stream: &Stream<Info>, from: u64) -> bool {
    let Info { config, state, .. } = stream.cached_info();
    state.first_sequence <= from.max(1)
        && config.retention == RetentionPolicy::Limits
        && config.max_messages_per_subject <= 0
}

/// Adds the messages with these subjects. The server only searches forwards, so a sample consists of the first message
/// and those on the way of a binary search for the last one.
async fn read(
    connection: &Connection,
    subjects: &str,
    decoder: &Decoder,
    search: &Search,
    found: &mut Acknowledged,
) -> Result<(), BoxError> {
    let (mut low, mut high) = (found.from.max(1), found.end);
    let mut probe = low;
    while low < high {
        let next = connection.next_with_subject::<Content>(&found.stream, probe, subjects);
        match next.await?.filter(|next| (probe..high).contains(&next.seq)) {
            Some(next) => {
                found.is_complete &= probe == low;
                low = next.seq + 1;
                let decoded = next.decode(&found.stream, decoder)?;
                found.messages.extend(decoded.map(Decoded::with_time));
            }
            None => high = probe,
        }
        probe = match search.is_exhaustive && found.messages.len() < search.max_messages() {
            true => low,
            false => low.midpoint(high),
        };
    }
    Ok(())
}

/// A message in a stream. Headers and data are in base64.
#[derive(Deserialize)]
struct Content {
    subject: String,
    seq: u64,
    #[serde(with = "time::serde::rfc3339")]
    time: OffsetDateTime,
    #[serde(default, rename = "hdrs")]
    headers: String,
    #[serde(default)]
    data: String,
}

impl Content {
    fn decode(&self, stream: &str, decoder: &Decoder) -> Result<Option<Decoded>, BoxError> {
        let (headers, body) = (
            STANDARD.decode(&self.headers)?,
            STANDARD.decode(&self.data)?,
        );
        let headers = String::from_utf8_lossy(&headers);
        // Reversed, because the first value of a name counts in a delivery.
        let headers = headers
            .lines()
            .rev()
            .filter_map(|line| line.split_once(':'));
        let headers =
            Headers::from_iter(headers.map(|(name, value)| (name.into(), value.trim().into())));
        if body.is_empty() && headers.iter().any(|it| it.0 == reader::DELETE_MARKER) {
            return Ok(None);
        }
        let raw = RawView {
            topic: stream,
            key: Some(self.subject.as_str().into()),
            content_type: reader::content_type(&headers),
            headers,
            body: &body,
            published_at: Some(self.time),
            is_time_stored: true,
        };
        Ok(decoder.decode_view(raw, || self.seq.to_string()))
    }
}
