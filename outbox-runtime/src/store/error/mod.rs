mod causes;
mod codes;
mod conflict;
mod http;
mod isolation;
mod noticed;
mod once;
mod text;
mod usage;
mod variants;

#[cfg(any(feature = "sqlx-sqlite", feature = "sqlx-mysql"))]
pub(super) use causes::violated_constraint;
pub(super) use codes::Classifier;
pub(crate) use codes::ErrorClass;
#[cfg(any(feature = "sqlx-postgres", feature = "sqlx-mysql"))]
pub(super) use codes::of_sqlstate;
pub(crate) use codes::{Cause, classify, unless_denied};
pub(crate) use conflict::ConflictMark;
#[cfg(any(feature = "sqlx-sqlite", feature = "sqlx-mysql"))]
pub(super) use noticed::log_changed;
pub use once::OnceError;
pub use usage::UsageError;
pub use variants::Error;
