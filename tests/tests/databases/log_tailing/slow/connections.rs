//! Logins, and connections that die. The tests of the `outbox` command cover TLS.

use std::fs;

use outbox_runtime::Outbox;
use outbox_runtime::relay::WalOptions;
use outbox_servers::Setup;
use outbox_tests::{Log, RecordingPublisher, RunningRelay};
use sqlx::PgPool;
use sqlx::postgres::PgConnectOptions;

use crate::log_tailing::support::*;

const PASSWORD: &str = "secret p@ss:/%ä";

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_password_of_the_pool_works_with_each_method_and_is_not_logged() {
    let (log, _guard) = Log::record();
    let setup = Setup::default().setting("unix_socket_directories=.");
    let (server, fixture) = start_prepared(setup).await;
    let data = server.folder().join("data");
    let rules = "host all postgres 127.0.0.1/32 trust\n\
        host all scram 127.0.0.1/32 scram-sha-256\n\
        host all md5 127.0.0.1/32 md5\n\
        host all clear 127.0.0.1/32 password\n\
        local all socket scram-sha-256\n";
    fs::write(data.join("pg_hba.conf"), rules).unwrap();
    fixture.run_sql("SELECT pg_reload_conf()").await;
    let publisher = RecordingPublisher::new();
    for user in ["scram", "md5", "clear", "socket"] {
        let hash = if user == "md5" {
            "md5"
        } else {
            "scram-sha-256"
        };
        let create = format!(
            "SET password_encryption = '{hash}'; CREATE ROLE {user} SUPERUSER LOGIN PASSWORD '{PASSWORD}'"
        );
        fixture.run_sql(&create).await;
        let mut options: PgConnectOptions = fixture.url.parse().unwrap();
        if user == "socket" {
            options = options.host(data.to_str().unwrap());
        }
        let pool = PgPool::connect_lazy_with(options.username(user).password(PASSWORD));
        let relay = RunningRelay::start_with(&Outbox::new("test", pool), &publisher, tailing());
        wait_for_stream(&fixture, &relay.health).await;
        assert_publishes(&fixture, &publisher).await;
        relay.stop().await;
        fixture.wait_for(SLOTS, 0).await;
    }

    let wrong = WalOptions::new().url(fixture.url.replace("postgres@", "scram:secret@"));
    let options = polling().wake_from_wal(wrong);
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, options);
    let reason = reason_with(&relay.health, "password authentication failed").await;
    assert_publishes(&fixture, &publisher).await;
    let log = log.text();
    assert_eq!(log.matches("password authentication failed").count(), 1);
    assert!(!format!("{reason} {log}").contains("secret"), "{log}");
}

#[cfg(feature = "brokers")]
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_silent_connection_is_replaced_and_the_server_drops_its_slot() {
    use outbox_test_support::eventually;

    let (log, _guard) = Log::record();
    let setup = Setup::default().setting("wal_sender_timeout=0");
    let (_server, fixture) = start_prepared(setup).await;
    let proxy = outbox_tests::brokers::Proxy::start(&fixture.url).await;
    let options = outbox_tests::short_lease().wake_from_wal(WalOptions::new().url(&proxy.url));
    let relay = RunningRelay::start_with(&fixture.outbox, &RecordingPublisher::new(), options);
    let names = "SELECT slot_name::text FROM pg_replication_slots
        JOIN pg_stat_replication ON pid = active_pid WHERE state = 'streaming'";
    let mut silenced;
    eventually!({
        silenced = fixture.texts(names).await;
        silenced.len() == 1
    });
    proxy.silence();
    eventually!(log.text().contains("did not answer within 1.5s"));
    let old = format!("{SLOTS} WHERE slot_name = '{}'", silenced[0]);
    fixture.wait_for(&old, 0).await;
    wait_for_stream(&fixture, &relay.health).await;
}
