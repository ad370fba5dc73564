//! The positions of single consumers, while some of a group have a backlog.
//!
//! A partition stores one position for the group, which retention and the relay rely on. It must stay with
//! the slowest consumer. If that were all, each restart would repeat the whole backlog for the consumers that have passed it.
//! So the column `ahead` has their positions as JSON. `database_broker/separation.rs` decides who is behind.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::store::driver::query::queries;
use crate::store::driver::row::{FromRow, RowReader};
use crate::store::{Anchor, Session, SqlResult, Store, Value};

/// Maximum number of rows in which unread events are counted.
pub(crate) const MAX_COUNTED_EVENTS: i64 = 100_000;

/// The bytes that the consumers can take in the column, which has 8,000 on MySQL.
const MAX_BYTES: usize = 7_800;
/// The bytes of a consumer's position and cohort, with the punctuation.
const BYTES_BESIDE_NAME: usize = 28;

/// The stored names of consumers that are behind, and share a reader.
pub(crate) type Cohort = BTreeSet<String>;

/// How far the consumers of a group have handled a partition. The stored position is the lowest of these, so ignoring them
/// repeats events, and skips none.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Ahead {
    /// Whatever moves a position back raises the epoch. So do takeovers by releases that don't know this column.
    pub(crate) epoch: i64,
    /// The highest row that a consumer has read: the fields of an [`Anchor`].
    anchor: (i64, i64, Option<Uuid>),
    /// The position of the consumers that read together.
    pub(crate) front: i64,
    /// The consumers that have left the front, by their stored names. They can pass it.
    pub(crate) behind: BTreeMap<String, i64>,
    /// The number of each one's cohort, in the order of `behind`. Versions before 0.1.25 leave it out, and each consumer
    /// is then alone.
    #[serde(default)]
    cohorts: Vec<usize>,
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

    pub(crate) fn cohorts(&self) -> Vec<Cohort> {
        let mut all = BTreeMap::<_, Cohort>::new();
        for (index, consumer) in self.behind.keys().enumerate() {
            let number = self.cohorts.get(index).copied().unwrap_or(index);
            all.entry(number).or_default().insert(consumer.clone());
        }
        all.into_values().collect()
    }

    /// Makes consumers of the front or of one cohort a new cohort, as far as the column has room. Returns it, unless it
    /// is empty.
    pub(crate) fn separate(&mut self, mut leaving: Cohort) -> Option<Cohort> {
        let size = |consumer: &String| consumer.len() + BYTES_BESIDE_NAME;
        let mut bytes: usize = self.behind.keys().map(size).sum();
        leaving.retain(|consumer| {
            self.behind.contains_key(consumer) || {
                bytes += size(consumer);
                bytes <= MAX_BYTES
            }
        });
        leaving.first()?;
        let mut cohorts = self.cohorts();
        for consumer in &leaving {
            self.behind.entry(consumer.clone()).or_insert(self.front);
        }
        cohorts.push(leaving);
        self.number(&cohorts);
        cohorts.pop()
    }

    /// If the front has reached `target`, lets it take back the consumers that have reached it too. Returns them, if
    /// there are any. The front continues at the lowest of their positions.
    pub(crate) fn rejoin(&mut self, target: i64) -> Option<Cohort> {
        let (cohorts, front) = (self.cohorts(), self.front);
        let back = self
            .behind
            .extract_if(.., |_, own| front.min(*own) >= target);
        let (back, positions): (Cohort, Vec<_>) = back.unzip();
        self.front = front.min(positions.into_iter().min()?);
        self.number(&cohorts);
        Some(back)
    }

    /// Stores for each consumer the last of these cohorts that has it.
    fn number(&mut self, cohorts: &[Cohort]) {
        let number = |consumer| cohorts.iter().rposition(|one| one.contains(consumer));
        self.cohorts = self.behind.keys().filter_map(number).collect();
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
}

impl FromRow for PartitionPositions {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self> {
        let (partition, epoch, position, text): (_, _, _, String) = row.read()?;
        let stored = serde_json::from_str::<Ahead>(&text).ok();
        let counts = |one: &Ahead| one.epoch == epoch && one.is_apart() && one.lowest() == position;
        Ok(Self {
            partition,
            ahead: (stored.filter(counts)).unwrap_or_else(|| Ahead::together(epoch, position)),
        })
    }
}

/// The unread events in a part of the outbox. One statement counts them for any number of consumers.
pub(crate) struct UnreadEvents(Vec<UnreadRow>);

/// A row of `subscription_above.sql`.
type UnreadRow = (Option<i64>, Option<i64>, Option<String>, i64, i64);

impl UnreadEvents {
    /// The number of events of these types above one of the positions for each partition.
    pub(crate) fn above(&self, positions: &[(i16, i64)], event_types: &[&str]) -> u64 {
        let counts = |(partition, position, event_type, ..): &&UnreadRow| {
            let is_own =
                |own: &(i16, i64)| (Some(own.0.into()), Some(own.1)) == (*partition, *position);
            // The partition of a row without a shard is unknown.
            (partition.is_none() || positions.iter().any(is_own))
                && event_type
                    .as_deref()
                    .is_some_and(|one| event_types.contains(&one))
        };
        let rows = self.0.iter().filter(counts);
        rows.map(|row| row.3.unsigned_abs()).sum()
    }

    /// The last id that was counted, if there can be more rows.
    pub(crate) fn cut_at(&self) -> Option<i64> {
        let is_cut = self.0.iter().map(|row| row.3).sum::<i64>() >= MAX_COUNTED_EVENTS;
        self.0.iter().map(|row| row.4).max().filter(|_| is_cut)
    }
}

/// These need the migration of the subscriptions.
impl Store {
    queries! {
        /// Empty if the group does not read the outbox.
        pub(crate) fn consumer_positions(group: &str) -> Vec<PartitionPositions> = subscription_positions.all;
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
        let query = self.sql.subscription_ahead.bind(group).bind(rows);
        query.run(connection).await
    }

    /// Reads up to [`MAX_COUNTED_EVENTS`] rows above the lowest of these positions, each of which has its partition.
    pub(crate) async fn unread_events(
        &self,
        connection: &mut dyn Session,
        positions: &BTreeSet<(i16, i64)>,
    ) -> SqlResult<UnreadEvents> {
        let lowest = positions.iter().map(|one| one.1).min().unwrap_or(i64::MAX);
        let partitions = Value::integers(positions.iter().map(|one| i64::from(one.0)));
        let positions = Value::integers(positions.iter().map(|one| one.1));
        let rows = Value::Rows(vec![("partition", partitions), ("position", positions)]);
        let query = self.sql.subscription_above.bind(lowest);
        let query = query.bind(MAX_COUNTED_EVENTS).bind(rows);
        query.all(connection).await.map(UnreadEvents)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn cohort(names: &str) -> Cohort {
        names.split(' ').map(str::to_owned).collect()
    }

    #[test]
    fn cohorts_leave_divide_and_return() {
        let mut ahead = Ahead::together(1, 10);
        assert_eq!(ahead.separate(Cohort::new()), None);
        ahead.separate(cohort("b c d")).unwrap();
        ahead.front = 20;
        ahead.separate(cohort("a")).unwrap();
        ahead.separate(cohort("c")).unwrap();
        assert_eq!(ahead.cohorts(), ["b d", "a", "c"].map(cohort));
        assert_eq!(Vec::from_iter(ahead.positions()), [20, 10, 10, 10, 20]);

        ahead.front = 30;
        assert_eq!(ahead.rejoin(21), None);
        assert_eq!(ahead.rejoin(15), Some(cohort("a")));
        assert_eq!(ahead.cohorts(), ["b d", "c"].map(cohort));
        assert_eq!(ahead.front, 20);
    }

    #[test]
    fn each_consumer_of_an_older_release_is_alone() {
        let text = r#"{"epoch":1,"anchor":[9,9,null],"front":9,"behind":{"a":3,"b":3}}"#;
        let ahead: Ahead = serde_json::from_str(text).unwrap();
        assert_eq!(ahead.cohorts(), ["a", "b"].map(cohort));
    }

    #[test]
    fn the_positions_fit_into_their_column() {
        let mut ahead = Ahead::together(i64::MAX, i64::MAX);
        ahead.anchor = (i64::MAX, i64::MAX, Some(Uuid::max()));
        for number in 0..400 {
            ahead.separate([format!("consumer.number.{number:04}")].into());
        }
        assert_eq!(ahead.behind.len(), 162);
        assert!(serde_json::to_string(&ahead).unwrap().len() <= 8_000);
    }
}
