//! The numbers of streams, and the lanes of their early messages.
//!
//! A retry locks its lane before the stream. So a transaction that has locked a stream never waits for a lane that is
//! due.

use time::OffsetDateTime;

use crate::store::driver::row::from_row;
use crate::store::{Session, SqlResult, Store};

/// The beginning of the lanes of early messages. No other lane begins with it.
const LANE_PREFIX: &str = "\u{1f}\u{1f}\u{1f}";
/// Between the stream and the number. The name of a stream has no control characters.
const SEPARATOR: &str = "\u{1f}";

/// A stream of a consumer.
#[derive(Debug, Clone, Copy)]
pub(crate) struct StreamKey<'a> {
    /// The stored name of the consumer.
    pub(crate) consumer: &'a str,
    pub(crate) stream: &'a str,
}

/// A message that wants to advance its stream.
#[derive(Debug, Clone, Copy)]
pub(crate) struct NumberedMessage<'a> {
    pub(crate) number: i64,
    /// The aggregate whose sequence the number is; empty for a number from the payload.
    pub(crate) aggregate: &'a str,
    pub(crate) occurred_at: OffsetDateTime,
    /// The number with which the stream must start.
    pub(crate) first: Option<i64>,
    /// Whether its number must directly follow that of the stream.
    pub(crate) must_be_next: bool,
}

/// A stream that has stored the number of a message.
#[derive(Debug, Clone, Copy)]
pub(crate) struct AdvancedStream {
    /// Whether early messages may be parked.
    pub(crate) has_early: bool,
    /// The time of the database.
    pub(crate) now: OffsetDateTime,
}

/// The last message of a stream. The migration describes the columns.
#[derive(Debug, Clone, Default)]
pub(crate) struct StreamRow {
    pub(crate) number: Option<i64>,
    pub(crate) aggregate: Option<String>,
    pub(crate) occurred_at: Option<OffsetDateTime>,
}

from_row!(StreamRow {
    number,
    aggregate,
    occurred_at
});

/// Selects streams for operators.
#[derive(Debug, Clone, Copy)]
pub(crate) struct StreamRequest<'a> {
    pub(crate) consumer: Option<&'a str>,
    pub(crate) stream: Option<&'a str>,
    pub(crate) only_waiting: bool,
    pub(crate) after: Option<StreamKey<'a>>,
    pub(crate) most: u32,
    /// Maximum number of parked messages to count for each stream.
    pub(crate) most_parked: u32,
}

/// A row of `sequence_list.sql`: consumer, stream, number, time of the last change, number of parked messages, and the
/// first of their lanes.
pub(crate) type ListedStream = (
    String,
    String,
    Option<i64>,
    OffsetDateTime,
    i64,
    Option<String>,
);

impl StreamKey<'_> {
    /// The lane in which a message with this number waits. The lanes of a stream sort like their numbers.
    pub(crate) fn lane(self, number: i64) -> String {
        lane_of(self.stream, number)
    }

    /// The number of a [`lane`](Self::lane).
    pub(crate) fn number_of(lane: &str) -> Option<i64> {
        let (_, offset) = lane.rsplit_once(SEPARATOR)?;
        i64::MIN.checked_add_unsigned(u64::from_str_radix(offset, 16).ok()?)
    }

    /// The lane of the next number, if this is a [`lane`](Self::lane) of a stream.
    pub(crate) fn lane_after(lane: &str) -> Option<String> {
        let (stream, _) = lane.strip_prefix(LANE_PREFIX)?.rsplit_once(SEPARATOR)?;
        Some(lane_of(stream, Self::number_of(lane)?.checked_add(1)?))
    }
}

fn lane_of(stream: &str, number: i64) -> String {
    let offset = number.abs_diff(i64::MIN);
    format!("{LANE_PREFIX}{stream}{SEPARATOR}{offset:016x}")
}

/// Streams.
impl Store {
    /// Locks a stream until the transaction ends, and stores the number if it is the turn of the message. Returns
    /// `None` if it is not.
    pub(crate) async fn advance_stream(
        &self,
        connection: &mut dyn Session,
        key: StreamKey<'_>,
        message: NumberedMessage<'_>,
    ) -> SqlResult<Option<AdvancedStream>> {
        let query = self
            .sql
            .sequence_advance
            .bind(key.consumer)
            .bind(key.stream)
            .bind(message.number)
            .bind(message.aggregate)
            .bind(message.occurred_at)
            .bind(message.first.is_none_or(|first| first == message.number))
            .bind(message.must_be_next);
        Ok(match query.optional(connection).await? {
            Some((true, has_early, now)) => Some(AdvancedStream { has_early, now }),
            _ => None,
        })
    }

    /// Reads a stream, and locks it until the transaction ends.
    pub(crate) async fn lock_stream(
        &self,
        connection: &mut dyn Session,
        key: StreamKey<'_>,
    ) -> SqlResult<Option<StreamRow>> {
        let query = self.sql.sequence_lock.bind(key.consumer).bind(key.stream);
        query.optional(connection).await
    }

    /// Locks a stream, and makes the messages before `number` wake their successors. Returns the stream's number.
    pub(crate) async fn expect_early(
        &self,
        connection: &mut dyn Session,
        key: StreamKey<'_>,
        number: i64,
    ) -> SqlResult<Option<i64>> {
        let query = self
            .sql
            .sequence_early
            .bind(key.consumer)
            .bind(key.stream)
            .bind(number);
        query.one(connection).await
    }

    /// Makes the messages due that are no longer early when the stream is at `number`. Returns whether there were any.
    ///
    /// Call it after the statement that has locked the stream. That one does not see the messages that were parked
    /// while it waited for the lock.
    pub(crate) async fn wake_stream(
        &self,
        connection: &mut dyn Session,
        key: StreamKey<'_>,
        number: i64,
    ) -> SqlResult<bool> {
        let (first, next) = (key.lane(i64::MIN), key.lane(number.saturating_add(1)));
        let query = self
            .sql
            .sequence_wake
            .bind(key.consumer)
            .bind(&first)
            .bind(&next);
        Ok(query.count_changes(connection).await? > 0)
    }

    /// Counts the messages that came early: those up to `number`, those with the next one, and later ones.
    pub(crate) async fn count_early(
        &self,
        connection: &mut dyn Session,
        key: StreamKey<'_>,
        number: i64,
    ) -> SqlResult<(i64, i64, i64)> {
        let numbers = [i64::MIN, number, number.saturating_add(1), i64::MAX];
        let [first, own, next, last] = numbers.map(|n| key.lane(n));
        let query = self.sql.sequence_parked.bind(key.consumer);
        query
            .bind(&first)
            .bind(&own)
            .bind(&next)
            .bind(&last)
            .one(connection)
            .await
    }

    /// Sets the number of a stream, and forgets its aggregate.
    pub(crate) async fn set_stream(
        &self,
        connection: &mut dyn Session,
        key: StreamKey<'_>,
        number: i64,
    ) -> SqlResult<()> {
        let query = self
            .sql
            .sequence_set
            .bind(key.consumer)
            .bind(key.stream)
            .bind(number);
        query.run(connection).await
    }

    pub(crate) async fn list_streams(
        &self,
        connection: &mut dyn Session,
        request: StreamRequest<'_>,
    ) -> SqlResult<Vec<ListedStream>> {
        let query = self
            .sql
            .sequence_list
            .bind(request.consumer)
            .bind(request.stream)
            .bind(request.only_waiting)
            .bind(request.after.map_or("", |after| after.consumer))
            .bind(request.after.map_or("", |after| after.stream))
            .bind(request.most)
            .bind(request.most_parked)
            .bind(LANE_PREFIX)
            .bind(SEPARATOR);
        query.uncached().all(connection).await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lanes_sort_like_their_numbers() {
        let key = StreamKey {
            consumer: "ledger",
            stream: "a",
        };
        let mut rng = fastrand::Rng::with_seed(1);
        let mut numbers = vec![i64::MIN, -1, 0, 9, 10, 15, 16, i64::MAX];
        numbers.extend((0..1_000).map(|_| rng.i64(..) >> rng.u32(..64)));
        numbers.sort_unstable();
        let lanes: Vec<_> = numbers.iter().map(|&number| key.lane(number)).collect();
        assert!(lanes.is_sorted());
        let read = lanes.iter().map(|lane| StreamKey::number_of(lane));
        assert!(read.eq(numbers.into_iter().map(Some)));
        assert_eq!(StreamKey::lane_after(&key.lane(-1)), Some(key.lane(0)));
        assert_eq!(StreamKey::lane_after(&key.lane(i64::MAX)), None);
        assert_eq!(StreamKey::lane_after("Order\u{1f}17"), None);
    }
}
