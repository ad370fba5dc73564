//! The `outbox` command as a process, on real databases.
#![allow(
    clippy::unwrap_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod command;
mod contracts;
mod deploy;
mod errors;
mod find;
mod flow;
mod large_tables;
mod messages;
mod order;
mod pause;
#[cfg(all(feature = "monitoring", feature = "nats"))]
mod relay;
mod hints;
mod input;
mod passwords;
mod released;
mod repairs;
mod replay;
mod rows;
mod sequences;
mod setup;
mod status;
mod terminal;
