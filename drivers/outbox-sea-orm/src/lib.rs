//! SeaORM 2 with outbox-runtime. Enable the feature `postgres`, `mysql` or `sqlite`.
//!
//! - [`commit`] stores events in a transaction of SeaORM.
//! - [`connection`] lets a handler use entities in the inbox's transaction.
//!
//! The book's chapter "SeaORM, Diesel and tokio-postgres" has a complete service.

#[cfg(not(any(feature = "postgres", feature = "mysql", feature = "sqlite")))]
compile_error!("enable the feature `postgres`, `mysql` or `sqlite` of outbox-sea-orm");

mod commit;
mod connection;
mod error;

pub use commit::commit;
pub use connection::{Connection, connection};
pub use error::{Error, Result};
