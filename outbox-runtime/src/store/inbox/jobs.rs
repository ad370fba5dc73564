//! The statements for the states and cancellations of jobs. `jobs/` explains them.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::time::Duration;

use uuid::Uuid;

use crate::domain::Content;
use crate::store::driver::millis::from_millis;
use crate::store::{
    AwaitedMessage, ConsumerList, JobRow, NO_QUEUE_KEY, ParkReason, ParkedId, QueueLimits,
    REPEATED_KEY, Session, SqlResult, Store, Value, unless_denied,
};

/// The job whose facts to read.
#[derive(Clone, Copy)]
pub(crate) struct JobRef<'a> {
    /// The stored name.
    pub(crate) consumer: &'a str,
    pub(crate) id: Uuid,
    /// A key whose owner makes the message a duplicate.
    pub(crate) key: Option<&'a str>,
    /// Its parked message. Default: the newest one.
    pub(crate) parked: Option<ParkedId>,
}

impl<'a> JobRef<'a> {
    pub(crate) const fn new(consumer: &'a str, id: Uuid) -> Self {
        Self {
            consumer,
            id,
            key: None,
            parked: None,
        }
    }
}

/// A job whose key is its message id.
#[derive(Clone, Copy)]
pub(crate) struct JobKey<'a> {
    /// The stored name.
    pub(crate) consumer: &'a str,
    pub(crate) event_type: &'a str,
    pub(crate) id: Uuid,
}

/// What finds the event of a job in the outbox.
pub(crate) struct JobEvent<'a> {
    pub(crate) id: Uuid,
    pub(crate) event_type: &'a str,
    /// Its business key, or empty. It ends with [`REPEATED_KEY`] if the event was rescheduled.
    pub(crate) key: &'a str,
    pub(crate) correlation_id: &'a str,
}

impl JobEvent<'_> {
    /// A rescheduled event loses its key when it becomes due, if the outbox had that key already.
    fn may_lack_key(&self) -> bool {
        self.key.is_empty() || self.key.ends_with(REPEATED_KEY)
    }
}

/// A row of `inbox_handler`.
pub(crate) struct HandlerRow {
    pub(crate) consumer: &'static str,
    pub(crate) event_type: &'static str,
    pub(crate) call: Option<&'static str>,
    pub(crate) may_repeat: bool,
    pub(crate) can_cancel: bool,
}

impl Store {
    /// The facts of each job, in the same order.
    pub(crate) async fn job_facts(
        &self,
        connection: &mut dyn Session,
        list: &ConsumerList,
        jobs: &[JobRef<'_>],
    ) -> SqlResult<Vec<JobRow>> {
        if jobs.is_empty() {
            return Ok(Vec::new());
        }
        let query = self.sql.job_states.query().uncached();
        let parked = jobs
            .iter()
            .map(|job| job.parked.map_or(0, ParkedId::number));
        let given = Value::Rows(vec![
            (
                "consumer",
                Value::texts(jobs.iter().map(|job| job.consumer)),
            ),
            ("id", Value::Uuids(jobs.iter().map(|job| job.id).collect())),
            ("key", Value::texts(jobs.iter().map(|job| job.key))),
            ("parked", Value::integers(parked)),
        ]);
        let mut rows: Vec<JobRow> = query.bind(given).all(connection).await?;
        // No instance reports a short handler, so only the results show that a consumer works off a backlog.
        let rates = match rows
            .iter()
            .any(|row| row.lane.is_overdue && !row.lane.is_dead)
        {
            true => unless_denied(self.rates(connection).await)?,
            false => Default::default(),
        };
        let mut limits = BTreeMap::<&str, QueueLimits>::new();
        for (row, job) in rows.iter_mut().zip(jobs) {
            row.is_paused = list.pause_of(job.consumer).is_some();
            row.is_consumer_busy |=
                row.lane.is_overdue && rates.of(Some(job.consumer)).is_working();
            let Some(key) = &row.lane.queue_key else {
                continue;
            };
            let is_queued = key != NO_QUEUE_KEY || row.park_reason == Some(ParkReason::Queue);
            if !is_queued && !row.lane.is_overdue {
                continue;
            }
            let limits = match limits.entry(job.consumer) {
                Entry::Occupied(known) => known.into_mut(),
                Entry::Vacant(new) => {
                    new.insert(self.queue_limits(connection, job.consumer).await?)
                }
            };
            row.lane.waits_for_rate |= limits.has_rate && !row.lane.is_due_later;
            row.is_consumer_busy |= limits.is_full(key);
        }
        Ok(rows)
    }

    /// Like [`job_facts`](Self::job_facts), for jobs that can be duplicates.
    pub(crate) async fn job_rows(
        &self,
        connection: &mut dyn Session,
        list: &ConsumerList,
        jobs: &[(&str, &AwaitedMessage)],
    ) -> SqlResult<Vec<JobRow>> {
        let owners = self.owners_of_jobs(connection, jobs).await?;
        let jobs = jobs.iter().map(|&(consumer, job)| {
            let stored = |key: &&str| owners.get(&(consumer, (*key).to_owned()));
            let is_duplicate = |key: &&str| {
                stored(key)
                    .is_some_and(|one| Content::are_equal(job.content.as_ref(), one.as_ref()))
            };
            JobRef {
                key: job
                    .key()
                    .filter(|key| job.content.is_none() || is_duplicate(key)),
                ..JobRef::new(consumer, job.id)
            }
        });
        let jobs = Vec::from_iter(jobs);
        self.job_facts(connection, list, &jobs).await
    }

    /// The stored contents under the keys of those jobs that have a content, by consumer and key.
    async fn owners_of_jobs<'a>(
        &self,
        connection: &mut dyn Session,
        jobs: &[(&'a str, &AwaitedMessage)],
    ) -> SqlResult<BTreeMap<(&'a str, String), Option<Content>>> {
        let (mut keys, mut owners) = (BTreeMap::<_, Vec<_>>::new(), BTreeMap::new());
        for &(consumer, job) in jobs.iter().filter(|one| one.1.content.is_some()) {
            keys.entry(consumer)
                .or_default()
                .extend(job.key().map(str::to_owned));
        }
        for (consumer, keys) in keys {
            for owner in self.key_owners(connection, consumer, &keys).await? {
                owners.insert((consumer, owner.key), owner.content);
            }
        }
        Ok(owners)
    }

    /// Those of the events that wait in the outbox, each with the time until it is due if it is scheduled.
    pub(crate) async fn waiting_events(
        &self,
        connection: &mut dyn Session,
        mut events: Vec<JobEvent<'_>>,
    ) -> SqlResult<BTreeMap<Uuid, Option<Duration>>> {
        let mut found = Vec::new();
        let ids = |events: &[JobEvent<'_>]| Value::Uuids(events.iter().map(|one| one.id).collect());
        if !events.is_empty() {
            let keys = events
                .iter()
                .map(|one| one.key.trim_end_matches(REPEATED_KEY));
            let rows = Value::Rows(vec![
                ("id", ids(&events)),
                (
                    "name",
                    Value::texts(events.iter().map(|one| one.event_type)),
                ),
                ("key", Value::texts(keys)),
            ]);
            found = self
                .sql
                .job_events
                .bind(rows)
                .uncached()
                .all(connection)
                .await?;
        }
        let with_duration = |(id, due): (Uuid, Option<i64>)| (id, due.map(from_millis));
        let mut waiting = BTreeMap::from_iter(found.into_iter().map(with_duration));
        events.retain(|one| one.may_lack_key() && !waiting.contains_key(&one.id));
        if !events.is_empty() {
            let processes = Value::texts(events.iter().map(|one| one.correlation_id));
            let query = self.sql.job_events_without_key.bind(processes).uncached();
            found = query.bind(ids(&events)).all(connection).await?;
            waiting.extend(found.into_iter().map(with_duration));
        }
        Ok(waiting)
    }

    pub(crate) async fn store_handlers(
        &self,
        connection: &mut dyn Session,
        instance: Uuid,
        rows: &[HandlerRow],
    ) -> SqlResult<()> {
        let texts = |get: fn(&HandlerRow) -> _| Value::texts(rows.iter().map(get));
        let flags = |get: fn(&HandlerRow) -> _| Value::Booleans(rows.iter().map(get).collect());
        let rows = Value::Rows(vec![
            ("consumer", texts(|row| Some(row.consumer))),
            ("event_type", texts(|row| Some(row.event_type))),
            ("call_name", texts(|row| row.call)),
            ("may_repeat", flags(|row| row.may_repeat)),
            ("can_cancel", flags(|row| row.can_cancel)),
        ]);
        let query = self.sql.handlers_store.bind(instance);
        query.bind(rows).run(connection).await
    }

    /// The process of a running instance that might not respect the cancellation of a job.
    pub(crate) async fn differing_instance(
        &self,
        connection: &mut dyn Session,
        job: JobKey<'_>,
        call: &str,
    ) -> SqlResult<Option<String>> {
        let query = self.sql.handlers_differ.bind(job.consumer);
        let query = query.bind(job.event_type).bind(call);
        query.optional(connection).await
    }

    /// Sets or removes a short limit on the waits for locks.
    pub(crate) async fn limit_cancel_waits(
        &self,
        connection: &mut dyn Session,
        is_limited: bool,
    ) -> SqlResult<()> {
        let statement = match is_limited {
            true => &self.sql.cancel_limit,
            false => &self.sql.cancel_unlimit,
        };
        statement.query().run(connection).await
    }

    /// Adds a cancellation. If it exists, returns whether its job had begun.
    pub(crate) async fn begin_cancellation(
        &self,
        connection: &mut dyn Session,
        job: JobKey<'_>,
        keep_for: Duration,
    ) -> SqlResult<Option<bool>> {
        let query = self.sql.cancel_begin.bind(job.consumer);
        query.bind(job.id).bind(keep_for).one(connection).await
    }

    /// Waits for an open cancellation of a job, and returns whether the job is cancelled. Otherwise, a cancellation waits
    /// for this transaction.
    pub(crate) async fn lock_cancellation(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
        id: Uuid,
    ) -> SqlResult<bool> {
        let query = self.sql.cancel_lock.bind(consumer).bind(id);
        query.one(connection).await
    }

    /// Returns the id of a job's call, which it adds if necessary.
    pub(crate) async fn add_cancelled_call(
        &self,
        connection: &mut dyn Session,
        job: JobKey<'_>,
        call: &str,
    ) -> SqlResult<i64> {
        let key = job.id.to_string();
        let query = self.sql.cancel_call.bind(job.consumer).bind(job.id);
        let query = query.bind(&key).bind(job.event_type).bind(call);
        query.one(connection).await
    }

    /// Inserts the job's key, and with `wakes` makes its parked message due. Returns `false` if the key exists.
    pub(crate) async fn finish_cancellation(
        &self,
        connection: &mut dyn Session,
        job: JobKey<'_>,
        has_begun: bool,
        wakes: bool,
    ) -> SqlResult<bool> {
        let key = job.id.to_string();
        let query = self.sql.cancel_finish.query();
        let query = query.bind(job.consumer).bind(job.id).bind(&key);
        let query = query.bind(job.event_type).bind(has_begun).bind(wakes);
        query.has_rows(connection).await
    }

    /// Those of the messages that were cancelled, each after its consumer.
    pub(crate) async fn cancelled_jobs(
        &self,
        connection: &mut dyn Session,
        ids: &[Uuid],
    ) -> SqlResult<Vec<(String, Uuid)>> {
        if ids.is_empty() {
            return Ok(Vec::new());
        }
        unless_denied(self.sql.cancel_read.bind(ids).all(connection).await)
    }

    /// Locks and returns those of the parked messages whose running call a discard stops.
    pub(crate) async fn lock_running_jobs(
        &self,
        connection: &mut dyn Session,
        ids: &[i64],
    ) -> SqlResult<Vec<i64>> {
        if ids.is_empty() {
            return Ok(Vec::new());
        }
        let query = self.sql.job_lock_running.bind(ids);
        unless_denied(query.all(connection).await)
    }
}
