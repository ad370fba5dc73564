//! A decrypted value that does not print itself.

use std::fmt;

/// A decrypted value. [`expose`](Self::expose) reads it.
///
/// `Debug` hides the value. There is no `Display`, `Deref` or `Serialize`, so the value can't get into an error, a log
/// or an event by accident.
#[derive(Clone)]
pub struct Decrypted<T>(pub(crate) T);

impl<T> Decrypted<T> {
    /// The plain value. Copies that you store or log are not erased.
    pub fn expose(&self) -> &T {
        &self.0
    }

    /// Like [`expose`](Self::expose), but returns the value itself.
    pub fn into_exposed(self) -> T {
        self.0
    }
}

impl<T> fmt::Debug for Decrypted<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Decrypted(..)")
    }
}
