//! Runs a statement: `statement.query().bind(value).all(connection)`.

use std::marker::PhantomData;
use std::sync::Arc;

use sqlx::AssertSqlSafe;

use super::row::{FromRow, decode};
use super::{Dialect, Names, Request, Response, SqlResult, Value};

/// An SQL file with the schema and the prefix of an outbox. It contains no user input.
pub(super) struct Statement<DB> {
    text: Arc<str>,
    /// The statements of the file. sqlx runs one at a time.
    parts: Vec<Arc<str>>,
    database: PhantomData<fn() -> DB>,
}

impl<DB: Dialect> Statement<DB> {
    pub(super) fn new(names: &Names, sql: &str) -> Self {
        Self::rendered(names.render_quoted(DB::QUOTE, sql).into())
    }

    fn rendered(text: Arc<str>) -> Self {
        Self {
            parts: match text.contains(";\n") {
                true => text.split(";\n").map(Arc::from).collect(),
                false => vec![Arc::clone(&text)],
            },
            text,
            database: PhantomData,
        }
    }

    /// This statement, with a query in the place of `{rows}`.
    pub(super) fn around(&self, rows: &Self) -> Self {
        Self::rendered(self.text.replace("{rows}", &rows.text).into())
    }

    pub(super) const fn query(&self) -> Query<'_, DB> {
        Query {
            statement: self,
            values: Vec::new(),
            is_cached: true,
        }
    }

    /// The statement for sqlx. The code of a database uses sqlx directly where each message counts.
    pub(super) fn sql(&self) -> AssertSqlSafe<Arc<str>> {
        AssertSqlSafe(Arc::clone(&self.text))
    }

    pub(super) fn as_str(&self) -> &str {
        &self.text
    }
}

/// A statement with its values.
///
/// If a file has several statements, each gets all values, and the result is that of the last one.
#[must_use]
pub(super) struct Query<'a, DB> {
    statement: &'a Statement<DB>,
    values: Vec<Value<'a>>,
    is_cached: bool,
}

impl<'a, DB: Dialect> Query<'a, DB> {
    pub(super) fn bind(mut self, value: impl Into<Value<'a>>) -> Self {
        self.values.push(value.into());
        self
    }

    /// Makes the database plan the statement for these values.
    pub(super) const fn uncached(mut self) -> Self {
        self.is_cached = false;
        self
    }

    /// Ignores the result.
    pub(super) async fn run(self, connection: &mut DB::Connection) -> SqlResult<()> {
        self.send(connection).await.map(drop)
    }

    /// Returns the number of inserted, updated or deleted rows.
    pub(super) async fn count_changes(self, connection: &mut DB::Connection) -> SqlResult<u64> {
        Ok(self.send(connection).await?.rows_affected)
    }

    /// Returns the rows without decoding them.
    pub(super) async fn rows(self, connection: &mut DB::Connection) -> SqlResult<Vec<DB::Row>> {
        Ok(self.send(connection).await?.rows)
    }

    pub(super) async fn all<T: FromRow>(
        self,
        connection: &mut DB::Connection,
    ) -> SqlResult<Vec<T>> {
        let rows = self.rows(connection).await?;
        rows.iter().map(|row| decode(row)).collect()
    }

    pub(super) async fn optional<T: FromRow>(
        self,
        connection: &mut DB::Connection,
    ) -> SqlResult<Option<T>> {
        let rows = self.rows(connection).await?;
        rows.first().map(|row| decode(row)).transpose()
    }

    /// Fails with `RowNotFound` if there is no row.
    pub(super) async fn one<T: FromRow>(self, connection: &mut DB::Connection) -> SqlResult<T> {
        let row = self.optional(connection).await?;
        row.ok_or(sqlx::Error::RowNotFound)
    }

    async fn send(self, connection: &mut DB::Connection) -> SqlResult<Response<DB>> {
        let mut response = Response::empty();
        for sql in &self.statement.parts {
            let request = Request {
                sql,
                values: &self.values,
                is_cached: self.is_cached,
            };
            response = DB::run_query(connection, request).await?;
        }
        Ok(response)
    }
}
