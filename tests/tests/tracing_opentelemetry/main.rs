//! With the feature `opentelemetry`: who is whose child, and what the envelopes carry.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing
)]

mod exported;
mod parents;
mod retries;
#[path = "../tracing/shop.rs"]
mod shop;

use outbox_runtime::{App, Backend, Outbox};

/// An app for `shop.rs`, which does not have the tables of other tests.
fn new_app<DB: Backend>(outbox: &Outbox<DB>) -> App<DB> {
    App::new(outbox.clone())
}
