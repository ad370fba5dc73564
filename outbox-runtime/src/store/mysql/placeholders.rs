//! Turns the placeholders of an SQL file into those of MySQL, which have no numbers. No text of a value enters the SQL.
//!
//! | in the file | meaning |
//! |---|---|
//! | `?1` | the first value. A list is JSON, and a duration is milliseconds |
//! | `?1.schema`, `?1.name` | the parts of a table |
//! | `IN (?1)` | the elements of a list |
//! | `rows_of(?1)` | a list or rows as a table, numbered by `place`. A list has the column `value`. UUIDs are hexadecimal |
//! | `id_in(?1)` | the condition that `id` is in one of some ranges |
//! | `rows_of(?found)`, `?count` | the rows of the last query, and their number |
//! | `?found.id` | a column of the first of those rows |

use std::time::Duration;

use serde_json::{Value as Json, json};
use sqlx::error::BoxDynError;
use sqlx::mysql::{MySql, MySqlArguments, MySqlRow};
use sqlx::{Arguments, Column, Row as _, Type};
use time::{Date, OffsetDateTime, PrimitiveDateTime};

use crate::store::{Row, SqlResult, Value, in_utc};

const INTEGER: &str = "BIGINT";
const TEXT: &str = "TEXT CHARACTER SET utf8mb4 /*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */";

/// 1,000 years. With much more, the difference from the current time would be NULL.
const MAX_MILLIS: i64 = 1_000 * 365 * 24 * 60 * 60 * 1_000;

/// A statement as the server takes it.
#[derive(Default)]
pub(super) struct Bound {
    pub(super) sql: String,
    pub(super) arguments: MySqlArguments,
    /// Whether the SQL is unlikely to occur again.
    pub(super) is_unique: bool,
}

/// A column of `rows_of`: its name, type and values.
type ListColumn<'a> = (&'a str, &'static str, Vec<Json>);

impl Bound {
    pub(super) fn new(sql: &str, values: &[Value<'_>], found: &[MySqlRow]) -> SqlResult<Self> {
        let mut bound = Self::default();
        for mut line in code_lines(sql) {
            while let Some((before, after)) = line.split_once('?') {
                let is_name = |c: char| c.is_ascii_alphanumeric() || c == '_' || c == '.';
                let (name, rest) =
                    after.split_at(after.find(|c| !is_name(c)).unwrap_or(after.len()));
                bound.sql.push_str(before);
                bound
                    .replace(name, rest.starts_with(')'), values, found)
                    .map_err(sqlx::Error::Encode)?;
                line = rest;
            }
            bound.sql.extend([line, "\n"]);
        }
        Ok(bound)
    }

    fn replace(
        &mut self,
        name: &str,
        is_alone: bool,
        values: &[Value<'_>],
        found: &[MySqlRow],
    ) -> Result<(), BoxDynError> {
        let missing = || format!("the placeholder ?{name} has no value");
        let (name, part) = name.split_once('.').unwrap_or((name, ""));
        if name == "count" {
            return self.push(&found.len().into());
        }
        let is_table = self.strip("rows_of(");
        if name == "found" {
            let first = found.first().ok_or_else(missing)?;
            if !is_table {
                return self.push(&cell(first, first.try_column(part)?.ordinal())?);
            }
            let columns: SqlResult<_> = (0..first.len())
                .map(|index| found_column(first, found, index))
                .collect();
            return self.push_table(columns?);
        }
        let value = values
            .get(name.parse::<usize>()?.wrapping_sub(1))
            .ok_or_else(missing)?;
        match value {
            Value::Table(names, _) if part == "schema" => self.push(&names.schema().into()),
            Value::Rows(columns) => self.push_table(
                columns
                    .iter()
                    .map(|(name, list)| column(name, &elements(list)))
                    .collect(),
            ),
            _ if is_table => self.push_table(vec![column("value", &elements(value))]),
            Value::Integers(Some(ends)) if self.strip("id_in(") => self.push_ranges(ends),
            _ if is_alone && self.sql.ends_with(" IN (") => self.push_list(&elements(value)),
            _ => self.push(value),
        }
    }

    fn strip(&mut self, end: &str) -> bool {
        let length = self.sql.strip_suffix(end).map(str::len);
        length
            .inspect(|&length| self.sql.truncate(length))
            .is_some()
    }

    /// MySQL derives the type of a placeholder from its place, and falls back to text.
    pub(super) fn push(&mut self, value: &Value<'_>) -> Result<(), BoxDynError> {
        self.sql.push_str(match value {
            Value::Uuid(_) => "unhex(?)",
            Value::Time(_) => "CAST(? AS DATETIME(6))",
            _ => "?",
        });
        match value {
            Value::Uuid(id) => self.arguments.add(id.map(|id| id.simple().to_string())),
            _ => add_value(&mut self.arguments, value),
        }
    }

    /// Repeats elements up to a power of two, so that a connection prepares few statements.
    fn push_list(&mut self, list: &[Value<'_>]) -> Result<(), BoxDynError> {
        if list.is_empty() {
            self.sql.push_str("NULL");
        }
        self.is_unique |= list.len() > 256;
        let length = if self.is_unique {
            list.len()
        } else {
            list.len().next_power_of_two()
        };
        for (index, element) in list.iter().cycle().take(length).enumerate() {
            self.sql.push_str(if index == 0 { "" } else { ", " });
            self.push(element)?;
        }
        Ok(())
    }

    /// The ranges ascend. There can be more than a statement has placeholders, so several of them are literals.
    fn push_ranges(&mut self, ends: &[Option<i64>]) -> Result<(), BoxDynError> {
        // The server ignores too many ranges when it searches the index, but not this one.
        self.sql.push_str("(id BETWEEN ? AND ?");
        self.arguments.add(ends.first().copied().flatten())?;
        self.arguments.add(ends.last().copied().flatten())?;
        if ends.len() > 2 {
            self.is_unique = true;
            let range = |&[first, last]: &[Option<i64>; 2]| {
                Some(format!("id BETWEEN {} AND {}", first?, last?))
            };
            let ranges = Vec::from_iter(ends.as_chunks().0.iter().filter_map(range));
            self.sql.extend([" AND (", &ranges.join(" OR "), ")"]);
        }
        Ok(())
    }

    fn push_table(&mut self, columns: Vec<ListColumn<'_>>) -> Result<(), BoxDynError> {
        self.sql
            .push_str("json_table(?, '$[*]' COLUMNS (place FOR ORDINALITY");
        let mut rows = Vec::new();
        for (index, (name, ty, cells)) in columns.into_iter().enumerate() {
            self.sql
                .push_str(&format!(", `{name}` {ty} PATH '$[{index}]'"));
            rows.resize_with(cells.len(), Vec::new);
            rows.iter_mut()
                .zip(cells)
                .for_each(|(row, cell)| row.push(cell));
        }
        self.sql.push(')');
        self.arguments.add(serde_json::to_string(&rows)?)
    }
}

pub(super) fn code_lines(sql: &str) -> impl Iterator<Item = &str> {
    sql.lines()
        .filter(|line| !line.is_empty() && !line.trim_start().starts_with("--"))
}

/// The value for `id_in`. The ranges ascend, and include both ends.
pub(super) fn ranges(ranges: impl IntoIterator<Item = (i64, i64)>) -> Value<'static> {
    Value::integers(ranges.into_iter().flat_map(<[i64; 2]>::from))
}

fn add_value(arguments: &mut MySqlArguments, value: &Value<'_>) -> Result<(), BoxDynError> {
    match value {
        Value::Boolean(value) => arguments.add(value.map(i64::from)),
        Value::Integer(value) => arguments.add(value),
        Value::Text(value) => arguments.add(*value),
        Value::Uuid(value) => arguments.add(value),
        Value::Time(value) => arguments.add(value.map(as_datetime)),
        Value::Duration(value) => arguments.add(value.map(as_millis)),
        Value::Table(names, table) => arguments.add(format!("{}{table}", names.prefix())),
        Value::Integers(None) | Value::Texts(None) => arguments.add(None::<&str>),
        list => arguments.add(Json::from_iter(elements(list).iter().map(as_json)).to_string()),
    }
}

fn as_millis(duration: Duration) -> i64 {
    i64::try_from(duration.as_millis()).map_or(MAX_MILLIS, |millis| millis.min(MAX_MILLIS))
}

/// A `DATETIME` has no years before 1.
pub(super) fn as_datetime(time: OffsetDateTime) -> PrimitiveDateTime {
    let time = in_utc(time);
    let first = Date::from_ordinal_date(1, 1).unwrap_or(Date::MIN);
    time.date().max(first).with_time(time.time())
}

fn elements<'a>(list: &Value<'a>) -> Vec<Value<'a>> {
    match list {
        Value::Booleans(list) => list.iter().map(|&one| one.into()).collect(),
        Value::Integers(Some(list)) => list.iter().map(|&one| one.into()).collect(),
        Value::Texts(Some(list)) => list.iter().map(|&one| one.into()).collect(),
        Value::Uuids(list) => list.iter().map(|&one| one.into()).collect(),
        Value::Durations(list) => list.iter().map(|&one| one.into()).collect(),
        _ => Vec::new(),
    }
}

fn as_json(element: &Value<'_>) -> Json {
    match element {
        Value::Boolean(value) => json!(value.map(i64::from)),
        Value::Integer(value) => json!(value),
        Value::Text(value) => json!(value),
        Value::Uuid(value) => json!(value.map(|id| id.simple().to_string())),
        Value::Duration(value) => json!(value.map(as_millis)),
        _ => Json::Null,
    }
}

fn column<'a>(name: &'a str, cells: &[Value<'_>]) -> ListColumn<'a> {
    let ty = match cells.first() {
        None | Some(Value::Text(_) | Value::Uuid(_)) => TEXT,
        Some(_) => INTEGER,
    };
    (name, ty, cells.iter().map(as_json).collect())
}

fn found_column<'a>(
    first: &'a MySqlRow,
    rows: &[MySqlRow],
    index: usize,
) -> SqlResult<ListColumn<'a>> {
    let cells: SqlResult<Vec<_>> = rows.iter().map(|row| cell(row, index)).collect();
    Ok(column(first.try_column(index)?.name(), &cells?))
}

/// A column that is a text, a UUID or an integer.
fn cell(row: &MySqlRow, index: usize) -> SqlResult<Value<'_>> {
    let ty = row.try_column(index)?.type_info();
    Ok(if <str as Type<MySql>>::compatible(ty) {
        Value::Text(row.try_get(index)?)
    } else if <[u8] as Type<MySql>>::compatible(ty) {
        Value::Uuid(row.try_get(index)?)
    } else {
        Value::Integer(
            (!row.is_null(index)?)
                .then(|| row.integer(index))
                .transpose()?,
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_placeholder_has_an_argument_and_no_text_enters_the_sql() {
        let mut rng = fastrand::Rng::with_seed(1);
        let parts = [
            "?1",
            "x IN (?2)",
            "rows_of(?2)",
            "?2 IS NULL",
            "id_in(?3)",
            "?count",
            "x IN (?1, 'a')",
            "\n-- ?9\n",
        ];
        for _ in 0..200 {
            let values = [
                "secret'?1".into(),
                Value::texts(vec!["secret'?1"; rng.usize(..300)]),
                ranges((0..rng.i64(0..4)).map(|id| (id, id))),
            ];
            let sql = Vec::from_iter((0..6).filter_map(|_| rng.choice(parts))).join(" ");
            let bound = Bound::new(&sql, &values, &[]).unwrap();
            assert_eq!(
                bound.sql.matches('?').count(),
                bound.arguments.len(),
                "{sql}"
            );
            assert_eq!(
                bound.sql.matches('(').count(),
                bound.sql.matches(')').count(),
                "{sql}"
            );
            assert!(!bound.sql.contains("secret"), "{sql}");
        }
    }

    #[test]
    fn a_placeholder_without_a_value_is_an_error() {
        for sql in ["?", "?0", "?2", "?found.id", "?other"] {
            assert!(Bound::new(sql, &[true.into()], &[]).is_err(), "{sql}");
        }
    }
}
