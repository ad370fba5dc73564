//! Finds the values that a column's [`Affinity`] would change.

use sqlx::encode::IsNull;
use sqlx::error::BoxDynError;
use sqlx::sqlite::{SqliteArgumentsBuffer, SqliteTypeInfo};
use sqlx::{Encode, Sqlite, Type, TypeInfo};

use crate::store::ColumnType;
use crate::store::mapping::conversion::Affinity;

/// A value without its Rust type.
pub(super) struct Erased<'a>(pub(super) &'a dyn Encode<'a, Sqlite>);

impl Type<Sqlite> for Erased<'_> {
    fn type_info() -> SqliteTypeInfo {
        <str as Type<Sqlite>>::type_info()
    }
}

impl Encode<'_, Sqlite> for Erased<'_> {
    fn encode_by_ref(&self, buffer: &mut SqliteArgumentsBuffer) -> Result<IsNull, BoxDynError> {
        self.0.encode_by_ref(buffer)
    }
}

impl Erased<'_> {
    /// The variant and the content of the encoded value, such as `Text` and `"a"`. sqlx shows them only through `Debug`.
    fn encoded(&self) -> Option<(String, String)> {
        let mut buffer = SqliteArgumentsBuffer::default();
        if self.0.encode_by_ref(&mut buffer).ok()?.is_null() {
            return None;
        }
        let shown = format!("{buffer:?}");
        let value = shown.split_once('[')?.1.strip_suffix(")])")?;
        let (variant, content) = value.split_once('(')?;
        Some((variant.to_owned(), content.to_owned()))
    }

    /// Whether it is what sqlx decodes from `NULL` for a type without `Option`.
    pub(super) fn is_zero(&self) -> bool {
        let zeros = ["0", "0.0", "\"\"", "[]"];
        self.encoded()
            .is_some_and(|(_, content)| zeros.contains(&content.as_str()))
    }

    /// Whether a load would fail or return another value.
    pub(super) fn is_changed_by(&self, affinity: Affinity, ty: &ColumnType<Sqlite>) -> bool {
        let is_usual = matches!(
            (ty.written.name(), affinity),
            ("INTEGER" | "BOOLEAN", Affinity::Number)
                | ("REAL", Affinity::Real)
                | ("TEXT", Affinity::Text)
                | ("BLOB" | "DATETIME" | "DATE" | "TIME", _)
        );
        let Some((variant, content)) = (!is_usual).then(|| self.encoded()).flatten() else {
            return false;
        };
        let is_text = variant.starts_with("Text");
        let content = content.trim_matches('"');
        let Some(number) = as_number(content) else {
            return false;
        };
        // Beyond the range of an `i64`, it stays a float.
        let is_integer = number.fract() == 0.0 && number.abs() <= 2_f64.powi(63);
        let (stored, is_same_class) = match affinity {
            Affinity::Text => (<str as Type<Sqlite>>::type_info(), is_text),
            Affinity::Number if is_integer => (
                <i64 as Type<Sqlite>>::type_info(),
                variant.starts_with("Int"),
            ),
            _ => (<f64 as Type<Sqlite>>::type_info(), variant == "Double"),
        };
        // A type with its own `Decode`, such as a decimal, can load a number that has all its digits.
        let digits = match content.contains('.') {
            true => content.trim_end_matches('0').trim_end_matches('.'),
            false => content,
        };
        let is_loaded = ty.can_decode(&stored) && number.to_string() == digits;
        !is_same_class && !is_loaded
    }
}

/// The number that SQLite reads in a text. `Debug` has escaped its white space.
fn as_number(escaped: &str) -> Option<f64> {
    const SPACES: [&str; 5] = ["\\t", "\\n", "\\r", "\\u{b}", "\\u{c}"];
    let unescape = |text: String, space: &&str| text.replace(space, " ");
    let text = SPACES.iter().fold(escaped.to_owned(), unescape);
    let text = text.trim_matches(' ');
    // Rust also reads `inf` and `NaN`.
    let has_digit = text.contains(|c: char| c.is_ascii_digit());
    text.parse().ok().filter(|_| has_digit)
}
