//! Inserts of events, as parts of the single statement of a commit.

use sqlx::error::BoxDynError;
use sqlx::postgres::{PgArguments, PgHasArrayType, Postgres};
use sqlx::{Arguments, Encode, Type};

use crate::store::commit::write::headers_json;
use crate::store::{Due, EventRow, ScheduledRow, SharedColumns, TypedStore};

/// An `INSERT ... SELECT` without its `FROM`.
pub(super) struct Insert {
    sql: String,
    /// Returns one row for each event, with its index in the column `place`. `None` if a single event needs no row.
    rows: Option<String>,
}

impl Insert {
    /// The insert with a `WHERE` clause, which can be empty.
    pub(super) fn filtered(&self, filter: &str) -> String {
        match &self.rows {
            Some(rows) => format!("{}\nFROM {rows}{filter}\nORDER BY e.place", self.sql),
            None => format!("{}{filter}", self.sql),
        }
    }
}

/// Determines the SQL of an insert.
///
/// A column is a single argument if all events have the same value, otherwise an array. Without arrays, the statement
/// needs no `unnest`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct InsertShape {
    of: InsertOf,
    /// The number of arguments before those of the insert.
    first: usize,
    /// The columns that are arrays, as one bit each.
    arrays: u32,
    /// Whether the sequences are consecutive, so that only the first one is an argument.
    counts_sequences: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum InsertOf {
    Events,
    KeyedEvents,
    Scheduled,
    Rescheduled,
}

/// The columns in the order of their arguments. Only scheduled events have the last two.
const COLUMNS: [(&str, &str); 17] = [
    ("message_id", "uuid"),
    ("shard", "smallint"),
    ("event_type", "text"),
    ("schema_version", "integer"),
    ("aggregate_type", "text"),
    ("aggregate_id", "text"),
    ("sequence", "bigint"),
    ("business_key", "text"),
    ("payload", "text"),
    ("correlation_id", "text"),
    ("causation_id", "text"),
    ("producer", "text"),
    ("traceparent", "text"),
    ("tracestate", "text"),
    ("headers", "text"),
    ("due_at", "timestamptz"),
    ("due_after", "double precision"),
];
const OF_SCHEDULED: usize = 2;

/// Binds the columns of events for the outbox.
pub(super) fn bind_events(
    arguments: &mut PgArguments,
    events: &[EventRow],
    shared: &SharedColumns,
) -> Result<InsertShape, BoxDynError> {
    let is_keyed = events.iter().any(|event| event.key().is_some());
    let of = match is_keyed {
        true => InsertOf::KeyedEvents,
        false => InsertOf::Events,
    };
    let mut columns = Columns::new(arguments, of);
    columns.add_events(&events.iter().collect::<Vec<_>>(), shared)?;
    Ok(columns.shape)
}

/// Binds the columns of scheduled events, of which all or none are rescheduled.
pub(super) fn bind_scheduled(
    arguments: &mut PgArguments,
    rows: &[ScheduledRow],
    shared: &SharedColumns,
) -> Result<InsertShape, BoxDynError> {
    let events: Vec<_> = rows.iter().map(|row| &row.event).collect();
    let of = match rows.iter().any(|row| row.is_rescheduled) {
        true => InsertOf::Rescheduled,
        false => InsertOf::Scheduled,
    };
    let mut columns = Columns::new(arguments, of);
    columns.add_events(&events, shared)?;
    let at = rows.iter().map(|row| match row.due {
        Due::At(time) => Some(time),
        Due::After(_) => None,
    });
    columns.add("due_at", rows.len() == 1, at)?;
    let after = rows.iter().map(|row| match row.due {
        Due::At(_) => None,
        Due::After(wait) => Some(wait.as_secs_f64()),
    });
    columns.add("due_after", rows.len() == 1, after)?;
    Ok(columns.shape)
}

impl InsertShape {
    /// Creates the SQL of the insert.
    pub(super) fn insert(self, store: &TypedStore<Postgres>) -> Insert {
        let template = match self.of {
            InsertOf::Events => store.own.sql.insert_events.as_str(),
            InsertOf::KeyedEvents => store.own.sql.insert_keyed_events.as_str(),
            InsertOf::Scheduled => store.own.sql.insert_scheduled.as_str(),
            InsertOf::Rescheduled => store.own.sql.insert_rescheduled.as_str(),
        };
        let source = |column: &str| {
            let n = COLUMNS.iter().position(|(name, _)| *name == column)?;
            (!self.is_array(n)).then(|| match column {
                "sequence" if self.counts_sequences => format!("{} + e.place - 1", self.source(n)),
                _ => self.source(n),
            })
        };
        let sql = replace_columns(template, source);
        let columns = match self.of {
            InsertOf::Scheduled | InsertOf::Rescheduled => COLUMNS.len(),
            _ => COLUMNS.len() - OF_SCHEDULED,
        };
        let arrays = (0..columns).filter(|&n| self.is_array(n));
        let (names, sources): (Vec<_>, Vec<_>) = arrays
            .filter_map(|n| Some((COLUMNS.get(n)?.0, self.source(n))))
            .unzip();
        if names.is_empty() {
            return Insert { sql, rows: None };
        }
        let names = names.join(", ");
        let sources = sources.join(", ");
        let rows = format!("unnest({sources}) WITH ORDINALITY AS e ({names}, place)");
        Insert {
            sql,
            rows: Some(rows),
        }
    }

    /// The SQL that follows the `SELECT` of the insert.
    pub(super) fn on_conflict(self, store: &TypedStore<Postgres>) -> &str {
        match self.of {
            InsertOf::Rescheduled => store.own.sql.insert_rescheduled_conflict.as_str(),
            _ => "",
        }
    }

    const fn is_array(self, column: usize) -> bool {
        self.arrays & (1 << column) != 0
    }

    /// The SQL for the argument of a column.
    fn source(self, column: usize) -> String {
        let number = self.first + column + 1;
        let sql_type = COLUMNS.get(column).map_or("text", |(_, sql_type)| sql_type);
        let array = if self.is_array(column) { "[]" } else { "" };
        format!("${number}::{sql_type}{array}")
    }
}

/// Binds the columns of an insert in order.
struct Columns<'a> {
    arguments: &'a mut PgArguments,
    shape: InsertShape,
    /// The number of bound columns.
    bound: usize,
}

impl<'a> Columns<'a> {
    fn new(arguments: &'a mut PgArguments, of: InsertOf) -> Self {
        let shape = InsertShape {
            of,
            first: arguments.len(),
            arrays: 0,
            counts_sequences: false,
        };
        Self {
            arguments,
            shape,
            bound: 0,
        }
    }

    fn add_events(
        &mut self,
        events: &[&EventRow],
        shared: &SharedColumns,
    ) -> Result<(), BoxDynError> {
        let all = || events.iter().copied();
        let is_one = events.len() == 1;
        // The check of business keys needs a row, even for a single event.
        let is_plain = self.shape.of == InsertOf::Events;
        // These columns change together, because each connection prepares one statement for each shape.
        let of_one_kind = is_one || all_equal(all().map(|e| (&e.event_type, e.schema_version)));
        // Events without an aggregate have random shards, which must not decide the shape.
        let has_aggregates = all().all(|e| e.aggregate.is_some());
        let aggregates =
            all().map(|e| (e.shard, e.aggregate.as_ref().map(|a| (&a.0, a.1.as_str()))));
        let of_one_aggregate = is_one || (has_aggregates && all_equal(aggregates));
        let without_keys = is_one || all().all(|e| e.business_key.is_none());
        let ids = all().map(|e| e.message_id.as_uuid());
        self.add("message_id", is_one && is_plain, ids)?;
        self.add("shard", of_one_aggregate, all().map(|e| e.shard))?;
        self.add("event_type", of_one_kind, all().map(|e| &*e.event_type))?;
        // Larger versions do not occur in practice.
        let version = |e: &EventRow| i32::try_from(e.schema_version).unwrap_or(i32::MAX);
        self.add("schema_version", of_one_kind, all().map(version))?;
        let aggregate = || all().map(|e| e.aggregate.as_ref());
        let kinds = aggregate().map(|a| Some(&*a?.0));
        self.add("aggregate_type", of_one_aggregate, kinds)?;
        let ids = aggregate().map(|a| Some(a?.1.as_str()));
        self.add("aggregate_id", of_one_aggregate, ids)?;
        let sequences = || aggregate().map(|a| Some(a?.2));
        let counts = !is_one && of_one_aggregate && are_consecutive(sequences());
        self.shape.counts_sequences = counts;
        self.add("sequence", is_one || counts, sequences())?;
        let keys = all().map(|e| e.business_key.as_deref());
        self.add("business_key", without_keys, keys)?;
        let payloads = all().map(|e| e.payload.as_str());
        self.add("payload", is_one, payloads)?;
        let of_one_unit = all().all(|e| e.origin.is_none());
        let is_one_process = is_one || of_one_unit && all().all(|e| e.correlation_id.is_none());
        self.add(
            "correlation_id",
            is_one_process,
            all().map(|e| shared.correlation_id_of(e)),
        )?;
        let units = || all().map(|e| shared.of(e));
        self.add(
            "causation_id",
            of_one_unit,
            units().map(|unit| unit.causation_id.as_deref()),
        )?;
        self.add_common("producer", shared.producer.as_str())?;
        let of_one_trace = of_one_unit || units().all(|unit| unit.traceparent.is_none());
        self.add(
            "traceparent",
            of_one_trace,
            units().map(|unit| unit.traceparent.as_deref()),
        )?;
        self.add(
            "tracestate",
            of_one_trace,
            units().map(|unit| unit.tracestate.as_deref()),
        )?;
        let of = self.shape.of;
        let of_unit = |unit: &SharedColumns| match of {
            InsertOf::Scheduled | InsertOf::Rescheduled => unit.scheduled_headers(),
            InsertOf::Events | InsertOf::KeyedEvents => headers_json(&unit.headers),
        };
        let are_equal = is_one || of_one_unit && all().all(|e| e.own_header.is_none());
        let headers = all().map(|e| shared.own_headers(e).or_else(|| of_unit(shared.of(e))));
        self.add("headers", are_equal, headers)
    }

    /// Adds a column: one argument if all events have the same value, otherwise an array.
    fn add<'q, T>(
        &mut self,
        column: &'static str,
        is_common: bool,
        mut values: impl Iterator<Item = T>,
    ) -> Result<(), BoxDynError>
    where
        T: PgHasArrayType + Encode<'q, Postgres> + Type<Postgres> + 'q,
        Vec<T>: Encode<'q, Postgres> + Type<Postgres>,
    {
        match is_common {
            true => values
                .next()
                .map_or(Ok(()), |value| self.add_common(column, value)),
            false => {
                self.shape.arrays |= 1 << self.bound;
                self.add_common(column, values.collect::<Vec<_>>())
            }
        }
    }

    /// Adds a column as one argument.
    fn add_common<'q, T>(&mut self, column: &'static str, value: T) -> Result<(), BoxDynError>
    where
        T: Encode<'q, Postgres> + Type<Postgres> + 'q,
    {
        debug_assert_eq!(COLUMNS.get(self.bound).map(|(name, _)| *name), Some(column));
        self.bound += 1;
        self.arguments.add(value)
    }
}

fn all_equal<T: PartialEq>(mut values: impl Iterator<Item = T>) -> bool {
    match values.next() {
        Some(first) => values.all(|value| value == first),
        None => true,
    }
}

fn are_consecutive(mut sequences: impl Iterator<Item = Option<i64>>) -> bool {
    let Some(Some(mut last)) = sequences.next() else {
        return false;
    };
    sequences.all(|found| {
        let Some(found) = found.filter(|&found| last.checked_add(1) == Some(found)) else {
            return false;
        };
        last = found;
        true
    })
}

/// Replaces each `e.column` for which `source` returns SQL.
fn replace_columns(template: &str, source: impl Fn(&str) -> Option<String>) -> String {
    let mut sql = String::with_capacity(template.len() + 64);
    let mut rest = template;
    while let Some((before, after)) = rest.split_once("e.") {
        let is_word = |c: char| c.is_ascii_alphanumeric() || c == '_';
        let end = after.find(|c| !is_word(c)).unwrap_or(after.len());
        let (column, behind) = after.split_at(end);
        sql.push_str(before);
        match source(column).filter(|_| !before.ends_with(is_word)) {
            Some(source) => sql.push_str(&source),
            None => {
                sql.push_str("e.");
                sql.push_str(column);
            }
        }
        rest = behind;
    }
    sql.push_str(rest);
    sql
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_single_event_needs_no_row() {
        let insert = |rows: Option<&str>| Insert {
            sql: "INSERT".to_owned(),
            rows: rows.map(str::to_owned),
        };
        assert_eq!(insert(None).filtered(""), "INSERT");
        assert_eq!(insert(None).filtered(" WHERE a"), "INSERT WHERE a");
        assert_eq!(
            insert(Some("rows AS e")).filtered(" WHERE a"),
            "INSERT\nFROM rows AS e WHERE a\nORDER BY e.place"
        );
    }

    #[test]
    fn only_consecutive_sequences_are_counted() {
        let are = |sequences: &[Option<i64>]| are_consecutive(sequences.iter().copied());
        assert!(are(&[Some(4), Some(5), Some(6)]));
        assert!(!are(&[Some(4), Some(6)]) && !are(&[Some(4), Some(4)]));
        assert!(!are(&[Some(4), None]) && !are(&[None, None]) && !are(&[]));
        assert!(!are(&[Some(i64::MAX), Some(i64::MIN)]));
    }

    #[test]
    fn columns_are_replaced_by_their_arguments() {
        let source = |column: &str| (column == "shard").then(|| "$4::smallint".to_owned());
        assert_eq!(
            replace_columns(
                "SELECT e.shard, e.sharded, e.place, table.shard, (e.shard)",
                source
            ),
            "SELECT $4::smallint, e.sharded, e.place, table.shard, ($4::smallint)"
        );
        assert_eq!(replace_columns("none", source), "none");
    }
}
