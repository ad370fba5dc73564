//! Reading the outbox in commit order, and the positions of relays and consumer groups.

pub(super) mod ahead;
#[cfg(any(feature = "sqlx-sqlite", feature = "sqlx-postgres"))]
pub(super) mod collector;
pub(super) mod relay;
pub(super) mod restore;
pub(super) mod stored_message;
pub(super) mod subscribers;
pub(super) mod subscriptions;
#[cfg(feature = "sqlx-postgres-wal")]
pub(super) mod wal;
pub(super) mod writers;
