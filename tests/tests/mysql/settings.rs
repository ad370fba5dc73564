//! Settings that can lose data are refused with their remedy.

use outbox_runtime::Outbox;
use outbox_servers::{Kind, Server};
use outbox_test_support::eventually;
use outbox_tests::{RecordingPublisher, RunningRelay, insert_events, mysql, mysql_on};
use sqlx::mysql::MySqlPoolOptions;
use sqlx::{Executor, MySqlPool};

use crate::{HIGHEST_POSITION, POSITION, app, connect_options, refusal};

async fn assert_refused(pool: MySqlPool, remedy: &str) {
    let text = refusal(app(&Outbox::new("test", pool.clone())).without_consumers()).await;
    assert!(text.contains(remedy), "{remedy}: {text}");
    pool.close().await;
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn each_unsafe_setting_is_refused_at_startup() {
    let fixture = mysql().await;
    let running = app(&fixture.outbox).without_consumers().start().await;
    running.unwrap().shutdown().await.unwrap();

    let mut settings = vec![
        ("SET sql_mode = ''", "add STRICT_TRANS_TABLES"),
        ("SET binlog_format = STATEMENT", "set binlog_format = ROW"),
        (
            "SET SESSION TRANSACTION ISOLATION LEVEL READ UNCOMMITTED",
            "use READ-COMMITTED",
        ),
        (
            "SET completion_type = CHAIN",
            "set completion_type = NO_CHAIN",
        ),
        ("SET NAMES latin1", "charset=utf8mb4"),
        ("SET autocommit = 0", "set autocommit = 1"),
    ];
    if fixture.texts("SELECT version()").await[0].contains("MariaDB") {
        settings.push((
            "SET sql_mode = 'STRICT_ALL_TABLES,EMPTY_STRING_IS_NULL'",
            "remove EMPTY_STRING_IS_NULL",
        ));
    }
    for (setting, remedy) in settings {
        let options = MySqlPoolOptions::new().after_connect(move |connection, _| {
            Box::pin(async move { connection.execute(setting).await.map(drop) })
        });
        assert_refused(options.connect_lazy_with(connect_options(&fixture)), remedy).await;
    }
    let options = connect_options(&fixture).found_rows(false);
    assert_refused(MySqlPool::connect_lazy_with(options), "found_rows(false)").await;
}

/// `root` can write on both, so no write fails by accident.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs MySQL"]
async fn a_replica_is_refused_and_a_read_only_server_moves_no_position() {
    let server = tokio::task::block_in_place(|| Server::start(Kind::MySql)).unwrap();
    let fixture = mysql_on(server.url()).await;
    // The replication is never started.
    let port = server.port();
    let follow = match fixture.texts("SELECT version()").await[0].contains("MariaDB") {
        true => format!("CHANGE MASTER TO MASTER_HOST = '127.0.0.1', MASTER_PORT = {port}"),
        false => {
            format!("CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1', SOURCE_PORT = {port}")
        }
    };
    fixture.run_sql(&follow).await;
    assert_refused(
        MySqlPool::connect_lazy_with(connect_options(&fixture)),
        "RESET REPLICA ALL",
    )
    .await;
    fixture.run_sql("RESET REPLICA ALL").await;

    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    fixture.run_sql(&insert_events("a", [1])).await;
    fixture.wait_for(POSITION, 1).await;
    fixture.run_sql("SET GLOBAL read_only = ON").await;
    fixture.run_sql(&insert_events("a", [2])).await;
    let health = || relay.health.get().to_string();
    eventually!(health().contains("read-only"), "{}", health());
    assert_eq!(fixture.number(HIGHEST_POSITION).await, 1);

    fixture.run_sql("SET GLOBAL read_only = OFF").await;
    publisher.wait_for(2).await;
    relay.stop().await;
    assert_eq!(publisher.sequences()["a"], [1, 2]);
}
