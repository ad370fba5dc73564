use std::sync::atomic::Ordering;
use std::time::Duration;

use outbox_tests::Fixture;
use sqlx::postgres::PgConnectOptions;
use sqlx::{ConnectOptions, Postgres};

use crate::proof::shop::{self, LOAD};
use crate::proof::writers::{Load, open_accounts};

/// Cuts all connections to a database and returns their number.
async fn cut_connections(server: &mut sqlx::PgConnection, database: &str) -> i64 {
    sqlx::query_scalar(
        "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE datname = $1",
    )
    .bind(database)
    .fetch_one(server)
    .await
    .unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn connections_that_are_cut_at_random_lose_and_repeat_nothing() {
    let fixture = outbox_tests::postgres().await;
    let mut rng = outbox_test_support::rng();
    let load = Load {
        events: 4_000,
        writers: 8,
        wait: 20_000,
        may_fail: true,
        ..LOAD
    };
    open_accounts(&fixture.outbox, load.accounts).await;
    shop::create_tables(&fixture.outbox).await;
    // Neither the app nor the writers are restarted.
    let app = shop::start_app(&fixture.outbox).await;
    let mut writing = {
        let (outbox, mut rng) = (fixture.outbox.clone(), rng.fork());
        tokio::spawn(async move { load.run(&outbox, &mut rng).await })
    };
    let (mut server, database) = connect_to_server(&fixture).await;
    let mut cuts = 0;
    let counts = loop {
        let pause = Duration::from_millis(rng.u64(50..500));
        tokio::select! {
            counts = &mut writing => break counts.unwrap(),
            () = tokio::time::sleep(pause) => cuts += cut_connections(&mut server, &database).await,
        }
    };
    shop::wait_for_all_effects(&fixture).await;
    shop::assert_exact_effects(&fixture).await;
    assert!(cuts > 0 && counts.failed.load(Ordering::SeqCst) > 0);
    let health = app.health();
    let healthy = health.wait_for(|health| health.is_healthy());
    let in_time = tokio::time::timeout(Duration::from_secs(60), healthy).await;
    assert!(in_time.is_ok(), "{:?}", health.get());
    app.shutdown().await.unwrap();
    println!("{counts:?}, {cuts} connections were cut");
}

/// Opens a connection that is not cut. Returns it with the name of the fixture's database.
async fn connect_to_server(fixture: &Fixture<Postgres>) -> (sqlx::PgConnection, String) {
    let options: PgConnectOptions = fixture.url.parse().unwrap();
    let database = options.get_database().unwrap().to_owned();
    let server = options.database("postgres").connect().await.unwrap();
    (server, database)
}
