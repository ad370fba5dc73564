//! What a unit of work writes. `write.rs` has the batch of a commit, and `storable.rs` checks its values.

pub(super) mod combined_writes;
mod json_events;
pub(super) mod row_write;
pub(crate) mod storable;
pub(super) mod write;
