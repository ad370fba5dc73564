//! Notices that the database or the broker has lost something.
//!
//! - `lost_commits.rs`: the database has lost commits of handlers.
//! - `ack_check.rs`: the group has acknowledged messages that the database does not know.
//! - `lost_messages.rs`: the broker has removed messages before they were read.
//! - The broker has lost the position of the consumer group, and replays messages. `replay_tracker.rs` marks them,
//!   `replay_check.rs` decides about them, and `replay_task.rs` stores the progress.

mod ack_check;
mod lost_commits;
mod lost_messages;
mod replay_check;
mod replay_task;
mod replay_tracker;
mod stream_progress;

pub(crate) use self::ack_check::{AckCheck, AckCheckError};
pub(crate) use self::lost_commits::{CommitCheckTask, RecentCommits};
pub(crate) use self::lost_messages::LostMessages;
pub(crate) use self::replay_check::ReplayCheck;
pub(crate) use self::replay_task::ReplayTask;
pub(crate) use self::replay_tracker::{ReplayTracker, replay_of};
