use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use serde::Serialize;
use time::OffsetDateTime;
use uuid::Uuid;

use super::consumers::{ConsumerStatus, HandlerState, ParkedCounts, consumers, parked_of};
use super::{Pause, RateQueue, ReaderStatus, RunningMessage, SubscriberStatus};
use crate::broker::Subscription;
use crate::health::HealthReason;
use crate::operator::dead_letters::FinalCause;
use crate::operator::external_calls::UnsettledCall;
use crate::operator::incidents::Incident;
use crate::operator::operations::Operations;
use crate::saga::counts::SagaCount;
use crate::saga::messages::TIMEOUT_EVENT;
use crate::service::Service;
use crate::store::stored_texts::RELAY_STOPPED;
use crate::store::{Backend, BrokerKind, Error, InstanceRow, Session, SqlResult, from_millis};
use crate::unit_of_work::Outbox;

/// Maximum number of outbox rows to read.
const MAX_BACKLOG: u32 = 10_000;
/// The number of failed attempts from which a message counts as failing.
const FAILING: u32 = 3;
const READING: &str = "reading the status";

/// The state of a service, from [`Outbox::status`].
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Status {
    #[serde(skip)]
    pub(super) service: String,
    /// Whether the relay only follows the readers, so that no event waits for it.
    #[serde(skip)]
    pub(super) follows_readers: bool,
    /// When it was read, by the database's clock.
    #[serde(with = "time::serde::rfc3339")]
    pub read_at: OffsetDateTime,
    /// The backlog and the work of all relays.
    pub relay: RelayStatus,
    /// The leases of relays and consumers.
    pub instances: Vec<InstanceStatus>,
    /// The shards of the outbox.
    pub shards: Vec<ShardStatus>,
    /// The consumer group. `None` if no consumer has ever started.
    pub group: Option<String>,
    /// The consumers, ordered by name.
    pub consumers: Vec<ConsumerStatus>,
    /// The groups of other services that get the events from an in-process broker, ordered by name.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub subscribers: Vec<SubscriberStatus>,
    /// The groups that read the outbox, with the own one, ordered by name.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub readers: Vec<ReaderStatus>,
    /// The unsettled external calls.
    pub calls: CallCounts,
    /// The messages whose handler or call has been running for more than 5 seconds, the oldest first. Each instance
    /// reports up to 100 calls.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub running: Vec<RunningMessage>,
    /// The calls whose messages wait for a rate limit, ordered by name.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub rate_queues: Vec<RateQueue>,
    /// The causes of the final failures of the last 24 hours, the most frequent first. They are no
    /// [findings](Self::findings), because they need no operator.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub final_failures: Vec<FinalCause>,
    /// The running sagas, by name.
    pub sagas: Vec<SagaCount>,
    /// The [schedules](crate::schedules) that are overdue or invalid. A stopped one counts while a handler for its event
    /// is listed.
    pub overdue_schedules: u64,
    /// The names of the stopped ones among them.
    #[serde(skip)]
    pub(super) stopped_schedules: BTreeSet<String>,
    /// The open incidents.
    pub incidents: Vec<Incident>,
}

/// The backlog and the work of all relays. [`Backlog`](crate::relay::Backlog) explains which events are pending.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct RelayStatus {
    /// The pending events among the first 10,000 rows above the lowest position.
    pub pending: u64,
    /// An upper limit for the pending events. It equals `pending` if that is exact.
    pub max_pending: u64,
    /// The age of the oldest pending event. `None` while it only waits for a handler that
    /// [is on time](RunningMessage::is_on_time).
    pub oldest_age: Option<Duration>,
    /// Published events per second, over the last minute at most.
    pub per_second: f64,
    /// The events that could not be published.
    pub parked: ParkedCounts,
}

/// The relay or the consumers of one process.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct InstanceStatus {
    /// The id of its lease.
    pub owner: Uuid,
    /// `relay` or `consumer`.
    pub role: String,
    /// The host name and the process id.
    pub process: String,
    /// The time since its lease expired. `None` while it is valid.
    pub expired_for: Option<Duration>,
    /// The number of its partitions. 0 if the broker assigns them.
    pub partitions: u64,
    /// The problems that only the process knows, such as open circuit breakers, at the last renewal of the lease.
    pub health: Vec<String>,
    #[serde(skip)]
    pub(super) reasons: Vec<HealthReason>,
}

/// A shard of the outbox.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct ShardStatus {
    /// Its number.
    pub shard: i16,
    /// The id up to which its events are published or parked.
    pub position: i64,
    /// The [`InstanceStatus::owner`] of its relay.
    pub owner: Option<Uuid>,
}

/// The oldest unsettled external calls, up to [`Status::MAX_COUNTED`].
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct CallCounts {
    /// Calls that an instance is making.
    pub running: u64,
    /// Calls that may have had their effect.
    pub unknown: u64,
    /// Those of the unknown calls that are retried without an operator.
    pub retried: u64,
}

impl Status {
    /// The ceiling of the counts of parked messages, calls and sagas.
    pub const MAX_COUNTED: u64 = 1_000;

    /// The service's subscription, for [`Subscriber::unread`](crate::broker::Subscriber::unread). `None` without
    /// consumers.
    pub fn subscription(&self) -> Option<Subscription> {
        let handlers = self.consumers.iter().flat_map(|one| &one.handlers);
        let event_types = handlers
            .filter(|one| one.state != HandlerState::Ended && one.event_type != TIMEOUT_EVENT)
            .map(|one| &one.event_type);
        let subscription = Subscription::new(self.group.as_ref()?, event_types);
        (!subscription.event_types.is_empty()).then_some(subscription)
    }
}

impl<DB: Backend> Outbox<DB> {
    /// Reads the state of the service from its tables. All counts have a ceiling, so large tables don't slow it down.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # use std::time::Duration;
    /// # async fn example<DB: Backend>(outbox: Outbox<DB>) -> Result<()> {
    /// for finding in outbox.status().await?.findings(Duration::from_secs(300)) {
    ///     println!("{}: {}", finding.problem, finding.remedy);
    /// }
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// # Errors
    /// [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// Cancel safe. Its only write is one transaction, which stores an [incident](crate::incidents) of reused ids.
    pub async fn status(&self) -> Result<Status, Error> {
        self.operations().status().await
    }
}

impl Operations {
    /// See [`Outbox::status`].
    pub async fn status(&self) -> Result<Status, Error> {
        let mut status = self.service.short_status().await?;
        if status.consumers.iter().any(|one| one.parked.total > 0) {
            for job in self
                .service
                .oldest_parked(Status::MAX_COUNTED as u32)
                .await?
            {
                let mut consumers = status.consumers.iter_mut();
                if let Some(own) = consumers.find(|one| job.consumer.as_ref() == Some(&one.name)) {
                    *own.conditions.entry(job.condition).or_default() += 1;
                }
            }
        }
        let mut connection = self.service.connection().await?;
        let jobs = status
            .read_jobs(&*self.service.store, &mut *connection)
            .await;
        jobs.map(|()| status).map_err(Error::database(READING))
    }
}

impl Service {
    /// Leaves out the conditions, the queues and the final failures of jobs. No metric needs them, and each
    /// instance samples the status.
    pub(crate) async fn short_status(&self) -> Result<Status, Error> {
        let mut connection = self.connection().await?;
        let status = self.read_status(&mut *connection).await;
        let mut status = status.map_err(Error::database(READING))?;
        let incidents = self.open_incidents(&mut *connection).await;
        drop(connection);
        status.incidents = incidents.map_err(Error::database(READING))?;
        if status.incidents.iter().any(|one| one.detected_at.is_none()) {
            self.try_to_store_reused_ids().await;
        }
        Ok(status)
    }

    async fn read_status(&self, connection: &mut dyn Session) -> SqlResult<Status> {
        let store = &*self.store;
        let most = Status::MAX_COUNTED.cast_signed();
        let read_at = store.current_time(connection).await?;
        let backlog = store.backlog(connection, MAX_BACKLOG).await?;
        let rates = store.rates(connection).await?;
        let instances = store.list_instances(connection).await?;
        let shards = store.list_shards(connection).await?;
        let list = store.consumer_list(connection).await?;
        let readers = store.readers(connection).await?;
        let readers = Vec::from_iter(readers.into_iter().map(ReaderStatus::new));
        let follows_readers = !readers.is_empty()
            && store.stored_broker(connection).await? == Some(BrokerKind::Database);
        let mut subscribers = SubscriberStatus::read(store, connection).await?;
        // They have moved from the in-process broker.
        subscribers.retain(|one| !readers.iter().any(|reader| reader.group == one.group));
        let mut pauses = BTreeMap::new();
        for row in &list.pauses {
            let pause = Pause::read(store, connection, row).await?;
            pauses.insert(row.consumer.as_str(), pause);
        }
        let parked = store.parked_summary(connection, FAILING).await?;
        let calls = self.read_calls(connection, 0, most).await?;
        let sagas = store.count_sagas(connection, most).await?;
        let overdue_schedules = store.overdue_recurring(connection, most).await?;
        let calls =
            |counts: fn(&&UnsettledCall) -> bool| calls.iter().filter(counts).count() as u64;
        let shard = |(shard, position, owner)| ShardStatus {
            shard,
            position,
            owner,
        };
        let mut status = Status {
            service: self.name().to_owned(),
            follows_readers,
            read_at,
            relay: RelayStatus {
                pending: backlog.pending,
                max_pending: match backlog.is_more {
                    true => backlog.watermark_lag,
                    false => backlog.pending,
                },
                oldest_age: backlog.oldest.map(|oldest| oldest.age),
                per_second: rates.of(None).per_second,
                parked: parked_of(None, &parked),
            },
            instances: instances.into_iter().map(instance).collect(),
            shards: shards.into_iter().map(shard).collect(),
            consumers: consumers(&list, &parked, &rates, &pauses),
            group: list.group.clone(),
            subscribers,
            readers,
            calls: CallCounts {
                running: calls(|call| call.is_running),
                unknown: calls(|call| !call.is_running),
                retried: calls(|call| call.is_retried),
            },
            running: Vec::new(),
            rate_queues: Vec::new(),
            final_failures: Vec::new(),
            sagas: sagas.into_iter().map(SagaCount::new).collect(),
            overdue_schedules: overdue_schedules.len() as u64,
            stopped_schedules: overdue_schedules.into_iter().flatten().collect(),
            incidents: Vec::new(),
        };
        let running = store.running_messages(connection).await?;
        let delays = status.read_delays(store, connection, &list, &running);
        delays.await?;
        status.read_backlogs(store, connection, &list).await?;
        status.read_rate_queues(store, connection, &list).await?;
        status.add_running(running, &list);
        Ok(status)
    }
}

fn instance(row: InstanceRow) -> InstanceStatus {
    // Version 0.1.28 stores only the sentences.
    let of_line = |line: &str| HealthReason {
        critical_code: line
            .contains(RELAY_STOPPED)
            .then(|| "relay_stopped".to_owned()),
        ..line.into()
    };
    let reasons = row
        .health_reasons
        .and_then(|json| serde_json::from_str(&json).ok());
    InstanceStatus {
        owner: row.owner,
        role: row.role,
        process: row.process,
        expired_for: (row.ends_in <= 0).then(|| from_millis(row.ends_in.saturating_neg())),
        partitions: row.partitions.unsigned_abs(),
        health: row.health.lines().map(str::to_owned).collect(),
        reasons: reasons.unwrap_or_else(|| row.health.lines().map(of_line).collect()),
    }
}
