use std::collections::HashMap;
use std::fmt::Write as _;
use std::ptr;
use std::sync::{Arc, Mutex};

use sqlx::AssertSqlSafe;
use sqlx::error::BoxDynError;
use sqlx::postgres::{PgArguments, PgConnection, Postgres};

use super::events::{InsertShape, bind_events, bind_scheduled};
use crate::lock::lock;
use crate::store::write::SEVERAL_ROWS;
use crate::store::{Change, Dialect, Error, RowWrite, Store, WriteBatch, WriteStore, key_taken};

/// Marks the error that the statement raises on purpose if a row has another version or already exists.
const CONFLICT: &str = "outbox-conflict:";
/// Marks the error that the statement raises on purpose if a business key is a duplicate.
const DUPLICATE: &str = "outbox-duplicate:";

impl WriteStore for Postgres {
    const ONE_STATEMENT: bool = true;

    /// Writes everything in one statement. Each row is a CTE that only runs if the previous one has written its row.
    /// This determines the order of the row locks. The inserts of events depend on the last row.
    ///
    /// If a single row does not match, the statement writes nothing, and the number of affected rows is 0. With several
    /// rows, earlier ones may already be written. Then the main query raises an error, which rolls back the statement.
    /// An update or a delete that hits several rows always raises an error.
    async fn write(
        connection: &mut PgConnection,
        store: &Store<Self>,
        mut batch: WriteBatch<Self>,
    ) -> Result<(), Error> {
        batch.check_keys()?;
        batch.rows.sort_by(|a, b| key(a).cmp(&key(b)));
        let (sql, arguments) = statement(store, &mut batch).map_err(|source| Error::Database {
            operation: "binding the events of a commit",
            source: sqlx::Error::Encode(source),
        })?;
        let result = sqlx::query_with(AssertSqlSafe(sql), arguments)
            .execute(connection)
            .await;
        match (result, batch.rows.as_slice()) {
            (Ok(done), [row]) if done.rows_affected() == 0 => Err(row.refused()),
            (Ok(_), _) => Ok(()),
            (Err(error), _) => Err(explain(error, store, &batch)),
        }
    }
}

/// Returns the statement for a batch, and its arguments.
fn statement(
    store: &Store<Postgres>,
    batch: &mut WriteBatch<Postgres>,
) -> Result<(Arc<str>, PgArguments), BoxDynError> {
    let mut arguments = batch.arguments.pop().unwrap_or_default();
    let mut inserts = [None; 3];
    if !batch.events.is_empty() {
        inserts[0] = Some(bind_events(&mut arguments, &batch.events, &batch.shared)?);
    }
    batch.scheduled.sort_by_key(|row| row.is_rescheduled);
    let kinds = batch
        .scheduled
        .chunk_by(|a, b| a.is_rescheduled == b.is_rescheduled);
    for (insert, rows) in inserts.iter_mut().skip(1).zip(kinds) {
        *insert = Some(bind_scheduled(&mut arguments, rows, &batch.shared)?);
    }
    let row = |row: &RowWrite| {
        (
            ptr::from_ref(row.table).addr(),
            row.change,
            row.first_argument,
        )
    };
    let shape = Shape {
        rows: batch.rows.iter().map(row).collect(),
        inserts,
    };
    let text = store
        .own
        .commits
        .get_or_create(shape, |shape| text(store, &batch.rows, &shape.inserts));
    Ok((text, arguments))
}

/// Determines the SQL of a commit.
#[derive(Debug, PartialEq, Eq, Hash)]
pub(super) struct Shape {
    /// For each row: the address of its table, the change, and the number of arguments before its own.
    rows: Vec<(usize, Change, usize)>,
    inserts: [Option<InsertShape>; 3],
}

/// A cache of statements by their shape, because creating the SQL takes longer than binding the arguments.
#[derive(Debug, Default)]
pub(super) struct CommitStatements(Mutex<HashMap<Shape, Arc<str>>>);

/// Maximum number of cached statements. Each connection caches 100 prepared statements.
const MAX_STATEMENTS: usize = 200;
/// Maximum number of rows in a cached statement. Larger commits rarely have the same shape.
const MAX_ROWS: usize = 4;

impl CommitStatements {
    fn get_or_create(&self, shape: Shape, text: impl FnOnce(&Shape) -> String) -> Arc<str> {
        if shape.rows.len() > MAX_ROWS {
            return text(&shape).into();
        }
        let mut known = lock(&self.0);
        if let Some(text) = known.get(&shape) {
            return Arc::clone(text);
        }
        if known.len() >= MAX_STATEMENTS {
            known.clear();
        }
        let text = Arc::from(text(&shape));
        known.insert(shape, Arc::clone(&text));
        text
    }
}

fn text(store: &Store<Postgres>, rows: &[RowWrite], inserts: &[Option<InsertShape>; 3]) -> String {
    let inserts = inserts.iter().flatten();
    let inserts = inserts.enumerate().map(|(n, insert)| {
        let select = insert.insert(store).after(rows.len());
        (
            format!("events{n}"),
            format!("{select}\n{}", insert.on_conflict(store)),
        )
    });
    let inserts: Vec<_> = inserts.collect();
    let mut writes: Vec<(String, String)> = match rows {
        // No check follows a single row, so `w0` is the check.
        [row] if row.change != Change::Insert => vec![
            ("hit".to_owned(), returning(write_row(row, 0))),
            (
                "w0".to_owned(),
                format!("SELECT 1 FROM hit HAVING {} = 1", count(0)),
            ),
        ],
        [row] if inserts.is_empty() => return write_row(row, 0),
        _ => {
            let write = |(n, row)| (format!("w{n}"), returning(write_row(row, n)));
            rows.iter().enumerate().map(write).collect()
        }
    };
    writes.extend(inserts);
    // With one row, the last write is the main query. Its number of affected rows shows whether the row matched. With
    // several rows, the check is the main query.
    let main = match rows.len() {
        0 | 1 => writes.pop().map(|(_, sql)| sql).unwrap_or_default(),
        several => check(several),
    };
    if writes.is_empty() {
        return main;
    }
    let parts: Vec<_> = writes
        .iter()
        .map(|(name, sql)| format!("{name} AS ({sql})"))
        .collect();
    format!("WITH {}\n{main}", parts.join(",\n"))
}

/// Later parts of the statement count the rows that a CTE has written.
fn returning(write: String) -> String {
    write + " RETURNING 1"
}

/// The number of rows that the write with the index `n` has hit. For more than one, it raises an error with the index.
fn count(n: usize) -> String {
    format!(
        "CASE WHEN count(*) > 1 THEN CAST('{SEVERAL_ROWS}{n}:' || count(*)::text AS bigint) ELSE count(*) END"
    )
}

fn key(row: &RowWrite) -> (Option<&str>, &str, &str) {
    (
        row.table.schema.as_deref(),
        &row.table.table,
        &row.aggregate_id,
    )
}

/// The SQL that writes a row, without `RETURNING`.
fn write_row(row: &RowWrite, n: usize) -> String {
    let table = row.table.quoted_table::<Postgres>();
    let id = Postgres::quote_name(&row.table.id);
    let version = Postgres::quote_name(&row.table.version);
    let mut number = row.first_argument;
    let mut next = || {
        number += 1;
        format!("${number}")
    };
    match row.change {
        Change::Insert => {
            let mut columns = vec![id.clone()];
            columns.extend(
                row.table
                    .others
                    .iter()
                    .map(|column| Postgres::quote_name(column)),
            );
            columns.push(version);
            let placeholders: Vec<_> = columns.iter().map(|_| next()).collect();
            format!(
                "INSERT INTO {table} ({}) SELECT {}{} ON CONFLICT ({id}) DO NOTHING",
                columns.join(", "),
                placeholders.join(", "),
                after(" WHERE", n),
            )
        }
        Change::Update => {
            let mut sets = String::new();
            for column in &row.table.others {
                let _ = write!(sets, "{} = {}, ", Postgres::quote_name(column), next());
            }
            format!(
                "UPDATE {table} SET {sets}{version} = {} WHERE {id} = {} AND {version} = {}{}",
                next(),
                next(),
                next(),
                after(" AND", n),
            )
        }
        Change::Delete => {
            format!(
                "DELETE FROM {table} WHERE {id} = {} AND {version} = {}{}",
                next(),
                next(),
                after(" AND", n),
            )
        }
    }
}

/// The condition that the previous row was written.
fn after(word: &str, n: usize) -> String {
    match n.checked_sub(1) {
        Some(before) => format!("{word} (SELECT count(*) FROM w{before}) = 1"),
        None => String::new(),
    }
}

/// The main query for several rows. It raises an error that contains the index of the first row that was not written.
fn check(rows: usize) -> String {
    let counts: Vec<_> = (0..rows)
        .map(|n| format!("(SELECT {} FROM w{n})", count(n)))
        .collect();
    let sum = counts.join(" + ");
    // The cast fails on purpose. It depends on the counts, so the planner can't evaluate it early.
    format!(
        "SELECT CASE WHEN {sum} = {rows} THEN {rows}::bigint \
         ELSE CAST('{CONFLICT}' || ({sum})::text AS bigint) END"
    )
}

fn explain(error: sqlx::Error, store: &Store<Postgres>, batch: &WriteBatch<Postgres>) -> Error {
    if let Some(database) = error.as_database_error() {
        let row_after = |mark: &str| {
            let (_, rest) = database.message().split_once(mark)?;
            let digits: String = rest.chars().take_while(char::is_ascii_digit).collect();
            batch.rows.get(digits.parse::<usize>().ok()?)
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
        let taken = [
            "outbox_message_business_key",
            "outbox_scheduled_business_key",
        ]
        .map(|index| format!("{}{index}", store.names.prefix()));
        if database
            .constraint()
            .is_some_and(|name| taken.iter().any(|index| index == name))
        {
            return batch.duplicate_event(error);
        }
    }
    Error::Database {
        operation: "writing a commit's aggregates and events",
        source: error,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shape(rows: usize, first_argument: usize) -> Shape {
        Shape {
            rows: vec![(1, Change::Update, first_argument); rows],
            inserts: [None; 3],
        }
    }

    #[test]
    fn statements_are_cached_by_shape() {
        let statements = CommitStatements::default();
        let first = statements.get_or_create(shape(1, 0), |_| "one".to_owned());
        let again = statements.get_or_create(shape(1, 0), |_| "another".to_owned());
        assert!(Arc::ptr_eq(&first, &again));
        let other = statements.get_or_create(shape(1, 3), |_| "other".to_owned());
        assert_eq!((&*first, &*other), ("one", "other"));
    }

    #[test]
    fn the_cache_has_a_limited_size() {
        let statements = CommitStatements::default();
        for n in 0..3 * MAX_STATEMENTS {
            let text = statements.get_or_create(shape(1, n), |_| n.to_string());
            assert_eq!(*text, *n.to_string());
        }
        for rows in MAX_ROWS + 1..MAX_ROWS + 100 {
            statements.get_or_create(shape(rows, 0), |_| String::new());
        }
        let kept = lock(&statements.0);
        assert!(kept.len() <= MAX_STATEMENTS);
        assert!(kept.keys().all(|shape| shape.rows.len() <= MAX_ROWS));
    }
}
