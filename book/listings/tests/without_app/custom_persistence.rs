//! Listings of the chapter on custom persistence.

use std::collections::BTreeMap;

use book_listings::SqliteFile;
use outbox_runtime::prelude::*;
use outbox_runtime::{CustomPersistence, RowLock};
use sqlx::types::Json;
use sqlx::{Sqlite, SqliteConnection};

// ANCHOR: custom
#[aggregate(persistence = custom)]
pub struct Basket {
    id: i64,
    quantities: BTreeMap<String, i64>,
    root: AggregateRoot,
}

#[async_trait::async_trait]
impl CustomPersistence<Sqlite> for Basket {
    async fn load(db: &mut SqliteConnection, id: &i64, _: RowLock) -> sqlx::Result<Option<Self>> {
        // One statement, so that the lines belong to the version.
        let sql = "SELECT version,
                   (SELECT json_group_object(sku, quantity) FROM basket_line WHERE basket_id = basket.id)
                   FROM basket WHERE id = ?";
        let row: Option<(i64, Json<BTreeMap<String, i64>>)> =
            sqlx::query_as(sql).bind(id).fetch_optional(db).await?;
        Ok(row.map(|(version, Json(quantities))| Self {
            id: *id,
            quantities,
            root: AggregateRoot::at_version(version),
        }))
    }

    async fn insert(&self, db: &mut SqliteConnection) -> sqlx::Result<bool> {
        let sql = "INSERT INTO basket (version, id) VALUES (?, ?) ON CONFLICT (id) DO NOTHING";
        let query = sqlx::query(sql).bind(self.root.version()).bind(self.id);
        let inserted = query.execute(&mut *db).await?.rows_affected() == 1;
        if inserted {
            self.write_lines(db).await?;
        }
        Ok(inserted)
    }

    async fn update(&self, expected: i64, db: &mut SqliteConnection) -> sqlx::Result<bool> {
        let sql = "UPDATE basket SET version = ? WHERE id = ? AND version = ?";
        let query = sqlx::query(sql).bind(self.root.version()).bind(self.id);
        let result = query.bind(expected).execute(&mut *db).await?;
        let updated = result.rows_affected() == 1;
        if updated {
            self.write_lines(db).await?;
        }
        Ok(updated)
    }

    async fn delete(&self, expected: i64, db: &mut SqliteConnection) -> sqlx::Result<bool> {
        // ON DELETE CASCADE deletes the lines.
        let sql = "DELETE FROM basket WHERE id = ? AND version = ?";
        let query = sqlx::query(sql).bind(self.id).bind(expected);
        Ok(query.execute(db).await?.rows_affected() == 1)
    }
}

impl Basket {
    async fn write_lines(&self, db: &mut SqliteConnection) -> sqlx::Result<()> {
        let sql = "DELETE FROM basket_line WHERE basket_id = $1;
                   INSERT INTO basket_line (basket_id, sku, quantity) SELECT $1, key, value FROM json_each($2)";
        let query = sqlx::query(sql).bind(self.id).bind(Json(&self.quantities));
        query.execute(db).await?;
        Ok(())
    }
}
// ANCHOR_END: custom

const TABLES: &str = "
    CREATE TABLE basket (id INTEGER PRIMARY KEY, version INTEGER NOT NULL);
    CREATE TABLE basket_line (
        basket_id INTEGER NOT NULL REFERENCES basket ON DELETE CASCADE, sku TEXT NOT NULL, quantity INTEGER NOT NULL,
        PRIMARY KEY (basket_id, sku));
";

#[tokio::test]
async fn a_custom_persistence_spans_two_tables() -> Result<()> {
    let file = SqliteFile::with_tables(TABLES).await;
    let outbox = Outbox::new("ordering", file.pool.clone());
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
    let mut basket = uow.get::<Basket>(&1).await?;
    let expected = BTreeMap::from([("lamp".to_owned(), 2), ("rug".to_owned(), 1)]);
    assert_eq!(basket.quantities, expected);
    assert_eq!(basket.root().version(), 2);
    uow.remove(&mut basket).await?;
    assert!(uow.find::<Basket>(&1).await?.is_none());
    uow.commit().await
}
