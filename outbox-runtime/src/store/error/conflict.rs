#[cfg(doc)]
use super::Error;

/// The source of every [`Error::VersionConflict`] and [`Error::KeyConflict`].
///
/// An error type with `#[error(transparent)]` removes the wrapped error from the chain of sources, but
/// not the sources of that error. So [`is_version_conflict`](crate::is_version_conflict) looks for this
/// mark.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, thiserror::Error)]
#[error("another transaction has written first")]
#[non_exhaustive]
pub struct ConflictMark;
