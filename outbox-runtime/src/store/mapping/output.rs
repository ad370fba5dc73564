use sqlx::error::BoxDynError;
use sqlx::{Encode, Type};

use crate::store::{ColumnType, Values};

/// Ends the bytes of a `NULL`. No value has this length.
const NULL: u32 = u32::MAX;

/// Receives the values of columns, one after another.
pub enum Output<'a, DB: Values> {
    /// Binds them to a statement.
    Arguments(&'a mut DB::Arguments),
    /// Binds them to a query that compares them with their columns.
    Compared(&'a mut DB::Arguments),
    /// Appends bytes that are equal only if the database would receive equal values.
    Bytes(&'a mut Vec<u8>),
    /// Appends for each whether it is `NULL`.
    Nulls(&'a mut Vec<bool>),
}

impl<DB: Values> Output<'_, DB> {
    /// Adds a value.
    ///
    /// # Errors
    /// The error of the value's `Encode`.
    pub fn add<T: for<'q> Encode<'q, DB> + Type<DB>>(
        &mut self,
        value: &T,
    ) -> Result<(), BoxDynError> {
        match self {
            Self::Arguments(arguments) => return DB::add(arguments, value),
            Self::Compared(arguments) => return DB::add_compared(arguments, value),
            Self::Bytes(bytes) => {
                let start = bytes.len();
                let length = match DB::encode(bytes, value)?.is_null() {
                    true => NULL,
                    false => u32::try_from(bytes.len() - start)?,
                };
                // Without the length, ("ab", "c") would equal ("a", "bc").
                bytes.extend(length.to_le_bytes());
            }
            Self::Nulls(nulls) => nulls.push(DB::encode(&mut Vec::new(), value)?.is_null()),
        }
        Ok(())
    }

    /// Adds a JSON text that is not bound to a statement. JSON's `null` stands for `NULL` too.
    pub(crate) fn compare_json(&mut self, json: &str) {
        match self {
            Self::Arguments(_) | Self::Compared(_) => {}
            Self::Bytes(bytes) => {
                bytes.extend(json.as_bytes());
                bytes.extend(json.len().to_le_bytes());
            }
            Self::Nulls(nulls) => nulls.push(json == "null"),
        }
    }

    /// Adds `NULL` for each of these columns.
    pub(super) fn add_nulls(&mut self, types: &[ColumnType<DB>]) -> Result<(), BoxDynError> {
        for column in types {
            match self {
                Self::Arguments(arguments) | Self::Compared(arguments) => {
                    DB::add_null(arguments, &column.written)?
                }
                Self::Bytes(bytes) => bytes.extend(NULL.to_le_bytes()),
                Self::Nulls(nulls) => nulls.push(true),
            }
        }
        Ok(())
    }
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
            bytes
        };
        let twice: HashSet<_> = SAMPLES.iter().chain(&SAMPLES).map(bytes).collect();
        assert_eq!(twice.len(), SAMPLES.len());
    }

    #[test]
    fn the_bytes_distinguish_all_values_on_each_database() {
        #[cfg(feature = "sqlite")]
        only_equal_values_have_equal_bytes::<sqlx::Sqlite>();
        #[cfg(feature = "postgres")]
        only_equal_values_have_equal_bytes::<sqlx::Postgres>();
    }
}
