//! Finds sagas and external calls that can never run, because an attribute or an argument is missing.

use std::any::TypeId;

use crate::error::problem::Problem;
use crate::handler::HandlerRegistration;
use crate::inbox::Handlers;

/// The state of a saga in the program. `#[saga]` on a struct registers it.
#[derive(Debug)]
pub struct DeclaredSaga {
    /// Returns the state's type.
    pub state: fn() -> TypeId,
    /// Returns the type of its previous version, which needs no `impl`.
    pub upcast_from: Option<fn() -> TypeId>,
    /// Whether the attribute lacks `without_methods`.
    pub needs_methods: bool,
    /// Whether an `impl` of the type has `#[saga]`.
    pub has_methods: bool,
    /// The path of the Rust type.
    pub rust_type: &'static str,
    /// The source file.
    pub file: &'static str,
    /// The line in the source file.
    pub line: u32,
}

inventory::collect!(DeclaredSaga);

/// An external call without `without_handler`. `#[external_call]` registers it.
#[derive(Debug)]
pub struct DeclaredCall {
    /// The call's name.
    pub name: &'static str,
    /// The name of its event, or those of the events in its enum.
    pub events: &'static [&'static str],
    /// The path of the function.
    pub function: &'static str,
    /// The source file.
    pub file: &'static str,
    /// The line in the source file.
    pub line: u32,
}

inventory::collect!(DeclaredCall);

/// Reports sagas whose `impl` lacks the attribute. They have no consumer name, so no selection excludes them.
pub(in crate::app) fn check_sagas() -> impl Iterator<Item = Problem> {
    let all = || inventory::iter::<DeclaredSaga>.into_iter();
    let older: Vec<_> = all().filter_map(|saga| Some(saga.upcast_from?())).collect();
    let unused = all().filter(move |saga| {
        saga.needs_methods && !saga.has_methods && !older.contains(&(saga.state)())
    });
    unused.map(|saga| {
        let message = format!(
            "the saga `{}` never runs, because its `impl` has no `#[saga]`; add \
             `#[saga(consumer = \"..\", correlate = ..)]` to the `impl` with its methods, or `without_methods` to the \
             struct's `#[saga]` if you mean it",
            saga.rust_type
        );
        Problem::at(saga.file, saga.line, message)
    })
}

/// Reports calls that no handler of the program names, if the app would make them after one of the two remedies: it
/// selects the consumer of their `handler`, or runs a handler that can get `after`.
pub(in crate::app) fn check_calls(
    handlers: &Handlers,
    is_selected: impl Fn(&str) -> bool,
) -> impl Iterator<Item = Problem> {
    let is_used = |call: &DeclaredCall| {
        let mut used = HandlerRegistration::all().filter_map(|handler| handler.after);
        used.any(|used| used.function == call.function)
    };
    let is_own = move |call: &DeclaredCall| {
        let mut own = handlers.registrations();
        is_selected(call.name)
            || own.any(|one| {
                call.events.contains(&one.event_type)
                    && one.after.is_none()
                    && one.saga_key().is_none()
            })
    };
    let all = inventory::iter::<DeclaredCall>.into_iter();
    let unused = all.filter(move |call| !is_used(call) && is_own(call));
    unused.map(|call| {
        let message = format!(
            "the external call `{}` is never made, because no handler names it; add `after = {}` to the \
             `#[idempotent_handler]` that needs its answer, or `handler` to the call. If another program has its \
             handler, add `without_handler` to the call",
            call.function,
            call.function.rsplit("::").next().unwrap_or_default(),
        );
        Problem::at(call.file, call.line, message)
    })
}
