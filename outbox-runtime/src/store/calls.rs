use std::future::Future;
use std::time::Duration;

use sha2::{Digest, Sha256};
use uuid::{Builder, Uuid};

use super::parking::{MAX_DELAY, from_millis};
use super::{Claim, Dialect, NoteRow, TakenMessage};
use crate::error::error_text::Reason;

/// What is known about an external call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CallState {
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

/// A row of `inbox_call`, without the answer.
#[derive(Debug, Clone)]
pub struct CallRow {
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
}

impl CallRow {
    pub(super) fn lease_millis(&self) -> i64 {
        i64::try_from(self.lease.min(MAX_DELAY).as_millis()).unwrap_or(i64::MAX)
    }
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

/// Stores external calls. A transaction locks a call first, and the lanes of its messages afterwards.
pub trait CallStore: Dialect {
    /// Adds a call, unless one of this name exists for the message or its idempotency key. Returns its id.
    fn add_call(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        name: &str,
        claim: Claim<'_>,
        key: Uuid,
    ) -> impl Future<Output = Result<i64, sqlx::Error>> + Send;

    /// Reads a call and locks it until the transaction ends. Fails with `RowNotFound` if it does not exist.
    fn lock_call(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        id: i64,
    ) -> impl Future<Output = Result<CallRow, sqlx::Error>> + Send;

    /// Writes state, key, attempts, lease, last cause and answer of a locked call.
    fn update_call(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        call: &CallRow,
        answer: Option<&str>,
    ) -> impl Future<Output = Result<(), sqlx::Error>> + Send;

    /// Links a parked message to its call, and delays it until the call's lease ends. Returns `false` if the message
    /// was changed or is no longer due. The caller must then roll back.
    fn wait_for_call(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        taken: &TakenMessage,
        call: &CallRow,
    ) -> impl Future<Output = Result<bool, sqlx::Error>> + Send;

    /// Makes the messages that are linked to a call due, also dead ones. Returns their number.
    fn wake_messages(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        call: i64,
        resets_attempts: bool,
    ) -> impl Future<Output = Result<u64, sqlx::Error>> + Send;

    /// Returns running and unknown calls in the order of their ids.
    fn unsettled_calls(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        after: i64,
        most: i64,
    ) -> impl Future<Output = Result<Vec<CallRow>, sqlx::Error>> + Send;

    /// Stores an operator's note about a call.
    fn note_call(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        call: i64,
        action: &str,
        note: NoteRow<'_>,
    ) -> impl Future<Output = Result<(), sqlx::Error>> + Send;
}

/// The columns of `call_lock.sql`, in the order of the fields of [`CallRow`].
type CallColumns = (
    i64,
    String,
    String,
    String,
    Uuid,
    Uuid,
    String,
    i64,
    i64,
    i64,
    Option<String>,
);

pub(super) fn read_call(columns: CallColumns) -> Result<CallRow, sqlx::Error> {
    let (id, name, consumer, idempotency_key, message_id, key, state, attempts, age, lease, cause) =
        columns;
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
    Ok(CallRow {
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
        last_cause: cause,
    })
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
