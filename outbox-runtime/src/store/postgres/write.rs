//! Writes a commit, usually with one statement.
//!
//! It is a transaction of several statements if:
//!
//! - it has more than 200 aggregates
//! - a child moves to the `position` of another one, and a unique index has that column
//! - it inserts, updates or deletes more than 256 children in one list
//! - it adds an aggregate or an entity whose children have `references` or row-level security
//! - it deletes an aggregate or an entity whose children have triggers
//! - it adds an entity that has both `archive` and children
//! - a trigger can change the version, unless it has `WHEN (NEW.version = OLD.version)`
//!
//! If you save a new value in a list without `position`, and later remove a value from that list in the same copy of
//! the aggregate, that save loads the aggregate again.

use std::ops::Range;
use std::ptr;

use sqlx::error::BoxDynError;
use sqlx::postgres::{PgArguments, PgConnection, PgRow, PgTypeInfo, Postgres};
use sqlx::{Arguments, AssertSqlSafe, TypeInfo};

use super::admin::with_sequence;
use super::commit_sql::{CONFLICT, Inserts, lock_statement, statement};
use super::events::{bind_events, bind_scheduled};
use crate::store::commit::row_write::{lock_key, lock_order};
use crate::store::commit::write::SEVERAL_ROWS;
use crate::store::{
    AnswerRow, CONTINUING, Change, CombinedWrite, Error, RowWrite, SqlResult, Table,
    TransactionStore, TypedDriver, TypedStore, WriteBatch, WriteStore, key_taken,
};

/// Marks the error that the statement raises on purpose if a business key is a duplicate.
const DUPLICATE: &str = "outbox-duplicate:";
const WRITING: &str = "writing a commit's aggregates and events";

impl WriteStore for Postgres {
    const ONE_STATEMENT: bool = true;

    /// Usually writes everything in one statement (`commit_sql.rs`). With several, the last one has the events.
    async fn write(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        mut batch: WriteBatch<Self>,
    ) -> Result<(), Error> {
        batch.check_keys()?;
        sort_new_aggregates(&mut batch.rows);
        let mut locks = lock_order(&batch.rows);
        if !locks.is_empty() {
            // Few commits need this, so it stays out of the future of the others.
            let prepared = Box::pin(lock_first(connection, &mut batch, &mut locks));
            prepared.await.map_err(Error::database(WRITING))?;
        }
        let mut statements = std::mem::take(&mut batch.arguments).into_iter();
        let mut start = 0;
        loop {
            let mut arguments = statements.next().unwrap_or_default();
            let is_last = statements.len() == 0;
            let inserts = match is_last {
                true => {
                    bind_inserts(&mut arguments, &mut batch).map_err(|source| Error::Database {
                        operation: "binding the events of a commit",
                        source: sqlx::Error::Encode(source),
                    })?
                }
                false => [None; 3],
            };
            let answer = batch.answer.take_if(|_| is_last);
            let answer = answer.map(|answer| bind_answer(&mut arguments, answer));
            let answer = answer.transpose().map_err(Error::database(WRITING))?;
            let range = next_statement(&batch.rows, start);
            start = range.end;
            let rows = batch.rows.get(range).unwrap_or_default();
            let checks = std::mem::take(&mut batch.checks_transaction);
            let sql = statement(
                store,
                rows,
                std::mem::take(&mut locks),
                inserts,
                answer,
                checks,
            );
            let query = sqlx::query_with(AssertSqlSafe(sql), arguments);
            match (query.execute(&mut *connection).await, rows) {
                // The transaction has ended, or has only read so far. The events are written again if it is open.
                (Ok(done), _) if checks && done.rows_affected() == 0 => {
                    let checked = Self::check_transaction(connection).await;
                    checked.map_err(Error::database(CONTINUING))?;
                }
                (Err(error), _) if checks && is_aborted(&error) => {
                    return Err(Error::database(CONTINUING)(error));
                }
                (Ok(done), [row]) if done.rows_affected() == 0 => return Err(row.refused()),
                (Ok(_), _) if is_last => return Ok(()),
                (Ok(_), _) => {}
                (Err(error), _) => return Err(explain(error, store, &batch, rows)),
            }
        }
    }

    async fn write_combined(
        connection: &mut PgConnection,
        write: CombinedWrite<Self>,
    ) -> Result<(), Error> {
        super::combined_write::run(connection, write).await
    }

    fn insert_json_scheduled(store: &TypedStore<Self>) -> Vec<&str> {
        vec![
            include_str!("sql/json_scheduled.sql"),
            store.own.sql.insert_scheduled.as_str(),
            "FROM given AS e WHERE e.part = 2 ORDER BY e.place)",
            store.own.sql.insert_keyed_events.as_str(),
            "FROM given AS e WHERE e.part = 1 ORDER BY e.place",
        ]
    }

    fn insert_json_events(store: &TypedStore<Self>) -> Vec<&str> {
        let insert = store.own.sql.insert_keyed_events.as_str();
        vec![insert, include_str!("sql/json_events.sql")]
    }

    async fn next_ids(
        connection: &mut PgConnection,
        _: &TypedDriver<Self>,
        table: &Table,
        id_type: &PgTypeInfo,
        count: i64,
    ) -> SqlResult<Vec<PgRow>> {
        let select = format!(
            "SELECT CAST(nextval(sequence) AS {}) FROM s, generate_series(1, $4)",
            id_type.name()
        );
        let query = with_sequence(table, &select).bind(count);
        query.fetch_all(connection).await
    }
}

/// Whether an earlier statement of the transaction has failed.
fn is_aborted(error: &sqlx::Error) -> bool {
    let code = error.as_database_error().and_then(|error| error.code());
    code.as_deref() == Some("25P02")
}

/// The indexes of the writes in the statement that begins at `start`.
fn next_statement(rows: &[RowWrite], start: usize) -> Range<usize> {
    let statement = rows.get(start).map(|row| row.statement);
    start..rows.partition_point(|row| Some(row.statement) <= statement)
}

fn bind_inserts(
    arguments: &mut PgArguments,
    batch: &mut WriteBatch<Postgres>,
) -> Result<Inserts, BoxDynError> {
    let mut inserts = [None; 3];
    if !batch.events.is_empty() {
        inserts[0] = Some(bind_events(arguments, &batch.events, &batch.shared)?);
    }
    batch.scheduled.sort_by_key(|row| row.is_rescheduled);
    let kinds = batch
        .scheduled
        .chunk_by(|a, b| a.is_rescheduled == b.is_rescheduled);
    for (insert, rows) in inserts.iter_mut().skip(1).zip(kinds) {
        *insert = Some(bind_scheduled(arguments, rows, &batch.shared)?);
    }
    Ok(inserts)
}

/// Returns the number of arguments before those of the answer.
fn bind_answer(arguments: &mut PgArguments, answer: AnswerRow) -> SqlResult<usize> {
    let first = arguments.len();
    let request = answer.request;
    let bound = arguments
        .add(request.id)
        .and_then(|()| arguments.add(request.fingerprint))
        .and_then(|()| arguments.add(request.operation))
        .and_then(|()| arguments.add(answer.json));
    bound.map(|()| first).map_err(sqlx::Error::Encode)
}

/// A row that does not exist can't be locked. So consecutive inserts into one table are sorted instead, which is safe
/// because they free no unique value.
fn sort_new_aggregates(rows: &mut [RowWrite]) {
    let is_run = |a: &RowWrite, b: &RowWrite| {
        (a.change, b.change) == (Change::Insert, Change::Insert)
            && ptr::eq(a.table, b.table)
            && a.statement == b.statement
    };
    for run in rows.chunk_by_mut(is_run) {
        run.sort_by(|a, b| a.aggregate_id.cmp(&b.aggregate_id));
    }
}

/// Takes the `locks` that the batch's statement can't take, and leaves the others.
async fn lock_first(
    connection: &mut PgConnection,
    batch: &mut WriteBatch<Postgres>,
    locks: &mut Vec<usize>,
) -> SqlResult<()> {
    let locked: Vec<_> = locks
        .iter()
        .filter_map(|index| batch.rows.get(*index))
        .collect();
    if locked
        .iter()
        .filter_map(|row| row.stored_table())
        .any(|table| !table.is_lockable)
    {
        // The writes themselves must lock in the right order.
        batch
            .rows
            .sort_by(|a, b| (a.statement, lock_key(a)).cmp(&(b.statement, lock_key(b))));
        locks.clear();
    } else if batch.arguments.len() > 1 {
        let runs: Vec<_> = locked.chunk_by(|a, b| a.statement == b.statement).collect();
        for run in runs {
            let arguments = run
                .first()
                .and_then(|row| batch.arguments.get(row.statement));
            let sql = AssertSqlSafe(lock_statement(run.iter().copied()));
            // The same text can come with other arguments, so the statement is not kept. That is safe behind a pooler,
            // because a batch with several statements is written in a transaction.
            let query = sqlx::query_with(sql, arguments.cloned().unwrap_or_default());
            query.persistent(false).execute(&mut *connection).await?;
        }
        locks.clear();
    }
    Ok(())
}

/// Explains the error of the statement that has written `rows`.
fn explain(
    error: sqlx::Error,
    store: &TypedStore<Postgres>,
    batch: &WriteBatch<Postgres>,
    rows: &[RowWrite],
) -> Error {
    let Some(database) = error.as_database_error() else {
        return Error::database(WRITING)(error);
    };
    let row_after = |mark: &str| {
        let (_, rest) = database.message().split_once(mark)?;
        let digits: String = rest.chars().take_while(char::is_ascii_digit).collect();
        rows.get(digits.parse::<usize>().ok()?)
    };
    if let Some(row) = row_after(CONFLICT) {
        return row.refused();
    }
    if let Some(row) = row_after(SEVERAL_ROWS) {
        return row.not_unique();
    }
    if database.message().contains(DUPLICATE) {
        return batch.duplicate_event(key_taken());
    }
    let violated = database.constraint().unwrap_or_default();
    let of_outbox = violated.strip_prefix(store.names.prefix());
    if let Some("outbox_message_business_key" | "outbox_scheduled_business_key") = of_outbox {
        return batch.duplicate_event(error);
    }
    let name = database.is_unique_violation().then(|| violated.to_owned());
    let violated = |row: &RowWrite| {
        let mut indexes = row.stored_table()?.indexes.iter().flatten();
        indexes
            .find(|index| Some(&index.name) == name.as_ref())
            .cloned()
    };
    batch.explain_violation(rows, violated, WRITING, error)
}
