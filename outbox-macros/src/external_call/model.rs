//! The data from which the code around an external call is generated.

use std::time::Duration;

use syn::{ExprPath, Ident, Type, Visibility};

use crate::retry::Retry;

use super::queue::Queue;

/// A valid external call.
pub(super) struct ExternalCall {
    /// Whether its attribute is `#[job]`.
    pub(super) is_job: bool,
    pub(super) visibility: Visibility,
    pub(super) ident: Ident,
    pub(super) name: String,
    pub(super) on_unknown: OnUnknown,
    pub(super) timeout: Duration,
    pub(super) retry: Option<Retry>,
    pub(super) concurrency: u32,
    /// The microseconds between two requests.
    pub(super) spacing: Option<i64>,
    pub(super) queue: Queue,
    /// Whether the program must have a handler for it.
    pub(super) needs_handler: bool,
    pub(super) event: Type,
    /// Whether the second argument is the `Call`.
    pub(super) takes_call: bool,
    /// The types inside `State<...>`, in the order of the arguments.
    pub(super) states: Vec<Type>,
    /// The first type inside `Result<...>`.
    pub(super) answer: Type,
}

/// What happens if a request may have had its effect.
#[derive(Clone)]
pub(super) enum OnUnknown {
    Retry(Duration),
    Ask(ExprPath),
    Repeat,
    Operator,
}
