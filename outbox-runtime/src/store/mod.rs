//! The database port.
//!
//! # Operations
//!
//! An operation is written once, as a method of [`Store`] in the file of its subject, such as `calls.rs`. It names a
//! statement (`statement.rs`), binds typed values (`value.rs`), runs it (`query.rs`) and decodes the rows (`row.rs`). A
//! database has the statement as a file in `<database>/sql/`, whose first lines describe its arguments. Arguments and
//! columns are matched by position. Its [`Dialect`] converts the values and classifies its errors.
//!
//! An operation is a method of a trait only if the databases take different steps. [`Backend`] combines these traits,
//! and `<database>/` implements each in the file of the same subject (`TransactionStore` in `backend.rs`):
//!
//! | trait | for |
//! |---|---|
//! | `TransactionStore`, `WriteStore` | transactions and commits |
//! | `RelayStore`, `HistoryStore`, `ScheduleStore` | reading and protecting the log, and moving due events to it |
//! | `InboxStore` | claiming messages |
//! | `ParkingStore`, `DeadLetterStore` | changing parked messages |
//! | `LeaseStore`, `RetentionStore` | renewing leases, and removing finished rows |
//! | `MigrationStore`, `AdminStore` | migrations, and checks at startup |
//!
//! Only units of work know the type of the database. All other code has a [`Driver`], which offers both kinds of
//! operations on a [`Session`], and the database's [`Capabilities`].
//!
//! The tables of aggregates belong to the user. `mapping/` generates their SQL.

mod activity;
mod admin;
mod backend;
mod calls;
mod cause_id;
mod column_types;
mod combined_writes;
mod consumer_names;
mod consumers;
mod dead_letters;
mod delays;
mod dialect;
mod driver;
mod error;
mod event_lookup;
mod flow;
mod history;
mod inbox;
mod json_events;
mod lease;
mod mapping;
mod migration;
mod millis;
mod note;
mod parked_lookup;
mod parked_message;
mod parked_summary;
mod parking;
mod pauses;
#[cfg(feature = "contracts")]
pub(crate) mod payloads;
mod persist;
mod query;
mod recurring;
mod relay;
mod render;
mod replays;
mod republish;
mod requests;
mod retention;
mod row;
mod row_write;
mod saga_backlog;
mod saga_row;
mod sagas;
mod schedule;
#[cfg(feature = "sequences")]
mod sequences;
mod session;
mod settings;
mod signal;
mod statement;
mod status;
pub(crate) mod storable;
mod stored_message;
mod subscribers;
mod subscriptions;
mod tenants;
#[cfg(feature = "testing")]
mod testing;
mod ticks;
mod transaction;
mod typed_id;
mod value;
mod waiting;
#[cfg(feature = "sqlx-postgres-wal")]
mod wal;
mod write;
mod writers;

#[cfg(feature = "sqlx-mysql")]
pub(crate) mod mysql;
#[cfg(feature = "sqlx-postgres")]
pub(crate) mod postgres;
#[cfg(feature = "sqlx-sqlite")]
pub(crate) mod sqlite;

pub(crate) use activity::{JournalInterval, Probe};
pub(crate) use admin::has_word;
pub use admin::{AdminStore, StoredColumn, StoredIndex, StoredTable};
pub use backend::{Backend, Values};
pub use calls::{CallRow, CallState};
pub(crate) use calls::{first_call_key, next_call_key};
pub use cause_id::CauseId;
pub use column_types::{ColumnMismatch, ColumnType, ColumnTypes, EnumLabels};
pub use combined_writes::CombinedWrite;
pub(crate) use combined_writes::CombinedWrites;
pub use consumer_names::ConsumerNames;
pub use consumers::{ConsumerList, HandlerKey, RegisteredHandler};
pub(crate) use consumers::{MAX_UNSEEN, MIN_UPTIME, SEEN_INTERVAL};
pub use dead_letters::{DeadLetterStore, ParkedRequest};
pub use dialect::{Capabilities, Dialect, Request, Response, Store, TypedStore};
pub use driver::{Driver, Steps, TypedDriver};
pub(crate) use error::{Cause, TRANSACTION_OVER, classify};
pub use error::{ConflictMark, Error, ErrorClass, OnceError};
pub(crate) use event_lookup::{EventConditions, EventLookup, EventSource};
pub use flow::{FlowEvent, Receipt, Subscription};
pub use history::{
    Anchor, HistoryStore, IncidentRow, LogState, RecentCommit, ShardState, StoredAnchor,
};
pub use inbox::{AttemptStep, Claim, ClaimResult, InboxStore};
pub use lease::{HealthReport, LeaseStore, RelayReport, Renewal, Role, UsedList};
pub use mapping::{
    AggregateRegistration, AggregateRows, AsRow, Child, ChildList, ChildRow, ChildTable, Children,
    Collection, ColumnNames, ColumnRole, CompositeId, Element, GeneratedId, Generates, IdPart,
    IdQuery, IdSource, MappingProblem, Node, Nodes, Output, Table, TableMapping, UniqueKey,
    ValueObject, ValueObjectRow, add_nodes, load_mapped, renamed, require_values,
};
pub(crate) use mapping::{
    EntityWrites, Facts, IdQueries, IdRows, IdStatement, MissedKey, Save, TableFacts,
    create_statements, table_of,
};
#[cfg(feature = "recurring")]
pub(crate) use migration::RECURRING_MIGRATION;
#[cfg(feature = "sequences")]
pub(crate) use migration::SEQUENCES_MIGRATION;
pub use migration::{Applied, Migration, MigrationStore};
pub(crate) use migration::{
    DELAYS_MIGRATION, REQUESTS_MIGRATION, SUBSCRIPTIONS_MIGRATION, missing_migrations,
};
pub(crate) use millis::{delay_millis, from_millis, in_utc, millis_of_time, time_of_millis};
pub use note::NoteRow;
pub use parked_lookup::{Criteria, ParkedLookup};
pub use parked_message::{
    FailedAttempt, OperatorAction, OperatorNote, ParkedContent, ParkedDetails, ParkedId,
    ParkedMessage, ParkedState,
};
pub(crate) use parked_message::{
    INVALID_ROW, OpenCall, UNDECODABLE, UNDECODABLE_ANSWER, is_cause_of_invalid,
};
pub use parked_summary::{ParkedExample, ParkedSummary};
pub use parking::ParkingStore;
pub use parking::requests::{
    DueEvent, DueLane, DueRequest, EventToPark, FailedRetry, LaneRequest, MessageToPark,
    ParkResult, ParkedEvent, ParkedFailure, TakeResult, TakenMessage,
};
pub(crate) use parking::requests::{RELAY, own_lane};
pub use pauses::PauseRow;
pub(crate) use pauses::{FOLLOWS_PAUSES, PauseInstance};
pub use persist::{Change, CustomPersistence, Persist, RowLock, Stores};
#[cfg(feature = "sqlx-postgres-wal")]
pub use postgres::wal::{WalError, WalMessage, WalOptions, WalStream};
pub(crate) use recurring::{Advance, OVERDUE_AFTER, RecurringRow};
#[cfg(feature = "recurring")]
pub(crate) use recurring::{RecurringEvent, RecurringState};
#[cfg(any(feature = "sqlx-sqlite", feature = "sqlx-postgres"))]
pub(crate) use relay::RowCollector;
pub use relay::{
    Backlog, JournalEntry, LogRead, LogRequest, LogRow, OldestPending, PassedIds, RelayStore,
    Replication, ShardLease, ShardSet,
};
pub use render::{Names, NamesError};
pub use republish::{EventCriteria, EventRequest, EventsToCopy, FoundEvent};
pub(crate) use requests::{AnswerRow, RequestRow};
pub use retention::{RemovalRequest, RemovalResult, RetentionStore, RetentionTable};
pub use row::Row;
pub use row_write::RowWrite;
pub(crate) use row_write::WriteStep;
pub use saga_backlog::{InstanceLag, ReadyRequest, ReadyTimeout};
pub(crate) use saga_row::{EncodedEvent, PIVOT, SagaProgress, StoredTimeout, saga_table};
pub use saga_row::{SagaRow, SagaStatus};
pub use sagas::{HistoryRow, SagaFilter, SagaKind};
pub use schedule::{MovedEvents, ScheduleStore};
#[cfg(feature = "sequences")]
pub(crate) use sequences::{NumberedMessage, StreamKey, StreamRequest, StreamRow};
pub use session::{PooledSession, Session};
pub(crate) use settings::{BrokerKind, RetentionRow};
pub use signal::{ListeningGuard, Signal, Signals};
pub(crate) use status::{FindingRow, InstanceRow, RateRow, created_objects};
pub use stored_message::{LogContent, Unreadable};
pub(crate) use subscribers::{RelayRow, SubscriberRow};
pub use subscriptions::ReaderName;
pub(crate) use subscriptions::{
    PARTITIONS, PartitionRow, Progress, ReaderRow, partition_of, shards_of,
};
#[cfg(feature = "testing")]
pub use testing::PendingEvent;
pub use transaction::{Begin, ServerState, TransactionStore};
pub use value::Value;
pub(crate) use waiting::{HeaderRows, SAGA_PLACE, Sample};
#[cfg(feature = "sqlx-postgres-wal")]
pub use wal::{SlotState, WalSetup, WalStore};
pub use write::{Due, EventRow, ScheduledRow, SharedColumns, WriteBatch, WriteStore};
pub(crate) use write::{REPEATED_KEY, key_taken};
pub use writers::{Snapshot, TransactionId, Writer, Writers};

#[allow(deprecated)]
pub use crate::deprecated::{
    Act, Letter, LetterContent, LetterDetails, LetterId, LetterIdError, LetterState, Side,
};

/// The result of an operation. The caller adds what it was doing to an error.
pub type SqlResult<T> = Result<T, sqlx::Error>;

/// Classifies the errors of each enabled database.
const CLASSIFIERS: &[error::Classifier] = &[
    #[cfg(feature = "sqlx-mysql")]
    sqlx::MySql::classify_error,
    #[cfg(feature = "sqlx-postgres")]
    sqlx::Postgres::classify_error,
    #[cfg(feature = "sqlx-sqlite")]
    sqlx::Sqlite::classify_error,
];
