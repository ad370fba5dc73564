//! The health names what is missing, and its statements repair it.

use outbox_runtime::relay::{RelayOptions, WalOptions};
use outbox_servers::{Server, Setup};
use outbox_tests::{RecordingPublisher, RunningRelay, insert_events};

use crate::log_tailing::delete_published;
use crate::log_tailing::support::*;
use crate::notes::{app, create_notes, problems};

fn restart(server: &mut Server) {
    tokio::task::block_in_place(|| {
        server.stop();
        server.run().unwrap();
    });
}

fn relay_options(replication_url: &str) -> RelayOptions {
    let wal = WalOptions::new()
        .url(replication_url)
        .publication("shipping_wake");
    RelayOptions::new().wake_from_wal(wal)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn the_remedies_prepare_a_server_with_default_settings() {
    let setup = Setup::default().durable(true).setting("fsync=off");
    let (mut server, fixture) = start_server(setup).await;
    for sql in [
        "CREATE ROLE tailer LOGIN",
        "ALTER SYSTEM SET max_wal_senders = 0",
        "ALTER SYSTEM SET max_replication_slots = 1",
        "SELECT pg_create_physical_replication_slot('taken')",
    ] {
        fixture.run_sql(sql).await;
    }
    let publisher = RecordingPublisher::new();
    let options = relay_options(&fixture.url.replace("postgres@", "tailer@"));
    let options = options.timers(outbox_runtime::fault::Timers::STOPPED);
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, options);
    for (remedy, needs_restart) in [
        ("SET wal_level = logical", true),
        ("SET max_wal_senders = 10", true),
        (r#"ALTER ROLE "tailer" REPLICATION"#, false),
        ("SET max_replication_slots = 11", true),
    ] {
        reason_with(&relay.health, remedy).await;
        assert_publishes(&fixture, &publisher).await;
        apply_remedy(&fixture, &relay.health, remedy).await;
        if needs_restart {
            restart(&mut server);
        }
    }
    wait_for_stream(&fixture, &relay.health).await;
    // A graceful shutdown of the server waits for the confirmation of each stream.
    restart(&mut server);
    let log = std::fs::read_to_string(server.folder().join("postgres.log")).unwrap();
    assert!(!log.contains("not properly shut down"), "{log}");
    wait_for_stream(&fixture, &relay.health).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn the_remedies_repair_a_publication() {
    let (_server, fixture) = start_prepared(Setup::default()).await;
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, tailing());
    let version = "SELECT current_setting('server_version_num')::bigint";
    let cases = [
        (
            14,
            "DROP TABLE outbox_message",
            "does not contain the outbox",
        ),
        (14, "SET (publish = 'delete')", "has no inserts"),
        (
            15,
            "SET TABLE outbox_message WHERE (id > 9)",
            "filters the rows",
        ),
    ];
    let version = fixture.number(version).await / 10_000;
    for (_, change, problem) in cases.into_iter().filter(|(since, ..)| version >= *since) {
        wait_for_stream(&fixture, &relay.health).await;
        let change = format!("ALTER PUBLICATION outbox_wake {change}");
        fixture.run_sql(&change).await;
        apply_remedy(&fixture, &relay.health, problem).await;
        wait_for_stream(&fixture, &relay.health).await;
        assert_publishes(&fixture, &publisher).await;
    }

    let identity = if version >= 15 { "FULL" } else { "NOTHING" };
    let change = format!(
        "ALTER TABLE outbox_message REPLICA IDENTITY {identity};
         ALTER PUBLICATION outbox_wake SET (publish = 'insert, delete')"
    );
    let events = fixture.events().await;
    let position = "SELECT min(position) FROM outbox_shard";
    fixture.wait_for(position, events).await;
    fixture.run_sql(&change).await;
    assert!(delete_published(&fixture).await.is_err());
    apply_remedy(&fixture, &relay.health, "makes retention fail").await;
    assert_eq!(delete_published(&fixture).await.unwrap(), events as u64);
    wait_for_stream(&fixture, &relay.health).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn the_relay_does_not_become_a_synchronous_standby() {
    let setup = Setup::default().setting("synchronous_standby_names=ANY 1 (*)");
    let (_server, fixture) = start_prepared(setup.setting("synchronous_commit=local")).await;
    let publisher = RecordingPublisher::new();
    let options = polling().wake_from_wal(WalOptions::new());
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, options);
    reason_with(&relay.health, "list your standbys there by name").await;
    assert_publishes(&fixture, &publisher).await;
    assert_eq!(fixture.number(SLOTS).await, 0);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn the_url_of_another_database_is_reported() {
    let (server, fixture) = start_prepared(Setup::default()).await;
    let options = polling().wake_from_wal(WalOptions::new().url(server.url()));
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, options);
    reason_with(&relay.health, "the same server and database").await;
    fixture.run_sql(&insert_events("a", [1])).await;
    publisher.wait_for(1).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_publication_without_payloads_does_not_count_for_debezium() {
    let (_server, fixture) = start_server(Setup::default()).await;
    create_notes(&fixture).await;
    let relay = RunningRelay::start_with(&fixture.outbox, &RecordingPublisher::new(), tailing());
    let remedy = reason_with(&relay.health, "CREATE PUBLICATION").await;
    apply_remedy(&fixture, &relay.health, "CREATE PUBLICATION").await;
    relay.stop().await;
    // Without its slot, the app reports a problem in each case.
    let debezium = app(&fixture.outbox).published_by_debezium("missing");
    let found = format!("{:?}", problems(debezium.without_consumers()).await);
    let has_payloads = !remedy.contains("(id)");
    assert_eq!(found.contains("no publication"), !has_payloads, "{found}");
}
