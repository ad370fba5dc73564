use sqlx::mysql::{MySql, MySqlConnection, MySqlRow, MySqlTypeInfo};

use super::arguments::Records;
use super::dialect::{DUPLICATE_KEY, error_number};
use super::mixed_snapshot::has_old_children;
use super::truncation::Truncation;
use super::{counters, events};
use crate::store::commit::row_write::lock_order;
use crate::store::error::violated_constraint;
use crate::store::{
    ConflictMark, Error, RowWrite, SqlResult, StoredIndex, Table, TypedDriver, TypedStore,
    WriteBatch, WriteStep, WriteStore,
};

const WRITING: &str = "writing a commit's aggregates";

impl WriteStore for MySql {
    const ONE_STATEMENT: bool = false;

    async fn write(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        mut batch: WriteBatch<Self>,
    ) -> Result<(), Error> {
        let records: SqlResult<Vec<_>> = batch.arguments.drain(..).map(Records::of).collect();
        let records = records.map_err(Error::database(WRITING))?;
        let truncation = store.own.modes.read(connection, batch.is_joined).await;
        let truncation = truncation.map_err(Error::database("reading sql_mode"))?;
        for index in lock_order(&batch.rows) {
            if let Some((row, records)) = batch.rows.get(index).zip(records.get(index)) {
                let sql = format!(
                    "SELECT 1 FROM {} WHERE {} FOR UPDATE",
                    row.table.root.quoted::<Self>(),
                    row.has_id::<Self>()
                );
                count_rows(connection, records, &sql)
                    .await
                    .map_err(Error::database(WRITING))?;
            }
        }
        for (row, records) in batch.rows.iter().zip(&records) {
            let is_old = has_old_children(connection, row, records, batch.is_joined).await;
            if is_old.map_err(Error::database(WRITING))? {
                return Err(row.refused());
            }
            let written = match row.step {
                WriteStep::Insert => insert(connection, store, row, records, truncation).await,
                WriteStep::Lock => count_rows(connection, records, &row.sql::<Self>("true")).await,
                _ => change_rows(connection, row, records, truncation).await,
            };
            if let Some(table) = taken_id(row, &written, &batch.generated) {
                store.own.counters.skip_ahead(table);
                return Err(Error::KeyConflict {
                    aggregate_type: row.aggregate_type,
                    columns: format!("`{table}.{}`", table.columns.ids.concat()),
                    mark: ConflictMark,
                });
            }
            let written = written.map_err(|error| explain(error, row, &batch))?;
            if row.step.needs_all_rows() && written < row.count as u64 {
                return Err(row.refused());
            }
            if row.step.checks_version() && written > 1 {
                return Err(row.not_unique());
            }
        }
        events::write_events(connection, store, batch, truncation).await
    }

    fn insert_json_scheduled(store: &TypedStore<Self>) -> Vec<&str> {
        vec![store.own.insert_json_scheduled.as_str()]
    }

    fn insert_json_events(store: &TypedStore<Self>) -> Vec<&str> {
        vec![store.own.insert_json_events.as_str()]
    }

    async fn next_ids(
        connection: &mut MySqlConnection,
        driver: &TypedDriver<Self>,
        table: &Table,
        id_type: &MySqlTypeInfo,
        count: i64,
    ) -> SqlResult<Vec<MySqlRow>> {
        Box::pin(counters::next_ids(
            connection, driver, table, id_type, count,
        ))
        .await
    }
}

async fn count_rows(
    connection: &mut MySqlConnection,
    records: &Records,
    sql: &str,
) -> SqlResult<u64> {
    Ok(records
        .bind(sql)?
        .query()
        .fetch_all(connection)
        .await?
        .len() as u64)
}

/// Returns the number of rows that the write has hit.
async fn change_rows(
    connection: &mut MySqlConnection,
    row: &RowWrite,
    records: &Records,
    truncation: Truncation,
) -> SqlResult<u64> {
    let statements = row.plain_sql::<MySql>();
    // Lists of all lengths would displace the other prepared statements.
    let is_unique = statements.len() == 1 && row.count > 8 && !row.count.is_power_of_two();
    let mut all = 0;
    for alternatives in statements {
        for sql in alternatives {
            let query = records.bind(&sql)?.query().persistent(!is_unique);
            let written = query.execute(&mut *connection).await?.rows_affected();
            truncation.check(connection).await?;
            all += written;
            if written > 0 {
                break;
            }
        }
    }
    Ok(all)
}

/// Inserts an aggregate's own row. Returns 0 if its id exists.
async fn insert(
    connection: &mut MySqlConnection,
    store: &TypedStore<MySql>,
    row: &RowWrite,
    records: &Records,
    truncation: Truncation,
) -> SqlResult<u64> {
    let root = &row.table.root;
    if let Some(stored) = row.stored_table()
        && stored.indexes.is_some()
        && !stored.keys().any(|index| is_of_id(index, row))
    {
        if !stored.is_partitioned {
            store.facts.forget();
            return Err(sqlx::Error::InvalidArgument(format!(
                "the table `{root}` could store an id twice; add a primary key or a unique index on the id"
            )));
        }
        if count_rows(connection, records, &row.taken_id_sql::<MySql>()).await? > 0 {
            return Ok(0);
        }
    }
    match change_rows(connection, row, records, truncation).await {
        // The error names only one of the violated indexes, and that can belong to the table of a trigger.
        Err(error) if error_number(&error) == Some(DUPLICATE_KEY) => {
            match count_rows(connection, records, &row.taken_id_sql::<MySql>()).await? {
                0 => Err(error),
                _ => Ok(0),
            }
        }
        other => other,
    }
}

/// The table in which `AUTO_INCREMENT` has given an id from `next_id` to another row.
fn taken_id(
    row: &RowWrite,
    written: &SqlResult<u64>,
    generated: &[&Table],
) -> Option<&'static Table> {
    let (part, violated) = match (row.step, written) {
        (WriteStep::Insert, Ok(0)) => (0, None),
        (WriteStep::Children(write), Err(error)) if error_number(error) == Some(DUPLICATE_KEY) => (
            write.part,
            Some(violated_constraint(error.as_database_error()?)?),
        ),
        _ => return None,
    };
    let (table, stored) = (
        row.table.table(part),
        &row.facts.as_ref()?.parts.get(part)?.stored,
    );
    let ids = &table.columns.ids;
    let is_taken = violated.is_none_or(|name| {
        stored
            .keys()
            .any(|key| key.name == name && key.is_key::<MySql>(ids))
    });
    let is_generated = generated
        .iter()
        .any(|own| (&own.schema, &own.name) == (&table.schema, &table.name));
    (is_taken && is_generated && stored.column::<MySql>(ids.first()?)?.replaces_zero)
        .then_some(table)
}

fn is_of_id(index: &StoredIndex, row: &RowWrite) -> bool {
    index.makes_unique::<MySql>(&row.table.root.columns.ids)
}

fn explain(error: sqlx::Error, row: &RowWrite, batch: &WriteBatch<MySql>) -> Error {
    let name = error
        .as_database_error()
        .filter(|error| error.is_unique_violation())
        .and_then(violated_constraint);
    let mut indexes = row
        .stored_table()
        .into_iter()
        .flat_map(|table| table.indexes.iter().flatten());
    let index = indexes.find(|index| Some(&*index.name) == name && !is_of_id(index, row));
    batch.explain_violation(
        std::slice::from_ref(row),
        |_| index.cloned(),
        WRITING,
        error,
    )
}
