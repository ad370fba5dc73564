//! How a statement reaches a database.
//!
//! An operation names a statement (`statement.rs`), binds values (`value.rs`), runs it (`query.rs`) and decodes the rows
//! (`row.rs`). `dialect.rs` and `backend.rs` are what a database implements. `erased.rs` and `session.rs` hide its type.

pub(super) mod backend;
pub(super) mod dialect;
pub(super) mod erased;
pub(super) mod millis;
pub(super) mod query;
pub(super) mod render;
pub(super) mod row;
pub(super) mod session;
pub(super) mod signal;
pub(super) mod statement;
pub(super) mod transaction;
pub(super) mod value;
