//! Two files to copy into a service.

pub mod error_tracker;
pub mod webhook;
