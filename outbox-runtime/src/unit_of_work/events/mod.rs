//! Events beyond `raise`: their headers and limits, and those that are scheduled, forwarded or written by other code.

pub(super) mod copies;
pub(super) mod event_statement;
mod forward;
mod headers;
mod joined_event;
pub(super) mod limits;
mod optional_event;
#[cfg(feature = "recurring")]
mod recurring;
mod schedule;
pub(super) mod system_time;
