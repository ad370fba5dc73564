//! The data from which the code of a saga's `impl` is generated.

use std::collections::{BTreeMap, BTreeSet};

use syn::{Expr, Ident, LitStr, Type};

/// A saga. After an error, it has the parts that the stubs need.
pub(super) struct Saga {
    pub(super) ty: Type,
    pub(super) rust_name: String,
    pub(super) events: Vec<Event>,
    pub(super) timeouts: Vec<Timeout>,
    /// The types inside the `State<...>` arguments of each method.
    pub(super) states: BTreeMap<Ident, Vec<Type>>,
    /// The type names of requests and their compensations.
    pub(super) undos: BTreeSet<(String, String)>,
}

/// An event, or an enum of events, with its methods: at most one in each role.
pub(super) struct Event {
    pub(super) ty: Type,
    pub(super) start: Option<Ident>,
    pub(super) step: Option<Ident>,
    pub(super) after_end: Option<Ident>,
    pub(super) correlate: Option<Expr>,
}

/// A method with `#[timeout]`.
pub(super) struct Timeout {
    pub(super) method: Ident,
    pub(super) constant: Ident,
    pub(super) renamed_from: Vec<LitStr>,
}

/// When a method is called.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    Start,
    Step,
    Timeout,
    AfterEnd,
}
