//! PostgreSQL as administrators set it up: strict isolation, few privileges, and two-phase commit.

use futures_util::future::try_join_all;
use outbox_runtime::Outbox;
use outbox_servers::{Kind, Server};
use outbox_test_support::eventually;
use outbox_tests::{TestDatabase, insert_events, postgres, postgres_on};
use sqlx::{PgPool, Postgres};

async fn outbox_with(pool: &PgPool, setting: (&str, &str)) -> Outbox<Postgres> {
    let options = (*pool.connect_options()).clone().options([setting]);
    let pool = PgPool::connect_with(options).await.unwrap();
    Outbox::builder("shop", pool)
        .schema("shop")
        .build()
        .unwrap()
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn concurrent_migrations_succeed_under_strict_isolation() {
    for level in ["repeatable read", "serializable"] {
        let (pool, _) = Postgres::create().await;
        let outbox = outbox_with(&pool, ("default_transaction_isolation", level)).await;
        try_join_all((0..4).map(|_| outbox.migrate()))
            .await
            .unwrap();
        outbox.check_migrations().await.unwrap();
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn migrating_needs_no_privilege_beyond_its_work() {
    let fixture = postgres().await;
    fixture
        .run_sql("CREATE SCHEMA shop AUTHORIZATION pg_monitor")
        .await;
    let owner = outbox_with(&fixture.pool, ("role", "pg_monitor")).await;
    owner.migrate().await.unwrap();
    let reader = outbox_with(&fixture.pool, ("role", "pg_read_all_data")).await;
    reader.migrate().await.unwrap();
    reader.check_migrations().await.unwrap();
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_check_names_a_prepared_transaction() {
    let start = tokio::task::spawn_blocking(|| Server::start(Kind::Postgres));
    let mut server = start.await.unwrap().unwrap();
    let pool = PgPool::connect(server.url()).await.unwrap();
    Postgres::run_sql(&pool, "ALTER SYSTEM SET max_prepared_transactions = 1").await;
    pool.close().await;
    server.stop();
    server.run().unwrap();
    let fixture = postgres_on(server.url()).await;
    let insert = insert_events("a", [1]);
    fixture
        .run_sql(&format!("BEGIN; {insert}; PREPARE TRANSACTION 'it''s'"))
        .await;
    let remedies = async || {
        let findings = fixture
            .outbox
            .operations()
            .check_database()
            .await
            .unwrap()
            .findings
            .into_iter();
        let prepared = findings.filter(|one| one.code == "prepared_transaction");
        prepared.map(|one| one.remedy).collect::<Vec<_>>()
    };
    eventually!(remedies().await.len() == 1);
    let remedy = remedies().await.remove(0);
    fixture.run_sql(remedy.split_once("; or ").unwrap().1).await;
    assert_eq!(remedies().await, [""; 0]);
}
