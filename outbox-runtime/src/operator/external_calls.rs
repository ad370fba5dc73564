//! External calls for operators: list the unsettled ones, and settle them. Start with [`ExternalCalls`].
//!
//! A call is unsettled while it may have been sent and has no answer. If its
//! [`on_unknown`](macro@crate::external_call) allows no further request, its message becomes a dead letter. An operator
//! then finds out at the provider what happened, and settles the call. That also requeues the message.

mod shape;

use std::fmt;
use std::time::Duration;

use serde::Serialize;
use uuid::Uuid;

use self::shape::Shape;
use super::mode::Mode;
use super::note::Note;
use crate::domain::MessageId;
use crate::handler::HandlerRegistration;
use crate::operator::operations::{OperationError, Operations};
use crate::service::{Service, store_read};
use crate::store::commit::storable;
use crate::store::{
    Backend, CallRow, CallState, Error, JobCondition, JobRef, Session, Signal, SqlResult,
    next_call_key,
};
use crate::unit_of_work::Outbox;

const MAX_LIMIT: u32 = 1_000;
const SETTLING: &str = "settling an external call";

impl<DB: Backend> Outbox<DB> {
    /// Lists and settles external calls whose result is unknown.
    pub fn external_calls(&self) -> ExternalCalls {
        ExternalCalls {
            operations: self.operations(),
        }
    }
}

/// Lists and settles external calls, from [`Outbox::external_calls`].
///
/// ```
/// use outbox_runtime::dead_letters::Note;
/// use outbox_runtime::external_calls::Settlement;
/// use outbox_runtime::prelude::*;
///
/// async fn repair<DB: Backend>(outbox: &Outbox<DB>) -> Result<(), Box<dyn std::error::Error>> {
///     let calls = outbox.external_calls();
///     for call in calls.list(None, 100).await? {
///         println!("{} {}: search for the key {}", call.id, call.name, call.key);
///     }
///     let happened = Settlement::happened(&"receipt-4711")?;
///     println!("{} message(s) would continue", calls.dry_run(17, &happened).await?.messages);
///     calls.settle(17, &happened, Note::new("ada", "found in the provider's dashboard")?).await?;
///     Ok(())
/// }
/// ```
#[derive(Debug, Clone)]
pub struct ExternalCalls {
    operations: Operations,
}

/// A call that may have been sent and has no answer. [`ExternalCalls`] has an example.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct UnsettledCall {
    /// The id for [`ExternalCalls::settle`].
    pub id: i64,
    /// The name in `#[external_call]`.
    pub name: String,
    /// The idempotency key that the provider has received.
    pub key: Uuid,
    /// The first message that needed the call.
    pub message_id: MessageId,
    /// The consumer of that message.
    pub consumer: String,
    /// The handler's key for that message, such as `order-17:charge`.
    pub idempotency_key: String,
    /// Whether an instance is making a request. Otherwise, the result is unknown.
    pub is_running: bool,
    /// Whether the result is unknown, and the runtime finds it out without an operator. Only lists set it.
    pub is_retried: bool,
    /// The id of the aggregate whose event has caused the call. Only lists set it.
    pub aggregate_id: Option<String>,
    /// The number of requests, including those of an `ask` function.
    pub attempts: u64,
    /// The time since the first request that may have had an effect.
    pub age: Duration,
    /// The error of the last failed request; `None` if there was none, as after a crash.
    pub last_cause: Option<String>,
}

/// What an operator has found out about a call. [`ExternalCalls`] has an example.
#[derive(Clone, PartialEq, Eq)]
pub struct Settlement {
    answer: Option<String>,
    /// The key and the number of requests that had no effect.
    checked: Option<(Uuid, u64)>,
}

impl Settlement {
    /// The call happened. Its handler receives `answer`: a value of the call's type, or a `serde_json::Value`.
    ///
    /// # Errors
    /// The error of `answer`'s `Serialize` implementation, or an error if a number is NaN or infinite.
    pub fn happened(answer: &impl Serialize) -> serde_json::Result<Self> {
        let json = serde_json::to_string(answer)?;
        storable::check_numbers("the answer", answer, &json)
            .map_err(<serde_json::Error as serde::ser::Error>::custom)?;
        Ok(Self {
            answer: Some(json),
            checked: None,
        })
    }

    /// The call had no effect. It is sent again with a new key.
    ///
    /// List the `call` before you check it at the provider. If there was a request since, the settlement is refused.
    pub const fn did_not_happen(call: &UnsettledCall) -> Self {
        Self {
            answer: None,
            checked: Some((call.key, call.attempts)),
        }
    }

    const fn action(&self) -> &'static str {
        match self.answer {
            Some(_) => "happened",
            None => "did_not_happen",
        }
    }
}

/// Leaves out the answer.
impl fmt::Debug for Settlement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.action())
    }
}

/// What settling a call did or would do. [`ExternalCalls`] has an example.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct SettlementReport {
    /// The call before the change.
    pub call: UnsettledCall,
    /// The number of parked messages that continue; 0 if the message was discarded.
    pub messages: u64,
    /// The types and field names of the provider's last 20 answers to calls with this name, such as
    /// `{"amount": integer, "note"?: string or null}`. `None` if there are none.
    pub expected_shape: Option<String>,
    /// Whether the answer has the call's type or, in a program without its handler, the expected shape. `None` if
    /// there is no answer, or nothing to compare it with.
    ///
    /// An answer that does not fit is stored too, because the earlier ones may lack a variant of the type.
    pub answer_fits: Option<bool>,
}

impl ExternalCalls {
    /// Lists up to `limit` unsettled calls in the order of their ids. For the next page, pass the last id as `after`.
    ///
    /// # Errors
    /// [`OperationError`] if `limit` is not between 1 and 1,000, or if the database fails.
    ///
    /// # Cancel safety
    /// Cancel safe: it only reads.
    pub async fn list(
        &self,
        after: Option<i64>,
        limit: u32,
    ) -> Result<Vec<UnsettledCall>, OperationError> {
        self.operations.list_calls(after, limit).await
    }

    /// Reports what [`settle`](Self::settle) would do. It runs the same checks and statements, and rolls back.
    ///
    /// # Errors
    /// The errors of [`settle`](Self::settle).
    ///
    /// # Cancel safety
    /// Cancel safe: it changes nothing.
    pub async fn dry_run(
        &self,
        id: i64,
        settlement: &Settlement,
    ) -> Result<SettlementReport, OperationError> {
        self.operations
            .settle_call(id, settlement, Mode::DryRun)
            .await
    }

    /// Settles a call whose result is unknown, requeues its messages, and stores the note.
    ///
    /// The type of an answer is checked if this program has the call's handler. Otherwise, read
    /// [`SettlementReport::answer_fits`] of a dry run. An operator's answer can be replaced until its message is handled.
    ///
    /// # Errors
    /// [`OperationError`] if the call can't be settled now, if the answer is invalid, or if the database fails.
    ///
    /// # Cancel safety
    /// Cancel safe: it is one transaction.
    pub async fn settle(
        &self,
        id: i64,
        settlement: &Settlement,
        note: Note,
    ) -> Result<SettlementReport, OperationError> {
        self.operations
            .settle_call(id, settlement, Mode::Apply(note))
            .await
    }
}

impl Operations {
    /// See [`ExternalCalls::list`](crate::external_calls::ExternalCalls::list).
    pub async fn list_calls(
        &self,
        after: Option<i64>,
        limit: u32,
    ) -> Result<Vec<UnsettledCall>, OperationError> {
        Error::check_range("limit", limit, MAX_LIMIT)?;
        let mut connection = self.service.connection().await?;
        let calls = self
            .service
            .read_calls(&mut *connection, after.unwrap_or(0), limit.into())
            .await;
        Ok(calls.map_err(Error::database("listing external calls"))?)
    }

    /// See [`ExternalCalls::settle`](crate::external_calls::ExternalCalls::settle).
    pub async fn settle_call(
        &self,
        id: i64,
        settlement: &Settlement,
        mode: Mode,
    ) -> Result<SettlementReport, OperationError> {
        let shape = self.expected_shape(id).await?;
        let mut transaction = self.service.begin_write().await?;
        let connection = transaction.connection();
        let store = &*self.service.store;
        let report = self
            .plan_settlement(connection, id, settlement, shape)
            .await?;
        let Mode::Apply(note) = mode else {
            transaction.rollback().await?;
            return Ok(report);
        };
        let note = note.row(self.service.clock.new_id());
        let action = settlement.action();
        store
            .note_call(connection, id, action, note)
            .await
            .map_err(Error::database(SETTLING))?;
        transaction.commit().await?;
        tracing::info!(
            target: "outbox_runtime::external_calls",
            id,
            operator = note.operator,
            action,
            "an operator settled an external call"
        );
        self.service.signal_now(Signal::Parked).await;
        Ok(report)
    }

    /// It can read many rows, so it runs before the call is locked.
    async fn expected_shape(&self, id: i64) -> Result<Option<Shape>, Error> {
        let answers = store_read!(self.service, SETTLING, earlier_answers(id))?;
        Ok(Shape::of(&answers))
    }

    /// Checks the call, and settles it without a commit. Only these statements show which messages continue.
    async fn plan_settlement(
        &self,
        connection: &mut dyn Session,
        id: i64,
        settlement: &Settlement,
        shape: Option<Shape>,
    ) -> Result<SettlementReport, OperationError> {
        let answer = settlement.answer.as_deref();
        let store = &*self.service.store;
        let mut row = match store.lock_call(connection, id).await {
            Err(sqlx::Error::RowNotFound) => {
                return Err(OperationError::NotFound(format!(
                    "unknown external call {id}; use an id from the list of unsettled calls"
                )));
            }
            row => row.map_err(Error::database(SETTLING))?,
        };
        let answer_fits = match check(&row, settlement)? {
            true => Some(true),
            false => shape.as_ref().zip(answer).map(|(shape, answer)| {
                serde_json::from_str(answer).is_ok_and(|answer| shape.fits(&answer))
            }),
        };
        let mut messages = store
            .wake_messages(connection, id, true)
            .await
            .map_err(Error::database(SETTLING))?;
        if row.state == CallState::Settled {
            // The statement may have waited for a handler with the former answer. The next one sees its commit.
            messages = store
                .wake_messages(connection, id, true)
                .await
                .map_err(Error::database(SETTLING))?;
            if messages == 0 {
                return Err(already_known(id));
            }
        }
        let call = describe(row.clone());
        (row.state, row.key) = match answer {
            Some(_) => (CallState::Settled, row.key),
            None => (CallState::NotSent, next_call_key(row.key)),
        };
        store
            .update_call(connection, &row, answer)
            .await
            .map_err(Error::database(SETTLING))?;
        Ok(SettlementReport {
            call,
            messages,
            expected_shape: shape.map(|shape| shape.to_string()),
            answer_fits,
        })
    }
}

impl Service {
    pub(super) async fn read_calls(
        &self,
        connection: &mut dyn Session,
        after: i64,
        limit: i64,
    ) -> SqlResult<Vec<UnsettledCall>> {
        let rows = self.store.unsettled_calls(connection, after, limit).await?;
        let ids = Vec::from_iter(rows.iter().map(|row| row.id));
        let mut calls = Vec::from_iter(rows.into_iter().map(describe));
        if calls.is_empty() {
            return Ok(calls);
        }
        let messages = self.store.messages_of_calls(connection, &ids).await?;
        let mut unparked = Vec::new();
        for call in &mut calls {
            match messages.iter().find(|one| one.0 == call.id) {
                Some((_, is_retried, aggregate_id, _)) => {
                    call.is_retried = *is_retried && !call.is_running;
                    call.aggregate_id.clone_from(aggregate_id);
                }
                None if !call.is_running => unparked.push(call),
                None => {}
            }
        }
        if !unparked.is_empty() {
            // The broker redelivers the message of an interrupted call.
            let list = self.store.consumer_list(connection).await?;
            let jobs = unparked
                .iter()
                .map(|call| JobRef::new(&call.consumer, call.message_id.as_uuid()));
            let jobs = Vec::from_iter(jobs);
            let jobs = self.store.job_facts(connection, &list, &jobs).await?;
            for (call, job) in unparked.into_iter().zip(jobs) {
                call.is_retried = JobCondition::of(&job) == JobCondition::Interrupted;
            }
        }
        Ok(calls)
    }
}

/// Returns whether the type of the answer was checked.
fn check(row: &CallRow, settlement: &Settlement) -> Result<bool, OperationError> {
    let id = row.id;
    let wait = row.lease;
    let answer = settlement.answer.as_deref();
    match row.state {
        _ if !wait.is_zero() => {
            return Err(OperationError::Refused(format!(
                "a request of external call {id} may be in progress; check again in {wait:?}"
            )));
        }
        CallState::Unknown => {}
        CallState::Settled if answer.is_some() => {}
        _ => return Err(already_known(id)),
    }
    let current = (row.key, row.attempts.unsigned_abs());
    if settlement.checked.is_some_and(|checked| checked != current) {
        return Err(OperationError::Changed(format!(
            "external call {id} has changed since it was listed; list it again, and check it at the provider"
        )));
    }
    let mut calls = HandlerRegistration::all().filter_map(|handler| handler.after);
    match calls.find(|call| call.name == row.name).zip(answer) {
        Some((call, answer)) => {
            (call.check_answer)(answer).map_err(|error| {
                OperationError::Invalid(format!(
                    "invalid answer; use the type that the external call returns: {error}"
                ))
            })?;
            Ok(true)
        }
        None => Ok(false),
    }
}

fn already_known(id: i64) -> OperationError {
    OperationError::Refused(format!(
        "the result of external call {id} is already known; there is nothing to settle"
    ))
}

fn describe(row: CallRow) -> UnsettledCall {
    UnsettledCall {
        id: row.id,
        name: row.name,
        key: row.key,
        message_id: MessageId::from_uuid(row.message_id),
        consumer: row.consumer,
        idempotency_key: row.idempotency_key,
        is_running: row.state == CallState::Running,
        is_retried: false,
        aggregate_id: None,
        attempts: row.attempts.unsigned_abs(),
        age: row.age,
        last_cause: row.last_cause,
    }
}
