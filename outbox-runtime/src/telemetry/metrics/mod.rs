//! Metrics, emitted through the facade crate [`metrics`](https://docs.rs/metrics).
//!
//! To use them, enable the cargo feature `metrics` and install a recorder, such as
//! `metrics-exporter-prometheus`. It can use version 0.24 or 0.25 of that crate.
//!
//! # Clocks
//!
//! Durations use a monotonic clock. Ages of rows use the database's clock. Two metrics compare the clocks of
//! two machines, so they contain the difference of these clocks:
//!
//! - The delay until an event is published begins with `occurred_at`, by the database's clock. It ends by the
//!   clock of the relay's machine.
//! - The delay until a message is handled begins with
//!   [`Delivery::published_at`](crate::broker::Delivery::published_at), by the clock of the broker or the relay.
//!   With `DatabaseBroker`, that is `occurred_at`. It ends by the clock of the consumer's machine.
//!
//! Negative delays are recorded as 0.
//!
//! # Labels
//!
//! The values of labels are names of services, consumers and handled events, and fixed words. Ids and error
//! texts are never labels, so the number of time series is limited.
//!
//! # Sampled metrics
//!
//! Metrics marked as "sampled" come from database queries. An [`App`](crate::app::App) reads its status
//! every 15 s (see `App::metrics_interval`), and asks the broker for the number of unread messages at four times that
//! interval. A relay samples its backlog at its
//! [`RelayOptions::backlog_interval`](crate::relay::RelayOptions::backlog_interval). All instances sample the
//! same database, so use the maximum over instances and not the sum.
//!
//! # All metrics
//!
#![doc = include_str!("metrics.md")]

#[cfg(feature = "metrics")]
mod facades;
mod recorder;
mod table;

pub use recorder::describe;
pub use table::{Kind, METRICS, Metric, Unit};

pub(crate) use recorder::Metrics;
pub(crate) use table::*;
