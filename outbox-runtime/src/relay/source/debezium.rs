use std::collections::BTreeMap;
use std::fmt;
use std::time::Duration;

use async_trait::async_trait;
use tokio::time::Instant;

use crate::broker::{PublishError, Publisher};
use crate::coordination::incidents::IncidentKind;
use crate::domain::{Message, Shard};
use crate::log_reader::PeriodicTask;
use crate::relay::context::Context;
use crate::store::{Error, Replication};

/// The pause between two queries of the slot.
const PAUSE: Duration = Duration::from_secs(1);
/// The health key of Debezium's connection.
const DISCONNECTED: &str = "Debezium's connection";
const QUERYING: &str = "querying a replication slot";
const NO_POSITION: &str =
    "the server does not show the end of its log; allow the role to call `pg_current_wal_lsn`";
const KIND: IncidentKind = IncidentKind::ReplacedSlot;

/// Publishes nothing, because Debezium publishes the events.
#[derive(Debug)]
pub(in crate::relay) struct PublishedByDebezium;

#[async_trait]
impl Publisher for PublishedByDebezium {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        messages
            .iter()
            .map(|_| Err(PublishError::Withheld))
            .collect()
    }
}

/// The ids that Debezium has confirmed to its replication slot. Positions never pass them.
#[derive(Debug, Clone)]
pub(in crate::relay) struct ReplicationSlot {
    name: String,
    /// The highest confirmed id of each shard.
    confirmed: BTreeMap<Shard, i64>,
    /// The highest id of each shard that was read, and a position of the write-ahead log after the
    /// commits of these events.
    next: Option<(BTreeMap<Shard, i64>, i64)>,
    pub(in crate::relay) task: PeriodicTask,
}

impl ReplicationSlot {
    pub(in crate::relay) fn new(name: String) -> Self {
        Self {
            name,
            confirmed: BTreeMap::new(),
            next: None,
            task: PeriodicTask::new(
                "events don't count as published, because Debezium does not confirm them",
                Instant::now(),
            ),
        }
    }

    /// The maximum position of the shard.
    pub(in crate::relay) fn limit(&self, shard: Shard) -> i64 {
        self.confirmed.get(&shard).copied().unwrap_or(0)
    }

    /// `read` must come from a read before the query of the slot.
    fn advance(&mut self, read: BTreeMap<Shard, i64>, written: i64, confirmed: i64) {
        if let Some((ids, end)) = self.next.take() {
            if confirmed < end {
                self.next = Some((ids, end));
                return;
            }
            self.confirmed.extend(ids);
        }
        self.next = Some((read, written));
    }

    /// Forgets the ids, which may belong to other events.
    pub(in crate::relay) fn forget(&mut self) {
        (self.confirmed, self.next) = Default::default();
    }

    /// Queries which events Debezium has confirmed. `read` is the highest id of each shard that was read.
    pub(in crate::relay) async fn update(&mut self, context: &Context, read: BTreeMap<Shard, i64>) {
        let update = self.query_and_advance(context, read);
        match context.in_time(QUERYING, update).await {
            Ok(()) => self.task.succeeded(Instant::now() + PAUSE, context),
            Err(error) => self.task.failed(&error, context),
        }
    }

    async fn query_and_advance(
        &mut self,
        context: &Context,
        read: BTreeMap<Shard, i64>,
    ) -> Result<(), Error> {
        let (service, health) = (&context.service, &context.health);
        let mut connection = service.connection().await?;
        // In this order, because another relay may store a newer state in between.
        let row = service.read_incident(&mut *connection, KIND).await?;
        let state = service
            .store
            .replication(&mut *connection, &self.name)
            .await?;
        let seen = state.as_ref().and_then(|state| Seen::of(&self.name, state));
        let before = Seen::parse(&row.last_seen);
        let mut doubt = match (&before, &seen, &state) {
            (_, None, _) => Some("was missing or invalid"),
            (Some(before), Some(seen), Some(state)) => seen.doubt_since(before, state.is_active),
            _ => None,
        };
        if doubt.is_some() {
            self.forget();
        }
        let is_changed = doubt.is_some();
        if is_changed && seen.is_some() && row.open_detail().is_none() {
            let backlog = service.store.backlog(&mut *connection, 1).await;
            // A slot can't have missed anything if all events are confirmed.
            doubt =
                doubt.filter(|_| !matches!(&backlog, Ok(backlog) if backlog.watermark_lag == 0));
        }
        drop(connection);
        let detail = row.open_detail().map(str::to_owned).or(doubt.map(|why| {
            format!(
                "Debezium's replication slot `{}` {why}, so it may have missed events",
                self.name
            )
        }));
        if let (Some(detail), None) = (&detail, row.open_detail()) {
            service.open_incident(KIND, detail).await?;
        }
        service.report_incident(health, KIND, detail.as_deref());
        let Some((seen, state)) = seen.zip(state) else {
            let slot = self.name.clone();
            return Err(Error::NoReplicationSlot { slot });
        };
        // While nothing happens, only the first transactions are stored: the write would cause the next one.
        let is_news = |before: &Seen| {
            seen.transactions != before.transactions
                && (before.transactions == 0 || read != self.confirmed)
        };
        if is_changed || before.as_ref().is_none_or(is_news) {
            service.store_last_seen(KIND, &seen.to_string()).await?;
        }
        let hidden =
            || Error::database(QUERYING)(sqlx::Error::InvalidArgument(NO_POSITION.to_owned()));
        match detail {
            Some(_) => self.forget(),
            None => self.advance(read, state.written.ok_or_else(hidden)?, seen.confirmed),
        }
        if state.is_active {
            health.recover(DISCONNECTED);
        } else {
            let reason = format!("Debezium is not connected to its slot `{}`", self.name);
            health.degrade(DISCONNECTED, reason);
        }
        Ok(())
    }
}

/// What tells a slot from one that has replaced it. A new slot confirms all that was written before it.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Seen {
    name: String,
    timeline: String,
    transactions: i64,
    confirmed: i64,
}

impl Seen {
    fn of(name: &str, state: &Replication) -> Option<Self> {
        Some(Self {
            name: name.to_owned(),
            timeline: state.timeline.clone(),
            transactions: state.transactions,
            confirmed: state.confirmed?,
        })
    }

    fn parse(text: &str) -> Option<Self> {
        let mut words = text.split(' ');
        Some(Self {
            name: words.next()?.to_owned(),
            timeline: words.next()?.to_owned(),
            transactions: words.next()?.parse().ok()?,
            confirmed: words.next()?.parse().ok()?,
        })
    }

    /// Why it may not be the same slot.
    fn doubt_since(&self, before: &Self, is_active: bool) -> Option<&'static str> {
        let has_jumped = self.transactions == 0 && self.confirmed > before.confirmed && !is_active;
        let has_timelines = !self.timeline.is_empty() && !before.timeline.is_empty();
        if has_timelines && self.timeline != before.timeline {
            Some("is on another server")
        } else if self.name != before.name || self.transactions < before.transactions || has_jumped
        {
            Some("was created again")
        } else {
            None
        }
    }
}

impl fmt::Display for Seen {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} {} {} {}",
            self.name, self.timeline, self.transactions, self.confirmed
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_position_never_passes_the_confirmed_events() {
        let mut slot = ReplicationSlot::new("outbox".to_owned());
        let read = |id| BTreeMap::from([(3, id)]);
        // The events up to 10 end at 100 at the latest.
        slot.advance(read(10), 100, 90);
        slot.advance(read(20), 200, 99);
        assert_eq!(slot.limit(3), 0);
        slot.advance(read(30), 300, 100);
        assert_eq!(slot.limit(3), 10);
        slot.advance(read(40), 400, 299);
        assert_eq!(slot.limit(3), 10);
        slot.advance(read(40), 400, 300);
        assert_eq!(slot.limit(3), 30);
        assert_eq!(slot.limit(4), 0);
    }
}
