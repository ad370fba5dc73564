use std::fmt;
use std::marker::PhantomData;
use std::ops::{Deref, DerefMut};
use std::time::Duration;

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::request::OnceRequest;
use super::reserve::RequestKey;
use crate::domain::{CopyComparison, InvalidValue, MessageContext};
use crate::store::commit::storable;
use crate::store::{AnswerRow, Backend, Error, OnceError, RequestRow, UsageError};
use crate::unit_of_work::transaction::access::Link;
use crate::unit_of_work::{Outbox, UnitOfWork};

/// Maximum size of an answer as JSON.
const MAX_ANSWER_BYTES: usize = 256 * 1_024;

/// The result of [`Outbox::begin_once`], which has an example. `A` is the type of the answer.
#[must_use = "return the stored answer, or execute the request and commit"]
#[allow(clippy::large_enum_variant, reason = "it is matched at once")]
pub enum Once<DB: Backend, A> {
    /// The request is new. Execute it, and commit its answer.
    New(OnceUnitOfWork<DB, A>),
    /// The request was executed before. This is its answer.
    Done(A),
}

/// A [`UnitOfWork`] that holds the key of a request, and commits with an answer.
///
/// It dereferences to the unit of work. If you drop it or roll it back, the key is free again.
/// [`Outbox::begin_once`] has an example.
pub struct OnceUnitOfWork<DB: Backend, A> {
    inner: UnitOfWork<'static, DB>,
    request: Option<RequestRow>,
    max_wait: Duration,
    answer: PhantomData<fn(A) -> A>,
}

/// Requests that clients can repeat.
impl<DB: Backend> Outbox<DB> {
    /// Begins a unit of work for a request, or returns the answer if the request was executed before.
    ///
    /// It opens the transaction and reserves the request's key. The key, the answer and the changes commit together. A
    /// concurrent duplicate waits here, and then gets that answer. After a rollback, the duplicate is executed instead.
    ///
    /// After [`Error::CommitOutcomeUnknown`] or a cancellation, repeat the request. [Retention](crate::retention)
    /// removes old keys; the default of an `App` is 30 days.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// use outbox_runtime::{IdempotencyKey, Once, OnceRequest, Stores};
    ///
    /// # #[aggregate] pub struct Account { id: i64, cents: i64, root: AggregateRoot }
    /// async fn deposit<DB: Stores<Account>>(
    ///     outbox: &Outbox<DB>,
    ///     user: &str,
    ///     key: &IdempotencyKey,
    ///     (id, cents): (i64, i64),
    /// ) -> Result<i64> {
    ///     let request = OnceRequest::new("accounts.deposit", user, key, &(id, cents))?;
    ///     match outbox.begin_once(MessageContext::new(), &request).await? {
    ///         Once::Done(balance) => Ok(balance),
    ///         Once::New(mut uow) => {
    ///             let mut account = uow.get::<Account>(&id).await?;
    ///             account.cents += cents;
    ///             uow.save(&mut account).await?;
    ///             uow.commit(account.cents).await
    ///         }
    ///     }
    /// }
    /// ```
    ///
    /// # Errors
    /// [`OnceError::KeyReused`] if the key was used with another body, [`OnceError::InProgress`] after
    /// [`max_wait`](OnceRequest::max_wait), [`OnceError::UnreadableAnswer`] if the stored answer is not an `A`,
    /// the errors of [`begin`](Self::begin), [`Error::Database`] or [`Error::Busy`] if the database fails.
    ///
    /// # Cancel safety
    /// Cancelling it has no effect: the key is free again.
    pub async fn begin_once<A: Serialize + DeserializeOwned>(
        &self,
        context: MessageContext,
        request: &OnceRequest,
    ) -> Result<Once<DB, A>, Error> {
        let context = self.complete(context)?;
        self.inner.check_keys_of_requests().await?;
        let row = request.row_for(self.inner.tenants, &context);
        self.begin_request(context, row, request.max_wait).await
    }

    async fn begin_request<A: DeserializeOwned>(
        &self,
        context: MessageContext,
        request: Option<RequestRow>,
        max_wait: Duration,
    ) -> Result<Once<DB, A>, Error> {
        let mut inner = self.begin(context).await?;
        if let Some(row) = request {
            let reserving = Box::pin(self.reserve_request(row, max_wait));
            match self
                .inner
                .unless_lost("beginning a request", reserving)
                .await?
            {
                RequestKey::New(transaction) => inner.access.link = Link::Transaction(transaction),
                RequestKey::Done(json) => {
                    // An aggregate that the caller has created in advance was not forgotten.
                    inner.step.tracker.rolled_back();
                    return Ok(Once::Done(decode(row.operation, &json)?));
                }
            }
            inner.unanswered = Some(row.id);
            // The key belongs to the current tenant, which must not change.
            inner.access.is_used = true;
        }
        Ok(Once::New(OnceUnitOfWork {
            inner,
            request,
            max_wait,
            answer: PhantomData,
        }))
    }
}

impl<DB: Backend, A: Serialize + DeserializeOwned> OnceUnitOfWork<DB, A> {
    /// Commits the key, the answer, and all changes and events in one transaction. Returns the answer.
    ///
    /// The answer is stored as JSON of at most 256 KiB.
    ///
    /// # Errors
    /// [`UsageError::ChangesWithError`] if the answer is an `Err`, and the unit of work has changes or has lent its
    /// [`connection`](UnitOfWork::connection). Use [`reject`](Self::reject) for such an answer.
    ///
    /// [`OnceError::Encode`], [`OnceError::AnswerTooLarge`] or [`Error::Unstorable`] if the answer can't be stored and
    /// read back, and the errors of [`UnitOfWork::commit`]. Nothing is stored and the key is free, except possibly after
    /// [`Error::CommitOutcomeUnknown`].
    ///
    /// # Cancel safety
    /// A cancelled commit has stored either everything or nothing. Repeat the request to get its answer.
    pub async fn commit(self, answer: A) -> Result<A, Error> {
        if self.inner.step.tracker.may_write() && is_error(&answer) {
            self.rollback().await?;
            return Err(UsageError::ChangesWithError.into());
        }
        self.commit_with_error(answer).await
    }

    /// Like [`commit`](Self::commit), but also commits the changes if the answer is an `Err`. For example, a failed login
    /// can count its attempt.
    ///
    /// # Errors
    /// The other errors of [`commit`](Self::commit).
    ///
    /// # Cancel safety
    /// See [`commit`](Self::commit).
    pub async fn commit_with_error(mut self, answer: A) -> Result<A, Error> {
        if let Some(request) = self.request {
            self.inner.step.begin()?;
            // `mem::swap` can replace the unit of work.
            if self.inner.unanswered.take() != Some(request.id) {
                return Err(Error::MustRollBack);
            }
            let json = encode(request.operation, &answer)?;
            self.inner.stage.answer(AnswerRow { request, json });
            self.inner.step.finish();
        }
        self.inner.commit().await?;
        Ok(answer)
    }

    /// Rolls back all changes and events, and stores only the answer, so that each repetition gets the same rejection.
    /// It also works after a failed operation, such as a violated constraint.
    ///
    /// Send the returned answer to the client. The rollback frees the key for a moment. If a concurrent duplicate is
    /// executed then, its answer is the stored one, and both get it.
    ///
    /// # Errors
    /// The errors of [`Outbox::begin_once`] and [`commit`](Self::commit). The changes are rolled back in each case.
    ///
    /// # Cancel safety
    /// After a cancelled call, the changes are rolled back, and the answer may or may not be stored.
    pub async fn reject(self, answer: A) -> Result<A, Error> {
        let outbox = self.inner.outbox.clone();
        // A savepoint would keep the key, but would cost each request a round trip.
        self.inner.rollback().await?;
        let begun = outbox.begin_request(
            MessageContext::new().without_tenant(),
            self.request,
            self.max_wait,
        );
        match begun.await? {
            Once::New(empty) => empty.commit(answer).await,
            Once::Done(stored) => Ok(stored),
        }
    }

    /// Rolls everything back, and frees the key.
    ///
    /// # Errors
    /// See [`UnitOfWork::rollback`].
    ///
    /// # Cancel safety
    /// After a cancelled call, everything is still rolled back.
    pub async fn rollback(self) -> Result<(), Error> {
        self.inner.rollback().await
    }
}

/// Whether an answer is serialized as the variant `Err`.
fn is_error(answer: &impl Serialize) -> bool {
    const TAG: &[u8] = br#"{"Err":"#;
    let mut start = [0; TAG.len()];
    // It stops with an error when the buffer is full.
    let _ = serde_json::to_writer(start.as_mut_slice(), answer);
    start == TAG
}

fn encode<A: Serialize + DeserializeOwned>(
    operation: &'static str,
    answer: &A,
) -> Result<String, Error> {
    // The error of a `Serialize` can contain values.
    let part = "answer";
    let json = serde_json::to_string(answer).map_err(|_| OnceError::Encode { operation, part })?;
    if json.len() > MAX_ANSWER_BYTES {
        return Err(Error::Once(OnceError::AnswerTooLarge {
            operation,
            bytes: json.len(),
            limit: MAX_ANSWER_BYTES,
        }));
    }
    // `commit` does not require `PartialEq`.
    let compare = |_: &A, _: &A| CopyComparison::Unknown;
    storable::check("the answer of", operation, answer, &json, &compare)?;
    Ok(json)
}

fn decode<A: DeserializeOwned>(operation: &'static str, json: &str) -> Result<A, OnceError> {
    InvalidValue::read_json(json).map_err(|reason| OnceError::UnreadableAnswer {
        operation,
        reason: Box::new(reason),
    })
}

impl<DB: Backend, A> Deref for OnceUnitOfWork<DB, A> {
    type Target = UnitOfWork<'static, DB>;

    fn deref(&self) -> &Self::Target {
        &self.inner
    }
}

impl<DB: Backend, A> DerefMut for OnceUnitOfWork<DB, A> {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.inner
    }
}

impl<DB: Backend, A> fmt::Debug for OnceUnitOfWork<DB, A> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("OnceUnitOfWork").field(&self.inner).finish()
    }
}

impl<DB: Backend, A> fmt::Debug for Once<DB, A> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::New(unit_of_work) => f.debug_tuple("New").field(unit_of_work).finish(),
            Self::Done(_) => f.debug_tuple("Done").finish_non_exhaustive(),
        }
    }
}
