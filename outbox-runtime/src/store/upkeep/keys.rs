//! The statements with which retention reads and removes inbox keys. A time is a number in the database's unit.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::store::driver::query::{Query, Statement, queries};
use crate::store::{Session, SqlResult, Store, Value, unless_denied};

/// Which keys stay, regardless of their age.
#[derive(Debug)]
pub(crate) struct KeyRule {
    /// The stored names of the consumers whose keys stay.
    pub(crate) spared: Vec<String>,
    pub(crate) keep_keys_without_message_id: bool,
}

/// The keys of one step of retention: at most `chunk` with a time from `first` to `last`.
#[derive(Debug, Clone, Copy)]
pub struct KeyRange<'a> {
    pub(crate) rule: &'a KeyRule,
    pub(crate) first: i64,
    pub(crate) last: i64,
    pub(crate) chunk: i64,
    pub(crate) archive: bool,
}

/// What a step of retention has found in the first `chunk` keys of its range, and in all others with the last of their times.
#[derive(Debug, Default)]
pub struct KeyPage {
    /// The time of the last key. `None` if the range is empty.
    pub(crate) last: Option<i64>,
    /// The number of keys, up to `chunk`.
    pub(crate) keys: i64,
    pub(crate) removed: u64,
    /// The times of the keys that still exist although the rule does not keep them, such as those of parked messages.
    pub(crate) left: Vec<i64>,
}

impl<'a> KeyRange<'a> {
    pub(in crate::store) fn query(self, statement: &'a Statement) -> Query<'a> {
        statement
            .bind(self.first)
            .bind(self.last)
            .bind(self.rule.spared.as_slice())
            .bind(self.rule.keep_keys_without_message_id)
            .bind(self.chunk)
    }
}

impl Store {
    queries! {
        /// Removes those of the cancellations whose keys are gone.
        pub(crate) fn remove_cancellations(age: Duration) -> () = cancel_remove.run;
    }

    /// The time before which keys are older than `age`, and not among the newest `floor`.
    pub(crate) async fn key_bound(
        &self,
        connection: &mut dyn Session,
        age: Duration,
        floor: i64,
    ) -> SqlResult<i64> {
        let query = self.sql.keys_bound.bind(age).bind(floor);
        let bound: Option<Option<i64>> = query.optional(connection).await?;
        Ok(bound.flatten().unwrap_or_default())
    }

    /// [`RetentionStore::remove_keys`](super::retention::RetentionStore::remove_keys) with `keys_page.sql`, `keys_due.sql`
    /// and `keys_left.sql`.
    #[cfg(any(feature = "sqlx-sqlite", feature = "sqlx-mysql"))]
    pub(in crate::store) async fn remove_keys_with(
        &self,
        connection: &mut dyn Session,
        [page, due, left]: [&Statement; 3],
        range: KeyRange<'_>,
    ) -> SqlResult<KeyPage> {
        let page = page.bind(range.first).bind(range.last).bind(range.chunk);
        let (Some(last), keys) = page.one(connection).await? else {
            return Ok(KeyPage::default());
        };
        let (range, rule) = (KeyRange { last, ..range }, &self.sql.keys_rule);
        let removal = self.sql.retention_inbox.around(&due.around(rule));
        let query = range.query(&removal).bind(range.archive);
        let response = query.send(connection).await?;
        // MySQL returns no row.
        let removed = match response.rows.first() {
            Some(row) => crate::store::driver::row::decode(&**row)?,
            None => response.rows_affected,
        };
        Ok(KeyPage {
            last: Some(last),
            keys,
            removed,
            left: range.query(&left.around(rule)).all(connection).await?,
        })
    }

    /// The times of the keys whose cancellations have ended at least `age` ago.
    pub(crate) async fn cancelled_keys(
        &self,
        connection: &mut dyn Session,
        age: Duration,
    ) -> SqlResult<Vec<i64>> {
        let times: Vec<Option<i64>> = self.sql.keys_cancelled.bind(age).all(connection).await?;
        Ok(times.into_iter().flatten().collect())
    }

    /// A role without privileges on the marks has none, so each of its passes reads all old keys.
    pub(crate) async fn key_marks(
        &self,
        connection: &mut dyn Session,
        rule: &str,
    ) -> SqlResult<Vec<i64>> {
        unless_denied(self.sql.keys_marks_read.bind(rule).all(connection).await)
    }

    pub(crate) async fn add_key_marks(
        &self,
        connection: &mut dyn Session,
        rule: &str,
        times: &BTreeSet<i64>,
    ) -> SqlResult<()> {
        let times = Value::integers(times.iter().copied());
        let query = self.sql.keys_marks_add.bind(rule).bind(times);
        unless_denied(query.run(connection).await)
    }

    pub(crate) async fn remove_key_mark(
        &self,
        connection: &mut dyn Session,
        rule: &str,
        time: i64,
    ) -> SqlResult<()> {
        let query = self.sql.keys_marks_remove.bind(rule).bind(time);
        unless_denied(query.run(connection).await)
    }
}
