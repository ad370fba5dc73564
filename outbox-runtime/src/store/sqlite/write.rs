use sqlx::sqlite::{Sqlite, SqliteArguments, SqliteConnection, SqliteRow, SqliteTypeInfo};
use sqlx::types::Json;
use sqlx::{Arguments, AssertSqlSafe};

use crate::store::commit::write::{SEVERAL_ROWS, headers_json};
use crate::store::driver::query::Statement;
use crate::store::error::violated_constraint;
use crate::store::{
    AnswerRow, Dialect, Due, Error, EventRow, REPEATED_KEY, RowWrite, ScheduledRow, SharedColumns,
    SqlResult, StoredIndex, Table, TypedDriver, TypedStore, WriteBatch, WriteStep, WriteStore,
    key_taken,
};

/// The number of columns of an event.
const EVENT_COLUMNS: usize = 15;
/// Maximum number of events in one insert. SQLite allows 32,766 arguments.
const EVENTS_PER_INSERT: usize = 2_000;

impl WriteStore for Sqlite {
    const ONE_STATEMENT: bool = false;

    /// Uses one statement for each write, and one for up to 2,000 events. SQLite has no network round trips, so this is
    /// fast.
    async fn write(
        connection: &mut SqliteConnection,
        store: &TypedStore<Self>,
        mut batch: WriteBatch<Self>,
    ) -> Result<(), Error> {
        let arguments = std::mem::take(&mut batch.arguments);
        for (row, arguments) in batch.rows.iter().zip(arguments) {
            let written = write_row(connection, row, arguments).await;
            let written = written.map_err(|error| explain_row(error, row, &batch))?;
            if row.step.needs_all_rows() && written < row.count as u64 {
                return Err(row.refused());
            }
        }
        if let Some(AnswerRow { request, json }) = batch.answer.take() {
            let query = store.own.request_answer.bind(request.id);
            let query = query.bind(request.fingerprint).bind(request.operation);
            let stored = query.bind(&json).run(connection).await;
            stored.map_err(Error::database("storing the answer to a request"))?;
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

    fn insert_json_scheduled(store: &TypedStore<Self>) -> Vec<&str> {
        vec![store.own.insert_json_scheduled.as_str()]
    }

    fn insert_json_events(store: &TypedStore<Self>) -> Vec<&str> {
        vec![store.own.insert_json_events.as_str()]
    }

    /// Counts in `sqlite_sequence`, as `AUTOINCREMENT` does. That also works for a table without this keyword.
    async fn next_ids(
        connection: &mut SqliteConnection,
        _: &TypedDriver<Self>,
        table: &Table,
        _: &SqliteTypeInfo,
        count: i64,
    ) -> SqlResult<Vec<SqliteRow>> {
        let (schema, name) = find_counter(connection, table).await?;
        let id = table.columns.ids.first().map_or("", String::as_str);
        let sql = include_str!("sql/table_next_ids.sql")
            .replace("{schema}", &Self::quote_name(&schema))
            .replace("{table}", &table.quoted::<Self>())
            .replace("{id}", &Self::quote_name(id));
        let query = sqlx::query(AssertSqlSafe(sql)).bind(name).bind(count);
        query.fetch_all(connection).await
    }
}

/// The database whose `sqlite_sequence` has the counter of a table, and the counter's name.
async fn find_counter(
    connection: &mut SqliteConnection,
    table: &Table,
) -> SqlResult<(String, String)> {
    let find = || sqlx::query_as::<_, (String, String)>(include_str!("sql/table_find.sql"));
    // `AUTOINCREMENT` uses the table's name in the spelling of its definition.
    let found = find().bind(&table.name).bind(&table.schema);
    let found = found.fetch_optional(&mut *connection).await?;
    let (schema, name) = found.unwrap_or_else(|| ("main".to_owned(), table.name.clone()));
    // An attached database may have no counters. The main one has those of the outbox.
    let counters = find().bind("sqlite_sequence").bind(&schema);
    Ok(match counters.fetch_optional(connection).await? {
        Some(_) => (schema, name),
        None => ("main".to_owned(), format!("{schema}.{name}")),
    })
}

/// Checks that the business keys are not in the other table. Other transactions can't insert them
/// at the same time.
async fn check_free<'e>(
    connection: &mut SqliteConnection,
    count: &Statement,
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
    count: &Statement,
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

/// Returns the number of rows that the write has hit.
async fn write_row(
    connection: &mut SqliteConnection,
    row: &RowWrite,
    arguments: SqliteArguments,
) -> SqlResult<u64> {
    let sql = match row.step.checks_version() {
        true => row.sql::<Sqlite>(&is_only_row(row)),
        false => row.sql::<Sqlite>("true"),
    };
    let query = sqlx::query_with(AssertSqlSafe(sql), arguments);
    Ok(match row.step {
        WriteStep::Lock => query.fetch_all(connection).await?.len() as u64,
        _ => query.execute(connection).await?.rows_affected(),
    })
}

/// If several rows have the id and the version, an invalid JSON path fails the statement on purpose.
fn is_only_row(row: &RowWrite) -> String {
    format!(
        "(SELECT CASE WHEN count(*) > 1 THEN json_extract('0', '{SEVERAL_ROWS}' || count(*)) ELSE 1 END \
         FROM {} WHERE {})",
        row.table.root.quoted::<Sqlite>(),
        row.is_expected_row::<Sqlite>(),
    )
}

fn explain_row(error: sqlx::Error, row: &RowWrite, batch: &WriteBatch<Sqlite>) -> Error {
    let database = error.as_database_error();
    if database.is_some_and(|database| database.message().contains(SEVERAL_ROWS)) {
        return row.not_unique();
    }
    let text = database
        .filter(|database| database.is_unique_violation())
        .and_then(violated_constraint);
    let index = text.and_then(|text| named_index(text, row));
    batch.explain_violation(
        std::slice::from_ref(row),
        |_| index.clone(),
        "writing a commit's aggregates",
        error,
    )
}

/// The index of the aggregate's own table that an error names: `buyers.tenant, buyers.email`, or `index 'by_email'` if it
/// has an expression.
fn named_index(text: &str, row: &RowWrite) -> Option<StoredIndex> {
    let mut indexes = row.stored_table()?.indexes.iter().flatten();
    if let Some(index) = indexes.find(|index| text == format!("index '{}'", index.name)) {
        return Some(index.clone());
    }
    let column = |part: &str| {
        let (table, column) = part.split_once('.')?;
        table
            .eq_ignore_ascii_case(&row.table.root.name)
            .then(|| column.to_owned())
    };
    let columns = text.split(", ").map(column).collect::<Option<_>>()?;
    Some(StoredIndex {
        is_unique: true,
        columns,
        ..StoredIndex::default()
    })
}

fn insert(
    store: &TypedStore<Sqlite>,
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
    for event in events {
        let shared = shared.of(event);
        let headers = headers_json(&shared.headers);
        bind_event(&mut arguments, event, shared, headers.as_deref())?;
    }
    Ok((sql, arguments))
}

fn insert_scheduled(
    store: &TypedStore<Sqlite>,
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
    for row in rows {
        let shared = shared.of(&row.event);
        let headers = shared.scheduled_headers();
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
    arguments.add(shared.correlation_id_of(event))?;
    arguments.add(shared.causation_id.as_deref())?;
    arguments.add(shared.producer.as_str())?;
    arguments.add(shared.traceparent.as_deref())?;
    arguments.add(shared.tracestate.as_deref())?;
    arguments.add(shared.own_headers(event).as_deref().or(headers))?;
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
