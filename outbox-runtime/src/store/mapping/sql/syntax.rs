use crate::store::{Dialect, Table};

/// The parts of the SQL for aggregates that depend on the database. The defaults suit PostgreSQL and SQLite.
pub trait Syntax: Dialect {
    /// The type of a 64-bit integer.
    const BIGINT: &'static str;
    /// The type of bytes.
    const BYTES_TYPE: &'static str;
    /// The target of a cast that gives the text of any value, or its bytes.
    #[cfg(feature = "testing")]
    const DUMP_TYPE: &'static str = Self::BYTES_TYPE;
    /// The type of a column for the current time.
    const TIME_TYPE: &'static str;
    /// The clause of a column whose values come from a sequence. Empty without sequences.
    const IDENTITY: &'static str;
    /// The columns that identify a row of `c` within one statement.
    const ROW_ID: &'static str;
    /// The word with which a common table expression is evaluated once. Empty without such a word.
    const MATERIALIZED: &'static str = "MATERIALIZED";
    /// [`BIGINT`](Self::BIGINT) as the target of a cast.
    const BIGINT_IN_CAST: &'static str = Self::BIGINT;
    /// The type for a `Uuid`, if it differs from sqlx's.
    const TYPE_OF_UUIDS: Option<&'static str> = None;
    /// The clause of a primary key that no field has.
    const COUNTER_CLAUSE: &'static str = Self::IDENTITY;
    /// The options at the end of `CREATE TABLE`.
    const AFTER_CREATE_TABLE: &'static str = "";
    /// Whether an index can have `WHERE`.
    const HAS_PARTIAL_INDEXES: bool = true;
    /// Whether a column with an enum type refuses a text.
    const CASTS_LABELS: bool = true;
    /// The condition that the transaction can lock a row that is newer than its snapshot. Only locking reads then see the
    /// children of that row.
    const KEEPS_SNAPSHOT: Option<&'static str> = None;

    /// An expression for bytes that are equal only if these columns have the same stored values. It must work for types
    /// without equality, and not depend on the settings of the session.
    fn fingerprint(columns: &[String]) -> String;

    /// A text as a literal, whatever the settings of the session.
    fn text_literal(text: &str) -> String;

    /// The name of a type in `CREATE TABLE`.
    fn type_sql(ty: &Self::TypeInfo) -> String;

    /// Changes the definition of a column, without its name, so that an index can contain it.
    fn indexed_column(definition: &str) -> String {
        definition.to_owned()
    }

    /// These rows between the parentheses of `IN`. SQLite uses the index only with the `SELECT`.
    fn rows_after_in(rows: &[Vec<String>]) -> String {
        format!("SELECT * FROM {}", Self::row_list(rows))
    }

    /// The condition that a row sorts after these values, in a form for which the database uses an index.
    fn is_after(columns: &[String], values: &[String]) -> String {
        format!("({}) > ({})", columns.join(", "), values.join(", "))
    }

    /// The part of `CREATE INDEX` before the columns. `name` is for a database that requires one.
    fn index_on(table: &Table, name: &str) -> String;

    /// The name of a table in a foreign key.
    fn referenced(table: &Table) -> String;

    /// The end of an insert that skips a row whose values of these columns exist.
    fn ignore_conflict(columns: &str) -> String {
        format!("ON CONFLICT ({columns}) DO NOTHING")
    }

    /// The table `v` with these rows, and the columns `column1`, `column2` and so on.
    fn row_list(rows: &[Vec<String>]) -> String {
        let rows = Vec::from_iter(rows.iter().map(|row| row.join(", ")));
        format!("(VALUES ({})) AS v", rows.join("), ("))
    }

    /// An update of a table with the alias `c` that joins a [`row_list`](Self::row_list).
    fn update_from(table: &str, sets: &str, list: &str, condition: &str) -> String {
        format!("UPDATE {table} AS c SET {sets} FROM {list} WHERE {condition}")
    }

    /// A delete from a table with the alias `c`.
    fn delete_from(table: &str, condition: &str) -> String {
        format!("DELETE FROM {table} AS c WHERE {condition}")
    }
}
