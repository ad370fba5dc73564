//! Loading and saving aggregates.

mod find_all;
mod hidden_rows;
pub(super) mod if_match;
pub(super) mod load;
mod next_id;
mod read;
mod save;
mod tables;
pub(super) mod update;
