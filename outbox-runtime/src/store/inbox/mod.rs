//! The keys that consumers have handled (`claims.rs`), and the other stored state of consumers.

pub(super) mod claims;
pub(super) mod consumer_names;
pub(super) mod consumers;
mod delays;
pub(super) mod outcomes;
pub(super) mod pauses;
mod replays;
pub(super) mod running;
#[cfg(feature = "sequences")]
pub(super) mod sequences;
