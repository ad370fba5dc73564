use std::any::Any;
use std::fmt;
use std::marker::PhantomData;

use super::TableMapping;
use crate::store::{ConflictMark, Error};

/// The values of a unique key of the aggregate `A`, for [`find_by`](crate::UnitOfWork::find_by).
///
/// `#[aggregate(unique(..))]` generates a function that creates it.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// #[aggregate(table = "buyers", unique(email))]
/// pub struct Buyer { id: i64, email: String, root: AggregateRoot }
///
/// let key: outbox_runtime::UniqueKey<Buyer> = Buyer::by_email("ada@example.com");
/// ```
#[must_use = "pass it to `find_by`"]
pub struct UniqueKey<A> {
    /// The index among the aggregate's keys.
    pub(crate) index: usize,
    /// A tuple. Only the aggregate's generated code knows its type.
    pub(super) values: Box<dyn Any + Send + Sync>,
    aggregate: PhantomData<fn() -> A>,
}

impl<A> UniqueKey<A> {
    #[doc(hidden)]
    pub fn __new(index: usize, values: impl Any + Send + Sync) -> Self {
        Self {
            index,
            values: Box::new(values),
            aggregate: PhantomData,
        }
    }
}

/// Leaves out the values, which can be personal data.
impl<A> fmt::Debug for UniqueKey<A> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("UniqueKey").finish_non_exhaustive()
    }
}

/// A unique key for which a unit of work has found no aggregate. If a write violates it, another unit of work has
/// stored one since then.
#[derive(Debug, Clone, Copy)]
pub(crate) struct MissedKey {
    pub(crate) aggregate_type: &'static str,
    pub(crate) table: &'static TableMapping,
    pub(crate) columns: &'static [String],
}

impl MissedKey {
    pub(crate) fn conflict(&self) -> Error {
        Error::KeyConflict {
            aggregate_type: self.aggregate_type,
            columns: self.column_list(),
            mark: ConflictMark,
        }
    }

    pub(crate) fn column_list(&self) -> String {
        format!("`{}`", self.columns.join("`, `"))
    }
}
