//! The rules for work that takes long or may run twice.
//!
//! A payment must never be sent twice, so after an unknown result it waits for its provider or for an operator. An export
//! of 30 minutes needs the opposite: after a deployment, it should simply run again. The runtime tells them apart here, and
//! nowhere else.
//!
//! | | a call with `on_unknown = repeat` | any other call | see |
//! |---|---|---|---|
//! | its claim lasts | 25 s, and is renewed | twice its timeout | `inbox/external_calls/claims.rs` |
//! | retries after an unknown result | slow down, because each repeats the effect | follow the backoff | `inbox/parking/decision.rs` |
//! | a dead letter with an unknown result | can have a final failure | must be settled | `inbox/parking/failure_event.rs` |
//! | a handler that fails after the answer | can have a final failure | leaves a dead letter | the same |
//! | after a discard, the call | is deleted | stays unsettled | `inbox/external_calls/health.rs` |
//!
//! `#[job]` declares a call with `repeat` whose failures are stored as not sent, so that they need no operator
//! (`inbox/external_calls/request.rs`).
//!
//! A handler that has set a long timeout runs after the other handlers of its event
//! (`inbox/pipeline/dispatch/order.rs`).

use std::time::Duration;

use uuid::Uuid;

use super::{CallRegistration, HandlerRegistration, OnUnknown};
use crate::domain::{Message, MessageId, Metadata};

/// A handler is expected to end within this time, unless it has set a longer timeout.
pub(crate) const USUAL_DURATION: Duration = Duration::from_secs(30);

impl CallRegistration {
    pub(crate) const fn is_repeatable(&self) -> bool {
        matches!(self.on_unknown, OnUnknown::Repeat)
    }

    /// Whether a request is on time within its timeout. A long job is not late because of a failure or two.
    pub(crate) fn is_on_time_after(&self, failures: u64) -> bool {
        failures == 0 || failures < 3 && self.timeout > USUAL_DURATION
    }

    /// Whether the next instance can send a request at once if a shutdown has cancelled it. Otherwise, the provider first
    /// needs time to finish, so that a lookup or an operator finds the result.
    pub(crate) const fn continues_after_shutdown(&self) -> bool {
        self.is_repeatable() || matches!(self.on_unknown, OnUnknown::Retry(_))
    }
}

impl HandlerRegistration {
    /// Whether the handler's external call has `on_unknown = repeat`.
    pub(crate) fn has_repeatable_call(&self) -> bool {
        self.after.is_some_and(CallRegistration::is_repeatable)
    }

    /// Whether `jobs/cancel.rs` can skip one of its messages: its key is just the message id, and it has no stream.
    pub(crate) fn can_cancel(&self) -> bool {
        #[cfg(feature = "sequences")]
        if self.sequence().is_some() {
            return false;
        }
        // A registration has the text of its key only if that lacks the message id.
        let id = MessageId::from_uuid(Uuid::max());
        let probe = Message {
            metadata: Metadata::bare(id),
            payload: String::new(),
        };
        let key = || (self.key)(&probe).ok();
        self.template.is_none() && self.saga_key().is_none() && key() == Some(id.to_string())
    }

    /// The timeout that the attribute sets; zero if it has the default or no timeout. Within this time, the handler is not
    /// late. The default says nothing about a handler's work.
    pub(crate) fn own_timeout(&self) -> Duration {
        let own = self.timeout.filter(|_| self.is_timeout_set);
        own.unwrap_or_default()
    }
}
