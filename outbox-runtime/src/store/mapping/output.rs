use std::any::Any;
use std::cell::Cell;

use sqlx::error::BoxDynError;
use sqlx::{Encode, Type};

use super::comparison::Comparison;
use super::conversion::{Affinity, ColumnRule, Conversion, WouldChange};
use super::stored_json::StoredJson;
use super::stored_keys::StoredKeys;
use crate::store::{ColumnType, ColumnTypes, Values};

/// The bytes of each column end with their length. This bit is set instead for a `NULL`, which has none.
const NULL: u32 = 1 << 31;
/// This bit is set beside the length of a JSON text.
const JSON: u32 = 1 << 30;

thread_local! {
    /// Set by each `check` before a write. sqlx's traits can't show a rule inside of an `Option` or another newtype.
    pub(crate) static WAS_CHECKED: Cell<bool> = const { Cell::new(false) };
}

/// Receives the values of columns, one after another.
pub enum Output<'a, DB: Values> {
    /// Binds them to a statement.
    Arguments(&'a mut DB::Arguments),
    /// Binds some or all of them to a write.
    Selected {
        /// The arguments of the statement.
        arguments: &'a mut DB::Arguments,
        /// For each column, whether it is bound. Those after the end are.
        columns: &'a [bool],
        /// Whether each is replaced by a `NULL` of its type.
        as_nulls: bool,
        /// For each column, how it would change a value.
        rules: &'a [Option<ColumnRule>],
        /// The texts that are bound in place of JSON fields.
        json: &'a [StoredJson],
        /// The index of the next column.
        next: usize,
        /// The index after the columns of the latest value object with `check`.
        checked_until: usize,
    },
    /// Binds them to a query that compares them with their columns.
    Compared(&'a mut DB::Arguments),
    /// Appends bytes that are equal only if the database would receive equal values.
    Bytes(&'a mut Vec<u8>),
    /// Compares them with the stored row.
    Changes(Comparison<'a>),
    /// Compares the ids and unique keys among them with the row from which they were loaded.
    Stored(StoredKeys<'a, DB>),
}

impl<'a, DB: Values> Output<'a, DB> {
    pub(super) fn selecting(
        arguments: &'a mut DB::Arguments,
        columns: &'a [bool],
        as_nulls: bool,
        rules: &'a [Option<ColumnRule>],
        json: &'a [StoredJson],
    ) -> Self {
        Self::Selected {
            arguments,
            columns,
            as_nulls,
            rules,
            json,
            next: 0,
            checked_until: 0,
        }
    }

    /// Refuses a time that one of the next `count` columns would cut, because a rule has accepted only the whole time.
    pub fn keep_times(&mut self, count: usize) {
        if let Self::Selected {
            next,
            checked_until,
            ..
        } = self
        {
            *checked_until = (*next + count).max(*checked_until);
        }
    }

    /// Adds a value.
    ///
    /// # Errors
    /// The error of the value's `Encode`, or a value that its column would change.
    pub fn add<T: for<'q> Encode<'q, DB> + Type<DB> + 'static>(
        &mut self,
        value: &T,
    ) -> Result<(), BoxDynError> {
        self.add_field(value, None)
    }

    /// Adds a value. An error names the `field`.
    pub(crate) fn add_field<T: for<'q> Encode<'q, DB> + Type<DB> + 'static>(
        &mut self,
        value: &T,
        field: Option<&str>,
    ) -> Result<(), BoxDynError> {
        if let Self::Bytes(bytes) = self {
            let start = bytes.len();
            let is_null = !append_plain(bytes, value) && DB::encode(bytes, value)?.is_null();
            return end_column(bytes, start, if is_null { NULL } else { 0 });
        }
        if let Self::Stored(keys) = self {
            return match keys.compare(&|bytes| DB::encode(bytes, value))? {
                Some(mut output) => output.add_field(value, field),
                None => Ok(()),
            };
        }
        let cut = DB::without_nanoseconds(value);
        let (value, rule) = (cut.as_ref().unwrap_or(value), self.next_rule());
        if let Self::Compared(arguments) = self {
            return DB::add_compared(arguments, value);
        }
        let uncut = self.next_without_cut(value);
        match (self.next_argument(&T::type_info)?, rule) {
            (Some(arguments), Some(rule)) => {
                let conversion = uncut.as_ref().unwrap_or(&rule.conversion);
                DB::add_converted(arguments, value, ColumnType::of::<T>(), conversion)
                    .map_err(|error| rule.explain(error, field))
            }
            (Some(arguments), None) => DB::add(arguments, value),
            (None, _) => Ok(()),
        }
    }

    /// The rule of the next column, if that is written.
    fn next_rule(&self) -> Option<&'a ColumnRule> {
        match *self {
            Self::Selected {
                columns,
                as_nulls: false,
                rules,
                next,
                ..
            } if columns.get(next) != Some(&false) => rules.get(next)?.as_ref(),
            _ => None,
        }
    }

    /// The conversion of the next column, if that would cut a time that a rule has accepted.
    fn next_without_cut(&self, value: &impl for<'q> Encode<'q, DB>) -> Option<Conversion> {
        let uncut = self.next_rule()?.conversion.without_cut()?;
        if matches!(self, Self::Selected { next, checked_until, .. } if next < checked_until) {
            return Some(uncut);
        }
        WAS_CHECKED.set(false);
        let is_encoded = DB::encode(&mut Vec::new(), value).is_ok();
        (is_encoded && WAS_CHECKED.get()).then_some(uncut)
    }

    /// Fails if the JSON for the next column is a number that SQLite would not keep as a text.
    pub(crate) fn check_json(&self, json: &str, field: &str) -> Result<(), BoxDynError> {
        let is_number = json.starts_with(|first: char| first == '-' || first.is_ascii_digit());
        match self.next_rule().filter(|_| is_number) {
            Some(rule)
                if matches!(
                    rule.conversion,
                    Conversion::Affinity(Affinity::Number | Affinity::Real)
                ) =>
            {
                Err(rule.explain(WouldChange.into(), Some(field)))
            }
            _ => Ok(()),
        }
    }

    /// The arguments for hand-written code that binds the next `count` columns. `None` unless all are bound.
    pub(super) fn all_arguments(&mut self, count: usize) -> Option<&mut DB::Arguments> {
        match self {
            Self::Arguments(arguments) | Self::Compared(arguments) => Some(arguments),
            Self::Selected {
                arguments,
                columns,
                as_nulls: false,
                json: [],
                next,
                ..
            } if !columns.contains(&false) => {
                *next += count;
                Some(arguments)
            }
            _ => None,
        }
    }

    /// The arguments to which the caller must bind the next column, unless that is skipped or replaced.
    pub(crate) fn next_argument(
        &mut self,
        ty: &dyn Fn() -> DB::TypeInfo,
    ) -> Result<Option<&mut DB::Arguments>, BoxDynError> {
        match self {
            Self::Arguments(arguments) | Self::Compared(arguments) => Ok(Some(arguments)),
            Self::Selected {
                arguments,
                columns,
                as_nulls,
                next,
                ..
            } => match columns.get(std::mem::replace(next, *next + 1)) {
                Some(false) => Ok(None),
                _ if *as_nulls => DB::add_null(arguments, &ty()).map(|()| None),
                _ => Ok(Some(arguments)),
            },
            Self::Changes(comparison) => {
                comparison.add_value::<DB>(ty);
                Ok(None)
            }
            Self::Stored(keys) => {
                keys.skip();
                Ok(None)
            }
            Self::Bytes(_) => Ok(None),
        }
    }

    /// The text for the next column, if a merge has made one.
    pub(crate) fn stored_json(&self) -> Option<&'a StoredJson> {
        match *self {
            Self::Selected { json, next, .. } => json.iter().find(|one| one.column == next),
            _ => None,
        }
    }

    /// Adds a JSON text that is not bound to a statement.
    pub(crate) fn compare_json(&mut self, json: &str) -> Result<(), BoxDynError> {
        if let Self::Bytes(bytes) = self {
            let start = bytes.len();
            bytes.extend(json.as_bytes());
            end_column(bytes, start, JSON)?;
        }
        Ok(())
    }

    /// Adds `NULL` for columns that a value lacks. `variant` numbers the variants of an enum from 1. A load ignores such
    /// columns, so they count as changed if the variant changes.
    ///
    /// # Errors
    /// The error of sqlx.
    pub fn add_absent(
        &mut self,
        variant: u32,
        add_types: fn(&mut ColumnTypes<DB>),
    ) -> Result<(), BoxDynError> {
        let mut types = ColumnTypes::default();
        add_types(&mut types);
        for column in types.all() {
            match self {
                Self::Bytes(bytes) => bytes.extend((NULL | variant).to_le_bytes()),
                _ => {
                    if let Some(arguments) = self.next_argument(&|| column.written.clone())? {
                        DB::add_null(arguments, &column.written)?;
                    }
                }
            }
        }
        Ok(())
    }
}

/// Appends a value of a usual type, which is faster than sqlx's buffers. Returns `false` for other types and `None`.
#[inline]
fn append_plain(bytes: &mut Vec<u8>, value: &impl Any) -> bool {
    #[inline]
    fn present<T: Any>(value: &impl Any) -> Option<&T> {
        let value: &dyn Any = value;
        value
            .downcast_ref()
            .or_else(|| value.downcast_ref::<Option<T>>()?.as_ref())
    }
    if let Some(number) = present::<i64>(value) {
        bytes.extend_from_slice(&number.to_le_bytes());
    } else if let Some(number) = present::<i32>(value) {
        bytes.extend_from_slice(&number.to_le_bytes());
    } else if let Some(text) = present::<String>(value) {
        bytes.extend_from_slice(text.as_bytes());
    } else if let Some(blob) = present::<Vec<u8>>(value) {
        bytes.extend_from_slice(blob);
    } else {
        return false;
    }
    true
}

#[inline]
fn end_column(bytes: &mut Vec<u8>, start: usize, kind: u32) -> Result<(), BoxDynError> {
    if kind == NULL {
        bytes.truncate(start);
    }
    let length = u32::try_from(bytes.len() - start).ok();
    let length = length.filter(|length| *length < JSON);
    let end = kind | length.ok_or("a column must be smaller than 1 GiB")?;
    bytes.extend(end.to_le_bytes());
    Ok(())
}

/// Splits the result of [`Output::Bytes`]. Each column keeps its last four bytes.
pub(super) fn split_columns(bytes: &[u8]) -> Vec<&[u8]> {
    let mut columns = Vec::from_iter(from_last(bytes).map(|(column, _)| column));
    columns.reverse();
    columns
}

/// One of these columns without its last four bytes. Empty for `NULL`.
pub(super) fn column_value(column: &[u8]) -> &[u8] {
    &column[..column.len().saturating_sub(size_of::<u32>())]
}

/// The text of one of these columns, if it has JSON.
pub(super) fn json_text(column: &[u8]) -> Option<&[u8]> {
    json_columns(column).next().map(|(_, text)| text)
}

/// The JSON texts in the result of [`Output::Bytes`], each with the number of columns after it.
pub(super) fn json_columns(bytes: &[u8]) -> impl Iterator<Item = (usize, &[u8])> {
    let columns = from_last(bytes).enumerate();
    let json = columns.filter(|(_, (_, end))| end & (NULL | JSON) == JSON);
    json.map(|(after, (column, _))| (after, column_value(column)))
}

fn from_last(mut bytes: &[u8]) -> impl Iterator<Item = (&[u8], u32)> {
    std::iter::from_fn(move || {
        let end = u32::from_le_bytes(*bytes.last_chunk()?);
        let length = size_of_val(&end) + if end < NULL { end % JSON } else { 0 } as usize;
        let (earlier, column) = bytes.split_at(bytes.len().saturating_sub(length));
        bytes = earlier;
        Some((column, end))
    })
}

#[cfg(test)]
mod tests {
    use std::collections::HashSet;

    use super::*;

    type Sample<'a> = (Option<&'a str>, Option<&'a str>, f64, &'a [u8]);

    const SAMPLES: [Sample<'static>; 9] = [
        (Some("ab"), Some("c"), 0.1, b""),
        (Some("a"), Some("bc"), 0.1, b""),
        (Some("abc"), Some(""), 0.1, b""),
        (Some("abc"), None, 0.1, b""),
        (None, Some("abc"), 0.1, b""),
        (Some("Null"), Some("abc"), 0.1, b""),
        (None, None, 0.1, b""),
        (None, None, 0.100_000_000_000_000_02, b""),
        (None, None, 0.1, b"\0"),
    ];

    fn only_equal_values_have_equal_bytes<DB: Values>()
    where
        Option<String>: for<'q> Encode<'q, DB> + Type<DB>,
        f64: for<'q> Encode<'q, DB> + Type<DB>,
        Vec<u8>: for<'q> Encode<'q, DB> + Type<DB>,
    {
        let bytes = |&(first, second, number, blob): &Sample<'_>| {
            let mut bytes = Vec::new();
            let mut output = Output::<DB>::Bytes(&mut bytes);
            output.add(&first.map(str::to_owned)).unwrap();
            output.add(&second.map(str::to_owned)).unwrap();
            output.add(&number).unwrap();
            output.add(&blob.to_vec()).unwrap();
            assert_eq!(split_columns(&bytes).len(), 4);
            bytes
        };
        let twice: HashSet<_> = SAMPLES.iter().chain(&SAMPLES).map(bytes).collect();
        assert_eq!(twice.len(), SAMPLES.len());
        // A newtype of a text or a blob does not use `append_plain`.
        let encoded = |text: &str| {
            let (mut of_text, mut of_blob) = (Vec::new(), Vec::new());
            assert!(
                !DB::encode(&mut of_text, &Some(text.to_owned()))
                    .unwrap()
                    .is_null()
            );
            assert!(
                !DB::encode(&mut of_blob, &Vec::from(text))
                    .unwrap()
                    .is_null()
            );
            (of_text, of_blob)
        };
        let (first, second) = (encoded("a\0b"), encoded("a\0c"));
        assert!(first.0 != second.0 && first.1 != second.1);
    }

    #[test]
    fn the_bytes_distinguish_all_values_on_each_database() {
        #[cfg(feature = "sqlx-sqlite")]
        only_equal_values_have_equal_bytes::<sqlx::Sqlite>();
        #[cfg(feature = "sqlx-postgres")]
        only_equal_values_have_equal_bytes::<sqlx::Postgres>();
        #[cfg(feature = "sqlx-mysql")]
        only_equal_values_have_equal_bytes::<sqlx::MySql>();
    }
}
