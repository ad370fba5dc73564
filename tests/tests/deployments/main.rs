//! Roles, modules and releases of one program, which start and stop in any order.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod announcements;
mod database;
mod days;
mod in_process;
mod life;
mod own_writes;
mod program;
mod settings;
mod site;
