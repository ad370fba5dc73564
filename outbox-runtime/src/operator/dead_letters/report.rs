use std::fmt;
use std::mem::discriminant;

use serde::Serialize;

use super::next_step::NextStep;
use crate::domain::MessageId;
use crate::store::{JobCondition, OperatorAction, ParkedId, ParkedMessage, ParkedState};

/// The report of one chunk, which is one transaction.
///
/// [`Run`](super::Run) has an example.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct ChunkReport {
    /// Requeue or discard.
    pub action: OperatorAction,
    /// Whether this is a dry run.
    pub dry_run: bool,
    /// The result for each message, ordered by id.
    pub outcomes: Vec<Outcome>,
    /// The totals of the run so far.
    pub so_far: Totals,
}

/// The result for one message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Outcome {
    /// The message's id among the parked messages.
    pub id: ParkedId,
    /// The message before the change; `None` if the id is unknown.
    pub message: Option<Target>,
    /// Why nothing was done; `None` if the message was requeued or discarded.
    pub refusal: Option<Refusal>,
}

impl Outcome {
    /// Whether the message was requeued or discarded, or would be in a dry run.
    pub fn is_done(&self) -> bool {
        self.refusal.is_none()
    }
}

/// A message before it was requeued or discarded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Target {
    /// The message id.
    pub message_id: MessageId,
    /// The event type.
    pub event_type: String,
    /// The aggregate type.
    pub aggregate_type: Option<String>,
    /// The aggregate id.
    pub aggregate_id: Option<String>,
    /// The aggregate's version after the change.
    pub sequence: Option<i64>,
    /// The consumer that could not handle it; `None` if the relay could not publish it.
    pub consumer: Option<String>,
    /// The state.
    pub state: ParkedState,
    /// What its job does, or why it waits. An earlier chunk of a real run can have changed that.
    pub condition: JobCondition,
    /// If it is dead or retrying, how many messages wait behind it. At most 10,000 are counted.
    pub behind: u64,
    /// The first 20 of these messages.
    pub first_behind: Vec<ParkedId>,
    /// If it is dead or retrying, what an operator should do about it.
    #[serde(skip)]
    pub next_step: NextStep,
}

impl Target {
    pub(super) fn new(message: ParkedMessage, first_behind: Vec<ParkedId>) -> Self {
        // A waiting message may have become the first of its lane by an earlier chunk of this run, but not in a
        // dry run, and both have to report the same.
        let is_blocking = message.state != ParkedState::Waiting;
        Self {
            next_step: match is_blocking {
                true => message.next_step(),
                false => NextStep::Nothing,
            },
            message_id: message.message_id,
            event_type: message.event_type,
            aggregate_type: message.aggregate_type,
            aggregate_id: message.aggregate_id,
            sequence: message.sequence,
            consumer: message.consumer,
            state: message.state,
            condition: message.condition,
            behind: if is_blocking { message.behind } else { 0 },
            first_behind,
        }
    }
}

/// Why a message was not requeued or discarded.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, thiserror::Error)]
#[serde(tag = "reason", rename_all = "snake_case")]
#[non_exhaustive]
pub enum Refusal {
    /// The id is unknown. The message may have been published or handled.
    #[error("there is no parked message with this id; it may have been published or handled")]
    NotFound,
    /// It was discarded before.
    #[error("it was discarded before")]
    AlreadyDiscarded,
    /// It is the first of its lane and has not failed, so it is tried next without a requeue.
    #[error("it has not failed since it was parked or requeued; it is tried without a requeue")]
    NotFailed,
    /// It waits for another message of its lane.
    #[error("it waits behind message {head}; repair that one first")]
    Behind {
        /// The first message of its lane.
        head: ParkedId,
    },
    /// A consumer is handling a message of its lane or making its external call, or another operator is changing one.
    #[error(
        "its lane is in use by another operator, or by a handler or a call that can't be stopped; try again after its end"
    )]
    Locked,
    /// The stored position of its shard has not passed it yet. If it were discarded and the relay crashed, it would
    /// be published.
    #[error(
        "the stored position of its shard has not passed it yet; try again when earlier events of its shard are \
         published and no transaction stays open"
    )]
    NotSettled,
    /// It was no valid event when it arrived, so it has neither the event's id nor its payload.
    #[error("it is not a valid event; ask the sender to publish it again, and discard it")]
    Invalid,
    /// It has failed after the preview, or after the start of the run. A requeue would accept an error that the operator
    /// has not seen, such as a conflict of keys.
    #[error("it has failed after the dry run or during this run; read its error, and try again")]
    FailedSince,
    /// It is running, and a filter has selected it.
    #[error(
        "it is running, and a filter leaves running jobs alone; to stop it, discard it by its id"
    )]
    Running,
}

/// The totals of a run. `Display` prints, for example, "3 done, 1 refused: 1 because it was discarded before".
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Totals {
    /// Messages that were requeued or discarded.
    pub done: u64,
    /// Messages that were refused.
    pub refused: u64,
    /// The number of refused messages by reason.
    pub refusals: Vec<RefusalCount>,
    /// The number of chunks, each of which is one transaction.
    pub chunks: u64,
    /// Whether the dry run of a [bounded](super::ParkedFilter::bounded) filter ended early.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_partial: bool,
}

/// The number of messages that were refused for one reason.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct RefusalCount {
    /// The number of messages.
    pub messages: u64,
    /// The reason. For [`Refusal::Behind`], it names the first case.
    #[serde(flatten)]
    pub first: Refusal,
}

impl Totals {
    pub(super) fn add(&mut self, outcomes: &[Outcome]) {
        for outcome in outcomes {
            match outcome.refusal {
                None => self.done += 1,
                Some(refusal) => self.refuse(refusal),
            }
        }
        self.chunks += 1;
    }

    fn refuse(&mut self, refusal: Refusal) {
        self.refused += 1;
        let kind = discriminant(&refusal);
        let mut counts = self.refusals.iter_mut();
        match counts.find(|count| discriminant(&count.first) == kind) {
            Some(count) => count.messages += 1,
            None => self.refusals.push(RefusalCount {
                messages: 1,
                first: refusal,
            }),
        }
    }
}

impl fmt::Display for Totals {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} done, {} refused", self.done, self.refused)?;
        for (place, RefusalCount { messages, first }) in self.refusals.iter().enumerate() {
            let before = if place == 0 { ":" } else { "," };
            write!(f, "{before} {messages} because {first}")?;
        }
        Ok(())
    }
}

/// Returns why the message can't be requeued or discarded; `None` if it can.
pub(super) fn find_refusal(
    action: OperatorAction,
    message: &ParkedMessage,
    is_locked: bool,
) -> Option<Refusal> {
    if message.state == ParkedState::Discarded {
        return Some(Refusal::AlreadyDiscarded);
    }
    if !is_locked {
        return Some(Refusal::Locked);
    }
    match action {
        OperatorAction::Requeue if message.is_invalid() => Some(Refusal::Invalid),
        OperatorAction::Requeue => match (message.state, message.waits_behind) {
            (ParkedState::Waiting, Some(head)) => Some(Refusal::Behind { head }),
            (ParkedState::Waiting, None)
                if !message.waits_for_program && !message.waits_for_rate =>
            {
                Some(Refusal::NotFailed)
            }
            _ => None,
        },
        OperatorAction::Discard => (!message.is_settled).then_some(Refusal::NotSettled),
    }
}
