//! The positions of single consumers, while one of a group has a backlog. See `docs/decisions/backlogs.md`.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::store::driver::row::{FromRow, RowReader};
use crate::store::{Anchor, Session, SqlResult, Store, Value};

/// Maximum number of rows in which unread events are counted.
pub(crate) const MAX_COUNTED_EVENTS: i64 = 100_000;

/// How far the consumers of a group have handled a partition. The stored position is the lowest of these, so ignoring them
/// repeats events, and skips none.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Ahead {
    /// Whatever moves a position back raises the epoch. So do the claims of releases that don't know this column.
    pub(crate) epoch: i64,
    /// The highest row that a consumer has read: the fields of an [`Anchor`].
    anchor: (i64, i64, Option<Uuid>),
    /// The position of the consumers that read together.
    pub(crate) front: i64,
    /// The consumers that read on their own, by their stored names. They can pass the front.
    pub(crate) behind: BTreeMap<String, i64>,
}

impl Ahead {
    /// All consumers read together.
    pub(crate) fn together(epoch: i64, position: i64) -> Self {
        Self {
            epoch,
            front: position,
            ..Self::default()
        }
    }

    pub(crate) fn is_apart(&self) -> bool {
        !self.behind.is_empty()
    }

    pub(crate) fn position_of(&self, consumer: &str) -> i64 {
        self.behind.get(consumer).copied().unwrap_or(self.front)
    }

    pub(crate) fn positions(&self) -> impl Iterator<Item = i64> {
        self.behind.values().copied().chain([self.front])
    }

    /// The position of the group.
    pub(crate) fn lowest(&self) -> i64 {
        self.positions().fold(self.front, i64::min)
    }

    pub(crate) const fn anchor(&self) -> Anchor {
        let (up_to, id, message_id) = self.anchor;
        Anchor {
            up_to,
            id,
            message_id,
        }
    }

    pub(crate) const fn raise_anchor(&mut self, anchor: Anchor) {
        if anchor.up_to > self.anchor.0 {
            self.anchor = (anchor.up_to, anchor.id, anchor.message_id);
        }
    }
}

/// A row of `subscription_positions.sql`.
#[derive(Debug, Clone)]
pub(crate) struct PartitionPositions {
    pub(crate) partition: i16,
    pub(crate) ahead: Ahead,
    /// Whether the table has the column.
    pub(crate) can_separate: bool,
}

impl FromRow for PartitionPositions {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self> {
        let (partition, epoch, position, text): (_, _, _, Option<String>) = row.read()?;
        let stored = text.as_deref().map(serde_json::from_str::<Ahead>);
        let counts = |one: &Ahead| one.epoch == epoch && one.is_apart() && one.lowest() == position;
        Ok(Self {
            partition,
            ahead: (stored.and_then(Result::ok).filter(counts))
                .unwrap_or_else(|| Ahead::together(epoch, position)),
            can_separate: text.is_some(),
        })
    }
}

/// These need the migration of the subscriptions.
impl Store {
    /// Empty if the group does not read the outbox.
    pub(crate) async fn consumer_positions(
        &self,
        connection: &mut dyn Session,
        group: &str,
    ) -> SqlResult<Vec<PartitionPositions>> {
        let query = self.sql.subscription_positions.query();
        query.bind(group).all(connection).await
    }

    /// The transaction must have locked these partitions. Without any, it runs no statement.
    pub(crate) async fn store_ahead(
        &self,
        connection: &mut dyn Session,
        group: &str,
        all: &[(i16, &Ahead)],
    ) -> SqlResult<()> {
        if all.is_empty() {
            return Ok(());
        }
        let texts = all.iter().map(|(_, ahead)| serde_json::to_string(ahead));
        let texts: Result<Vec<_>, _> = texts.collect();
        let texts = texts.map_err(|error| sqlx::Error::Encode(error.into()))?;
        let partitions = Value::integers(all.iter().map(|one| i64::from(one.0)));
        let rows = Value::Rows(vec![
            ("partition", partitions),
            ("ahead", texts.as_slice().into()),
        ]);
        let query = self.sql.subscription_ahead.query();
        query.bind(group).bind(rows).run(connection).await
    }

    /// Counts the events of these types above the positions of partitions, among [`MAX_COUNTED_EVENTS`] rows. Also returns
    /// whether there can be more rows.
    pub(crate) async fn count_above(
        &self,
        connection: &mut dyn Session,
        positions: &[(i16, i64)],
        event_types: &[&str],
    ) -> SqlResult<(u64, bool)> {
        let lowest = positions.iter().map(|one| one.1).min().unwrap_or(i64::MAX);
        let partitions = Value::integers(positions.iter().map(|one| i64::from(one.0)));
        let positions = Value::integers(positions.iter().map(|one| one.1));
        let rows = Value::Rows(vec![("partition", partitions), ("position", positions)]);
        let query = self.sql.subscription_above.query().bind(event_types);
        let query = query.bind(lowest).bind(MAX_COUNTED_EVENTS).bind(rows);
        let (events, checked): (i64, i64) = query.one(connection).await?;
        Ok((events.unsigned_abs(), checked >= MAX_COUNTED_EVENTS))
    }
}
