use sqlx::TypeInfo;
use sqlx::sqlite::{Sqlite, SqliteTypeInfo};

use crate::store::mapping::Syntax;
use crate::store::{Dialect, Table};

impl Syntax for Sqlite {
    const BIGINT: &'static str = "INTEGER";
    const BYTES_TYPE: &'static str = "BLOB";
    const TIME_TYPE: &'static str = "DATETIME";
    const IDENTITY: &'static str = "";
    const ROW_ID: &'static str = "c._rowid_";

    /// `quote` ends a text at its first NUL.
    fn fingerprint(columns: &[String]) -> String {
        let quote = |column| {
            format!("iif(typeof({column}) = 'text', json_quote({column}), quote({column}))")
        };
        format!(
            "CAST({} AS BLOB)",
            Vec::from_iter(columns.iter().map(quote)).join(" || ',' || ")
        )
    }

    fn type_sql(ty: &SqliteTypeInfo) -> String {
        ty.name().to_owned()
    }

    /// The schema belongs to the index.
    fn index_on(table: &Table, name: &str) -> String {
        let names = table.schema.as_deref().into_iter().chain([name]);
        format!(
            "{} ON {}",
            Vec::from_iter(names.map(Self::quote_name)).join("."),
            Self::referenced(table)
        )
    }

    fn referenced(table: &Table) -> String {
        Self::quote_name(&table.name)
    }

    fn text_literal(text: &str) -> String {
        format!("'{}'", text.replace('\'', "''"))
    }
}
