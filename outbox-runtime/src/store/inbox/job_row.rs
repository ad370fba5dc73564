//! What is stored about a job. `store/parking/condition.rs` decides what it means.

use std::time::Duration;

use time::OffsetDateTime;

use crate::store::driver::row::{FromRow, RowReader};
use crate::store::{ParkReason, SqlResult};

/// A row of `job_states.sql`.
pub(crate) struct JobRow {
    /// `None` unless the job was cancelled.
    pub(crate) has_begun: Option<bool>,
    /// Whether a final failure has finished it.
    pub(crate) is_final: bool,
    /// Whether the inbox has its key.
    pub(crate) has_key: bool,
    /// Whether another message owns its key. The other facts are then those of that message.
    pub(crate) is_duplicate: bool,
    /// Whether the service has registered consumers, and that of the job is unknown, ended or moved.
    pub(crate) is_absent: bool,
    /// Whether a handler has computed the key of its parked message.
    pub(crate) has_parked_key: bool,
    pub(crate) is_discarded: bool,
    /// Whether its lane has an earlier message.
    pub(crate) is_behind: bool,
    /// The number of its last failed attempt.
    pub(crate) attempts: i64,
    pub(crate) last_error: Option<String>,
    pub(crate) park_reason: Option<ParkReason>,
    pub(crate) call_id: Option<i64>,
    pub(crate) lane: LaneFacts,
    pub(crate) run: RunFacts,
    /// Whether an instance with the role for its message has a valid lease.
    pub(crate) has_worker: bool,
    pub(crate) may_have_open_circuit: bool,
    /// Whether other jobs of its consumer run, or its queue key has just reached its limit.
    pub(crate) is_consumer_busy: bool,
    /// It comes from the list of consumers.
    pub(crate) is_paused: bool,
    /// The time until its event is due. `None` unless the caller has found the event in the outbox.
    pub(crate) due_in: Option<Duration>,
}

/// The lane in which a job is parked.
pub(crate) struct LaneFacts {
    pub(crate) exists: bool,
    pub(crate) is_dead: bool,
    pub(crate) needs_program: bool,
    /// The failed attempts of its first message since that was parked or requeued.
    pub(crate) attempts: i64,
    /// Whether it is due in more than a minute.
    pub(crate) is_due_later: bool,
    /// Whether it has been due for more than a minute.
    pub(crate) is_overdue: bool,
    pub(crate) waits_for_rate: bool,
    pub(crate) queue_key: Option<String>,
}

/// The call and the handler of the first job of the lane, or of the job itself if it is not parked.
pub(crate) struct RunFacts {
    /// Whether the call has a valid claim.
    pub(crate) is_claimed: bool,
    /// Whether that claim is in its first or last 30 seconds. A renewed one always is.
    pub(crate) is_claim_recent: bool,
    /// Whether a claim has ended, and its instance has stored no result.
    pub(crate) is_abandoned: bool,
    /// Whether the call may have been sent, and has no answer.
    pub(crate) is_unanswered: bool,
    pub(crate) is_answered: bool,
    /// Whether an instance reports the handler.
    pub(crate) is_in_handler: bool,
    /// The start of the call or the handler that an instance reports.
    pub(crate) since: Option<OffsetDateTime>,
}

/// Reads a condition, which is NULL if a joined row is missing.
fn flag(row: &mut RowReader<'_>) -> SqlResult<bool> {
    Ok(row.read::<Option<bool>>()? == Some(true))
}

impl FromRow for JobRow {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self> {
        Ok(Self {
            has_begun: row.read()?,
            is_final: flag(row)?,
            has_key: flag(row)?,
            is_duplicate: flag(row)?,
            is_absent: flag(row)?,
            has_parked_key: flag(row)?,
            is_discarded: flag(row)?,
            is_behind: flag(row)?,
            attempts: row.read()?,
            last_error: row.read()?,
            park_reason: row.read_lossy()?.as_deref().and_then(ParkReason::parse),
            call_id: row.read()?,
            lane: LaneFacts {
                exists: flag(row)?,
                is_dead: flag(row)?,
                needs_program: flag(row)?,
                attempts: row.read()?,
                is_due_later: flag(row)?,
                is_overdue: flag(row)?,
                waits_for_rate: flag(row)?,
                queue_key: row.read()?,
            },
            run: RunFacts {
                is_claimed: flag(row)?,
                is_claim_recent: flag(row)?,
                is_abandoned: flag(row)?,
                is_unanswered: flag(row)?,
                is_answered: flag(row)?,
                is_in_handler: flag(row)?,
                since: row.read()?,
            },
            has_worker: flag(row)?,
            may_have_open_circuit: flag(row)?,
            is_consumer_busy: flag(row)?,
            is_paused: false,
            due_in: None,
        })
    }
}
