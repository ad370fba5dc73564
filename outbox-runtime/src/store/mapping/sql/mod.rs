//! The SQL for the tables of aggregates, as far as it is the same on each database. Names are quoted, and all values are
//! arguments, except the constants of discriminators.

mod children;
mod create;
#[cfg(feature = "testing")]
pub(super) mod dump;
pub(super) mod page;
#[cfg(feature = "sqlx-mysql")]
mod plain;
mod select;
pub(super) mod subquery;
mod syntax;
mod write;

pub(crate) use create::{add_column, create_statements};
pub(super) use select::{Layout, Selection, lock, select};
pub(crate) use syntax::Syntax;
pub(super) use write::version_statements;

use super::{ChildTable, Collection, Discriminator, Table};
use crate::store::Dialect;

/// The query for all values of a column, under the name `content`.
pub(in crate::store) fn select_content<DB: Dialect>(table: &Table, column: &str) -> String {
    let (column, table) = (DB::quote_name(column), table.quoted::<DB>());
    format!("SELECT r.{column} AS content FROM {table} AS r")
}

/// The quoted names, each after `prefix`.
fn quoted<DB: Dialect>(
    prefix: &str,
    names: impl IntoIterator<Item = impl AsRef<str>>,
) -> Vec<String> {
    let names = names.into_iter();
    let quote = |name: &str| format!("{prefix}{}", DB::quote_name(name));
    names.map(|name| quote(name.as_ref())).collect()
}

/// `count` placeholders after the first `before` ones.
fn placeholders(before: usize, count: usize) -> Vec<String> {
    let numbers = before + 1..=before + count;
    numbers.map(|number| format!("${number}")).collect()
}

/// `a = b` for each pair, joined by `separator`.
fn pairs(left: &[String], right: &[String], separator: &str) -> String {
    let pairs = left.iter().zip(right);
    let pairs: Vec<_> = pairs.map(|(a, b)| format!("{a} = {b}")).collect();
    pairs.join(separator)
}

/// The end of a condition that leaves out archived rows.
fn is_live<DB: Dialect>(prefix: &str, archive: Option<&str>) -> String {
    archive
        .map(|name| format!(" AND {prefix}{} IS NULL", DB::quote_name(name)))
        .unwrap_or_default()
}

fn literal<DB: Syntax>(discriminator: &Discriminator) -> String {
    match discriminator.is_integer {
        true => discriminator.value.to_owned(),
        false => DB::text_literal(discriminator.value),
    }
}

/// The end of a condition that leaves out the rows of `c` that belong to other fields.
fn is_of_field<DB: Syntax>(child: &ChildTable) -> String {
    let condition = |one: &Discriminator| {
        format!(
            " AND c.{} = {}",
            DB::quote_name(one.column),
            literal::<DB>(one)
        )
    };
    child.discriminators.iter().map(condition).collect()
}

/// The fingerprint of a row. In a list, `order_by` tells equal values apart.
fn fingerprint<DB: Syntax>(prefix: &str, child: &ChildTable) -> String {
    let order = child
        .order_by
        .filter(|_| child.collection == Collection::List);
    DB::fingerprint(&quoted::<DB>(
        prefix,
        child.table.columns.all().chain(order),
    ))
}
