//! How the relay behaves when there is more than it, or the broker, can take.

mod backlog;
mod behind_failures;
mod bytes;
mod circuit;
mod large_rows;
mod parked;
mod rate;
