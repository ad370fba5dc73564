//! Decides what happens to a message for each of its consumers.
//!
//! - This program handles it, if it has the consumer's handler. While the consumer is paused or stalled, it parks the
//!   message without an attempt. It does the same if the handler needs an external call, or if the
//!   message is near the broker's delivery limit.
//! - If only another program can read it, it is parked until that program takes it.
//! - If no program handles the event, [`OnUnhandled`] decides.
//! - A republished event is only for the consumer that it names. All others skip it.

use std::time::Duration;

use tracing::{debug, warn};

use super::Pipeline;
use super::attempt::Effect;
use super::crashes::crashed;
use super::parking::dead;
use crate::domain::{Message, Metadata};
use crate::error::error_text;
use crate::inbox::consumer_limits::HandlerSlot;
use crate::inbox::failure::describe_unhandled;
use crate::inbox::handlers::Handler;
use crate::inbox::lanes::ReceivedMessage;
use crate::inbox::options::OnUnhandled;
use crate::lock::lock;
use crate::store::{Backend, MessageToPark, ParkResult, ParkedFailure, UNDECODABLE};

/// A consumer that has neither handled nor parked the message.
pub(super) struct PendingRecipient<'a, DB: Backend> {
    recipient: Recipient<DB>,
    pub(super) slot: Option<HandlerSlot<'a>>,
    /// The consumer's name, if all its slots were in use.
    pub(super) needs_slot_of: Option<&'static str>,
    /// Whether an earlier attempt may have been successful.
    is_in_doubt: bool,
    /// The number of version conflicts.
    conflicts: u32,
}

enum Recipient<DB: Backend> {
    /// A consumer of this program.
    Own(Handler<DB>),
    /// The name of a consumer for which only another program can read the message.
    OfOtherProgram(String),
    /// There is no consumer. The message becomes a dead letter.
    Missing(ParkedFailure),
}

impl<DB: Backend> Pipeline<DB> {
    /// Finds the consumers that have not finished with a message.
    pub(super) fn pending_recipients(
        &self,
        received: &ReceivedMessage,
        is_in_doubt: bool,
    ) -> Vec<PendingRecipient<'_, DB>> {
        let recipients = self.find_recipients(received).into_iter();
        let pending = recipients.map(|recipient| PendingRecipient {
            recipient,
            slot: None,
            needs_slot_of: None,
            is_in_doubt,
            conflicts: 0,
        });
        pending.collect()
    }

    fn find_recipients(&self, received: &ReceivedMessage) -> Vec<Recipient<DB>> {
        let message = &received.message;
        let metadata = &message.metadata;
        if let Some(reason) = &received.decode_error {
            self.counters.unreadable("");
            // The reason can contain the payload, and characters that databases reject.
            let cause = format!("{UNDECODABLE}: {reason}");
            let cause = error_text::cause(&cause, Some(&message.payload));
            return vec![Recipient::Missing(dead(cause))];
        }
        let handlers = self.handlers.accepting(metadata);
        let handlers = handlers.skip(received.finished_handlers);
        let mut recipients: Vec<_> = handlers.map(Recipient::Own).collect();
        let mut is_discarded = false;
        for consumer in self.consumers_elsewhere(metadata) {
            if self.handlers.has(&consumer, &metadata.event_type) {
                self.counters.unreadable(&consumer);
                if self.options.discards_unreadable {
                    warn!(
                        event_type = metadata.event_type,
                        schema_version = metadata.schema_version,
                        message_id = %metadata.message_id,
                        consumer,
                        "unsupported schema version; `on_unreadable` discards the message"
                    );
                    is_discarded = true;
                    continue;
                }
                debug!(
                    event_type = metadata.event_type,
                    schema_version = metadata.schema_version,
                    message_id = %metadata.message_id,
                    consumer,
                    "unsupported schema version; the message waits for another program"
                );
            }
            recipients.push(Recipient::OfOtherProgram(consumer));
        }
        if recipients.is_empty() && received.finished_handlers == 0 && !is_discarded {
            let failure = self.reject_event(metadata);
            recipients.extend(failure.map(Recipient::Missing));
        }
        recipients
    }

    /// The consumers for which only another program can read a message.
    pub(super) fn consumers_elsewhere(&self, metadata: &Metadata) -> Vec<String> {
        let known = self.consumers();
        let consumers = known.of(&metadata.event_type);
        let consumers = consumers.filter(|name| {
            known
                .names
                .is_recipient(metadata, &self.handlers.group, name)
        });
        let elsewhere = consumers.filter(|name| self.handlers.find(name, metadata).is_none());
        elsewhere.cloned().collect()
    }

    /// Whether a message has a consumer, apart from the first `finished` ones of this program.
    pub(super) fn has_recipients(&self, metadata: &Metadata, finished: usize) -> bool {
        let next = self.handlers.accepting(metadata).nth(finished);
        next.is_some() || !self.consumers_elsewhere(metadata).is_empty()
    }

    /// Handles an event without a handler as defined by [`OnUnhandled`].
    fn reject_event(&self, metadata: &Metadata) -> Option<ParkedFailure> {
        if let Some(consumer) = metadata.republished_for() {
            if metadata.is_for(&self.handlers.group, consumer) {
                warn!(
                    consumer = error_text::cause(consumer, None),
                    message_id = %metadata.message_id,
                    "a republished event names a consumer without a handler for it; the message is acknowledged"
                );
            }
            return None;
        }
        self.counters.unhandled();
        if self.options.on_unhandled == OnUnhandled::Park {
            return Some(dead(describe_unhandled(metadata)));
        }
        let mut logged = lock(&self.logged_events);
        if logged.insert(metadata.event_type.clone()) {
            warn!(
                event_type = metadata.event_type,
                "there is no handler for this event type; its messages are acknowledged"
            );
        }
        None
    }

    /// Lets a consumer either handle or park a message.
    ///
    /// Returns a delay if the attempt must be repeated without parking, or could not start because the consumer has no
    /// free slot. Fails if the message can't be parked.
    pub(super) async fn handle_or_park<'a>(
        &'a self,
        pending: &mut PendingRecipient<'a, DB>,
        received: &ReceivedMessage,
    ) -> Result<Option<Duration>, String> {
        let message = &received.message;
        let handler = match &pending.recipient {
            Recipient::Own(handler) => *handler,
            Recipient::OfOtherProgram(consumer) => {
                let to_park = MessageToPark::for_other_program(consumer, message);
                return self.park_or_explain(to_park, false).await;
            }
            Recipient::Missing(failure) => {
                let to_park = MessageToPark::failed("", None, message, failure);
                return self.park_or_explain(to_park, false).await;
            }
        };
        if received.is_near_delivery_limit {
            return Box::pin(self.park_near_limit(handler, message)).await;
        }
        let consumer = handler.registration.consumer;
        let limit = self.limits.of(consumer);
        let must_park = limit.must_park() || handler.registration.after.is_some();
        let reserved = pending.slot.take();
        let slot = match must_park {
            true => None,
            false => reserved.or_else(|| limit.try_slot()),
        };
        pending.needs_slot_of = None;
        let Some(slot) = slot else {
            if must_park || limit.is_stalled() {
                let key = handler.key(message).ok();
                let to_park = MessageToPark::untried(consumer, key.as_deref(), message);
                return self.park_or_explain(to_park, pending.is_in_doubt).await;
            }
            pending.needs_slot_of = Some(consumer);
            return Ok(Some(Duration::ZERO));
        };
        let turn = self.turn_of(consumer, message.metadata.message_id).await;
        let turn = turn.map_err(|error| error_text::of_error(&error))?;
        let result = match turn.is_crashing {
            true => self.park_crashing(consumer, message).await,
            false => self.attempt_or_park(pending, slot, handler, received).await,
        };
        self.end_turn(turn).await;
        result
    }

    /// Makes an attempt, and parks the message if that fails.
    async fn attempt_or_park(
        &self,
        pending: &mut PendingRecipient<'_, DB>,
        mut slot: HandlerSlot<'_>,
        handler: Handler<DB>,
        received: &ReceivedMessage,
    ) -> Result<Option<Duration>, String> {
        let (consumer, message) = (handler.registration.consumer, &received.message);
        let failure = match self.attempt(&mut slot, handler, message).await {
            Ok(effect) => {
                let effect = match effect {
                    // The attempt in doubt was successful.
                    Effect::Duplicate if pending.is_in_doubt => Effect::Committed,
                    effect => effect,
                };
                self.count(effect, handler, received.published_at);
                return Ok(None);
            }
            Err(failure) => failure,
        };
        self.counters.failed_attempt();
        let delay = if failure.is_in_doubt && !pending.is_in_doubt {
            // The next claim waits for the end of this transaction, and shows whether it was committed.
            pending.is_in_doubt = true;
            Some(Duration::ZERO)
        } else {
            failure.conflict_delay(&mut pending.conflicts)
        };
        if delay.is_some() {
            self.counters.retried(consumer);
            return Ok(delay);
        }
        let key = handler.key(message).ok();
        let parked = self.apply_retry_policy(consumer, &failure, None).await;
        let to_park = MessageToPark::failed(consumer, key.as_deref(), message, &parked);
        let result = self.park_or_explain(to_park, pending.is_in_doubt).await;
        result.map_err(|reason| format!("{}; {reason}", failure.reason))
    }

    /// Makes a message that crashes the process a dead letter.
    pub(super) async fn park_crashing(
        &self,
        consumer: &str,
        message: &Message,
    ) -> Result<Option<Duration>, String> {
        // Its key is left out, because decoding the event may be what crashes.
        let parked = self.apply_retry_policy(consumer, &crashed(), None).await;
        let to_park = MessageToPark::failed(consumer, None, message, &parked);
        self.park_or_explain(to_park, false).await
    }

    /// Parks a message. Returns the reason if that fails.
    pub(super) async fn park_or_explain(
        &self,
        to_park: MessageToPark<'_>,
        is_in_doubt: bool,
    ) -> Result<Option<Duration>, String> {
        match Box::pin(self.park(to_park)).await {
            Ok(ParkResult::First | ParkResult::Behind) => {}
            Ok(ParkResult::AlreadyHandled) if is_in_doubt => self.counters.handled(),
            Ok(ParkResult::AlreadyHandled | ParkResult::AlreadyParked) => {
                self.counters.duplicate(to_park.consumer);
            }
            Err(error) => {
                let error = error_text::of_error(&error);
                return Err(format!("parking it failed: {error}"));
            }
        }
        Ok(None)
    }
}
