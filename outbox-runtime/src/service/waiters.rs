//! The requests that wait for a consumer. `inbox/waiting/poll.rs` answers them.

use std::collections::BTreeMap;

use tokio::sync::oneshot;
use tokio::task::JoinHandle;
use tokio::time::Instant;

use crate::store::{AwaitedMessage, WaitOutcome};

#[derive(Default)]
pub(crate) struct Waiters {
    /// Those that the task has not taken yet.
    pub(crate) new: Vec<Waiter>,
    /// It runs only while requests wait.
    pub(crate) task: Option<JoinHandle<()>>,
    /// The stored names of registered consumers, which never change.
    pub(crate) stored_names: BTreeMap<String, String>,
    pub(crate) warned_at: Option<Instant>,
}

pub(crate) struct Waiter {
    pub(crate) consumer: String,
    /// Those that are not handled yet.
    pub(crate) messages: Vec<AwaitedMessage>,
    /// Closed after a timeout or a cancellation.
    pub(crate) answer: oneshot::Sender<WaitOutcome>,
}
