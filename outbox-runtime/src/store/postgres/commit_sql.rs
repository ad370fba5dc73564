//! The statement of a commit.
//!
//! Each write is a CTE that returns the rows that it has hit. It runs only if the write before it has succeeded, which
//! also determines their order. The inserts of events depend on all writes.
//!
//! If the only write does not match, the statement inserts nothing, and the number of affected rows is 0. With several
//! writes, earlier ones may already have an effect. Then the check raises an error, which rolls back the statement. An
//! update or a delete that hits several aggregates always raises an error.

use std::collections::HashMap;
use std::ptr;
use std::sync::{Arc, Mutex};

use sqlx::Postgres;

use super::events::InsertShape;
use crate::lock::lock;
use crate::store::commit::write::SEVERAL_ROWS;
use crate::store::{Change, RowWrite, TypedStore, WriteStep};

/// Marks the error that the statement raises on purpose if a row has another version or already exists.
pub(super) const CONFLICT: &str = "outbox-conflict:";

/// True only in a transaction that has written before this statement, and so is still open. The main query reads it before
/// any insert begins, and a part with several readers is computed once.
pub(super) const HAS_WRITTEN: &str =
    "SELECT pg_current_xact_id_if_assigned() IS NOT NULL AS has_written";

/// The inserts of stored, scheduled and rescheduled events.
pub(super) type Inserts = [Option<InsertShape>; 3];

/// The statement for `rows`. It first locks those with the indexes `locks`, in this order. `answer` is the
/// number of arguments before those of a request's answer. With `checks_transaction`, it inserts nothing and returns no
/// row unless its transaction has already written.
pub(super) fn statement(
    store: &TypedStore<Postgres>,
    rows: &[RowWrite],
    locks: Vec<usize>,
    inserts: Inserts,
    answer: Option<usize>,
    checks_transaction: bool,
) -> Arc<str> {
    let row = |row: &RowWrite| RowShape {
        table: ptr::from_ref(row.table).addr(),
        facts: row.facts.as_ref().map(|facts| facts.number),
        step: row.step,
        columns: Arc::clone(&row.columns),
        first_argument: row.first_argument,
    };
    let shape = Shape {
        rows: rows.iter().map(row).collect(),
        locks,
        inserts,
        answer,
        checks_transaction,
    };
    let commits = &store.own.commits;
    commits.get_or_create(shape, |shape| text(store, rows, shape))
}

/// A statement that only locks the aggregates of `rows`, in this order.
pub(super) fn lock_statement<'r>(rows: impl Iterator<Item = &'r RowWrite>) -> String {
    let locks = locks(rows);
    with(&locks, &format!("SELECT {}", after_locks(locks.len())))
}

/// Determines the SQL of a commit.
#[derive(Debug, PartialEq, Eq, Hash)]
struct Shape {
    rows: Vec<RowShape>,
    locks: Vec<usize>,
    inserts: Inserts,
    answer: Option<usize>,
    checks_transaction: bool,
}

/// Determines the SQL of a write.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
struct RowShape {
    /// The address of the mapping.
    table: usize,
    facts: Option<u64>,
    step: WriteStep,
    columns: Arc<[bool]>,
    first_argument: usize,
}

/// A cache of statements by their shape, because creating the SQL takes longer than binding the arguments.
#[derive(Debug, Default)]
pub(super) struct CommitStatements(Mutex<HashMap<Shape, Arc<str>>>);

/// Maximum number of cached statements. Each connection caches 100 prepared statements.
const MAX_STATEMENTS: usize = 200;
/// Maximum number of writes in a cached statement. Larger commits rarely have the same shape.
const MAX_ROWS: usize = 8;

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

/// A name and its query.
type Cte = (String, String);

fn text(store: &TypedStore<Postgres>, rows: &[RowWrite], shape: &Shape) -> String {
    let has_inserts = shape.inserts.iter().any(Option::is_some);
    if let ([row], false, None) = (rows, has_inserts, shape.answer)
        && row.step == WriteStep::Insert
    {
        return row.sql::<Postgres>("true");
    }
    let mut parts = locks(shape.locks.iter().filter_map(|index| rows.get(*index)));
    let locked = after_locks(parts.len());
    let mut checks: Vec<String> = Vec::new();
    for (n, row) in rows.iter().enumerate() {
        let write = returning(row, checks.last().unwrap_or(&locked));
        parts.push((format!("outbox_write{n}"), write));
        checks.push(has_succeeded(row, n, rows.len() == 1));
    }
    if shape.checks_transaction {
        parts.push(("outbox_before".to_owned(), HAS_WRITTEN.to_owned()));
        checks.push("(SELECT has_written FROM outbox_before)".to_owned());
    }
    // The planner can drop a write with its condition, for example if no partition matches. So all checks are repeated.
    let filter = match checks.is_empty() {
        true => String::new(),
        false => format!("\nWHERE {}", checks.join(" AND ")),
    };
    // It needs no condition, because a request has a transaction, which is rolled back after a conflict.
    if let Some(first) = shape.answer {
        let arguments = [1, 2, 3, 4].map(|n| format!("${}", first + n)).join(", ");
        let sql = store.own.sql.request_answer.as_str();
        parts.push((
            "outbox_answer".to_owned(),
            sql.replace("{arguments}", &arguments),
        ));
    }
    for (n, insert) in shape.inserts.iter().flatten().enumerate() {
        let select = insert.insert(store).filtered(&filter);
        let sql = format!("{select}\n{}", insert.on_conflict(store));
        parts.push((format!("outbox_events{n}"), sql));
    }
    let main = match has_inserts && !shape.checks_transaction {
        true => parts.pop().map(|(_, sql)| sql).unwrap_or_default(),
        false => format!("SELECT 1{filter}"),
    };
    with(&parts, &main)
}

fn with(parts: &[Cte], main: &str) -> String {
    if parts.is_empty() {
        return main.to_owned();
    }
    let parts = parts.iter().map(|(name, sql)| format!("{name} AS ({sql})"));
    format!("WITH {}\n{main}", parts.collect::<Vec<_>>().join(",\n"))
}

/// The condition that the write with the index `n` has hit its rows.
///
/// The cast fails on purpose, with the index in its error. It depends on the count, so the planner can't evaluate it
/// early. An array counts the rows, because each `count(*)` adds a step to the plan that is slow to set up.
fn has_succeeded(row: &RowWrite, n: usize, is_alone: bool) -> String {
    let count = format!("cardinality(ARRAY(SELECT 1 FROM outbox_write{n}))");
    let missed = match is_alone {
        true => "false".to_owned(),
        false => format!("{CONFLICT}{n}"),
    };
    let cases = match (row.step.is_of_root(), row.step.needs_all_rows()) {
        (true, _) => {
            format!("{count} WHEN 1 THEN 'true' WHEN 0 THEN '{missed}' ELSE '{SEVERAL_ROWS}{n}'")
        }
        (false, true) => format!(
            "WHEN {count} >= {} THEN 'true' ELSE '{missed}'",
            row.after_id()
        ),
        (false, false) => return format!("{count} >= 0"),
    };
    format!("CAST(CASE {cases} END AS boolean)")
}

/// Later parts of the statement count the rows that a write has hit.
fn returning(row: &RowWrite, condition: &str) -> String {
    match row.step {
        WriteStep::Lock => row.sql::<Postgres>(condition),
        _ => row.sql::<Postgres>(condition) + " RETURNING 1",
    }
}

/// CTEs that lock the rows one after another, as strongly as their writes will.
fn locks<'r>(rows: impl Iterator<Item = &'r RowWrite>) -> Vec<Cte> {
    let lock = |(n, row): (usize, &RowWrite)| {
        let strength = match row.change == Change::Delete && row.step != WriteStep::Archive {
            true => "UPDATE",
            false => "NO KEY UPDATE",
        };
        let sql = format!(
            "SELECT 1 FROM {} WHERE {} AND {} FOR {strength}",
            row.table.root.quoted::<Postgres>(),
            row.has_id::<Postgres>(),
            after_locks(n),
        );
        (format!("outbox_lock{n}"), sql)
    };
    rows.enumerate().map(lock).collect()
}

/// A condition that is true, after the first `count` locks are taken.
fn after_locks(count: usize) -> String {
    match count.checked_sub(1) {
        Some(last) => format!("(SELECT count(*) FROM outbox_lock{last}) >= 0"),
        None => "true".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shape(rows: usize, first_argument: usize) -> Shape {
        Shape {
            rows: vec![
                RowShape {
                    table: 1,
                    facts: None,
                    step: WriteStep::Update,
                    columns: Arc::default(),
                    first_argument
                };
                rows
            ],
            locks: Vec::new(),
            inserts: [None; 3],
            answer: None,
            checks_transaction: false,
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
