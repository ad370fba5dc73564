use std::borrow::Cow;
use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use ::redis::Cmd;
use futures_util::future::join_all;
use tokio::time::{Instant, timeout_at};
use tracing::warn;

use super::RedisBroker;
use super::connection::Connection;
use super::entry::{CONTENT_TYPE, DATA, EntryId};
use super::failure::Failure;
use super::layout::Layout;
use super::primaries::{Primary, loss_marker};
use super::scripts::{PUBLISH, publish_command};
use crate::broker::PublishError;
use crate::broker::adapter::Host;
use crate::broker::cloud_events::{Binding, encode};
use crate::broker::error::Reason;
use crate::broker::lanes::in_order;
use crate::domain::Message;

/// The largest script call, unless a single entry is larger. The server does nothing else while it
/// runs a script.
const CALL_ENTRIES: usize = 256;
const CALL_BYTES: usize = 1 << 20;

/// How long to wait for the server's answer after the timeout of WAIT.
const WAIT_GRACE: Duration = Duration::from_millis(500);

/// Results with the indexes of their messages.
type Results = Vec<(usize, Result<(), PublishError>)>;

/// Appends the messages to their streams. The messages of one stream are sent in order, and the
/// streams at the same time.
pub(super) async fn publish(
    broker: &RedisBroker,
    messages: &[Message],
) -> Vec<Result<(), PublishError>> {
    let call = PublishCall {
        broker,
        deadline: Instant::now() + broker.options.confirm_within,
    };
    let primaries = &broker.publishing;
    let streams = by_stream(broker, messages);
    primaries.watch();
    // Before the connections, so that no entry is looked for at the former primary of its server.
    let batches = streams.into_iter().map(|(stream, entries)| Batch {
        confirmed: primaries.last_confirmed(&stream),
        stream,
        entries,
    });
    let batches: Vec<_> = batches.collect();
    let layout = call.in_time(primaries.pool.layout()).await;
    let mut groups: Vec<(Destination<'_>, Vec<Batch<'_>>)> = Vec::new();
    for batch in batches {
        let destination = layout
            .as_deref()
            .map_err(Failure::clone)
            .and_then(|layout| Ok((layout, primaries.pool.primary_of(layout, &batch.stream)?)));
        let group = groups.iter_mut().find(|(other, _)| {
            matches!((other, &destination), (Ok((_, one)), Ok((_, other))) if one == other)
        });
        match group {
            Some((_, batches)) => batches.push(batch),
            None => groups.push((destination, vec![batch])),
        }
    }
    let mut sending = Vec::new();
    for (destination, batches) in groups {
        sending.push(call.send(destination, batches));
    }
    in_order(messages.len(), join_all(sending).await)
}

/// A primary with the layout that names it.
type Destination<'a> = Result<(&'a Layout, Host), Failure>;

/// The messages for one stream.
struct Batch<'a> {
    stream: String,
    /// The last entry that was confirmed before.
    confirmed: Option<EntryId>,
    entries: Vec<Entry<'a>>,
}

/// One call of [`publish`].
struct PublishCall<'a> {
    broker: &'a RedisBroker,
    deadline: Instant,
}

impl PublishCall<'_> {
    /// Sends the messages of one primary, and waits for its replicas.
    async fn send(&self, destination: Destination<'_>, batches: Vec<Batch<'_>>) -> Results {
        let broker = self.broker;
        let primaries = &self.broker.publishing;
        let connected = match destination {
            Ok((layout, host)) => self.in_time(primaries.connect(layout, &host)).await,
            Err(failure) => Err(failure),
        };
        let mut sending = Vec::new();
        for mut batch in batches {
            if let Ok((primary, _)) = &connected {
                broker.warn_of_removal(&primary.connection);
                refuse_oversized(primary, &mut batch.entries);
            }
            let connection = connected.as_ref().map_err(Failure::clone);
            let sender = Sender {
                broker,
                stream: batch.stream,
                connection: connection.map(|(primary, _)| Arc::clone(&primary.connection)),
                deadline: self.deadline,
                confirmed: batch.confirmed,
                added: None,
                failed_lanes: HashSet::new(),
                results: Vec::new(),
            };
            sending.push(sender.send(batch.entries));
        }
        let senders = join_all(sending).await;
        let replicated = match &connected {
            Ok((primary, replicas)) if senders.iter().any(Sender::has_added) => {
                self.wait_for_replicas(&primary.connection, *replicas).await
            }
            _ => Ok(()),
        };
        let mut results = Vec::new();
        for sender in senders {
            if let (Ok(()), Some(added)) = (&replicated, sender.added) {
                primaries.confirm(&sender.stream, sender.confirmed, added);
            }
            for (index, result) in sender.results {
                let replicated = || replicated.clone().map_err(PublishError::transient);
                results.push((index, result.and_then(|()| replicated())));
            }
        }
        results
    }

    /// Waits until the replicas have all that was written over this connection.
    async fn wait_for_replicas(
        &self,
        connection: &Connection,
        working: u32,
    ) -> Result<(), Failure> {
        let configured = self.broker.replication;
        let required = working.max(configured.map_or(0, |it| it.replicas));
        if required == 0 {
            return Ok(());
        }
        let timeout = configured.map_or(self.broker.options.confirm_within, |it| it.timeout);
        let limit = timeout.min(self.deadline.saturating_duration_since(Instant::now()));
        // Zero would mean no timeout.
        let milliseconds = u64::try_from(limit.as_millis().max(1)).unwrap_or(u64::MAX);
        let mut wait = ::redis::cmd("WAIT");
        wait.arg(required).arg(milliseconds);
        match connection.run::<u32>(&wait, limit + WAIT_GRACE).await {
            Ok(reached) if reached >= required => Ok(()),
            Ok(reached) => {
                // A replica may have become the primary.
                connection.retire();
                Err(Failure::new(format!(
                    "only {reached} of {required} replicas had the message within {timeout:?}"
                )))
            }
            Err(error) if error.is_unavailable() && configured.is_none() => {
                if !(self.broker.publishing.lacks_wait).swap(true, Ordering::Relaxed) {
                    warn!(%error, "can't wait for the replicas of Redis, so a failover can lose messages");
                }
                Ok(())
            }
            Err(error) => Err(error),
        }
    }

    async fn in_time<T>(
        &self,
        result: impl Future<Output = Result<T, Failure>>,
    ) -> Result<T, Failure> {
        let result = timeout_at(self.deadline, result).await;
        result.unwrap_or_else(|_| Err(Failure::late(self.broker.options.confirm_within)))
    }
}

/// The server would close the connection, which fails all other messages too.
fn refuse_oversized(primary: &Primary, entries: &mut [Entry<'_>]) {
    let Some((setting, limit)) = primary.size_limit else {
        return;
    };
    for entry in entries {
        let bytes = entry.fields.as_ref().map_or(0, size);
        if bytes > limit {
            entry.fields = Err(PublishError::permanent(Reason(format!(
                "the message has {bytes} bytes with its attributes and Redis allows {limit}; publish a                  reference to large data, or raise `{setting}`"
            ))));
            // The next connection reads the limit again, which an operator may have raised.
            primary.connection.retire();
        }
    }
}

/// A message for one stream.
struct Entry<'a> {
    index: usize,
    /// The number of its ordering key within the call of `publish`.
    lane: usize,
    fields: Result<Fields<'a>, PublishError>,
}

/// Names and values.
type Fields<'a> = Vec<(String, Cow<'a, str>)>;

fn by_stream<'a>(
    broker: &RedisBroker,
    messages: &'a [Message],
) -> BTreeMap<String, Vec<Entry<'a>>> {
    let mut lanes = HashMap::new();
    let mut streams: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (index, message) in messages.iter().enumerate() {
        let next = lanes.len();
        let lane = *lanes.entry(message.metadata.ordering_key()).or_insert(next);
        let topic = broker.options.topics.of(&message.metadata.event_type);
        let stream = broker.stream(topic, broker.options.partition_of(&message.metadata));
        streams.entry(stream).or_default().push(Entry {
            index,
            lane,
            fields: fields(broker, message),
        });
    }
    streams
}

fn fields<'a>(broker: &RedisBroker, message: &'a Message) -> Result<Fields<'a>, PublishError> {
    let encoded = encode(message, broker.options.content_mode, Binding::REDIS);
    let encoded = encoded.map_err(PublishError::permanent)?;
    let mut fields = encoded.headers;
    fields.push((CONTENT_TYPE.to_owned(), encoded.content_type.into()));
    fields.push((DATA.to_owned(), encoded.body));
    let bytes = size(&fields);
    let limit = broker.max_message_bytes;
    if bytes > limit {
        return Err(PublishError::permanent(Reason(format!(
            "the message has {bytes} bytes with its attributes and {limit} are allowed; publish a \
             reference to large data, or raise RedisBroker::max_message_bytes"
        ))));
    }
    Ok(fields)
}

fn size(fields: &Fields<'_>) -> usize {
    let fields = fields.iter();
    fields.map(|(name, value)| name.len() + value.len()).sum()
}

/// Sends the entries of one stream.
struct Sender<'a> {
    broker: &'a RedisBroker,
    stream: String,
    /// A failure after a call without an answer. Nothing is sent after that.
    connection: Result<Arc<Connection>, Failure>,
    deadline: Instant,
    /// The last entry that was confirmed before.
    confirmed: Option<EntryId>,
    /// The last entry that was appended.
    added: Option<EntryId>,
    failed_lanes: HashSet<usize>,
    results: Results,
}

impl Sender<'_> {
    async fn send(mut self, entries: Vec<Entry<'_>>) -> Self {
        let mut call = self.new_call();
        for entry in entries {
            let fields = entry.fields.as_ref();
            if !fields.is_ok_and(|fields| call.has_room_for(fields)) {
                // The result of an invalid entry depends on the answers to the earlier ones.
                self.run(call).await;
                call = self.new_call();
            }
            match entry.fields {
                Ok(fields) if !self.failed_lanes.contains(&entry.lane) => {
                    call.add(entry.index, entry.lane, &fields);
                }
                fields => self.settle(entry.index, entry.lane, fields.map(drop)),
            }
        }
        self.run(call).await;
        self
    }

    fn has_added(&self) -> bool {
        self.added.is_some() || self.results.iter().any(|(_, result)| result.is_ok())
    }

    async fn run(&mut self, call: ScriptCall) {
        if call.entries.is_empty() {
            return;
        }
        let answers = self.answers(&call).await;
        match answers {
            Ok((marker, answers)) => {
                let mut ids = answers.iter().filter_map(|it| it.strip_prefix('+'));
                let last = ids.next_back().and_then(EntryId::parse);
                self.added = last.or(loss_marker(&self.stream, &marker)).or(self.added);
                for ((index, lane), answer) in call.entries.into_iter().zip(answers) {
                    let result = self.result(&answer);
                    self.settle(index, lane, result);
                }
            }
            Err(failure) => {
                for &(index, lane) in &call.entries {
                    let error = PublishError::transient(failure.clone());
                    self.settle(index, lane, Err(error));
                }
                self.connection = Err(failure);
            }
        }
    }

    async fn answers(&self, call: &ScriptCall) -> Result<(String, Vec<String>), Failure> {
        let connection = self.connection.clone()?;
        let left = self.deadline.saturating_duration_since(Instant::now());
        if left.is_zero() {
            return Err(Failure::late(self.broker.options.confirm_within));
        }
        let (marker, answers): (String, Vec<String>) =
            connection.run_script(&PUBLISH, &call.command, left).await?;
        match answers.len() == call.entries.len() {
            true => Ok((marker, answers)),
            false => Err(Failure::unexpected()),
        }
    }

    /// The result for the server's answer to an entry. No error is permanent, because none depends
    /// on the entry.
    fn result(&self, answer: &str) -> Result<(), PublishError> {
        let failure = match answer.split_at_checked(1) {
            Some(("+", _)) => return Ok(()),
            Some(("-", _)) => return Err(PublishError::Withheld),
            Some(("!", error)) => Failure::of_answer(error),
            Some(("?", _)) => {
                return Err(PublishError::destination_missing(Reason(format!(
                    "stream `{}` is missing; create it with its consumer groups (XGROUP CREATE \
                     <stream> <group> 0 MKSTREAM), or enable BrokerOptions::declare",
                    self.stream
                ))));
            }
            _ => Failure::unexpected(),
        };
        if let (Ok(connection), true) = (&self.connection, failure.is_of_connection()) {
            connection.retire();
        }
        Err(PublishError::transient(failure.at(&self.stream)))
    }

    /// Stores the result of an entry. After a failure, the rest of its lane is withheld.
    fn settle(&mut self, index: usize, lane: usize, result: Result<(), PublishError>) {
        let result = match self.failed_lanes.contains(&lane) {
            true => Err(PublishError::Withheld),
            false => result,
        };
        if result.is_err() {
            self.failed_lanes.insert(lane);
        }
        self.results.push((index, result));
    }

    fn new_call(&self) -> ScriptCall {
        let keep = self.broker.keep;
        let declares = self.broker.options.declare;
        ScriptCall {
            command: publish_command(&self.stream, keep, declares, self.added.or(self.confirmed)),
            entries: Vec::new(),
            bytes: 0,
        }
    }
}

/// Entries that one script call appends.
struct ScriptCall {
    command: Cmd,
    /// Index and lane of each.
    entries: Vec<(usize, usize)>,
    bytes: usize,
}

impl ScriptCall {
    fn has_room_for(&self, fields: &Fields<'_>) -> bool {
        self.entries.is_empty()
            || (self.entries.len() < CALL_ENTRIES && self.bytes + size(fields) <= CALL_BYTES)
    }

    fn add(&mut self, index: usize, lane: usize, fields: &Fields<'_>) {
        self.bytes += size(fields);
        self.entries.push((index, lane));
        self.command.arg(lane).arg(fields.len() * 2);
        for (name, value) in fields {
            self.command.arg(name.as_bytes()).arg(value.as_bytes());
        }
    }
}
