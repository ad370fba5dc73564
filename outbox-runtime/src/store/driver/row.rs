//! The results of statements.

use time::OffsetDateTime;
use uuid::Uuid;

use crate::store::SqlResult;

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

    fn advance(&mut self) -> usize {
        self.next += 1;
        self.next - 1
    }
}

/// A row decoder.
pub(in crate::store) trait FromRow: Sized {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self>;
}

/// The type of one column.
pub(in crate::store) trait Column: Sized {
    fn get(row: &dyn Row, column: usize) -> SqlResult<Self>;
}

impl Column for bool {
    fn get(row: &dyn Row, column: usize) -> SqlResult<Self> {
        row.boolean(column)
    }
}

impl Column for i64 {
    fn get(row: &dyn Row, column: usize) -> SqlResult<Self> {
        row.integer(column)
    }
}

impl Column for i16 {
    fn get(row: &dyn Row, column: usize) -> SqlResult<Self> {
        Self::try_from(row.integer(column)?).map_err(|error| sqlx::Error::Decode(error.into()))
    }
}

impl Column for String {
    fn get(row: &dyn Row, column: usize) -> SqlResult<Self> {
        row.text(column)
    }
}

impl Column for Vec<u8> {
    fn get(row: &dyn Row, column: usize) -> SqlResult<Self> {
        row.bytes(column)
    }
}

impl Column for Uuid {
    fn get(row: &dyn Row, column: usize) -> SqlResult<Self> {
        row.uuid(column)
    }
}

impl Column for OffsetDateTime {
    fn get(row: &dyn Row, column: usize) -> SqlResult<Self> {
        row.time(column)
    }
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
