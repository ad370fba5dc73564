//! The time limits that takeovers, reads and stored positions share.

use std::time::Duration;

/// How long a reader counts as running after it has stored its positions.
pub(super) const ACTIVE_FOR: Duration = Duration::from_secs(30);
/// The time limit of a database operation.
pub(super) const TIMEOUT: Duration = Duration::from_secs(5);
