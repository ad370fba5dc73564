use std::convert::Infallible;
use std::future::pending;
use std::num::NonZeroU16;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use tokio::sync::{Mutex, Notify, mpsc};
use tokio::time::{Instant, timeout, timeout_at};

use super::attempt::{Attempts, CrashWatch};
use super::context::Context;
use super::error::ConsumerError;
use super::incidents::{AckCheck, CommitCheckTask, RecentCommits, ReplayCheck, ReplayTask};
use super::limits::{HandlerDelay, Limits};
use super::parking::Parking;
use super::pipeline::Pipeline;
use super::retry::{LaneRetries, RetryTask};
use super::sagas::{SagaBacklog, SagaTask};
use super::subscription::{
    InstanceLease, OwnedPartition, Registration, SubscriptionLag, Subscriptions,
};
use super::tasks::Tasks;
use crate::broker::Subscriber;
use crate::store::{Backend, ConsumerList};

/// Time for cancelled tasks to end.
const CANCEL_TIMEOUT: Duration = Duration::from_secs(1);

/// A running consumer. Each part owns its state, and [`start`](Self::start) connects them.
pub(super) struct Engine<DB: Backend> {
    context: Arc<Context<DB>>,
    subscriptions: Subscriptions<DB>,
    pipeline: Arc<Pipeline<DB>>,
    crashes: Arc<CrashWatch<DB>>,
    replays: Arc<ReplayTask<DB>>,
    commit_check: Arc<Mutex<CommitCheckTask<DB>>>,
    tasks: Tasks,
}

impl<DB: Backend> Engine<DB> {
    /// Builds the parts from the bottom up, and spawns the background tasks.
    pub(super) fn start(
        context: Context<DB>,
        subscriber: &Arc<dyn Subscriber>,
        lag: &SubscriptionLag,
        list: &ConsumerList,
    ) -> Self {
        let (context, tasks) = (Arc::new(context), Tasks::default());
        let delay = HandlerDelay::new(list.has_leases && subscriber.has_delivery_limit());
        let limits = Arc::new(Limits::new(&context, delay));
        let commits = Arc::new(RecentCommits::default());
        let replay_check = Arc::new(ReplayCheck::new(&context));
        let replays = Arc::new(ReplayTask::new(&context, &replay_check));
        let parking = Arc::new(Parking::new(&context, &limits, &commits));
        let attempts = Attempts::new(&context, &limits, &parking, &commits, &replay_check, list);
        let attempts = Arc::new(attempts);
        let pipeline = Arc::new(Pipeline::new(
            &context, &limits, &attempts, &parking, &tasks,
        ));
        let acks = Arc::new(AckCheck::new(&context));
        let commit_check =
            CommitCheckTask::new(&context, commits, subscriber, &acks, &replays.tracker);
        let subscriptions =
            Subscriptions::new(&context, subscriber, &pipeline, &replays.tracker, acks, lag);
        let retries = LaneRetries::new(&context, &limits, &attempts, &parking, &replay_check);

        let retry_task = RetryTask::new(&context, &limits, retries, &attempts.loops);
        tasks.spawn(retry_task.run(subscriptions.filter.observe()));
        tasks.spawn(Arc::clone(&replays).run());
        if context.handlers.sagas().next().is_some() {
            let backlog = SagaBacklog::new(&context.options, lag, subscriber.leased_partitions());
            tasks.spawn(SagaTask::new(&context, backlog).run());
        }
        Self {
            crashes: Arc::clone(&attempts.crashes),
            context,
            subscriptions,
            pipeline,
            replays,
            commit_check: Arc::new(Mutex::new(commit_check)),
            tasks,
        }
    }

    /// Reads messages until the consumer stops, and finishes those in progress. Dropping it cancels all tasks.
    pub(super) async fn run(&self, list: &ConsumerList) -> Result<(), ConsumerError> {
        let _cancel = self.tasks.cancel_on_drop();
        let (context, subscriptions) = (&*self.context, &self.subscriptions);
        let registration = Registration::new(context, &subscriptions.filter, list);
        let mut commit_check = Arc::clone(&self.commit_check).lock_owned().await;
        if !list.has_leases {
            commit_check.start().await;
        }
        self.tasks.spawn(async move { commit_check.run().await });
        let partitions = subscriptions.subscriber.leased_partitions();
        let all = partitions.map_or(0, NonZeroU16::get);
        let lease = InstanceLease::new(context, &subscriptions.lag, registration, all);
        match partitions {
            None => self.run_assigned(lease).await,
            Some(_) => self.run_leased(lease).await,
        }
    }

    /// Reads what the broker assigns to this instance.
    async fn run_assigned(&self, mut lease: InstanceLease<'_, DB>) -> Result<(), ConsumerError> {
        let (stop, lag) = (
            self.context.stop.clone(),
            self.subscriptions.lag.add_reader(),
        );
        let reader = self.subscriptions.reader(None, stop, Arc::new(lag));
        // There are no partitions to begin or to finish.
        let (begin, finished) = (mpsc::channel(1).0, Notify::new());
        let (subscription, ()) = tokio::join!(reader.run(), lease.run(&begin, &finished));
        let open = async move {
            let _subscription = subscription;
            pending().await
        };
        let result = self.shut_down(open, lease.expires_at()).await;
        lease.end().await;
        result
    }

    /// Reads the partitions that this instance has leased.
    async fn run_leased(&self, mut lease: InstanceLease<'_, DB>) -> Result<(), ConsumerError> {
        let finished = Notify::new();
        let (begin, mut begun) = mpsc::channel(1);
        let mut readers = FuturesUnordered::new();
        {
            let mut sharing = pin!(lease.run(&begin, &finished));
            loop {
                tokio::select! {
                    () = &mut sharing => break,
                    Some(owned) = begun.recv() => readers.push(self.read_partition(owned, &finished)),
                    Some(()) = readers.next() => {}
                }
            }
        }
        // Other instances read the partitions after the end of the lease. Before, the readers must drop their
        // prefetched messages.
        // They keep running, because one that is subscribing can hold a connection of the database.
        let readers = async move {
            readers.count().await;
            pending().await
        };
        let result = self.shut_down(readers, lease.expires_at()).await;
        lease.end().await;
        result
    }

    /// Reads a partition until it is stopped or lost, and waits until its messages in progress are finished.
    async fn read_partition(&self, owned: OwnedPartition, finished: &Notify) {
        let partition = Some(owned.partition);
        let reader = self.subscriptions.reader(partition, owned.stop, owned.lag);
        let subscription = reader.run().await;
        reader.finish(subscription).await;
        owned.finished.cancel();
        finished.notify_one();
    }

    /// Finishes the messages in progress. The subscriptions stay open for their acknowledgements, but not longer than
    /// the lease, because other instances then assume that this one reads nothing.
    async fn shut_down(
        &self,
        subscriptions: impl Future<Output = Infallible>,
        lease_until: Instant,
    ) -> Result<(), ConsumerError> {
        let mut finishing = pin!(self.finish_tasks());
        let in_time = tokio::select! {
            in_time = timeout_at(lease_until, finishing.as_mut()) => in_time,
            never = subscriptions => match never {},
        };
        match in_time {
            Ok(result) => result,
            Err(_) => finishing.await,
        }
    }

    /// Waits until all received messages are finished, and cancels them at the shutdown deadline.
    async fn finish_tasks(&self) -> Result<(), ConsumerError> {
        let deadline = self.context.options.shutdown_deadline;
        let start = Instant::now();
        if timeout(deadline, self.tasks.finish()).await.is_ok() {
            let _ = timeout(CANCEL_TIMEOUT, self.crashes.end_cancelled_attempts()).await;
            let left = || deadline.saturating_sub(start.elapsed());
            self.commit_check.lock().await.finish(left()).await;
            self.replays.finish(left()).await;
            return Ok(());
        }
        let unfinished = self.tasks.len().max(self.pipeline.open_lanes());
        self.tasks.cancel();
        let cancelled = async {
            self.tasks.finish().await;
            self.crashes.end_cancelled_attempts().await;
        };
        let _ = timeout(CANCEL_TIMEOUT, cancelled).await;
        Err(ConsumerError::Deadline {
            deadline,
            unfinished,
        })
    }
}
