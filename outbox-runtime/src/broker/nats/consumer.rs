//! Consumers at the server. Each new reader of a partition creates the next generation.

use async_nats::jetstream::consumer::pull::Config;
use async_nats::jetstream::consumer::{AckPolicy, Consumer, DeliverPolicy};
use async_nats::jetstream::stream::{Info, RetentionPolicy, Stream};
use futures_util::TryStreamExt;

use super::names::{ConsumerName, Prefixes};
use crate::broker::BoxError;
use crate::clock::Clock;

/// Creates a consumer that starts at the oldest message that the group has not acknowledged, and
/// deletes the former ones, so that their readers get no more messages.
///
/// A new group starts at the first message of the stream. Also returns the sequence number before the start. The names of
/// the group's consumers begin with `prefix`. The former consumer is deleted last, since it holds the group's position.
pub(super) async fn take_over(
    stream: &Stream<Info>,
    [format_1, current]: &Prefixes,
    config: Config,
) -> Result<(Consumer<Config>, u64), BoxError> {
    let state = stream.cached_info();
    if state.config.retention == RetentionPolicy::WorkQueue {
        return Err(format!(
            "the stream {} has the retention policy workqueue, which delivers each message to one \
             group only; create a stream with the policy limits and this one as its source, and read \
             that",
            state.config.name
        )
        .into());
    }
    // A server that lost the end of its stream reuses those sequence numbers.
    let end = state.state.last_sequence.saturating_add(1);
    let mut prefix = current;
    let mut former = latest(stream, current).await?;
    if format_1 != current
        && let Some((generation, start)) = latest(stream, format_1).await?
    {
        // If both names exist, the group has handled what either of them has acknowledged.
        let start = former.map_or(start, |(_, other)| start.max(other));
        (prefix, former) = (format_1, Some((generation, start)));
    }
    let (generation, start) = match former {
        // The group does not miss what the stream has removed before.
        None => (1, state.state.first_sequence.max(1)),
        Some((generation, start)) => (generation.saturating_add(1), start.min(end)),
    };
    let ours = ConsumerName {
        generation,
        nonce: Clock::system().new_id().simple().to_string(),
    };
    let name = ours.full(prefix);
    let config = Config {
        durable_name: Some(name.clone()),
        // Until the first acknowledgement, the next reader finds the start only here.
        deliver_policy: DeliverPolicy::ByStartSequence {
            start_sequence: start,
        },
        ack_policy: AckPolicy::Explicit,
        ..config
    };
    let consumer = stream.create_consumer(config).await?;
    // If the stream was deleted and created again since its state was read, `start` would skip
    // messages of the new one.
    if stream.get_info().await?.created != state.created {
        stream.delete_consumer(&name).await?;
        return Err("the stream was deleted and created again".into());
    }
    // Two readers may do this at the same time. The greater name wins.
    let all = generations(stream, prefix).await?;
    if all.iter().any(|other| *other > ours) {
        stream.delete_consumer(&name).await?;
        return Err("another reader took over the partition at the same time".into());
    }
    for former in all.iter().filter(|other| **other < ours) {
        stream.delete_consumer(&former.full(prefix)).await?;
    }
    Ok((consumer, start.saturating_sub(1)))
}

async fn generations(stream: &Stream<Info>, prefix: &str) -> Result<Vec<ConsumerName>, BoxError> {
    let names: Vec<String> = stream.consumer_names().try_collect().await?;
    Ok(names
        .iter()
        .filter_map(|name| ConsumerName::parse(name, prefix))
        .collect())
}

/// The latest generation with a prefix, and the first sequence number that it has not acknowledged.
async fn latest(stream: &Stream<Info>, prefix: &str) -> Result<Option<(u64, u64)>, BoxError> {
    let Some(latest) = generations(stream, prefix).await?.into_iter().max() else {
        return Ok(None);
    };
    let info = stream.consumer_info(latest.full(prefix)).await?;
    let started = match info.config.deliver_policy {
        DeliverPolicy::ByStartSequence { start_sequence } => start_sequence,
        _ => 1,
    };
    let unacknowledged = info.ack_floor.stream_sequence.saturating_add(1);
    Ok(Some((latest.generation, unacknowledged.max(started))))
}
