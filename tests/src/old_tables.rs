//! Tables that lack the newest migrations, and a backup of them. They have the prefix `old_`.

use outbox_runtime::Outbox;
use sqlx::Transaction;

use crate::{Fixture, TestDatabase};

/// Creates the tables up to this migration.
pub async fn tables_at<DB: TestDatabase>(fixture: &Fixture<DB>, version: i64) -> Outbox<DB> {
    let builder = Outbox::builder("shop", fixture.pool.clone());
    let old = builder.prefix("old_").build().unwrap();
    for migration in old.migrations() {
        if migration.version <= version {
            DB::run_untranslated(&mut *fixture.pool.acquire().await.unwrap(), &migration.sql).await;
        }
    }
    old
}

/// Reads each table in one transaction, and keeps its locks, as `pg_dump` and `mysqldump --single-transaction` do.
pub async fn begin_backup<DB: TestDatabase>(fixture: &Fixture<DB>) -> Transaction<'static, DB> {
    let tables = fixture.texts(match DB::NAME {
        "SQLite" => "SELECT name FROM sqlite_schema WHERE name LIKE 'old%' AND type = 'table'",
        "MySQL" => "SELECT table_name FROM information_schema.tables WHERE table_schema = database() AND table_name LIKE 'old%'",
        _ => "SELECT tablename::text FROM pg_tables WHERE tablename LIKE 'old%'",
    });
    let mut backup = fixture.pool.begin().await.unwrap();
    for table in tables.await {
        DB::number_in(&mut backup, &format!("SELECT count(*) FROM {table}")).await;
    }
    backup
}

/// The numbers of the missing migrations.
pub async fn missing<DB: TestDatabase>(outbox: &Outbox<DB>) -> Vec<i64> {
    let migrations = outbox.missing_migrations().await.unwrap();
    migrations.iter().map(|one| one.version).collect()
}
