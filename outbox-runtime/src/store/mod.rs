//! The database port.
//!
//! # Operations
//!
//! An operation is written once, as a method of [`Store`] in the file of its subject, such as `workflows/calls.rs`. Its
//! statement is a file in the folder `sql/` beside it, whose first lines describe the arguments. Arguments and columns
//! are matched by position. `driver/` runs it, and the database's [`Dialect`] converts the values and classifies its errors.
//!
//! An operation is a method of a trait only if the databases take different steps. [`Backend`] combines these traits,
//! and `<database>/` implements each in the file of the same subject (`TransactionStore` in `backend.rs`):
//!
//! | trait | for |
//! |---|---|
//! | `TransactionStore`, `WriteStore` | transactions and commits |
//! | `RelayStore`, `RestoreStore`, `ScheduleStore` | reading and protecting the log, and moving due events to it |
//! | `InboxStore` | reserving the keys of messages |
//! | `ParkingStore`, `DeadLetterStore` | changing parked messages |
//! | `LeaseStore`, `RetentionStore` | renewing leases, and removing finished rows |
//! | `MigrationStore`, `AdminStore` | migrations, and checks at startup |
//!
//! Only units of work know the type of the database. All other code has a [`Driver`], which offers both kinds of
//! operations on a [`Session`], and the database's [`Capabilities`].
//!
//! The tables of aggregates belong to the user. `mapping/` generates their SQL.
//!
//! `stored_texts/` has the stored sentences whose words must not change, and `marks.rs` the keys of marked rows.

pub(crate) mod commit;
mod driver;
mod error;
mod inbox;
pub(crate) mod inspect;
mod log;
mod mapping;
pub(crate) mod marks;
mod parking;
pub(crate) mod stored_texts;
mod upkeep;
mod workflows;

#[cfg(feature = "sqlx-mysql")]
pub(crate) mod mysql;
#[cfg(feature = "sqlx-postgres")]
pub(crate) mod postgres;
#[cfg(feature = "sqlx-sqlite")]
pub(crate) mod sqlite;

pub(crate) use commit::combined_writes::{CombinedWrite, CombinedWrites};
pub(crate) use commit::row_write::{RowWrite, WriteStep};
pub(crate) use commit::write::{
    CONTINUING, Due, EventRow, JOB_KEY, REPEATED_KEY, ScheduledRow, SharedColumns, WriteBatch,
    WriteStore, key_taken,
};
pub use driver::backend::{Backend, Values};
pub use driver::dialect::{Capabilities, Dialect, Request, Response, Store, TypedStore};
pub(crate) use driver::erased::{Driver, TypedDriver};
pub(crate) use driver::millis::{
    delay_millis, from_millis, in_utc, millis_of_time, time_of_millis,
};
pub use driver::render::{Names, NamesError};
pub(crate) use driver::row::Row;
pub(crate) use driver::session::{PooledSession, Session};
pub(crate) use driver::signal::{Signal, Signals};
pub(crate) use driver::transaction::{Begin, EarlierSettings, ServerState, TransactionStore};
pub(crate) use driver::value::Value;
pub(crate) use error::{Cause, ConflictMark, ErrorClass, classify, unless_denied};
pub use error::{Error, OnceError, UsageError};
pub(crate) use inbox::consumer_names::ConsumerNames;
pub(crate) use inbox::consumers::{
    ConsumerList, HandlerKey, MAX_UNSEEN, MIN_UPTIME, RegisteredHandler, SEEN_INTERVAL, UNTIL_KNOWN,
};
pub(crate) use inbox::job_row::JobRow;
pub(crate) use inbox::jobs::{HandlerRow, JobEvent, JobKey, JobRef};
pub(crate) use inbox::moves::{MoveState, MovedPart};
pub(crate) use inbox::outcomes::AwaitedMessage;
pub use inbox::outcomes::WaitOutcome;
pub(crate) use inbox::owned::{OPEN, OwnedDetails, OwnedFilter, OwnedRow, Owner};
pub(crate) use inbox::pauses::{FOLLOWS_PAUSES, PauseInstance, PauseRow};
pub(crate) use inbox::reservations::{AttemptStep, EarlierRow, KeyOwner};
pub use inbox::reservations::{InboxStore, Reservation, ReserveResult};
pub use inbox::running::RunningMessage;
#[cfg(feature = "sequences")]
pub(crate) use inbox::sequences::{NumberedMessage, StreamKey, StreamRequest, StreamRow};
pub(crate) use inbox::unannounced::UnannouncedRow;
pub(crate) use inspect::activity::{JournalInterval, Probe};
pub(crate) use inspect::event_lookup::{EventConditions, EventLookup, EventSource};
pub(crate) use inspect::flow::{FlowEvent, Receipt, Subscription};
pub(crate) use inspect::positions::Positions;
pub(crate) use inspect::queue_limits::QueueLimits;
pub(crate) use inspect::republish::{EventCriteria, EventRequest, EventsToCopy, FoundEvent};
pub(crate) use inspect::status::{FindingRow, InstanceRow, Rates, created_objects};
pub(crate) use inspect::waiting::{HeaderRows, SAGA_PLACE, Sample};
pub(crate) use log::ahead::{Ahead, Cohort, MAX_COUNTED_EVENTS, PartitionPositions, UnreadEvents};
#[cfg(any(feature = "sqlx-sqlite", feature = "sqlx-postgres"))]
pub(crate) use log::collector::RowCollector;
#[cfg(any(test, feature = "sqlx-postgres", feature = "sqlx-sqlite"))]
pub(crate) use log::relay::PassedIds;
pub use log::relay::{
    Backlog, JournalEntry, LogRead, LogRequest, LogRow, OldestPending, RelayStore, Replication,
    ShardLease, ShardSet,
};
#[cfg(test)]
pub(crate) use log::restore::StoredAnchor;
pub(crate) use log::restore::{
    Anchor, IncidentRow, LogState, RecentCommit, RestoreStore, ShardState,
};
pub use log::stored_message::{LogContent, Unreadable};
pub(crate) use log::subscribers::{RelayRow, SubscriberRow};
pub(crate) use log::subscriptions::{
    PARTITIONS, PartitionRow, Progress, ReaderName, ReaderRow, partition_of, shards_of,
};
#[cfg(feature = "sqlx-postgres-wal")]
pub(crate) use log::wal::{SlotState, WalSetup, WalStore};
#[cfg(any(test, feature = "sqlx-postgres", feature = "sqlx-mysql"))]
pub(crate) use log::writers::Writer;
pub(crate) use log::writers::{Snapshot, TransactionId, Writers};
pub(crate) use mapping::IdQuery;
pub use mapping::column_types::{ColumnMismatch, ColumnType, ColumnTypes, EnumLabels, EnumNumbers};
pub(crate) use mapping::map_key;
pub use mapping::map_key::{KeyIn, MapKey};
pub use mapping::persist::{Change, CustomPersistence, Persist, RowLock, Stores};
pub(crate) use mapping::shape::{Lost, Shape};
pub(crate) use mapping::{
    AggregateKind, AnyAggregate, BoxedAggregate, EntityWrites, Facts, IdQueries, IdRows,
    IdStatement, IdValue, JsonType, KeyComparisons, LoadedRows, MissedKey, Save, Scan, TableFacts,
    WAS_CHECKED, add_column, create_statements, downcast, downcast_all, erase_ids, table_of, trace,
};
pub use mapping::{
    AggregateRegistration, AggregateRows, AsRow, Child, ChildRow, ChildTable, Children, Collection,
    ColumnNames, ColumnRole, CompositeId, CustomAggregate, Element, GeneratedId, Generates, IdPart,
    IdSource, MappingProblem, Node, Nodes, Output, Table, TableMapping, UniqueKey, ValueObject,
    ValueObjectRow, Variants, add_nodes, load_mapped, renamed,
};
#[cfg(feature = "testing")]
pub(crate) use mapping::{DumpedTable, TableDump, dump_mapped, dump_plain};
pub use parking::ParkingStore;
pub use parking::cause_id::CauseId;
pub use parking::condition::JobCondition;
pub(crate) use parking::dead_letters::{DeadLetterStore, ParkedRequest};
pub(crate) use parking::failures::FailureRow;
pub(crate) use parking::lookup::{Criteria, ParkedLookup};
pub(crate) use parking::message::OpenCall;
pub use parking::message::{
    FailedAttempt, OperatorAction, OperatorNote, ParkedContent, ParkedDetails, ParkedId,
    ParkedMessage, ParkedState,
};
pub(crate) use parking::note::NoteRow;
pub use parking::reason::{FailureCode, ParkReason};
pub(crate) use parking::requests::EventToPark;
pub use parking::requests::{
    DueEvent, DueLane, DueRequest, FailedRetry, LaneRequest, MessageToPark, ParkResult,
    ParkedFailure, TakeResult, TakenMessage,
};
pub(crate) use parking::requests::{RELAY, own_lane};
pub(crate) use parking::summary::{ParkedExample, ParkedSummary};
#[cfg(feature = "sqlx-postgres-wal")]
pub use postgres::wal::WalOptions;
#[cfg(feature = "sqlx-postgres-wal")]
pub(crate) use postgres::wal::{WalError, WalMessage, WalStream};
pub(crate) use upkeep::admin::{AdminStore, StoredColumn, StoredIndex, StoredTable, has_word};
pub(crate) use upkeep::keys::{KeyPage, KeyRange, KeyRule};
pub use upkeep::lease::{LeaseRequest, LeaseStore, RelayReport, Renewal, Role, UsedList};
pub(crate) use upkeep::migration::missing_migrations;
pub use upkeep::migration::{Applied, Migration, MigrationStore};
pub(crate) use upkeep::releases::{DecodeJson, NamedColumn, ReleaseRow, SampledEvent};
pub(crate) use upkeep::retention::{RemovalRequest, RemovalResult, RetentionStore, RetentionTable};
pub(crate) use upkeep::settings::{BrokerKind, RetentionRow};
#[cfg(feature = "testing")]
pub(crate) use upkeep::testing::PendingEvent;
pub(crate) use workflows::calls::ClaimState;
pub(crate) use workflows::calls::{CallRow, CallState};
pub(crate) use workflows::calls::{first_call_key, next_call_key};
pub(crate) use workflows::new_calls::{NewAnswer, NewCall, NewStep};
pub(crate) use workflows::progress::JobProgress;
pub(crate) use workflows::queues::{NO_QUEUE_KEY, NewPlace, Place, QueuePosition};
pub(crate) use workflows::rates::RateRequest;
pub(crate) use workflows::recurring::{Advance, DeclaredRow, OVERDUE_AFTER, RecurringRow};
#[cfg(feature = "recurring")]
pub(crate) use workflows::recurring::{RecurringEvent, RecurringState};
pub(crate) use workflows::requests::{AnswerRow, RequestRow};
pub(crate) use workflows::saga_row::SagaRow;
pub use workflows::saga_row::SagaStatus;
pub(crate) use workflows::saga_row::{
    EncodedEvent, PIVOT, SagaProgress, StoredTimeout, saga_table,
};
pub(crate) use workflows::saga_timeouts::{InstanceLag, ReadyRequest};
pub(crate) use workflows::sagas::HistoryRow;
pub use workflows::sagas::SagaFilter;
pub(crate) use workflows::schedule::{MovedEvents, ScheduleStore};

/// The result of an operation. The caller adds what it was doing to an error.
pub(crate) type SqlResult<T> = Result<T, sqlx::Error>;

/// Classifies the errors of each enabled database.
const CLASSIFIERS: &[error::Classifier] = &[
    #[cfg(feature = "sqlx-mysql")]
    sqlx::MySql::classify_error,
    #[cfg(feature = "sqlx-postgres")]
    sqlx::Postgres::classify_error,
    #[cfg(feature = "sqlx-sqlite")]
    sqlx::Sqlite::classify_error,
];
