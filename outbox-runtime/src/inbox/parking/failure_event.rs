//! Raises the `failure_event` of a handler in the transaction that makes its message a dead letter.
//!
//! Others compensate on the event, so the message must have had no effect. The event has no aggregate, so it waits in no
//! lane behind the dead letter. If it can't be built or stored, the dead letter commits without it.

use std::panic::{AssertUnwindSafe, catch_unwind};

use tracing::Level;

use super::Parking;
use crate::domain::{AnyEvent, CHAIN_HEADER, Chain, Message, MessageContext};
use crate::error::error_text;
use crate::handler::FailureEvent;
use crate::inbox::failure::Failure;
use crate::inbox::handlers::Handler;
use crate::service::WriteTransaction;
use crate::store::{CallState, EncodedEvent, Error, Signal};
use crate::telemetry::metrics::EVENTS;

/// The number of failure events of one handler in a chain of causes. A saga may try a second card, but a loop ends.
const MAX_ROUNDS: u32 = 3;
/// The number of further writes after a transient error, such as a lock timeout.
const RETRIES: u32 = 2;

/// A message that a transaction makes a dead letter.
pub(super) struct DeadLetter<'a> {
    pub(super) consumer: &'a str,
    pub(super) message: &'a Message,
    pub(super) failure: &'a Failure,
    /// The state of its external call, if the transaction has locked one.
    pub(super) call: Option<CallState>,
}

impl Parking {
    /// Commits, with the failure event of the dead letter if its handler has one.
    pub(super) async fn commit(
        &self,
        mut transaction: WriteTransaction,
        dead: Option<DeadLetter<'_>>,
    ) -> Result<(), Error> {
        let context = &self.context;
        let wanted = dead.and_then(|dead| {
            let handler = context
                .handlers
                .find(dead.consumer, &dead.message.metadata)?;
            Some((dead, handler, handler.registration.failure_event()?))
        });
        let Some((dead, handler, event)) = wanted else {
            return transaction.commit().await;
        };
        let written = match self.build_event(&dead, handler, event) {
            Ok((event, cause)) => self.write_event(&mut transaction, &cause, &*event).await?,
            Err(reason) => Err(reason),
        };
        transaction.commit().await?;
        match written {
            Ok(events) => {
                context.service.signal(Signal::Events);
                context.service.metrics().add(&EVENTS, &[], events);
            }
            Err(reason) => {
                let topic = format!(
                    "consumer {} has not raised its failure event {}",
                    handler.name,
                    event.name()
                );
                let reason = error_text::cause(&reason, Some(&dead.message.payload));
                let id = dead.message.metadata.message_id;
                let text =
                    format!("{topic}: {reason} (message {id}); resolve the dead letter by hand");
                context.health.log(Level::ERROR, &topic, text);
            }
        }
        Ok(())
    }

    /// Returns the event and its context, or why there is none.
    fn build_event(
        &self,
        dead: &DeadLetter<'_>,
        handler: Handler,
        event: &dyn FailureEvent,
    ) -> Result<(Box<dyn AnyEvent>, MessageContext), String> {
        let (message, registration) = (dead.message, handler.registration);
        if registration.after.is_some() && dead.call != Some(CallState::NotSent) {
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
        let built = catch_unwind(AssertUnwindSafe(|| {
            let event = event
                .build(message)
                .map_err(|error| error_text::of_error(&error))?;
            // Encoding runs code of the user too.
            EncodedEvent::new(&*event).map_err(|error| error_text::of_error(&error))?;
            Ok((event, cause))
        }));
        built.unwrap_or_else(|panic| {
            Err(format!(
                "its function panicked: {}",
                error_text::of_panic(&*panic)
            ))
        })
    }

    /// Returns the number of new events, or why the event was refused.
    async fn write_event(
        &self,
        transaction: &mut WriteTransaction,
        cause: &MessageContext,
        event: &dyn AnyEvent,
    ) -> Result<Result<u64, String>, Error> {
        let mut retries = 0..RETRIES;
        loop {
            return Ok(
                match self
                    .context
                    .typed
                    .write_event(transaction, cause, event)
                    .await?
                {
                    Ok(()) => Ok(1),
                    Err(Error::DuplicateEvent { .. }) => Ok(0),
                    Err(error) if error.is_transient() && retries.next().is_some() => continue,
                    Err(error) => Err(error_text::of_error(&error)),
                },
            );
        }
    }
}
