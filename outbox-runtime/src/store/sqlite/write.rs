use std::fmt::Write as _;

use sqlx::sqlite::{Sqlite, SqliteArguments, SqliteConnection};
use sqlx::types::Json;
use sqlx::{Arguments, AssertSqlSafe};

use crate::store::query::Statement;
use crate::store::write::{SEVERAL_ROWS, headers_json};
use crate::store::{
    Change, Dialect, Due, Error, EventRow, REPEATED_KEY, RowWrite, ScheduledRow, SharedColumns,
    Store, WriteBatch, WriteStore, key_taken,
};

/// The number of columns of an event.
const EVENT_COLUMNS: usize = 15;
/// Maximum number of events in one insert. SQLite allows 32,766 arguments.
const EVENTS_PER_INSERT: usize = 2_000;

impl WriteStore for Sqlite {
    const ONE_STATEMENT: bool = false;

    /// Uses one statement for each row, and one for up to 2,000 events. SQLite has no network round trips, so this is
    /// fast.
    async fn write(
        connection: &mut SqliteConnection,
        store: &Store<Self>,
        mut batch: WriteBatch<Self>,
    ) -> Result<(), Error> {
        let arguments = std::mem::take(&mut batch.arguments);
        for (row, arguments) in batch.rows.iter().zip(arguments) {
            let written = sqlx::query_with(AssertSqlSafe(row_sql(row)), arguments)
                .execute(&mut *connection)
                .await
                .map_err(|error| explain_row(error, row))?;
            if written.rows_affected() == 0 {
                return Err(row.refused());
            }
        }
        batch.check_keys()?;
        check_free(
            connection,
            &store.own.keys_scheduled,
            &batch,
            batch.events.iter(),
        )
        .await?;
        let later = batch.scheduled.iter().filter(|row| !row.is_rescheduled);
        let later: Vec<_> = later.map(|row| &row.event).collect();
        check_free(
            connection,
            &store.own.keys_stored,
            &batch,
            later.into_iter(),
        )
        .await?;
        for row in batch.scheduled.iter_mut().filter(|row| row.is_rescheduled) {
            if is_taken(connection, &store.own.keys_stored, [&row.event].into_iter()).await?
                && let Some(key) = &mut row.event.business_key
            {
                key.push_str(REPEATED_KEY);
            }
        }
        let events = batch.events.chunks(EVENTS_PER_INSERT);
        let scheduled = batch.scheduled.chunks(EVENTS_PER_INSERT);
        let inserts = events
            .map(|events| insert(store, events, &batch.shared))
            .chain(scheduled.map(|rows| insert_scheduled(store, rows, &batch.shared)));
        for insert in inserts {
            let (sql, arguments) = insert.map_err(|source| Error::Database {
                operation: "binding the events of a commit",
                source: sqlx::Error::Encode(source),
            })?;
            let result = sqlx::query_with(AssertSqlSafe(sql), arguments)
                .execute(&mut *connection)
                .await;
            if let Err(error) = result {
                return Err(explain(error, &batch));
            }
        }
        Ok(())
    }
}

/// Checks that the business keys are not in the other table. Other transactions can't insert them
/// at the same time.
async fn check_free<'e>(
    connection: &mut SqliteConnection,
    count: &Statement<Sqlite>,
    batch: &WriteBatch<Sqlite>,
    events: impl Iterator<Item = &'e EventRow>,
) -> Result<(), Error> {
    match is_taken(connection, count, events).await? {
        true => Err(batch.duplicate_event(key_taken())),
        false => Ok(()),
    }
}

/// Whether the statement `count` finds the business key of one of the events.
async fn is_taken<'e>(
    connection: &mut SqliteConnection,
    count: &Statement<Sqlite>,
    events: impl Iterator<Item = &'e EventRow>,
) -> Result<bool, Error> {
    let keys: Vec<_> = events.filter_map(EventRow::key).collect();
    if keys.is_empty() {
        return Ok(false);
    }
    let taken: i64 = sqlx::query_scalar(count.sql())
        .bind(Json(keys))
        .fetch_one(connection)
        .await
        .map_err(Error::database("checking business keys"))?;
    Ok(taken > 0)
}

fn row_sql(row: &RowWrite) -> String {
    let table = row.table.quoted_table::<Sqlite>();
    let id = Sqlite::quote_name(&row.table.id);
    let version = Sqlite::quote_name(&row.table.version);
    match row.change {
        Change::Insert => {
            let mut columns = vec![id.clone()];
            columns.extend(
                row.table
                    .others
                    .iter()
                    .map(|column| Sqlite::quote_name(column)),
            );
            columns.push(version);
            format!(
                "INSERT INTO {table} ({}) VALUES ({}) ON CONFLICT ({id}) DO NOTHING",
                columns.join(", "),
                vec!["?"; columns.len()].join(", "),
            )
        }
        Change::Update => {
            let mut sets = String::new();
            for column in &row.table.others {
                let _ = write!(sets, "{} = ?, ", Sqlite::quote_name(column));
            }
            let only_row = only_row(row, row.table.others.len() + 2);
            format!("UPDATE {table} SET {sets}{version} = ? WHERE {only_row}")
        }
        Change::Delete => format!("DELETE FROM {table} WHERE {}", only_row(row, 1)),
    }
}

/// The condition of an update or a delete. `first` is the number of the id's argument, which the version follows.
///
/// If several rows match, an invalid JSON path fails the statement on purpose. The number of affected rows would come
/// too late for a joined transaction, which its owner can still commit.
fn only_row(row: &RowWrite, first: usize) -> String {
    let (id, version) = (
        Sqlite::quote_name(&row.table.id),
        Sqlite::quote_name(&row.table.version),
    );
    let matches = format!("{id} = ?{first} AND {version} = ?{}", first + 1);
    format!(
        "{matches} AND (SELECT CASE WHEN count(*) > 1 THEN json_extract('0', '{SEVERAL_ROWS}' || count(*)) \
         ELSE 1 END FROM {} WHERE {matches})",
        row.table.quoted_table::<Sqlite>()
    )
}

fn explain_row(error: sqlx::Error, row: &RowWrite) -> Error {
    match error.as_database_error() {
        Some(database) if database.message().contains(SEVERAL_ROWS) => row.not_unique(),
        _ => Error::database("writing a commit's aggregates")(error),
    }
}

fn insert(
    store: &Store<Sqlite>,
    events: &[EventRow],
    shared: &SharedColumns,
) -> Result<(String, SqliteArguments), sqlx::error::BoxDynError> {
    let placeholders = format!("({})", vec!["?"; EVENT_COLUMNS].join(", "));
    let sql = format!(
        "{}{}",
        store.own.insert_events.as_str(),
        vec![placeholders; events.len()].join(", ")
    );
    let mut arguments = SqliteArguments::default();
    let headers = headers_json(&shared.headers);
    for event in events {
        bind_event(&mut arguments, event, shared, headers.as_deref())?;
    }
    Ok((sql, arguments))
}

fn insert_scheduled(
    store: &Store<Sqlite>,
    rows: &[ScheduledRow],
    shared: &SharedColumns,
) -> Result<(String, SqliteArguments), sqlx::error::BoxDynError> {
    let values = |row: &ScheduledRow| {
        let due = match row.due {
            Due::At(_) => "?",
            Due::After(_) => "CAST(unixepoch('subsec') * 1000 AS INTEGER) + ?",
        };
        format!("({due}, {})", vec!["?"; EVENT_COLUMNS].join(", "))
    };
    let placeholders: Vec<_> = rows.iter().map(values).collect();
    let sql = format!(
        "{}{}",
        store.own.insert_scheduled.as_str(),
        placeholders.join(", ")
    );
    let mut arguments = SqliteArguments::default();
    let headers = shared.scheduled_headers();
    for row in rows {
        let millis = match row.due {
            Due::At(time) => i64::try_from(time.unix_timestamp_nanos() / 1_000_000),
            Due::After(wait) => i64::try_from(wait.as_millis()),
        };
        arguments.add(millis.unwrap_or(i64::MAX / 2))?;
        bind_event(&mut arguments, &row.event, shared, headers.as_deref())?;
    }
    Ok((sql, arguments))
}

fn bind_event(
    arguments: &mut SqliteArguments,
    event: &EventRow,
    shared: &SharedColumns,
    headers: Option<&str>,
) -> Result<(), sqlx::error::BoxDynError> {
    let aggregate = event.aggregate.as_ref();
    arguments.add(event.shard)?;
    arguments.add(event.message_id.as_uuid())?;
    arguments.add(&*event.event_type)?;
    arguments.add(event.schema_version)?;
    arguments.add(aggregate.map(|a| &*a.0))?;
    arguments.add(aggregate.map(|a| a.1.as_str()))?;
    arguments.add(aggregate.map(|a| a.2))?;
    arguments.add(event.business_key.as_deref())?;
    arguments.add(event.payload.as_str())?;
    arguments.add(shared.correlation_id.as_str())?;
    arguments.add(shared.causation_id.as_deref())?;
    arguments.add(shared.producer.as_str())?;
    arguments.add(shared.traceparent.as_deref())?;
    arguments.add(shared.tracestate.as_deref())?;
    arguments.add(headers)?;
    Ok(())
}

fn explain(error: sqlx::Error, batch: &WriteBatch<Sqlite>) -> Error {
    // The error contains the columns, not the index: `UNIQUE constraint failed: t.event_type, t.business_key`.
    let taken = error.as_database_error().is_some_and(|database| {
        database.is_unique_violation() && database.message().ends_with(".business_key")
    });
    if taken {
        return batch.duplicate_event(error);
    }
    Error::Database {
        operation: "writing a commit's events",
        source: error,
    }
}
