//! The keys that consumers have handled (`reservations.rs`), and the other stored state of consumers.

pub(super) mod consumer_names;
pub(super) mod consumers;
mod delays;
pub(super) mod job_row;
pub(super) mod jobs;
pub(super) mod moves;
pub(super) mod outcomes;
pub(super) mod owned;
pub(super) mod pauses;
mod replays;
pub(super) mod reservations;
pub(super) mod running;
#[cfg(feature = "sequences")]
pub(super) mod sequences;
pub(super) mod unannounced;
