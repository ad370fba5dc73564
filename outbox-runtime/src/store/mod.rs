//! The database port: traits that each supported database implements, and their types.
//!
//! [`Backend`] combines them. Each is in the file of its name:
//!
//! | trait | for |
//! |---|---|
//! | `TransactionStore`, `WriteStore` | units of work |
//! | `RelayStore`, `ScheduleStore` | the relay |
//! | `InboxStore`, `ConsumerStore`, `CallStore`, `SagaStore` | the inbox, the list of consumers, external calls, sagas |
//! | `LeaseStore`, `ParkingStore` | relay and inbox |
//! | `DeadLetterStore`, `RepublishStore`, `RetentionStore` | operators and retention |
//! | `HistoryStore` | restores, failovers and reused ids |
//! | `ReplayStore` | messages that a broker delivers again after its position was lost |
//! | `FlowStore` | tracing and reconciling events |
//! | `MigrationStore`, `AdminStore` | migrations, and checks at startup |
//! | `StatusStore` | the status of a service, and the check of its database |
//! | `TestingStore` | the test kit |
//!
//! # Statements
//!
//! Each statement is a file in `<database>/sql/`. Its first lines describe its arguments and its result. The list in
//! `<database>/backend.rs` declares the statements by the names of their files. [`Dialect::queries`] fills in the
//! schema and the prefix of an outbox.
//!
//! # Tables of aggregates
//!
//! They belong to the user, so their SQL is generated. [`TableMapping`] has the names of table and columns, and
//! [`Values`] converts the values of a row. `#[aggregate]` implements [`Persist`] with them. [`Stores`] is the same
//! with database and aggregate swapped, so that `DB: Stores<Order>` can be a bound.

mod admin;
mod backend;
mod calls;
mod cause_id;
mod column_types;
mod consumer_names;
mod consumers;
mod dead_letters;
mod error;
mod flow;
mod history;
mod inbox;
mod lease;
mod lossy_text;
mod mapping;
mod migration;
mod parked_lookup;
mod parked_message;
mod parked_summary;
mod parking;
mod persist;
mod relay;
mod render;
mod replays;
mod republish;
mod retention;
mod saga_backlog;
mod sagas;
mod schedule;
mod signal;
mod statement;
mod status;
pub(crate) mod storable;
mod stored_message;
#[cfg(feature = "testing")]
mod testing;
mod transaction;
mod typed_id;
mod write;
mod writers;

#[cfg(feature = "postgres")]
pub(crate) mod postgres;
#[cfg(feature = "sqlite")]
pub(crate) mod sqlite;

pub use admin::AdminStore;
pub use backend::{Backend, Dialect, Values};
pub use calls::{CallRow, CallState, CallStore};
pub(crate) use calls::{first_call_key, next_call_key};
pub use cause_id::CauseId;
pub use column_types::{ColumnMismatch, ColumnType, ColumnTypes};
pub use consumer_names::ConsumerNames;
pub use consumers::{ConsumerList, ConsumerStore, HandlerKey, RegisteredHandler};
pub use dead_letters::{Criteria, DeadLetterStore, NoteRow, ParkedRequest};
pub use error::{ConflictMark, Error};
pub(crate) use error::{
    TRANSACTION_OVER, is_connection_lost, is_locked, is_serialization_failure, is_transient,
};
pub use flow::{FlowEvent, FlowStore, Receipt, Subscription};
pub use history::{
    Anchor, HistoryStore, IncidentRow, LogState, RecentCommit, ShardState, StoredAnchor,
};
pub use inbox::{AttemptStep, Claim, ClaimResult, InboxStore};
pub use lease::{HealthReport, LeaseStore, RelayReport, Renewal, Role, UsedList};
pub(crate) use mapping::quote;
pub use mapping::{TableMapping, ValueObject, ValueObjectRow};
pub use migration::{Applied, Migration, MigrationStore};
pub(crate) use migration::{
    check_migrations, complete_upgrade, migrate, missing_migrations, read_applied,
};
pub use parked_lookup::ParkedLookup;
pub use parked_message::{
    FailedAttempt, OperatorAction, OperatorNote, ParkedContent, ParkedDetails, ParkedId,
    ParkedMessage, ParkedState,
};
pub(crate) use parked_message::{UNDECODABLE, is_cause_of_invalid};
pub use parked_summary::{ParkedExample, ParkedSummary};
pub use parking::{
    DueEvent, DueLane, DueRequest, EventToPark, FailedRetry, LaneRequest, MessageToPark,
    ParkResult, ParkedEvent, ParkedFailure, ParkingStore, TakeResult, TakenMessage,
};
pub(crate) use parking::{RELAY, from_millis, own_lane};
pub use persist::{Change, CustomPersistence, Persist, RowLock, Stores};
pub(crate) use relay::RowCollector;
pub use relay::{
    Backlog, JournalEntry, LogRead, LogRequest, LogRow, OldestPending, PassedIds, RelayStore,
    Replication, ShardLease, ShardSet,
};
pub use render::{Names, NamesError};
pub use replays::ReplayStore;
pub use republish::{EventCriteria, EventRequest, EventsToCopy, FoundEvent, RepublishStore};
pub use retention::{RemovalRequest, RemovalResult, RetentionStore, RetentionTable};
pub use saga_backlog::{InstanceLag, ReadyRequest, ReadyTimeout, SagaBacklogStore};
pub(crate) use sagas::{
    EncodedEvent, PIVOT, SagaProgress, StoredTimeout, delay_millis, millis_of_time, saga_table,
    time_of_millis,
};
pub use sagas::{HistoryRow, SagaFilter, SagaKind, SagaRow, SagaStatus, SagaStore};
pub(crate) use schedule::REPEATED_KEY;
pub use schedule::{Due, MovedEvents, ScheduleStore, ScheduledRow};
pub use signal::{ListeningGuard, Signal, Signals};
pub use statement::Statement;
pub use status::StatusStore;
pub(crate) use status::{FindingRow, InstanceRow, RateRow, created_objects};
pub use stored_message::{LogContent, Unreadable};
#[cfg(feature = "testing")]
pub use testing::{PendingEvent, TestingStore};
pub use transaction::{ServerState, TransactionStore};
pub(crate) use write::key_taken;
pub use write::{EventRow, RowWrite, SharedColumns, WriteBatch, WriteStore};
pub use writers::{Snapshot, Writers, Xid};

#[allow(deprecated)]
pub use crate::deprecated::{
    Act, Letter, LetterContent, LetterDetails, LetterId, LetterIdError, LetterState, Side,
};

/// Without the cargo feature `testing`, there are no statements of the test kit.
#[cfg(not(feature = "testing"))]
pub trait TestingStore {}

#[cfg(not(feature = "testing"))]
impl<DB> TestingStore for DB {}
