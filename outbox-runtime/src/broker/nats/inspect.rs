//! Unread messages and settings, for operators.

use async_nats::jetstream::ErrorCode;
use async_nats::jetstream::context::GetStreamErrorKind;
use async_nats::jetstream::stream::{Info, RetentionPolicy, StorageType, Stream};
use futures_util::TryStreamExt;

use super::NatsBroker;
use super::names::{self, ConsumerName};
use super::stream::limits;
use crate::broker::{BoxError, BrokerCheck, Subscription};

pub(super) async fn unread(
    broker: &NatsBroker,
    subscription: &Subscription,
) -> Result<Option<u64>, BoxError> {
    let topics = &broker.options.topics;
    let mut unread = None;
    for topic in topics.of_all(&subscription.event_types) {
        let Some(stream) = find_stream(broker, &names::stream(topics, topic)).await? else {
            continue;
        };
        let consumers: Vec<_> = stream.consumers().try_collect().await?;
        for partition in broker.options.partitions_of(subscription) {
            let prefixes = ConsumerName::prefixes(&subscription.group, partition);
            // While a partition moves, it has two consumers.
            let latest = prefixes.iter().find_map(|prefix| {
                consumers
                    .iter()
                    .filter_map(|info| {
                        let count = info.num_pending + u64::try_from(info.num_ack_pending).ok()?;
                        Some((ConsumerName::parse(&info.name, prefix)?, count))
                    })
                    .max()
            });
            if let Some((_, count)) = latest {
                *unread.get_or_insert(0) += count;
            }
        }
    }
    Ok(unread)
}

pub(super) async fn check(broker: &NatsBroker) -> Result<BrokerCheck, BoxError> {
    let topics = &broker.options.topics;
    let mut check = BrokerCheck::default();
    check.limit_size(broker.connected().await?.client.server_info().max_payload);
    for topic in topics.all() {
        let name = names::stream(topics, topic);
        let Some(stream) = find_stream(broker, &name).await? else {
            check.report_missing("stream", &name);
            continue;
        };
        let config = &stream.cached_info().config;
        check.limit_size(config.max_message_size);
        for limit in limits(config) {
            check.report_removal(&name, &limit);
        }
        if config.storage == StorageType::Memory {
            check.report(
                format!("{name} is stored in memory, so a restart loses its messages"),
                "create the stream with file storage",
            );
        }
        if config.retention == RetentionPolicy::WorkQueue {
            check.report(
                format!("{name} has the retention policy workqueue, which consumers reject"),
                "create the stream with the policy limits",
            );
        }
        if config.num_replicas < 2 {
            check.report_single_replica(&name);
        }
    }
    Ok(check)
}

async fn find_stream(broker: &NatsBroker, name: &str) -> Result<Option<Stream<Info>>, BoxError> {
    match broker.connected().await?.jetstream.get_stream(name).await {
        Ok(stream) => Ok(Some(stream)),
        Err(error) => match error.kind() {
            GetStreamErrorKind::JetStream(cause)
                if cause.error_code() == ErrorCode::STREAM_NOT_FOUND =>
            {
                Ok(None)
            }
            _ => Err(format!("can't open the stream {name} in JetStream: {error}").into()),
        },
    }
}
