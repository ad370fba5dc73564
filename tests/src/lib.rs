//! Shared code of the integration tests: databases, brokers, publishers and subscribers.

#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing
)]

pub mod bank;
#[cfg(feature = "brokers")]
pub mod brokers;
mod cancel;
mod database;
#[cfg(all(feature = "sqlite", feature = "postgres"))]
pub mod faults;
mod foreign_writer;
mod log;
mod message;
mod mock_subscriber;
mod partitioned_broker;
#[cfg(feature = "postgres")]
mod postgres;
mod recording_publisher;
mod released;
#[cfg(feature = "postgres")]
mod round_trips;
mod running_consumer;
mod running_relay;
#[cfg(feature = "sqlite")]
mod sqlite;

pub use cancel::cancel_after;
pub use database::{Fixture, TestDatabase};
pub use foreign_writer::insert_events;
pub use log::Log;
pub use message::message;
pub use mock_subscriber::{DeliveryOutcome, MockSubscriber};
pub use partitioned_broker::PartitionedBroker;
#[cfg(feature = "postgres")]
pub use postgres::{postgres, postgres_on};
pub use recording_publisher::RecordingPublisher;
pub use released::Release;
#[cfg(feature = "postgres")]
pub use round_trips::RoundTrips;
pub use running_consumer::{RunningConsumer, consumer_options, without_periodic_statements};
pub use running_relay::{RunningRelay, expiring, quick, short_lease};
#[cfg(feature = "sqlite")]
pub use sqlite::sqlite;

/// Runs each generic test `async fn name<DB: TestDatabase>(fixture: Fixture<DB>)` on both
/// databases.
#[macro_export]
macro_rules! on_both_databases {
    ($($name:ident),+ $(,)?) => {
        mod on_sqlite {
            $(#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            async fn $name() {
                super::$name($crate::sqlite().await).await;
            })+
        }

        mod on_postgres {
            $(#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            #[ignore = "needs PostgreSQL"]
            async fn $name() {
                super::$name($crate::postgres().await).await;
            })+
        }
    };
}
