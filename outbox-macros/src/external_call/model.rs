//! The data from which the code around an external call is generated.

use std::time::Duration;

use syn::{ExprPath, Ident, Type, Visibility};

/// A valid external call.
pub(super) struct ExternalCall {
    pub(super) visibility: Visibility,
    pub(super) ident: Ident,
    pub(super) name: String,
    pub(super) on_unknown: OnUnknown,
    pub(super) timeout: Duration,
    pub(super) concurrency: usize,
    /// The microseconds between two requests.
    pub(super) spacing: Option<i64>,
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
