//! Runs the statements of an SQL file. One that uses `?found` is skipped if the last query has found no rows.
//!
//! A comment before a statement can have these marks:
//!
//! | mark | meaning |
//! |---|---|
//! | `@result` | its rows and changes are part of the result. Without this mark in the file, those of the last one are |
//! | `@required` | unless it finds or changes a row, the file ends with an empty result |
//! | `@try` | a duplicate key, or a lock with `NOWAIT`, means that it has no rows |
//! | `@each` | it runs for each row of `?found`. MariaDB has no `LATERAL` |
//! | `@primary` | it fails on a read-only server |

use std::slice;

use sqlx::mysql::{MySql, MySqlArguments, MySqlConnection, MySqlQueryResult, MySqlRow};
use sqlx::query::Query;
use sqlx::{AssertSqlSafe, Executor};

use super::dialect::{DUPLICATE_KEY, LOCK_NOWAIT, LOCK_TIMEOUT, error_number};
use super::placeholders::{Bound, code_lines};
use super::restore::refuse_read_only;
use crate::store::{Request, Response, SqlResult, TransactionStore};

pub(super) async fn run(
    connection: &mut MySqlConnection,
    request: Request<'_>,
) -> SqlResult<Response<MySqlRow>> {
    let has_result = request
        .statements
        .iter()
        .any(|sql| has_mark(sql, "@result"));
    let mut result = Response::empty();
    let (mut found, mut is_found_result) = (Vec::new(), false);
    for (sql, number) in request.statements.iter().zip(1..) {
        let response = run_one(connection, request, sql, &found).await?;
        if has_mark(sql, "@required") && response.rows.is_empty() && response.rows_affected == 0 {
            return Ok(Response::empty());
        }
        let is_result = match has_result {
            true => has_mark(sql, "@result"),
            false => number == request.statements.len(),
        };
        if is_query(sql) {
            if is_found_result {
                result.rows.append(&mut found);
            }
            (found, is_found_result) = (response.rows, is_result);
        } else if is_result {
            result.rows_affected += response.rows_affected;
        }
    }
    if is_found_result {
        result.rows.append(&mut found);
    }
    Ok(result)
}

async fn run_one(
    connection: &mut MySqlConnection,
    request: Request<'_>,
    sql: &str,
    found: &[MySqlRow],
) -> SqlResult<Response<MySqlRow>> {
    if has_mark(sql, "@primary") {
        let server = MySql::server_state(connection).await?;
        refuse_read_only(connection, server.is_read_only).await?;
    }
    let runs = match has_mark(sql, "@each") {
        true => found.iter().map(slice::from_ref).collect(),
        false if found.is_empty() && sql.contains("?found") => Vec::new(),
        false => vec![found],
    };
    let mut all = Response::empty();
    for found in runs {
        let mut bound = Bound::new(sql, request.values, found)?;
        bound.is_unique |= !request.is_cached;
        match Response::collect(
            connection.fetch_many(bound.query()),
            MySqlQueryResult::rows_affected,
        )
        .await
        {
            Ok(one) => {
                all.rows.extend(one.rows);
                all.rows_affected += one.rows_affected;
            }
            Err(error) if has_mark(sql, "@try") && is_taken(&error, sql) => {}
            Err(error) => return Err(error),
        }
    }
    Ok(all)
}

impl Bound {
    pub(super) fn query(self) -> Query<'static, MySql, MySqlArguments> {
        sqlx::query_with(AssertSqlSafe(self.sql), self.arguments).persistent(!self.is_unique)
    }
}

fn has_mark(sql: &str, mark: &str) -> bool {
    let mut comments = sql
        .trim_start()
        .lines()
        .take_while(|line| line.starts_with("--"));
    comments.any(|line| line.starts_with("-- @") && line.contains(mark))
}

fn is_query(sql: &str) -> bool {
    let first = code_lines(sql).next().unwrap_or_default();
    ["SELECT", "WITH", "("]
        .iter()
        .any(|start| first.starts_with(start))
}

fn is_taken(error: &sqlx::Error, sql: &str) -> bool {
    match error_number(error) {
        Some(DUPLICATE_KEY) => true,
        Some(LOCK_NOWAIT | LOCK_TIMEOUT) => sql.trim_end().ends_with("NOWAIT"),
        _ => false,
    }
}
