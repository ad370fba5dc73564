//! Finishes a message with the event of its handler's `final_failure`, in the transaction that would make it a dead letter.
//!
//! Others compensate on the event, so the message must have had no effect, except that of a call with `repeat`. If the event
//! can't be built or is refused, the dead letter commits without it.
//!
//! That transaction also discards the message. Its inbox row makes a redelivery a duplicate in each release.

use std::error::Error as StdError;
use std::panic::{AssertUnwindSafe, catch_unwind};

use tracing::Level;

use super::Parking;
use crate::domain::{AnyEvent, CHAIN_HEADER, Chain, Message, MessageContext};
use crate::error::error_text::Panicked;
use crate::handler::FailureEvent;
use crate::inbox::failure::{Failure, without_payload};
use crate::inbox::handlers::Handler;
use crate::inbox::keys::KeyedMessage;
use crate::service::WriteTransaction;
use crate::store::{CallRow, CallState, EncodedEvent, Error, FailureRow, ReserveResult, Signal};
use crate::telemetry::metrics::EVENTS;

/// The number of failure events of one handler in a chain of causes. A saga may try a second card, but a loop ends.
const MAX_ROUNDS: u32 = 3;

const RECORDING: &str = "recording the failure of a dead letter";

/// A message that a transaction makes a dead letter.
pub(super) struct DeadLetter<'a> {
    pub(super) consumer: &'a str,
    pub(super) message: &'a Message,
    pub(super) failure: &'a Failure,
    /// Its external call, if the transaction has locked one.
    pub(super) call: Option<&'a CallRow>,
}

impl DeadLetter<'_> {
    fn has_unknown_result(&self) -> bool {
        self.call.is_some_and(|row| row.state == CallState::Unknown)
    }

    /// Whether its call is a job with an unknown result.
    fn may_repeat(&self, handler: Handler) -> bool {
        self.has_unknown_result()
            && self.failure.raises_event
            && handler.registration.has_repeatable_call()
    }
}

impl Parking {
    /// Commits, with the failure event of the dead letter if its handler has one. Returns whether that has finished the
    /// message.
    pub(super) async fn commit(
        &self,
        mut transaction: WriteTransaction,
        dead: Option<DeadLetter<'_>>,
    ) -> Result<bool, Error> {
        let context = &self.context;
        let store = self.context.store();
        // The event that has the key has had its effect, or still can.
        let dead = dead.filter(|dead| !dead.failure.cause.is_reused_key());
        let found = dead.and_then(|dead| {
            Some((
                context
                    .handlers
                    .find(dead.consumer, &dead.message.metadata)?,
                dead,
            ))
        });
        let Some((handler, dead)) = found else {
            return transaction.commit().await.map(|()| false);
        };
        let id = dead.message.metadata.message_id;
        let mut written = None;
        if let Some(event) = handler.registration.failure_event() {
            let raised = Box::pin(self.raise(&mut transaction, &dead, handler, event)).await?;
            written = Some(raised.map_err(|reason| (event.names().join(" or "), reason)));
        }
        let raised = written.as_ref().and_then(|result| result.as_ref().ok());
        let row = FailureRow {
            event_type: raised.map(|&(name, _)| name.to_owned()),
            is_final: raised.is_some(),
            may_repeat: dead.may_repeat(handler),
        };
        // The row of an earlier failure may say that the call may be repeated.
        if raised.is_some() || dead.has_unknown_result() {
            let added = store.add_failure(
                transaction.connection(),
                (dead.consumer, id.as_uuid()),
                &row,
            );
            added.await.map_err(Error::database(RECORDING))?;
        }
        if let Some(call) = dead.call.filter(|_| row.is_final && row.may_repeat) {
            let ended = store.end_call(transaction.connection(), call.id);
            ended.await.map_err(Error::database(RECORDING))?;
        }
        transaction.commit().await?;
        match written {
            Some(Ok((name, events))) => {
                context.service.signal(Signal::Events);
                context.service.metrics().add(&EVENTS, &[], events);
                self.count_final_failure(&dead, handler, name);
            }
            Some(Err((name, reason))) => {
                let topic = format!(
                    "consumer {} has not raised its failure event {name}",
                    handler.name
                );
                let text =
                    format!("{topic}: {reason} (message {id}); resolve the dead letter by hand");
                context.health.log(Level::ERROR, &topic, text);
            }
            None => {}
        }
        Ok(row.is_final)
    }

    fn count_final_failure(&self, dead: &DeadLetter<'_>, handler: Handler, event: &str) {
        let context = &self.context;
        context.counters.final_failure(dead.consumer);
        context.parked.notify_one();
        let topic = format!(
            "consumer {} has finished a failed message with {event}",
            handler.name
        );
        let reason = dead.failure.reason_without(&[&dead.message.payload]);
        let text = format!(
            "{topic}: {reason} (message {})",
            dead.message.metadata.message_id
        );
        context.health.log(Level::WARN, &topic, text);
    }

    /// Writes the event, and the inbox row. Returns the event's name, and the number of new events.
    async fn raise(
        &self,
        transaction: &mut WriteTransaction,
        dead: &DeadLetter<'_>,
        handler: Handler,
        event: &dyn FailureEvent,
    ) -> Result<Result<(&'static str, u64), String>, Error> {
        let (event, cause) = match self.build_event(dead, handler, event) {
            Ok(built) => built,
            Err(reason) => return Ok(Err(reason)),
        };
        let store = self.context.store();
        let key = handler.key(dead.message);
        let Ok(key) = key else {
            return Ok(Err("the message has no idempotency key".to_owned()));
        };
        let keyed = KeyedMessage::new(handler, dead.message, &key);
        let content = keyed.content();
        let reservation = keyed.reservation(None, content.as_ref());
        if store
            .reserve_key(transaction.connection(), reservation)
            .await?
            == ReserveResult::Duplicate
        {
            return Ok(Err("its idempotency key is already in the inbox".to_owned()));
        }
        let written = self
            .write_event(transaction, &cause, &*event, &dead.message.payload)
            .await?;
        if written.is_err() {
            let released = store.release_key(transaction.connection(), reservation.consumer, &key);
            released.await.map_err(Error::database(RECORDING))?;
        }
        Ok(written.map(|count| (event.event_type(), count)))
    }

    /// Returns the event and its context. The error says why it can't be built.
    fn build_event(
        &self,
        dead: &DeadLetter<'_>,
        handler: Handler,
        event: &dyn FailureEvent,
    ) -> Result<(Box<dyn AnyEvent>, MessageContext), String> {
        let message = dead.message;
        let registration = handler.registration;
        let is_over = dead.call.is_some_and(|row| row.state == CallState::NotSent)
            || registration.has_repeatable_call();
        if registration.after.is_some() && !is_over {
            return Err("its external call may have had its effect".to_owned());
        }
        if !dead.failure.raises_event || registration.scope_of(message, handler.tenants).is_err() {
            return Err(
                "the message was refused or unreadable, or its commit is in doubt".to_owned(),
            );
        }
        let mut chain = Chain::of(&message.metadata).unwrap_or_default();
        if chain.add(&format!(
            "{} -> {} (failed)",
            message.metadata.event_type, handler.name
        )) > MAX_ROUNDS
        {
            return Err(format!(
                "{MAX_ROUNDS} of its failure events have led to this message, which is a loop"
            ));
        }
        let mut cause = self.context.cause(handler, message);
        cause
            .headers
            .insert(CHAIN_HEADER.to_owned(), chain.into_header());
        let describe = |error: &(dyn StdError + 'static)| without_payload(error, &message.payload);
        let error = dead.failure.reason_without(&[&message.payload]);
        let built = catch_unwind(AssertUnwindSafe(|| {
            let event = event
                .build(message, &error)
                .map_err(|error| describe(&error))?;
            // Encoding runs code of the user too.
            EncodedEvent::new(&*event).map_err(|error| describe(&error))?;
            Ok((event, cause))
        }));
        built.unwrap_or_else(|panic| Err(describe(&Panicked::new("its function", &*panic))))
    }

    /// Returns the number of new events, or why the event was refused.
    async fn write_event(
        &self,
        transaction: &mut WriteTransaction,
        cause: &MessageContext,
        event: &dyn AnyEvent,
        payload: &str,
    ) -> Result<Result<u64, String>, Error> {
        let typed = &self.context.typed;
        match typed.write_event(transaction, cause, event).await? {
            Ok(()) => Ok(Ok(1)),
            Err(Error::DuplicateEvent { .. }) => Ok(Ok(0)),
            // After a serialization failure, only a new transaction can succeed.
            Err(error) if error.is_transient() => Err(error),
            Err(error) => Ok(Err(without_payload(&error, payload))),
        }
    }
}
