//! Finds the ids and unique keys that a load changes, such as an address that its type turns to lower case. Statements
//! bind the changed value, so they can miss the row.
//!
//! Equal bytes settle the usual case. Other values can still be equal, as in a column that ignores case, so the database
//! compares them.

use sqlx::encode::IsNull;
use sqlx::error::BoxDynError;

use super::renamed_keys::UnknownKey;
use super::sql::page::compare_pairs;
use super::{Node, Output, TableMapping};
use crate::store::{Row as _, SqlResult, Values};

/// Maximum number of comparisons in a statement.
const BATCH_SIZE: usize = 100;

/// The keys of a page of aggregates that the database must compare.
pub(crate) struct KeyComparisons<DB: Values> {
    table: &'static TableMapping,
    /// The index of the aggregate that is being read.
    pub(super) aggregate: usize,
    batches: Vec<Batch<DB>>,
    /// The keys of JSON that may be renamed, with the index of their aggregate.
    pub(crate) unknown: Vec<(usize, UnknownKey)>,
}

/// Comparisons in one column.
struct Batch<DB: Values> {
    part: usize,
    column: &'static str,
    /// The stored and the written value of each.
    arguments: DB::Arguments,
    aggregates: Vec<usize>,
}

/// Receives the values of one loaded row: its id, and then its written columns.
pub struct StoredKeys<'a, DB: Values> {
    comparisons: &'a mut KeyComparisons<DB>,
    part: usize,
    row: &'a DB::Row,
    /// The index in `row` of the part's first column.
    first: usize,
    /// The number of values so far.
    count: usize,
}

impl<DB: Values> KeyComparisons<DB> {
    pub(crate) const fn new(table: &'static TableMapping) -> Self {
        Self {
            table,
            aggregate: 0,
            batches: Vec::new(),
            unknown: Vec::new(),
        }
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.batches.is_empty()
    }

    /// Adds the keys of `node`, whose columns begin at the index `first` of `row`.
    pub(super) fn add(
        &mut self,
        node: &dyn Node<'_, DB>,
        part: usize,
        row: &DB::Row,
        first: usize,
    ) -> SqlResult<()> {
        let has_keys = part == 0 && !self.table.keys.is_empty();
        let output = &mut Output::Stored(StoredKeys {
            comparisons: self,
            part,
            row,
            first,
            count: 0,
        });
        node.write_id(output).map_err(sqlx::Error::Encode)?;
        if has_keys {
            // A value that was loaded is valid, even if its type refuses to encode it.
            let _ = node.write_fields(output);
        }
        Ok(())
    }

    /// Returns the index of each aggregate with a changed key, and the cause for a report.
    pub(crate) async fn run(
        self,
        connection: &mut DB::Connection,
    ) -> SqlResult<Vec<(usize, String)>> {
        let mut changed = Vec::new();
        for batch in self.batches {
            let (table, column) = (self.table.table(batch.part), batch.column);
            let cause = format!(
                "table `{table}`: column {column} is not normalized, so a search or a save misses the row; store the \
                 value that its type writes"
            );
            let sql = compare_pairs::<DB>(table, column, batch.aggregates.len());
            for row in DB::fetch_mapped(connection, sql, batch.arguments).await? {
                for (index, aggregate) in batch.aggregates.iter().enumerate() {
                    if row.integer(index)? == 0 {
                        changed.push((*aggregate, cause.clone()));
                    }
                }
            }
        }
        Ok(changed)
    }

    /// The arguments to which the caller must add a pair of values.
    fn next_pair(&mut self, part: usize, column: &'static str) -> &mut DB::Arguments {
        let is_open = |batch: &Batch<DB>| {
            (batch.part, batch.column) == (part, column) && batch.aggregates.len() < BATCH_SIZE
        };
        let index = self.batches.iter().rposition(is_open).unwrap_or_else(|| {
            self.batches.push(Batch {
                part,
                column,
                arguments: Default::default(),
                aggregates: Vec::new(),
            });
            self.batches.len() - 1
        });
        let batch = &mut self.batches[index];
        batch.aggregates.push(self.aggregate);
        &mut batch.arguments
    }
}

type Encoder<'e> = &'e dyn Fn(&mut Vec<u8>) -> Result<IsNull, BoxDynError>;

impl<DB: Values> StoredKeys<'_, DB> {
    /// Passes a column that can't be a key.
    pub(crate) const fn skip(&mut self) {
        self.count += 1;
    }

    /// Receives the next value. If the database must compare it, returns the output to which the caller must add it.
    pub(super) fn compare(
        &mut self,
        encode: Encoder<'_>,
    ) -> Result<Option<Output<'_, DB>>, BoxDynError> {
        let (table, position) = (self.comparisons.table, self.count);
        self.skip();
        let columns = &table.table(self.part).columns;
        let is_id = position < columns.ids.len();
        let is_key =
            |name: &&String| is_id || table.keys.iter().any(|key| key.columns.contains(name));
        let mut names = columns.ids.iter().chain(&columns.written);
        let Some(column) = names.nth(position).filter(is_key) else {
            return Ok(None);
        };
        let (index, mut encoded) = (self.first + position, Vec::new());
        // No search is for `NULL`.
        let has_null = self.row.is_null(index)? || encode(&mut encoded)?.is_null();
        if has_null || DB::is_encoding_of(&encoded, self.row, index) {
            return Ok(None);
        }
        let arguments = self.comparisons.next_pair(self.part, column);
        DB::add_stored(arguments, self.row, index, &[])?;
        // As `find` and `find_by` bind it.
        Ok(Some(match is_id {
            true => Output::Arguments(arguments),
            false => Output::Compared(arguments),
        }))
    }
}
