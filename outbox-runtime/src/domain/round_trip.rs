//! Finds out whether a value survives a round trip through JSON. The module `storable` decides what follows.
//!
//! Types need no `PartialEq`: two values are equal if they make the same calls to a serializer (`walk.rs`).

use std::cell::RefCell;
use std::collections::HashSet;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::{fmt, mem};

use serde::Serialize;

use self::path::Path;
use self::walk::{Finding, Walk};

mod path;
#[cfg(test)]
mod tests;
mod walk;

/// Maximum number of fields that an error suggests.
const MAX_SUSPECTS: usize = 4;

/// Deserializes JSON. The error must not contain a value.
pub(crate) type Read<T> = fn(&str) -> Result<T, String>;

/// Returns the deserialized copy of a value, and whether both are the same variant.
type ReadCopy<'a> = &'a dyn Fn() -> Result<(Box<dyn Walk + 'a>, bool), String>;

/// What a round trip through JSON does to a value. It contains paths of fields, and never a value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Loss {
    /// The number at this path is NaN or infinite. serde_json writes it as `null`.
    NotFinite(String),
    /// The JSON can't be deserialized, for this reason.
    Unreadable(String),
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
            Self::Panic => f.write_str("its `Deserialize` panics; return a value or an error"),
            Self::Changed(path) => write!(
                f,
                "{path} differs after deserializing; check for `untagged` variants that overlap, nested options and \
                 skipped fields"
            ),
        }
    }
}

impl Loss {
    /// Checks a value and its JSON. Without `read`, it checks only the numbers.
    pub(crate) fn find<T: Serialize>(value: &T, json: &str, read: Option<Read<T>>) -> Option<Self> {
        let Some(read) = read else {
            return Self::find_any(value, json, None);
        };
        let read: ReadCopy<'_> = &|| match read(json) {
            Ok(copy) => {
                // Variants of an untagged enum can make the same calls.
                let is_same_variant = mem::discriminant(value) == mem::discriminant(&copy);
                Ok((Box::new(copy), is_same_variant))
            }
            Err(reason) => Err(reason),
        };
        Self::find_any(value, json, Some(read))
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
        let (copy, is_same_variant) = match catch_unwind(AssertUnwindSafe(read?)) {
            Ok(Ok(copy)) => copy,
            Ok(Err(reason)) => return Some(Self::Unreadable(explain(value, reason))),
            Err(_) => return Some(Self::Panic),
        };
        let is_same = is_same_variant && hash == copy.walk(&|_, _| {});
        (!is_same).then(|| Self::Changed(difference(value, &*copy)))
    }
}

/// Adds the fields that can be the cause. serde's error has no field if it has buffered the value.
fn explain(value: &dyn Walk, reason: String) -> String {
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
        (Some(path), _) => {
            format!("{path} is nested more than 127 levels deep; store it as a string")
        }
        (None, suspects) if suspects.is_empty() => {
            format!("{reason}; make its `Serialize` and `Deserialize` match")
        }
        (None, suspects) => format!(
            "{reason}; check {suspects}: inside `flatten`, `tag` and `untagged`, serde can't read 128-bit integers, \
             or map keys that are not strings"
        ),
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
    let path = only_in(value, copy).or_else(|| only_in(copy, value));
    path.unwrap_or_else(|| Path::ROOT.to_string())
}
