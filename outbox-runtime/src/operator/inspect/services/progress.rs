//! Tells a message that only takes long from one that is stuck. Both are parked or have no inbox row.

use serde::Serialize;
use uuid::Uuid;

use crate::domain::MessageId;
use crate::handler::USUAL_DURATION;
use crate::store::{FlowEvent, RunningMessage};

/// What an unfinished message that is not stuck does at a consumer, in
/// [`EventDelivery::progress`](super::EventDelivery::progress). A message that has failed has none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum DeliveryProgress {
    /// Its external call or its handler runs within its timeout.
    Running,
    /// It waits for an earlier message that is not stuck, usually one of its aggregate.
    WaitsBehind,
    /// It is due, and waits while other messages of its consumer run. `concurrency` limits their number.
    WaitsForSlot,
    /// It has been due for less than a minute, and the service has a running instance.
    TriedNext,
}

impl DeliveryProgress {
    pub(super) const fn text(self) -> &'static str {
        match self {
            Self::Running => "running",
            Self::WaitsBehind => "waits behind an earlier job",
            Self::WaitsForSlot => "waits for a free slot of `concurrency`",
            Self::TriedNext => "is tried next",
        }
    }
}

/// What the consumers of a service are working on. They have their stored names.
pub(crate) struct Jobs {
    pub(crate) running: Vec<RunningMessage>,
    /// The rows of `flow_lanes.sql`.
    pub(crate) lanes: Vec<(Uuid, String, Uuid, String)>,
}

impl Jobs {
    /// The first message of its lane decides.
    pub(super) fn of_parked(&self, consumer: &str, id: MessageId) -> Option<DeliveryProgress> {
        let (own, mut lanes) = (id.as_uuid(), self.lanes.iter());
        let (_, _, first, turn) = lanes.find(|lane| lane.0 == own && lane.1 == consumer)?;
        let mut runs = self.running.iter().filter(|run| run.consumer == consumer);
        let run = runs.clone().find(|run| run.message_id.as_uuid() == *first);
        let progress = match (run, turn.as_str()) {
            (Some(run), _) if !run.is_on_time && run.running_for > USUAL_DURATION => return None,
            (Some(_), _) | (_, "claimed") => DeliveryProgress::Running,
            (_, "busy") => DeliveryProgress::WaitsForSlot,
            (_, "next" | "due") if runs.any(|run| run.is_on_time) => DeliveryProgress::WaitsForSlot,
            (_, "next") => DeliveryProgress::TriedNext,
            _ => return None,
        };
        Some(match own == *first {
            true => progress,
            false => DeliveryProgress::WaitsBehind,
        })
    }

    /// A handler that runs with an event as it arrives leaves no row of that event. The aggregates of running messages
    /// are not stored, so each older one can be the reason. `is_held` says that one stops the reader of the outbox.
    pub(super) fn of_unparked(
        &self,
        consumer: &str,
        event: &FlowEvent,
        is_held: bool,
    ) -> Option<DeliveryProgress> {
        let mut runs = self.running.iter().filter(|run| run.consumer == consumer);
        if let Some(run) = runs.clone().find(|run| run.message_id == event.message_id) {
            return run.is_on_time.then_some(DeliveryProgress::Running);
        }
        let is_busy = runs.any(|run| run.holds_back(event.age));
        match event.aggregate_id {
            None if is_busy => Some(DeliveryProgress::WaitsForSlot),
            _ => (is_busy || is_held).then_some(DeliveryProgress::WaitsBehind),
        }
    }
}
