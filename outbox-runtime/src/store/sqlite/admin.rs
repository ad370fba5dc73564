use sqlx::sqlite::SqliteTypeInfo;
use sqlx::{AssertSqlSafe, Pool, Sqlite, Type, TypeInfo};

use crate::store::{AdminStore, ColumnMismatch, ColumnType, Dialect, Error, TableMapping};

impl AdminStore for Sqlite {
    const IGNORES_CASE: bool = true;

    async fn keeps_prepared_statements(_: &Pool<Self>) -> Result<bool, Error> {
        Ok(true)
    }

    async fn columns(pool: &Pool<Self>, table: &TableMapping) -> Result<Vec<String>, Error> {
        sqlx::query_scalar(include_str!("sql/table_columns.sql"))
            .bind(&table.table)
            .bind(&table.schema)
            .fetch_all(pool)
            .await
            .map_err(Error::database(
                "reading the columns of an aggregate's table",
            ))
    }

    async fn mismatches(
        pool: &Pool<Self>,
        table: &TableMapping,
        types: &[ColumnType<Self>],
    ) -> Result<Vec<ColumnMismatch>, Error> {
        let columns: Vec<(String, String)> = sqlx::query_as(include_str!("sql/table_columns.sql"))
            .bind(&table.table)
            .bind(&table.schema)
            .fetch_all(pool)
            .await
            .map_err(Error::database(
                "reading the column types of an aggregate's table",
            ))?;
        let loaded = table.loaded_names().zip(types);
        let mut mismatches: Vec<_> = loaded
            .filter_map(|(name, wanted)| {
                let is_it = |(column, _): &&(String, String)| Self::is_same_column(column, name);
                let (_, declared) = columns.iter().find(is_it)?;
                let stored = stored_type(wanted.written.clone(), declared);
                wanted.mismatch(name, &stored, declared)
            })
            .collect();
        if mismatches.is_empty()
            && let Some(id) = types.first()
        {
            mismatches.extend(id_mismatch(pool, table, id).await?);
        }
        Ok(mismatches)
    }

    async fn lacks_unique_id(pool: &Pool<Self>, table: &TableMapping) -> Result<bool, Error> {
        sqlx::query_scalar(include_str!("sql/table_lacks_unique_id.sql"))
            .bind(&table.table)
            .bind(&table.schema)
            .bind(&table.id)
            .fetch_one(pool)
            .await
            .map_err(Error::database(
                "reading the indexes of an aggregate's table",
            ))
    }
}

/// Finds ids that are stored as texts but written as blobs, or the other way round, such as UUIDs. A text never equals
/// a blob, so no aggregate would be found by its id.
async fn id_mismatch(
    pool: &Pool<Sqlite>,
    table: &TableMapping,
    id: &ColumnType<Sqlite>,
) -> Result<Option<ColumnMismatch>, Error> {
    let (column, table_name) = (
        Sqlite::quote_name(&table.id),
        table.quoted_table::<Sqlite>(),
    );
    let sql = format!("SELECT upper(typeof({column})) FROM {table_name} LIMIT 1");
    let stored: Option<String> = sqlx::query_scalar(AssertSqlSafe(sql))
        .fetch_optional(pool)
        .await
        .map_err(Error::database("reading the type of an aggregate's ids"))?;
    let is_mismatch = |stored: &String| {
        matches!(
            (stored.as_str(), id.written.name()),
            ("TEXT", "BLOB") | ("BLOB", "TEXT")
        )
    };
    let stored = stored.filter(is_mismatch);
    Ok(stored.map(|stored| id.mismatch_with(&table.id, &stored)))
}

/// Returns the type that a value has after SQLite has stored it.
///
/// SQLite columns accept values of every type, but convert numbers according to the declared type:
/// <https://sqlite.org/datatype3.html#determination_of_column_affinity>. Texts are only converted if they look like
/// numbers, so this function returns their type unchanged.
fn stored_type(written: SqliteTypeInfo, declared: &str) -> SqliteTypeInfo {
    let declared = declared.to_ascii_uppercase();
    let has = |words: &[&str]| words.iter().any(|word| declared.contains(word));
    let is_integer = matches!(written.name(), "INTEGER" | "BOOLEAN");
    let is_real = written.name() == "REAL";
    if !is_integer && !is_real {
        written
    } else if has(&["INT"]) {
        <i64 as Type<Sqlite>>::type_info()
    } else if has(&["CHAR", "CLOB", "TEXT"]) {
        <String as Type<Sqlite>>::type_info()
    } else if declared.is_empty() || has(&["BLOB", "ANY"]) {
        written
    } else if has(&["REAL", "FLOA", "DOUB"]) {
        <f64 as Type<Sqlite>>::type_info()
    } else {
        // SQLite stores a float without a fraction as an integer.
        <i64 as Type<Sqlite>>::type_info()
    }
}

#[cfg(test)]
mod tests {
    use sqlx::sqlite::SqlitePoolOptions;
    use uuid::Uuid;
    use uuid::fmt::Hyphenated;

    use super::*;
    use crate::store::ColumnTypes;

    crate::typed_id! { struct TextId(Hyphenated); }

    /// Checks a table whose ids have the type `Id`.
    async fn mismatches<Id: Type<Sqlite>>(pool: &Pool<Sqlite>) -> Vec<(String, String)> {
        let mut types = ColumnTypes::<Sqlite>::default();
        types.value::<Id>();
        types.version();
        let table = TableMapping::new("customers", "id", "version");
        let found = Sqlite::mismatches(pool, &table, types.all()).await;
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
