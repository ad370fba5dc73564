//! What operators see of sagas. [`Sagas`](super::Sagas) has an example.

use std::fmt;

use serde::Serialize;
use time::OffsetDateTime;

use crate::domain::MessageId;
use crate::saga::messages::TIMEOUT_EVENT;
use crate::store::{HistoryRow, ParkedMessage, SagaRow, SagaStatus, StoredTimeout, time_of_millis};

/// A saga without its state.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct SagaSummary {
    /// The `consumer` name of the saga.
    pub saga: String,
    /// The id as text.
    pub id: String,
    /// Whether it runs or has ended.
    pub status: SagaStatus,
    /// Whether it runs longer than its `overdue_after`.
    pub is_overdue: bool,
    /// The correlation id of the event that started it; empty before the start.
    pub correlation_id: String,
    /// When it started. Before the start: when its first message arrived.
    #[serde(with = "time::serde::rfc3339")]
    pub started_at: OffsetDateTime,
    /// When it ended.
    #[serde(with = "time::serde::rfc3339::option")]
    pub ended_at: Option<OffsetDateTime>,
    /// The version of its state; 0 before the start.
    pub state_version: u32,
    /// The timeouts that were neither handled nor cancelled.
    pub timeouts: Vec<ScheduledTimeout>,
    /// The event types that a compensation would raise, in that order.
    pub compensations: Vec<String>,
    /// Whether it has passed its [pivot](crate::saga::SagaContext::pivot), so that operators can't compensate it.
    pub is_past_pivot: bool,
}

/// A timeout of a saga.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct ScheduledTimeout {
    /// The name of its method.
    pub name: String,
    /// When it is due.
    #[serde(with = "time::serde::rfc3339")]
    pub due_at: OffsetDateTime,
    /// Whether it was due and has become a parked message. If that was discarded, only an operator fires it again.
    pub has_fired: bool,
}

/// A saga with its state and history.
#[derive(Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct SagaDetails {
    /// Status, times and timeouts.
    #[serde(flatten)]
    pub summary: SagaSummary,
    /// The state as JSON. Treat it like a payload.
    pub state: String,
    /// The last 1,000 steps and operators' actions, the oldest first. Retention removes steps with their inbox rows.
    pub history: Vec<HistoryEntry>,
    /// Its events that have not had their effect, such as a compensation that is a dead letter. See
    /// [`Operations::parked_saga_events`](crate::operations::Operations::parked_saga_events).
    pub parked_events: Vec<ParkedMessage>,
}

/// Leaves out the state.
impl fmt::Debug for SagaDetails {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SagaDetails")
            .field("summary", &self.summary)
            .field("history", &self.history)
            .field("parked_events", &self.parked_events)
            .finish_non_exhaustive()
    }
}

/// A step of a saga, or an operator's action.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct HistoryEntry {
    /// When it began.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// The causation id of the events that it raised: the id of the message, or of the operator's run.
    pub id: MessageId,
    /// What caused it.
    #[serde(flatten)]
    pub input: SagaInput,
}

/// The cause of a change of a saga.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum SagaInput {
    /// An event of this type.
    Event(String),
    /// The timeout with this name.
    Timeout(String),
    /// An operator.
    Operator {
        /// `complete`, `compensate` or `fire_timeout`.
        action: String,
        /// The operator's name.
        name: String,
        /// The operator's reason.
        reason: String,
    },
}

impl fmt::Display for SagaInput {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Event(event_type) => f.write_str(event_type),
            Self::Timeout(name) => write!(f, "timeout {name}"),
            Self::Operator {
                action,
                name,
                reason,
            } => write!(f, "{action} by {name}: {reason}"),
        }
    }
}

/// What an operator's action did or would do.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct SagaReport {
    /// The saga after the change.
    pub saga: SagaSummary,
    /// The types of the raised events. The method of a timeout runs later, so its events are missing.
    pub raised: Vec<String>,
    /// The types of the compensations that are skipped, because their business keys exist.
    pub skipped: Vec<String>,
    /// The raised types whose handlers in this service have all ended, for example after a rename.
    pub unhandled: Vec<String>,
}

impl SagaSummary {
    pub(super) fn new(row: &SagaRow) -> Self {
        let timeout = |timeout: &StoredTimeout| ScheduledTimeout {
            name: timeout.name.clone(),
            has_fired: timeout.message.is_some(),
            due_at: time_of_millis(row.started_at.saturating_add(timeout.after)),
        };
        let undos = row.progress.undos.iter().rev();
        Self {
            saga: row.saga.clone(),
            id: row.id.clone(),
            status: row.status,
            is_overdue: row.overdue_at.is_some_and(|at| at <= row.now),
            correlation_id: row.progress.correlation_id.clone(),
            started_at: time_of_millis(row.started_at),
            ended_at: row.ended_at.map(time_of_millis),
            state_version: row.state_version,
            timeouts: row.progress.timeouts.iter().map(timeout).collect(),
            compensations: undos.map(|undo| undo.event_type.to_string()).collect(),
            is_past_pivot: row.progress.is_past_pivot,
        }
    }
}

impl HistoryEntry {
    pub(super) fn new((at, id, kind, detail, operator): HistoryRow) -> Self {
        let input = match operator {
            Some(name) => SagaInput::Operator {
                action: kind,
                name,
                reason: detail,
            },
            None if kind == TIMEOUT_EVENT => {
                SagaInput::Timeout(detail.rsplit(':').next().unwrap_or_default().to_owned())
            }
            None => SagaInput::Event(kind),
        };
        Self {
            at: time_of_millis(at),
            id: MessageId::from_uuid(id),
            input,
        }
    }
}
