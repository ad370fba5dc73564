//! Runs a statement: `statement.bind(value).all(connection)`, or `statement.query().all(connection)` without values.

use std::sync::Arc;

use sqlx::AssertSqlSafe;

use super::row::{FromRow, decode};
use crate::store::{Dialect, Names, Request, Response, Session, SqlResult, Value};

/// An SQL file with the schema and the prefix of an outbox. It contains no user input.
pub(in crate::store) struct Statement {
    text: Arc<str>,
    /// The statements of the file. sqlx runs one at a time.
    parts: Vec<Arc<str>>,
}

impl Statement {
    pub(in crate::store) fn new(names: &Names, quote: char, sql: &str) -> Self {
        Self::rendered(names.render_quoted(quote, sql).into())
    }

    fn rendered(text: Arc<str>) -> Self {
        Self {
            parts: match text.contains(";\n") {
                true => text.split(";\n").map(Arc::from).collect(),
                false => vec![Arc::clone(&text)],
            },
            text,
        }
    }

    /// This statement, with a query in the place of `{rows}`.
    pub(in crate::store) fn around(&self, rows: &Self) -> Self {
        self.around_sql(&rows.text)
    }

    /// The same for a query of the user's tables, whose names are quoted.
    pub(in crate::store) fn around_sql(&self, rows: &str) -> Self {
        Self::rendered(self.text.replace("{rows}", rows).into())
    }

    pub(in crate::store) const fn query(&self) -> Query<'_> {
        Query {
            statement: self,
            values: Vec::new(),
            is_cached: true,
        }
    }

    /// Begins a query with its first value.
    pub(in crate::store) fn bind<'a>(&'a self, value: impl Into<Value<'a>>) -> Query<'a> {
        self.query().bind(value)
    }

    /// The statement for sqlx. The code of a database uses sqlx directly where each message counts.
    #[cfg_attr(
        not(any(feature = "sqlx-sqlite", feature = "sqlx-postgres")),
        allow(dead_code)
    )]
    pub(in crate::store) fn sql(&self) -> AssertSqlSafe<Arc<str>> {
        AssertSqlSafe(Arc::clone(&self.text))
    }

    pub(in crate::store) fn as_str(&self) -> &str {
        &self.text
    }
}

/// A statement with its values.
///
/// If a file has several statements, each gets all values, and the result is that of the last one.
#[must_use]
pub(in crate::store) struct Query<'a> {
    statement: &'a Statement,
    values: Vec<Value<'a>>,
    is_cached: bool,
}

impl<'a> Query<'a> {
    pub(in crate::store) fn bind(mut self, value: impl Into<Value<'a>>) -> Self {
        self.values.push(value.into());
        self
    }

    /// Makes the database plan the statement for these values. On PostgreSQL, that costs one more round trip, or three
    /// outside of a transaction.
    pub(in crate::store) const fn uncached(mut self) -> Self {
        self.is_cached = false;
        self
    }

    /// Ignores the result.
    pub(in crate::store) async fn run(self, connection: &mut dyn Session) -> SqlResult<()> {
        self.send(connection).await.map(drop)
    }

    /// Returns the number of inserted, updated or deleted rows.
    pub(in crate::store) async fn count_changes(
        self,
        connection: &mut dyn Session,
    ) -> SqlResult<u64> {
        Ok(self.send(connection).await?.rows_affected)
    }

    pub(in crate::store) async fn has_rows(self, connection: &mut dyn Session) -> SqlResult<bool> {
        Ok(!self.send(connection).await?.rows.is_empty())
    }

    /// Returns the rows of a database without decoding them.
    pub(in crate::store) async fn rows<DB: Dialect>(
        self,
        connection: &mut DB::Connection,
    ) -> SqlResult<Vec<DB::Row>> {
        Ok(DB::run_query(connection, self.request()).await?.rows)
    }

    pub(in crate::store) async fn all<T: FromRow>(
        self,
        connection: &mut dyn Session,
    ) -> SqlResult<Vec<T>> {
        let rows = self.send(connection).await?.rows;
        rows.iter().map(|row| decode(&**row)).collect()
    }

    pub(in crate::store) async fn optional<T: FromRow>(
        self,
        connection: &mut dyn Session,
    ) -> SqlResult<Option<T>> {
        let rows = self.send(connection).await?.rows;
        rows.first().map(|row| decode(&**row)).transpose()
    }

    /// Fails with `RowNotFound` if there is no row.
    pub(in crate::store) async fn one<T: FromRow>(
        self,
        connection: &mut dyn Session,
    ) -> SqlResult<T> {
        let row = self.optional(connection).await?;
        row.ok_or(sqlx::Error::RowNotFound)
    }

    /// Returns both the rows and the number of changes.
    pub(in crate::store) async fn send(self, connection: &mut dyn Session) -> SqlResult<Response> {
        connection.run(self.request()).await
    }

    fn request(&'a self) -> Request<'a> {
        Request {
            statements: &self.statement.parts,
            values: &self.values,
            is_cached: self.is_cached,
        }
    }
}

/// Defines the methods of `Store` that only run one statement.
///
/// `fn name(a: A, b: B) -> T = statement.all;` is an async method that also takes the connection, and returns a
/// `SqlResult<T>`. It binds its parameters in their order, and ends with the method of [`Query`] that it names.
macro_rules! queries {
    ($(
        $(#[$attribute:meta])*
        $visibility:vis fn $name:ident($($parameter:ident: $type:ty),*) -> $result:ty = $statement:ident.$fetch:ident;
    )*) => {$(
        $(#[$attribute])*
        $visibility async fn $name(
            &self,
            connection: &mut dyn crate::store::Session,
            $($parameter: $type,)*
        ) -> crate::store::SqlResult<$result> {
            self.sql.$statement.query()$(.bind($parameter))*.$fetch(connection).await
        }
    )*};
}
pub(in crate::store) use queries;
