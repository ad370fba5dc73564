//! The columns of parked messages that each database converts in the same way.
//!
//! A new column of `outbox_parked_message` needs a migration, and a change in these places below `store/`:
//!
//! | to | Rust | SQL |
//! |---|---|---|
//! | park a delivered message | this file, `parking/requests.rs`, `<database>/parking.rs` | `<database>/sql/park_message.sql` |
//! | park an event of the relay | `parking/mod.rs` | `parking/sql/park_events.sql` |
//! | retry it | this file, `log/stored_message.rs` | `parking/sql/parked_take.sql` |
//! | show it | `parking/dead_letters.rs`, `parking/message.rs` | `parking/sql/parked_list.sql`, `parking/sql/parked_content.sql` |
//! | archive it in `outbox_discarded_archive` | | `upkeep/sql/retention_discarded.sql` |

use time::OffsetDateTime;

use super::requests::{
    DueEvent, MessageToPark, ParkedEvent, ParkedFailure, TakeResult, TakenMessage, own_lane,
};
use crate::domain::Shard;
use crate::error::error_text::Reason;
use crate::store::NO_QUEUE_KEY;
use crate::store::commit::write::headers_json;
use crate::store::driver::millis::from_millis;
use crate::store::driver::query::Query;
use crate::store::log::stored_message::{LogContent, StoredMessage};

/// The columns of a parked message that are converted.
pub(in crate::store) struct ParkedColumns<'a> {
    pub(in crate::store) lane: String,
    pub(in crate::store) queue_key: &'a str,
    pub(in crate::store) queue_rank: i64,
    /// What the lane waits for if this message is the first.
    pub(in crate::store) waits_for: &'static str,
    /// Empty for a message that waits for another program.
    pub(in crate::store) failed_release: Option<&'a str>,
    /// Truncated to microseconds, because PostgreSQL would round it.
    pub(in crate::store) occurred_at: OffsetDateTime,
    pub(in crate::store) occurred_nanos: i64,
    pub(in crate::store) headers: Option<String>,
}

impl<'a> ParkedColumns<'a> {
    pub(in crate::store) fn of(to_park: &MessageToPark<'a>) -> Self {
        let metadata = &to_park.message.metadata;
        let nanos = metadata.occurred_at.nanosecond();
        let (waits_for, failed_release) = match to_park.failure {
            Some(failure) => (failure.waits_for(), failure.failed_release.as_deref()),
            None if to_park.waits_for_program => ("program", Some("")),
            None => ("retry", None),
        };
        let position = to_park.position;
        Self {
            queue_key: position.map_or(NO_QUEUE_KEY, |one| &one.key),
            queue_rank: position.map_or(0, |one| one.rank),
            waits_for,
            failed_release,
            lane: match to_park
                .lane
                .or(position.and_then(|one| one.lane.as_deref()))
            {
                Some(lane) => lane.to_owned(),
                // Perhaps no program reads its version any more. Newer events of the aggregate must not wait for it.
                None if to_park.waits_for_program && metadata.republished_for().is_some() => {
                    own_lane(metadata.lane())
                }
                None => metadata.lane(),
            },
            occurred_at: metadata
                .occurred_at
                .replace_nanosecond(nanos / 1_000 * 1_000)
                .unwrap_or(metadata.occurred_at),
            occurred_nanos: nanos.into(),
            headers: headers_json(&metadata.headers),
        }
    }
}

/// For databases that insert the lane and the message separately.
#[cfg_attr(
    not(any(feature = "sqlx-sqlite", feature = "sqlx-mysql")),
    allow(dead_code)
)]
impl ParkedColumns<'_> {
    /// Binds the values of `park_lane.sql`.
    pub(in crate::store) fn bind_lane<'q>(
        &'q self,
        to_park: &MessageToPark<'q>,
        query: Query<'q>,
    ) -> Query<'q> {
        let metadata = &to_park.message.metadata;
        query
            .bind(to_park.consumer)
            .bind(&self.lane)
            .bind(to_park.failure.map(|failure| &*failure.cause))
            .bind(to_park.failure.and_then(ParkedFailure::delay))
            .bind(self.waits_for)
            .bind(&metadata.event_type)
            .bind(metadata.schema_version)
            .bind(self.failed_release)
            .bind(self.queue_key)
            .bind(self.queue_rank)
    }

    /// Binds the values of `park_message.sql`.
    pub(in crate::store) fn bind_message<'q>(
        &'q self,
        to_park: &MessageToPark<'q>,
        query: Query<'q>,
    ) -> Query<'q> {
        let metadata = &to_park.message.metadata;
        let aggregate = metadata.aggregate.as_ref();
        query
            .bind(to_park.consumer)
            .bind(&self.lane)
            .bind(to_park.idempotency_key)
            .bind(metadata.message_id.as_uuid())
            .bind(&metadata.event_type)
            .bind(metadata.schema_version)
            .bind(aggregate.map(|of| &*of.aggregate_type))
            .bind(aggregate.map(|of| &*of.aggregate_id))
            .bind(aggregate.map(|of| of.sequence))
            .bind(&metadata.correlation_id)
            .bind(&metadata.causation_id)
            .bind(&metadata.producer)
            .bind(self.occurred_at)
            .bind(self.occurred_nanos)
            .bind(&metadata.traceparent)
            .bind(&metadata.tracestate)
            .bind(&self.headers)
            .bind(&to_park.message.payload)
            .bind(to_park.reason.as_str())
    }
}

impl ParkedFailure {
    /// Binds the cause, the code and the replay.
    #[cfg(any(feature = "sqlx-sqlite", feature = "sqlx-mysql"))]
    pub(in crate::store) fn bind_attempt<'q>(&'q self, query: Query<'q>) -> Query<'q> {
        let query = query.bind(&self.cause).bind(self.code.as_str());
        query.bind(&self.replay_id)
    }
}

/// The first columns of a row of `parked_due_events.sql`. Those of the event follow.
pub(in crate::store) type DueColumns = (Option<i64>, Shard, String, Option<i64>, i64, Option<i64>);

/// Creates a due event.
pub(in crate::store) fn into_due(
    (log_id, shard, lane, parked_id, attempts, failing_for): DueColumns,
    read_content: impl FnOnce() -> LogContent,
) -> DueEvent {
    let ids = log_id.zip(parked_id);
    DueEvent {
        shard,
        lane,
        attempts: u32::try_from(attempts).unwrap_or_default(),
        failing_for: failing_for.map(from_millis).unwrap_or_default(),
        event: ids.map(|(id, parked_id)| ParkedEvent {
            id,
            parked_id,
            content: read_content(),
        }),
    }
}

/// The first columns of a row of `parked_take.sql`: id, attempts, how long the message has been failing, the fraction
/// of the second at which it occurred, the release that could not decode it, the id and the answer of its external
/// call, and whether it may reuse a key. Those of the message follow.
pub(in crate::store) type TakenColumns = (
    Option<i64>,
    i64,
    i64,
    Option<i64>,
    Option<String>,
    Option<i64>,
    Option<String>,
    (bool, bool),
);

/// Creates the result for a row of `parked_take.sql`.
pub(in crate::store) fn into_take_result(
    columns: TakenColumns,
    read_message: impl FnOnce() -> Result<StoredMessage, sqlx::Error>,
) -> Result<TakeResult, sqlx::Error> {
    let (id, attempts, failing_for, occurred_nanos, failed_release, call_id, answer, flags) =
        columns;
    let (may_reuse_key, was_postponed) = flags;
    let Some(id) = id else {
        return Ok(TakeResult::Empty);
    };
    let mut stored = read_message()?;
    let nanos = occurred_nanos.and_then(|nanos| u32::try_from(nanos).ok());
    stored.occurred_at = stored
        .occurred_at
        .replace_nanosecond(nanos.unwrap_or_default())
        .map_err(sqlx::Error::decode)?;
    let invalid = |reason: String| sqlx::Error::Decode(Reason(reason).into());
    let message = match stored.into_content() {
        LogContent::Message(message) => *message,
        LogContent::Unreadable(unreadable) => return Err(invalid(unreadable.reason)),
        LogContent::NotRead => return Err(invalid("the row was not read".to_owned())),
    };
    Ok(TakeResult::Message(Box::new(TakenMessage {
        id,
        attempts: u32::try_from(attempts).unwrap_or_default(),
        failing_for: from_millis(failing_for),
        failed_release,
        call_id,
        answer,
        may_reuse_key,
        was_postponed,
        message,
    })))
}
