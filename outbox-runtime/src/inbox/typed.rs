//! What the inbox needs the type of the database for: the units of work of handlers.

use std::any::Any;
use std::sync::Arc;

use futures_util::TryFutureExt;
use futures_util::future::{BoxFuture, ready};
use tokio::sync::Notify;
use tracing::Span;

use super::failure::Failure;
use crate::domain::{AnyEvent, HandledMessage, Message, MessageContext};
use crate::handler::{BatchCall, HandlerCall, HandlerError, HandlerRegistration, States};
use crate::saga::handlers::fire_timeouts;
use crate::service::{AfterCommit, Service, WriteTransaction};
use crate::store::{Backend, Error};
use crate::unit_of_work::{
    CommitProgress, Footprint, Group, GroupCall, GroupHandler, Leaving, Outbox, PendingCommits,
    UnitOfWork, WrittenChanges,
};

type Step<'a, T, E = Error> = BoxFuture<'a, Result<T, E>>;

/// An [`Outbox`] of any database.
pub(crate) trait TypedOutbox: Send + Sync {
    fn untyped(&self) -> &Service;
    fn supports(&self, handler: &HandlerRegistration) -> bool;
    fn takes_slices(&self, handler: &HandlerRegistration) -> bool;
    fn begin_work(
        &self,
        transaction: WriteTransaction,
        cause: MessageContext,
    ) -> Box<dyn TypedWork>;
    fn fire_timeouts<'a>(&'a self, all: &'a [(&'a str, i64)]) -> Step<'a, Vec<bool>>;
    /// After the inner error, the transaction can continue without the event.
    fn write_event<'a>(
        &'a self,
        transaction: &'a mut WriteTransaction,
        cause: &'a MessageContext,
        event: &'a dyn AnyEvent,
    ) -> Step<'a, Result<(), Error>>;
    /// Returns `None` if the database can't combine writes.
    fn shared_group(&self) -> Option<Box<dyn TypedGroup>>;
}

/// The [`Group`] of the handlers that share their commits.
pub(crate) trait TypedGroup: Send + Sync {
    fn begin(&self, cause: MessageContext, leaving: Leaving) -> Box<dyn TypedWork>;
    fn asked(&self) -> &Notify;
    fn waiting(&self) -> usize;
    fn answer<'a>(&'a self, transaction: &'a mut WriteTransaction) -> Step<'a, ()>;
    fn refuse(&self);
    fn end_collection(&self);
    fn write<'a>(
        &'a self,
        transaction: &'a mut WriteTransaction,
        units: Vec<&'a mut dyn TypedWork>,
    ) -> Step<'a, WrittenChanges>;
}

/// One call of a handler.
pub(crate) struct Arguments<'a> {
    pub(super) handler: &'a HandlerRegistration,
    /// Several only if the handler takes slices.
    pub(super) messages: Vec<&'a Message>,
    /// The lane and the row of a single parked message.
    pub(super) parked_in: Option<&'a str>,
    pub(super) answer: Option<&'a str>,
    pub(super) states: &'a States,
    pub(super) pending: Option<Arc<PendingCommits>>,
}

/// A grouped handler with its states.
pub(crate) struct Function<'a>(pub(super) &'a HandlerRegistration, pub(super) &'a States);

impl<DB: Backend> GroupHandler<DB, Failure> for Function<'_> {
    fn call<'a>(
        &'a self,
        unit: &'a mut UnitOfWork<'static, DB>,
        message: &'a Message,
    ) -> Step<'a, (), Failure> {
        let called = unit.call(Arguments {
            handler: self.0,
            messages: vec![message],
            parked_in: None,
            answer: None,
            states: self.1,
            pending: None,
        });
        Box::pin(called.map_err(|error| Failure::of_handler(&error)))
    }
}

/// The [`UnitOfWork`] of a handler.
pub(crate) trait TypedWork: Any + Send {
    fn call<'a>(&'a mut self, arguments: Arguments<'a>) -> Step<'a, (), HandlerError>;
    /// Returns for each call whether it has left the group.
    fn call_group<'a>(
        &'a mut self,
        function: Function<'a>,
        calls: Vec<GroupCall<'a>>,
    ) -> Step<'a, Vec<bool>, Failure>;
    fn connection_address(&mut self) -> Option<usize>;
    fn has_parked(&self) -> bool;
    fn has_events(&self) -> bool;
    fn footprint(&self) -> Footprint;
    fn prepare_shared(&mut self) -> Result<(Span, Vec<u64>), Error>;
    fn roll_back(self: Box<Self>) -> Step<'static, ()>;
    /// Writes its changes, and returns the open transaction.
    fn write(self: Box<Self>) -> Step<'static, (WriteTransaction, WrittenChanges)>;
    fn commit_with(
        self: Box<Self>,
        earlier: WrittenChanges,
        after: AfterCommit,
        progress: &CommitProgress,
    ) -> Step<'_, Option<WriteTransaction>>;
}

impl<DB: Backend> TypedOutbox for Outbox<DB> {
    fn untyped(&self) -> &Service {
        &self.inner
    }

    fn supports(&self, handler: &HandlerRegistration) -> bool {
        handler.entry::<DB>().is_some()
    }

    fn takes_slices(&self, handler: &HandlerRegistration) -> bool {
        handler.batch_entry::<DB>().is_some()
    }

    fn begin_work(
        &self,
        transaction: WriteTransaction,
        cause: MessageContext,
    ) -> Box<dyn TypedWork> {
        Box::new(self.begin_within(transaction, cause))
    }

    fn fire_timeouts<'a>(&'a self, all: &'a [(&'a str, i64)]) -> Step<'a, Vec<bool>> {
        Box::pin(fire_timeouts(self, all))
    }

    fn write_event<'a>(
        &'a self,
        transaction: &'a mut WriteTransaction,
        cause: &'a MessageContext,
        event: &'a dyn AnyEvent,
    ) -> Step<'a, Result<(), Error>> {
        Box::pin(self.write_optional_event(transaction, cause, event))
    }

    fn shared_group(&self) -> Option<Box<dyn TypedGroup>> {
        match DB::ONE_STATEMENT {
            true => Some(Box::new(Group::for_shared_commits(self))),
            false => None,
        }
    }
}

impl<DB: Backend> TypedGroup for Arc<Group<DB>> {
    fn begin(&self, cause: MessageContext, leaving: Leaving) -> Box<dyn TypedWork> {
        Group::begin(self, cause, leaving)
    }

    fn asked(&self) -> &Notify {
        Group::asked(self)
    }

    fn waiting(&self) -> usize {
        Group::waiting(self)
    }

    fn answer<'a>(&'a self, transaction: &'a mut WriteTransaction) -> Step<'a, ()> {
        Box::pin(Group::answer(self, transaction))
    }

    fn refuse(&self) {
        Group::refuse(self);
    }

    fn end_collection(&self) {
        Group::end_collection(self);
    }

    fn write<'a>(
        &'a self,
        transaction: &'a mut WriteTransaction,
        units: Vec<&'a mut dyn TypedWork>,
    ) -> Step<'a, WrittenChanges> {
        let typed = units
            .into_iter()
            .map(|unit| (unit as &mut dyn Any).downcast_mut());
        match typed.collect() {
            Some(units) => Box::pin(Group::write(self, transaction, units)),
            None => Box::pin(ready(Err(Error::MustRollBack))),
        }
    }
}

impl<DB: Backend> TypedWork for UnitOfWork<'static, DB> {
    fn call<'a>(&'a mut self, call: Arguments<'a>) -> Step<'a, (), HandlerError> {
        self.pending = call.pending;
        if let (&[message], Some(entry)) = (&*call.messages, call.handler.entry()) {
            let (consumer, id) = (call.handler.consumer, message.metadata.message_id);
            self.handled = Some(HandledMessage { consumer, id });
            return (entry.call)(HandlerCall {
                message,
                answer: call.answer,
                parked_in: call.parked_in,
                unit_of_work: self,
                states: call.states,
            });
        }
        let Some(entry) = call.handler.batch_entry() else {
            return Box::pin(ready(Err(HandlerError::transient("it takes no slices"))));
        };
        (entry.call)(BatchCall {
            messages: call.messages,
            unit_of_work: self,
            states: call.states,
        })
    }

    fn call_group<'a>(
        &'a mut self,
        function: Function<'a>,
        calls: Vec<GroupCall<'a>>,
    ) -> Step<'a, Vec<bool>, Failure> {
        Box::pin(async move { self.host(calls, &function).await })
    }

    fn connection_address(&mut self) -> Option<usize> {
        Self::connection_address(self)
    }

    fn has_parked(&self) -> bool {
        Self::has_parked(self)
    }

    fn has_events(&self) -> bool {
        Self::has_events(self)
    }

    fn footprint(&self) -> Footprint {
        Self::footprint(self)
    }

    fn prepare_shared(&mut self) -> Result<(Span, Vec<u64>), Error> {
        Self::prepare_shared(self)
    }

    fn roll_back(self: Box<Self>) -> Step<'static, ()> {
        Box::pin(self.rollback())
    }

    fn write(self: Box<Self>) -> Step<'static, (WriteTransaction, WrittenChanges)> {
        Box::pin(self.into_transaction())
    }

    fn commit_with(
        self: Box<Self>,
        earlier: WrittenChanges,
        after: AfterCommit,
        progress: &CommitProgress,
    ) -> Step<'_, Option<WriteTransaction>> {
        Box::pin(self.commit_then(earlier, after, progress))
    }
}
