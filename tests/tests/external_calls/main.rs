//! External calls happen once, whatever the provider, the process and the operator do.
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
mod counted;
#[cfg(feature = "all-tests")]
mod declared;
#[cfg(feature = "all-tests")]
mod deployments;
#[cfg(feature = "all-tests")]
mod direct;
#[cfg(feature = "all-tests")]
mod holds;
#[cfg(feature = "all-tests")]
mod http;
mod jobs;
mod kills;
#[cfg(feature = "all-tests")]
mod limits;
mod long;
mod operators;
#[cfg(feature = "all-tests")]
mod order;
mod queues;
#[cfg(feature = "all-tests")]
mod rates;
#[cfg(feature = "all-tests")]
mod restore;
#[cfg(feature = "all-tests")]
mod results;
#[cfg(feature = "all-tests")]
mod senders;
mod shop;
#[cfg(feature = "all-tests")]
mod statements;
mod transfers;
