use sqlx::mysql::{MySql, MySqlConnection};
use sqlx::{AssertSqlSafe, Column, Connection, Executor, SqlSafeStr, Statement, TypeInfo};

use super::dialect::error_number;
use super::placeholders::Bound;
use super::values::{is_label, is_text};
use crate::store::driver::row::{FromRow, decode};
use crate::store::upkeep::admin::is_refusal;
use crate::store::{
    AdminStore, ChildTable, ColumnMismatch, ColumnType, Dialect, SqlResult, StoredColumn,
    StoredIndex, StoredTable, Table, has_word,
};

const SYNTAX_ERROR: u16 = 1064;
const MIXED_COLLATIONS: u16 = 1267;
const TABLE_IN_USE: u16 = 1442;

impl AdminStore for MySql {
    const IGNORES_CASE: bool = true;

    async fn describe_table(
        connection: &mut MySqlConnection,
        table: &Table,
    ) -> SqlResult<StoredTable> {
        let mut stored = StoredTable {
            is_lockable: true,
            is_updatable: true,
            may_hide_triggers: true,
            ..StoredTable::default()
        };
        for (kind, text) in
            about::<(String, String)>(connection, table, include_str!("sql/table_kind.sql")).await?
        {
            match kind.as_str() {
                "engine" => {
                    stored.has_row_id = true;
                    stored.unsafe_engine = Some(text).filter(|engine| engine != "InnoDB");
                }
                "options" => stored.is_partitioned = has_word(&text, "partitioned"),
                "read_only_view" => stored.refuses_add = true,
                "dependant" => stored.dependants.push(text),
                "privilege" => stored.may_hide_triggers = false,
                "trigger" => stored.triggers.push(text),
                _ => stored.checks.push(text),
            }
        }
        let mut expressions = Vec::new();
        let columns: Vec<(StoredColumn, bool, bool, String)> =
            about(connection, table, include_str!("sql/table_columns.sql")).await?;
        for (mut column, is_counter, has_collation, expression) in columns {
            column.labels = labels(&column.declared_type);
            (column.replaces_zero, column.has_collation) = (is_counter, has_collation);
            // MariaDB needs such a column for an index on an expression.
            if column.is_computed
                && !table
                    .columns
                    .all()
                    .any(|name| Self::is_same_column(name, &column.name))
            {
                expressions.push((column.name.clone(), expression));
            }
            stored.columns.push(column);
        }
        stored.foreign_keys = about(
            connection,
            table,
            include_str!("sql/table_foreign_keys.sql"),
        )
        .await?;
        if stored.has_row_id {
            let parts: Vec<IndexPart> =
                about(connection, table, include_str!("sql/table_indexes.sql")).await?;
            let indexes = parts
                .chunk_by(|a, b| a.0 == b.0)
                .map(|parts| index(parts, &stored, &expressions));
            stored.indexes = Some(indexes.collect());
        }
        Ok(stored)
    }

    async fn join_problem(
        connection: &mut MySqlConnection,
        owner: &Table,
        child: &ChildTable,
    ) -> SqlResult<Option<String>> {
        for (parent, key) in child.parent.iter().zip(&child.references) {
            let sql = format!(
                "SELECT 1 FROM {} AS r JOIN {} AS c ON r.{} = c.{} LIMIT 0",
                owner.quoted::<Self>(),
                child.table.quoted::<Self>(),
                Self::quote_name(key),
                Self::quote_name(parent),
            );
            if refusal(connection.execute(AssertSqlSafe(sql)).await)? == Some(MIXED_COLLATIONS) {
                return Ok(Some(format!(
                    "the columns `{owner}.{key}` and `{}.{parent}` have different collations, so each load fails; give them \
                     the same collation",
                    child.table
                )));
            }
        }
        Ok(None)
    }

    /// A second limit is a syntax error. So is a second locking clause, on MySQL only after `INTO`.
    /// Without a limit, MariaDB ignores the order.
    async fn as_subquery(
        connection: &mut MySqlConnection,
        query: &str,
    ) -> SqlResult<Option<String>> {
        let locking = AssertSqlSafe(format!(
            "{query}\n/*!80000 INTO @outbox_unused */ FOR UPDATE"
        ))
        .into_sql_str();
        if refusal(connection.prepare(locking).await)? == Some(SYNTAX_ERROR) {
            return Ok(None);
        }
        let limited = format!("{query}\nLIMIT {}", i64::MAX);
        let refused = refusal(
            connection
                .prepare(AssertSqlSafe(limited.clone()).into_sql_str())
                .await,
        )?;
        Ok(Some(refused.map_or(limited, |_| query.to_owned())))
    }

    /// Even with `LIMIT 0`, the server calls the functions of a subquery with one row.
    async fn prepared_columns(
        connection: &mut MySqlConnection,
        query: &str,
    ) -> SqlResult<Option<Vec<String>>> {
        Ok(Some(
            match connection
                .prepare(AssertSqlSafe(query).into_sql_str())
                .await
            {
                Err(error) if is_refusal(&error) => Vec::new(),
                prepared => prepared?
                    .columns()
                    .iter()
                    .map(|column| column.name().to_owned())
                    .collect(),
            },
        ))
    }

    fn is_write_in_subquery(error: &sqlx::Error) -> bool {
        error_number(error) == Some(TABLE_IN_USE)
    }

    /// Prepares a query for the columns. The server then describes them, and reads no rows.
    async fn mismatches(
        connection: &mut MySqlConnection,
        table: &Table,
        stored: &StoredTable,
        columns: &[(&str, &ColumnType<Self>)],
    ) -> SqlResult<Vec<ColumnMismatch>> {
        let names = Vec::from_iter(columns.iter().map(|(name, _)| Self::quote_name(name)));
        let sql = format!(
            "SELECT {} FROM {}",
            names.join(", "),
            table.quoted::<Self>()
        );
        let statement = connection
            .prepare(AssertSqlSafe(sql).into_sql_str())
            .await?;
        // Otherwise, sqlx would return cached types, even after the table has changed.
        connection.clear_cached_statements().await?;
        let mismatches =
            statement
                .columns()
                .iter()
                .zip(columns)
                .filter_map(|(column, (name, ty))| {
                    let (found, declared) = (
                        column.type_info(),
                        &stored.column::<Self>(name)?.declared_type,
                    );
                    let (mismatch, wanted) = match ty.written.name() {
                        _ if is_label(&ty.written, found) => return None,
                        // sqlx accepts this, but the server refuses most bytes in a text.
                        "BLOB" if is_text(found) => (
                            ty.mismatch_with(name, declared),
                            "a binary type (a UUID as text is a `uuid::fmt::Hyphenated`)",
                        ),
                        "BINARY" => (ty.mismatch(name, found, declared)?, "JSON"),
                        _ => return ty.mismatch(name, found, declared),
                    };
                    Some(ColumnMismatch {
                        wanted: wanted.to_owned(),
                        ..mismatch
                    })
                });
        Ok(mismatches.collect())
    }
}

/// The number of the error with which the server has refused a statement.
fn refusal<T>(result: SqlResult<T>) -> SqlResult<Option<u16>> {
    match result {
        Ok(_) => Ok(None),
        Err(error) if is_refusal(&error) => Ok(error_number(&error)),
        Err(error) => Err(error),
    }
}

/// Runs a query whose arguments are the name and the database of a table.
async fn about<T: FromRow>(
    connection: &mut MySqlConnection,
    table: &Table,
    sql: &str,
) -> SqlResult<Vec<T>> {
    let bound = Bound::new(sql, &[(&table.name).into(), (&table.schema).into()], &[])?;
    let rows = bound.query().fetch_all(connection).await?;
    rows.iter().map(|row| decode(row)).collect()
}

/// A row of `table_indexes.sql`.
type IndexPart = (String, bool, String, Option<String>);

/// `expressions` has those of the generated columns.
fn index(
    parts: &[IndexPart],
    table: &StoredTable,
    expressions: &[(String, String)],
) -> StoredIndex {
    // A part such as `if(deleted_at IS NULL, 1, NULL)` takes the place of `WHERE` in an index.
    let is_filter = |sql: &str| {
        let read = table
            .columns
            .iter()
            .filter(|column| sql.contains(&MySql::quote_name(&column.name)));
        parts.len() > 1 && has_word(sql, "is null") && read.count() == 1
    };
    let mut index = StoredIndex::default();
    for (name, is_unique, column, expression) in parts {
        (index.name, index.is_unique) = (name.clone(), *is_unique);
        let generated = expressions
            .iter()
            .find(|(name, _)| name == column)
            .map(|(_, sql)| sql);
        match expression.as_ref().or(generated) {
            None => index.columns.push(column.clone()),
            Some(sql) if is_filter(sql) => {
                (index.is_partial, index.condition) = (true, Some(sql.clone()))
            }
            Some(sql) => {
                index.columns.push(String::new());
                index
                    .definition
                    .get_or_insert_default()
                    .extend([sql.as_str(), " "]);
            }
        }
    }
    index
}

/// The labels in a type such as `enum('new','it''s paid')`.
fn labels(declared: &str) -> Vec<String> {
    let mut chars = declared
        .strip_prefix("enum(")
        .unwrap_or_default()
        .chars()
        .peekable();
    let mut labels = Vec::new();
    while chars.any(|c| c == '\'') {
        let label = std::iter::from_fn(|| match chars.next()? {
            '\'' => chars.next_if_eq(&'\''),
            '\\' => chars.next(),
            other => Some(other),
        });
        labels.push(label.collect());
    }
    labels
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn labels_can_contain_quotes_and_commas() {
        assert_eq!(
            labels(r"enum('a','','b'',''c','d\\')"),
            ["a", "", "b','c", r"d\"]
        );
        assert!(labels("set('a')").is_empty());
    }
}
