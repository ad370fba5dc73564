//! What `execute` accepts as an id, and as the result of its closure.

use super::error::CommandError;
use crate::domain::Aggregate;
use crate::store::Error;
use crate::unit_of_work::IfMatch;

/// `&id`, or `(&id, seen)` with the version that a client has seen.
#[diagnostic::on_unimplemented(
    message = "`{Self}` is not a reference to the id of `{A}`",
    label = "pass `&id`, with the type of the aggregate's id",
    note = "to demand a version, pass `(&id, seen)` with an `i64`, an `IfMatch` or an `Option<IfMatch>`"
)]
pub trait CommandTarget<A: Aggregate> {
    /// The id, and the versions that are accepted.
    fn parts<'a>(self) -> (&'a A::Id, IfMatch)
    where
        Self: 'a;
}

#[diagnostic::do_not_recommend]
impl<A: Aggregate> CommandTarget<A> for &A::Id {
    fn parts<'a>(self) -> (&'a A::Id, IfMatch)
    where
        Self: 'a,
    {
        (self, None.into())
    }
}

#[diagnostic::do_not_recommend]
impl<A: Aggregate, V: Into<IfMatch>> CommandTarget<A> for (&A::Id, V) {
    fn parts<'a>(self) -> (&'a A::Id, IfMatch)
    where
        Self: 'a,
    {
        (self.0, self.1.into())
    }
}

/// `()`, or any `Result`.
#[diagnostic::on_unimplemented(
    message = "the closure of a command returns `{Self}`",
    label = "neither `()` nor a `Result`",
    note = "end the closure with `;`, or return its value as `Ok::<_, Error>(value)`",
    note = "the closure can't be `async`; `Outbox::transact` takes one that is"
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
