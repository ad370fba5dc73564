//! `TestApp::explore`. It is a program of its own, because it reads the tables of all aggregates.
#![allow(missing_docs, clippy::unwrap_used, clippy::panic, unreachable_pub)]

mod hotel;
mod limits;
mod mistakes;
mod plain_tables;
mod tenants;
mod times;

#[path = ""]
mod slow {
    mod remedies;
}
