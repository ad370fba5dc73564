//! The id of a person.

use std::fmt::{self, Display};

use crate::PersonalDataError;

const MAX_BYTES: usize = 200;

/// The id of the person whose values share a key, such as `customer-17`.
///
/// It has 1 to 200 bytes, and no `@`, whitespace or control characters. It stays readable after the erasure.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Subject(String);

impl Subject {
    /// Whitespace is refused and not removed: the erasure of `"c-1\n"` must neither miss `c-1` silently nor guess.
    pub(crate) fn new(id: impl Display) -> Result<Self, PersonalDataError> {
        let id = id.to_string();
        let is_invisible = |one: char| {
            one.is_whitespace()
                || one.is_control()
                || matches!(one, '\u{feff}' | '\u{200b}'..='\u{200f}')
        };
        let problem = if id.is_empty() || id.len() > MAX_BYTES {
            "must have 1 to 200 bytes"
        } else if id.contains('@') {
            "must not contain `@`, because it stays readable after the erasure"
        } else if id.contains(is_invisible) {
            "must not contain whitespace, control characters or a byte order mark"
        } else {
            return Ok(Self(id));
        };
        Err(PersonalDataError::InvalidSubject { problem })
    }

    /// The id as text.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl Display for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}
