//! Hides the type of the database from the relay, the inbox, retention and operators, so that they are compiled once.
#![allow(missing_docs, reason = "a method forwards to the one of its name")]

use std::any::Any;
use std::ops::Deref;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use futures_util::future::BoxFuture;
use sqlx::{ConnectOptions, Connection, Pool};
use uuid::Uuid;

use crate::domain::Shard;
use crate::store::upkeep::releases::{NamedColumn, named_columns};
use crate::store::{
    Anchor, Applied, Backend, Begin, Capabilities, Dialect, DueEvent, DueLane, DueRequest, Error,
    FailedRetry, FindingRow, JournalEntry, KeyPage, KeyRange, LaneRequest, LeaseRequest, LogRead,
    LogRequest, MessageToPark, Migration, MovedEvents, Names, NewStep, NoteRow, OperatorAction,
    ParkResult, PooledSession, RemovalRequest, RemovalResult, Renewal, Replication, Reservation,
    ReserveResult, ServerState, Session, ShardLease, ShardSet, Signals, SqlResult, Store,
    TakeResult, TakenMessage, TypedStore, Writers, created_objects, missing_migrations,
};

/// The pool and the store of an outbox. It is the only [`Driver`].
pub struct TypedDriver<DB: Dialect> {
    pub(crate) pool: Pool<DB>,
    pub(crate) store: TypedStore<DB>,
}

impl<DB: Dialect> Deref for TypedDriver<DB> {
    type Target = Store;

    fn deref(&self) -> &Store {
        &self.store
    }
}

/// A [`Store`] with its pool, and with the steps that differ between databases.
#[async_trait]
pub trait Driver: Steps + Deref<Target = Store> + Send + Sync {
    fn database_name(&self) -> &'static str;
    fn address(&self) -> String;
    fn capabilities(&self) -> Capabilities;
    fn begin_statement(&self, kind: Begin) -> &'static str;
    fn created_objects(&self) -> Vec<String>;
    fn named_columns(&self) -> Vec<NamedColumn>;
    /// The driver for other tables in the same pool.
    fn with_names(&self, names: &Names) -> Arc<dyn Driver>;
    #[cfg(feature = "sqlx-postgres-wal")]
    fn wal(&self) -> Option<Box<dyn crate::store::WalStore>>;

    fn max_connections(&self) -> u32;
    /// Whether the pool has an idle connection, or can open another one.
    fn has_free_connection(&self) -> bool;
    fn is_closed(&self) -> bool;
    fn close_idle(&self);
    async fn acquire(&self) -> SqlResult<Box<dyn PooledSession>>;
    /// Opens a connection with the pool's options and hooks, which does not count for its size.
    async fn acquire_apart(&self) -> SqlResult<Box<dyn PooledSession>>;
    /// Opens a connection outside of the pool.
    async fn connect(&self) -> SqlResult<Box<dyn Session>>;
    async fn close(&self, connection: Box<dyn Session>);

    async fn listen(&self, signals: &Signals) -> sqlx::Error;
    async fn end_process(&self, process: i32) -> SqlResult<()>;
    async fn keeps_prepared_statements(&self) -> Result<bool, Error>;
    async fn check_version(&self) -> Result<(), Error>;
    async fn migrate(&self) -> Result<(), Error>;
    /// Checks the migrations, and does the part of an upgrade from format 1 that SQL can't do. Returns whether the
    /// tables had that format.
    async fn complete_upgrade(&self) -> Result<bool, Error>;
    async fn read_applied(&self) -> Result<Applied, Error>;
    async fn missing_migrations(&self) -> Result<Vec<Migration>, Error>;
    async fn check_migrations(&self) -> Result<(), Error>;
    async fn check_other_service(&self) -> Result<(), Error>;
}

#[async_trait]
impl<DB: Backend<Connection: Sync>> Driver for TypedDriver<DB> {
    fn database_name(&self) -> &'static str {
        DB::NAME
    }

    fn address(&self) -> String {
        DB::address(&self.pool)
    }

    fn capabilities(&self) -> Capabilities {
        DB::CAPABILITIES
    }

    fn begin_statement(&self, kind: Begin) -> &'static str {
        match kind {
            Begin::Work => DB::BEGIN,
            Begin::Commit => DB::BEGIN_COMMIT,
            Begin::Own => DB::BEGIN_OWN,
            Begin::WithLockTimeout => DB::BEGIN_WITH_LOCK_TIMEOUT,
        }
    }

    fn created_objects(&self) -> Vec<String> {
        created_objects::<DB>(&self.names)
    }

    fn named_columns(&self) -> Vec<NamedColumn> {
        named_columns::<DB>()
    }

    fn with_names(&self, names: &Names) -> Arc<dyn Driver> {
        let pool = self.pool.clone();
        let store = DB::new_store(names);
        DB::erase_driver(Arc::new(Self { pool, store }))
    }

    #[cfg(feature = "sqlx-postgres-wal")]
    fn wal(&self) -> Option<Box<dyn crate::store::WalStore>> {
        DB::wal(&self.pool)
    }

    fn max_connections(&self) -> u32 {
        self.pool.options().get_max_connections()
    }

    fn has_free_connection(&self) -> bool {
        self.pool.num_idle() > 0 || self.pool.size() < self.max_connections()
    }

    fn is_closed(&self) -> bool {
        self.pool.is_closed()
    }

    fn close_idle(&self) {
        for _ in 0..self.pool.num_idle() {
            drop(self.pool.try_acquire().map(|idle| idle.detach()));
        }
    }

    async fn acquire(&self) -> SqlResult<Box<dyn PooledSession>> {
        Ok(DB::erase_connection(self.pool.acquire().await?))
    }

    async fn acquire_apart(&self) -> SqlResult<Box<dyn PooledSession>> {
        let options = self.pool.options().clone().min_connections(0);
        let pool = options.connect_lazy_with((*self.pool.connect_options()).clone());
        let mut connection = pool.acquire().await?;
        connection.close_on_drop();
        Ok(DB::erase_connection(connection))
    }

    async fn connect(&self) -> SqlResult<Box<dyn Session>> {
        Ok(Box::new(self.pool.connect_options().connect().await?))
    }

    async fn close(&self, connection: Box<dyn Session>) {
        if let Ok(connection) = (connection as Box<dyn Any + Send>).downcast::<DB::Connection>() {
            // After an error, it is closed too.
            let _ = connection.close().await;
        }
    }

    async fn listen(&self, signals: &Signals) -> sqlx::Error {
        DB::listen(&self.pool, &self.names, signals).await
    }

    async fn end_process(&self, process: i32) -> SqlResult<()> {
        DB::end_process(&self.pool, process).await
    }

    async fn keeps_prepared_statements(&self) -> Result<bool, Error> {
        DB::keeps_prepared_statements(&self.pool).await
    }

    async fn check_version(&self) -> Result<(), Error> {
        DB::check_version(&self.pool).await
    }

    async fn migrate(&self) -> Result<(), Error> {
        self.store.migrate(&self.pool).await?;
        self.complete_upgrade().await.map(drop)
    }

    async fn complete_upgrade(&self) -> Result<bool, Error> {
        let was_format_1 = self
            .store
            .check_migrations(&self.pool)
            .await?
            .was_format_1();
        let store = &self.store;
        store.complete_upgrade(&self.pool, was_format_1).await?;
        Ok(was_format_1)
    }

    async fn read_applied(&self) -> Result<Applied, Error> {
        self.store.read_applied(&self.pool).await
    }

    async fn missing_migrations(&self) -> Result<Vec<Migration>, Error> {
        let applied = self.read_applied().await?.for_migrating()?;
        Ok(missing_migrations::<DB>(&self.names, &applied))
    }

    async fn check_migrations(&self) -> Result<(), Error> {
        self.store.check_migrations(&self.pool).await.map(drop)
    }

    async fn check_other_service(&self) -> Result<(), Error> {
        self.store.check_other_service(&self.pool).await
    }
}

/// Declares and implements [`Steps`]. Each step takes a connection before its arguments. Without `=`, it calls the
/// database's function of its name with the connection and the store.
macro_rules! steps {
    (|$connection:ident, $store:ident| $(fn $name:ident($($argument:ident: $type:ty),*) -> $result:ty $(= $call:expr)?;)*) => {
        /// The operations on a connection that each database implements itself.
        pub trait Steps {
            $(fn $name<'a>(&'a self, connection: &'a mut dyn Session, $($argument: $type),*) -> BoxFuture<'a, $result>;)*
        }

        impl<DB: Backend> Steps for TypedDriver<DB> {
            $(fn $name<'a>(&'a self, connection: &'a mut dyn Session, $($argument: $type),*) -> BoxFuture<'a, $result> {
                Box::pin(async move {
                    #[allow(unused_variables, reason = "some steps need no store")]
                    let ($connection, $store) = (connection.typed::<DB>()?, &self.store);
                    steps!(@first $($call,)? DB::$name($connection, $store, $($argument),*)).await
                })
            })*
        }
    };
    (@first $first:expr $(, $other:expr)?) => { $first };
}

steps! { |connection, store|
    fn ping() -> SqlResult<()> = DB::ping_cancel_safely(connection);
    fn server_state() -> SqlResult<ServerState> = DB::server_state(connection);
    fn commit_and_begin(checked: bool) -> SqlResult<bool> = DB::commit_and_begin(connection, checked);
    fn notify(signals: &'a str) -> SqlResult<()> = DB::notify(connection, &store.names, signals);
    fn renew_lease(request: LeaseRequest<'a>) -> SqlResult<Option<Renewal>>;

    fn read_log(request: &'a LogRequest<'a>) -> SqlResult<LogRead>;
    fn writers_in_flight(gaps: &'a [(i64, i64)]) -> SqlResult<Writers>;
    fn advance(
        instance: Uuid, shards: &'a [ShardLease], journal: Option<JournalEntry>, anchor: Anchor, furthest: (i16, i64)
    ) -> SqlResult<ShardSet>;
    fn replication(slot: &'a str) -> Result<Option<Replication>, Error> = DB::replication(connection, &store.names, slot);
    fn unsafe_settings() -> SqlResult<Vec<FindingRow>>;
    fn probe_privileges() -> SqlResult<Option<FindingRow>>;
    fn timeline() -> SqlResult<String> = DB::timeline(connection);
    fn lock_log() -> SqlResult<()>;
    fn backfill(after: i64) -> SqlResult<()>;
    fn cancel_scheduled(event_type: &'a str, keys: &'a [String]) -> SqlResult<bool>;
    fn move_due(most: i64) -> SqlResult<MovedEvents>;
    fn remove_finished(request: &'a RemovalRequest) -> SqlResult<RemovalResult>;
    fn remove_keys(range: KeyRange<'a>) -> SqlResult<KeyPage>;

    fn reserve_key(reservation: Reservation<'a>) -> Result<ReserveResult, Error>;
    fn reserve_keys(reservations: &'a [Reservation<'a>]) -> Result<Vec<ReserveResult>, Error>;
    fn are_new(reservations: &'a [Reservation<'a>]) -> SqlResult<Vec<bool>>;
    fn limit_lock_waits(limit: Duration) -> SqlResult<bool> = DB::limit_lock_waits(connection, limit);
    fn undo_reservation(reservation: Reservation<'a>, taken: Option<(&'a str, &'a TakenMessage)>) -> SqlResult<bool>;

    fn lock_shards(instance: Uuid, shards: &'a [ShardLease], anchor: Anchor) -> SqlResult<Vec<(Shard, i64)>>;
    fn due_events(request: DueRequest) -> SqlResult<Vec<DueEvent>>;
    fn park_message(message: MessageToPark<'a>) -> SqlResult<ParkResult>;
    fn park_messages(all: &'a [MessageToPark<'a>]) -> SqlResult<Vec<ParkResult>>;
    fn due_lanes(request: LaneRequest<'a>) -> SqlResult<Vec<DueLane>>;
    fn take_message(consumer: &'a str, lane: &'a str) -> SqlResult<TakeResult>;
    fn step_new_calls(steps: &'a [NewStep]) -> SqlResult<Vec<(i64, i64, bool)>>;
    fn record_failed_retries(failed: &'a [&'a FailedRetry]) -> SqlResult<usize>;
    fn wait_for_program(consumer: &'a str, lane: &'a str) -> SqlResult<()>
        = store.wait_for_program(connection, consumer, lane);
    fn remove_empty_lanes(consumer: &'a str, lanes: &'a [&'a str]) -> SqlResult<Vec<String>>
        = store.remove_empty_lanes(connection, consumer, lanes);
    fn parked_behind(ids: &'a [i64], most: i64) -> SqlResult<Vec<(i64, i64)>>;
    fn lock_parked(ids: &'a [i64]) -> SqlResult<Vec<i64>>;
    fn change_parked(action: OperatorAction, ids: &'a [i64], note: NoteRow<'a>) -> SqlResult<u64>;
}
