//! Warnings about sagas and external calls that can never run, because an attribute or an argument is missing.

use std::any::TypeId;

use crate::error::problem::Problem;
use crate::handler::HandlerRegistration;

/// The state of a saga in the program. `#[saga]` on a struct registers it.
#[derive(Debug)]
pub struct DeclaredSaga {
    /// Returns the state's type.
    pub state: fn() -> TypeId,
    /// Returns the type of its previous version, which needs no `impl`.
    pub upcast_from: Option<fn() -> TypeId>,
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

/// An external call in the program. `#[external_call]` registers it.
#[derive(Debug)]
pub struct DeclaredCall {
    /// The path of the function.
    pub function: &'static str,
    /// The source file.
    pub file: &'static str,
    /// The line in the source file.
    pub line: u32,
}

inventory::collect!(DeclaredCall);

/// Logs the warnings. They are not errors, because the code may be unused on purpose.
pub(in crate::app) fn warn_about_unused() {
    let mut problems: Vec<_> = unused_sagas().chain(unused_calls()).collect();
    problems.sort_by_key(Problem::location);
    for problem in problems {
        tracing::warn!("{problem}");
    }
}

fn unused_sagas() -> impl Iterator<Item = Problem> {
    let all = || inventory::iter::<DeclaredSaga>.into_iter();
    let older: Vec<_> = all().filter_map(|saga| Some(saga.upcast_from?())).collect();
    let unused = all().filter(move |saga| !saga.has_methods && !older.contains(&(saga.state)()));
    unused.map(|saga| {
        let message = format!(
            "the saga `{}` never runs, because its `impl` has no `#[saga]`; add \
             `#[saga(consumer = \"..\", correlate = ..)]` to the `impl` with its methods",
            saga.rust_type
        );
        Problem::at(saga.file, saga.line, message)
    })
}

/// Handlers that are not selected count too, because another process runs them.
fn unused_calls() -> impl Iterator<Item = Problem> {
    let is_used = |call: &DeclaredCall| {
        let mut used = HandlerRegistration::all().filter_map(|handler| handler.after);
        used.any(|used| used.function == call.function)
    };
    let all = inventory::iter::<DeclaredCall>.into_iter();
    all.filter(move |call| !is_used(call)).map(|call| {
        let message = format!(
            "the external call `{}` is never made, because no handler names it; add `after = {}` to the \
             `#[idempotent_handler]` that needs its answer, or `handler` to the call",
            call.function,
            call.function.rsplit("::").next().unwrap_or_default(),
        );
        Problem::at(call.file, call.line, message)
    })
}
