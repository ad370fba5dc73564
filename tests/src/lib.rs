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
#[cfg(any(feature = "postgres", feature = "mysql"))]
mod database_names;
#[cfg(all(feature = "sqlite", feature = "postgres"))]
pub mod faults;
mod foreign_writer;
#[cfg(feature = "postgres")]
mod hanging_count;
mod log;
mod message;
mod mock_subscriber;
#[cfg(feature = "mysql")]
mod mysql;
mod old_release;
pub mod old_tables;
mod partitioned_broker;
#[cfg(feature = "postgres")]
mod pooler;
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

use outbox_test_generics as _;

pub use cancel::cancel_after;
pub use database::{Fixture, TestDatabase};
pub use foreign_writer::insert_events;
#[cfg(feature = "postgres")]
pub use hanging_count::HangingCount;
pub use log::Log;
pub use message::{message, raise};
pub use mock_subscriber::{DeliveryOutcome, MockSubscriber};
#[cfg(feature = "mysql")]
pub use mysql::{mysql, mysql_on};
pub use old_release::build_old_program;
pub use outbox_test_support::by_tier;
pub use partitioned_broker::PartitionedBroker;
#[cfg(feature = "postgres")]
pub use pooler::{Pooler, behind_pooler};
#[cfg(feature = "postgres")]
pub use postgres::{postgres, postgres_on, postgres_with_schema};
pub use recording_publisher::RecordingPublisher;
pub use released::Release;
#[cfg(feature = "postgres")]
pub use round_trips::RoundTrips;
pub use running_consumer::{
    RunningConsumer, always_sharing, consumer_options, without_periodic_statements,
};
pub use running_relay::{RunningRelay, expiring, quick, short_lease};
#[cfg(feature = "sqlite")]
pub use sqlite::sqlite;

/// Runs each generic test `async fn name<DB: TestDatabase>(fixture: Fixture<DB>)` on SQLite and PostgreSQL.
///
/// With the feature `mysql`, they also run on MySQL, except for those after `not_on_mysql:`.
///
/// CI runs a test on PostgreSQL, unless its name has a mark of `WRITING.md`, such as `#[slow]` or `#[ci(all)]`.
#[macro_export]
macro_rules! on_each_database {
    (not_on_mysql: $($(#$mark:tt)? $name:ident),+ $(,)?) => {
        mod on_sqlite {
            $crate::by_tier! { sqlite: $(
                ($(#$mark)?)
                #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
                async fn $name() {
                    super::$name($crate::sqlite().await).await;
                }
            )+ }
        }

        $crate::on_server!(on_postgres, postgres, "needs PostgreSQL": $($(#$mark)? $name),+);
    };
    ($($(#$mark:tt)? $name:ident),+ $(,)? $(; not_on_mysql: $($(#$other_mark:tt)? $other:ident),+ $(,)?)?) => {
        $crate::on_each_database!(not_on_mysql: $($(#$mark)? $name,)+ $($($(#$other_mark)? $other,)+)?);
        $crate::on_mysql!($($(#$mark)? $name),+);
    };
}

/// Like [`on_each_database!`], without SQLite: for tests with several writers at once.
#[macro_export]
macro_rules! on_database_servers {
    ($($(#$mark:tt)? $name:ident),+ $(,)?) => {
        $crate::on_server!(on_postgres, postgres, "needs PostgreSQL": $($(#$mark)? $name),+);
        $crate::on_mysql!($($(#$mark)? $name),+);
    };
}

/// Runs each generic test of [`on_each_database!`] once more on PostgreSQL, behind a pooler in transaction mode.
#[macro_export]
macro_rules! behind_pooler {
    ($($name:ident),+ $(,)?) => {
        mod on_postgres_behind_pooler {
            $(#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            #[ignore = "needs PostgreSQL"]
            async fn $name() {
                Box::pin($crate::behind_pooler(super::$name)).await;
            })+
        }
    };
}

// A `cfg` inside of a macro would test the feature of the calling package.
#[cfg(feature = "mysql")]
#[doc(hidden)]
#[macro_export]
macro_rules! on_mysql {
    ($($(#$mark:tt)? $name:ident),+) => {
        $crate::on_server!(on_mysql, mysql, "needs MySQL": $($(#$mark)? $name),+);
    };
}

#[cfg(not(feature = "mysql"))]
#[doc(hidden)]
#[macro_export]
macro_rules! on_mysql {
    ($($(#$mark:tt)? $name:ident),+) => {};
}

#[doc(hidden)]
#[macro_export]
macro_rules! on_server {
    ($module:ident, $fixture:ident, $reason:literal: $($(#$mark:tt)? $name:ident),+) => {
        mod $module {
            $crate::by_tier! { $fixture: $(
                ($(#$mark)?)
                #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
                #[ignore = $reason]
                async fn $name() {
                    super::$name($crate::$fixture().await).await;
                }
            )+ }
        }
    };
}
