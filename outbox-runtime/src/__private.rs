//! Items for generated code. Not public API: they can change in any release.

mod column_types;
mod columns;
mod conversions;
mod databases;
mod decode;
#[cfg(feature = "event-versions")]
pub mod facts;
mod failure;
mod fields;
mod key;
mod key_offset;
mod map_key;
mod root_traits;
mod rule;
mod saga;
mod saga_checks;
mod sequence;
mod signature;
mod stored_as;
mod transaction_end;

/// The parts of the database port that our tests call directly.
pub mod store {
    pub use crate::store::{
        Dialect, FailedRetry, FailureCode, InboxStore, LaneRequest, LogContent, LogRead,
        LogRequest, MessageToPark, ParkResult, ParkedFailure, ParkingStore, RelayStore,
        Reservation, ReserveResult, Role, ShardSet, TakeResult,
    };
}

pub use std::borrow::{Cow, ToOwned};
pub use std::boxed::Box;
pub use std::string::String;
pub use std::sync::LazyLock;
pub use std::vec::Vec;

pub use futures_util::future::BoxFuture;
pub use inventory;
#[cfg(feature = "schemars")]
pub use schemars;
pub use serde;
// The path of the added derives. If an attribute misses a derive above it, rustc's error shows this path.
pub use serde as on_conflict_remove_your_derive_of;
pub use sqlx;

pub use crate::app::checks::unreachable::{EventsInVariants, StandaloneEvent, TransparentEnum};
pub use crate::app::checks::unused::{DeclaredCall, DeclaredSaga};
pub use crate::domain::{
    Aggregate, AggregateRoot, AnyEvent, CopyComparison, DecodeError, DomainEvent, Envelope,
    EventSet, InvalidValue, KeyError, KeyWriter, KeyedEvent, Message, Metadata, Raises, shard_of,
    write_composite_id,
};
#[cfg(feature = "event-versions")]
pub use crate::domain::{Describe, EventVersion, SchemaOf};
pub use crate::handler::{
    AggregateRegistration, BatchCall, BatchEntry, Call, CallError, CallRegistration, EmptyHandler,
    EventDecoder, EventRegistration, FailureEntry, FailureFunction, HandlerCall, HandlerEntry,
    HandlerError, HandlerRegistration, KeyTemplate, Lookup, OnUnknown, Per, QueueRule,
    RaisedEvents, Request, RequestError, RequestResult, Start, State, StateRequirement, States,
};
pub use crate::policy::retry::RetryRule;
pub use crate::saga::SagaContext;
pub use crate::saga::definition::{
    Next, RaisedBySaga, Saga, SagaRaises, SagaRegistration, SagaState, Timeout, TimeoutMethod,
    id_text, read_state,
};
pub use crate::saga::methods::EventMethods;
pub use crate::store::trace::{LAST, Trace, trace};
pub use crate::store::{
    AggregateRows, AsRow, Backend, Change, Child, ChildRow, ChildTable, Children, Collection,
    ColumnNames, ColumnRole, ColumnTypes, CompositeId, CustomAggregate, CustomPersistence,
    EnumLabels, EnumNumbers, GeneratedId, IdPart, IdSource, Nodes, Output, Persist, RowLock, Table,
    TableMapping, UniqueKey, ValueObject, ValueObjectRow, Values, Variants, add_nodes, load_mapped,
    renamed,
};
pub use crate::store::{KeyIn, MapKey};
pub use crate::unit_of_work::UnitOfWork;
pub use sqlx::error::BoxDynError;

pub use self::column_types::{NotStorable, Storable, TypesOn};
pub use self::columns::{
    AsColumn, ColumnValue, Columns, ConvertedType, JsonValue, add_embedded, add_json, add_value,
    check_column, encode_stored, has_child_rows, key_values, unknown_discriminant, unknown_label,
};
pub use self::databases::{MaybeMySql, MaybePostgres, MaybeSqlite};
pub use self::decode::{RaisedBy, UpcastFrom, has_name, open, open_all, upcast};
pub use self::failure::{
    HandlerFailure, KindKnown, KindOf, KindUnknown, WrapsError, WrapsNothing, failed, job_failed,
};
pub use self::fields::{
    Checked, ColumnField, Field, Probe, ProbeDefaults, STORABLE, is_children, is_json, problem,
    refuse, stored_on,
};
pub use self::key::{
    KeyField, KeyPart, KeyValue, MaybePart, PresentKeyValue, PresentPart, key_with_values,
    write_key,
};
pub use self::key_offset::{
    IdParts, KeyType, KeyTypeDefaults, WithoutOffset, Wrapper, is_with_offset,
};
pub use self::map_key::{KeyFacts, KeyProbe, KeyProbeDefaults};
pub use self::rule::{CheckResult, Rule, broken_rule};
pub use self::saga::{saga_handler, saga_timeouts};
pub use self::saga_checks::{
    AddFieldOrCorrelateAttribute, CorrelationField, DeclaredEvent, MethodsOf, NotAnEvent,
    WithoutMethods, share_an_event, upcast_state,
};
pub use self::sequence::*;
pub use self::signature::{
    BareEvent, BatchElement, CallOutput, CheckedType, CorrelatedByField, EventArgument,
    HandlerOutput, JobOutput, QueuedByField, StateArgument, StateValue, UnitOfWorkArgument,
    has_stores_bound,
};
pub use self::stored_as::StoredAs;
pub use self::transaction_end::TransactionEnd;
pub use crate::__handler_entries as handler_entries;
pub use crate::__has_offset as has_offset;
pub use crate::__with_mysql as with_mysql;
pub use crate::handler::{AnswerCodec, CallFor, DeclaredJob, Returns, StorableAnswer};
pub use crate::store::Stores;
pub use outbox_macros::{__id_without_duplicates, add_external_call_to_this_function};

/// Whether an outbox of this process has tenants. `outbox-personal-data` calls it, because its keys know no outbox.
pub fn has_tenants() -> bool {
    crate::domain::Tenants::is_any_declared()
}

/// Compares two strings at compile time.
pub const fn str_eq(a: &str, b: &str) -> bool {
    let (a, b) = (a.as_bytes(), b.as_bytes());
    if a.len() != b.len() {
        return false;
    }
    let mut n = 0;
    #[allow(clippy::indexing_slicing)] // `get` is not const; `n` is below both lengths
    while n < a.len() {
        if a[n] != b[n] {
            return false;
        }
        n += 1;
    }
    true
}

/// Loads aggregates with [`CustomPersistence`], one after another.
pub fn load_custom<'a, DB: Backend, A: CustomPersistence<DB>>(
    connection: &'a mut DB::Connection,
    ids: &'a [A::Id],
    lock: RowLock,
) -> BoxFuture<'a, Result<Vec<A>, sqlx::Error>> {
    Box::pin(async move {
        let mut found = Vec::with_capacity(ids.len());
        for id in ids {
            found.extend(A::load(connection, id, lock).await?);
        }
        Ok(found)
    })
}

/// Writes an aggregate with [`CustomPersistence`].
pub fn write_custom<'a, DB: Backend, A: CustomPersistence<DB>>(
    aggregate: &'a A,
    change: Change,
    expected_version: i64,
    connection: &'a mut DB::Connection,
) -> BoxFuture<'a, Result<bool, sqlx::Error>> {
    match change {
        Change::Insert => aggregate.insert(connection),
        Change::Update => aggregate.update(expected_version, connection),
        Change::Delete => aggregate.delete(expected_version, connection),
    }
}
