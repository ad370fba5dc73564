//! Listings of the chapter on databases and migrations.

use std::error::Error as StdError;
use std::path::Path;

use book_listings::{SqliteFile, postgres, postgres_database};
use outbox_runtime::Error;
use outbox_runtime::app::App;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use sqlx::migrate::Migrator;
use sqlx::sqlite::{
    SqliteConnectOptions, SqliteJournalMode, SqlitePool, SqlitePoolOptions, SqliteSynchronous,
};
use sqlx::{PgPool, Postgres, Row};

#[domain_event(version = 1)]
pub struct LampSwitched {
    pub on: bool,
}

async fn switch<DB: Backend>(outbox: &Outbox<DB>) -> Result<(), Error> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.raise(LampSwitched { on: true })?;
    uow.commit().await
}

// ANCHOR: sqlite
async fn open_sqlite(file: &Path) -> Result<SqlitePool, sqlx::Error> {
    let options = SqliteConnectOptions::new()
        .filename(file)
        .create_if_missing(true)
        .journal_mode(SqliteJournalMode::Wal) // readers and the writer don't block each other
        .synchronous(SqliteSynchronous::Full); // a commit survives a power cut
    SqlitePoolOptions::new()
        .max_connections(8)
        .connect_with(options)
        .await
}
// ANCHOR_END: sqlite

#[tokio::test]
async fn sqlite_opens() -> Result<(), Box<dyn StdError>> {
    let folder = SqliteFile::with_tables("").await;
    let outbox = Outbox::new("house", open_sqlite(&folder.folder().join("a.db")).await?);
    outbox.migrate().await?;
    outbox.migrate().await?; // again is fine
    Ok(switch(&outbox).await?)
}

fn write_migrations<DB: Backend>(outbox: &Outbox<DB>, folder: &Path) -> std::io::Result<()> {
    // ANCHOR: files
    for migration in outbox.migrations() {
        let number = 1000 + migration.version; // your own files don't use these numbers
        let file = folder.join(format!("{number}_{}.sql", migration.name));
        if !file.exists() {
            std::fs::write(file, migration.sql.as_bytes())?;
        }
    }
    // ANCHOR_END: files
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_sql_lives_among_own_migrations() -> Result<(), Box<dyn StdError>> {
    let pool = postgres("databases", "").await;
    let project = tempfile::tempdir()?;
    let folder = project.path().join("migrations");
    std::fs::create_dir(&folder)?;
    let own = "CREATE TABLE lamps (id BIGINT PRIMARY KEY)";
    std::fs::write(folder.join("0001_lamps.sql"), own)?;
    let outbox = Outbox::new("house", pool.clone());
    write_migrations(&outbox, &folder)?;
    // An older release can have written other comments.
    for entry in std::fs::read_dir(&folder)? {
        let path = entry?.path();
        let sql = std::fs::read_to_string(&path)?;
        std::fs::write(&path, format!("-- An older comment.\n{sql}"))?;
    }
    for _ in 0..2 {
        Migrator::new(folder.as_path()).await?.run(&pool).await?;
        write_migrations(&outbox, &folder)?;
    }
    outbox.check_migrations().await?;
    outbox.migrate().await?; // finds nothing to do
    Ok(switch(&outbox).await?)
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn own_migrations_and_ours_run_in_either_order() -> Result<(), Box<dyn StdError>> {
    for ours_first in [true, false] {
        let pool = postgres("databases", "").await;
        let project = tempfile::tempdir()?;
        let folder = project.path().join("migrations");
        std::fs::create_dir(&folder)?;
        std::fs::write(
            folder.join("0001_lamps.sql"),
            "CREATE TABLE lamps (id BIGINT PRIMARY KEY)",
        )?;
        let outbox = Outbox::new("house", pool.clone());
        let migrator = Migrator::new(folder).await?;
        if ours_first {
            outbox.migrate().await?;
            migrator.run(&pool).await?;
        } else {
            migrator.run(&pool).await?;
            outbox.migrate().await?;
        }
        switch(&outbox).await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_database_without_tables_is_recognised() -> Result<(), Box<dyn StdError>> {
    let pool = postgres("databases", "").await;
    let outbox = Outbox::new("house", pool);
    let answer = outbox.check_migrations().await;
    assert!(matches!(answer, Err(Error::NotMigrated { found: 0, .. })));
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn two_services_share_a_database_by_prefix() -> Result<(), Box<dyn StdError>> {
    let pool = postgres("databases", "").await;
    // ANCHOR: prefix
    let house = Outbox::builder("house", pool.clone())
        .prefix("house_")
        .build()?;
    let garden = Outbox::builder("garden", pool).prefix("garden_").build()?;
    house.migrate().await?; // house_outbox_message and the others
    garden.migrate().await?; // garden_outbox_message and the others
    // ANCHOR_END: prefix
    switch(&house).await?;
    let count = |table| sqlx::query_scalar::<_, i64>(table).fetch_one(house.pool());
    assert_eq!(count("SELECT count(*) FROM house_outbox_message").await?, 1);
    assert_eq!(
        count("SELECT count(*) FROM garden_outbox_message").await?,
        0
    );
    Ok(())
}

#[idempotent_handler(consumer = "record-switch", key = "{message_id}")]
async fn record_switch(
    _event: Envelope<LampSwitched>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<()> {
    let insert = sqlx::query("INSERT INTO switches DEFAULT VALUES");
    insert.execute(uow.connection().await?).await?;
    Ok(())
}

async fn switches(pool: &PgPool) -> Result<i64, sqlx::Error> {
    let count = sqlx::query_scalar("SELECT count(*) FROM switches");
    count.fetch_one(pool).await
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_accepted_change_that_is_not_made_has_no_effect() -> Result<(), Box<dyn StdError>> {
    let pool = postgres("databases", "").await;
    // ANCHOR: accept
    let outbox = Outbox::builder("shop", pool)
        .accept_change("field discount of plan.renewal-due")
        .build()?;
    // ANCHOR_END: accept
    outbox.migrate().await?;
    assert!(outbox.missing_migrations().await?.is_empty());
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_renamed_service_keeps_its_group() -> Result<(), Box<dyn StdError>> {
    let pool = postgres("databases", "CREATE TABLE switches (id SERIAL)").await;
    let app_of = |outbox: &Outbox<Postgres>| App::new(outbox.clone()).database_broker();
    let old = Outbox::new("orders", pool.clone());
    old.migrate().await?;
    let running = app_of(&old).start().await?;
    switch(&old).await?;
    eventually!(switches(&pool).await? == 1);
    running.shutdown().await?;
    // This event waits for the renamed service.
    switch(&old).await?;

    let without_group = app_of(&Outbox::new("ordering", pool.clone()));
    let refusal = without_group
        .start()
        .await
        .err()
        .ok_or("a new group has started")?;
    assert!(format!("{refusal:?}").contains("`orders`"), "{refusal:?}");

    // ANCHOR: rename
    let outbox = Outbox::new("ordering", pool); // its name was "orders"
    outbox.migrate().await?;
    let app = App::new(outbox.clone())
        .database_broker()
        .consumer_options(ConsumerOptions::new().group("orders"));
    // ANCHOR_END: rename
    let running = app.start().await?;
    eventually!(switches(outbox.pool()).await? >= 2);
    running.shutdown().await?;
    assert_eq!(switches(outbox.pool()).await?, 2);
    let groups = sqlx::query_scalar("SELECT DISTINCT consumer_group FROM outbox_subscription");
    let groups: Vec<String> = groups.fetch_all(outbox.pool()).await?;
    assert_eq!(groups, ["orders"]);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_schema_holds_the_tables_on_postgres() -> Result<(), Box<dyn StdError>> {
    let pool = postgres_database().await;
    let outbox = Outbox::builder("house", pool.clone())
        .schema("messaging")
        .build()?;
    outbox.migrate().await?; // creates the schema too
    switch(&outbox).await?;
    // What a trigger, or a program in another language, would do.
    sqlx::raw_sql(include_str!("../sql/foreign_writer.sql"))
        .execute(&pool)
        .await?;
    let row = sqlx::query("SELECT count(*) FROM messaging.outbox_message")
        .fetch_one(&pool)
        .await?;
    assert_eq!(row.get::<i64, _>(0), 2);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn finished_rows_are_removed() -> Result<(), Box<dyn std::error::Error>> {
    use outbox_runtime::retention::{Cleaner, Removed};
    use std::time::Duration;

    let pool = postgres("databases", "").await;
    let outbox = Outbox::new("shop", pool);
    outbox.migrate().await?;
    // ANCHOR: retention
    use outbox_runtime::retention::{Keep, Retention};

    let day = Duration::from_secs(24 * 3600);
    let retention = Retention::for_age(30 * day)
        .keep_keys_without_message_id()
        .outbox(Keep::for_age(7 * day).at_least(10_000))
        .journal(Keep::for_age(7 * day));
    // ANCHOR_END: retention
    // ANCHOR: long_keys
    let retention = retention.inbox_of(["ledger", "tax"], Keep::for_age(7 * 366 * day));
    // ANCHOR_END: long_keys
    assert!(
        retention
            .to_string()
            .contains("ledger and tax for 2562 days")
    );
    let removed = Cleaner::new(outbox, retention)?.clean_once().await?;
    assert_eq!(removed, Removed::default());
    Ok(())
}
