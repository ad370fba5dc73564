//! Receives the messages of a subscription, and subscribes again when it ends.
//!
//! # Withdrawn messages
//!
//! A reader prefetches hundreds of messages, and slow handlers need minutes for them. Sometimes these messages must not
//! run as they were delivered: a release has changed the handlers, the lease has expired, the broker has regrouped the
//! consumers, or another instance takes the partition. Waiting for them would stop the partition. So the reader *withdraws*
//! them, with one token for each subscription. A withdrawn message stops waiting and is not acknowledged, so the next
//! subscription delivers it again. If its handler is already running, that finishes, and the redelivery is a duplicate.

use std::convert::Infallible;
use std::pin::pin;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::time::{Instant, Interval, MissedTickBehavior, interval, sleep, timeout};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;
use tokio_util::task::task_tracker::TaskTrackerToken;

use super::event_filter::{EventFilter, FilterObserver, Wanted};
use super::lag::{ReaderLag, SubscriptionLag};
use super::opener::Opener;
use crate::broker::{BrokerError, Deliveries, Delivery, Subscription};
use crate::error::error_text;
use crate::health::{HealthHandle, Milestone};
use crate::inbox::context::Context;
use crate::inbox::incidents::{AckCheck, LostMessages, ReplayTracker};
use crate::inbox::limits::PrefetchLimit;
use crate::inbox::pipeline::Pipeline;
use crate::inbox::source::Source;
use crate::lock::lock;

/// The health and readiness key of the subscription.
pub(crate) const SUBSCRIPTION: &str = "subscription";
/// Interval at which problems and gaps of the subscription are reported.
const HEALTH_INTERVAL: Duration = Duration::from_secs(1);
/// A subscription that lasted for this time resets the backoff, even if it received no message.
const STABLE_AFTER: Duration = Duration::from_secs(5);
/// Maximum delay before the next subscription, so that handling continues soon after an outage.
const MAX_BACKOFF: Duration = Duration::from_secs(10);
/// How long a subscription stays open for acknowledgements after the reader has stopped reading it.
const ACK_TIMEOUT: Duration = Duration::from_secs(5);
/// The time without a message after which the reader checks whether the broker holds messages back.
const SILENCE_CHECK: Duration = Duration::from_millis(250);
/// How long a broker can hold messages back. Its count can include those of other instances and other event types.
const MAX_HELD_BACK: Duration = Duration::from_secs(30);

/// What the readers of an instance share. There is one reader, or one for each leased partition.
pub(crate) struct Subscriptions {
    context: Arc<Context>,
    pub(crate) source: Source,
    pub(crate) filter: EventFilter,
    pub(crate) lag: SubscriptionLag,
    opener: Opener,
    prefetch: PrefetchLimit,
    replays: Arc<ReplayTracker>,
    lost: LostMessages,
    pipeline: Arc<Pipeline>,
}

impl Subscriptions {
    pub(crate) fn new(
        context: &Arc<Context>,
        source: &Source,
        pipeline: &Arc<Pipeline>,
        replays: &Arc<ReplayTracker>,
        acks: Arc<AckCheck>,
        lag: &SubscriptionLag,
    ) -> Self {
        let options = &context.options;
        Self {
            context: Arc::clone(context),
            source: source.clone(),
            filter: EventFilter::new(),
            lag: lag.clone(),
            opener: Opener::new(context, source, acks),
            prefetch: PrefetchLimit::new(options.prefetch, options.prefetch_bytes),
            replays: Arc::clone(replays),
            lost: LostMessages::new(context.health.clone(), context.service.metrics().clone()),
            pipeline: Arc::clone(pipeline),
        }
    }

    pub(crate) fn reader(
        &self,
        partition: Option<u16>,
        stop: CancellationToken,
        lag: Arc<ReaderLag>,
    ) -> SubscriptionReader<'_> {
        SubscriptionReader {
            context: &self.context,
            all: self,
            partition,
            stop,
            in_progress: TaskTracker::new(),
            withdrawn: Mutex::new(self.context.consumers().handler_added.child_token()),
            lag,
        }
    }
}

/// Reads one partition, or all that the broker assigns to this instance.
pub(crate) struct SubscriptionReader<'a> {
    context: &'a Context,
    all: &'a Subscriptions,
    /// The partition to read; `None` if the broker assigns partitions.
    partition: Option<u16>,
    /// Stops the reader.
    stop: CancellationToken,
    /// Has a token for each message that is neither acknowledged nor redelivered.
    in_progress: TaskTracker,
    /// Withdraws the messages of its latest subscriptions.
    withdrawn: Mutex<CancellationToken>,
    lag: Arc<ReaderLag>,
}

/// A subscription that is still open for acknowledgements.
pub(crate) struct OpenSubscription {
    /// Dropped first.
    _deliveries: Box<dyn Deliveries>,
    /// Shows that its event types are in use.
    _event_types: TaskTrackerToken,
    filter: FilterObserver,
}

/// Why a subscription is no longer read.
enum Ended {
    Stopped,
    /// The next subscription follows at once: its messages are withdrawn, or `DatabaseBroker` has ended it.
    Renewed,
    Failed(String),
}

impl SubscriptionReader<'_> {
    /// Receives messages until the reader is stopped.
    ///
    /// The returned subscription must stay open until the messages in progress are acknowledged.
    pub(crate) async fn run(&self) -> Option<OpenSubscription> {
        let (context, partition) = (self.context, self.partition);
        let part = match partition {
            Some(partition) => format!("{SUBSCRIPTION}#{partition}"),
            None => SUBSCRIPTION.to_owned(),
        };
        let mut failures = 0;
        let mut filter = self.all.filter.observe();
        // Until the next subscription is open, the broker can lose events of new types. So the former event types count
        // as in use.
        let mut former = Vec::new();
        while let Some((wanted, token)) = self.stop.run_until_cancelled(filter.next()).await {
            let read = self.read(wanted, &mut filter, &part, &mut failures, &mut former);
            let (ended, deliveries) = read.await;
            match ended {
                Ended::Stopped => {
                    context.health.withdraw(&part);
                    return deliveries.map(|deliveries| OpenSubscription {
                        _deliveries: deliveries,
                        _event_types: token,
                        filter,
                    });
                }
                Ended::Renewed => former.push(token),
                // The subscription stays open during the backoff, so that its messages can still be acknowledged.
                Ended::Failed(reason) => {
                    failures += 1;
                    self.lag.set_problem(true);
                    let reason = hide_partition(reason, partition);
                    context.health.degrade(&part, reason);
                    // The service can handle requests without its broker.
                    context.health.make_ready(SUBSCRIPTION);
                    tokio::select! {
                        () = self.stop.cancelled() => {}
                        () = filter.changed() => {}
                        () = sleep(context.options.backoff.delay(failures).min(MAX_BACKOFF)) => {}
                    }
                }
            }
        }
        context.health.withdraw(&part);
        None
    }

    /// Gives the messages in progress some seconds to finish, and withdraws the others. Until it returns, no other
    /// instance reads the partition.
    pub(crate) async fn finish(&self, mut subscription: Option<OpenSubscription>) {
        self.in_progress.close();
        let finishing = async {
            if let Some(open) = &mut subscription {
                tokio::select! {
                    () = self.in_progress.wait() => {}
                    // Other instances wait until no subscription has the former event types.
                    () = open.filter.changed() => {}
                }
            }
            subscription = None;
            self.in_progress.wait().await;
        };
        if timeout(ACK_TIMEOUT, finishing).await.is_err() {
            lock(&self.withdrawn).cancel();
        }
    }

    /// The token for the next subscription. It replaces only a cancelled one, so that no message is left with a token that
    /// nobody cancels.
    fn next_token(&self) -> CancellationToken {
        let mut token = lock(&self.withdrawn);
        if token.is_cancelled() {
            *token = self.context.consumers().handler_added.child_token();
        }
        token.clone()
    }

    /// Subscribes to the event types, clears `former`, and receives messages. Also returns the subscription, if it was
    /// opened.
    async fn read(
        &self,
        wanted: Wanted,
        filter: &mut FilterObserver,
        part: &str,
        failures: &mut u32,
        former: &mut Vec<TaskTrackerToken>,
    ) -> (Ended, Option<Box<dyn Deliveries>>) {
        let withdrawn = self.next_token();
        let mut interrupted = pin!(async {
            tokio::select! {
                biased;
                () = self.stop.cancelled() => Ended::Stopped,
                () = withdrawn.cancelled() => Ended::Renewed,
                () = filter.changed() => {
                    withdrawn.cancel();
                    Ended::Renewed
                }
            }
        });
        let subscription = Subscription {
            group: self.context.handlers.group.clone(),
            event_types: wanted.event_types,
            partition: self.partition,
        };
        let opener = &self.all.opener;
        let subscribed = tokio::select! {
            biased;
            ended = &mut interrupted => return (ended, None),
            subscribed = Box::pin(opener.open(&subscription, wanted.histories, &withdrawn)) => subscribed,
        };
        former.clear();
        let (mut deliveries, is_shared) = match subscribed {
            Ok(opened) => opened,
            Err(reason) => return (Ended::Failed(reason), None),
        };
        self.lag.reset();
        let rebalances = deliveries.__rebalances();
        let receiving = async {
            if let Err(reason) = Box::pin(opener.check(&subscription, is_shared)).await {
                return Ended::Failed(reason);
            }
            tokio::select! {
                biased;
                reason = opener.watch(&subscription, rebalances) => Ended::Failed(reason),
                ended = self.receive(deliveries.as_mut(), &withdrawn, part, failures) => ended,
            }
        };
        let ended = tokio::select! {
            biased;
            ended = &mut interrupted => ended,
            ended = receiving => ended,
            never = self.confirm_silence(&subscription) => match never {},
        };
        self.lag.reset();
        self.all.lost.report(deliveries.take_gaps());
        (ended, Some(deliveries))
    }

    /// Receives messages until the subscription ends. If it is dropped, the message that it has
    /// just received is redelivered.
    async fn receive(
        &self,
        deliveries: &mut dyn Deliveries,
        withdrawn: &CancellationToken,
        part: &str,
        failures: &mut u32,
    ) -> Ended {
        let prefetch = &self.all.prefetch;
        let since = Instant::now();
        let mut ticks = interval(HEALTH_INTERVAL);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        report_subscribed(&self.context.health);
        // Histories and backlogs don't count for the lag, so that they delay no timeout of a saga.
        let mut counts = true;
        loop {
            let slot = match self.partition {
                None => prefetch.acquire().await,
                // A partition without messages must not occupy a slot that others need.
                Some(_) => None,
            };
            if counts {
                self.lag.wait();
            }
            let next = self.next(deliveries, part, &mut ticks).await;
            if since.elapsed() >= STABLE_AFTER {
                *failures = 0;
            }
            let delivery = match next {
                Ok(Some(delivery)) => delivery,
                Ok(None) if self.all.source.is_end_a_renewal() => return Ended::Renewed,
                Ok(None) => return Ended::Failed("the broker ended the subscription".to_owned()),
                Err(error) => return Ended::Failed(error_text::of_error(&error)),
            };
            *failures = 0;
            let delivery = self.all.replays.track(delivery, self.partition).await;
            let event_type = &delivery.message.metadata.event_type;
            let is_for_saga = self.context.consumers().is_for_saga(event_type);
            let audience = delivery.answer.__audience();
            counts = audience.is_none_or(|one| one.delays_timeouts());
            let delivery = match counts {
                true => self.lag.receive(delivery, is_for_saga),
                false => delivery,
            };
            let slot = async {
                let slot = match slot {
                    Some(slot) => slot,
                    None => prefetch.acquire().await?,
                };
                prefetch.reserve_size(slot, &delivery.message).await
            };
            let Some(slot) = slot.await else {
                return Ended::Failed("the consumer receives no more messages".to_owned());
            };
            self.all
                .pipeline
                .receive(delivery, slot, self.in_progress.token(), withdrawn);
        }
    }

    /// Confirms that no message arrives because the broker has none. Only the timeouts of sagas need it.
    async fn confirm_silence(&self, subscription: &Subscription) -> Infallible {
        loop {
            sleep(SILENCE_CHECK).await;
            let silence = self
                .lag
                .silence()
                .filter(|silence| silence.duration >= SILENCE_CHECK);
            let Some(silence) = silence.filter(|_| self.context.consumers().has_sagas()) else {
                continue;
            };
            let unfinished = self.in_progress.len() as u64;
            if (silence.is_behind || unfinished > 0) && silence.duration < MAX_HELD_BACK {
                let unread = self.all.source.subscriber.unread(subscription);
                let is_drained = match timeout(MAX_HELD_BACK - silence.duration, unread).await {
                    // Some brokers count the unacknowledged messages.
                    Ok(Ok(unread)) => unread.is_none_or(|count| count == 0 || count == unfinished),
                    _ => false,
                };
                if !is_drained {
                    sleep(silence.duration.min(HEALTH_INTERVAL)).await;
                    continue;
                }
            }
            self.lag.confirm(silence);
        }
    }

    /// Waits for the next delivery, and reports the problems of the subscription to the health.
    async fn next(
        &self,
        deliveries: &mut dyn Deliveries,
        part: &str,
        ticks: &mut Interval,
    ) -> Result<Option<Delivery>, BrokerError> {
        loop {
            tokio::select! {
                biased;
                _ = ticks.tick() => {
                    self.all.lost.report(deliveries.take_gaps());
                    let problem = deliveries.problem();
                    self.lag.set_problem(problem.is_some());
                    match problem {
                        Some(problem) => {
                            let problem = hide_partition(problem, self.partition);
                            self.context.health.degrade(part, problem);
                        }
                        None => self.context.health.recover(part),
                    }
                }
                next = deliveries.next() => return next,
            }
        }
    }
}

/// Reports that the broker knows the consumer group, so that no message is missed from now on.
pub(crate) fn report_subscribed(health: &HealthHandle) {
    health.reach(Milestone::Subscribed);
    health.make_ready(SUBSCRIPTION);
}

/// Replaces the partition in names by `*`: "no queue orders.7" becomes "no queue orders.*". So the health shows a
/// problem of all partitions once.
fn hide_partition(reason: String, partition: Option<u16>) -> String {
    let Some(partition) = partition else {
        return reason;
    };
    let number = format!(".{partition}");
    let mut parts = reason.split(&number).peekable();
    let mut text = String::with_capacity(reason.len());
    while let Some(part) = parts.next() {
        text.push_str(part);
        let Some(next) = parts.peek() else { break };
        // In an IP address, there is a digit before the dot. After `.1`, a digit can follow, as in `.10`.
        let is_name = part.ends_with(char::is_alphabetic)
            && !next.starts_with(|next: char| next.is_ascii_digit());
        text.push_str(if is_name { ".*" } else { &number });
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_same_problem_of_all_partitions_has_the_same_text() {
        for partition in [1, 10] {
            let text = format!("10.0.0.1: no queue `a.b.{partition}` for a.b.{partition}");
            assert_eq!(
                hide_partition(text, Some(partition)),
                "10.0.0.1: no queue `a.b.*` for a.b.*"
            );
        }
        let hide = |text: &str, partition| hide_partition(text.to_owned(), partition);
        assert_eq!(hide("stream {a.10}", Some(1)), "stream {a.10}");
        assert_eq!(hide("stream a.1", None), "stream a.1");
    }
}
