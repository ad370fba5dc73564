//! The pages that only read, with one file for each subject.

pub(crate) mod audit;
pub(crate) mod calls;
pub(crate) mod consumers;
pub(crate) mod event;
pub(crate) mod events;
pub(crate) mod failures;
pub(crate) mod message;
pub(crate) mod messages;
pub(crate) mod overview;
pub(crate) mod process;
pub(crate) mod relays;
pub(crate) mod sagas;
pub(crate) mod schedules;

/// The rows of a page.
const ROWS: u32 = 50;
