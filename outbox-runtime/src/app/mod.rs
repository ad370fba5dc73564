//! Runs the relay, the consumers and retention of a service: startup checks, supervision and shutdown.
//!
//! Start with [`App`].

mod builder;
pub(crate) mod checks;
mod error;
#[cfg(unoptimized)]
mod precompiled;
mod relay_alone;
mod running;
mod signal;
mod tasks;

pub use builder::App;
#[cfg(feature = "event-versions")]
pub(crate) use builder::facts;
pub use error::AppError;
pub use running::{AppCounts, RunningApp};
pub use signal::shutdown_signal;
