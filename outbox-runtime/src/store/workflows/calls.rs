use std::time::Duration;

use sha2::{Digest, Sha256};
use uuid::{Builder, Uuid};

use crate::domain::Content;
use crate::error::error_text::Reason;
use crate::store::driver::millis::{delay_millis, from_millis};
use crate::store::driver::row::{FromRow, RowReader};
use crate::store::{JobProgress, NoteRow, Reservation, Session, SqlResult, Store, TakenMessage};

/// What is known about an external call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum CallState {
    /// It has certainly had no effect.
    NotSent,
    /// An instance has claimed it, and the lease is valid.
    Running,
    /// It may have had its effect.
    Unknown,
    /// The provider's answer is stored.
    Answered,
    /// An operator's answer is stored.
    Settled,
}

impl CallState {
    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            Self::NotSent => "not_sent",
            Self::Running => "running",
            Self::Unknown => "unknown",
            Self::Answered => "answered",
            Self::Settled => "settled",
        }
    }
}

/// What has happened to a claim that was to be renewed.
#[derive(Debug, Clone, Copy)]
pub(crate) enum ClaimState {
    Renewed,
    /// Another transaction has locked the call. The claim is not renewed, and not lost either.
    Locked,
    /// The request must stop.
    Ended,
}

/// A row of `inbox_call`, without the answer.
#[derive(Debug, Clone)]
pub(crate) struct CallRow {
    /// The id of the row.
    pub id: i64,
    /// The name in `#[external_call]`.
    pub name: String,
    /// The consumer of the first message that needed the call.
    pub consumer: String,
    /// The key of that message in the inbox.
    pub idempotency_key: String,
    /// The id of that message.
    pub message_id: Uuid,
    /// The idempotency key for the provider.
    pub key: Uuid,
    /// What is known.
    pub state: CallState,
    /// The number of claims. It fences off an instance whose lease has ended.
    pub attempts: i64,
    /// The time since the first request that may have had an effect.
    pub age: Duration,
    /// The time until the next request can start.
    pub lease: Duration,
    /// The error of the last failed attempt.
    pub last_cause: Option<String>,
    /// What its job has last reported. The running request shares it.
    pub progress: JobProgress,
}

/// The message for which a call is made, as another one with its key sees it.
pub(crate) struct CallSender {
    pub(crate) content: Option<Content>,
    /// Whether a message other than the one that asks still tries the call.
    pub(crate) is_trying: bool,
    pub(crate) is_discarded: bool,
}

/// The provider's key of a call. It is derived, so that the call has the same key after the database has lost it.
pub(crate) fn first_call_key(group: &str, call: &str, message_id: Uuid) -> Uuid {
    hashed(&[group.as_bytes(), call.as_bytes(), message_id.as_bytes()])
}

/// The key of the next generation, after the call has certainly had no effect with `key`.
pub(crate) fn next_call_key(key: Uuid) -> Uuid {
    hashed(&[key.as_bytes()])
}

/// A UUID of version 8 from the SHA-256 of the parts, each after its length.
fn hashed(parts: &[&[u8]]) -> Uuid {
    let mut hash = Sha256::new();
    for part in parts {
        hash.update((part.len() as u64).to_be_bytes());
        hash.update(part);
    }
    let hash: [u8; 32] = hash.finalize().into();
    Builder::from_custom_bytes(hash.first_chunk().copied().unwrap_or_default()).into_uuid()
}

/// External calls. A transaction locks a call first, and the lanes of its messages afterwards.
impl Store {
    /// The rows of `parked_calls.sql`.
    pub(crate) async fn calls_of_parked(
        &self,
        connection: &mut dyn Session,
        ids: &[i64],
    ) -> SqlResult<Vec<(i64, i64, String, bool)>> {
        self.sql.parked_calls.bind(ids).all(connection).await
    }

    /// The rows of `call_messages.sql`.
    pub(crate) async fn messages_of_calls(
        &self,
        connection: &mut dyn Session,
        ids: &[i64],
    ) -> SqlResult<Vec<(i64, bool, Option<String>, bool)>> {
        self.sql.call_messages.bind(ids).all(connection).await
    }

    /// Adds a call, unless one of this name exists for the message or its idempotency key. Returns its id.
    pub(crate) async fn add_call(
        &self,
        connection: &mut dyn Session,
        name: &str,
        reservation: Reservation<'_>,
        key: Uuid,
    ) -> SqlResult<i64> {
        let message_id = reservation.metadata.message_id.as_uuid();
        let add = self
            .sql
            .call_add
            .bind(name)
            .bind(reservation.consumer)
            .bind(reservation.idempotency_key)
            .bind(message_id)
            .bind(&reservation.metadata.event_type)
            .bind(key)
            .bind(reservation.content);
        if let Some(id) = add.optional(connection).await? {
            return Ok(id);
        }
        let find = self
            .sql
            .call_find
            .bind(name)
            .bind(reservation.idempotency_key)
            .bind(message_id)
            .bind(&reservation.metadata.event_type);
        find.one(connection).await
    }

    /// Reads a call and locks it until the transaction ends. Fails with `RowNotFound` if it does not exist.
    pub(crate) async fn lock_call(
        &self,
        connection: &mut dyn Session,
        id: i64,
    ) -> SqlResult<CallRow> {
        let query = self.sql.call_lock.bind(id);
        query.one(connection).await
    }

    pub(crate) async fn call_sender(
        &self,
        connection: &mut dyn Session,
        call: i64,
        asking: &TakenMessage,
    ) -> SqlResult<CallSender> {
        let query = self.sql.call_sender.bind(call).bind(asking.id);
        let (content, is_trying, is_discarded): (Option<String>, _, _) =
            query.one(connection).await?;
        Ok(CallSender {
            content: content.map(Content),
            is_trying,
            is_discarded,
        })
    }

    /// Makes a locked call that has had no effect the call of another message, with this key for the provider.
    pub(crate) async fn transfer_call(
        &self,
        connection: &mut dyn Session,
        call: i64,
        to: Reservation<'_>,
        key: Uuid,
    ) -> SqlResult<()> {
        self.sql.call_unlink.bind(call).run(connection).await?;
        let query = self.sql.call_transfer.bind(call).bind(to.consumer);
        let query = query.bind(to.metadata.message_id.as_uuid());
        query.bind(key).bind(to.content).run(connection).await
    }

    /// Writes state, key, attempts, lease, last cause, progress and answer of a locked call.
    pub(crate) async fn update_call(
        &self,
        connection: &mut dyn Session,
        call: &CallRow,
        answer: Option<&str>,
    ) -> SqlResult<()> {
        let progress = call.progress.get();
        let query = self
            .sql
            .call_update
            .bind(call.id)
            .bind(call.state.as_str())
            .bind(call.key)
            .bind(call.attempts)
            .bind(delay_millis(call.lease))
            .bind(&call.last_cause)
            .bind(answer)
            .bind(&progress);
        query.run(connection).await
    }

    /// Lets a claim and the wait of its messages end after `lease`, and stores its progress.
    pub(crate) async fn renew_call(
        &self,
        connection: &mut dyn Session,
        call: &CallRow,
        lease: Duration,
    ) -> SqlResult<ClaimState> {
        let progress = call.progress.get();
        let query = self.sql.call_renew.bind(call.id).bind(call.attempts);
        let query = query.bind(call.key).bind(delay_millis(lease));
        Ok(match query.bind(&progress).optional(connection).await? {
            Some(true) => ClaimState::Renewed,
            Some(false) => ClaimState::Locked,
            None => ClaimState::Ended,
        })
    }

    /// Deletes a locked call, unless a parked message needs it.
    pub(crate) async fn end_call(&self, connection: &mut dyn Session, id: i64) -> SqlResult<()> {
        self.sql.call_end.bind(id).run(connection).await
    }

    /// The id of a consumer's message among the parked ones.
    pub(crate) async fn parked_id(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
        message_id: Uuid,
    ) -> SqlResult<Option<i64>> {
        let query = self.sql.call_parked.bind(consumer);
        query.bind(message_id).optional(connection).await
    }

    /// Links a parked message to its call, and delays it until the call's lease ends. Returns `false` if the message
    /// was changed or is no longer due. The caller must then roll back.
    pub(crate) async fn wait_for_call(
        &self,
        connection: &mut dyn Session,
        taken: &TakenMessage,
        call: &CallRow,
    ) -> SqlResult<bool> {
        let query = self
            .sql
            .call_wait
            .bind(taken.id)
            .bind(taken.attempts)
            .bind(call.id)
            .bind(delay_millis(call.lease));
        query.has_rows(connection).await
    }

    /// Makes the messages that are linked to a call due, also dead ones. Returns their number.
    pub(crate) async fn wake_messages(
        &self,
        connection: &mut dyn Session,
        call: i64,
        resets_attempts: bool,
    ) -> SqlResult<u64> {
        let query = self.sql.call_wake.bind(call).bind(resets_attempts);
        query.count_changes(connection).await
    }

    /// Returns running and unknown calls in the order of their ids.
    pub(crate) async fn unsettled_calls(
        &self,
        connection: &mut dyn Session,
        after: i64,
        most: i64,
    ) -> SqlResult<Vec<CallRow>> {
        let query = self.sql.call_list.bind(after).bind(most);
        query.all(connection).await
    }

    /// Returns the provider's newest answers to the calls with the name of this one.
    pub(crate) async fn earlier_answers(
        &self,
        connection: &mut dyn Session,
        call: i64,
    ) -> SqlResult<Vec<String>> {
        let query = self.sql.call_answers.bind(call);
        query.all(connection).await
    }

    /// Stores an operator's note about a call.
    pub(crate) async fn note_call(
        &self,
        connection: &mut dyn Session,
        call: i64,
        action: &str,
        note: NoteRow<'_>,
    ) -> SqlResult<()> {
        let query = self
            .sql
            .call_note
            .bind(call)
            .bind(note.run)
            .bind(action)
            .bind(note.operator)
            .bind(note.reason);
        query.run(connection).await
    }
}

/// A row of `call_lock.sql`.
impl FromRow for CallRow {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self> {
        let (id, name, consumer, idempotency_key, message_id, key) = row.read()?;
        let (state, attempts, age, lease): (String, i64, i64, i64) = row.read()?;
        let state = match state.as_str() {
            "not_sent" => CallState::NotSent,
            "running" if lease > 0 => CallState::Running,
            "running" | "unknown" => CallState::Unknown,
            "answered" => CallState::Answered,
            "settled" => CallState::Settled,
            _ => {
                let reason = Reason(format!("invalid state `{state}` of external call {id}"));
                return Err(sqlx::Error::Decode(reason.into()));
            }
        };
        Ok(Self {
            id,
            name,
            consumer,
            idempotency_key,
            message_id,
            key,
            state,
            attempts,
            age: from_millis(age),
            lease: from_millis(lease),
            last_cause: row.read()?,
            progress: JobProgress::stored(row.read()?),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Another release must derive the same keys. Python's `hashlib` has computed these.
    #[test]
    fn derived_keys_never_change() {
        let first = first_call_key("shop", "charge", Uuid::from_u128(7));
        assert_eq!(first.to_string(), "15cb1798-0a32-8b49-9abd-e8d8cb07913f");
        assert_eq!(
            next_call_key(first).to_string(),
            "5a223461-23d6-8d64-a7f0-30832963cfe0"
        );
        assert_ne!(first, first_call_key("shopcharge", "", Uuid::from_u128(7)));
    }
}
