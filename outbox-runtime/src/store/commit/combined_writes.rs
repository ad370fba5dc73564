//! Writes of several units of work that differ only in their values, and so can be one statement.
//!
//! Bound arguments can't be moved to another statement. So a save in a group binds them twice: for its own statement, and
//! here. When the unit of work has ended, it is known which of the two runs.

use std::iter::repeat_n;
use std::sync::Arc;

use sqlx::error::BoxDynError;
use sqlx::{Arguments, Database};

use super::row_write::ChildAction;
use super::write::{Bind, MAX_ARGUMENTS};
use crate::store::{Backend, RowWrite, WriteBatch, WriteStep};

/// Maximum number of writes of a unit of work. Each of them needs another combined statement.
const MAX_WRITES: usize = 8;
/// Maximum number of rows of a statement. It is a power of two.
const MAX_ROWS: usize = 256;

pub(crate) struct CombinedWrites<DB: Database>(Vec<CombinedWrite<DB>>);

/// The same write for many aggregates. The children of one write are never divided, because they can swap positions.
pub struct CombinedWrite<DB: Database> {
    /// The first one.
    pub(in crate::store) shape: RowWrite,
    /// The index of each write in its unit of work.
    place: usize,
    /// For each row of arguments: the number of its unit of work, and its aggregate's id. `None` if it is left out.
    pub(in crate::store) rows: Vec<Option<(usize, String)>>,
    pub(in crate::store) arguments: DB::Arguments,
}

impl<DB: Backend> CombinedWrites<DB> {
    pub(crate) const fn new() -> Self {
        Self(Vec::new())
    }

    /// Adds the last write of a batch, if it can be combined. `bind` binds each of its rows with the aggregate's id.
    pub(in crate::store) fn add(
        &mut self,
        unit: usize,
        batch: &WriteBatch<DB>,
        bind: Bind<'_, DB>,
    ) -> Result<(), BoxDynError> {
        let Some(row) = batch.rows.last().filter(|_| batch.is_combinable()) else {
            return Ok(());
        };
        let place = batch.rows.len() - 1;
        let ids = repeat_n(Some((unit, row.aggregate_id.clone())), row.count);
        if let Some(write) = self.0.iter_mut().rfind(|write| write.takes(place, row)) {
            write.rows.extend(ids);
            return bind(&mut write.arguments);
        }
        let mut arguments = DB::Arguments::default();
        bind(&mut arguments)?;
        self.0.push(CombinedWrite {
            shape: row.clone(),
            place,
            rows: ids.collect(),
            arguments,
        });
        Ok(())
    }

    /// The statements for these units of work, which must be sorted. The writes of each keep their order.
    pub(crate) fn of(&self, units: &[usize]) -> Vec<CombinedWrite<DB>> {
        let is_wanted = |(unit, _): &&(usize, String)| units.binary_search(unit).is_ok();
        let used = self
            .0
            .iter()
            .filter(|write| write.rows.iter().flatten().any(|row| is_wanted(&row)));
        let mut writes = Vec::from_iter(used.map(|write| {
            CombinedWrite {
                shape: write.shape.clone(),
                place: write.place,
                rows: write
                    .rows
                    .iter()
                    .map(|row| row.as_ref().filter(is_wanted).cloned())
                    .collect(),
                arguments: write.arguments.clone(),
            }
        }));
        writes.sort_by_key(|write| write.place);
        writes
    }
}

impl<DB: Database> CombinedWrite<DB> {
    /// The number of arguments of a row.
    pub(in crate::store) fn width(&self) -> usize {
        self.arguments.len() / self.rows.len().max(1)
    }

    fn takes(&self, place: usize, row: &RowWrite) -> bool {
        let shape = &self.shape;
        let rows = (self.rows.len() + row.count).next_power_of_two();
        (self.place, &shape.columns) == (place, &row.columns)
            && shape.step.for_one_row() == row.step.for_one_row()
            && shape.facts.as_ref().map(Arc::as_ptr) == row.facts.as_ref().map(Arc::as_ptr)
            && rows <= MAX_ROWS
            && rows * self.width() <= MAX_ARGUMENTS
    }
}

impl<DB: Backend> WriteBatch<DB> {
    /// Whether it has only a few writes that work as statements of their own, and for many aggregates at once.
    pub(crate) fn is_combinable(&self) -> bool {
        let is_plain = |row: &RowWrite| {
            row.facts.as_ref().is_some_and(|facts| match row.step {
                WriteStep::Insert => facts.id_key.is_some(),
                WriteStep::Children(write) => {
                    write.action != ChildAction::RemoveTwins && !facts.has_inner_keys()
                }
                step => step == WriteStep::Update,
            })
        };
        DB::ONE_STATEMENT
            && self.version_checks.is_empty()
            && self.rows.len() <= MAX_WRITES
            && self.rows.iter().all(is_plain)
    }
}
