//! `execute` and `transact`: one call begins a unit of work, commits it, and repeats it after a conflict.
//!
//! The closures are `FnOnce + Clone`, not `FnMut`. So an attempt can consume what it captures, and can't change it for
//! the next one. The compiler prints the line of a missing bound, so the comment in that line is for users.
//!
//! `execute` returns a boxed future, because the compiler reports each mistake in the call of an `async fn` three times.

mod error;
mod signature;

use futures_util::future::BoxFuture;

pub use self::error::CommandError;
use self::signature::{CommandResult, CommandTarget, StoredAnswer};
use super::aggregates::if_match::IfMatch;
use super::once::{Once, OnceRequest};
use super::outbox::Outbox;
use super::retry::{MAX_ATTEMPTS, repeat};
use super::work::UnitOfWork;
use crate::domain::{Aggregate, MessageContext};
use crate::store::{Backend, Error, Stores};

/// Commands.
impl<DB: Backend> Outbox<DB> {
    /// Runs a command: loads an aggregate, calls `change`, saves the aggregate, and commits.
    ///
    /// | `change` returns | this method returns | stored |
    /// |---|---|---|
    /// | `()` | `Result<(), Error>` | the changes and events |
    /// | `Result<T, E>` | `Result<T, CommandError<E>>` | nothing after an `Err` |
    ///
    /// `id` is `&id`, or `(&id, seen)` to demand the version that a client has seen: an `i64`, an [`IfMatch`] or an
    /// `Option<IfMatch>`.
    ///
    /// If another writer commits first, the command locks the aggregate's row, and runs a clone of `change` on the new
    /// state. So `change` must have no effect outside of the aggregate. In a handler, use
    /// [`update`](UnitOfWork::update) instead.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[aggregate] pub struct Policy { id: i64, root: AggregateRoot }
    /// # pub struct Terminated;
    /// # impl Policy { fn terminate(&mut self, _: u8) -> Result<i64, Terminated> { Ok(0) } }
    /// async fn terminate<DB: Stores<Policy>>(outbox: &Outbox<DB>, id: i64, day: u8) -> Result<i64, CommandError<Terminated>> {
    ///     outbox.execute(MessageContext::new(), &id, |policy: &mut Policy| policy.terminate(day)).await
    /// }
    /// ```
    ///
    /// # Errors
    /// [`CommandError::Rejected`] with the error of `change`. [`Error::NotFound`] if the aggregate does not exist,
    /// [`Error::VersionMismatch`] if it has another version than `seen`, and the errors of [`UnitOfWork::save`] and
    /// [`UnitOfWork::commit`].
    ///
    /// # Cancel safety
    /// A cancelled command has stored either everything or nothing.
    pub fn execute<'a, A: Aggregate, R: CommandResult + 'a, F>(
        &'a self,
        context: MessageContext,
        id: impl CommandTarget<'a, A>,
        change: F,
    ) -> BoxFuture<'a, Result<R::Value, R::Error>>
    where
        DB: Stores<A>,
        R::Value: Send,
        F: FnOnce(&mut A) -> R + Send + 'a,
        F: Clone, // it runs again after a conflict: return results, don't assign them
    {
        let (id, seen) = id.parts();
        let work = async move |uow: &mut UnitOfWork<'_, DB>| uow.apply(id, seen, change).await;
        Box::pin(self.transact(context, work))
    }

    /// Like [`execute`](Self::execute), but a repeated request gets the value of the first one.
    ///
    /// The value needs serde's traits, and is stored as the answer of [`begin_once`](Self::begin_once). After an error, nothing is stored, so a
    /// repetition is executed.
    ///
    /// # Errors
    /// The errors of `execute`, `begin_once` and [`OnceUnitOfWork::commit`](crate::OnceUnitOfWork::commit).
    ///
    /// # Cancel safety
    /// A cancelled command has stored either everything or nothing. Repeat the request to get its value.
    pub fn execute_once<'a, A: Aggregate, R: CommandResult + 'a, F>(
        &'a self,
        context: MessageContext,
        request: &'a OnceRequest,
        id: impl CommandTarget<'a, A>,
        change: F,
    ) -> BoxFuture<'a, Result<R::Value, R::Error>>
    where
        DB: Stores<A>,
        R::Value: StoredAnswer + Send,
        F: FnOnce(&mut A) -> R + Send + 'a,
        F: Clone, // it runs again after a conflict: return results, don't assign them
    {
        let (id, seen) = id.parts();
        let work = async move |uow: &mut UnitOfWork<'_, DB>| uow.apply(id, seen, change).await;
        Box::pin(self.transact_once(context, request, work))
    }

    /// Runs an async closure with a unit of work, and commits if it returns `Ok`. Use it for new aggregates, several
    /// aggregates and your own SQL.
    ///
    /// If the unit of work has a conflict, a clone of `work` runs with a new one, by the rules of [`retry`](Self::retry).
    /// So create new aggregates inside of `work`, and call no other system there. The error type only needs
    /// `From<Error>`, so a serialization failure of your own SQL is not recognised: wrap the call in `retry` for that.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[aggregate] pub struct Account { id: i64, cents: i64, root: AggregateRoot }
    /// async fn transfer<DB: Stores<Account>>(outbox: &Outbox<DB>, from: i64, to: i64) -> Result<()> {
    ///     outbox.transact(MessageContext::new(), async |uow| {
    ///         uow.update(&from, |account: &mut Account| account.cents -= 100).await?;
    ///         uow.update(&to, |account: &mut Account| account.cents += 100).await
    ///     }).await
    /// }
    /// ```
    ///
    /// If the compiler can't infer the error type, name it: `async |uow| -> Result<_> { .. }`.
    ///
    /// # Errors
    /// The error of `work`, and the errors of [`begin`](Self::begin), [`UnitOfWork::commit`] and `retry`.
    ///
    /// # Cancel safety
    /// A cancelled call has stored either everything or nothing.
    pub async fn transact<T, E, F>(&self, context: MessageContext, work: F) -> Result<T, E>
    where
        E: From<Error>, // the commit can fail: add a variant with `#[from] outbox_runtime::Error`
        F: AsyncFnOnce(&mut UnitOfWork<'_, DB>) -> Result<T, E>,
        F: Clone, // it runs again after a conflict: create aggregates inside, and return results
    {
        let attempt = move |number| {
            let (context, work) = (context.clone(), work.clone());
            async move {
                let mut uow = self.begin(context).await?;
                uow.begin_attempt(number).await?;
                let value = work(&mut uow).await?;
                uow.commit().await?;
                Ok(value)
            }
        };
        repeat(attempt, |_, notes| notes.has_conflict).await
    }

    /// Like [`transact`](Self::transact), but a repeated request gets the value of the first one, as with
    /// [`execute_once`](Self::execute_once).
    ///
    /// # Errors
    /// The errors of `transact`, [`begin_once`](Self::begin_once) and
    /// [`OnceUnitOfWork::commit`](crate::OnceUnitOfWork::commit).
    ///
    /// # Cancel safety
    /// A cancelled call has stored either everything or nothing. Repeat the request to get its value.
    pub async fn transact_once<T, E, F>(
        &self,
        context: MessageContext,
        request: &OnceRequest,
        work: F,
    ) -> Result<T, E>
    where
        T: StoredAnswer,
        E: From<Error>, // the commit can fail: add a variant with `#[from] outbox_runtime::Error`
        F: AsyncFnOnce(&mut UnitOfWork<'_, DB>) -> Result<T, E>,
        F: Clone, // it runs again after a conflict: create aggregates inside, and return results
    {
        let attempt = move |number| {
            let (context, work) = (context.clone(), work.clone());
            async move {
                let mut uow = match self.begin_once(context, request).await? {
                    Once::Done(value) => return Ok(value),
                    Once::New(uow) => uow,
                };
                uow.begin_attempt(number).await?;
                let value = work(&mut uow).await?;
                Ok(uow.commit(value).await?)
            }
        };
        repeat(attempt, |_, notes| notes.has_conflict).await
    }
}

impl<DB: Backend> UnitOfWork<'_, DB> {
    async fn begin_attempt(&mut self, number: u32) -> Result<(), Error> {
        self.retry_lock.is_repeated = number > 1;
        if DB::CAPABILITIES.has_single_writer && number == MAX_ATTEMPTS {
            // The write lock stands for the row locks of the last attempt.
            Box::pin(self.flush()).await?;
        }
        Ok(())
    }

    /// The work of `execute`.
    async fn apply<A: Aggregate, R: CommandResult>(
        &mut self,
        id: &A::Id,
        seen: IfMatch,
        change: impl FnOnce(&mut A) -> R,
    ) -> Result<R::Value, R::Error>
    where
        DB: Stores<A>,
    {
        // `change` can't wait for anything, so an early lock is safe, and ends the race.
        let mut aggregate = match self.retry_lock.is_repeated {
            true => self.get_for_update::<A>(id).await?,
            false => self.get::<A>(id).await?,
        };
        seen.check(&aggregate)?;
        let value = change(&mut aggregate).into_result()?;
        self.save(&mut aggregate).await?;
        Ok(value)
    }
}
