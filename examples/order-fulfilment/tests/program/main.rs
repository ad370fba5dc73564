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
mod one_process;
mod support;

#[path = ""]
mod slow {
    mod kill_restart;
}
