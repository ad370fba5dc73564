use std::error::Error;
use std::fmt;

use crate::error::error_text;

/// Why a test can't continue, for example because a handler keeps failing.
///
/// `Debug` prints the same text as `Display`, so that it is readable in the output of a failed test.
#[derive(thiserror::Error)]
#[error("{0}")]
pub struct TestError(String);

impl TestError {
    pub(super) fn new(text: impl Into<String>) -> Self {
        Self(text.into())
    }

    /// Creates it from an error with its causes.
    pub(super) fn of(error: impl Error + 'static) -> Self {
        Self(error_text::with_causes(&error))
    }
}

impl fmt::Debug for TestError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}
