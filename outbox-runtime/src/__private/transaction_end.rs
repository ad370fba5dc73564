//! Explains `uow.commit()` and `uow.rollback()` in a handler. rustc would report a move out of a reference.

use std::future::{Pending, pending};

use crate::store::{Backend, Error};
use crate::unit_of_work::UnitOfWork;

/// Methods that can't be called.
///
/// Their receiver is `&mut &mut UnitOfWork`. Method lookup finds them after a user's extension of `UnitOfWork`, and
/// before the methods that consume it.
pub trait TransactionEnd {
    /// Is a compile error.
    fn commit(&mut self) -> Pending<Result<(), Error>>
    where
        Self: CanCommit,
    {
        pending()
    }

    /// Is a compile error.
    fn rollback(&mut self) -> Pending<Result<(), Error>>
    where
        Self: CanRollBack,
    {
        pending()
    }
}

impl<DB: Backend> TransactionEnd for &mut UnitOfWork<'_, DB> {}

/// No type implements it.
#[diagnostic::on_unimplemented(
    message = "a handler can't commit; remove this call, because the runtime commits when the handler returns `Ok(())`",
    label = "the handler only borrows the unit of work"
)]
pub trait CanCommit {}

/// No type implements it.
#[diagnostic::on_unimplemented(
    message = "a handler can't roll back; return an error to roll everything back, or use `savepoint` and `rollback_to`",
    label = "the handler only borrows the unit of work"
)]
pub trait CanRollBack {}
