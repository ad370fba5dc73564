use std::convert::Infallible;
use std::future::ready;
use std::sync::Arc;
use std::time::Duration;

use futures_util::stream::{FuturesUnordered, empty, once, poll_fn};
use futures_util::{FutureExt, StreamExt};
use tokio::sync::{Semaphore, mpsc};
use tracing::warn;

use super::RedisBroker;
use super::connection::Connection;
use super::entry::{Entry, EntryId, lost_entry, offset_of, view};
use super::failover::wait_for_failover;
use super::failure::Failure;
use super::layout::Mode;
use super::progress::{ProgressHandle, Step};
use super::scripts::{READ, TAKE_OVER, script_call};
use crate::broker::adapter::{
    Gaps, Redelivery, Source, TopicReader, TopicStream, UnreadableTopics,
};
use crate::broker::cloud_events::{Binding, Decoder};
use crate::broker::group::InboxLabel;
use crate::broker::{BoxError, Deliveries, Delivery, Subscription};
use crate::clock::Clock;
use crate::lock::lock;

/// Maximum number of entries in one read.
const BATCH: u16 = 64;

/// How long the server waits for new entries. After that, the reader reads in any case, which
/// detects a deleted group or another reader.
pub(super) const MAX_WAIT: Duration = Duration::from_secs(3);

/// Requests entries that the group has not read.
const NEW: &str = ">";

/// Requests the unacknowledged entries from the oldest one.
const OLDEST: &str = "0";

/// Reads the streams of one subscription in the background, as far ahead as there is room.
struct Reader {
    broker: RedisBroker,
    /// The name of the group's only consumer.
    name: String,
    group: String,
    /// For unacknowledged messages.
    room: Arc<Semaphore>,
    decoder: Decoder,
    redelivery: Redelivery,
    gaps: Gaps,
    problems: UnreadableTopics,
    opened: mpsc::UnboundedSender<OpenStream>,
}

type Sender = mpsc::Sender<Result<Delivery, BoxError>>;

/// The first new entry of each stream that has one.
type NewEntries = Vec<(String, Vec<(String, ())>)>;

/// The answer of [`TAKE_OVER`].
type TakenOver = (String, Vec<String>, bool, bool, bool);

/// A consumer group on a stream.
struct Group {
    key: String,
    name: String,
    /// For reading and acknowledging.
    connection: Arc<Connection>,
    timeout: Duration,
    progress: ProgressHandle,
}

/// A stream that is read.
struct OpenStream {
    group: Arc<Group>,
    source: Source,
    /// What to read next: the unacknowledged entries after this one, or [`NEW`].
    next: String,
    /// The latest known entry. Later ones are new.
    last_seen: String,
    /// Whether there may be entries to read.
    may_have_entries: bool,
}

pub(super) async fn subscribe(
    broker: &RedisBroker,
    subscription: &Subscription,
    label: Option<InboxLabel>,
) -> Result<Box<dyn Deliveries>, Failure> {
    let is_cluster = broker.consuming.layout().await?.mode == Mode::Cluster;
    let mut topics = TopicReader::new(());
    let (deliveries, mut delivered) = mpsc::channel(BATCH.into());
    let (opened, streams) = mpsc::unbounded_channel();
    let name = format!("outbox-{}", Clock::system().new_id());
    let reader = Arc::new(Reader {
        broker: broker.clone(),
        name: label.map(|label| label.append_to(&name)).unwrap_or(name),
        group: subscription.group.clone(),
        room: Arc::new(Semaphore::new(broker.options.prefetch)),
        decoder: Decoder::new(Binding::REDIS, subscription, &broker.options.foreign),
        redelivery: topics.redelivery.clone(),
        gaps: topics.gaps.clone(),
        problems: topics.unreadable.clone(),
        opened,
    });
    let opener = Arc::clone(&reader);
    let open = move |source| Arc::clone(&opener).open(source);
    topics
        .open(broker.options.sources(subscription), open)
        .await?;
    topics.spawn(reader.run(streams, is_cluster, deliveries));
    let delivered = poll_fn(move |context| delivered.poll_recv(context));
    let stopped = once(ready(Err("the reader stopped".into())));
    topics.add(delivered.chain(stopped).boxed());
    Ok(Box::new(topics))
}

impl Reader {
    /// Becomes the only reader of a stream, which [`run`](Self::run) then reads with the others.
    async fn open(self: Arc<Self>, source: Source) -> Result<TopicStream, Failure> {
        let options = &self.broker.options;
        let (key, group) = self.broker.names_of(&self.group, &source);
        let may_create = match options.declare {
            false => "",
            true if source.is_foreign() => "group",
            true => "stream",
        };
        let connection = self.broker.consuming.of_stream(&key).await?;
        self.broker.warn_of_removal(&connection);
        let progress = self.broker.progress.of(&key, &group);
        let mut call = script_call(&TAKE_OVER, &key);
        call.arg(&group).arg(&self.name).arg(may_create);
        call.arg(EntryId::text(lock(&progress).last_read()));
        let timeout = options.confirm_within;
        let taken_over = connection.run_script(&TAKE_OVER, &call, timeout).await;
        let (last_read, removed, is_trimmed, is_lost, is_new_group): TakenOver =
            taken_over.map_err(|failure| failure.at(&key))?;
        for id in removed {
            warn_lost(&key, &group, &id);
        }
        let has_lost_unhandled = lock(&progress).restart(is_lost);
        // If the group has survived, the lost entries may be unconfirmed ones, which are published again. Otherwise
        // their publisher appends a marker.
        if is_trimmed || (has_lost_unhandled && is_new_group) {
            self.report_gap(&source);
        }
        lock(&progress).report_to(&key, &self.problems);
        let group = Group {
            key,
            name: group,
            connection,
            timeout,
            progress,
        };
        // The receiver is dropped only with the subscription.
        let _ = self.opened.send(OpenStream {
            group: Arc::new(group),
            source,
            next: OLDEST.to_owned(),
            last_seen: last_read,
            may_have_entries: true,
        });
        Ok(empty().boxed())
    }

    /// Reads all streams in one loop. In a cluster each has its own, because one command can't wait for several slots.
    async fn run(
        self: Arc<Self>,
        mut opened: mpsc::UnboundedReceiver<OpenStream>,
        is_cluster: bool,
        deliveries: Sender,
    ) {
        let mut tasks = FuturesUnordered::new();
        let mut common: Option<mpsc::UnboundedSender<OpenStream>> = None;
        let failure = loop {
            let stream = tokio::select! {
                Some(stream) = opened.recv() => stream,
                Some(failure) = tasks.next() => break failure,
                else => break None,
            };
            let reading = common.clone().unwrap_or_else(|| {
                let (reading, streams) = mpsc::unbounded_channel();
                let ended = self.read_all(streams, &deliveries);
                tasks.push(ended.map(|Err(failure)| failure).boxed());
                if !is_cluster {
                    let connection = Arc::clone(&stream.group.connection);
                    let failover = wait_for_failover(&self.broker, connection);
                    tasks.push(failover.map(Some).boxed());
                    common = Some(reading.clone());
                }
                reading
            });
            // The receiver is dropped only after a failure.
            let _ = reading.send(stream);
        };
        drop(tasks);
        if let Some(failure) = failure {
            let _ = deliveries.send(Err(failure.into())).await;
        }
    }

    /// # Errors
    /// The reason why reading ended. `None` if the subscription was dropped.
    async fn read_all(
        self: &Arc<Self>,
        mut opened: mpsc::UnboundedReceiver<OpenStream>,
        deliveries: &Sender,
    ) -> Result<Infallible, Option<Failure>> {
        let mut streams = Vec::new();
        let mut waiting: Option<Connection> = None;
        loop {
            if streams.is_empty() {
                streams.extend(opened.recv().await);
            }
            while let Ok(stream) = opened.try_recv() {
                streams.push(stream);
            }
            for stream in streams.iter_mut().filter(|stream| stream.may_have_entries) {
                self.read(stream, deliveries).await?;
            }
            if streams.iter().any(|stream| stream.may_have_entries) {
                continue;
            }
            let waited = self.wait_for_entries(&mut waiting, &mut streams).await;
            for OpenStream { group, .. } in &streams {
                lock(&group.progress).record(Step::Wait, waited.as_ref().err());
                if waited.as_ref().is_err_and(Failure::is_of_connection) {
                    // The shared connection has probably died as well. The next subscription should not wait
                    // for a timeout to notice it.
                    group.connection.retire();
                }
            }
            waited?;
        }
    }

    /// Reads a batch as soon as there is room for at least one message, and delivers it.
    async fn read(
        self: &Arc<Self>,
        stream: &mut OpenStream,
        deliveries: &Sender,
    ) -> Result<(), Option<Failure>> {
        // The semaphore is never closed.
        let room = Arc::clone(&self.room).acquire_owned().await;
        let mut room = room.map_err(|_| None)?;
        let more = u32::try_from(self.room.available_permits()).unwrap_or(u32::MAX);
        let more = more.min(u32::from(BATCH) - 1);
        if let Ok(more) = Arc::clone(&self.room).try_acquire_many_owned(more) {
            room.merge(more);
        }
        let (group, count) = (Arc::clone(&stream.group), room.num_permits());
        let (is_behind_gap, entries) = group.request(&self.name, count, &stream.next).await?;
        if is_behind_gap {
            self.report_gap(&stream.source);
        }
        let (is_new, is_first) = (stream.next == NEW, stream.next == OLDEST);
        match entries.last() {
            Some((last, _)) if is_new => stream.last_seen.clone_from(last),
            Some((last, _)) => stream.next.clone_from(last),
            None if is_new => stream.may_have_entries = false,
            None => stream.next = NEW.to_owned(),
        }
        let last = entries.last().and_then(|(id, _)| EntryId::parse(id));
        match (is_new, last) {
            (true, _) => lock(&group.progress).read(last, entries.len() >= count),
            (false, Some(_)) => lock(&group.progress).read(last, true),
            // No earlier acknowledgement is missing.
            (false, None) if is_first => lock(&group.progress).record(Step::Acknowledge, None),
            (false, None) => {}
        }
        let mut done = Vec::new();
        let mut batch = Vec::new();
        for (id, fields) in entries {
            let Some(fields) = fields else {
                warn_lost(&group.key, &group.name, &id);
                done.push(id);
                continue;
            };
            if let Some(lost) = lost_entry(&fields) {
                if lock(&group.progress).is_new_gap(lost) {
                    self.report_gap(&stream.source);
                }
                done.push(id);
                continue;
            }
            let raw = view(&group.key, &id, &fields);
            match (self.decoder.decode_view(raw, || id.clone()), room.split(1)) {
                (Some(decoded), Some(permit)) => {
                    let (entry, offset) = (EntryId::parse(&id), offset_of(&id));
                    lock(&group.progress).deliver(entry);
                    let acknowledging = Arc::clone(&group);
                    let ack_handle = self.redelivery.ack_handle(async move {
                        let _permit = permit;
                        lock(&acknowledging.progress).finish(entry);
                        Ok(acknowledging.acknowledge(&[id]).await?)
                    });
                    batch.push(decoded.deliver(ack_handle.at(&group.key, offset)));
                }
                (None, _) => done.push(id),
                // The server never returns more than was requested.
                (Some(_), None) => return Err(Some(Failure::unexpected())),
            }
        }
        // In a cluster, the loops of other streams need the room.
        drop(room);
        if !done.is_empty() {
            group.acknowledge(&done).await?;
        }
        for delivery in batch {
            deliveries.send(Ok(delivery)).await.map_err(|_| None)?;
        }
        Ok(())
    }

    /// Reports entries that were removed before the group handled them.
    fn report_gap(&self, source: &Source) {
        self.gaps.insert(source.gap(&self.broker.options.topics));
    }

    /// Waits until a stream has a new entry, or for [`MAX_WAIT`]. The connection is opened at the first call.
    async fn wait_for_entries(
        &self,
        waiting: &mut Option<Connection>,
        streams: &mut [OpenStream],
    ) -> Result<(), Failure> {
        let settings = &self.broker.settings;
        let connection = match (waiting.take(), streams.first()) {
            (Some(connection), _) => connection,
            (None, Some(first)) => {
                let host = &first.group.connection.host;
                Connection::open(settings, host, &settings.sign_in).await?
            }
            (None, None) => return Err(Failure::new("the reader has no stream".to_owned())),
        };
        let connection = waiting.insert(connection);
        let mut wait = ::redis::cmd("XREAD");
        let milliseconds = u64::try_from(MAX_WAIT.as_millis()).unwrap_or(u64::MAX);
        wait.arg("COUNT").arg(1).arg("BLOCK").arg(milliseconds);
        wait.arg("STREAMS");
        for stream in &*streams {
            wait.arg(&stream.group.key);
        }
        for stream in &*streams {
            wait.arg(&stream.last_seen);
        }
        let limit = MAX_WAIT + self.broker.options.confirm_within;
        let new: NewEntries = connection.run(&wait, limit).await?;
        if new.is_empty() {
            streams
                .iter_mut()
                .for_each(|stream| stream.may_have_entries = true);
        }
        for (key, mut entries) in new {
            let mut streams = streams.iter_mut();
            if let Some(stream) = streams.find(|stream| stream.group.key == key)
                && let Some((id, ())) = entries.pop()
            {
                // If another program moved the group past this entry, it must not count as new
                // again.
                stream.last_seen = id;
                stream.may_have_entries = true;
            }
        }
        Ok(())
    }
}

impl Group {
    /// Requests the entries after `next`. Also returns whether entries were trimmed before the group handled them.
    async fn request(
        &self,
        reader: &str,
        count: usize,
        next: &str,
    ) -> Result<(bool, Vec<Entry>), Failure> {
        let mut call = script_call(&READ, &self.key);
        call.arg(&self.name).arg(reader).arg(count).arg(next);
        let read = self.connection.run_script(&READ, &call, self.timeout);
        self.record(Step::Read, read.await)
    }

    async fn acknowledge(&self, ids: &[String]) -> Result<(), Failure> {
        // The messages of a lane are acknowledged one after another, and each would wait for the timeout.
        if self.connection.has_timed_out() {
            let text = "not sent, because the connection to Redis has timed out";
            return Err(Failure::new(text.to_owned()).at(&self.key));
        }
        let mut command = ::redis::cmd("XACK");
        command.arg(&self.key).arg(&self.name).arg(ids);
        let acknowledged = self.connection.run(&command, self.timeout);
        self.record(Step::Acknowledge, acknowledged.await)
    }

    fn record<T>(&self, step: Step, result: Result<T, Failure>) -> Result<T, Failure> {
        let result = result.map_err(|failure| failure.at(&self.key));
        lock(&self.progress).record(step, result.as_ref().err());
        result
    }
}

fn warn_lost(stream: &str, group: &str, id: &str) {
    warn!(
        stream,
        group, id, "an unacknowledged entry was trimmed and is lost for the group"
    );
}
