//! What an app checks, stores and samples while it runs.

pub(super) mod broker_check;
pub(super) mod database_check;
pub(super) mod routing;
#[cfg(feature = "metrics")]
pub(super) mod sampling;
