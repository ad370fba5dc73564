//! Loading and saving aggregates.

mod check;
mod find_all;
pub(super) mod if_match;
pub(super) mod load;
mod next_id;
mod read;
pub(super) mod report;
mod save;
mod tables;
pub(super) mod update;
