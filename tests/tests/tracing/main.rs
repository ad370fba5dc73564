//! What the spans say, and that the trace context of a message outlives its failures.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing
)]

mod contexts;
mod payloads;
#[cfg(feature = "all-tests")]
mod quotes;
mod recorder;
mod shop;
mod spans;
#[cfg(feature = "all-tests")]
mod stored_values;

use outbox_runtime::{App, Backend, Outbox};

/// An app for `shop.rs`, which does not have the tables of other tests.
fn new_app<DB: Backend>(outbox: &Outbox<DB>) -> App<DB> {
    let app = App::new(outbox.clone());
    #[cfg(feature = "all-tests")]
    let app = app.without_table_check::<stored_values::Person>();
    app
}
