use std::time::Duration;

use tokio::time::sleep;
use tracing::warn;

use super::lanes::ReceivedMessage;
use super::recipients::Recipient;
use crate::domain::Metadata;
use crate::health::HealthHandle;
use crate::inbox::context::Context;
use crate::inbox::limits::{HandlerSlot, Limits, Permit};
use crate::inbox::parking::AttemptHistory;
use crate::store::Backend;

/// The consumers that have neither handled nor parked a message. In a round, each of them tries once.
pub(super) struct Pending<'a, DB: Backend> {
    problem: Option<MessageProblem<'a>>,
    recipients: Vec<PendingRecipient<'a, DB>>,
    /// The longest delay that a recipient needs after this round.
    delay: Duration,
    /// Why the message could not be parked in this round.
    not_parked: Option<String>,
    /// The number of rounds in which it could not be parked.
    failures: u32,
}

/// A consumer that has neither handled nor parked the message.
pub(super) struct PendingRecipient<'a, DB: Backend> {
    pub(super) recipient: Recipient<DB>,
    pub(super) history: AttemptHistory,
    /// The slot for which it has waited.
    pub(super) slot: Option<HandlerSlot<'a>>,
    /// The consumer's name, if all its slots were in use.
    needs_slot_of: Option<&'static str>,
}

/// The result of a round for one recipient.
pub(super) enum Outcome {
    /// The message is handled or parked.
    Finished,
    /// The attempt must be repeated after this delay, without parking.
    RepeatAfter(Duration),
    /// No attempt could start, because this consumer has no free slot.
    NeedsSlot(&'static str),
    /// The message could not be parked, for this reason.
    NotParked(String),
}

impl<'a, DB: Backend> Pending<'a, DB> {
    pub(super) fn new(
        recipients: impl Iterator<Item = Recipient<DB>>,
        history: AttemptHistory,
    ) -> Self {
        let mut pending = Vec::with_capacity(recipients.size_hint().1.unwrap_or(0));
        pending.extend(recipients.map(|recipient| PendingRecipient {
            recipient,
            history,
            slot: None,
            needs_slot_of: None,
        }));
        Self {
            problem: None,
            recipients: pending,
            delay: Duration::ZERO,
            not_parked: None,
            failures: 0,
        }
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.recipients.is_empty()
    }

    /// Removes all recipients. Call [`add_outcome`](Self::add_outcome) for each of them.
    pub(super) fn begin_round(&mut self) -> Vec<PendingRecipient<'a, DB>> {
        self.delay = Duration::ZERO;
        std::mem::take(&mut self.recipients)
    }

    /// Keeps a recipient for the next round, unless it has finished.
    pub(super) fn add_outcome(
        &mut self,
        mut recipient: PendingRecipient<'a, DB>,
        outcome: Outcome,
    ) {
        recipient.needs_slot_of = None;
        match outcome {
            Outcome::Finished => return,
            Outcome::RepeatAfter(delay) => self.delay = self.delay.max(delay),
            Outcome::NeedsSlot(consumer) => recipient.needs_slot_of = Some(consumer),
            Outcome::NotParked(reason) => self.not_parked = Some(reason),
        }
        self.recipients.push(recipient);
    }

    /// Waits until the next round can begin, and returns its permit. Returns `None` if the consumer stops before.
    ///
    /// The caller must not hold a permit.
    pub(super) async fn wait(
        &mut self,
        context: &'a Context<DB>,
        limits: &'a Limits<DB>,
        received: &'a ReceivedMessage,
    ) -> Option<Permit> {
        if let Some(reason) = self.not_parked.take() {
            self.failures += 1;
            let problem = self.problem.get_or_insert_with(|| MessageProblem {
                health: &context.health,
                metadata: &received.message.metadata,
            });
            problem.report(&reason, self.failures);
            let backoff = context.options.database_backoff(self.failures);
            self.delay = self.delay.max(backoff);
        }
        if !self.delay.is_zero() {
            context.stop.run_until_cancelled(sleep(self.delay)).await?;
        }
        let mut recipients = self.recipients.iter_mut();
        match recipients.find_map(|one| Some((one.needs_slot_of?, &mut one.slot))) {
            Some((consumer, slot)) => {
                let (acquired, permit) = limits.acquire(consumer).await?;
                *slot = acquired;
                Some(permit)
            }
            None => limits.acquire_permit().await,
        }
    }
}

/// A health problem that ends when the message is finished or redelivered.
struct MessageProblem<'a> {
    health: &'a HealthHandle,
    metadata: &'a Metadata,
}

impl MessageProblem<'_> {
    fn report(&self, reason: &str, failures: u32) {
        let (event, version) = (&self.metadata.event_type, self.metadata.schema_version);
        let text = "can neither be handled nor parked, and is retried";
        warn!(message_id = %self.metadata.message_id, reason, failures, "a message {text}");
        // Without the message's id, the health counts messages with the same reason.
        let reason = format!("a message of {event} v{version} {text}: {reason}");
        self.health.degrade(&self.part(), reason);
    }

    fn part(&self) -> String {
        format!("message {}", self.metadata.message_id)
    }
}

impl Drop for MessageProblem<'_> {
    fn drop(&mut self) {
        self.health.recover(&self.part());
    }
}
