use std::any::Any;
use std::fmt;
use std::marker::PhantomData;

use super::ColumnNames;
use crate::store::{AdminStore, ConflictMark, Error, RowWrite, StoredIndex, WriteBatch, WriteStep};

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
    pub(crate) values: Box<dyn Any + Send + Sync>,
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

/// A key from `unique(..)`.
#[derive(Debug)]
pub(crate) struct DeclaredKey {
    pub(crate) columns: Vec<String>,
    /// The `operation` of the error for a violation.
    operation: String,
}

impl DeclaredKey {
    pub(super) fn new(aggregate_type: &str, fields: &str, columns: &ColumnNames) -> Self {
        Self {
            columns: columns.all().map(str::to_owned).collect(),
            operation: Error::writing_key(aggregate_type, fields),
        }
    }
}

impl<DB: AdminStore> WriteBatch<DB> {
    /// Explains a unique violation of one of the `rows`. `violated` returns the index if it belongs to that aggregate's own
    /// table.
    pub(in crate::store) fn explain_violation(
        &self,
        rows: &[RowWrite],
        violated: impl Fn(&RowWrite) -> Option<StoredIndex>,
        mut operation: &'static str,
        source: sqlx::Error,
    ) -> Error {
        let mut found = rows
            .iter()
            .filter(|row| row.step.is_of_root())
            .filter_map(|row| Some((row, violated(row)?)));
        if let Some((row, index)) = found.next() {
            let is_missed = |key: &&MissedKey| {
                key.aggregate_type == row.aggregate_type && index.is_key::<DB>(key.columns)
            };
            if let Some(key) = self.missed_keys.iter().find(is_missed) {
                return key.conflict();
            }
            let reads_all = |columns: &[String]| columns.iter().all(|name| index.reads::<DB>(name));
            let keys =
                row.table.keys.iter().filter(|key| {
                    reads_all(&key.columns) || index.makes_unique::<DB>(&key.columns)
                });
            let ids = &row.table.root.columns.ids;
            match keys.min_by_key(|key| key.columns.len().abs_diff(index.columns.len())) {
                Some(key) => operation = &key.operation,
                // A concurrent insert into a partitioned table.
                None if row.step == WriteStep::Insert
                    && reads_all(ids)
                    && !index.has_expression()
                    && found.next().is_none() =>
                {
                    return row.refused();
                }
                None => {}
            }
        }
        Error::Database { operation, source }
    }
}
