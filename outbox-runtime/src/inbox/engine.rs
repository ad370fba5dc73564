//! Starts the parts of a running consumer, and stops them in the right order.
//!
//! A shutdown could simply wait for all handlers and then end its lease. But a long job would then keep the partitions from
//! the next instance for minutes. So beside a long job, the lease ends first, and the job continues until the deadline.

use std::convert::Infallible;
use std::future::pending;
use std::num::NonZeroU16;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use tokio::sync::{Mutex, Notify, mpsc};
use tokio::time::{Instant, sleep, timeout, timeout_at};

use super::admission::Admission;
use super::attempt::Attempts;
use super::context::Context;
use super::delays::DelayTask;
use super::error::ConsumerError;
use super::external_calls::{Claims, ExternalCalls, TurnTask};
use super::incidents::{AckCheck, CommitCheckTask, ReplayTask};
use super::pipeline::Pipeline;
use super::prechecks::AddedHandlers;
use super::retry::{ParkedCountTask, RetryTask};
use super::sagas::{SagaCountTask, SagaTask, TimeoutGate};
use super::source::Source;
use super::subscription::{
    InstanceLease, ListCheckTask, OwnedPartition, Registration, SubscriptionLag, Subscriptions,
    UnannouncedTask,
};
use crate::service::LONG_RUN;
use crate::store::ConsumerList;
use crate::task::Runner;

/// Time for cancelled tasks to end.
const CANCEL_TIMEOUT: Duration = Duration::from_secs(1);

/// A running consumer. Each part owns its state, and [`start`](Self::start) connects them.
pub(super) struct Engine {
    context: Arc<Context>,
    subscriptions: Subscriptions,
    pipeline: Arc<Pipeline>,
    attempts: Arc<Attempts>,
    claims: Arc<Claims>,
    replays: ReplayTask,
    commit_check: Arc<Mutex<CommitCheckTask>>,
    tasks: Runner,
}

impl Engine {
    /// Builds the parts from the bottom up, and spawns the background tasks.
    pub(super) fn start(
        context: Context,
        source: &Source,
        lag: &SubscriptionLag,
        list: &ConsumerList,
    ) -> Self {
        let context = Arc::new(context);
        let backoff = context.options.backoff.capped(context.options.lease / 3);
        let tasks = Runner::new(
            &context.service,
            &context.health,
            context.stop.clone(),
            backoff,
        );
        let admission = Admission::new(
            &context,
            list.has_leases,
            source.subscriber.has_delivery_limit(),
        );
        let added = source
            .reads_outbox()
            .then(|| AddedHandlers::new(&context, list));
        let attempts = Arc::new(Attempts::new(
            &context,
            admission,
            added.unwrap_or_default(),
        ));
        let claims = Arc::new(Claims::new(&context));
        let calls = Arc::new(ExternalCalls::new(&attempts, &claims));
        let pipeline = Arc::new(Pipeline::new(&attempts, &calls, &tasks));
        let replays = ReplayTask::new(&context, &attempts.prechecks.replays);
        let commits = Arc::clone(&attempts.parking.commits);
        let acks = Arc::new(AckCheck::new(&context));
        let commit_check = CommitCheckTask::new(&context, commits, source, &acks, &replays.tracker);
        let subscriptions =
            Subscriptions::new(&context, source, &pipeline, &replays.tracker, acks, lag);
        let (filter, count) = (
            subscriptions.filter.observe(),
            ParkedCountTask::new(&context),
        );
        tasks.start(RetryTask::new(&attempts, &calls, filter, &count));
        tasks.start(count);
        tasks.start(ListCheckTask::new(&context));
        tasks.start(replays.clone());
        if !context.options.has_test_broker {
            tasks.start(DelayTask::new(&context, &pipeline, lag, source));
            tasks.start(UnannouncedTask(Arc::clone(&context)));
        }
        if let Some(turns) = TurnTask::new(&context) {
            tasks.start(turns);
        }
        if context.handlers.sagas().next().is_some() {
            let gate = TimeoutGate::new(&context, lag, source);
            tasks.start(SagaTask::new(&context, gate));
            tasks.start(SagaCountTask::new(&context));
        }
        Self {
            attempts,
            claims,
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
        let _sharing = self
            .attempts
            .sharing
            .as_ref()
            .map(|sharing| sharing.start());
        let (context, subscriptions) = (&*self.context, &self.subscriptions);
        let registration = Registration::new(context, &subscriptions.filter, list);
        let mut commit_check = Arc::clone(&self.commit_check).lock_owned().await;
        if !list.has_leases {
            commit_check.start().await;
        }
        let tasks = self.tasks.clone();
        self.tasks
            .spawn(async move { tasks.run(&mut *commit_check).await });
        let partitions = subscriptions.source.subscriber.leased_partitions();
        let all = partitions.map_or(0, NonZeroU16::get);
        let lease = InstanceLease::new(context, &subscriptions.lag, registration, all);
        let parks_backlogs =
            !subscriptions.source.reads_outbox() && !context.options.has_test_broker;
        let read = async {
            match partitions {
                None => self.run_assigned(lease).await,
                Some(_) => self.run_leased(lease).await,
            }
        };
        let (window, count) = (context.options.timers.separate_after, || {
            self.pipeline.count()
        });
        tokio::select! {
            result = read => result,
            never = Box::pin(self.claims.renew()) => match never {},
            never = Box::pin(context.load.find_backlogs(context, window, count)), if parks_backlogs => match never {},
        }
    }

    /// Reads what the broker assigns to this instance.
    async fn run_assigned(&self, mut lease: InstanceLease<'_>) -> Result<(), ConsumerError> {
        let (stop, lag) = (
            self.context.stop.clone(),
            self.subscriptions.lag.add_reader(),
        );
        let reader = self.subscriptions.reader(None, stop, Arc::new(lag));
        // There are no partitions to begin or to finish.
        let (begin, finished) = (mpsc::channel(1).0, Notify::new());
        let (subscription, ()) = tokio::join!(reader.run(), lease.run(&begin, &finished));
        let reading = async {
            // No other instance can read an in-process broker.
            if self.subscriptions.source.positions().in_process().is_some() {
                pending::<()>().await;
            }
            self.wait_for_long_run().await;
            reader.finish(subscription).await;
        };
        let result = self.shut_down(reading, &mut lease).await;
        lease.end().await;
        result
    }

    /// Reads the partitions that this instance has leased.
    async fn run_leased(&self, mut lease: InstanceLease<'_>) -> Result<(), ConsumerError> {
        let finished = Notify::new();
        let (begin, mut begun) = mpsc::channel(1);
        let mut readers = FuturesUnordered::new();
        {
            let mut leasing = pin!(lease.run(&begin, &finished));
            loop {
                tokio::select! {
                    () = &mut leasing => break,
                    Some(owned) = begun.recv() => readers.push(self.read_partition(owned, &finished)),
                    Some(()) = readers.next() => {}
                }
            }
        }
        // Other instances read the partitions after the end of the lease. Before, the readers must drop their
        // prefetched messages.
        // They keep running, because one that is subscribing can hold a connection of the database.
        let reading = async {
            readers.count().await;
            self.wait_for_long_run().await;
        };
        let result = self.shut_down(reading, &mut lease).await;
        self.hand_over(&mut lease).await;
        result
    }

    /// Reads a partition until it is stopped or lost, and then frees it for the next instance.
    async fn read_partition(&self, owned: OwnedPartition, finished: &Notify) {
        let partition = Some(owned.partition);
        let reader = self.subscriptions.reader(partition, owned.stop, owned.lag);
        let subscription = reader.run().await;
        reader.finish(subscription).await;
        owned.finished.cancel();
        finished.notify_one();
    }

    async fn wait_for_long_run(&self) {
        while self.context.service.long_runs.list().is_empty() {
            sleep(LONG_RUN / 10).await;
        }
    }

    /// Lets the other instances read what this one has read.
    async fn hand_over(&self, lease: &mut InstanceLease<'_>) {
        // Otherwise, the next owners would get the last messages again.
        let _ = timeout(CANCEL_TIMEOUT, self.subscriptions.source.finish()).await;
        lease.end().await;
    }

    /// Finishes the messages in progress. The subscriptions stay open for their acknowledgements, but not longer than
    /// the lease, because other instances then assume that this one reads nothing.
    ///
    /// `reading` owns the subscriptions, and ends only beside a long job. The others then take over before that job ends.
    async fn shut_down(
        &self,
        reading: impl Future<Output = ()>,
        lease: &mut InstanceLease<'_>,
    ) -> Result<(), ConsumerError> {
        let (mut finishing, lease_until) = (pin!(self.finish_tasks()), lease.expires_at());
        let subscriptions = async {
            reading.await;
            self.hand_over(lease).await;
            pending::<Infallible>().await
        };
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
    ///
    /// A deployment is expected to interrupt jobs, so it is no error if nothing else is cancelled.
    async fn finish_tasks(&self) -> Result<(), ConsumerError> {
        let deadline = self.context.options.shutdown_deadline;
        let (start, crashes) = (Instant::now(), &self.attempts.admission.crashes);
        if timeout(deadline, self.tasks.finish()).await.is_ok() {
            let _ = timeout(CANCEL_TIMEOUT, crashes.end_cancelled_attempts()).await;
            let left = || deadline.saturating_sub(start.elapsed());
            self.commit_check.lock().await.finish(left()).await;
            self.replays.finish(left()).await;
            return Ok(());
        }
        let unfinished = self.tasks.len().max(self.pipeline.open_lanes());
        // Each job has one ticket, and an open lane until it is parked.
        let (jobs, tickets) = (self.claims.jobs.len(), &self.attempts.admission.tickets);
        let are_jobs = jobs > 0 && tickets.len().max(self.pipeline.open_lanes()) <= jobs;
        self.tasks.cancel();
        let cancelled = async {
            self.tasks.finish().await;
            self.claims.wait_until_dropped().await;
            crashes.end_cancelled_attempts().await;
        };
        let have_ended = timeout(CANCEL_TIMEOUT, cancelled).await.is_ok();
        self.claims.release_cancelled().await;
        if are_jobs && have_ended {
            return Ok(());
        }
        Err(ConsumerError::Deadline {
            deadline,
            unfinished,
        })
    }
}
