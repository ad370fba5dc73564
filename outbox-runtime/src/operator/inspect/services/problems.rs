//! Decides what is stuck in a trace.

use std::collections::BTreeSet;

use serde::Serialize;

use super::delivery::{DeliveryState, EventDelivery, PublishState};
use super::repairs::Repair;
use super::trace::{Trace, TraceStep, TracedSaga};
use crate::operator::inspect::text::duration;
use crate::store::{CallState, JobCondition, ParkedMessage, ParkedState, SagaStatus};

/// A place where a business process is stuck, from [`Trace::problems`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct TraceProblem {
    /// The index in [`Trace::steps`]; `None` for a saga or another process.
    pub step: Option<usize>,
    /// The index in that step's [`deliveries`](TraceStep::deliveries); `None` unless a consumer has the problem.
    pub delivery: Option<usize>,
    /// The service in which it is stuck.
    pub service: String,
    /// The problem in one sentence. The text can change.
    pub summary: String,
    /// The kind of problem, with what a repair needs.
    pub kind: ProblemKind,
}

/// Why a business process is stuck.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
#[allow(
    clippy::large_enum_variant,
    reason = "parked messages are the usual kind"
)]
pub enum ProblemKind {
    /// A message is dead, retrying or waiting, at the relay or at a consumer. It has no call to settle.
    Parked(ParkedMessage),
    /// The step's message is parked, but the trace lacks the details. List the parked messages with its id.
    ParkedUnlisted,
    /// The message waits, because an operator has paused its consumer.
    Paused {
        /// The consumer's name.
        consumer: String,
    },
    /// The event waits for a relay after the grace period.
    NotPublished,
    /// An external call may have had its effect, and is not retried. Settle it; a requeue does not help.
    UnknownCall {
        /// The id for settling it.
        id: i64,
    },
    /// The event was published, but a consumer lacks it. [`Trace::repair`] has the events to republish.
    NotReceived,
    /// An instance has ended during an external call whose message is not parked. Another instance gets it again.
    Interrupted,
    /// A saga runs longer than its `overdue_after`.
    OverdueSaga {
        /// The saga's name.
        saga: String,
        /// The saga's id.
        id: String,
    },
    /// A saga runs without a timeout, and a message of its process was discarded. It may wait for ever.
    #[non_exhaustive]
    SagaAfterDiscard {
        /// The saga's name.
        saga: String,
        /// The saga's id.
        id: String,
    },
    /// Another process of the aggregate is stuck. Its trace has the details.
    #[non_exhaustive]
    InOtherProcess {
        /// The correlation id of that process.
        correlation_id: String,
    },
    /// The event is in the outbox, and readers with `DatabaseBroker` have not passed it after the grace period.
    #[non_exhaustive]
    LateReaders {
        /// Their consumer groups.
        groups: Vec<String>,
    },
}

impl Trace {
    /// What is stuck, in the order of the steps. Sagas and the other processes of the aggregate are last.
    pub fn problems(&self) -> Vec<TraceProblem> {
        let mut problems = Vec::new();
        for (index, step) in self.steps.iter().enumerate() {
            let mut add = |delivery, service: &str, (summary, kind)| {
                problems.push(TraceProblem {
                    step: Some(index),
                    delivery,
                    service: service.to_owned(),
                    summary,
                    kind,
                });
            };
            let service = step.service.as_deref().unwrap_or_default();
            if let Some(problem) = relay_problem(step, self.shown_name(service)) {
                add(None, service, problem);
            }
            for (index, delivery) in step.deliveries.iter().enumerate() {
                if let Some(problem) = delivery_problem(step, delivery) {
                    add(Some(index), &delivery.service, problem);
                }
            }
        }
        problems.extend(self.sagas.iter().filter_map(|saga| self.saga_problem(saga)));
        problems.extend(self.other_problems.iter().cloned());
        problems
    }

    fn saga_problem(&self, TracedSaga { service, summary }: &TracedSaga) -> Option<TraceProblem> {
        let saga = summary.saga.clone();
        let id = summary.id.clone();
        let waits_for_event = summary.status == SagaStatus::Running && summary.timeouts.is_empty();
        let (summary, kind) = if summary.is_overdue {
            let text = format!("The saga {saga} {id} is overdue.");
            (text, ProblemKind::OverdueSaga { saga, id })
        } else {
            let discarded = self.steps.iter().find(|step| is_discarded(step));
            let event = &discarded.filter(|_| waits_for_event)?.input;
            let text = format!(
                "The saga {saga} {id} may wait for ever: it has no timeout, and {event} was discarded."
            );
            (text, ProblemKind::SagaAfterDiscard { saga, id })
        };
        Some(TraceProblem {
            step: None,
            delivery: None,
            service: service.clone(),
            summary,
            kind,
        })
    }

    /// The sentence that says that nothing is stuck, and what was checked. `None` if something is stuck or in progress,
    /// or if the trace is incomplete. The text can change.
    pub fn all_clear(&self) -> Option<&'static str> {
        let is_complete =
            !self.steps.is_empty() && !self.is_truncated && self.unreachable.is_empty();
        let mut deliveries = self.steps.iter().flat_map(|step| &step.deliveries);
        let has_failed = deliveries.any(|one| one.condition == JobCondition::FailedForGood);
        let text = match (&self.branch_of, self.search_limits.is_empty()) {
            _ if has_failed => "A job has failed for good. It needs no operator.",
            (_, false) => "No problem was found, but not all events were checked.",
            (Some(_), _) => "Nothing is stuck in this branch.",
            (None, _) => "Nothing is stuck in these databases.",
        };
        (is_complete && !self.is_in_progress() && self.problems().is_empty()).then_some(text)
    }

    /// Whether an event is pending, is on its way to a consumer, or has a [`progress`](EventDelivery::progress).
    pub fn is_in_progress(&self) -> bool {
        let is_in_flight =
            |one: &EventDelivery| one.state == DeliveryState::InFlight || one.progress.is_some();
        self.is_other_in_progress
            || self.steps.iter().any(|step| {
                step.state == Some(PublishState::Pending)
                    || step
                        .parked
                        .as_ref()
                        .is_some_and(|one| one.condition.is_in_progress())
                    || step.deliveries.iter().any(is_in_flight)
            })
    }

    /// The republish for a problem of the kind [`NotReceived`](ProblemKind::NotReceived). It has all events of that
    /// producer in this trace that the consumer lacks.
    pub fn repair(&self, problem: &TraceProblem) -> Option<Repair> {
        let step = self.steps.get(problem.step?)?;
        let at = step.deliveries.get(problem.delivery?)?;
        if problem.kind != ProblemKind::NotReceived {
            return None;
        }
        let is_missing = |one: &EventDelivery| {
            one.state == DeliveryState::Missing
                && (&one.service, &one.consumer) == (&at.service, &at.consumer)
        };
        let steps = self.steps.iter().filter(|other| {
            other.service == step.service && other.deliveries.iter().any(is_missing)
        });
        let positions = steps.clone().filter_map(|step| step.position);
        let event_types: BTreeSet<_> = steps.map(|step| step.input.to_string()).collect();
        Some(Repair {
            producer: step.service.clone()?,
            service: at.service.clone(),
            group: at.group.clone(),
            consumer: at.consumer.clone(),
            event_types: event_types.into_iter().collect(),
            positions: positions.clone().min()?..=positions.max()?,
        })
    }
}

impl EventDelivery {
    /// The consumer and its service, such as "billing in payment".
    pub fn recipient(&self) -> String {
        let service = self.shown_service.as_ref().unwrap_or(&self.service);
        match self.consumer.as_str() {
            "" => format!("{service} (no handler)"),
            consumer => format!("{consumer} in {service}"),
        }
    }

    /// What became of the event of `step`, such as "handled after 12ms" or "dead, message 4". The text can change.
    pub fn describe(&self, step: &TraceStep) -> String {
        match (self.state, &self.parked) {
            (DeliveryState::Handled, _) => {
                // The clocks of two databases can differ.
                let delay = self.at.and_then(|at| (at - step.at).try_into().ok());
                format!("handled after {}", duration(delay.unwrap_or_default()))
            }
            (_, Some(message))
                if self.condition == JobCondition::Running && message.attempts > 0 =>
            {
                format!(
                    "running, attempt {}, message {}",
                    message.attempts + 1,
                    message.id
                )
            }
            (_, Some(message)) => format!("{}, message {}", self.condition, message.id),
            (DeliveryState::RegisteredLater, _) => {
                "not received; the consumer was added later".to_owned()
            }
            (DeliveryState::KeyRemoved, _) => {
                "unknown; retention has removed inbox keys".to_owned()
            }
            (DeliveryState::Missing, _) if self.condition == JobCondition::Sent => {
                "missing".to_owned()
            }
            _ => self.condition.to_string(),
        }
    }
}

fn is_discarded(step: &TraceStep) -> bool {
    let mut deliveries = step.deliveries.iter();
    step.state == Some(PublishState::Discarded)
        || deliveries.any(|one| one.state == DeliveryState::Discarded)
}

fn relay_problem(step: &TraceStep, service: &str) -> Option<(String, ProblemKind)> {
    let event = &step.input;
    let subject = format!("{event} at the relay of {service}");
    match (&step.parked, step.state) {
        (Some(message), _) => parked_problem(&subject, message, message.condition),
        (None, Some(PublishState::Parked)) => Some(unlisted_problem(&subject)),
        _ if step.is_late && !step.unread_by.is_empty() => {
            let groups = step.unread_by.clone();
            let names = step.unread_by.join(", ");
            let summary = format!("{event} of {service} waits for the reader(s) {names}.");
            Some((summary, ProblemKind::LateReaders { groups }))
        }
        _ => step.is_late.then(|| {
            let summary = format!("{event} of {service} is not published.");
            (summary, ProblemKind::NotPublished)
        }),
    }
}

fn delivery_problem(step: &TraceStep, delivery: &EventDelivery) -> Option<(String, ProblemKind)> {
    let subject = format!("{} at {}", step.input, delivery.recipient());
    let condition = delivery.condition;
    let state = delivery.parked.as_ref().map(|message| message.state);
    let is_retried = matches!(state, Some(ParkedState::Retrying | ParkedState::Waiting));
    let mut calls = delivery.calls.iter().filter(|_| !is_retried);
    if let Some(call) = calls.find(|call| call.state == CallState::Unknown.as_str()) {
        let summary = format!("{subject}: the result of {} is unknown.", call.name);
        return Some((summary, ProblemKind::UnknownCall { id: call.id }));
    }
    if delivery.is_paused && condition.is_stuck() && condition != JobCondition::Dead {
        let summary = format!("{subject} waits, because an operator has paused the consumer.");
        let consumer = delivery.consumer.clone();
        return Some((summary, ProblemKind::Paused { consumer }));
    }
    match (&delivery.parked, delivery.state) {
        (Some(message), _) => parked_problem(&subject, message, condition),
        (None, DeliveryState::Parked) if condition.is_stuck() => Some(unlisted_problem(&subject)),
        _ if matches!(
            condition,
            JobCondition::Interrupted | JobCondition::Unconfirmed
        ) =>
        {
            Some((
                format!("{subject} is {condition}."),
                ProblemKind::Interrupted,
            ))
        }
        (None, DeliveryState::Missing) if condition == JobCondition::Sent => {
            let summary = format!("{subject} was published, but not received.");
            Some((summary, ProblemKind::NotReceived))
        }
        _ => None,
    }
}

fn unlisted_problem(subject: &str) -> (String, ProblemKind) {
    (format!("{subject} is parked."), ProblemKind::ParkedUnlisted)
}

fn parked_problem(
    subject: &str,
    message: &ParkedMessage,
    condition: JobCondition,
) -> Option<(String, ProblemKind)> {
    let state = match (condition, message.waits_behind) {
        _ if !condition.is_stuck() => return None,
        (JobCondition::Dead, _) => "is a dead letter".to_owned(),
        (_, Some(first)) => format!("waits behind message {first}"),
        _ if message.waits_for_program => format!(
            "waits for a program that handles {} v{}",
            message.event_type, message.schema_version
        ),
        (JobCondition::Retrying, _) => "has failed, and is retried".to_owned(),
        (JobCondition::Postponed | JobCondition::Unconfirmed | JobCondition::Interrupted, _) => {
            format!("is {condition}")
        }
        _ => condition.to_string(),
    };
    let kind = ProblemKind::Parked(message.clone());
    Some((format!("{subject} {state}."), kind))
}
