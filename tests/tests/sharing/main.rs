//! Handlers with `grouped`, and shared commits: their results equal those of single messages, with fewer statements.
#![cfg(all(feature = "sqlite", feature = "postgres"))]
#![allow(clippy::unwrap_used, clippy::panic, clippy::indexing_slicing)]

mod children;
mod composite;
mod course;
mod keys;
mod locks;
mod on_a_server;
mod results;
mod shared;
mod shop;
mod ways;
