//! Checks of the types in a signature. A macro sees only their names, which can be aliases.

use crate::domain::{Aggregate, DomainEvent, Envelope, EventSet};
use crate::handler::{CallError, HandlerError, State, States};
use crate::store::{Backend, Stores};
use crate::unit_of_work::UnitOfWork;

/// The type `T`, where `CHECK` is a constant of a trait that `T` must implement.
///
/// If `T` does not, rustc reports the constant, and no errors for the code that uses this type.
pub type CheckedType<T, const CHECK: u32> = <T as Identity<CHECK>>::Type;

/// Makes a type depend on a constant.
pub trait Identity<const CHECK: u32> {
    /// `Self`.
    type Type;
}

impl<T, const CHECK: u32> Identity<CHECK> for T {
    type Type = T;
}

/// Declares a trait that only one form of type has, and that names a type inside of it.
macro_rules! forms {
    ($($(#[$attribute:meta])* $name:ident[$($generics:tt)*]: $form:ty => $inner:ty;)*) => {$(
        $(#[$attribute])*
        pub trait $name {
            /// For [`CheckedType`].
            const CHECK: u32 = 0;
            /// The event, the database or the answer.
            type Inner;
        }

        #[diagnostic::do_not_recommend]
        impl<$($generics)*> $name for $form {
            type Inner = $inner;
        }
    )*};
}

forms! {
    /// The first argument of a handler.
    #[diagnostic::on_unimplemented(
        message = "the first argument must be the event; write `event: Envelope<{Self}>` or `event: &{Self}`",
        label = "not an `Envelope`",
        note = "for a batch, write `&[Envelope<..>]` without an alias"
    )]
    EventArgument[E]: Envelope<E> => E;

    /// The type behind a reference in the first argument of a handler.
    #[diagnostic::on_unimplemented(
        message = "`{Self}` is not a domain event; add `#[domain_event(version = 1)]` to the type",
        note = "for an enum whose variants wrap events, add `#[domain_event(transparent)]`",
        note = "for a batch, write `&[Envelope<..>]` without an alias"
    )]
    BareEvent[E: EventSet]: E => E;

    /// An event of which a saga's `correlate` names a field.
    #[diagnostic::on_unimplemented(
        message = "an enum of events has no field for `correlate`; add `#[correlate(event.saga_id())]` to the method",
        label = "wraps events",
        note = "write `saga_id` as a method of `{Self}` that returns the id of each variant"
    )]
    CorrelatedByField[E: DomainEvent]: E => E;

    /// An event of which `per` or `unique` names a field.
    #[diagnostic::on_unimplemented(
        message = "an enum of events has no field for `per` or `unique`; call a method, as in `{{event.customer()}}`",
        label = "wraps events",
        note = "write `customer` as a method of `{Self}` that returns the value of each variant"
    )]
    QueuedByField[E: DomainEvent]: E => E;

    /// The element of a slice in the first argument of a handler.
    #[diagnostic::on_unimplemented(
        message = "a batch must be a slice of envelopes; write `events: &[Envelope<{Self}>]`",
        label = "not an `Envelope`"
    )]
    BatchElement[E]: Envelope<E> => E;

    /// The second argument of a handler.
    #[diagnostic::on_unimplemented(
        message = "the second argument must be the unit of work; write `uow: &mut UnitOfWork<'_, DB>` with your database",
        label = "not a `&mut UnitOfWork`",
        note = "`uow.connection()` returns the connection for your own SQL"
    )]
    UnitOfWorkArgument[DB: Backend]: &mut UnitOfWork<'_, DB> => DB;

    /// The return type of an external call.
    #[diagnostic::on_unimplemented(
        message = "an external call must return `Result<T, CallError>`, where `T` is its answer",
        label = "invalid return type",
        note = "convert other errors with `CallError::not_sent` or `CallError::unknown`"
    )]
    CallOutput[T]: Result<T, CallError> => T;

    /// The return type of a job.
    #[diagnostic::on_unimplemented(
        message = "a job must return a `Result`, such as `anyhow::Result<{Self}>`",
        label = "invalid return type"
    )]
    JobOutput[T, E]: Result<T, E> => T;
}

/// The value of a state.
#[diagnostic::on_unimplemented(
    message = "a state must be `Clone + Send + Sync`, but `{Self}` is not",
    label = "each call gets a clone of this state",
    note = "add `#[derive(Clone)]`, or write `State<Arc<..>>`; use `Arc` and `Mutex` instead of `Rc` and `RefCell`"
)]
pub trait StateValue: Sized {
    /// Clones the state.
    ///
    /// # Errors
    /// A permanent [`HandlerError`] if it is not set.
    fn extract(states: &States) -> Result<State<Self>, HandlerError>;
}

#[diagnostic::do_not_recommend]
impl<T: Clone + Send + Sync + 'static> StateValue for T {
    fn extract(states: &States) -> Result<State<T>, HandlerError> {
        states.extract()
    }
}

/// An argument with a state of type `T`.
#[diagnostic::on_unimplemented(
    message = "this `State` belongs to another crate; write `outbox_runtime::State(state): outbox_runtime::State<{T}>`",
    label = "the argument has the type `{Self}`",
    note = "an import such as `use axum::extract::State` hides the `State` of the prelude"
)]
pub trait StateArgument<T> {
    /// Returns `state`.
    fn new(state: State<T>) -> Self;
}

#[diagnostic::do_not_recommend]
impl<T> StateArgument<T> for State<T> {
    fn new(state: Self) -> Self {
        state
    }
}

/// The return type of a handler.
#[diagnostic::on_unimplemented(
    message = "a handler must return `Result<()>` or `Result<(), E>`, got `{Self}`",
    label = "invalid return type"
)]
pub trait HandlerOutput<E> {
    /// Returns `self`.
    fn into_result(self) -> Result<(), E>;
}

#[diagnostic::do_not_recommend]
impl<E> HandlerOutput<E> for Result<(), E> {
    fn into_result(self) -> Self {
        self
    }
}

/// Implemented for all types if `DB` stores the aggregate `A`.
#[diagnostic::on_unimplemented(
    message = "the handler uses the aggregate `{A}`; add the bound `{DB}: Stores<{A}>`",
    label = "needs `Stores<{A}>`"
)]
pub trait HasStoresBound<DB, A> {}

#[diagnostic::do_not_recommend]
impl<T, A: Aggregate, DB: Stores<A>> HasStoresBound<DB, A> for T {}

/// Compiles only with the bound. Pass a closure: for a type with a name, rustc would suggest the wrong bound.
pub fn has_stores_bound<DB, A>(_: impl HasStoresBound<DB, A>) {}
