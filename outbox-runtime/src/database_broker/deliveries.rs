//! The subscription of one partition.
//!
//! The inbox expects one stream of deliveries, but the events come from several readers: in each outbox, there is one for the
//! front, one for each cohort that has a backlog, and one for each consumer that reads the history. This file opens a feed
//! from each of them, and merges the feeds. If one of them ends, the whole subscription ends, and the next one starts at the
//! stored positions.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use futures_util::future::BoxFuture;
use futures_util::stream::FuturesUnordered;
use futures_util::{FutureExt, StreamExt};
use tokio::sync::Notify;
use tokio::time::sleep;
use tokio_util::task::TaskTracker;
use tokio_util::task::task_tracker::TaskTrackerToken;

use super::DatabaseBroker;
use super::feed::{Feed, OpenFeed, Phase, Role, Wanted};
use super::reader::Reader;
use super::return_gate::{CLOSED, ReturnGate};
use super::source::Source;
use crate::broker::audience::{Audience, Members, SubscribingInbox};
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

/// How often a cohort looks for free lanes. Its feed signals only when half of them are free, which long jobs can prevent.
const REFILL_INTERVAL: Duration = Duration::from_millis(100);

const SUBSCRIBING: &str = "subscribing";

pub(super) struct PartitionDeliveries {
    opener: Arc<Opener>,
    /// The fronts, the cohorts and the histories. Each kind waits until those before it have no event, and the streams of
    /// one kind take turns.
    streams: [Vec<Stream>; 3],
    /// The outboxes of other services must not stop the others, so they are retried here.
    opening: FuturesUnordered<BoxFuture<'static, Opened>>,
    /// Why they can't be read, by their services.
    refusals: BTreeMap<String, String>,
}

struct Stream {
    feed: OpenFeed,
    audience: Arc<Audience>,
    service: String,
    /// Counts it among the feeds of cohorts.
    _share: Option<TaskTrackerToken>,
}

/// The streams of an outbox.
type Opened = (Arc<Source>, Result<Vec<Stream>, String>);

struct Opener {
    subscription: Subscription,
    inbox: Option<Arc<SubscribingInbox>>,
    cohort_feeds: TaskTracker,
    partition: i16,
    prefetch: usize,
    ready: Arc<Notify>,
    gate: Arc<ReturnGate>,
}

impl PartitionDeliveries {
    pub(super) async fn open(
        broker: &DatabaseBroker,
        subscription: Subscription,
        inbox: Option<Arc<SubscribingInbox>>,
    ) -> Result<Self, BrokerError> {
        let invalid = |reason: &str| BrokerError::new(SUBSCRIBING, reason);
        let partition = subscription.partition.filter(|one| *one < PARTITIONS);
        let partition =
            partition.ok_or_else(|| invalid("the subscription needs a partition from 0 to 15"))?;
        let (own, others) = broker.sources.split_first().ok_or_else(|| {
            invalid("the broker has no outbox; give it to an `App`, or use `DatabaseBroker::new`")
        })?;
        let mut deliveries = Self {
            opener: Arc::new(Opener {
                subscription,
                inbox,
                cohort_feeds: broker.cohort_feeds.clone(),
                partition: partition.cast_signed(),
                prefetch: broker.prefetch,
                ready: Arc::default(),
                gate: Arc::clone(&broker.gate),
            }),
            streams: Default::default(),
            opening: FuturesUnordered::new(),
            refusals: BTreeMap::new(),
        };
        match deliveries.opener.open(own).await {
            Err(reason) if broker.gate.has_opened() => return Err(invalid(&reason)),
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
            Ok(streams) => {
                self.refusals.remove(service);
                let [fronts, cohorts, histories] = &mut self.streams;
                for stream in streams {
                    match stream.audience.members {
                        Members::Group { .. } => fronts.push(stream),
                        Members::Behind { .. } => cohorts.push(stream),
                        Members::History(_) => histories.push(stream),
                    }
                }
            }
            Err(reason) => {
                self.refusals.insert(service.to_owned(), reason);
                self.open_after(RETRY, source);
            }
        }
    }

    fn streams(&self) -> impl Iterator<Item = &Stream> {
        self.streams.iter().flatten()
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
            if let Some(delivery) = self.streams.iter_mut().find_map(|kind| pop(kind)) {
                return Ok(Some(delivery));
            }
            let [_, cohorts, _] = &self.streams;
            let lacks_room = cohorts.iter().any(|one| one.feed.0.state().has_queue());
            tokio::select! {
                () = self.opener.ready.notified() => {}
                () = sleep(REFILL_INTERVAL), if lacks_room => {}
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
    /// Takes over the partition for the group first, because only an instance that has it can end a history.
    async fn open(&self, source: &Arc<Source>) -> Result<Vec<Stream>, String> {
        let is_open = self.gate.try_open(&self.subscription.group).await;
        if !is_open.map_err(|error| error_text::of_error(&error))? {
            return Err(CLOSED.to_owned());
        }
        let stream = |feed, members| Stream {
            feed,
            audience: Arc::new(Audience {
                members,
                skipping: BTreeSet::new(),
            }),
            service: source.service.name().to_owned(),
            _share: None,
        };
        let Subscription {
            group: name,
            event_types: all_types,
            ..
        } = &self.subscription;
        let group = self.feed(source, "", all_types, Role::Group).await?;
        lock(&source.fronts).insert((name.clone(), self.partition), Arc::downgrade(&group.0));
        // A change of the cohorts withdraws the subscription, so this list stays true while that is open.
        let cohorts = group.0.state().ahead.cohorts();
        let (mut streams, mut has_joined) = (Vec::new(), BTreeMap::new());
        for (consumer, event_types) in self.inbox.iter().flat_map(|inbox| &inbox.histories) {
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
                streams.push(stream(feed, Members::History(consumer.clone())));
            }
        }
        for consumers in cohorts.into_iter().map(Arc::new) {
            let role = Role::Behind(Arc::clone(&group.0), Arc::clone(&consumers));
            let feed = self.feed(source, "", all_types, role).await?;
            has_joined.extend(consumers.iter().map(|one| (one.clone(), false)));
            let known = self.inbox.as_ref().map(|inbox| &inbox.consumers);
            let has_saga = known.is_some_and(|all| consumers.iter().any(|one| all.is_saga(one)));
            let members = Members::Behind {
                consumers,
                delays_timeouts: has_saga && source.is_foreign(),
            };
            streams.push(Stream {
                _share: Some(self.cohort_feeds.token()),
                ..stream(feed, members)
            });
        }
        streams.push(stream(group, Members::Group { has_joined }));
        Ok(streams)
    }

    /// Waits until the reader has taken over the partition. `history` is empty for the rows of the group.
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
            Role::Behind(_, cohort) => (self.prefetch, Some(Arc::clone(cohort))),
        };
        let wanted = Wanted {
            partition: self.partition,
            event_types: event_types.clone(),
            inbox: self.inbox.clone(),
            prefetch,
            role,
            cohort_feeds: self.cohort_feeds.clone(),
        };
        let name = ReaderName::new(&self.subscription.group, history);
        let feed = OpenFeed(Reader::attach(source, &(name, behind), |reader| {
            Feed::new(wanted, Arc::clone(&self.ready), reader)
        }));
        feed.0.taken_over().await?;
        Ok(feed)
    }
}
