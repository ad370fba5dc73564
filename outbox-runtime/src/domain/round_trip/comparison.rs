//! Compares a value and its deserialized copy with `PartialEq`, which also sees the fields that serde skips.

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::cut_times::may_have_cut_time;

/// The `PartialEq` of a type, if it has one.
pub(crate) type Equality<T> = Option<fn(&T, &T) -> bool>;

/// What `PartialEq` says about a value and its copy.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CopyComparison {
    /// They are equal.
    Equal,
    /// The type has no `PartialEq`, or a cut time can be the difference.
    Unknown,
    /// They differ, in this field of an event or a saga.
    Different(Option<&'static str>),
}

impl CopyComparison {
    /// Compares two values that their own `Serialize` writes.
    pub fn of<T: Serialize + DeserializeOwned>(value: &T, copy: &T, equality: Equality<T>) -> Self {
        match equality {
            Some(eq) if eq(value, copy) => Self::Equal,
            // A value with NaN is not even equal to itself.
            Some(eq) if eq(value, value) && !may_have_cut_time(value) => Self::Different(None),
            _ => Self::Unknown,
        }
    }

    /// Compares a field with `#[serde(with)]`, which can cut a time.
    pub fn of_converted<T>(value: &T, copy: &T, equality: Equality<T>) -> Self {
        match equality {
            Some(eq) if eq(value, copy) => Self::Equal,
            _ => Self::Unknown,
        }
    }

    /// Combines the results of all fields.
    pub fn of_fields(fields: &[(&'static str, Self)]) -> Self {
        let mut result = Self::Equal;
        for &(name, comparison) in fields {
            match comparison {
                Self::Equal => {}
                Self::Unknown => result = Self::Unknown,
                Self::Different(_) => return Self::Different(Some(name)),
            }
        }
        result
    }
}
