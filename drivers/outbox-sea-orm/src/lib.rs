//! SeaORM 2 with outbox-runtime. Enable the feature `sqlx-postgres`, `sqlx-mysql` or `sqlx-sqlite`.
//!
//! - [`commit`] stores events in a transaction of SeaORM.
//! - [`connection`] lets a handler use entities in the inbox's transaction.
//!
//! The book's chapter "SeaORM, Diesel and tokio-postgres" has a complete service.

#[cfg(not(any(
    feature = "sqlx-postgres",
    feature = "sqlx-mysql",
    feature = "sqlx-sqlite"
)))]
compile_error!(
    "enable the feature `sqlx-postgres`, `sqlx-mysql` or `sqlx-sqlite` of outbox-sea-orm"
);

mod commit;
mod connection;
mod error;

pub use commit::commit;
pub use connection::{Connection, connection};
pub use error::{Error, Result};
