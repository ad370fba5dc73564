//! Decides when a timeout of a saga has no more events from before its deadline to wait for.
//!
//! It checks the stages in the order in which an event passes them, so that it misses none that moves:
//!
//! 1. The outbox. A [`Checkpoint`] records up to which time the saga's event types are published.
//! 2. The broker and the instances. Each instance must finish what was published before the checkpoint
//!    (`subscription/lag.rs`). Other instances report this in their leases.
//! 3. The parked messages, for each saga (`saga_ready.sql`).
//!
//! Later messages don't move a checkpoint, so steady traffic delays no timeout.
//!
//! Without a backlog, the check delays a timeout by about a second, also under steady traffic. With several instances
//! that get no notifications, as on SQLite, it adds up to a third of `lease`. If the broker reports unread messages
//! after a start or a backlog, a timeout waits up to 30 s for the next one.

use std::collections::HashMap;
use std::num::NonZeroU16;
use std::time::Duration;

use tokio::time::Instant;
use uuid::Uuid;

use crate::inbox::context::Context;
use crate::inbox::options::ConsumerOptions;
use crate::inbox::source::Source;
use crate::inbox::subscription::SubscriptionLag;
use crate::service::Service;
use crate::store::{Error, InstanceLag, ReadyRequest, Signal, delay_millis, from_millis};

/// Maximum number of unpublished events to check. If there are more, any of them can be a reply.
const MAX_CHECKED: i64 = 10_000;
/// Maximum number of sagas of each name in a query for timeouts.
const MAX_DUE: i64 = 100;
/// Minimum time between two requests that the other instances report their lag.
const REQUEST_INTERVAL: Duration = Duration::from_millis(500);
/// How long before a deadline the readers are asked to store their positions.
const LEAD: Duration = Duration::from_millis(200);
const QUERYING: &str = "querying the backlog before the timeouts of sagas";

/// Holds back the timeouts of this instance until the events from before their deadlines are handled.
pub(crate) struct TimeoutGate {
    options: ConsumerOptions,
    lag: SubscriptionLag,
    /// The number of partitions that the instances lease.
    partitions: i64,
    /// The group, if it reads the outbox. The relay then also waits for other groups, which must not delay a timeout.
    reader: Option<String>,
    /// Since when the instance runs and reaches its database.
    running_since: Instant,
    /// By the name of the saga, while it has due timeouts.
    waits: HashMap<&'static str, Wait>,
    /// The end of each lease, and when it was first seen.
    renewals: HashMap<Uuid, (i64, Instant)>,
    requested_at: Option<Instant>,
    positions_requested_at: Option<Instant>,
}

#[derive(Default)]
struct Wait {
    /// The time before which all events are handled or parked.
    finished_until: i64,
    checkpoint: Option<Checkpoint>,
}

/// The events from before `until` were published at `published_at`.
struct Checkpoint {
    until: i64,
    published_at: Instant,
    /// The instances at that time, with their numbers of partitions.
    instances: Vec<(Uuid, i64)>,
}

/// A timeout that can fire.
pub(super) struct Ready {
    pub(super) key: String,
    pub(super) deadline: i64,
    /// Whether it has waited for `max_timeout_delay`, and there is still a backlog.
    pub(super) is_forced: bool,
}

impl TimeoutGate {
    pub(crate) fn new(context: &Context, lag: &SubscriptionLag, source: &Source) -> Self {
        Self {
            options: context.options.clone(),
            lag: lag.clone(),
            partitions: source
                .subscriber
                .leased_partitions()
                .map_or(0, NonZeroU16::get)
                .into(),
            reader: source
                .reads_outbox()
                .then(|| context.handlers.group.clone()),
            running_since: Instant::now(),
            waits: HashMap::new(),
            renewals: HashMap::new(),
            requested_at: None,
            positions_requested_at: None,
        }
    }

    /// Starts the time limit again, because an outage of the database leaves a backlog.
    pub(super) fn restart(&mut self) {
        self.running_since = Instant::now();
    }

    /// Makes the readers of the outbox store their positions without delay, if a timeout is due soon. Returns the time
    /// until the next call.
    pub(super) fn prepare(&mut self, service: &Service, due_in: Duration) -> Duration {
        if self.reader.is_none() {
            return due_in;
        }
        if due_in > LEAD {
            return due_in - LEAD;
        }
        if self
            .positions_requested_at
            .is_none_or(|at| at.elapsed() >= REQUEST_INTERVAL)
        {
            service.signal(Signal::Positions);
            self.positions_requested_at = Some(Instant::now());
        }
        due_in
    }

    /// Ends the wait of a saga that has no due timeouts.
    pub(super) fn end_wait(&mut self, saga: &str) {
        self.waits.remove(saga);
    }

    /// Returns the timeouts that can fire. The earliest one is due since `due_for` milliseconds. A pause leaves a
    /// backlog, so the time limit starts again at `resumed_at`.
    pub(super) async fn ready_timeouts(
        &mut self,
        service: &Service,
        saga: &'static str,
        event_types: &[&str],
        due_for: i64,
        resumed_at: Option<Instant>,
    ) -> Result<Vec<Ready>, Error> {
        let (mut connection, store) = (service.connection().await?, &*service.store);
        let mut wait = self.waits.remove(saga).unwrap_or_default();
        // While a checkpoint is open, only the time is needed.
        let most = wait.checkpoint.as_ref().map_or(MAX_CHECKED, |_| 1);
        let reader = self.reader.as_deref().map(|group| (group, saga));
        let (now, until) = store
            .published_until(&mut *connection, event_types, most, reader)
            .await
            .map_err(Error::database(QUERYING))?;
        if self.options.has_test_broker {
            wait.finished_until = until;
        } else if wait.checkpoint.is_some() || until >= now.saturating_sub(due_for) {
            let queried_at = Instant::now();
            let leases = store
                .instance_lags(&mut *connection)
                .await
                .map_err(Error::database(QUERYING))?;
            let instances: Vec<_> = leases.iter().map(|lease| (lease.0, lease.2)).collect();
            let checkpoint = wait.checkpoint.get_or_insert_with(|| Checkpoint {
                until,
                published_at: Instant::now(),
                instances: Vec::new(),
            });
            if checkpoint.instances != instances {
                // Messages may have moved to an instance after its report.
                (checkpoint.instances, checkpoint.published_at) = (instances, Instant::now());
            } else if self.have_finished(service, &leases, queried_at - checkpoint.published_at) {
                wait.finished_until = wait.finished_until.max(checkpoint.until);
                wait.checkpoint = None;
            }
        }
        let (limit, finished_until) = (self.options.max_timeout_delay, wait.finished_until);
        self.waits.insert(saga, wait);
        let since = resumed_at.map_or(self.running_since, |at| at.max(self.running_since));
        let expired_until = match since.elapsed() >= limit {
            true => now.saturating_sub(delay_millis(limit)),
            false => 0,
        };
        let request = ReadyRequest {
            saga,
            until: finished_until.max(expired_until),
            expired_until,
            most: MAX_DUE,
        };
        let ready = store
            .ready_timeouts(&mut *connection, request)
            .await
            .map_err(Error::database(QUERYING))?;
        let ready = ready.into_iter().map(|(key, deadline, has_parked)| Ready {
            key,
            deadline,
            is_forced: !limit.is_zero() && (has_parked || deadline > finished_until),
        });
        Ok(ready.collect())
    }

    /// Whether all instances have finished the messages that are older than `age`.
    fn have_finished(&mut self, service: &Service, leases: &[InstanceLag], age: Duration) -> bool {
        let (own, now) = (self.lag.owner(), Instant::now());
        let known = std::mem::take(&mut self.renewals);
        let mut have_finished = true;
        for &(owner, ends_at, partitions, lag) in leases.iter().filter(|lease| Some(lease.0) != own)
        {
            let renewal = known.get(&owner).filter(|renewal| renewal.0 == ends_at);
            let (_, seen_at) = *self
                .renewals
                .entry(owner)
                .or_insert(*renewal.unwrap_or(&(ends_at, now)));
            // On SQLite, the lease of a crashed instance lasts much longer than the broker waits for it.
            let has_crashed = partitions == 0 && now - seen_at > self.options.lease;
            have_finished &= has_crashed || lag.is_none_or(|lag| from_millis(lag) <= age);
        }
        let is_reading = leases.iter().any(|lease| Some(lease.0) == own)
            && leases.iter().map(|lease| lease.2).sum::<i64>() >= self.partitions;
        if !is_reading || self.lag.get() > age {
            return false;
        }
        if !have_finished
            && self
                .requested_at
                .is_none_or(|at| now - at >= REQUEST_INTERVAL)
        {
            // They renew their leases.
            service.signal(Signal::Consumers);
            self.requested_at = Some(now);
        }
        have_finished
    }
}
