//! The unit of work: it stages changes and events, and commits them together.
//!
//! A `UnitOfWork` (`work.rs`) has two parts. Its `Stage` has the changes and events that are not written yet. Its
//! `Access` has the connection: none at first, then one for reading, and later a transaction.
//!
//! - `aggregates/save.rs` stages a changed aggregate with its events.
//! - `flush` in `work.rs` opens the transaction and writes the staged changes, because SQL of the user or a savepoint
//!   needs them. The events stay staged until the commit, so an open unit of work holds back no position of the relay.
//!   In a transaction of the user (`transaction/joined.rs`), they are written at once, because the user can commit it at any time.
//! - `transaction/commit.rs` writes the rest and commits. If there is no transaction yet, PostgreSQL needs only one statement.
//! - `events/event_statement.rs` uses a `Stage` without an `Access`: another database library writes its events.
//! - `tenant.rs` checks the tenant. The `Access` sets it in the transaction (`transaction/tenant_setting.rs`), and the
//!   `Stage` adds it to keys.
//! - `group/` lets the units of work of several handlers share their statements.
//! - `once/` adds the key and the answer of a request to the transaction.
//! - `retry.rs` repeats an operation after a conflict, and `retry_lock.rs` lets its last attempt lock its aggregates.
//! - `command/` begins, commits and repeats a unit of work in one call.
//! - `forgotten/` finds changes that are dropped by mistake, and commits that a retry would repeat.

mod aggregates;
mod command;
mod events;
mod forgotten;
mod group;
mod once;
mod outbox;
mod retry;
mod retry_lock;
mod saga;
mod saga_effects;
mod stage;
mod tenant;
mod transaction;
mod work;

pub use aggregates::if_match::IfMatch;
pub(crate) use aggregates::report::Section;
pub use aggregates::report::{AggregateReport, CheckReport};
pub use aggregates::update::ChangeResult;
pub use command::CommandError;
pub(crate) use events::copies::CopiedEvents;
pub use events::event_statement::{EventStatement, EventStatementBuilder};
pub use events::limits::EventLimits;
#[cfg(feature = "testing")]
pub(crate) use events::system_time::from_system_time;
pub(crate) use forgotten::{Notes, in_handler, scoped, scoped_sync};
pub(crate) use group::{
    Footprint, Group, GroupCall, GroupHandler, Leaving, PendingCommits, PendingRows,
};
pub use once::{IdempotencyKey, Once, OnceRequest, OnceUnitOfWork};
pub use outbox::{Outbox, OutboxBuilder};
pub use retry::is_version_conflict;
pub(crate) use retry::{is_database_failure, is_serialization_failure, retry};
pub(crate) use saga_effects::SagaEffects;
pub(crate) use stage::Stage;
pub(crate) use transaction::commit::{CommitProgress, WrittenChanges};
pub use transaction::savepoint::Savepoint;
pub use work::UnitOfWork;
