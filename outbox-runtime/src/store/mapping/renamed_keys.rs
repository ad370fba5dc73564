//! Finds stored JSON that loads, but with a default in the place of a renamed key.

use super::Table;
use super::shape::Shape;
use crate::error::error_text::Reason;
use crate::store::{NamedColumn, SqlResult, Values};

/// The JSON columns of the program, for a check of stored aggregates.
pub(crate) struct RenamedKeys<'a> {
    pub(crate) columns: Vec<NamedColumn>,
    /// The arguments of `accept_change`.
    pub(crate) accepted: &'a [String],
}

impl RenamedKeys<'_> {
    /// Fails if an object has a key that its type lacks, and lacks a key that its type has. The columns of `table` begin at
    /// the index `first`.
    pub(super) fn check<DB: Values>(
        &self,
        table: &Table,
        row: &DB::Row,
        first: usize,
    ) -> SqlResult<()> {
        let is_own = |one: &&NamedColumn| std::ptr::eq(one.table, table) && one.decode.is_some();
        for column in self.columns.iter().filter(is_own) {
            let json = DB::get_json(row, first + column.index).ok();
            let value = json.and_then(|json| serde_json::from_str(json.get()).ok());
            let stored = value.as_ref().map(Shape::of_value).unwrap_or_default();
            for lost in stored.lost_in(&column.shape) {
                let (id, old) = (lost.id(&column.name), lost.name);
                if !self.accepted.contains(&id) {
                    return Err(sqlx::Error::Decode(Box::new(Reason(format!(
                        "`{}` has the unknown key `{}`, and lacks `{}`; after a rename, write `rename = {old:?}`. \
                         Otherwise, remove the key, or add `.accept_change({id:?})`",
                        column.name,
                        lost.path,
                        lost.successor.unwrap_or_default(),
                    )))));
                }
            }
        }
        Ok(())
    }
}
