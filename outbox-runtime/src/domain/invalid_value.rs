use std::borrow::Cow;
use std::fmt;

use serde::de::{self, Expected, Unexpected};

mod diagnosis;

/// A stored or received value can't be decoded.
///
/// The message contains the field and the reason, such as "missing field `charge_id`" or "invalid type at
/// `contact.phone`: expected i64". It never contains a value or a key of a map, so it can be logged.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// use outbox_runtime::DecodeError;
///
/// # #[domain_event(version = 1)]
/// # pub struct OrderPaid { pub order_id: i64 }
/// if let Err(DecodeError::Payload { source, .. }) = OrderPaid::decode(1, "{}") {
///     assert_eq!(source.to_string(), "missing field `order_id`");
/// }
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InvalidValue {
    problem: Cow<'static, str>,
    /// The word between the problem and the path, with a space before it: " at" or " in".
    preposition: &'static str,
    path: Vec<Segment>,
    /// The end of the message.
    details: String,
}

/// A segment of the path to a value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Segment {
    /// A field of a struct.
    Field(&'static str),
    Index(usize),
    /// An entry of a map. Its key is left out, because it is data.
    Entry,
}

impl InvalidValue {
    /// The error for a column that does not contain a valid `T`.
    pub(crate) fn in_column<T>(sql_type: &str, is_null: bool) -> Self {
        let rust_type = std::any::type_name::<T>();
        Self {
            details: format!(": expected {rust_type} in a column of type {sql_type}"),
            ..Self::new(match is_null {
                true => "unexpected NULL",
                false => "invalid value",
            })
        }
    }

    pub(crate) fn unknown_label(labels: &[&str]) -> Self {
        Self::expecting("unknown label", &format!("one of {labels:?}").as_str())
    }

    pub(crate) fn unknown_discriminant(discriminants: &[i128]) -> Self {
        Self::expecting(
            "unknown discriminant",
            &format!("one of {discriminants:?}").as_str(),
        )
    }

    /// The error for columns that break the `rule` of the value object with this name.
    pub(crate) fn refused_by(rule: &str, name: &str) -> Self {
        Self::new(format!("the `{rule}` of `{name}` refuses the value"))
    }

    /// Says where the value is stored.
    pub(crate) fn set_place(&mut self, place: String) {
        self.details.extend([" (", &place, ")"]);
    }

    /// Gives the same problem in different elements of a list the same text.
    pub(crate) fn hide_indexes(&mut self) {
        for segment in &mut self.path {
            if let Segment::Index(_) = segment {
                *segment = Segment::Entry;
            }
        }
    }

    fn new(problem: impl Into<Cow<'static, str>>) -> Self {
        Self {
            problem: problem.into(),
            preposition: " at",
            path: Vec::new(),
            details: String::new(),
        }
    }

    fn expecting(problem: &'static str, expected: &dyn Expected) -> Self {
        Self {
            details: format!(": expected {expected}"),
            ..Self::new(problem)
        }
    }

    fn field(problem: &'static str, name: &'static str) -> Self {
        let error = Self {
            preposition: "",
            ..Self::new(problem)
        };
        error.inside(Segment::Field(name))
    }

    /// Adds a segment at the beginning of the path.
    fn inside(mut self, segment: Segment) -> Self {
        self.path.insert(0, segment);
        self
    }
}

impl fmt::Display for InvalidValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.problem)?;
        if !self.path.is_empty() {
            write!(f, "{} `", self.preposition)?;
            for (index, segment) in self.path.iter().enumerate() {
                match segment {
                    Segment::Field(name) if index == 0 => f.write_str(name)?,
                    Segment::Field(name) => write!(f, ".{name}")?,
                    Segment::Index(element) => write!(f, "[{element}]")?,
                    Segment::Entry => f.write_str("[..]")?,
                }
            }
            f.write_str("`")?;
        }
        f.write_str(&self.details)
    }
}

impl std::error::Error for InvalidValue {}

/// Collects the reason and drops all texts that can contain the value.
impl de::Error for InvalidValue {
    fn custom<T: fmt::Display>(_: T) -> Self {
        Self::new("invalid value")
    }

    fn invalid_type(_: Unexpected<'_>, expected: &dyn Expected) -> Self {
        Self::expecting("invalid type", expected)
    }

    fn invalid_value(_: Unexpected<'_>, expected: &dyn Expected) -> Self {
        Self::expecting("invalid value", expected)
    }

    fn invalid_length(_: usize, expected: &dyn Expected) -> Self {
        Self::expecting("invalid length", expected)
    }

    fn unknown_variant(_: &str, _: &'static [&'static str]) -> Self {
        Self::new("unknown variant")
    }

    fn unknown_field(_: &str, _: &'static [&'static str]) -> Self {
        Self {
            preposition: " in",
            ..Self::new("unknown field")
        }
    }

    fn missing_field(name: &'static str) -> Self {
        Self::field("missing field", name)
    }

    fn duplicate_field(name: &'static str) -> Self {
        Self::field("duplicate field", name)
    }
}

#[cfg(test)]
mod tests;
