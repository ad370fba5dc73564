// The example in this file needs SQLite.
#![cfg_attr(
    any(not(doctest), feature = "sqlx-sqlite"),
    doc = include_str!("../README.md")
)]
//!
//! # Where to start
//!
//! | to | use |
//! |---|---|
//! | publish events | [`macro@aggregate`], [`macro@domain_event`], [`Outbox`] and [`UnitOfWork`] |
//! | run a command | [`Outbox::execute`], or [`Outbox::transact`] for new or several aggregates |
//! | store children and value objects | [`macro@entity`] and [`macro@value_object`] |
//! | answer a repeated request once | [`Outbox::execute_once`] and [`Outbox::transact_once`]; `axum`, with the feature of that name, has extractors |
//! | handle events | [`macro@idempotent_handler`], [`Envelope`] and [`State`] |
//! | skip late events, or wait for missing ones | `sequence` of [`macro@idempotent_handler`], and `sequences` for operators, with the feature of that name |
//! | call a payment provider or another system | [`macro@external_call`], and [`external_calls`] for operators |
//! | run work that may run twice, show its state, or cancel it | [`macro@job`] and [`jobs`] |
//! | coordinate several steps, with timeouts and compensations | [`macro@saga`], and [`mod@saga`] for operators |
//! | raise an event each night, or by another cron expression | `recurring`, with the feature of that name, and [`schedules`] for operators |
//! | serve several tenants | [`Tenants`] |
//! | run the relay and the handlers | [`App`] |
//! | connect a broker | [`broker`] |
//! | report health, readiness and liveness | [`health`] |
//! | see what is stuck, as the `outbox` command does | [`inspect`] |
//! | requeue or discard dead letters | [`dead_letters`] |
//! | republish lost events | [`republish`] |
//! | repair a service after a restore or a failover | [`incidents`] |
//! | write a tool for operators that works on any database | [`operations`] |
//! | delete old rows | [`retention`] |
//! | collect metrics | [`telemetry::metrics`] |
//! | test a service | `testing`, with the feature of that name |
//!
//! The [`prelude`] has the items that most modules of a service need.
//
// ARCHITECTURE.md in the repository follows an event from `save` to a handler in another service, with the file of each
// step, and lists which file to change for what.
#![deny(missing_docs)]
#![cfg_attr(docsrs, feature(doc_cfg))]
// Without a database feature, much code is unused. The crate must still build, so that a library of
// domain types can depend on it and leave the choice of the database to the program.
#![cfg_attr(
    not(any(
        feature = "sqlx-sqlite",
        feature = "sqlx-postgres",
        feature = "sqlx-mysql"
    )),
    allow(dead_code, unused_imports)
)]

#[doc(hidden)]
pub mod __private;
pub mod app;
#[cfg(feature = "axum")]
pub mod axum;
pub mod broker;
mod clock;
mod cooperative;
mod coordination;
mod database_broker;
mod domain;
mod error;
#[cfg(feature = "fault-points")]
pub mod fault;
#[cfg(not(feature = "fault-points"))]
#[allow(unreachable_pub, reason = "the feature makes the module public")]
mod fault;
mod handler;
pub mod health;
pub mod inbox;
pub mod jobs;
mod lock;
mod log_reader;
mod operator;
mod policy;
pub mod prelude;
#[cfg(feature = "recurring")]
pub mod recurring;
pub mod relay;
mod release;
pub mod retention;
pub mod saga;
mod service;
mod store;
mod task;
pub mod telemetry;
#[cfg(feature = "testing")]
pub mod testing;
mod unit_of_work;

pub use app::{App, AppError};
pub use clock::Clock;
pub use domain::{
    Aggregate, AggregateRef, AggregateRoot, ContextError, DecodeError, DomainEvent, EncodeError,
    Envelope, EventSet, ForwardError, InvalidValue, KeyWriter, Message, MessageContext, MessageId,
    Metadata, Raises, Skipped, Tenants,
};
pub use error::{options_error::OptionsError, problem::Problem};
pub use handler::{
    Answer, Call, CallError, Classify, FailureKind, HandlerError, Job, Lookup, State,
};
#[cfg(feature = "reqwest")]
pub use inbox::external_calls::{CallClient, CallResponse};
pub use operator::check::StoredCheck;
#[cfg(feature = "sequences")]
pub use operator::sequences;
pub use operator::{
    dead_letters, external_calls, incidents, inspect, operations, republish, schedules,
};
pub use outbox_macros::{
    aggregate, domain_event, entity, external_call, idempotent_handler, job, saga, value_object,
};
pub use policy::{backoff, retry};
pub use store::commit::storable::UnstorableValue;
pub use store::{
    Backend, CustomPersistence, Error, GeneratedId, Generates, MappingProblem, Migration, Names,
    NamesError, OnceError, Persist, RowLock, Stores, UniqueKey, UsageError, ValueObject,
};
pub use unit_of_work::{
    AggregateReport, ChangeResult, CheckReport, CommandError, EventLimits, EventStatement,
    EventStatementBuilder, IdempotencyKey, IfMatch, Once, OnceRequest, OnceUnitOfWork, Outbox,
    OutboxBuilder, Savepoint, UnitOfWork, is_version_conflict,
};

/// A result whose error is [`Error`] by default.
pub type Result<T, E = Error> = std::result::Result<T, E>;
