//! The example as a process, and its contexts with the test kit.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod bad_input;
mod balanced;
mod console;
mod contracts;
mod explore;
mod kill_restart;
mod one_process;
mod support;
