//! Enqueues a job for an owner: its event, and a row by which the owner finds it.

use std::fmt::Display;
use std::time::Duration;

use uuid::Uuid;

use super::JobId;
use super::handle::last_job;
use crate::domain::{EventSet, KeyWriter, MessageContext, Tenants};
use crate::handler::DeclaredJob;
use crate::handler::{CallRegistration, HandlerRegistration};
use crate::store::{Backend, Error, Owner};
use crate::unit_of_work::{Outbox, UnitOfWork};

/// The jobs of one function and one owner.
#[derive(Clone)]
pub(super) struct Scope {
    pub(super) owner: Owner,
    pub(super) handler: &'static HandlerRegistration,
}

impl Scope {
    /// `context` has its tenant, if it needs one.
    pub(super) fn new(
        call: &CallRegistration,
        tenants: Option<&Tenants>,
        context: &MessageContext,
        owner: &dyn Display,
    ) -> Result<Self, Error> {
        let refused =
            |problem| Error::InvalidArgument(format!("the job `{}` {problem}", call.function));
        let is_own =
            |one: &&HandlerRegistration| one.after.is_some_and(|its| its.name == call.name);
        let handler = HandlerRegistration::all().find(is_own);
        let handler = handler.ok_or_else(|| refused("has no handler in this program; add the word `handler` to its attribute, or link the crate of its handler"))?;
        if !handler.can_cancel() {
            return Err(refused(
                "can't have an id; give its handler the key \"{message_id}\", and no `sequence`",
            ));
        }
        let mut key = KeyWriter::new();
        key.value(owner);
        let key = key.finish().map_err(|_| {
            refused("has an owner that can't be formatted; fix the `Display` of its type")
        })?;
        let tenant = tenants.and_then(|tenants| tenants.named_in(&context.headers));
        let owner = Owner {
            job: call.name,
            key: KeyWriter::within(tenant, &key),
        };
        Ok(Self { owner, handler })
    }
}

/// Jobs.
impl<DB: Backend> UnitOfWork<'_, DB> {
    /// Raises the event of the job `J`, and stores the job for its owner. The [module](crate::jobs) has an example.
    ///
    /// The owner is any value that names who may see the job, such as a user's id. In a service with tenants, it belongs to
    /// the tenant of the context. Like [`connection`](Self::connection), this opens the transaction.
    ///
    /// # Errors
    /// [`Error::InvalidArgument`] if the program links no handler of `J`, or its key is not `"{message_id}"`. Also the errors
    /// of [`raise`](Self::raise) and [`connection`](Self::connection).
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn enqueue<J: DeclaredJob<Event: EventSet>>(
        &mut self,
        owner: impl Display,
        event: J::Event,
    ) -> Result<JobId<J>, Error> {
        self.enqueue_after(owner, event, Duration::ZERO).await
    }

    /// Like [`enqueue`](Self::enqueue), for a job that is due after a delay.
    ///
    /// # Errors
    /// Those of [`enqueue`](Self::enqueue) and [`raise_after`](Self::raise_after).
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn enqueue_after<J: DeclaredJob<Event: EventSet>>(
        &mut self,
        owner: impl Display,
        event: J::Event,
        wait: Duration,
    ) -> Result<JobId<J>, Error> {
        let tenants = self.outbox().inner.tenants;
        let scope = Scope::new(J::REGISTRATION, tenants, self.context(), &owner)?;
        self.enqueue_for(&scope, event, wait).await.map(JobId::from)
    }

    pub(super) async fn enqueue_for(
        &mut self,
        scope: &Scope,
        event: impl EventSet,
        wait: Duration,
    ) -> Result<Uuid, Error> {
        match wait.is_zero() {
            true => self.raise(event)?,
            false => self.raise_after(event, wait)?,
        }
        let outbox = self.outbox().clone();
        let (handle, message) = last_job(&outbox, Some(&mut self.stage), scope.handler.consumer)?;
        let text = handle.to_string();
        let connection = self.begin_step().await?;
        let added = outbox
            .inner
            .store
            .add_owned(connection, &scope.owner, &text, &message);
        added.await.map_err(Error::database("enqueueing a job"))?;
        self.finish_step(Some(scope.owner.job));
        Ok(handle.message.id)
    }
}

/// Jobs.
impl<DB: Backend> Outbox<DB> {
    /// Like [`UnitOfWork::enqueue`], in your open transaction. See [`raise_in`](Self::raise_in).
    ///
    /// # Errors
    /// Those of [`UnitOfWork::enqueue`] and [`raise_in`](Self::raise_in). Roll the transaction back then.
    ///
    /// # Cancel safety
    /// After a cancelled call, roll the transaction back.
    pub async fn enqueue_in<J: DeclaredJob<Event: EventSet>>(
        &self,
        transaction: &mut DB::Connection,
        context: MessageContext,
        owner: impl Display,
        event: J::Event,
    ) -> Result<JobId<J>, Error> {
        let mut unit = self.join_unmarked(transaction, context).await?;
        let id = unit.enqueue(owner, event).await?;
        unit.commit().await.map(|()| id)
    }
}
