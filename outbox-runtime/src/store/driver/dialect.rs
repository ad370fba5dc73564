//! What a database adds to the operations that are written once.

use std::ops::Deref;
use std::sync::Arc;

use futures_util::TryStreamExt;
use futures_util::stream::BoxStream;
use sqlx::database::HasStatementCache;
use sqlx::error::{BoxDynError, DatabaseError};
use sqlx::query::Query;
use sqlx::{AssertSqlSafe, Database, Either, IntoArguments};

use super::statement::Statements;
use crate::store::mapping::KnownFacts;
use crate::store::{Driver, ErrorClass, Names, Row, SqlResult, TypedDriver, Value};

/// The tables of one outbox. Its methods are the operations that are the same on each database.
///
/// An operation can run several statements. The caller provides a transaction if they must be atomic.
pub struct Store {
    pub(crate) names: Names,
    pub(in crate::store) sql: Statements,
    pub(crate) facts: KnownFacts,
    /// The statements that let a role read this outbox. Empty for a database without roles.
    pub(crate) reader_grants: String,
}

impl Store {
    pub(in crate::store) fn new(names: &Names, sql: Statements) -> Self {
        Self {
            names: names.clone(),
            sql,
            facts: KnownFacts::default(),
            reader_grants: String::new(),
        }
    }
}

/// A store with what only its database has.
pub struct TypedStore<DB: Dialect> {
    pub(in crate::store) untyped: Store,
    pub(in crate::store) own: DB::Own,
}

impl<DB: Dialect> Deref for TypedStore<DB> {
    type Target = Store;

    fn deref(&self) -> &Store {
        &self.untyped
    }
}

/// What a database can do. Code outside of its folder asks for these, and never for its name.
#[derive(Debug, Clone, Copy)]
pub struct Capabilities {
    /// Only one transaction can write at a time, so rows need no locks. An outbox queues its writers, so that they don't
    /// time out on the lock of the database.
    pub(crate) has_single_writer: bool,
    /// Each statement is a round trip, and a connection can die or lead to a standby.
    pub(crate) has_server: bool,
    /// Each operation of the runtime is atomic without a transaction.
    pub(crate) has_atomic_operations: bool,
    /// A migration is one transaction, with which its lock ends.
    pub(crate) has_atomic_migrations: bool,
    /// DDL commits the open transaction, and a deadlock ends it. The connection then continues in a new one.
    pub(crate) commits_implicitly: bool,
    /// Ids can be taken without a write transaction.
    pub(crate) has_sequences: bool,
    pub(crate) has_schemas: bool,
    /// A transaction can have settings of its own, such as a tenant.
    pub(crate) has_settings: bool,
    /// A process can wake others.
    pub(crate) has_notifications: bool,
    /// A missing id of the outbox never appears later.
    pub(crate) commits_in_id_order: bool,
    /// A write through a view returns the number of changed rows.
    pub(crate) counts_changes_in_views: bool,
}

/// Converts values and errors, and runs a statement. `Row` converts the results.
pub trait Dialect: Database<Row: Row> {
    /// The statements and caches that only this database has.
    type Own: Send + Sync + 'static;

    /// The character around a quoted name.
    const QUOTE: char;

    /// What the database can do.
    const CAPABILITIES: Capabilities;

    /// Returns its argument. In a generic or inlined function, each program would compile the driver again.
    fn erase_driver(driver: Arc<TypedDriver<Self>>) -> Arc<dyn Driver>;

    /// Quotes a name.
    fn quote_name(name: &str) -> String {
        let quote = Self::QUOTE.to_string();
        format!("{quote}{}{quote}", name.replace(&quote, &quote.repeat(2)))
    }

    /// Creates the store of an outbox.
    fn new_store(names: &Names) -> TypedStore<Self>;

    /// Adds a value to the arguments of a statement.
    ///
    /// # Errors
    /// The error of sqlx.
    fn add_value(arguments: &mut Self::Arguments, value: &Value<'_>) -> Result<(), BoxDynError>;

    /// Runs the statements of a file. Unless the dialect has other rules, the result is that of the last one.
    fn run_query(
        connection: &mut Self::Connection,
        request: Request<'_>,
    ) -> impl Future<Output = SqlResult<Response<Self::Row>>> + Send;

    /// Classifies an error. `None` if it comes from another driver.
    fn classify_error(error: &(dyn DatabaseError + 'static)) -> Option<ErrorClass>;
}

/// The statements of a file, with the values that each of them gets.
#[derive(Clone, Copy)]
pub struct Request<'a> {
    pub(in crate::store) statements: &'a [Arc<str>],
    pub(in crate::store) values: &'a [Value<'a>],
    /// Whether the connection keeps the prepared statement.
    pub(in crate::store) is_cached: bool,
}

impl Request<'_> {
    /// The query for a database whose placeholders have numbers.
    #[cfg_attr(
        not(any(feature = "sqlx-sqlite", feature = "sqlx-postgres")),
        allow(dead_code)
    )]
    pub(in crate::store) fn numbered<DB>(
        self,
        sql: &Arc<str>,
    ) -> SqlResult<Query<'static, DB, DB::Arguments>>
    where
        DB: Dialect + HasStatementCache,
        DB::Arguments: IntoArguments<DB>,
    {
        let mut arguments = DB::Arguments::default();
        for value in self.values {
            DB::add_value(&mut arguments, value).map_err(sqlx::Error::Encode)?;
        }
        let sql = AssertSqlSafe(Arc::clone(sql));
        Ok(sqlx::query_with(sql, arguments).persistent(self.is_cached))
    }
}

/// The result of one statement.
pub struct Response<R = Box<dyn Row + Send>> {
    pub(in crate::store) rows: Vec<R>,
    pub(in crate::store) rows_affected: u64,
}

impl<R> Response<R> {
    pub(in crate::store) const fn empty() -> Self {
        Self {
            rows: Vec::new(),
            rows_affected: 0,
        }
    }

    /// Collects the results of sqlx's `fetch_many`.
    pub(in crate::store) async fn collect<D>(
        mut results: BoxStream<'_, SqlResult<Either<D, R>>>,
        rows_affected: fn(&D) -> u64,
    ) -> SqlResult<Self> {
        let mut response = Self::empty();
        while let Some(result) = results.try_next().await? {
            match result {
                Either::Left(done) => response.rows_affected += rows_affected(&done),
                Either::Right(row) => response.rows.push(row),
            }
        }
        Ok(response)
    }
}
