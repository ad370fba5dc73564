//! A kit for the tests of a service.
//!
//! It needs the cargo feature `testing`. Enable it only for tests:
//!
//! ```toml
//! [dev-dependencies]
//! outbox-runtime = { git = "<URL of this repository>", features = ["testing"] }
//! ```
//!
//! - [`given`], [`raised`] and [`event`] check which events an aggregate raises.
//! - [`SagaTest`] runs a saga without a database, also with every order of arrival.
//! - [`TestApp`] runs a service with a broker in the process of the test. It delivers events, also twice or out of
//!   order, waits until all of them are handled, and returns what was published.
//! - [`TestApp::advance`] lets time pass for scheduled and recurring events, timeouts of sagas and retries.
//!   [`TestApp::start_at`] adds a clock.
//! - [`crashes`] simulates a crash at each step of a handler and of its external call.
//! - [`TestApp::explore`] repeats a scenario with delays, duplicates and crashes, and compares the results.
//! - `sqlite_pool` creates a database in a temporary file. It needs the feature `sqlx-sqlite`. For PostgreSQL, use the pool of
//!   `#[sqlx::test]`.

mod app;
mod broker;
mod crash;
mod error;
mod events;
mod explore;
mod progress;
mod saga;
#[cfg(feature = "sqlx-sqlite")]
mod sqlite;
#[cfg(feature = "recurring")]
mod ticks;
mod time;

pub use app::TestApp;
pub use crash::{Crash, crash_point, crashes};
pub use error::TestError;
pub use events::{RaisedEvent, envelope, event, given, raised};
pub use explore::Exploration;
pub use saga::{Arrival, SagaTest, arrives, passes};
#[cfg(feature = "sqlx-sqlite")]
pub use sqlite::sqlite_pool;
