//! The connection of a unit of work, its savepoints and its commit.

pub(super) mod access;
pub(super) mod commit;
mod joined;
pub(super) mod joined_units;
pub(super) mod savepoint;
pub(super) mod step;
mod tenant_setting;
