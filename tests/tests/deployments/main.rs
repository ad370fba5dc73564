//! Roles, modules and releases of one program, which start and stop in any order.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]
#![cfg_attr(not(feature = "all-tests"), allow(unused))]

#[cfg(feature = "all-tests")]
mod announcements;
#[cfg(feature = "all-tests")]
mod crowd;
mod database_broker;
#[cfg(feature = "all-tests")]
mod days;
mod in_process;
#[cfg(feature = "all-tests")]
mod moved_consumers;
#[cfg(feature = "all-tests")]
mod own_writes;
mod program;
mod settings;
mod site;
#[cfg(feature = "all-tests")]
mod unannounced;

#[cfg(feature = "all-tests")]
#[path = ""]
mod slow {
    mod life;
}
