//! Unread messages and settings, for operators.

use std::time::Duration;

use rdkafka::admin::OwnedResourceSpecifier;
use rdkafka::consumer::{BaseConsumer, Consumer};
use rdkafka::error::{KafkaError, KafkaResult, RDKafkaErrorCode};
use rdkafka::types::RDKafkaRespErr;
use rdkafka::{Offset, TopicPartitionList};
use tokio::task::spawn_blocking;

use super::KafkaBroker;
use super::client::{BackgroundClient, provide_token};
use super::context::Context;
use super::findings::{self, Partition};
use super::retention::describe;
use crate::broker::{BoxError, BrokerCheck, Subscription};

pub(super) type Client = BaseConsumer<Context>;

/// The topic in which Kafka stores the offsets of all groups.
const OFFSETS_TOPIC: &str = "__consumer_offsets";

pub(super) async fn unread(
    broker: &KafkaBroker,
    subscription: &Subscription,
) -> Result<Option<u64>, BoxError> {
    let topics = &broker.settings.options.topics;
    let group = topics.full_name(&subscription.group, '.');
    let names: Vec<_> = topics
        .of_all(&subscription.event_types)
        .into_iter()
        .map(|topic| topics.full_name(topic, '.'))
        .collect();
    query(broker, &[("group.id", &group)], move |client, timeout| {
        lag(client, &names, timeout)
    })
    .await
}

pub(super) async fn check(broker: &KafkaBroker) -> Result<BrokerCheck, BoxError> {
    let settings = &broker.settings;
    let mut check = BrokerCheck::default();
    let own = settings
        .config
        .client(&[])
        .create_native_config()
        .and_then(|config| config.get("message.max.bytes"));
    check.limit_size(
        own.ok()
            .and_then(|bytes| bytes.parse().ok())
            .unwrap_or(0_u64),
    );
    let topics = &settings.options.topics;
    let names = topics.all().into_iter();
    let names: Vec<_> = names.map(|topic| topics.full_name(topic, '.')).collect();
    let asked = names.clone();
    let (found, offsets) = query(broker, &[], move |client, timeout| {
        let found = asked.iter().map(|topic| partitions(client, topic, timeout));
        let found = found.collect::<KafkaResult<Vec<_>>>()?;
        let is_cluster = found.iter().any(|topic| findings::replicas(topic) > 1);
        // The user may not be allowed to see it.
        let offsets = is_cluster.then(|| partitions(client, OFFSETS_TOPIC, timeout).ok());
        Ok((found, offsets.flatten().unwrap_or_default()))
    })
    .await?;
    let (configs, remedy) = match settings.has_admin() {
        true => (
            describe(settings, &names).await?,
            "allow the user DescribeConfigs on the topic",
        ),
        false => (
            Vec::new(),
            "check them with kafka-configs.sh; the adapter can't with an OAuth token",
        ),
    };
    for (name, partitions) in names.iter().zip(&found) {
        if partitions.is_empty() {
            check.report_missing("topic", name);
            continue;
        }
        findings::of_partitions(&mut check, name, partitions);
        let specifier = OwnedResourceSpecifier::Topic(name.clone());
        let config = configs.iter().find(|config| config.specifier == specifier);
        match config.filter(|config| !config.entries.is_empty()) {
            Some(config) => findings::of_settings(&mut check, name, partitions, config),
            None => check.report(format!("can't read the settings of {name}"), remedy),
        }
    }
    if findings::replicas(&offsets) == 1 {
        check.report(
            format!(
                "{OFFSETS_TOPIC} has one replica, so consumer groups stop while one broker is down"
            ),
            "give it 3 replicas with kafka-reassign-partitions.sh",
        );
    }
    Ok(check)
}

/// Runs blocking requests. The client never subscribes, so it joins no group.
pub(super) async fn query<T: Send + 'static>(
    broker: &KafkaBroker,
    config: &[(&str, &str)],
    requests: impl FnOnce(&Client, Duration) -> KafkaResult<T> + Send + 'static,
) -> Result<T, BoxError> {
    let read_only = [("enable.auto.commit", "false")];
    let timeout = broker.settings.options.confirm_within;
    let client = BackgroundClient::new(&broker.settings.config, &[config, &read_only].concat())?;
    let answer = spawn_blocking(move || {
        let client = client.get()?;
        provide_token(client);
        Some(requests(client, timeout))
    });
    match answer.await?.ok_or("the client was dropped")? {
        Err(KafkaError::MetadataFetch(
            RDKafkaErrorCode::BrokerTransportFailure | RDKafkaErrorCode::AllBrokersDown,
        )) => {
            let error = "can't connect to Kafka".to_owned();
            Err(broker.with_connection_error(error).await.into())
        }
        answer => Ok(answer?),
    }
}

/// A missing topic has no partitions.
pub(super) fn partitions(
    client: &Client,
    topic: &str,
    timeout: Duration,
) -> KafkaResult<Vec<Partition>> {
    let mut found = Vec::new();
    for topic in client.fetch_metadata(Some(topic), timeout)?.topics() {
        match topic.error() {
            None | Some(RDKafkaRespErr::RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART) => {}
            Some(error) => return Err(KafkaError::MetadataFetch(error.into())),
        }
        found.extend(topic.partitions().iter().map(|partition| Partition {
            id: partition.id(),
            has_leader: partition.leader() >= 0,
            replicas: partition.replicas().len(),
            in_sync: partition.isr().len(),
        }));
    }
    Ok(found)
}

/// Counts the messages behind the committed offsets. `None` if the group has committed none.
fn lag(client: &Client, topics: &[String], timeout: Duration) -> KafkaResult<Option<u64>> {
    let mut all = TopicPartitionList::new();
    for topic in topics {
        for partition in partitions(client, topic, timeout)? {
            all.add_partition(topic, partition.id);
        }
    }
    if all.count() == 0 {
        return Ok(None);
    }
    let committed = offsets(&client.committed_offsets(all.clone(), timeout)?)?;
    if committed.iter().all(Option::is_none) {
        return Ok(None);
    }
    // One request for each broker. `fetch_watermarks` would need one for each partition.
    let mut watermarks = |which| {
        all.set_all_offsets(which)?;
        offsets(&client.offsets_for_times(all.clone(), timeout)?)
    };
    let ranges = watermarks(Offset::Beginning)?
        .into_iter()
        .zip(watermarks(Offset::End)?);
    let lags = ranges.zip(committed).map(|((start, end), committed)| {
        let (start, end) = (start?, end?);
        // Without a valid offset, the group reads from the start.
        let next = committed.filter(|offset| (start..=end).contains(offset));
        u64::try_from(end - next.unwrap_or(start)).ok()
    });
    Ok(lags.sum())
}

/// The offsets, sorted by topic and partition.
pub(super) fn offsets(list: &TopicPartitionList) -> KafkaResult<Vec<Option<i64>>> {
    let mut elements = list.elements();
    elements.sort_by_key(|element| (element.topic().to_owned(), element.partition()));
    let offsets = elements.iter().map(|element| {
        element.error()?;
        Ok(element.offset().to_raw().filter(|offset| *offset >= 0))
    });
    offsets.collect()
}
