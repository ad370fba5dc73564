//! Migrations, leases, retention and the settings of a service.

pub(super) mod admin;
pub(super) mod keys;
pub(super) mod lease;
mod migrate;
pub(super) mod migration;
pub(super) mod releases;
pub(super) mod retention;
pub(super) mod settings;
#[cfg(feature = "testing")]
pub(super) mod testing;
