//! A key store with the connections of the user's pool.

use std::time::Duration;

use outbox_personal_data::KeyStore;
use outbox_runtime::Outbox;
use outbox_runtime::relay::WalOptions;
use outbox_servers::{Kind, Server, Setup};
use outbox_tests::{
    RecordingPublisher, RunningRelay, TestDatabase, insert_events, postgres_on, quick,
};
use sqlx::postgres::{PgConnectOptions, PgPoolOptions};
use sqlx::{Executor, Pool};

use crate::{KeyDatabase, OLD, encrypt, masters, on_both_key_stores, read, uncached};

on_both_key_stores!(the_store_works_while_the_pool_has_no_free_connection);

async fn the_store_works_while_the_pool_has_no_free_connection<DB: TestDatabase>(
    database: KeyDatabase<DB>,
) {
    let options = database.pool.options().clone().max_connections(1);
    let pool: Pool<DB> = options.connect(&database.url).await.unwrap();
    let _of_handler = pool.acquire().await.unwrap();
    assert!(
        KeyStore::connect_with(&pool, masters(&[OLD]))
            .await
            .is_err()
    );
    let keys = uncached(
        KeyStore::migrate_with(&pool, masters(&[OLD]))
            .await
            .unwrap(),
    );
    let value = encrypt(&keys, "1", "ada").await;
    assert_eq!(read(&database.keys().await, &value).await.unwrap(), "ada");
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn the_store_and_log_tailing_follow_a_rotated_password() {
        let server = Server::start_with(
            Kind::Postgres,
            Setup::default().credentials("admin", "admin"),
        )
        .unwrap();
        let fixture = postgres_on(server.url()).await;
        fixture
            .run_sql(
                "CREATE ROLE shop SUPERUSER LOGIN PASSWORD 'first'; CREATE SCHEMA keys;
        CREATE PUBLICATION outbox_wake FOR TABLE outbox_message",
            )
            .await;
        let options = fixture
            .url
            .parse::<PgConnectOptions>()
            .unwrap()
            .username("shop");
        let pool = PgPoolOptions::new().after_connect(|connection, _| {
            Box::pin(async move {
                connection
                    .execute("SET search_path = keys, public")
                    .await
                    .map(drop)
            })
        });
        let pool = pool.connect_lazy_with(options.clone().password("first"));
        let keys = uncached(
            KeyStore::migrate_with(&pool, masters(&[OLD]))
                .await
                .unwrap(),
        );
        let value = encrypt(&keys, "1", "ada").await;
        assert_eq!(
            fixture
                .number("SELECT count(*) FROM keys.personal_key")
                .await,
            1
        );
        let (publisher, hour) = (RecordingPublisher::new(), Duration::from_secs(3_600));
        let tailing = quick()
            .poll_interval(hour, hour)
            .wake_from_wal(WalOptions::new());
        let _relay =
            RunningRelay::start_with(&Outbox::new("test", pool.clone()), &publisher, tailing);
        let streams = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'";
        fixture.wait_for(streams, 1).await;

        fixture.run_sql("ALTER ROLE shop PASSWORD 'second'").await;
        fixture
        .run_sql(
            "SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE usename = 'shop'",
        )
        .await;
        assert!(keys.decrypt(&value).await.is_err());
        pool.set_connect_options(options.password("second"));
        assert_eq!(read(&keys, &value).await.unwrap(), "ada");
        fixture.wait_for(streams, 1).await;
        fixture.run_sql(&insert_events("a", [1])).await;
        publisher.wait_for(1).await;
    }
}
