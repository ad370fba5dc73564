//! Finds the different errors of a selection.
//!
//! A cause ignores all numbers, so "status 401" and "status 410" have the same one. Here, a value is ignored only if it
//! has many variants, as the id of an order has.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use crate::error::passwords::hide_passwords;
use crate::store::CauseId;

/// A word with more variants is an id.
const MAX_VARIANTS: usize = 10;

/// An error in a [`Preview`](super::Preview).
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct ErrorCount {
    /// The number of messages whose last error is this one, apart from ids.
    pub messages: u64,
    /// The error of the first of them.
    pub error: String,
}

/// Groups errors, the most frequent first.
pub(super) fn distinct_errors<'a>(errors: impl Iterator<Item = &'a str>) -> Vec<ErrorCount> {
    let errors = Vec::from_iter(errors.map(|error| (CauseId::of(error), error)));
    let mut variants = BTreeMap::<_, BTreeSet<_>>::new();
    for &(cause, error) in &errors {
        for (place, word) in words(error) {
            let known = variants.entry((cause, place)).or_default();
            if known.len() <= MAX_VARIANTS {
                known.insert(word);
            }
        }
    }
    let mut groups = BTreeMap::new();
    for (cause, error) in errors {
        let is_id = |place| {
            variants
                .get(&(cause, place))
                .is_some_and(|all| all.len() > MAX_VARIANTS)
        };
        let kept = Vec::from_iter(words(error).filter(|&(place, _)| !is_id(place)));
        let new = || ErrorCount {
            messages: 0,
            error: hide_passwords(error).into_owned(),
        };
        groups.entry((cause, kept)).or_insert_with(new).messages += 1;
    }
    let mut groups = Vec::from_iter(groups.into_values());
    groups.sort_by_key(|group| Reverse(group.messages));
    groups
}

fn words(error: &str) -> impl Iterator<Item = (usize, &str)> {
    let parts = error.split(|c: char| !c.is_alphanumeric() && !"-_.@".contains(c));
    parts.filter(|word| !word.is_empty()).enumerate()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rare_status_is_found_among_any_number_of_ids() {
        for orders in [11, 50, 2_000] {
            for rare in [0, 7, orders - 1] {
                let status = |order| if order == rare { 410 } else { 401 };
                let error = |order| format!("POST /orders/o-{order}: status={}", status(order));
                let errors = Vec::from_iter((0..orders).map(error));
                let found = distinct_errors(errors.iter().map(String::as_str));
                assert_eq!(
                    Vec::from_iter(found.iter().map(|one| one.messages)),
                    [orders - 1, 1]
                );
                assert_eq!(found[1].error, error(rare));
            }
        }
    }
}
