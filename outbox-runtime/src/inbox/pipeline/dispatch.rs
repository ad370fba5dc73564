use std::sync::Arc;

use tracing::debug;

use super::lanes::ReceivedMessage;
use super::pending::{Outcome, PendingRecipient};
use super::recipients::Recipient;
use crate::domain::Message;
use crate::error::error_text;
use crate::inbox::attempt::{Attempts, Effect, Source, count_delivered, crashed};
use crate::inbox::context::Context;
use crate::inbox::failure::Failure;
use crate::inbox::handlers::Handler;
use crate::inbox::limits::{HandlerSlot, Limits};
use crate::inbox::parking::{AfterFailure, AttemptHistory, Parking};
use crate::store::{Backend, MessageToPark, ParkResult, own_lane};

/// Lets one recipient either handle or park a delivered message.
///
/// A message is parked without an attempt if its consumer is paused or stalled, if its handler needs an external call,
/// or if it is near the broker's delivery limit.
pub(super) struct Dispatcher<DB: Backend> {
    context: Arc<Context<DB>>,
    limits: Arc<Limits<DB>>,
    attempts: Arc<Attempts<DB>>,
    parking: Arc<Parking<DB>>,
}

/// Whether a handler can run now.
enum Admission<'a> {
    Run(HandlerSlot<'a>),
    Park,
    WaitForSlot,
}

impl<DB: Backend> Dispatcher<DB> {
    pub(super) fn new(
        context: &Arc<Context<DB>>,
        limits: &Arc<Limits<DB>>,
        attempts: &Arc<Attempts<DB>>,
        parking: &Arc<Parking<DB>>,
    ) -> Self {
        Self {
            context: Arc::clone(context),
            limits: Arc::clone(limits),
            attempts: Arc::clone(attempts),
            parking: Arc::clone(parking),
        }
    }

    /// Makes an attempt if the handler can run, and parks the message otherwise or after a failure. The caller must
    /// hold a permit.
    pub(super) async fn handle_or_park(
        &self,
        pending: &mut PendingRecipient<'_, DB>,
        received: &ReceivedMessage,
    ) -> Outcome {
        let (message, history) = (&received.message, &mut pending.history);
        let handler = match &pending.recipient {
            Recipient::Own(handler) => *handler,
            Recipient::OfOtherProgram(consumer) => {
                let to_park = MessageToPark::for_other_program(consumer, message);
                return self.park(to_park, AttemptHistory::default()).await;
            }
            Recipient::Missing(failure) => {
                let to_park = MessageToPark::failed("", None, message, failure);
                return self.park(to_park, AttemptHistory::default()).await;
            }
        };
        if received.is_near_delivery_limit {
            return Box::pin(self.park_near_limit(handler, message)).await;
        }
        let (consumer, id) = (handler.registration.consumer, message.metadata.message_id);
        let mut reserved = pending.slot.take();
        let pass = self.context.gates.pass(consumer);
        let admission = match &pass {
            Some(_) => self.admit(handler, &mut reserved),
            None => Admission::Park,
        };
        let slot = match admission {
            Admission::Run(slot) => slot,
            Admission::Park => return self.park_untried(handler, message, *history).await,
            Admission::WaitForSlot => return Outcome::NeedsSlot(consumer),
        };
        let (attempts, crashes) = (&self.attempts, &self.attempts.crashes);
        let guard = match crashes.begin_delivered(consumer, id).await {
            Ok(guard) => guard,
            Err(error) => return Outcome::NotParked(error_text::of_error(&error)),
        };
        let outcome = if guard.is_crashing {
            self.park_crashing(consumer, message).await
        } else {
            // The slot is free before the guard ends.
            let mut slot = slot;
            match attempts
                .run(&mut slot, handler, message, Source::Broker)
                .await
            {
                Ok(effect) => self.after_success(effect, handler, received, *history),
                Err(failure) => self.after_failure(failure, handler, message, history).await,
            }
        };
        drop(pass);
        crashes.end(guard).await;
        outcome
    }

    /// `reserved` is the slot for which the message has waited.
    fn admit<'a>(
        &'a self,
        handler: Handler<DB>,
        reserved: &mut Option<HandlerSlot<'a>>,
    ) -> Admission<'a> {
        let limit = self.limits.consumers.of(handler.registration.consumer);
        if limit.must_park() || handler.registration.after.is_some() {
            return Admission::Park;
        }
        match reserved.take().or_else(|| limit.try_slot()) {
            Some(slot) => Admission::Run(slot),
            None if limit.is_stalled() => Admission::Park,
            None => Admission::WaitForSlot,
        }
    }

    fn after_success(
        &self,
        effect: Effect,
        handler: Handler<DB>,
        received: &ReceivedMessage,
        history: AttemptHistory,
    ) -> Outcome {
        let effect = match effect {
            // The attempt in doubt was successful.
            Effect::Duplicate if history.is_in_doubt => Effect::Committed,
            effect => effect,
        };
        count_delivered(&self.context, effect, handler, received.published_at);
        Outcome::Finished
    }

    async fn after_failure(
        &self,
        failure: Failure,
        handler: Handler<DB>,
        message: &Message,
        history: &mut AttemptHistory,
    ) -> Outcome {
        let (consumer, parking) = (handler.registration.consumer, &self.parking);
        self.context.counters.failed_attempt();
        if let AfterFailure::Repeat(delay) = history.after_failure(&failure) {
            self.context.counters.retried(consumer);
            return Outcome::RepeatAfter(delay);
        }
        let key = handler.key(message).ok();
        let parked = parking.apply_retry_policy(consumer, &failure, None).await;
        let lane = failure
            .is_ended
            .then(|| own_lane(message.metadata.message_id));
        let to_park = MessageToPark {
            lane: lane.as_deref(),
            ..MessageToPark::failed(consumer, key.as_deref(), message, &parked)
        };
        match self.park(to_park, *history).await {
            Outcome::NotParked(reason) => {
                Outcome::NotParked(format!("{}; {reason}", failure.reason))
            }
            outcome => outcome,
        }
    }

    /// Parks a message that is near the delivery limit. It needs a guard, because computing its key can crash.
    async fn park_near_limit(&self, handler: Handler<DB>, message: &Message) -> Outcome {
        let (consumer, message_id) = (handler.registration.consumer, message.metadata.message_id);
        debug!(%message_id, "parking a message that is near the broker's delivery limit");
        let (crashes, history) = (&self.attempts.crashes, AttemptHistory::default());
        let guard = match crashes.begin_delivered(consumer, message_id).await {
            Ok(guard) => guard,
            Err(error) => return Outcome::NotParked(error_text::of_error(&error)),
        };
        let outcome = match guard.is_crashing {
            true => self.park_crashing(consumer, message).await,
            false => self.park_untried(handler, message, history).await,
        };
        crashes.end(guard).await;
        self.limits.delay.extend();
        outcome
    }

    /// Makes a message that crashes the process a dead letter.
    async fn park_crashing(&self, consumer: &str, message: &Message) -> Outcome {
        // Its key is left out, because decoding the event may be what crashes.
        let parked = self
            .parking
            .apply_retry_policy(consumer, &crashed(), None)
            .await;
        let to_park = MessageToPark::failed(consumer, None, message, &parked);
        self.park(to_park, AttemptHistory::default()).await
    }

    async fn park_untried(
        &self,
        handler: Handler<DB>,
        message: &Message,
        history: AttemptHistory,
    ) -> Outcome {
        let (consumer, key) = (handler.registration.consumer, handler.key(message).ok());
        let to_park = MessageToPark::untried(consumer, key.as_deref(), message);
        self.park(to_park, history).await
    }

    /// Parks a message. If it turns out to be handled, `history` shows whether an attempt in doubt has done that.
    async fn park(&self, to_park: MessageToPark<'_>, history: AttemptHistory) -> Outcome {
        let counters = &self.context.counters;
        match Box::pin(self.parking.park(to_park)).await {
            Ok(ParkResult::First | ParkResult::Behind) => {}
            Ok(ParkResult::AlreadyHandled) if history.is_in_doubt => counters.handled(),
            Ok(ParkResult::AlreadyHandled | ParkResult::AlreadyParked) => {
                counters.duplicate(to_park.consumer);
            }
            Err(error) => {
                let error = error_text::of_error(&error);
                return Outcome::NotParked(format!("parking it failed: {error}"));
            }
        }
        Outcome::Finished
    }
}
