use super::{ConflictMark, OnceError, UsageError, causes, text};
use crate::domain::{ContextError, EncodeError, ForwardError, KeyError};
use crate::store::commit::storable::UnstorableValue;
use crate::store::mapping::MappingProblem;

/// An error of a unit of work or of the database.
///
/// If a method of a unit of work fails, none of its changes and events are stored. The exception is
/// [`CommitOutcomeUnknown`](Self::CommitOutcomeUnknown).
///
/// `Debug` prints the message and its causes. It leaves out rejected values, so the error can be logged.
///
/// ```
/// fn is_missing(error: &outbox_runtime::Error) -> bool {
///     matches!(error, outbox_runtime::Error::NotFound { .. })
/// }
/// ```
#[derive(thiserror::Error)]
#[non_exhaustive]
pub enum Error {
    /// Another unit of work changed the aggregate after it was loaded.
    #[error(
        "version conflict: {aggregate_type} {aggregate_id} was changed by another unit of work after \
         version {expected_version} was loaded; load it again and retry, for example with `Outbox::retry`"
    )]
    VersionConflict {
        /// The aggregate's type.
        aggregate_type: &'static str,
        /// The aggregate's id.
        aggregate_id: String,
        /// The version that was loaded.
        expected_version: i64,
        /// Marks the conflict in the chain of sources.
        #[source]
        mark: ConflictMark,
    },
    /// [`find_by`](crate::UnitOfWork::find_by) found nothing, and then another unit of work stored an aggregate with
    /// that key. On MySQL, also if another program has inserted an id from [`next_id`](crate::UnitOfWork::next_id).
    #[error(
        "key conflict: another {aggregate_type} has the same {columns}, although `find_by` or `next_id` found none; retry, for \
         example with `Outbox::retry`. If this persists, an archived or hidden row has these values"
    )]
    KeyConflict {
        /// The aggregate's type.
        aggregate_type: &'static str,
        /// The names of the key's columns.
        columns: String,
        /// Marks the conflict in the chain of sources.
        #[source]
        mark: ConflictMark,
    },
    /// A unit of work has saved two copies of one aggregate.
    #[error(
        "{aggregate_type} {aggregate_id} was loaded twice, and both copies were saved in one unit of work; load it \
         once, or save the first copy before `get` or `update` loads the second"
    )]
    LoadedTwice {
        /// The aggregate's type.
        aggregate_type: &'static str,
        /// The aggregate's id.
        aggregate_id: String,
    },
    /// An id occurs twice in a call of [`get_many`](crate::UnitOfWork::get_many).
    #[error("{aggregate_type} {aggregate_id} was passed to `get_many` twice; remove repeated ids")]
    RepeatedId {
        /// The aggregate's type.
        aggregate_type: &'static str,
        /// The aggregate's id.
        aggregate_id: String,
    },
    /// An aggregate or an entity does not fit its tables.
    #[error("{aggregate_type} does not fit its tables: {problem}")]
    Mapping {
        /// The type of the aggregate or the entity.
        aggregate_type: &'static str,
        /// The problem and its remedy.
        problem: MappingProblem,
    },
    /// The added aggregate already exists.
    #[error("{aggregate_type} {aggregate_id} already exists; load it instead of adding it")]
    AlreadyExists {
        /// The aggregate's type.
        aggregate_type: &'static str,
        /// The aggregate's id.
        aggregate_id: String,
    },
    /// The aggregate does not exist.
    #[error(
        "{aggregate_type} {aggregate_id} does not exist; use `find` or `update_if_exists` if it may be missing"
    )]
    NotFound {
        /// The aggregate's type.
        aggregate_type: &'static str,
        /// The aggregate's id.
        aggregate_id: String,
    },
    /// An aggregate that was never stored was saved or removed.
    #[error(
        "{aggregate_type} {aggregate_id} has version 0, so it was never stored; use `add` for a new \
         aggregate. With `persistence = custom`, set the version of an existing row to 1"
    )]
    NotStored {
        /// The aggregate's type.
        aggregate_type: &'static str,
        /// The aggregate's id.
        aggregate_id: String,
    },
    /// Several rows of the aggregate's table have its id and version. None of them was changed.
    #[error(
        "{aggregate_type} {aggregate_id} matches several rows of its table, so none was changed; make the id \
         unique with a primary key or a unique index on its column alone, or map a composite key with \
         `#[aggregate(id, embed)]`"
    )]
    SeveralRows {
        /// The aggregate's type.
        aggregate_type: &'static str,
        /// The aggregate's id.
        aggregate_id: String,
    },
    /// The id of an aggregate was changed after it was loaded or saved.
    #[error(
        "the id of {aggregate_type} {stored_id} was changed to {aggregate_id}, so the write could replace another \
         aggregate; keep the id, or remove the aggregate and add a new one"
    )]
    IdChanged {
        /// The aggregate's type.
        aggregate_type: &'static str,
        /// The id with which it was loaded or saved.
        stored_id: String,
        /// Its current id.
        aggregate_id: String,
    },
    /// [`get_if_match`](crate::UnitOfWork::get_if_match) found another version than the client has seen.
    #[error("{aggregate_type} has version {version}, which the client {}", super::http::mismatch(*is_weak))]
    #[non_exhaustive]
    VersionMismatch {
        /// The aggregate's type.
        aggregate_type: &'static str,
        /// Its current version.
        version: i64,
        /// Whether the client has sent this version in a weak tag.
        is_weak: bool,
    },
    /// An aggregate with `require_event` was added, changed or removed without an event.
    #[error(
        "{aggregate_type} has `require_event`; raise an event when you add, change or remove it"
    )]
    #[non_exhaustive]
    MissingEvent {
        /// The aggregate's type.
        aggregate_type: &'static str,
    },
    /// Two events have the same business key. One of them may already be stored or scheduled.
    #[error(
        "duplicate business key: one of these events is already stored or scheduled, or two of them \
         have the same key: {}",
        text::event_types(.keys)
    )]
    DuplicateEvent {
        /// The names and business keys of all events in this commit that have a key.
        keys: Vec<(String, String)>,
        /// The error of the database.
        #[source]
        source: sqlx::Error,
    },
    /// An aggregate raised events after its last `save`. The commit would lose them.
    #[error(
        "{aggregate_type} {aggregate_id} raised {count} event(s) that were never saved; \
         call `save` after the last change, or `discard_pending` on its root"
    )]
    UnsavedEvents {
        /// The aggregate's type.
        aggregate_type: &'static str,
        /// The aggregate's id.
        aggregate_id: String,
        /// The number of events.
        count: usize,
    },
    /// The sequence that was passed to `raise_for` is below 1, or not above that of the aggregate's previous event.
    #[error(
        "the sequence of this event of {aggregate_type} {aggregate_id} must be above {previous}, got {sequence}; \
         increase the aggregate's version by one for each event, and pass the new version"
    )]
    InvalidSequence {
        /// The aggregate's type.
        aggregate_type: &'static str,
        /// The aggregate's id.
        aggregate_id: String,
        /// The event's sequence.
        sequence: i64,
        /// The previous sequence in this unit of work or statement; 0 for the aggregate's first event.
        previous: i64,
    },
    /// The message context is invalid.
    #[error("invalid message context: {0}")]
    Context(#[from] ContextError),
    /// An event can't be [forwarded](crate::UnitOfWork::forward).
    #[error(transparent)]
    Forward(#[from] ForwardError),
    /// An event's payload can't be serialized.
    #[error(transparent)]
    Encode(#[from] EncodeError),
    /// An event or a field of an aggregate could not be read back.
    #[error(transparent)]
    Unstorable(#[from] UnstorableValue),
    /// A value in an event's business key can't be formatted.
    #[error(transparent)]
    Key(#[from] KeyError),
    /// An event exceeds one of the [`EventLimits`](crate::EventLimits).
    #[error(
        "an event {event_type} is too large: its `{option}` must be at most {limit}, got {size}; store the data \
         elsewhere and refer to it, or raise the limit with `OutboxBuilder::event_limits` (on MySQL, also \
         `max_allowed_packet`)"
    )]
    EventTooLarge {
        /// The event type.
        event_type: String,
        /// The method of `EventLimits` that sets the limit.
        option: &'static str,
        /// The event's size or nesting.
        size: usize,
        /// The limit.
        limit: usize,
    },
    /// A field of an aggregate can't be encoded.
    #[error("a field of {aggregate_type} can't be encoded; check the `Encode` of its type")]
    Column {
        /// The aggregate's type.
        aggregate_type: &'static str,
        /// The error of the field's `Encode`.
        #[source]
        source: sqlx::error::BoxDynError,
    },
    /// The aggregate was loaded or saved in another transaction, which was not committed.
    #[error(
        "{aggregate_type} {aggregate_id} was loaded or saved in a transaction that was not committed; \
         load it again, or create it again if it is new, and repeat the change"
    )]
    NotCommitted {
        /// The aggregate's type.
        aggregate_type: &'static str,
        /// The aggregate's id.
        aggregate_id: String,
    },
    /// `CustomPersistence::insert` inserted nothing, although the aggregate does not exist.
    #[error(
        "{aggregate_type} {aggregate_id} was not inserted because it violates a unique constraint on \
         another column; write the id column in the conflict target of `CustomPersistence::insert`, so \
         that the database reports the constraint"
    )]
    NotInserted {
        /// The aggregate's type.
        aggregate_type: &'static str,
        /// The aggregate's id.
        aggregate_id: String,
    },
    /// The connection was lost during the commit. The changes may be stored or not.
    ///
    /// This error is not transient, because a retry could apply the changes twice. A request with a key for
    /// [`begin_once`](crate::Outbox::begin_once) can be repeated.
    #[error(
        "the connection was lost during the commit, so the changes may be stored or not; check whether \
         the aggregate or the event is stored before you retry"
    )]
    CommitOutcomeUnknown {
        /// The error of the database client.
        #[source]
        source: sqlx::Error,
    },
    /// [`begin_once`](crate::Outbox::begin_once) or its commit has refused a request.
    #[error(transparent)]
    Once(#[from] OnceError),
    /// The program uses a unit of work in a way that would lose or repeat an effect.
    #[error(transparent)]
    Usage(#[from] UsageError),
    /// The joined SQLite transaction is deferred, and could not get the write lock.
    #[error(
        "the joined SQLite transaction could not get the write lock; begin it with \
         `pool.begin_with(\"BEGIN IMMEDIATE\")`"
    )]
    DeferredTransaction {
        /// The error of the database.
        #[source]
        source: sqlx::Error,
    },
    /// An earlier operation of the unit of work failed or was cancelled.
    #[error("an earlier operation of this unit of work failed or was cancelled; roll it back")]
    MustRollBack,
    /// The connection to join has no open transaction.
    #[error("the connection has no open transaction; begin one with `pool.begin()` and join it")]
    NotInTransaction,
    /// A joined unit of work was dropped with changes, so its transaction was rolled back.
    #[error(
        "nothing is stored: a joined unit of work with {change} was dropped; call its `commit` or `rollback`"
    )]
    #[non_exhaustive]
    DroppedUnitOfWork {
        /// The type of its first aggregate or event.
        change: &'static str,
    },
    /// A method can't work with this value. The text has the cause and its remedy.
    #[error("{0}")]
    InvalidArgument(String),
    /// `cancel_job` can't promise that it stops this job and no other. The text has the cause and its remedy.
    #[error("can't cancel the job {0}")]
    CancelRefused(String),
    /// The scheduled time is too far in the future.
    #[error("an event can be scheduled at most {years} years ahead; choose an earlier time")]
    TooFarAhead {
        /// The limit.
        years: u32,
    },
    /// An event without a business key was cancelled, rescheduled or passed to `raise_every`.
    #[error(
        "{event_type} has no business key, so it can't be cancelled, rescheduled or repeated; add `key = \"..\"` to its \
         `#[domain_event]`, with a field that has a value"
    )]
    NoBusinessKey {
        /// The event type.
        event_type: &'static str,
    },
    /// The text for a business key can mean several events. Nothing was cancelled.
    #[error(
        "the key of the {event_type} to cancel can mean several events, because a value contains a separator or \
         is percent-encoded; pass the event to `cancel_scheduled_event`"
    )]
    AmbiguousKey {
        /// The event type.
        event_type: &'static str,
    },
    /// The savepoint was already released or rolled back, or belongs to another unit of work.
    #[error("the savepoint was already released or rolled back; create a new one")]
    SavepointClosed,
    /// The schema or the prefix is invalid.
    #[error(transparent)]
    Names(#[from] crate::store::NamesError),
    /// A schema was set on SQLite.
    #[error("SQLite does not support schemas; set a `prefix`, or use a separate database file")]
    NoSchemas,
    /// The declaration of the [`Tenants`](crate::Tenants) is invalid.
    #[error("invalid declaration of tenants: {reason}")]
    #[non_exhaustive]
    InvalidTenants {
        /// The problem and its remedy.
        reason: String,
    },
    /// The database would not keep the rows of [tenants](crate::Tenants) apart. The text has the cause and its remedy.
    #[error("{0}")]
    Isolation(String),
    /// The outbox tables are missing or outdated.
    #[error(
        "the outbox tables are at migration {found}, but this program needs {needed}; \
         run `Outbox::migrate` or the SQL of `Outbox::missing_migrations`, or check the schema and the prefix"
    )]
    NotMigrated {
        /// The migration up to which all are applied; 0 for an empty database.
        found: i64,
        /// The migration that this program needs.
        needed: i64,
    },
    /// The outbox tables are too new for this program.
    #[error(
        "the outbox tables are at migration {found}, which needs a program with migration {needed} or \
         newer; this program has {known}; deploy a newer release"
    )]
    MigrationsTooNew {
        /// The newest applied migration.
        found: i64,
        /// The oldest migration that a program must know to work with these tables.
        needed: i64,
        /// The newest migration of this program.
        known: i64,
    },
    /// The outbox tables have format 1, and can't be upgraded while instances of version 0.1.0 use them.
    #[error(
        "the outbox tables can't be upgraded, because instances of version 0.1.0 hold {leases} lease(s); stop all \
         instances, also those without a lease, which can't be detected, and try again"
    )]
    OldInstances {
        /// The number of leases. That of a crashed instance ends after its duration.
        leases: u64,
    },
    /// The version of the database is not supported.
    #[error("{database} {found} is too old; upgrade it to {oldest} or newer")]
    DatabaseTooOld {
        /// `PostgreSQL` or `SQLite`.
        database: &'static str,
        /// Its version.
        found: String,
        /// The oldest supported version.
        oldest: String,
    },
    /// The server speaks the protocol of PostgreSQL, but is another database.
    #[error(
        "{engine} is not supported: without the sequences, locks and snapshots of PostgreSQL, the relay can skip \
         events; use PostgreSQL"
    )]
    #[non_exhaustive]
    UnsupportedDatabase {
        /// Its name, such as `CockroachDB`.
        engine: &'static str,
    },
    /// The inbox tables belong to the consumers of another service.
    #[error(
        "the service `{service}` can't run consumers on these tables, because they belong to the consumers \
         of the service `{registered}`. Set another `prefix` or `schema` for `{service}` with \
         `Outbox::builder`. If `{registered}` was renamed to `{service}`, keep its consumer group: \
         `ConsumerOptions::group(\"{registered}\")`"
    )]
    OtherService {
        /// The consumer group of this program. Default: the service's name.
        service: String,
        /// The consumer group that is registered in the tables.
        registered: String,
    },
    /// A release that has never started would misread stored data. Running instances and earlier releases are not affected.
    #[error("this release would misread stored data:\n  {}", changes.join("\n  "))]
    #[non_exhaustive]
    ReleaseRefused {
        /// Each change, with its remedies.
        changes: Vec<String>,
    },
    /// `renamed_from` would make two consumers one, or a consumer has a former name of another one.
    #[error(
        "the consumers `{consumer}` and `{other}` would share their keys; `renamed_from` can't merge or split \
         consumers, and a former name can't be used again; remove `renamed_from`, or choose a name that was never used"
    )]
    ConsumerNameInUse {
        /// The consumer of this program.
        consumer: String,
        /// The other consumer.
        other: String,
    },
    /// Debezium's replication slot is missing, or PostgreSQL has invalidated it.
    #[error(
        "the logical replication slot `{slot}` does not exist in this database or was invalidated; \
         start Debezium, with `snapshot.mode=initial` if there are unpublished events"
    )]
    NoReplicationSlot {
        /// The slot's name.
        slot: String,
    },
    /// Retention keeps all events, because some may count as published although they are not.
    #[error("no events are removed: {reason}")]
    DoubtfulPositions {
        /// The problem and its remedy.
        reason: String,
    },
    /// An argument of an operator's query is too small or too large.
    #[error("{parameter} must be between 1 and {max}, got {value}")]
    OutOfRange {
        /// The name of the argument.
        parameter: &'static str,
        /// The invalid value.
        value: u64,
        /// The maximum.
        max: u64,
    },
    /// A [`DatabaseBroker`](crate::broker::DatabaseBroker) can't read an outbox.
    #[error("can't read the outbox of `{service}`: {reason}")]
    #[non_exhaustive]
    UnreadableOutbox {
        /// The service to which the outbox belongs.
        service: String,
        /// The problem and its remedy.
        reason: String,
    },
    /// A consumer with `start` can't get the history.
    #[error("the consumer `{consumer}` can't read the history: {reason}")]
    #[non_exhaustive]
    NoHistory {
        /// The consumer's name.
        consumer: String,
        /// The problem and its remedy.
        reason: String,
    },
    /// The connection leads to a standby, or its transactions are read-only.
    #[error("the database is a standby or read-only; connect to the primary server")]
    ReadOnly,
    /// SQLite's write lock was not available in time.
    #[error(
        "no write transaction could begin within {seconds} s; check for a unit of work that stays open too long"
    )]
    Busy {
        /// The time limit in seconds.
        seconds: u64,
    },
    /// The database returned an error or could not be reached. See also [`taken_key`](Self::taken_key).
    #[error("{}", causes::describe_operation(.operation, .source))]
    Database {
        /// The failed operation, such as "loading an aggregate".
        operation: &'static str,
        /// The error of the database or its client.
        #[source]
        source: sqlx::Error,
    },
}
