//! The events that a process has raised for handlers that the workers did not know.

use std::time::Duration;

use time::OffsetDateTime;

use crate::domain::Metadata;
use crate::store::driver::query::queries;
use crate::store::driver::row::from_row;
use crate::store::{MAX_UNSEEN, Session, SqlResult, Store};

/// A row of `outbox_unannounced`. The migration describes its columns.
pub(crate) struct UnannouncedRow {
    pub(crate) id: i64,
    pub(crate) event_type: String,
    pub(crate) consumer: String,
    pub(crate) is_unlisted: bool,
    pub(crate) since: OffsetDateTime,
    /// Whether it is as old as an announcement that ends.
    pub(crate) is_expired: bool,
}

impl Store {
    queries! {
        /// Returns the number of deleted rows.
        pub(crate) fn remove_unannounced(ids: &[i64]) -> u64 = unannounced_remove.count_changes;
    }

    /// Adds a row for events that this process has raised for the time `age`.
    pub(crate) async fn add_unannounced(
        &self,
        connection: &mut dyn Session,
        event_type: &str,
        (consumer, is_unlisted): (&str, bool),
        age: Duration,
    ) -> SqlResult<()> {
        let query = self.sql.unannounced_add.bind(event_type).bind(consumer);
        query.bind(is_unlisted).bind(age).run(connection).await
    }

    pub(crate) async fn unannounced(
        &self,
        connection: &mut dyn Session,
    ) -> SqlResult<Vec<UnannouncedRow>> {
        let query = self.sql.unannounced_read.bind(MAX_UNSEEN);
        query.all(connection).await
    }

    /// Whether a consumer has handled a later event of this event's aggregate, from the service's own outbox.
    pub(crate) async fn has_handled_later(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
        event: &Metadata,
    ) -> SqlResult<bool> {
        let Some(of) = &event.aggregate else {
            return Ok(false);
        };
        let query = self.sql.inbox_later.bind(consumer);
        let query = query.bind(&*of.aggregate_type).bind(&*of.aggregate_id);
        let query = query.bind(of.sequence).bind(event.occurred_at);
        let row: Option<bool> = query.optional(connection).await?;
        Ok(row.is_some())
    }
}

// A row of `unannounced_read.sql`.
from_row!(UnannouncedRow {
    id,
    event_type,
    consumer,
    is_unlisted,
    since,
    is_expired,
});
