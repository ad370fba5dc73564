//! Adds an item to an order with SeaORM, Diesel and tokio-postgres. `main.rs` is a complete service with SeaORM, and
//! `tables.sql` has the tables.

pub mod entities;
pub mod with_diesel;
pub mod with_sea_orm;
pub mod with_tokio_postgres;

use outbox_runtime::domain_event;

pub type BoxError = Box<dyn std::error::Error + Send + Sync>;

#[domain_event(version = 1)]
pub struct ItemAdded {
    pub cents: i64,
}
