//! The results of statements.

use std::time::Duration;

use time::OffsetDateTime;
use uuid::Uuid;

use crate::domain::MessageId;
use crate::store::{SqlResult, from_millis};

/// Converts the columns of a database's row, each by its index.
#[allow(missing_docs, reason = "the names are the types")]
pub trait Row {
    fn is_null(&self, column: usize) -> SqlResult<bool>;
    fn boolean(&self, column: usize) -> SqlResult<bool>;
    /// An integer of any size.
    fn integer(&self, column: usize) -> SqlResult<i64>;
    fn text(&self, column: usize) -> SqlResult<String>;
    /// The bytes of a text, without a check of its type or its encoding.
    fn bytes(&self, column: usize) -> SqlResult<Vec<u8>>;
    fn uuid(&self, column: usize) -> SqlResult<Uuid>;
    fn time(&self, column: usize) -> SqlResult<OffsetDateTime>;
}

/// Decodes the first columns of a row.
pub(in crate::store) fn decode<T: FromRow>(row: &dyn Row) -> SqlResult<T> {
    RowReader { row, next: 0 }.read()
}

/// Reads the columns of a row from left to right.
pub(in crate::store) struct RowReader<'r> {
    row: &'r dyn Row,
    next: usize,
}

impl RowReader<'_> {
    /// Reads one column, or several for a tuple or a struct.
    pub(in crate::store) fn read<T: FromRow>(&mut self) -> SqlResult<T> {
        T::from_row(self)
    }

    /// Reads a column in which a writer in another language may have stored anything. SQLite does not enforce types,
    /// and one such row must not stop an operation on many.
    pub(in crate::store) fn read_if_valid<T: Column>(&mut self) -> Option<T> {
        self.read().ok().flatten()
    }

    /// Reads a text of such a writer. Invalid UTF-8 is replaced.
    pub(in crate::store) fn read_lossy(&mut self) -> SqlResult<Option<String>> {
        let bytes: Option<Vec<u8>> = self.read()?;
        Ok(bytes.map(|bytes| String::from_utf8_lossy(&bytes).into_owned()))
    }

    /// Reads a schema version of such a writer. An invalid one is 0.
    pub(in crate::store) fn read_version(&mut self) -> u32 {
        let version: i64 = self.read_if_valid().unwrap_or_default();
        version.try_into().unwrap_or_default()
    }

    fn advance(&mut self) -> usize {
        self.next += 1;
        self.next - 1
    }
}

/// A row decoder.
pub(in crate::store) trait FromRow: Sized {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self>;
}

/// Implements [`FromRow`] for a struct. List its fields in the order of the columns.
///
/// A field without a value reads the next column. To convert one, name the reader:
/// `from_row!(|row| Receipt { consumer, at: time_of_millis(row.read()?) })`.
macro_rules! from_row {
    (|$row:ident| $type:ident { $($field:ident $(: $value:expr)?),* $(,)? }) => {
        impl crate::store::driver::row::FromRow for $type {
            fn from_row($row: &mut crate::store::driver::row::RowReader<'_>) -> crate::store::SqlResult<Self> {
                Ok(Self { $($field: from_row!(@field $row $(, $value)?),)* })
            }
        }
    };
    ($type:ident $fields:tt) => { from_row!(|row| $type $fields); };
    (@field $row:ident) => { $row.read()? };
    (@field $row:ident, $value:expr) => { $value };
}
pub(in crate::store) use from_row;

/// The type of one column.
pub(in crate::store) trait Column: Sized {
    fn get(row: &dyn Row, column: usize) -> SqlResult<Self>;
}

macro_rules! columns {
    (|$row:ident, $column:ident| $($type:ty => $read:expr,)*) => {$(
        impl Column for $type {
            fn get($row: &dyn Row, $column: usize) -> SqlResult<Self> {
                $read
            }
        }
    )*};
}

columns! { |row, column|
    bool => row.boolean(column),
    i64 => row.integer(column),
    i16 => i16::try_from(row.integer(column)?).map_err(sqlx::Error::decode),
    String => row.text(column),
    Vec<u8> => row.bytes(column),
    Uuid => row.uuid(column),
    MessageId => row.uuid(column).map(MessageId::from_uuid),
    OffsetDateTime => row.time(column),
    // A count.
    u64 => row.integer(column).map(i64::unsigned_abs),
    // Milliseconds. A negative number is 0.
    Duration => row.integer(column).map(from_millis),
}

impl<T: Column> FromRow for T {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self> {
        T::get(row.row, row.advance())
    }
}

impl<T: Column> FromRow for Option<T> {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self> {
        let column = row.advance();
        match row.row.is_null(column)? {
            true => Ok(None),
            false => T::get(row.row, column).map(Some),
        }
    }
}

macro_rules! tuples {
    ($(($($part:ident)*))*) => {$(
        impl<$($part: FromRow),*> FromRow for ($($part,)*) {
            fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self> {
                Ok(($(row.read::<$part>()?,)*))
            }
        }
    )*};
}

tuples!((A B) (A B C) (A B C D) (A B C D E) (A B C D E F) (A B C D E F G H));
