//! The arguments of the statement that the first requests of external calls share.
#![cfg_attr(not(feature = "sqlx-postgres"), allow(dead_code))]

use uuid::Uuid;

use crate::domain::Content;
use crate::store::CallRow;

/// What one message needs from the statement.
pub enum NewStep {
    Claim(Box<NewCall>),
    Answer(NewAnswer),
}

/// A call to add and claim.
pub struct NewCall {
    /// Its row after the claim, without the id.
    pub(crate) row: CallRow,
    /// `None` for a delivered message.
    pub(crate) parked_id: Option<i64>,
    pub(crate) lane: String,
    pub(crate) event_type: &'static str,
    pub(crate) content: Option<Content>,
    /// The key under which another release may have handled the message.
    pub(crate) former_key: Option<String>,
    /// The call whose slot it has taken over. It is claimed only if the answer of that call is stored.
    pub(crate) slot_of: Option<i64>,
}

/// The answer to the first request of a call.
pub struct NewAnswer {
    pub(crate) call_id: i64,
    /// The idempotency key for the provider. After a restore, the id can belong to another call.
    pub(crate) key: Uuid,
    pub(crate) answer: String,
    /// Whether its handler is empty, so that the statement can finish its message.
    pub(crate) finishes: bool,
    /// `None` for a delivered message.
    pub(crate) parked_id: Option<i64>,
}
