use sqlx::TypeInfo;
use sqlx::mysql::{MySql, MySqlTypeInfo};

use crate::store::mapping::Syntax;
use crate::store::{Dialect, Table};

impl Syntax for MySql {
    const BIGINT: &'static str = "BIGINT";
    const BIGINT_IN_CAST: &'static str = "SIGNED";
    const BYTES_TYPE: &'static str = "BINARY";
    const TIME_TYPE: &'static str = "DATETIME(6)";
    const TYPE_OF_UUIDS: Option<&'static str> = Some("BINARY(16)");
    /// Ids come from `outbox_counter`. A table can have only one `AUTO_INCREMENT`, which `order_by` may need.
    const IDENTITY: &'static str = "";
    const COUNTER_CLAUSE: &'static str = " AUTO_INCREMENT";
    /// Equal rows are removed with `LIMIT`.
    const ROW_ID: &'static str = "";
    const MATERIALIZED: &'static str = "";
    const AFTER_CREATE_TABLE: &'static str = " ENGINE InnoDB CHARACTER SET utf8mb4 /*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */";
    const HAS_PARTIAL_INDEXES: bool = false;
    const CASTS_LABELS: bool = false;
    /// No variable has the isolation level of a transaction, so each one of the user counts.
    const KEEPS_SNAPSHOT: Option<&'static str> = Some("@outbox_read_committed IS NULL");

    /// Without `coalesce` on MySQL and `column_create` on MariaDB, a `FLOAT` would have only six digits.
    fn fingerprint(columns: &[String]) -> String {
        let hash = |column| {
            format!(
                "coalesce(sha2(CAST(/*M! column_create(1, */ coalesce({column}) /*M! ) */ AS BINARY), 256), '-')"
            )
        };
        format!(
            "unhex(sha2(concat({}), 256))",
            Vec::from_iter(columns.iter().map(hash)).join(", ")
        )
    }

    fn type_sql(ty: &MySqlTypeInfo) -> String {
        let name = match ty.name() {
            "VARCHAR" | "ENUM" => "LONGTEXT",
            "BLOB" => "LONGBLOB",
            // sqlx uses this type only for JSON.
            "BINARY" => "JSON",
            "TIMESTAMP" | "DATETIME" => Self::TIME_TYPE,
            "TIME" => "TIME(6)",
            "DECIMAL" => "DECIMAL(28, 8)",
            other => other,
        };
        name.to_owned()
    }

    /// An index has room for four such texts.
    fn indexed_column(definition: &str) -> String {
        definition
            .replace("LONGTEXT", "VARCHAR(191)")
            .replace("JSON", "VARCHAR(191)")
            .replace("LONGBLOB", "VARBINARY(255)")
    }

    /// A name has up to 64 characters. Its start is the table, within which it must be unique.
    fn index_on(table: &Table, name: &str) -> String {
        let name = String::from_iter(name.chars().skip(name.chars().count().saturating_sub(64)));
        format!("{} ON {}", Self::quote_name(&name), table.quoted::<Self>())
    }

    fn referenced(table: &Table) -> String {
        table.quoted::<Self>()
    }

    fn rows_after_in(rows: &[Vec<String>]) -> String {
        Vec::from_iter(rows.iter().map(|row| format!("({})", row.join(", ")))).join(", ")
    }

    fn is_after(columns: &[String], values: &[String]) -> String {
        let pairs = columns.iter().zip(values).rev();
        pairs.fold("false".to_owned(), |rest, (column, value)| {
            format!("({column} > {value} OR {column} = {value} AND {rest})")
        })
    }

    fn delete_from(table: &str, condition: &str) -> String {
        format!("DELETE c FROM {table} AS c WHERE {condition}")
    }

    fn text_literal(text: &str) -> String {
        format!("_utf8mb4 X'{}'", hex::encode(text))
    }
}
