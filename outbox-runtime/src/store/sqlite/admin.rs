use sqlx::sqlite::{SqliteConnection, SqliteTypeInfo};
use sqlx::{AssertSqlSafe, Sqlite, Type, TypeInfo};

use crate::store::driver::row::{FromRow, decode};
use crate::store::mapping::conversion::{Affinity, Conversion};
use crate::store::{
    AdminStore, ColumnMismatch, ColumnType, Dialect, SqlResult, StoredColumn, StoredTable, Table,
};

const FIND: &str = include_str!("sql/table_find.sql");
const KIND: &str = include_str!("sql/table_kind.sql");
const COLUMNS: &str = include_str!("sql/table_columns.sql");
const FOREIGN_KEYS: &str = include_str!("sql/table_foreign_keys.sql");
const INDEXES: &str = include_str!("sql/table_indexes.sql");

impl AdminStore for Sqlite {
    const IGNORES_CASE: bool = true;

    async fn describe_table(
        connection: &mut SqliteConnection,
        table: &Table,
    ) -> SqlResult<StoredTable> {
        // It makes the connection notice that another one has changed the schema.
        sqlx::query("SELECT 1 FROM sqlite_master LIMIT 1")
            .execute(&mut *connection)
            .await?;
        let found: Vec<(String, String)> =
            about(connection, table, table.schema.as_deref(), FIND).await?;
        let Some((schema, _)) = found.first() else {
            return Ok(StoredTable::default());
        };
        let schema = Some(schema.as_str());
        let mut found = about(connection, table, schema, KIND).await?;
        let mut stored: StoredTable = found.pop().unwrap_or_default();
        stored.columns = about(connection, table, schema, COLUMNS).await?;
        stored.foreign_keys = about(connection, table, schema, FOREIGN_KEYS).await?;
        if let Some(indexes) = &mut stored.indexes {
            *indexes = about(connection, table, schema, INDEXES).await?;
        }
        Ok(stored)
    }

    async fn mismatches(
        connection: &mut SqliteConnection,
        table: &Table,
        stored: &StoredTable,
        columns: &[(&str, &ColumnType<Self>)],
    ) -> SqlResult<Vec<ColumnMismatch>> {
        let mismatch = |(name, wanted): &(&str, &ColumnType<Self>)| {
            let column = stored.column::<Self>(name)?;
            let found = stored_type(wanted.written.clone(), column);
            wanted.mismatch(name, &found, &column.declared_type)
        };
        let mut mismatches: Vec<_> = columns.iter().filter_map(mismatch).collect();
        if mismatches.is_empty() {
            let is_id = |(name, _): &&(&str, _)| table.columns.ids.iter().any(|id| id == name);
            for (name, wanted) in columns.iter().filter(is_id) {
                mismatches.extend(id_mismatch(connection, table, name, wanted).await?);
            }
        }
        Ok(mismatches)
    }
}

/// Runs a query whose arguments are the name and the schema of a table.
async fn about<T: FromRow + Send + Unpin>(
    connection: &mut SqliteConnection,
    table: &Table,
    schema: Option<&str>,
    sql: &str,
) -> SqlResult<Vec<T>> {
    let sql = sql.replace("{schema}", &Sqlite::quote_name(schema.unwrap_or_default()));
    let query = sqlx::query(AssertSqlSafe(sql))
        .bind(&table.name)
        .bind(schema);
    query
        .try_map(|row| decode(&row))
        .fetch_all(connection)
        .await
}

/// Finds ids that are stored as texts but written as blobs, or the other way round, such as UUIDs. A text never equals
/// a blob, so no aggregate would be found by its id.
async fn id_mismatch(
    connection: &mut SqliteConnection,
    table: &Table,
    column: &str,
    id: &ColumnType<Sqlite>,
) -> SqlResult<Option<ColumnMismatch>> {
    let (quoted, table) = (Sqlite::quote_name(column), table.quoted::<Sqlite>());
    let sql = format!("SELECT upper(typeof({quoted})) FROM {table} LIMIT 1");
    let stored: Option<String> = sqlx::query_scalar(AssertSqlSafe(sql))
        .fetch_optional(connection)
        .await?;
    let is_mismatch = |stored: &String| {
        matches!(
            (stored.as_str(), id.written.name()),
            ("TEXT", "BLOB") | ("BLOB", "TEXT")
        )
    };
    let stored = stored.filter(is_mismatch);
    Ok(stored.map(|stored| id.mismatch_with(column, &stored)))
}

/// Returns the type that a value has after SQLite has stored it.
///
/// Texts are only converted if they look like numbers, so a save checks each one, and their type is returned unchanged.
fn stored_type(written: SqliteTypeInfo, column: &StoredColumn) -> SqliteTypeInfo {
    let is_number = matches!(written.name(), "INTEGER" | "BOOLEAN" | "REAL");
    match column.conversion {
        Some(Conversion::Affinity(affinity)) if is_number => match affinity {
            // SQLite stores a float without a fraction as an integer.
            Affinity::Number => <i64 as Type<Sqlite>>::type_info(),
            Affinity::Real => <f64 as Type<Sqlite>>::type_info(),
            Affinity::Text => <String as Type<Sqlite>>::type_info(),
        },
        _ => written,
    }
}

#[cfg(test)]
mod tests {
    use sqlx::Pool;
    use sqlx::sqlite::SqlitePoolOptions;
    use uuid::Uuid;
    use uuid::fmt::Hyphenated;

    use super::*;
    use crate::store::TableMapping;

    crate::typed_id! { struct TextId(Hyphenated); }

    /// Checks a table whose ids have the type `Id`.
    async fn mismatches<Id: Type<Sqlite>>(pool: &Pool<Sqlite>) -> Vec<(String, String)> {
        let table = TableMapping::new("customers", "id", "version").root;
        let mut connection = pool.acquire().await.unwrap();
        let stored = Sqlite::describe_table(&mut connection, &table).await;
        let id = [("id", &ColumnType::of::<Id>())];
        let found = Sqlite::mismatches(&mut connection, &table, &stored.unwrap(), &id).await;
        let found = found.unwrap().into_iter();
        found.map(|found| (found.declared, found.wanted)).collect()
    }

    async fn run(pool: &Pool<Sqlite>, sql: &'static str) {
        sqlx::raw_sql(sql).execute(pool).await.unwrap();
    }

    #[tokio::test]
    async fn ids_that_are_texts_for_one_side_and_blobs_for_the_other_are_reported() {
        let pool = SqlitePoolOptions::new()
            .max_connections(1)
            .connect("sqlite::memory:")
            .await
            .unwrap();
        let table = "CREATE TABLE customers (id TEXT PRIMARY KEY, version INTEGER NOT NULL)";
        run(&pool, table).await;
        assert!(mismatches::<Uuid>(&pool).await.is_empty());

        let row = "INSERT INTO customers VALUES ('0195393e-3b5f-7c0e-8d43-111111111111', 1)";
        run(&pool, row).await;
        let found = mismatches::<Uuid>(&pool).await;
        assert_eq!(found, [("TEXT".to_owned(), "BLOB".to_owned())]);
        assert!(mismatches::<TextId>(&pool).await.is_empty());
        assert!(mismatches::<String>(&pool).await.is_empty());

        run(&pool, "UPDATE customers SET id = randomblob(16)").await;
        assert!(mismatches::<Uuid>(&pool).await.is_empty());
        let found = mismatches::<TextId>(&pool).await;
        assert_eq!(found, [("BLOB".to_owned(), "TEXT".to_owned())]);
    }
}
