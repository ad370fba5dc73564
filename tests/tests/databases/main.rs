//! What works together on one database: services, releases, column types, versions of the server and PgBouncer.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod column_types;
mod connection_limit;
mod connections;
mod documented_types;
mod event_statements;
mod hosted;
mod log_tailing;
mod migrations;
mod notes;
mod notifications;
mod old_data;
mod pooler;
mod releases;
mod restrictions;
mod routing;
mod services;
mod side_tasks;

#[path = ""]
mod slow {
    mod large_migrations;
    pub(crate) mod pgbouncer;
    mod servers;
}
