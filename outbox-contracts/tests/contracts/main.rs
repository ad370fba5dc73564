//! The contracts test, with folders of its own.
#![allow(
    clippy::unwrap_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod asyncapi;
mod book;
mod changes;
mod consumers;
mod files;
mod ordinary;
mod rules;
mod samples;
mod support;
mod types;
