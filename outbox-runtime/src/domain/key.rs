use std::fmt::{self, Display, Write};

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use sha2::{Digest, Sha256};

/// Maximum length of a key. The end of a longer key is replaced by a hash.
pub(super) const MAX_KEY_BYTES: usize = 200;

/// Builds a key from a template. Different values always give different keys.
///
/// Values are percent-encoded ([RFC 3986], section 2.1), except for the characters
/// `A-Z a-z 0-9 - . _ ~`. The macros check that another character separates two placeholders. A missing
/// value is written as `%-`, which is never the encoding of a value.
///
/// A key that is longer than 200 bytes is shortened to a prefix, `#` and the SHA-256 hash of the key.
///
/// [RFC 3986]: https://www.rfc-editor.org/rfc/rfc3986
///
/// ```
/// use outbox_runtime::KeyWriter;
///
/// let mut key = KeyWriter::new();
/// key.value(&"a:b");
/// key.literal(":paid:v1");
/// assert_eq!(key.finish().as_deref(), Ok("a%3Ab:paid:v1"));
/// ```
#[derive(Debug, Default)]
pub struct KeyWriter {
    key: String,
    failed: bool,
}

/// The `Display` of a value in a key failed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("a value in a key can't be formatted; fix the `Display` of its type")]
pub struct KeyError;

impl KeyWriter {
    /// Creates an empty key.
    pub fn new() -> Self {
        Self::default()
    }

    /// A key after its tenant, of limited length.
    pub(crate) fn within(tenant: Option<&str>, key: &str) -> String {
        let mut all = Self::new();
        if let Some(tenant) = tenant {
            all.value(tenant);
            all.literal("/");
        }
        all.literal(key);
        // Formatting a text can't fail.
        all.finish().unwrap_or_default()
    }

    pub(crate) fn with_capacity(bytes: usize) -> Self {
        Self {
            key: String::with_capacity(bytes),
            failed: false,
        }
    }

    /// Appends text without encoding it.
    pub fn literal(&mut self, text: &str) {
        self.key.push_str(text);
    }

    /// Appends an encoded value.
    pub fn value(&mut self, value: &(impl Display + ?Sized)) {
        self.failed |= write!(Escape(&mut self.key), "{value}").is_err();
    }

    /// Appends an encoded value, or `%-` for `None`.
    pub fn optional(&mut self, value: Option<&(impl Display + ?Sized)>) {
        match value {
            Some(value) => self.value(value),
            None => self.key.push_str("%-"),
        }
    }

    /// Returns the key.
    ///
    /// # Errors
    /// [`KeyError`] if the `Display` of a value failed: an incomplete key could be equal to another one.
    pub fn finish(self) -> Result<String, KeyError> {
        if self.failed {
            return Err(KeyError);
        }
        if self.key.len() <= MAX_KEY_BYTES {
            return Ok(self.key);
        }
        let hash = Sha256::digest(self.key.as_bytes());
        let mut prefix = MAX_KEY_BYTES - 1 - 2 * hash.len();
        while !self.key.is_char_boundary(prefix) {
            prefix -= 1;
        }
        let prefix = self.key.get(..prefix).unwrap_or_default();
        Ok(format!("{prefix}#{}", hex::encode(hash)))
    }
}

/// Whether no placeholder of a key has a value. `without_values` is that key before it is shortened.
pub(crate) fn has_no_values(key: &str, without_values: &str) -> bool {
    if without_values.len() <= MAX_KEY_BYTES {
        return key == without_values;
    }
    let mut shortened = KeyWriter::new();
    shortened.literal(without_values);
    shortened.finish().as_deref() == Ok(key)
}

/// Writes the percent-encoded parts of a composite id, with `/` between them. Different parts give different texts.
///
/// # Errors
/// The error of a part's `Display`.
pub fn write_composite_id(f: &mut fmt::Formatter<'_>, parts: &[&dyn Display]) -> fmt::Result {
    let mut text = String::new();
    for (index, part) in parts.iter().enumerate() {
        if index > 0 {
            text.push('/');
        }
        write!(Escape(&mut text), "{part}")?;
    }
    f.pad(&text)
}

/// All but the unreserved characters of a URL. Stored keys depend on this set.
pub(super) const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~');

struct Escape<'a>(&'a mut String);

impl Write for Escape<'_> {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        self.0.extend(utf8_percent_encode(text, ESCAPED));
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn key(values: &[&str]) -> String {
        let mut key = KeyWriter::new();
        for value in values {
            key.value(value);
            key.literal(":");
        }
        key.finish().unwrap()
    }

    #[test]
    fn different_values_give_different_keys() {
        assert_ne!(key(&["a:b", "c"]), key(&["a", "b:c"]));
        assert_ne!(key(&["a%3Ab"]), key(&["a:b"]));
        let mut missing = KeyWriter::new();
        missing.optional(None::<&str>);
        let mut dash = KeyWriter::new();
        dash.optional(Some("%-"));
        assert_ne!(missing.finish(), dash.finish());
    }

    #[test]
    fn long_keys_are_shortened_and_stay_different() {
        let one = key(&[&"x".repeat(300), "1"]);
        let two = key(&[&"x".repeat(300), "2"]);
        assert_eq!(one.len(), MAX_KEY_BYTES);
        assert!(one.starts_with("xxx") && one != two);
        let wide = {
            let mut key = KeyWriter::new();
            key.literal(&"é".repeat(200));
            key.finish().unwrap()
        };
        assert!(wide.len() <= MAX_KEY_BYTES);
    }
}
