//! The consumer groups that get the events of this outbox from an in-process broker.
//! `docs/decisions/in-process-broker.md` explains how they are stored.

use std::collections::BTreeSet;
use std::time::Duration;

use uuid::Uuid;

use crate::store::driver::query::queries;
use crate::store::driver::row::from_row;
use crate::store::{Session, SqlResult, Store, Value};

/// An event type that a group wants.
#[derive(Debug, Clone)]
pub(crate) struct SubscriberRow {
    /// The id in `inbox_consumer`. A relay whose broker has the group lists it in its lease.
    pub(crate) id: i64,
    pub(crate) group: String,
    pub(crate) event_type: String,
    /// Whether it is a handler of the inbox in the same tables.
    pub(crate) is_own: bool,
    /// The time since an instance last had it. It is up to an hour too long.
    pub(crate) unseen_for: Duration,
}

from_row!(SubscriberRow {
    id,
    group,
    event_type,
    is_own,
    unseen_for
});

/// A running relay.
#[derive(Debug, Clone)]
pub(crate) struct RelayRow {
    pub(crate) owner: Uuid,
    /// Whether it acquires its share of the shards.
    pub(crate) takes_shards: bool,
    /// The ids of the [`SubscriberRow`]s that it serves. `None` with another broker.
    pub(crate) serves: Option<BTreeSet<i64>>,
}

impl RelayRow {
    /// The groups that it serves, if it reports them.
    pub(crate) fn groups<'a>(&self, rows: &'a [SubscriberRow]) -> Option<BTreeSet<&'a str>> {
        let ids = self.serves.as_ref()?;
        let served = rows.iter().filter(|row| ids.contains(&row.id));
        Some(served.map(|row| row.group.as_str()).collect())
    }
}

from_row!(|row| RelayRow {
    owner,
    takes_shards,
    serves: row
        .read::<Option<String>>()?
        .and_then(|json| serde_json::from_str(&json).ok())
});

impl Store {
    queries! {
        /// The event types of the own inbox, and those of the recorded groups.
        pub(crate) fn subscribers() -> Vec<SubscriberRow> = subscribers_read.all;

        pub(crate) fn running_relays() -> Vec<RelayRow> = subscribers_relays.all;
    }

    /// Records that a group of another service wants these event types.
    pub(crate) async fn record_subscriber(
        &self,
        connection: &mut dyn Session,
        group: &str,
        event_types: &BTreeSet<String>,
    ) -> SqlResult<()> {
        let event_types = Value::texts(event_types.iter().map(String::as_str));
        let query = self.sql.subscribers_record.bind(group).bind(event_types);
        query.run(connection).await
    }

    /// Removes the event types of a recorded group that no running relay serves and that were not seen for this time.
    /// Returns whether there were any.
    pub(crate) async fn end_subscriber(
        &self,
        connection: &mut dyn Session,
        group: &str,
        unseen_for: Duration,
    ) -> SqlResult<bool> {
        let query = self.sql.subscribers_end.bind(group).bind(unseen_for);
        Ok(query.count_changes(connection).await? > 0)
    }
}
