//! What a database adds to the operations that are written once.

use std::future::Future;
use std::sync::Arc;

use futures_util::TryStreamExt;
use futures_util::stream::BoxStream;
use sqlx::database::HasStatementCache;
use sqlx::error::{BoxDynError, DatabaseError};
use sqlx::query::Query;
use sqlx::{AssertSqlSafe, Database, Either, IntoArguments};

use super::mapping::KnownFacts;
use super::statement::Statements;
use super::{ErrorClass, Names, Row, SqlResult, Value};

/// The tables of one outbox. Its methods are the operations that are the same on each database.
///
/// An operation can run several statements. The caller provides a transaction if they must be atomic.
pub struct Store<DB: Dialect> {
    pub(super) names: Names,
    pub(super) sql: Statements<DB>,
    pub(crate) facts: KnownFacts,
    pub(super) own: DB::Own,
}

/// Converts values and errors, and runs a statement. [`Row`] converts the results.
pub trait Dialect: Database<Row: Row> {
    /// The statements and caches that only this database has.
    type Own: Send + Sync + 'static;

    /// The character around a quoted name.
    const QUOTE: char;

    /// Quotes a name.
    fn quote_name(name: &str) -> String {
        let quote = Self::QUOTE.to_string();
        format!("{quote}{}{quote}", name.replace(&quote, &quote.repeat(2)))
    }

    /// Creates the store of an outbox.
    fn new_store(names: &Names) -> Store<Self>;

    /// Adds a value to the arguments of a statement.
    ///
    /// # Errors
    /// The error of sqlx.
    fn add_value(arguments: &mut Self::Arguments, value: &Value<'_>) -> Result<(), BoxDynError>;

    /// Runs one statement. A database whose placeholders have no numbers maps them to the values here.
    fn run_query(
        connection: &mut Self::Connection,
        request: Request<'_>,
    ) -> impl Future<Output = SqlResult<Response<Self>>> + Send;

    /// Classifies an error. `None` if it comes from another driver.
    fn classify_error(error: &(dyn DatabaseError + 'static)) -> Option<ErrorClass>;
}

/// One statement with its values.
#[derive(Clone, Copy)]
pub struct Request<'a> {
    pub(super) sql: &'a Arc<str>,
    pub(super) values: &'a [Value<'a>],
    /// Whether the connection keeps the prepared statement.
    pub(super) is_cached: bool,
}

impl Request<'_> {
    /// The query for a database whose placeholders have numbers.
    pub(super) fn numbered<DB>(self) -> SqlResult<Query<'static, DB, DB::Arguments>>
    where
        DB: Dialect + HasStatementCache,
        DB::Arguments: IntoArguments<DB>,
    {
        let mut arguments = DB::Arguments::default();
        for value in self.values {
            DB::add_value(&mut arguments, value).map_err(sqlx::Error::Encode)?;
        }
        let sql = AssertSqlSafe(Arc::clone(self.sql));
        Ok(sqlx::query_with(sql, arguments).persistent(self.is_cached))
    }
}

/// The result of one statement.
pub struct Response<DB: Database> {
    pub(super) rows: Vec<DB::Row>,
    pub(super) rows_affected: u64,
}

impl<DB: Database> Response<DB> {
    pub(super) const fn empty() -> Self {
        Self {
            rows: Vec::new(),
            rows_affected: 0,
        }
    }

    /// Collects the results of sqlx's `fetch_many`.
    pub(super) async fn collect(
        mut results: BoxStream<'_, SqlResult<Either<DB::QueryResult, DB::Row>>>,
        rows_affected: fn(&DB::QueryResult) -> u64,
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
