//! Finds out whether a value survives a round trip through JSON. The module `storable` decides what follows.
//!
//! A value and its copy must make the same calls to a serializer (`walk.rs`). If the type has `PartialEq`, that also finds
//! the fields that serde skips (`comparison.rs`).

use std::cell::RefCell;
use std::collections::HashSet;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::{fmt, mem};

use serde::Serialize;

pub use self::comparison::CopyComparison;
pub(crate) use self::comparison::Equality;
use self::path::Path;
use self::walk::{Detail, Finding, Walk};

mod comparison;
mod cut_times;
mod path;
#[cfg(test)]
mod tests;
mod walk;

/// Maximum number of fields that an error suggests.
const MAX_SUSPECTS: usize = 4;

/// Deserializes JSON. The error must not contain a value.
type Read<T> = fn(&str) -> Result<T, String>;

/// Returns the deserialized copy of a value and their comparison.
type ReadCopy<'a> = &'a dyn Fn() -> Result<(Box<dyn Walk + 'a>, CopyComparison), String>;

/// What a round trip through JSON does to a value. It contains paths of fields, and never a value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Loss {
    /// The number at this path is NaN or infinite. serde_json writes it as `null`.
    NotFinite(String),
    /// The JSON can't be deserialized, for this reason.
    Unreadable(String),
    /// The part at this path is nested deeper than serde_json reads.
    TooDeep(String),
    /// The type's `Deserialize` panics.
    Panic,
    /// The column would round or convert the value, as this text says.
    InColumn(String),
    /// The JSON is deserialized as another value, which differs at this path.
    Changed(String),
}

impl fmt::Display for Loss {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotFinite(path) => write!(
                f,
                "{path} is NaN or infinite; use a finite number, or `None`"
            ),
            Self::Unreadable(reason) => write!(f, "it can't be deserialized: {reason}"),
            Self::InColumn(reason) => f.write_str(reason),
            Self::TooDeep(path) => write!(
                f,
                "{path} is nested more than 127 levels deep; store it as a string"
            ),
            Self::Panic => f.write_str("its `Deserialize` panics; return a value or an error"),
            Self::Changed(path) => write!(
                f,
                "{path} differs after deserializing; check for skipped fields, nested options and `untagged` variants \
                 that overlap; if a field is skipped on purpose, wrap its type in `outbox_runtime::Skipped`"
            ),
        }
    }
}

impl Loss {
    /// Checks a value and its JSON.
    pub(crate) fn find<T: Serialize>(
        value: &T,
        json: &str,
        read: Read<T>,
        compare: &dyn Fn(&T, &T) -> CopyComparison,
    ) -> Option<Self> {
        let read: ReadCopy<'_> = &|| {
            let copy = read(json)?;
            let comparison = match compare(value, &copy) {
                // Variants of an untagged enum can make the same calls.
                CopyComparison::Unknown if mem::discriminant(value) != mem::discriminant(&copy) => {
                    CopyComparison::Different(None)
                }
                comparison => comparison,
            };
            Ok((Box::new(copy), comparison))
        };
        Self::find_any(value, json, Some(read))
    }

    /// Checks only the numbers of a value.
    pub(crate) fn find_in_numbers(value: &impl Serialize, json: &str) -> Option<Self> {
        Self::find_any(value, json, None)
    }

    fn find_any(value: &dyn Walk, json: &str, read: Option<ReadCopy<'_>>) -> Option<Self> {
        let not_finite = RefCell::new(None);
        let hash = value.walk(&|finding, path| {
            if finding == Finding::NotFinite {
                not_finite
                    .borrow_mut()
                    .get_or_insert_with(|| path.to_string());
            }
        });
        // An event with its own `encode` can write such numbers in another way.
        if let Some(path) = not_finite.into_inner().filter(|_| json.contains("null")) {
            return Some(Self::NotFinite(path));
        }
        let (copy, comparison) = match catch_unwind(AssertUnwindSafe(read?)) {
            Ok(Ok(copy)) => copy,
            Ok(Err(reason)) => return Some(explain(value, reason)),
            Err(_) => return Some(Self::Panic),
        };
        let differs_in = |detail| value.hash_of(detail) != copy.hash_of(detail);
        let is_written_differently = || match comparison {
            // Equal values can have other texts, such as a time with another offset. But `PartialEq` may see only an id.
            CopyComparison::Equal => differs_in(Detail::Structure),
            // A `Serialize` that encrypts writes another text each time.
            _ => differs_in(Detail::Characters) && hash == value.walk(&|_, _| {}),
        };
        if hash != copy.walk(&|_, _| {}) && is_written_differently() {
            return Some(Self::Changed(difference(value, &*copy)));
        }
        let CopyComparison::Different(field) = comparison else {
            return None;
        };
        let path = field.map_or_else(|| Path::ROOT.to_string(), |field| format!("`{field}`"));
        Some(Self::Changed(path))
    }
}

/// Adds the fields that can be the cause. serde's error has no field if it has buffered the value.
fn explain(value: &dyn Walk, reason: String) -> Loss {
    let (too_deep, suspects) = (RefCell::new(None), RefCell::new(Vec::new()));
    value.walk(&|finding, path| match finding {
        Finding::TooDeep => {
            too_deep
                .borrow_mut()
                .get_or_insert_with(|| path.to_string());
        }
        Finding::NotBufferable if suspects.borrow().len() < MAX_SUSPECTS => {
            let path = path.to_string();
            if !suspects.borrow().contains(&path) {
                suspects.borrow_mut().push(path);
            }
        }
        _ => {}
    });
    match (too_deep.into_inner(), suspects.into_inner().join(", ")) {
        (Some(path), _) => Loss::TooDeep(path),
        (None, suspects) if suspects.is_empty() => Loss::Unreadable(format!(
            "{reason}; correct the value, or make its `Serialize` and `Deserialize` match"
        )),
        (None, suspects) => Loss::Unreadable(format!(
            "{reason}; check {suspects}: inside `flatten`, `tag` and `untagged`, serde can't read 128-bit integers, \
             or map keys that are not strings"
        )),
    }
}

/// The path of the innermost field that only one of the values has in this form.
fn difference(value: &dyn Walk, copy: &dyn Walk) -> String {
    let only_in = |one: &dyn Walk, other: &dyn Walk| {
        let (fields, found) = (RefCell::new(HashSet::new()), RefCell::new(None));
        other.walk(&|finding, _| {
            fields.borrow_mut().insert(finding);
        });
        one.walk(&|finding, path| {
            if matches!(finding, Finding::Field(_)) && !fields.borrow().contains(&finding) {
                found.borrow_mut().get_or_insert_with(|| path.to_string());
            }
        });
        found.into_inner()
    };
    let paths = [only_in(copy, value), only_in(value, copy)];
    let path = paths.into_iter().flatten().max_by_key(String::len);
    path.unwrap_or_else(|| Path::ROOT.to_string())
}
