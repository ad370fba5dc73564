//! How failures are reported. The error types of a part are in that part.

pub(crate) mod error_text;
pub(crate) mod options_error;
pub(crate) mod passwords;
mod payload_texts;
pub(crate) mod problem;
