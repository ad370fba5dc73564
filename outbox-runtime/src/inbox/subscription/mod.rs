//! Receives the messages of this instance.
//!
//! 1. `registration.rs` registers the handlers in the database, and waits until all instances know them. So programs
//!    with different handlers run side by side. `announcement.rs` does it for a process without consumers, and
//!    `history.rs` for a consumer that starts with past events. `unannounced.rs` repairs a missing announcement.
//! 2. `lease.rs` renews the lease of the instance. If the broker does not assign partitions, it also acquires some
//!    (`partitions.rs`).
//! 3. While the lease is valid, `event_filter.rs` has the event types to subscribe to.
//! 4. `opener.rs` subscribes, unless the group belongs to another database (`ownership.rs`).
//! 5. Only then does `reader.rs` receive messages, within the prefetch limit, and pass them to the pipeline.

mod announcement;
mod event_filter;
mod history;
mod lag;
mod lease;
mod list_check;
mod opener;
mod ownership;
mod partitions;
mod reader;
mod registration;
mod unannounced;

pub(crate) use self::announcement::Announcement;
pub(crate) use self::event_filter::FilterObserver;
pub(crate) use self::lag::SubscriptionLag;
pub(crate) use self::lease::InstanceLease;
pub(crate) use self::list_check::ListCheckTask;
pub(crate) use self::partitions::OwnedPartition;
pub(crate) use self::reader::{SUBSCRIPTION, Subscriptions, report_subscribed};
pub(crate) use self::registration::{Registration, announce, read_consumer_list, register_program};
pub(crate) use self::unannounced::UnannouncedTask;
