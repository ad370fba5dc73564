//! The id of a person.

use std::fmt::{self, Display};

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use sha2::{Digest, Sha256};

use crate::PersonalDataError;

const MAX_BYTES: usize = 200;
const MAX_TENANT_BYTES: usize = 255;
/// MySQL's column has 255 characters, and a restored key needs 33 of them.
const MAX_STORED_BYTES: usize = 222;
/// What the longest id leaves after `@#`: 120 bits.
const HASH_CHARACTERS: usize = MAX_STORED_BYTES - MAX_BYTES - 2;

/// The id of the person whose values share a key, such as `customer-17`.
///
/// It has 1 to 200 bytes, and no `@`, whitespace or control characters. It stays readable after the erasure.
///
/// [`for_tenant`](crate::SubjectKeys::for_tenant) appends `@` and the tenant or its hash, as in `customer-17@blue`. The
/// result has at most 222 bytes.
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

    /// Reads the column `subject`, where a further key has a space and its id at the end.
    #[cfg(any(
        feature = "sqlx-sqlite",
        feature = "sqlx-postgres",
        feature = "sqlx-mysql"
    ))]
    pub(crate) fn from_column(text: &str) -> Result<Self, PersonalDataError> {
        let subject = Self(text.split(' ').next().unwrap_or_default().to_owned());
        Self::new(subject.id())?;
        Ok(subject)
    }

    /// Stored keys depend on this format.
    pub(crate) fn with_tenant(&self, tenant: &str) -> Result<Self, PersonalDataError> {
        if !(1..=MAX_TENANT_BYTES).contains(&tenant.len())
            || tenant.trim() != tenant
            || tenant.contains(char::is_control)
        {
            return Err(PersonalDataError::InvalidSubject {
                problem: "needs a tenant of 1 to 255 bytes, without control characters or surrounding spaces",
            });
        }
        let readable = format!("{self}@{tenant}");
        let is_simple = |one: char| one.is_ascii_alphanumeric() || "-_.".contains(one);
        if readable.len() <= MAX_STORED_BYTES && tenant.chars().all(is_simple) {
            return Ok(Self(readable));
        }
        let mut hash = URL_SAFE_NO_PAD.encode(Sha256::digest(tenant));
        hash.truncate(HASH_CHARACTERS);
        Ok(Self(format!("{self}@#{hash}")))
    }

    pub(crate) fn has_tenant(&self) -> bool {
        self.0.contains('@')
    }

    /// The id without the tenant.
    pub(crate) fn id(&self) -> &str {
        self.0.split('@').next().unwrap_or_default()
    }

    /// The id as text, with its tenant if it has one.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl Display for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}
