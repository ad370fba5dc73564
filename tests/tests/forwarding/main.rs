//! What the events of a handler keep of its message: the order, with `forward`, and the headers.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod headers;
mod order;
mod rules;
mod sagas;
mod service;
