//! The schedules of recurring events. Operators list and raise them without the feature `recurring`.
#![cfg_attr(not(feature = "recurring"), allow(dead_code))]

use std::time::Duration;

use time::OffsetDateTime;

use crate::domain::{SCHEDULE_TYPE, shard_of, tick_id};
use crate::store::driver::row::{FromRow, RowReader};
use crate::store::{Session, SqlResult, Store, Value, millis_of_time, time_of_millis};

/// The delay from which a tick counts as overdue.
pub(crate) const OVERDUE_AFTER: Duration = Duration::from_secs(60);

/// What a schedule raises, and when. It has no `Debug`, which would show the payload.
pub(crate) struct RecurringEvent {
    pub(crate) expression: String,
    pub(crate) time_zone: String,
    pub(crate) raises_missed: bool,
    pub(crate) event_type: String,
    pub(crate) schema_version: u32,
    pub(crate) payload: String,
    pub(crate) headers: Option<String>,
    pub(crate) producer: String,
}

/// A row of `outbox_recurring`, without its event. The schema describes its columns.
#[derive(Debug, Clone)]
pub(crate) struct RecurringRow {
    pub(crate) name: String,
    pub(crate) expression: String,
    pub(crate) time_zone: String,
    pub(crate) raises_missed: bool,
    pub(crate) event_type: String,
    producer: String,
    pub(crate) next_at: OffsetDateTime,
    pub(crate) last_at: Option<OffsetDateTime>,
    pub(crate) declared_until: Option<OffsetDateTime>,
    pub(crate) problem: Option<String>,
}

/// Which apps have started with and without a declared schedule.
pub(crate) struct DeclaredRow {
    pub(crate) name: String,
    /// The consumers of the last app that has declared it and had any.
    pub(crate) consumers: Vec<String>,
    pub(crate) declared_until: OffsetDateTime,
    /// When an app with one of these consumers has last started without it.
    pub(crate) omitted_at: Option<OffsetDateTime>,
}

/// The state of all schedules.
#[derive(Debug)]
pub(crate) struct RecurringState {
    pub(crate) now: OffsetDateTime,
    pub(crate) next_at: Option<OffsetDateTime>,
    pub(crate) has_invalid: bool,
    pub(crate) has_rows: bool,
}

/// The change of a locked schedule. Times are Unix seconds.
pub(crate) struct Advance<'a> {
    row: &'a RecurringRow,
    pub(crate) ticks: Vec<i64>,
    pub(crate) next: i64,
    pub(crate) problem: Option<String>,
}

impl<'a> Advance<'a> {
    /// Changes nothing yet.
    pub(crate) const fn of(row: &'a RecurringRow) -> Self {
        Self {
            row,
            ticks: Vec::new(),
            next: row.next_at.unix_timestamp(),
            problem: None,
        }
    }
}

impl Store {
    /// Of the declared schedules, it reads those with these fingerprints, or else all with a lease.
    pub(crate) async fn recurring_state(
        &self,
        connection: &mut dyn Session,
        fingerprints: Option<&[&str]>,
    ) -> SqlResult<RecurringState> {
        let own = fingerprints.map_or(Value::Texts(None), Value::from);
        let query = self.sql.recurring_next.bind(own);
        let (now, next_at, has_invalid, has_rows) = query.one(connection).await?;
        Ok(RecurringState {
            now,
            next_at,
            has_invalid,
            has_rows,
        })
    }

    /// Locks due schedules, and skips locked ones.
    pub(crate) async fn due_recurring(
        &self,
        connection: &mut dyn Session,
        now: OffsetDateTime,
        fingerprints: &[&str],
        most: i64,
    ) -> SqlResult<Vec<RecurringRow>> {
        let query = self.sql.recurring_due.bind(now).bind(fingerprints);
        query.bind(most).all(connection).await
    }

    pub(crate) async fn lock_recurring(
        &self,
        connection: &mut dyn Session,
        name: &str,
    ) -> SqlResult<Option<RecurringRow>> {
        self.sql
            .recurring_lock
            .bind(name)
            .optional(connection)
            .await
    }

    /// Lists the schedules from a name on.
    pub(crate) async fn list_recurring(
        &self,
        connection: &mut dyn Session,
        from: &str,
        most: u32,
    ) -> SqlResult<Vec<RecurringRow>> {
        self.sql
            .recurring_list
            .bind(from)
            .bind(most)
            .all(connection)
            .await
    }

    /// Returns up to `most` schedules that are overdue or invalid. Only the stopped ones have their name.
    pub(crate) async fn overdue_recurring(
        &self,
        connection: &mut dyn Session,
        most: i64,
    ) -> SqlResult<Vec<Option<String>>> {
        let query = self.sql.recurring_overdue.bind(OVERDUE_AFTER);
        query.bind(most).all(connection).await
    }

    /// Adds or replaces a schedule, unless a declaration has its lease. `times` are the next tick, and the time up to
    /// which a stored next tick is due and stays. `lease` has the fingerprint of a declared schedule.
    pub(crate) async fn put_recurring(
        &self,
        connection: &mut dyn Session,
        name: &str,
        event: &RecurringEvent,
        (next, keeps_until): (OffsetDateTime, Option<OffsetDateTime>),
        lease: Option<(&str, Duration)>,
    ) -> SqlResult<()> {
        let (fingerprint, lease) = lease.unzip();
        let query = self
            .sql
            .recurring_put
            .bind(name)
            .bind(&event.expression)
            .bind(&event.time_zone);
        let query = query
            .bind(event.raises_missed)
            .bind(&event.event_type)
            .bind(event.schema_version);
        let query = query
            .bind(&event.payload)
            .bind(&event.headers)
            .bind(&event.producer);
        query
            .bind(next)
            .bind(keeps_until)
            .bind(fingerprint)
            .bind(lease)
            .run(connection)
            .await
    }

    /// Returns whether the schedule existed.
    pub(crate) async fn remove_recurring(
        &self,
        connection: &mut dyn Session,
        name: &str,
    ) -> SqlResult<bool> {
        let query = self.sql.recurring_remove.bind(name);
        Ok(query.count_changes(connection).await? > 0)
    }

    pub(crate) async fn declared_recurring(
        &self,
        connection: &mut dyn Session,
    ) -> SqlResult<Vec<DeclaredRow>> {
        self.sql.recurring_declared.query().all(connection).await
    }

    /// Stores the fields of a [`DeclaredRow`]. Without `consumers`, the stored ones stay.
    pub(crate) async fn mark_recurring(
        &self,
        connection: &mut dyn Session,
        name: &str,
        consumers: &[&str],
        omitted_at: Option<OffsetDateTime>,
    ) -> SqlResult<()> {
        let consumers = (!consumers.is_empty()).then(|| serde_json::json!(consumers).to_string());
        let query = self.sql.recurring_mark.bind(name).bind(&consumers);
        query.bind(omitted_at).run(connection).await
    }

    /// Deletes a schedule that an app has omitted, if its next tick is before a time. Returns whether it has.
    pub(crate) async fn remove_omitted(
        &self,
        connection: &mut dyn Session,
        name: &str,
        before: OffsetDateTime,
    ) -> SqlResult<bool> {
        let query = self.sql.recurring_remove_omitted.bind(name).bind(before);
        Ok(query.count_changes(connection).await? > 0)
    }

    /// Renews the leases of the schedules with these names and fingerprints. Returns their names.
    pub(crate) async fn renew_recurring(
        &self,
        connection: &mut dyn Session,
        own: &[(&str, &str)],
        lease: Duration,
    ) -> SqlResult<Vec<String>> {
        let query = self
            .sql
            .recurring_renew
            .bind(Value::texts(own.iter().map(|one| one.0)));
        let query = query.bind(Value::texts(own.iter().map(|one| one.1)));
        query.bind(lease).all(connection).await
    }

    /// Removes the marks of invalid schedules, and the declared ones whose lease has ended `kept` ago and whose event has
    /// no listed handler.
    pub(crate) async fn maintain_recurring(
        &self,
        connection: &mut dyn Session,
        kept: Duration,
    ) -> SqlResult<()> {
        self.sql.recurring_unmark.query().run(connection).await?;
        self.sql.recurring_expire.bind(kept).run(connection).await
    }

    /// Inserts ticks into the outbox, and stores the times of their schedules. The caller's transaction has locked these.
    /// In a test, the calendar is `ahead` of the database's clock.
    pub(crate) async fn raise_ticks(
        &self,
        connection: &mut dyn Session,
        advances: &[Advance<'_>],
        ahead: time::Duration,
    ) -> SqlResult<()> {
        let mut ticks = Vec::new();
        for Advance {
            row,
            ticks: seconds,
            ..
        } in advances
        {
            ticks.extend(
                seconds
                    .iter()
                    .map(|&second| (*row, second, tick_id(&row.producer, &row.name, second))),
            );
        }
        if !ticks.is_empty() {
            let occurred_at =
                |second: i64| millis_of_time(time_of_millis(second * 1_000).saturating_sub(ahead));
            let shards = ticks
                .iter()
                .map(|(row, _, id)| i64::from(shard_of(Some((SCHEDULE_TYPE, &row.name)), *id)));
            let rows = Value::Rows(vec![
                (
                    "name",
                    Value::texts(ticks.iter().map(|tick| tick.0.name.as_str())),
                ),
                ("second", Value::integers(ticks.iter().map(|tick| tick.1))),
                (
                    "message_id",
                    Value::Uuids(ticks.iter().map(|tick| tick.2.as_uuid()).collect()),
                ),
                ("shard", Value::integers(shards)),
                (
                    "occurred_at",
                    Value::integers(ticks.iter().map(|tick| occurred_at(tick.1))),
                ),
            ]);
            self.sql.recurring_raise.bind(rows).run(connection).await?;
        }
        let rows = Value::Rows(vec![
            (
                "name",
                Value::texts(advances.iter().map(|one| one.row.name.as_str())),
            ),
            ("next", Value::integers(advances.iter().map(|one| one.next))),
            (
                "last",
                Value::integers(advances.iter().map(|one| one.ticks.last().copied())),
            ),
            (
                "problem",
                Value::texts(advances.iter().map(|one| one.problem.as_deref())),
            ),
        ]);
        self.sql.recurring_advance.bind(rows).run(connection).await
    }
}

/// A row of `recurring_declared.sql`.
impl FromRow for DeclaredRow {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self> {
        let (name, consumers): (_, Option<String>) = row.read()?;
        let consumers = consumers.and_then(|json| serde_json::from_str(&json).ok());
        Ok(Self {
            name,
            consumers: consumers.unwrap_or_default(),
            declared_until: row.read()?,
            omitted_at: row.read()?,
        })
    }
}

/// A row of `recurring_list.sql`.
impl FromRow for RecurringRow {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self> {
        Ok(Self {
            name: row.read()?,
            expression: row.read()?,
            time_zone: row.read()?,
            raises_missed: row.read()?,
            event_type: row.read()?,
            producer: row.read()?,
            next_at: row.read()?,
            last_at: row.read()?,
            declared_until: row.read()?,
            problem: row.read()?,
        })
    }
}
