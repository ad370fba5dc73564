//! The subscription of one partition. It has a feed for each outbox, and one more for each consumer that reads on its own.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use futures_util::future::BoxFuture;
use futures_util::stream::FuturesUnordered;
use futures_util::{FutureExt, StreamExt};
use tokio::sync::Notify;
use tokio::time::sleep;
use tokio_util::task::task_tracker::TaskTrackerToken;

use super::feed::{Feed, OpenFeed, Phase, Role, Wanted};
use super::reader::Reader;
use super::return_gate::{CLOSED, ReturnGate};
use super::separation::Separation;
use super::source::Source;
use crate::broker::group::{Audience, Members};
use crate::broker::{BrokerError, Deliveries, Delivery, Gap, Subscription};
use crate::error::error_text;
use crate::lock::lock;
use crate::store::{PARTITIONS, ReaderName};

/// Maximum number of unacknowledged messages of a history in a partition. New events wait behind these at most.
const HISTORY_PREFETCH: usize = 4;
/// The pause before the outbox of another service is tried again.
const RETRY: Duration = Duration::from_secs(2);
/// The pause before a subscription reports its end, so that a cause that lasts makes no busy loop.
const END_DELAY: Duration = Duration::from_millis(20);

const SUBSCRIBING: &str = "subscribing";

/// The event types of each consumer that has not caught up with the history.
pub(crate) type Histories = BTreeMap<String, BTreeSet<String>>;

pub(crate) struct Request {
    pub(crate) subscription: Subscription,
    /// Identifies the database of the group.
    pub(crate) inbox: Option<i64>,
    pub(crate) histories: Histories,
    pub(crate) separation: Option<Arc<Separation>>,
}

pub(super) struct PartitionDeliveries {
    opener: Arc<Opener>,
    /// Those of the group and of the consumers that are behind take turns, and so do those of the histories.
    live: Vec<Stream>,
    histories: Vec<Stream>,
    /// The outboxes of other services must not stop the others, so they are retried here.
    opening: FuturesUnordered<BoxFuture<'static, Opened>>,
    /// Why they can't be read, by their services.
    refusals: BTreeMap<String, String>,
}

struct Stream {
    feed: OpenFeed,
    audience: Arc<Audience>,
    service: String,
    /// See [`Separation::room`].
    _share: Option<TaskTrackerToken>,
}

/// The streams of an outbox.
type Opened = (Arc<Source>, Result<Vec<Stream>, String>);

struct Opener {
    request: Request,
    partition: i16,
    prefetch: usize,
    ready: Arc<Notify>,
    gate: Arc<ReturnGate>,
}

impl PartitionDeliveries {
    pub(super) async fn open(
        sources: &[Arc<Source>],
        gate: &Arc<ReturnGate>,
        request: Request,
        prefetch: usize,
    ) -> Result<Self, BrokerError> {
        let invalid = |reason: &str| BrokerError::new(SUBSCRIBING, reason);
        let partition = request
            .subscription
            .partition
            .filter(|one| *one < PARTITIONS);
        let partition =
            partition.ok_or_else(|| invalid("the subscription needs a partition from 0 to 15"))?;
        let (own, others) = sources.split_first().ok_or_else(|| {
            invalid("the broker has no outbox; give it to an `App`, or use `DatabaseBroker::new`")
        })?;
        let mut deliveries = Self {
            opener: Arc::new(Opener {
                request,
                partition: partition.cast_signed(),
                prefetch,
                ready: Arc::default(),
                gate: Arc::clone(gate),
            }),
            live: Vec::new(),
            histories: Vec::new(),
            opening: FuturesUnordered::new(),
            refusals: BTreeMap::new(),
        };
        match deliveries.opener.open(own).await {
            Err(reason) if gate.has_opened() => return Err(invalid(&reason)),
            // While the gate is closed, the app must become ready, so that its requests can commit.
            streams => deliveries.add((Arc::clone(own), streams)),
        }
        for source in others {
            deliveries.open_after(Duration::ZERO, Arc::clone(source));
        }
        Ok(deliveries)
    }

    fn open_after(&self, delay: Duration, source: Arc<Source>) {
        let opener = Arc::clone(&self.opener);
        self.opening.push(Box::pin(async move {
            sleep(delay).await;
            let streams = opener.open(&source).await;
            (source, streams)
        }));
    }

    fn add(&mut self, (source, streams): Opened) {
        let service = source.service.name();
        match streams {
            Ok(mut streams) => {
                self.refusals.remove(service);
                self.histories
                    .extend(streams.extract_if(.., |one| one.audience.is_history()));
                self.live.append(&mut streams);
            }
            Err(reason) => {
                self.refusals.insert(service.to_owned(), reason);
                self.open_after(RETRY, source);
            }
        }
    }

    fn streams(&self) -> impl Iterator<Item = &Stream> {
        self.live.iter().chain(&self.histories)
    }
}

#[async_trait]
impl Deliveries for PartitionDeliveries {
    async fn next(&mut self) -> Result<Option<Delivery>, BrokerError> {
        loop {
            if !self.opening.is_empty()
                && let Some(Some(opened)) = self.opening.next().now_or_never()
            {
                self.add(opened);
            }
            if self
                .streams()
                .any(|one| one.feed.0.state().phase != Phase::Open)
            {
                sleep(END_DELAY).await;
                return Ok(None);
            }
            if let Some(delivery) = pop(&mut self.live).or_else(|| pop(&mut self.histories)) {
                return Ok(Some(delivery));
            }
            tokio::select! {
                () = self.opener.ready.notified() => {}
                Some(opened) = self.opening.next() => self.add(opened),
            }
        }
    }

    fn problem(&self) -> Option<String> {
        let of_feeds = self
            .streams()
            .filter_map(|one| one.feed.0.state().problem.clone());
        let all = BTreeSet::from_iter(of_feeds.chain(self.refusals.values().cloned()));
        (!all.is_empty()).then(|| Vec::from_iter(all).join("; "))
    }

    fn take_gaps(&mut self) -> Vec<Gap> {
        let streams = self.streams();
        let with_gaps = streams.filter(|one| std::mem::take(&mut one.feed.0.state().has_gap));
        let gap = |stream: &Stream| Gap {
            topic: format!(
                "the outbox of {}, where an operator has forgotten this group",
                stream.service
            ),
            partition: None,
            messages: None,
        };
        with_gaps.map(gap).collect()
    }
}

/// Takes a delivery of the first stream that has one. That stream then comes last.
fn pop(streams: &mut [Stream]) -> Option<Delivery> {
    let mut all = streams.iter().enumerate();
    let (index, delivery) =
        all.find_map(|(index, one)| Some((index, one.feed.0.pop(&one.audience)?)))?;
    streams.rotate_left(index + 1);
    Some(delivery)
}

impl Opener {
    /// Claims the partition for the group first, because only an instance that has it can end a history.
    async fn open(&self, source: &Arc<Source>) -> Result<Vec<Stream>, String> {
        let is_open = self.gate.try_open(&self.request.subscription.group).await;
        if !is_open.map_err(|error| error_text::of_error(&error))? {
            return Err(CLOSED.to_owned());
        }
        let stream = |feed, members, is_withdrawn| Stream {
            feed,
            audience: Arc::new(Audience {
                members,
                is_withdrawn,
            }),
            service: source.service.name().to_owned(),
            _share: None,
        };
        let Subscription {
            group: name,
            event_types: all_types,
            ..
        } = &self.request.subscription;
        let group = self.feed(source, "", all_types, Role::Group).await?;
        lock(&source.fronts).insert((name.clone(), self.partition), Arc::downgrade(&group.0));
        let is_withdrawn = Arc::clone(&group.0.is_withdrawn);
        // A regrouping ends the group's feed, so this list stays true while that is open.
        let behind = Vec::from_iter(group.0.state().ahead.behind.keys().cloned());
        let (mut streams, mut has_joined) = (Vec::new(), BTreeMap::new());
        for (consumer, event_types) in &self.request.histories {
            let feed = self
                .feed(
                    source,
                    consumer,
                    event_types,
                    Role::History(Arc::clone(&group.0)),
                )
                .await?;
            let is_over = feed.0.state().phase == Phase::Joined;
            has_joined.insert(consumer.clone(), is_over);
            if !is_over {
                streams.push(stream(
                    feed,
                    Members::History(consumer.clone()),
                    Arc::default(),
                ));
            }
        }
        for consumer in behind {
            let role = Role::Behind(Arc::clone(&group.0), consumer.clone());
            let feed = self.feed(source, "", all_types, role).await?;
            has_joined.insert(consumer.clone(), false);
            let separation = self.request.separation.as_deref();
            let is_saga = separation.is_some_and(|all| all.consumers.is_saga(&consumer));
            let members = Members::Behind {
                consumer,
                delays_timeouts: is_saga && source.is_foreign(),
            };
            streams.push(Stream {
                _share: separation.map(|all| all.feeds.token()),
                ..stream(feed, members, Arc::clone(&is_withdrawn))
            });
        }
        streams.push(stream(group, Members::Group { has_joined }, is_withdrawn));
        Ok(streams)
    }

    /// Waits until the reader has claimed the partition. `history` is empty for the rows of the group.
    async fn feed(
        &self,
        source: &Arc<Source>,
        history: &str,
        event_types: &BTreeSet<String>,
        role: Role,
    ) -> Result<OpenFeed, String> {
        let (prefetch, behind) = match &role {
            Role::Group => (self.prefetch, None),
            Role::History(_) => (HISTORY_PREFETCH, None),
            Role::Behind(_, consumer) => (self.prefetch, Some(consumer.clone())),
        };
        let wanted = Wanted {
            partition: self.partition,
            event_types: event_types.clone(),
            inbox: self.request.inbox,
            prefetch,
            role,
            separation: self.request.separation.clone(),
        };
        let name = ReaderName::new(&self.request.subscription.group, history);
        let feed = OpenFeed(Reader::attach(source, &(name, behind), |reader| {
            Feed::new(wanted, Arc::clone(&self.ready), reader)
        }));
        feed.0.claimed().await?;
        Ok(feed)
    }
}
