//! One event in the user's transaction, with one call.

use std::fmt::Display;
use std::time::{Duration, SystemTime};

use crate::domain::{EventSet, MessageContext};
use crate::store::{Backend, Error};
use crate::unit_of_work::outbox::Outbox;
use crate::unit_of_work::work::UnitOfWork;

/// Events in your own transaction.
impl<DB: Backend> Outbox<DB> {
    /// Writes an event into your open transaction, at once. It has no aggregate, and so no guaranteed order.
    ///
    /// Any commit of the transaction stores the event. [`Outbox::commit`] also notifies the relays, which otherwise find
    /// it by polling, usually within milliseconds.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[domain_event(version = 1)] pub struct MailWanted { pub member: i64 }
    /// # async fn example<DB: Backend>(outbox: Outbox<DB>) -> Result<()> {
    /// let mut transaction = outbox.pool().begin().await?;
    /// outbox.raise_in(&mut transaction, MessageContext::new(), MailWanted { member: 7 }).await?;
    /// outbox.commit(transaction).await
    /// # }
    /// ```
    ///
    /// # Errors
    /// The errors of [`join`](Self::join), [`UnitOfWork::raise`] and [`UnitOfWork::commit`]. Roll the transaction back
    /// then.
    ///
    /// # Cancel safety
    /// After a cancelled call, roll the transaction back.
    pub async fn raise_in<E: EventSet>(
        &self,
        transaction: &mut DB::Connection,
        context: MessageContext,
        event: E,
    ) -> Result<(), Error> {
        self.write_in(transaction, context, |unit| unit.raise(event))
            .await
    }

    /// Like [`raise_in`](Self::raise_in), for an event that is due after a delay.
    ///
    /// # Errors
    /// The errors of [`raise_in`](Self::raise_in) and [`UnitOfWork::raise_after`].
    ///
    /// # Cancel safety
    /// After a cancelled call, roll the transaction back.
    pub async fn raise_after_in<E: EventSet>(
        &self,
        transaction: &mut DB::Connection,
        context: MessageContext,
        event: E,
        wait: Duration,
    ) -> Result<(), Error> {
        self.write_in(transaction, context, |unit| unit.raise_after(event, wait))
            .await
    }

    /// Like [`raise_in`](Self::raise_in), for an event that is due at a time of chrono, jiff or the crate `time`.
    ///
    /// # Errors
    /// The errors of [`raise_in`](Self::raise_in) and [`UnitOfWork::raise_at`].
    ///
    /// # Cancel safety
    /// After a cancelled call, roll the transaction back.
    pub async fn raise_at_in<E: EventSet>(
        &self,
        transaction: &mut DB::Connection,
        context: MessageContext,
        event: E,
        at: impl TryInto<SystemTime>,
    ) -> Result<(), Error> {
        self.write_in(transaction, context, |unit| unit.raise_at_time(event, at))
            .await
    }

    /// Like [`raise_in`](Self::raise_in), in the order of its aggregate. [`UnitOfWork::raise_for`] explains the arguments.
    ///
    /// # Errors
    /// The errors of [`raise_in`](Self::raise_in) and [`UnitOfWork::raise_for`].
    ///
    /// # Cancel safety
    /// After a cancelled call, roll the transaction back.
    pub async fn raise_for_in<E: EventSet>(
        &self,
        transaction: &mut DB::Connection,
        context: MessageContext,
        aggregate_type: &'static str,
        aggregate_id: impl Display,
        sequence: i64,
        event: E,
    ) -> Result<(), Error> {
        self.write_in(transaction, context, |unit| {
            unit.raise_for(aggregate_type, aggregate_id, sequence, event)
        })
        .await
    }

    async fn write_in(
        &self,
        transaction: &mut DB::Connection,
        context: MessageContext,
        raise: impl FnOnce(&mut UnitOfWork<'_, DB>) -> Result<(), Error>,
    ) -> Result<(), Error> {
        let mut unit = self.join_unmarked(transaction, context).await?;
        raise(&mut unit)?;
        unit.commit().await
    }
}
