//! Listings of the chapter on custom persistence.

use std::collections::BTreeMap;

use book_listings::postgres;
use outbox_runtime::prelude::*;
use sqlx::{PgConnection, Postgres};

// ANCHOR: custom
use outbox_runtime::{CustomPersistence, RowLock};
use sqlx::types::Json;

#[aggregate(persistence = custom)]
pub struct Basket {
    id: i64,
    quantities: BTreeMap<String, i64>,
    root: AggregateRoot,
}

#[async_trait::async_trait]
impl CustomPersistence<Postgres> for Basket {
    async fn load(db: &mut PgConnection, id: &i64, lock: RowLock) -> sqlx::Result<Option<Self>> {
        if lock == RowLock::ForUpdate {
            // Lock first: a statement that has waited for the lock would read old lines.
            let sql = "SELECT 1 FROM basket WHERE id = $1 FOR UPDATE";
            sqlx::query(sql).bind(id).execute(&mut *db).await?;
        }
        // One statement, so that the lines belong to the version.
        let sql = "SELECT version,
                   (SELECT coalesce(jsonb_object_agg(sku, quantity), '{}')
                    FROM basket_line WHERE basket_id = basket.id)
                   FROM basket WHERE id = $1";
        let row: Option<(i64, Json<BTreeMap<String, i64>>)> =
            sqlx::query_as(sql).bind(id).fetch_optional(db).await?;
        Ok(row.map(|(version, Json(quantities))| Self {
            id: *id,
            quantities,
            root: AggregateRoot::at_version(version),
        }))
    }

    async fn insert(&self, db: &mut PgConnection) -> sqlx::Result<bool> {
        let sql = "INSERT INTO basket (version, id) VALUES ($1, $2) ON CONFLICT (id) DO NOTHING";
        let query = sqlx::query(sql).bind(self.root.version()).bind(self.id);
        let inserted = query.execute(&mut *db).await?.rows_affected() == 1;
        if inserted {
            self.write_lines(db).await?;
        }
        Ok(inserted)
    }

    async fn update(&self, expected: i64, db: &mut PgConnection) -> sqlx::Result<bool> {
        let sql = "UPDATE basket SET version = $1 WHERE id = $2 AND version = $3";
        let query = sqlx::query(sql).bind(self.root.version()).bind(self.id);
        let result = query.bind(expected).execute(&mut *db).await?;
        let updated = result.rows_affected() == 1;
        if updated {
            self.write_lines(db).await?;
        }
        Ok(updated)
    }

    async fn delete(&self, expected: i64, db: &mut PgConnection) -> sqlx::Result<bool> {
        // ON DELETE CASCADE deletes the lines.
        let sql = "DELETE FROM basket WHERE id = $1 AND version = $2";
        let query = sqlx::query(sql).bind(self.id).bind(expected);
        Ok(query.execute(db).await?.rows_affected() == 1)
    }
}
// ANCHOR_END: custom

impl Basket {
    async fn write_lines(&self, db: &mut PgConnection) -> sqlx::Result<()> {
        let sql = "DELETE FROM basket_line WHERE basket_id = $1";
        sqlx::query(sql).bind(self.id).execute(&mut *db).await?;
        let sql = "INSERT INTO basket_line (basket_id, sku, quantity)
                   SELECT $1, key, value::bigint FROM jsonb_each_text($2)";
        let query = sqlx::query(sql).bind(self.id).bind(Json(&self.quantities));
        query.execute(db).await?;
        Ok(())
    }
}

const TABLES: &str = "
    CREATE TABLE basket (id BIGINT PRIMARY KEY, version BIGINT NOT NULL);
    CREATE TABLE basket_line (
        basket_id BIGINT NOT NULL REFERENCES basket ON DELETE CASCADE, sku TEXT NOT NULL, quantity BIGINT NOT NULL,
        PRIMARY KEY (basket_id, sku));
";

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_custom_persistence_spans_two_tables() -> Result<()> {
    let pool = postgres("custom_persistence", TABLES).await;
    let outbox = Outbox::new("ordering", pool);
    outbox.migrate().await?;
    let mut basket = Basket {
        id: 1,
        quantities: BTreeMap::from([("lamp".to_owned(), 2)]),
        root: AggregateRoot::new(),
    };
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.add(&mut basket).await?;
    uow.commit().await?;

    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.update(&1, |basket: &mut Basket| {
        basket.quantities.insert("rug".to_owned(), 1);
    })
    .await?;
    uow.commit().await?;

    let mut uow = outbox.begin(MessageContext::new()).await?;
    let mut basket = uow.get_for_update::<Basket>(&1).await?;
    let expected = BTreeMap::from([("lamp".to_owned(), 2), ("rug".to_owned(), 1)]);
    assert_eq!(basket.quantities, expected);
    assert_eq!(basket.root().version(), 2);
    uow.remove(&mut basket).await?;
    assert!(uow.find::<Basket>(&1).await?.is_none());
    uow.commit().await
}
