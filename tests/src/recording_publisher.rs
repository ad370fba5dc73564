use std::collections::{BTreeMap, HashSet};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use outbox_runtime::broker::{PublishError, Publisher};
use outbox_runtime::{Message, MessageId};
use tokio::sync::watch;

type Responder = dyn Fn(&Message) -> Result<(), PublishError> + Send + Sync;

/// A publisher that records its messages. Clones share the record.
#[derive(Clone)]
pub struct RecordingPublisher {
    inner: Arc<Inner>,
    is_disconnected: Arc<AtomicBool>,
}

struct Inner {
    taken: Mutex<Taken>,
    count: watch::Sender<usize>,
    responder: Mutex<Box<Responder>>,
    delay: Duration,
    calls: AtomicUsize,
    /// Ordering keys of the calls in flight.
    busy: Mutex<HashSet<(String, String)>>,
    overlaps: AtomicUsize,
    is_unresponsive: AtomicBool,
    is_paused: watch::Sender<bool>,
    load: Mutex<Load>,
}

/// Current and maximum load.
#[derive(Debug, Clone, Copy, Default)]
struct Load {
    calls: usize,
    bytes: usize,
    max_calls: usize,
    max_bytes: usize,
    max_messages: usize,
}

#[derive(Default)]
struct Taken {
    messages: Vec<Message>,
    distinct: HashSet<MessageId>,
}

impl RecordingPublisher {
    /// Creates a publisher that accepts all messages.
    pub fn new() -> Self {
        Self::with_delay(Duration::ZERO)
    }

    /// Creates a publisher that accepts all messages, each call after a delay.
    pub fn with_delay(delay: Duration) -> Self {
        Self {
            inner: Arc::new(Inner {
                taken: Mutex::default(),
                count: watch::Sender::new(0),
                responder: Mutex::new(Box::new(|_| Ok(()))),
                delay,
                calls: AtomicUsize::new(0),
                busy: Mutex::default(),
                overlaps: AtomicUsize::new(0),
                is_unresponsive: AtomicBool::new(false),
                is_paused: watch::Sender::new(false),
                load: Mutex::default(),
            }),
            is_disconnected: Arc::default(),
        }
    }

    /// Creates another connection to the same broker. It shares the record, but not
    /// [`set_connected`](Self::set_connected).
    pub fn other_connection(&self) -> Self {
        Self {
            inner: Arc::clone(&self.inner),
            is_disconnected: Arc::default(),
        }
    }

    /// Connects or disconnects this connection and its clones. Without a connection, all messages fail.
    pub fn set_connected(&self, connected: bool) {
        self.is_disconnected.store(!connected, Ordering::SeqCst);
    }

    /// Sets the function that returns the result of each message.
    pub fn respond_with(
        &self,
        responder: impl Fn(&Message) -> Result<(), PublishError> + Send + Sync + 'static,
    ) {
        *self.inner.responder.lock().unwrap() = Box::new(responder);
    }

    /// Accepts all messages again.
    pub fn accept(&self) {
        self.inner.is_unresponsive.store(false, Ordering::SeqCst);
        self.respond_with(|_| Ok(()));
    }

    /// Rejects all messages with a transient error.
    pub fn start_outage(&self) {
        self.respond_with(|_| Err(PublishError::transient("the broker is down")));
    }

    /// Stops answering calls, like a network that drops all packets.
    pub fn stop_responding(&self) {
        self.inner.is_unresponsive.store(true, Ordering::SeqCst);
    }

    /// Pauses or resumes calls. A paused call stays in flight.
    pub fn set_paused(&self, is_paused: bool) {
        self.inner.is_paused.send_replace(is_paused);
    }

    pub fn calls_in_flight(&self) -> usize {
        self.inner.load.lock().unwrap().calls
    }

    pub fn max_calls_in_flight(&self) -> usize {
        self.inner.load.lock().unwrap().max_calls
    }

    /// Maximum number of payload bytes in flight, in all calls.
    pub fn max_bytes_in_flight(&self) -> usize {
        self.inner.load.lock().unwrap().max_bytes
    }

    pub fn max_messages_per_call(&self) -> usize {
        self.inner.load.lock().unwrap().max_messages
    }

    /// Resets the maximums to the current values.
    pub fn reset_maximums(&self) {
        let mut load = self.inner.load.lock().unwrap();
        load.max_calls = load.calls;
        load.max_bytes = load.bytes;
        load.max_messages = 0;
    }

    /// Number of calls.
    pub fn calls(&self) -> usize {
        self.inner.calls.load(Ordering::SeqCst)
    }

    /// Number of times that an ordering key was in two calls at the same time.
    pub fn overlaps(&self) -> usize {
        self.inner.overlaps.load(Ordering::SeqCst)
    }

    /// All accepted messages, including duplicates.
    pub fn taken(&self) -> Vec<Message> {
        self.inner.taken.lock().unwrap().messages.clone()
    }

    /// The sequences of each aggregate in the order of their first arrival.
    pub fn sequences(&self) -> BTreeMap<String, Vec<i64>> {
        let mut seen = HashSet::new();
        let mut sequences: BTreeMap<String, Vec<i64>> = BTreeMap::new();
        for message in &self.inner.taken.lock().unwrap().messages {
            if let Some(aggregate) = &message.metadata.aggregate
                && seen.insert(message.metadata.message_id)
            {
                let sequences_of_one = sequences.entry(aggregate.aggregate_id.clone()).or_default();
                sequences_of_one.push(aggregate.sequence);
            }
        }
        sequences
    }

    /// Number of distinct accepted messages.
    pub fn distinct(&self) -> usize {
        self.inner.taken.lock().unwrap().distinct.len()
    }

    /// Waits for this number of distinct messages.
    ///
    /// # Panics
    /// After a minute.
    pub async fn wait_for(&self, messages: usize) {
        let mut changes = self.inner.count.subscribe();
        let enough = async {
            while self.distinct() < messages {
                changes.changed().await.unwrap();
            }
        };
        let in_time = tokio::time::timeout(Duration::from_secs(60), enough).await;
        assert!(
            in_time.is_ok(),
            "{} of {messages} messages",
            self.distinct()
        );
    }

    fn take(&self, message: &Message) {
        let mut taken = self.inner.taken.lock().unwrap();
        taken.distinct.insert(message.metadata.message_id);
        taken.messages.push(message.clone());
    }

    /// Checks that the sequences of each aggregate arrived in order from 1 to `last`.
    ///
    /// # Panics
    /// If one is missing or out of order.
    pub fn assert_complete(&self, aggregates: usize, last: i64) {
        let sequences = self.sequences();
        assert_eq!(sequences.len(), aggregates);
        let expected: Vec<i64> = (1..=last).collect();
        for (aggregate, found) in sequences {
            assert_eq!(found, expected, "aggregate {aggregate}");
        }
    }
}

impl Default for RecordingPublisher {
    fn default() -> Self {
        Self::new()
    }
}

#[async_trait]
impl Publisher for RecordingPublisher {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        if self.is_disconnected.load(Ordering::SeqCst) {
            let failed = |_| Err(PublishError::transient("not connected"));
            return messages.iter().map(failed).collect();
        }
        self.inner.calls.fetch_add(1, Ordering::SeqCst);
        let _guard = CallGuard::new(&self.inner, messages);
        if self.inner.is_unresponsive.load(Ordering::SeqCst) {
            std::future::pending::<()>().await;
        }
        let mut is_paused = self.inner.is_paused.subscribe();
        let _ = is_paused.wait_for(|is_paused| !is_paused).await;
        if !self.inner.delay.is_zero() {
            tokio::time::sleep(self.inner.delay).await;
        }
        let mut failed = HashSet::new();
        let mut results = Vec::new();
        for message in messages {
            let key = message.metadata.ordering_key();
            let result = if failed.contains(&key) {
                Err(PublishError::Withheld)
            } else {
                (self.inner.responder.lock().unwrap())(message)
            };
            match result {
                Ok(()) => self.take(message),
                Err(PublishError::NoSubscription) => {}
                Err(_) => {
                    failed.insert(key);
                }
            }
            results.push(result);
        }
        self.inner
            .count
            .send_modify(|count| *count += messages.len());
        results
    }
}

/// Marks the ordering keys of a call as busy until it returns or is dropped.
struct CallGuard<'a> {
    inner: &'a Inner,
    keys: HashSet<(String, String)>,
    bytes: usize,
}

impl<'a> CallGuard<'a> {
    fn new(inner: &'a Inner, messages: &[Message]) -> Self {
        let mut keys: HashSet<_> = messages
            .iter()
            .map(|message| message.metadata.ordering_key())
            .collect();
        let mut busy = inner.busy.lock().unwrap();
        keys.retain(|key| {
            let free = busy.insert(key.clone());
            if !free {
                inner.overlaps.fetch_add(1, Ordering::SeqCst);
            }
            free
        });
        drop(busy);
        let bytes = messages.iter().map(|message| message.payload.len()).sum();
        let mut load = inner.load.lock().unwrap();
        load.calls += 1;
        load.bytes += bytes;
        load.max_calls = load.max_calls.max(load.calls);
        load.max_bytes = load.max_bytes.max(load.bytes);
        load.max_messages = load.max_messages.max(messages.len());
        drop(load);
        Self { inner, keys, bytes }
    }
}

impl Drop for CallGuard<'_> {
    fn drop(&mut self) {
        let mut load = self.inner.load.lock().unwrap();
        load.calls -= 1;
        load.bytes -= self.bytes;
        drop(load);
        let mut busy = self.inner.busy.lock().unwrap();
        busy.retain(|key| !self.keys.contains(key));
    }
}
