//! What `execute` accepts as an id, and as the result of its closure.

use std::borrow::Borrow;

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::error::CommandError;
use crate::domain::Aggregate;
use crate::store::Error;
use crate::unit_of_work::IfMatch;

/// `&id`, or `(&id, seen)` with the version that a client has seen.
#[diagnostic::on_unimplemented(
    message = "`{Self}` is not a reference to the aggregate's id",
    label = "pass `&id`, with the type of the aggregate's id",
    note = "to demand a version, pass `(&id, seen)` with an `i64`, an `IfMatch` or an `Option<IfMatch>`"
)]
pub trait CommandTarget<'a, A: Aggregate> {
    /// The id, and the versions that are accepted.
    fn parts(self) -> (&'a A::Id, IfMatch);
}

// With `&A::Id`, the compiler would report a type mismatch instead of the message above.
#[diagnostic::do_not_recommend]
impl<'a, A: Aggregate, I: Borrow<A::Id>> CommandTarget<'a, A> for &'a I {
    fn parts(self) -> (&'a A::Id, IfMatch) {
        (I::borrow(self), None.into())
    }
}

#[diagnostic::do_not_recommend]
impl<'a, A: Aggregate, I: Borrow<A::Id>, V: Into<IfMatch>> CommandTarget<'a, A> for (&'a I, V) {
    fn parts(self) -> (&'a A::Id, IfMatch) {
        (I::borrow(self.0), self.1.into())
    }
}

/// `()`, or any `Result`.
#[diagnostic::on_unimplemented(
    message = "the closure of a command returns `{Self}`",
    label = "neither `()` nor a `Result`",
    note = "if the closure is `async`, call `transact` instead",
    note = "otherwise, end it with `;`, or return its value as `Ok::<_, Error>(value)`"
)]
pub trait CommandResult {
    /// `()`, or the value in `Ok`.
    type Value;
    /// [`Error`] for `()`, and [`CommandError`] for a `Result`.
    type Error: From<Error>;

    /// What the command returns, unless the save or the commit fails.
    fn into_result(self) -> Result<Self::Value, Self::Error>;
}

impl CommandResult for () {
    type Value = ();
    type Error = Error;

    fn into_result(self) -> Result<(), Error> {
        Ok(())
    }
}

impl<T, E> CommandResult for Result<T, E> {
    type Value = T;
    type Error = CommandError<E>;

    fn into_result(self) -> Result<T, CommandError<E>> {
        self.map_err(CommandError::Rejected)
    }
}

/// A value with serde's traits.
#[diagnostic::on_unimplemented(
    message = "`{Self}` can't be stored as the answer for a repeated request",
    label = "the closure's value needs serde's traits",
    note = "add `#[derive(serde::Serialize, serde::Deserialize)]` to the type, or return an owned value such as an id"
)]
pub trait StoredAnswer: Serialize + DeserializeOwned {}

#[diagnostic::do_not_recommend]
impl<T: Serialize + DeserializeOwned> StoredAnswer for T {}
