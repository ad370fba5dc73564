//! Runs the relay, the consumers and retention of a service: startup checks, supervision and shutdown.
//!
//! Start with [`App`].

mod broker_check;
mod builder;
mod checks;
mod database_check;
mod debezium;
mod error;
mod relay_alone;
mod routing;
mod running;
#[cfg(feature = "metrics")]
mod sampling;
mod signal;
mod stored_values;
mod table_check;
mod tenant_check;
pub(crate) mod unused;

pub use builder::App;
pub use error::AppError;
pub use running::{AppCounts, RunningApp};
pub use signal::shutdown_signal;
