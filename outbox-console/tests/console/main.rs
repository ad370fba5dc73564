//! The console over HTTP, on real databases. The tests in `slow` use Chromium.
#![allow(
    clippy::unwrap_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod access;
mod changes;
mod history;
mod jobs;
mod local;
mod mount;
mod pages;
mod repeats;
mod scene;
mod search;
mod site;
mod slow;
mod stops;
