//! Finds stored JSON that loads, but perhaps with a default in the place of a renamed key.

use super::Table;
use super::shape::Shape;
use crate::store::{NamedColumn, Values};

/// A key that the type lacks, in an object that lacks a key of the type.
pub(crate) struct UnknownKey {
    /// `table.column`
    pub(crate) column: String,
    pub(crate) path: String,
    /// The argument of `accept_change`.
    pub(crate) id: String,
    pub(crate) cause: String,
}

/// Searches the JSON columns of a row. Those of `table` begin at the index `first`.
pub(super) fn unknown_keys<DB: Values>(
    columns: &[NamedColumn],
    table: &Table,
    (row, first): (&DB::Row, usize),
) -> Vec<UnknownKey> {
    let is_own = |one: &&NamedColumn| std::ptr::eq(one.table, table) && one.decode.is_some();
    let mut all = Vec::new();
    for column in columns.iter().filter(is_own) {
        let json = DB::get_json(row, first + column.index).ok();
        let value = json.and_then(|json| serde_json::from_str(json.get()).ok());
        let stored = value.as_ref().map(Shape::of_value).unwrap_or_default();
        for lost in stored.lost_in(&column.shape) {
            let (name, id) = (&column.name, lost.id(&column.name));
            let cause = format!(
                "`{name}` has the unknown key `{}`, and lacks `{}`; if that is its new name, add \
                 `#[serde(rename = {:?})]`. Otherwise, remove the key, or add `.accept_change({id:?})`",
                lost.path,
                lost.successor.unwrap_or_default(),
                lost.name,
            );
            all.push(UnknownKey {
                column: name.clone(),
                path: lost.path,
                id,
                cause,
            });
        }
    }
    all
}
