//! The SQL for the tables of aggregates, as far as it is the same on each database. Names are quoted, and all values are
//! arguments.

mod select;
mod write;

pub(super) use select::{Selection, has_ranks, lock, select};

use crate::store::Dialect;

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
