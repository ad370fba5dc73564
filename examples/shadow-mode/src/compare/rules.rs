//! What counts as a difference. It has no I/O.

use std::collections::BTreeSet;

use serde_json::Value;

/// The paths of the fields in which two payloads differ, such as `item.cents` or `lines[].sku`.
///
/// A path in `ignore` is skipped with everything below it.
pub fn different_fields(a: &Value, b: &Value, ignore: &[String]) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    collect("", Some(a), Some(b), ignore, &mut found);
    found
}

fn collect(
    path: &str,
    a: Option<&Value>,
    b: Option<&Value>,
    ignore: &[String],
    found: &mut BTreeSet<String>,
) {
    if a == b || !path.is_empty() && ignore.iter().any(|ignored| ignored == path) {
        return;
    }
    match (a, b) {
        (Some(Value::Object(a)), Some(Value::Object(b))) => {
            let dot = if path.is_empty() { "" } else { "." };
            let names: BTreeSet<_> = a.keys().chain(b.keys()).collect();
            for name in names {
                let path = format!("{path}{dot}{name}");
                collect(&path, a.get(name), b.get(name), ignore, found);
            }
        }
        (Some(Value::Array(a)), Some(Value::Array(b))) if a.len() == b.len() => {
            for (a, b) in a.iter().zip(b) {
                collect(&format!("{path}[]"), Some(a), Some(b), ignore, found);
            }
        }
        _ => drop(found.insert(path.to_owned())),
    }
}

/// The indexes of the fewest events that must move so that `positions` ascend.
///
/// These are the events outside of a longest ascending subsequence. So an event that is ten places late is one finding.
pub fn misplaced(positions: &[i64]) -> Vec<usize> {
    // For each length, the lowest position at which an ascending subsequence ends.
    let mut ends: Vec<i64> = Vec::new();
    // For each event, the length of the longest one that ends with it.
    let mut lengths = Vec::new();
    for &position in positions {
        let before = ends.partition_point(|&end| end < position);
        match ends.get_mut(before) {
            Some(end) => *end = position,
            None => ends.push(position),
        }
        lengths.push(before + 1);
    }
    let (mut wanted, mut misplaced) = (ends.len(), Vec::new());
    for (index, length) in lengths.into_iter().enumerate().rev() {
        match length == wanted {
            true => wanted -= 1,
            false => misplaced.push(index),
        }
    }
    misplaced.reverse();
    misplaced
}
