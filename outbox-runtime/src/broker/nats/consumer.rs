//! Consumers at the server. Each new reader of a partition creates the next generation.

use std::collections::HashMap;
use std::sync::atomic::AtomicU64;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_nats::jetstream::ErrorCode;
use async_nats::jetstream::consumer::pull::Config;
use async_nats::jetstream::consumer::{AckPolicy, Consumer, DeliverPolicy};
use async_nats::jetstream::stream::{
    ConsumerError, ConsumerErrorKind, Info, RetentionPolicy, Stream,
};
use futures_util::TryStreamExt;
use tokio::time::{sleep, timeout};

use super::checkpoint::{Checkpoint, CheckpointWriter, Progress};
use super::connection::Connection;
use super::gaps::LastReceived;
use super::names::{ConsumerName, Prefixes};
use super::position::{Position, Start};
use crate::broker::BoxError;
use crate::broker::group::InboxLabel;
use crate::lock::lock;

/// At the limit of consumers, the reader of another partition can take a free slot until it has deleted its former
/// consumer.
const ATTEMPTS_AT_LIMIT: usize = 50;
const DELAY_AT_LIMIT: Duration = Duration::from_millis(100);
/// A cluster elects a leader within 9 s.
const ELECTION_POLLS: usize = 12;
const ELECTION_POLL: Duration = Duration::from_secs(1);

/// What this process knows about its last reader of each source, by stream and prefix.
#[derive(Debug, Default)]
pub(super) struct LastReaders(Mutex<HashMap<[String; 2], Arc<Mutex<LastReader>>>>);

#[derive(Debug, Default)]
struct LastReader {
    consumer: Option<(ConsumerName, Arc<Progress>)>,
    /// A consumer that was deleted to make room for a successor that does not exist yet.
    deleted: Option<Former>,
    /// A loss that no reader has reported yet.
    is_after_loss: bool,
    last_delivered: Arc<AtomicU64>,
}

/// The latest consumer of a group.
#[derive(Debug, Clone)]
struct Former {
    prefix: String,
    name: ConsumerName,
    position: Position,
}

/// A consumer that has replaced the former ones.
pub(super) struct NewConsumer {
    pub(super) consumer: Consumer<Config>,
    pub(super) start: Start,
    pub(super) last_received: LastReceived,
    pub(super) checkpoints: CheckpointWriter,
}

/// Creates a consumer that starts at the oldest message that the group has not acknowledged, and
/// deletes the former ones, so that their readers get no more messages.
///
/// A new group starts at the first message of the stream. The former consumer is deleted last, since it holds the
/// group's position, unless the stream allows no further consumer.
pub(super) async fn take_over(
    connection: &Arc<Connection>,
    readers: &LastReaders,
    stream: &Stream<Info>,
    prefixes: &Prefixes,
    label: Option<InboxLabel>,
    config: Config,
) -> Result<NewConsumer, BoxError> {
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
    let [_, current] = prefixes;
    let key = [state.config.name.clone(), current.clone()];
    let last = Arc::clone(lock(&readers.0).entry(key).or_default());
    let server = connection.client.server_info().server_id;
    let former = find_former(stream, prefixes, &server).await?;
    let former = former.or_else(|| lock(&last).deleted.clone());
    let mut start = find_start(connection, stream, former.as_ref(), &last).await?;
    lock(&last).is_after_loss |= start.is_after_loss;
    let prefix = former.as_ref().map_or(current, |it| &it.prefix).clone();
    let generation = former.as_ref().map_or(0, |it| it.name.generation);
    let ours = ConsumerName::new(generation.saturating_add(1), label);
    let name = ours.full(&prefix);
    let config = Config {
        durable_name: Some(name.clone()),
        description: Some(start.checkpoint.description(&server)),
        // Until the first acknowledgement, an older release finds the start only here.
        deliver_policy: DeliverPolicy::ByStartSequence {
            start_sequence: start.checkpoint.sequence.saturating_add(1),
        },
        ack_policy: AckPolicy::Explicit,
        ..config
    };
    let consumer = match create(stream, config.clone()).await {
        Err(error) if is_at_limit(&error) => {
            let former = former.ok_or_else(|| too_many_consumers(state))?;
            replace(connection, stream, former, start.checkpoint, &last, config).await?
        }
        created => created?,
    };
    lock(&last).deleted = None;
    // If the stream was deleted and created again since its state was read, `start` would skip
    // messages of the new one.
    if stream.get_info().await?.created != state.created {
        delete(stream, &name).await?;
        return Err("the stream was deleted and created again".into());
    }
    // Two readers may do this at the same time. The greater name wins.
    let all = generations(stream, &prefix).await?;
    if all.iter().any(|other| *other > ours) {
        delete(stream, &name).await?;
        return Err("another reader took over the partition at the same time".into());
    }
    for former in all.iter().filter(|other| **other < ours) {
        delete(stream, &former.full(&prefix)).await?;
    }
    let progress = Arc::new(Progress::new(start.checkpoint));
    let mut last = lock(&last);
    last.consumer = Some((ours, Arc::clone(&progress)));
    start.is_after_loss = std::mem::take(&mut last.is_after_loss);
    Ok(NewConsumer {
        consumer,
        start,
        last_received: LastReceived::new(start.last_received, Arc::clone(&last.last_delivered)),
        checkpoints: CheckpointWriter {
            connection: Arc::clone(connection),
            stream: state.config.name.clone(),
            consumer: name,
            server,
            progress,
            stored: start.checkpoint,
        },
    })
}

/// The sequence number up to which the group has acknowledged all messages. `None` if it has no consumer.
pub(super) async fn acknowledged_until(
    stream: &Stream<Info>,
    prefixes: &Prefixes,
) -> Result<Option<u64>, BoxError> {
    let former = match find_former(stream, prefixes, "").await {
        // Another instance may have replaced the consumer between two requests.
        Err(_) => find_former(stream, prefixes, "").await?,
        Ok(former) => former,
    };
    Ok(former.map(|former| former.position.acknowledged))
}

async fn find_former(
    stream: &Stream<Info>,
    [format_1, current]: &Prefixes,
    server: &str,
) -> Result<Option<Former>, BoxError> {
    let former = latest(stream, current, server).await?;
    if format_1 != current
        && let Some(mut old) = latest(stream, format_1, server).await?
    {
        // If both names exist, the group has handled what either of them has acknowledged.
        if let Some(other) = former.filter(|_| old.position.checkpoint.is_none()) {
            old.position.acknowledged = old.position.acknowledged.max(other.position.acknowledged);
        }
        return Ok(Some(old));
    }
    Ok(former)
}

async fn find_start(
    connection: &Connection,
    stream: &Stream<Info>,
    former: Option<&Former>,
    last: &Mutex<LastReader>,
) -> Result<Start, BoxError> {
    let own = lock(last).consumer.clone();
    let own = own.map(|(name, progress)| (name, progress.checkpoint()));
    match former {
        None => Ok(Start::of_new_group(stream.cached_info())),
        Some(former) => {
            let mut position = former.position.clone();
            // It is newer than the stored one.
            if let Some((_, checkpoint)) = own.as_ref().filter(|own| own.0 == former.name) {
                position.checkpoint = Some(*checkpoint);
            }
            position.start(connection, stream).await
        }
    }
}

/// Creates a consumer, with a lower `max_ack_pending` if the server, the account or the stream requires it.
async fn create(
    stream: &Stream<Info>,
    mut config: Config,
) -> Result<Consumer<Config>, ConsumerError> {
    loop {
        let created = stream.create_consumer(config.clone()).await;
        if let (Err(error), Some(name)) = (&created, &config.durable_name)
            && error.kind() == ConsumerErrorKind::TimedOut
            && stream.cached_info().config.num_replicas > 1
            && let Some(consumer) = wait_for_leader(stream, name).await
        {
            return Ok(consumer);
        }
        match created.as_ref().err().and_then(allowed_ack_pending) {
            Some(limit) if limit < config.max_ack_pending => config.max_ack_pending = limit,
            _ => return created,
        }
    }
}

/// While a server is down, a new consumer often needs an election. Another attempt would have the same risk.
async fn wait_for_leader(stream: &Stream<Info>, name: &str) -> Option<Consumer<Config>> {
    for _ in 0..ELECTION_POLLS {
        let poll = timeout(ELECTION_POLL, stream.get_consumer::<Config>(name));
        let Ok(found) = poll.await else { continue };
        if let Ok(consumer) = found
            && let Some(cluster) = &consumer.cached_info().cluster
            && cluster.leader.is_some()
        {
            return Some(consumer);
        }
        sleep(ELECTION_POLL).await;
    }
    None
}

/// The server's own limit is only in the text of its error.
fn allowed_ack_pending(error: &ConsumerError) -> Option<i64> {
    if !has_code(error, ErrorCode::CONSUMER_MAX_PENDING_ACK_EXCESS) {
        return None;
    }
    let text = error.to_string();
    let (_, rest) = text.split_once("limit of ")?;
    rest.split(' ').next()?.parse().ok()
}

/// Deletes the former consumer first, because the stream allows no further one.
async fn replace(
    connection: &Connection,
    stream: &Stream<Info>,
    mut former: Former,
    checkpoint: Checkpoint,
    last: &Mutex<LastReader>,
    config: Config,
) -> Result<Consumer<Config>, BoxError> {
    let info = stream.cached_info();
    let limit = connection.max_consumers(&info.config).await?;
    let limit = limit.or(connection.default_max_consumers());
    let count = i64::try_from(info.state.consumer_count)?;
    // Above the limit, it would free no slot. With the policy interest, it would remove the unread messages.
    if limit.is_some_and(|limit| count > limit) || info.config.retention != RetentionPolicy::Limits
    {
        return Err(too_many_consumers(info));
    }
    let mut names = generations(stream, &former.prefix).await?;
    if names.iter().any(|name| *name > former.name) {
        return Err("another reader took over the partition at the same time".into());
    }
    names.sort();
    let names = Vec::from_iter(names.iter().map(|name| name.full(&former.prefix)));
    former.position = Position::at(checkpoint);
    lock(last).deleted = Some(former);
    let stream = stream.clone();
    // In a task, so that a cancelled call does not leave the group without its position.
    let replacing = tokio::spawn(async move {
        for name in names {
            delete(&stream, &name).await?;
        }
        for _ in 0..ATTEMPTS_AT_LIMIT {
            match create(&stream, config.clone()).await {
                Err(error) if is_at_limit(&error) => sleep(DELAY_AT_LIMIT).await,
                created => return created.map_err(BoxError::from),
            }
        }
        Err(too_many_consumers(stream.cached_info()))
    });
    replacing.await?
}

fn too_many_consumers(stream: &Info) -> BoxError {
    format!(
        "the stream {} has reached its limit of consumers; each group needs one for each partition, \
         so remove unused ones, or raise `max_consumers` of the stream or the account",
        stream.config.name
    )
    .into()
}

fn is_at_limit(error: &ConsumerError) -> bool {
    has_code(error, ErrorCode::MAXIMUM_CONSUMERS_LIMIT)
}

fn has_code(error: &ConsumerError, code: ErrorCode) -> bool {
    matches!(error.kind(), ConsumerErrorKind::JetStream(cause) if cause.error_code() == code)
}

async fn delete(stream: &Stream<Info>, name: &str) -> Result<(), BoxError> {
    match stream.delete_consumer(name).await {
        Err(error) if !has_code(&error, ErrorCode::CONSUMER_NOT_FOUND) => Err(error.into()),
        _ => Ok(()),
    }
}

async fn generations(stream: &Stream<Info>, prefix: &str) -> Result<Vec<ConsumerName>, BoxError> {
    let names: Vec<String> = stream.consumer_names().try_collect().await?;
    Ok(names
        .iter()
        .filter_map(|name| ConsumerName::parse(name, prefix))
        .collect())
}

/// The latest generation with a prefix.
async fn latest(
    stream: &Stream<Info>,
    prefix: &str,
    server: &str,
) -> Result<Option<Former>, BoxError> {
    let Some(name) = generations(stream, prefix).await?.into_iter().max() else {
        return Ok(None);
    };
    let info = stream.consumer_info(name.full(prefix)).await?;
    Ok(Some(Former {
        prefix: prefix.to_owned(),
        name,
        position: Position::of(&info, server),
    }))
}
