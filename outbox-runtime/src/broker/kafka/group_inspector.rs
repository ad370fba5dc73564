//! The members of a group, and the messages before its committed offsets.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use async_trait::async_trait;
use rdkafka::consumer::Consumer;
use rdkafka::error::{KafkaError, KafkaResult, RDKafkaErrorCode};
use rdkafka::message::Message as _;
use rdkafka::{Offset, TopicPartitionList};

use super::inspect::{Client, offsets, partitions, query};
use super::{KafkaBroker, lost_ends, record, subscribe};
use crate::broker::cloud_events::{Binding, Decoded, Decoder};
use crate::broker::group::{Acknowledged, GroupInspector, GroupReader, InboxLabel, Search};
use crate::broker::{BoxError, BrokerError, Deliveries, Subscription};

/// The streams of a topic, by partition.
type Streams = BTreeMap<i32, Acknowledged>;

#[async_trait]
impl GroupInspector for KafkaBroker {
    fn address(&self) -> String {
        let settings = &self.settings;
        settings.options.address(&settings.config.url.hosts)
    }

    async fn subscribe_as(
        &self,
        subscription: Subscription,
        label: Option<InboxLabel>,
    ) -> Result<Box<dyn Deliveries>, BrokerError> {
        self.settings.options.check_partition(&subscription)?;
        let subscribed = subscribe::subscribe(self, &subscription, label).await;
        subscribed.map_err(|error| BrokerError::new("subscribing", error))
    }

    async fn other_readers(
        &self,
        subscription: &Subscription,
        own: u64,
    ) -> Result<Vec<GroupReader>, BoxError> {
        let topics = &self.settings.options.topics;
        let group = topics.full_name(&subscription.group, '.');
        query(self, &[], move |client, timeout| {
            let mut readers = Vec::new();
            for group in client.fetch_group_list(Some(&group), timeout)?.groups() {
                // Kafka keeps no names of former members.
                readers.extend(
                    group
                        .members()
                        .is_empty()
                        .then_some(GroupReader::Unlabelled),
                );
                let members = group.members().iter();
                let labels = members.filter_map(|member| InboxLabel::of_name(member.client_id()));
                readers.extend(labels.filter(|it| it.id != own).map(GroupReader::Active));
            }
            Ok(readers)
        })
        .await
    }

    async fn acknowledged(
        &self,
        subscription: &Subscription,
        search: &Search,
    ) -> Result<Vec<Acknowledged>, BoxError> {
        let options = &self.settings.options;
        let group = options.topics.full_name(&subscription.group, '.');
        let own = options.topics.of_all(&subscription.event_types).into_iter();
        let own = own.map(|topic| options.topics.full_name(topic, '.'));
        let topics = Vec::from_iter(own.chain(options.foreign.iter().map(|it| it.name.clone())));
        let decoder = Decoder::new(Binding::KAFKA, subscription, &options.foreign);
        let search = search.clone();
        let config = [
            ("group.id", group.as_str()),
            ("enable.auto.offset.store", "false"),
            ("enable.partition.eof", "true"),
            ("auto.offset.reset", "earliest"),
            ("isolation.level", "read_committed"),
            ("fetch.wait.max.ms", "10"),
            ("fetch.queue.backoff.ms", "20"),
            ("queued.max.messages.kbytes", "16384"),
        ];
        query(self, &config, move |client, timeout| {
            let mut all = Vec::new();
            for name in &topics {
                let topic = TopicSearch {
                    client,
                    timeout,
                    name,
                    search: &search,
                    decoder: &decoder,
                };
                let mut streams = topic.committed()?;
                let starts = topic.starts(&mut streams)?;
                topic.read(&starts, &mut streams)?;
                all.extend(streams.into_values());
            }
            Ok(all)
        })
        .await
    }
}

/// The search in one topic. Its client joins no group and commits nothing.
struct TopicSearch<'a> {
    client: &'a Client,
    timeout: Duration,
    name: &'a str,
    search: &'a Search,
    decoder: &'a Decoder,
}

impl TopicSearch<'_> {
    fn committed(&self) -> KafkaResult<Streams> {
        let stream = |id, offset: Option<i64>| {
            let end = offset.map_or(0, i64::unsigned_abs);
            (id, self.search.begin(format!("{}/{id}", self.name), end))
        };
        let mut all = TopicPartitionList::new();
        for partition in partitions(self.client, self.name, self.timeout)? {
            all.add_partition(self.name, partition.id);
        }
        if all.count() == 0 {
            return Ok([stream(0, None)].into());
        }
        let committed = offsets(&self.client.committed_offsets(all, self.timeout)?)?;
        Ok((0..)
            .zip(committed)
            .map(|(id, offset)| stream(id, offset))
            .collect())
    }

    /// The partitions to read, each with its first offset.
    fn starts(&self, streams: &mut Streams) -> KafkaResult<TopicPartitionList> {
        let mut starts = TopicPartitionList::new();
        for (&id, found) in streams.iter_mut().filter(|it| it.1.has_offsets()) {
            let (low, high) = self.client.fetch_watermarks(self.name, id, self.timeout)?;
            let sample = found.end.saturating_sub(self.search.max_scanned().into());
            let start = found.from.max(sample).max(low.unsigned_abs());
            // A partition that has lost its end has other messages at these offsets.
            let is_intact = found.end <= high.unsigned_abs();
            found.is_complete = is_intact && start == found.from;
            if is_intact && start < found.end {
                starts.add_partition_offset(self.name, id, Offset::Offset(start.cast_signed()))?;
            }
        }
        Ok(starts)
    }

    fn read(&self, starts: &TopicPartitionList, streams: &mut Streams) -> KafkaResult<()> {
        let mut open = Vec::from_iter(starts.elements().iter().map(|it| it.partition()));
        self.client.assign(starts)?;
        let deadline = Instant::now() + self.timeout;
        while !open.is_empty() {
            let left = deadline.checked_duration_since(Instant::now());
            let late = KafkaError::MessageConsumption(RDKafkaErrorCode::OperationTimedOut);
            let finished = match self.client.poll(left.ok_or(late)?) {
                Some(Err(KafkaError::PartitionEOF(id))) => id,
                Some(Ok(message)) if message.topic() == self.name => {
                    let (id, offset) = (message.partition(), message.offset().unsigned_abs());
                    let Some(found) = streams.get_mut(&id) else {
                        continue;
                    };
                    let raw = record::read(&message);
                    if (found.from..found.end).contains(&offset) && !lost_ends::is_marker(&raw) {
                        let decoded = self.decoder.decode_view(raw, || format!("{id}/{offset}"));
                        found.messages.extend(decoded.map(Decoded::with_time));
                    }
                    if found.messages.len() > self.search.max_messages() {
                        found.messages.pop_front();
                        found.is_complete = false;
                    }
                    if offset + 1 < found.end {
                        continue;
                    }
                    id
                }
                // librdkafka retries after an error.
                _ => continue,
            };
            open.retain(|id| *id != finished);
            // Its backlog would delay the other partitions.
            let mut paused = TopicPartitionList::new();
            paused.add_partition(self.name, finished);
            self.client.pause(&paused)?;
        }
        self.client.unassign()
    }
}
