use std::time::Duration;

use time::OffsetDateTime;

use crate::domain::MessageId;
use crate::operator::operations::OperationError;
use crate::store::{CauseId, Criteria, ParkedState, RELAY};

/// Limits ages, so that databases can subtract them from the current time.
const MAX_AGE: Duration = Duration::from_hours(1_000 * 366 * 24);

/// Selects parked messages. Default: all dead ones.
///
/// A message must match all conditions. Names and ids are compared exactly, and `%` and `_` are not wildcards.
///
/// ```
/// use std::time::Duration;
/// use outbox_runtime::dead_letters::{ParkedFilter, ParkedState};
///
/// let stuck_payments = ParkedFilter::new()
///     .consumer("payments.charge")
///     .states([ParkedState::Dead, ParkedState::Retrying])
///     .older_than(Duration::from_secs(3600))
///     .cause("connection refused");
/// # let _ = stuck_payments;
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
#[must_use]
pub struct ParkedFilter {
    pub(crate) criteria: Criteria,
    pub(super) tenant: Option<String>,
    pub(super) is_bounded: bool,
}

impl Default for ParkedFilter {
    fn default() -> Self {
        Self::new()
    }
}

impl ParkedFilter {
    /// Selects all dead letters.
    pub fn new() -> Self {
        Self {
            criteria: Criteria {
                states: vec![ParkedState::Dead],
                ..Criteria::default()
            },
            tenant: None,
            is_bounded: false,
        }
    }

    /// Messages in one of these states. Default: dead.
    pub fn states(mut self, states: impl IntoIterator<Item = ParkedState>) -> Self {
        self.criteria.states = states.into_iter().collect();
        self
    }

    /// All parked messages: dead, retrying and waiting.
    pub fn parked(self) -> Self {
        self.states([
            ParkedState::Dead,
            ParkedState::Retrying,
            ParkedState::Waiting,
        ])
    }

    /// Messages with this event type.
    pub fn event_type(mut self, name: impl Into<String>) -> Self {
        self.criteria.event_type = Some(name.into());
        self
    }

    /// Messages of aggregates of this type.
    pub fn aggregate_type(mut self, aggregate_type: impl Into<String>) -> Self {
        self.criteria.aggregate_type = Some(aggregate_type.into());
        self
    }

    /// Messages of aggregates with this id.
    pub fn aggregate_id(mut self, aggregate_id: impl Into<String>) -> Self {
        self.criteria.aggregate_id = Some(aggregate_id.into());
        self
    }

    /// Messages that this consumer could not handle. An empty name selects events without a handler.
    pub fn consumer(mut self, name: impl Into<String>) -> Self {
        self.criteria.consumer = Some(name.into());
        self
    }

    /// Events that the relay could not publish.
    pub fn relay(self) -> Self {
        self.consumer(RELAY)
    }

    /// Messages of this [tenant](super::ParkedMessage::tenant). In a service without tenants, the filter fails with
    /// [`OperationError::Invalid`].
    pub fn tenant(mut self, tenant: impl Into<String>) -> Self {
        self.tenant = Some(tenant.into());
        self
    }

    /// Messages with this correlation id.
    pub fn correlation_id(mut self, id: impl Into<String>) -> Self {
        self.criteria.correlation_id = Some(id.into());
        self
    }

    /// The message with this id. It can be parked for the relay and for several consumers.
    pub fn message_id(mut self, id: MessageId) -> Self {
        self.criteria.message_id = Some(id);
        self
    }

    /// Messages that were parked at least `age` ago, by the database's clock.
    pub fn older_than(mut self, age: Duration) -> Self {
        self.criteria.older_than = Some(age.min(MAX_AGE));
        self
    }

    /// Messages that were parked at most `age` ago, by the database's clock.
    pub fn newer_than(mut self, age: Duration) -> Self {
        self.criteria.newer_than = Some(age.min(MAX_AGE));
        self
    }

    /// Messages whose last error contains this text, in any letter case. SQLite ignores only the case of ASCII letters.
    pub fn cause(mut self, text: impl Into<String>) -> Self {
        self.criteria.cause = Some(text.into());
        self
    }

    /// Messages whose last error has this fingerprint, see [`Cause::id`](super::Cause::id).
    pub fn cause_id(mut self, id: CauseId) -> Self {
        self.criteria.cause_id = Some(id);
        self
    }

    /// Leaves out messages that were parked or became dead after the [time of a preview](super::Preview::as_of).
    pub const fn as_of(mut self, time: OffsetDateTime) -> Self {
        self.criteria.as_of = Some(time);
        self
    }

    /// Limits the work of a page, a preview and a dry run, for a tool that must answer quickly. Default: no limit.
    ///
    /// A search reads at most 100,000 messages for a condition without an index, and checks at most 10,000 for the other
    /// conditions. A dry run ends after 1,000 messages. A result that ended early has `is_partial`. Counts, requeues and
    /// discards cover all messages.
    pub fn bounded(mut self) -> Self {
        self.is_bounded = true;
        self
    }

    pub(super) fn check(&self) -> Result<(), OperationError> {
        let criteria = &self.criteria;
        let texts = [
            ("event_type", &criteria.event_type),
            ("aggregate_type", &criteria.aggregate_type),
            ("aggregate_id", &criteria.aggregate_id),
            ("consumer", &criteria.consumer),
            ("correlation_id", &criteria.correlation_id),
            ("cause", &criteria.cause),
            ("tenant", &self.tenant),
        ];
        for (parameter, text) in texts {
            if text.as_ref().is_some_and(|text| text.contains('\0')) {
                return Err(OperationError::Invalid(format!(
                    "the filter's `{parameter}` contains a NUL character; remove it"
                )));
            }
        }
        Ok(())
    }
}
