//! The arguments of statements.

use std::time::Duration;

use time::OffsetDateTime;
use uuid::Uuid;

use crate::store::Names;

/// An argument of a statement. `None` is NULL. Each dialect converts it to its own types:
///
/// | value | PostgreSQL | SQLite |
/// |---|---|---|
/// | time | `timestamptz` | Unix milliseconds |
/// | duration | seconds | milliseconds |
/// | table | the quoted name with its schema | the name |
/// | list | an array | a JSON array |
/// | rows | an array for each column, so several arguments | a JSON array of objects |
#[allow(missing_docs, reason = "the table describes them")]
pub enum Value<'a> {
    Boolean(Option<bool>),
    Integer(Option<i64>),
    Text(Option<&'a str>),
    Uuid(Option<Uuid>),
    Time(Option<OffsetDateTime>),
    Duration(Option<Duration>),
    /// A table of the outbox, to look it up in the catalog.
    Table(&'a Names, &'static str),
    Booleans(Vec<bool>),
    Integers(Option<Vec<Option<i64>>>),
    Texts(Option<Vec<Option<&'a str>>>),
    Uuids(Vec<Uuid>),
    Durations(Vec<Option<Duration>>),
    /// Lists of the same length, each with the name of its column.
    Rows(Vec<(&'static str, Value<'a>)>),
}

impl<'a> Value<'a> {
    pub(in crate::store) fn integers(list: impl IntoIterator<Item: Into<Option<i64>>>) -> Self {
        Self::Integers(Some(list.into_iter().map(Into::into).collect()))
    }

    pub(in crate::store) fn texts(list: impl IntoIterator<Item: Into<Option<&'a str>>>) -> Self {
        Self::Texts(Some(list.into_iter().map(Into::into).collect()))
    }

    pub(in crate::store) fn durations(
        list: impl IntoIterator<Item: Into<Option<Duration>>>,
    ) -> Self {
        Self::Durations(list.into_iter().map(Into::into).collect())
    }
}

/// Converts a type and its `Option` to a variant.
macro_rules! convert {
    ($($type:ty => $variant:ident,)*) => {$(
        impl<'a> From<$type> for Value<'a> {
            fn from(value: $type) -> Self {
                Some(value).into()
            }
        }

        impl<'a> From<Option<$type>> for Value<'a> {
            fn from(value: Option<$type>) -> Self {
                Self::$variant(value)
            }
        }
    )*};
}

convert! {
    bool => Boolean,
    i64 => Integer,
    &'a str => Text,
    Uuid => Uuid,
    OffsetDateTime => Time,
    Duration => Duration,
}

impl From<u32> for Value<'_> {
    fn from(number: u32) -> Self {
        i64::from(number).into()
    }
}

impl From<usize> for Value<'_> {
    fn from(number: usize) -> Self {
        as_i64(number).into()
    }
}

impl<'a> From<&'a String> for Value<'a> {
    fn from(text: &'a String) -> Self {
        text.as_str().into()
    }
}

impl<'a> From<&'a Option<String>> for Value<'a> {
    fn from(text: &'a Option<String>) -> Self {
        text.as_deref().into()
    }
}

impl From<&[i64]> for Value<'_> {
    fn from(list: &[i64]) -> Self {
        Self::integers(list.iter().copied())
    }
}

impl From<Option<&[i64]>> for Value<'_> {
    fn from(list: Option<&[i64]>) -> Self {
        list.map_or(Self::Integers(None), Self::from)
    }
}

impl<'a> From<&[&'a str]> for Value<'a> {
    fn from(list: &[&'a str]) -> Self {
        Self::texts(list.iter().copied())
    }
}

impl<'a> From<&'a [String]> for Value<'a> {
    fn from(list: &'a [String]) -> Self {
        Self::texts(list.iter().map(String::as_str))
    }
}

impl<'a> From<Option<&'a [String]>> for Value<'a> {
    fn from(list: Option<&'a [String]>) -> Self {
        list.map_or(Self::Texts(None), Self::from)
    }
}

impl From<&[Uuid]> for Value<'_> {
    fn from(list: &[Uuid]) -> Self {
        Self::Uuids(list.to_vec())
    }
}

/// Converts a limit or a size.
pub(in crate::store) fn as_i64(number: usize) -> i64 {
    i64::try_from(number).unwrap_or(i64::MAX)
}
