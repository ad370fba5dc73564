//! A relay that follows the write-ahead log.

mod slow;
pub mod support;

use std::time::Duration;

use outbox_runtime::relay::{RelayOptions, WalOptions};
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_servers::Setup;
use outbox_tests::{Fixture, RecordingPublisher, RunningRelay, insert_events};
use sqlx::Postgres;

use self::support::*;
use crate::notes::{app, create_notes};

const PUBLICATION: &str = include_str!("../../../../book/listings/sql/log_tailing.sql");
const TRIGGER: &str = include_str!("../../../../book/listings/sql/relay/postgres.sql");

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn an_app_publishes_the_rows_of_a_trigger_and_leaves_no_slot() {
    let (server, _) = start_server(Setup::default()).await;
    let fixture = outbox_tests::postgres_with_schema(server.url()).await;
    create_notes(&fixture).await;
    let version = "SELECT current_setting('server_version_num')::bigint";
    let publication = match fixture.number(version).await {
        ..150_000 => PUBLICATION.replace(" (id)", ""),
        _ => PUBLICATION.to_owned(),
    };
    fixture.run_sql(&publication).await;
    fixture.run_sql(TRIGGER).await;
    let publisher = RecordingPublisher::new();
    let app = app(&fixture.outbox).publisher(publisher.clone());
    let hour = Duration::from_secs(3_600);
    // ANCHOR: option
    use outbox_runtime::relay::{RelayOptions, WalOptions};

    let options = RelayOptions::new().wake_from_wal(WalOptions::new());
    // ANCHOR_END: option
    let options = options.timers(outbox_runtime::fault::Timers::STOPPED);
    let app = app.relay_options(options.poll_interval(hour, hour));
    let running = app.without_consumers().start().await.unwrap();
    wait_for_stream(&fixture, &running.health()).await;

    fixture
        .run_sql("INSERT INTO parcels VALUES ('a', 'new')")
        .await;
    for step in 1..=20 {
        let update = format!("UPDATE parcels SET status = '{step}'");
        fixture.run_sql(&update).await;
        publisher.wait_for(step).await;
    }
    let payloads = publisher.taken().into_iter().map(|message| message.payload);
    let expected = (1..=20).map(|step| format!(r#"{{"status" : "{step}"}}"#));
    assert_eq!(Vec::from_iter(payloads), Vec::from_iter(expected));
    assert_eq!(fixture.number(FIRST_SLOTS).await, 1);

    running.shutdown().await.unwrap();
    fixture.wait_for(SLOTS, 0).await;
    assert_eq!(delete_published(&fixture).await.unwrap(), 20);
}

async fn delete_published(fixture: &Fixture<Postgres>) -> Result<u64, outbox_runtime::Error> {
    let retention = Retention::new().outbox(Keep::for_age(Duration::ZERO));
    let cleaner = Cleaner::new(fixture.outbox.clone(), retention).unwrap();
    Ok(cleaner.clean_once().await?.outbox)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_relay_survives_a_killed_sender_and_a_dropped_publication() {
    let (_server, fixture) = start_prepared(Setup::default()).await;
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, tailing());
    kill_senders_under_load(&fixture, &publisher, 3).await;
    survives_a_dropped_publication(&fixture, &publisher, &relay).await;
    relay.crash().await;
    fixture.wait_for(SLOTS, 0).await;
}

async fn kill_senders_under_load(
    fixture: &Fixture<Postgres>,
    publisher: &RecordingPublisher,
    kills: i64,
) {
    const KILL: &str = "SELECT count(*) FILTER (WHERE pg_terminate_backend(pid, 60000))
        FROM (SELECT pid FROM pg_stat_replication WHERE state = 'streaming' OFFSET 0) AS sender";
    for round in 0..kills {
        fixture.wait_for(STREAMS, 1).await;
        let write = async |aggregate, kills_at| {
            for step in 1..=20 {
                let insert = insert_events(aggregate, [round * 20 + step]);
                fixture.run_sql(&insert).await;
                if step == kills_at {
                    assert_eq!(fixture.number(KILL).await, 1);
                }
            }
        };
        tokio::join!(write("a", 1 + round % 20), write("b", 0), write("c", 0));
    }
    let events = 3 * 20 * kills as usize;
    publisher.wait_for(events).await;
    publisher.assert_complete(3, 20 * kills);
    assert_eq!(publisher.taken().len(), events);
}

pub async fn survives_a_dropped_publication(
    fixture: &Fixture<Postgres>,
    publisher: &RecordingPublisher,
    relay: &RunningRelay,
) {
    wait_for_stream(fixture, &relay.health).await;
    fixture.run_sql("DROP PUBLICATION outbox_wake").await;
    reason_with(&relay.health, "the publication does not exist").await;
    fixture.wait_for(SLOTS, 0).await;
    let before = publisher.distinct();
    fixture.run_sql(&insert_events("missed", [1])).await;
    apply_remedy(fixture, &relay.health, "CREATE PUBLICATION outbox_wake").await;
    publisher.wait_for(before + 1).await;
    wait_for_stream(fixture, &relay.health).await;
    assert_publishes(fixture, publisher).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn the_relay_confirms_no_commit_that_waits_for_a_standby() {
    let (_server, fixture) =
        start_prepared(Setup::default().setting("synchronous_commit=local")).await;
    let set_standbys = async |names| {
        fixture
            .run_sql(&format!(
                "ALTER SYSTEM SET synchronous_standby_names = '{names}'"
            ))
            .await;
        // The checkpointer applies the setting.
        fixture.run_sql("SELECT pg_reload_conf()").await;
        outbox_test_support::eventually!(
            fixture.texts("SHOW synchronous_standby_names").await == [names]
        );
        fixture.run_sql("CHECKPOINT").await;
    };
    set_standbys("absent").await;
    let relay = RunningRelay::start_with(&fixture.outbox, &RecordingPublisher::new(), tailing());
    wait_for_stream(&fixture, &relay.health).await;
    let waiting = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
    let watch = async {
        fixture.wait_for(waiting, 1).await;
        let end = end_of_log(&fixture).await;
        fixture
            .wait_for(&format!("{STREAMS} AND write_lsn >= {end}"), 1)
            .await;
        fixture.wait_for_renewals(3).await;
        assert_eq!(
            fixture
                .number(&format!("{SLOTS} WHERE confirmed_flush_lsn < {end}"))
                .await,
            1
        );
        fixture
            .wait_for(&format!("{STREAMS} AND flush_lsn IS NULL"), 1)
            .await;
        set_standbys("*").await;
        reason_with(&relay.health, "list your standbys there by name").await;
        assert_eq!(fixture.number(waiting).await, 1);
    };
    tokio::select! {
        () = fixture.run_sql("BEGIN; SET LOCAL synchronous_commit = on; CREATE TABLE a (); COMMIT") => panic!("confirmed"),
        () = watch => {}
    }
}

#[tokio::test]
async fn on_sqlite_the_relay_polls_and_reports_the_option() {
    let (fixture, publisher) = (outbox_tests::sqlite().await, RecordingPublisher::new());
    let options = polling().wake_from_wal(WalOptions::new());
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, options);
    reason_with(&relay.health, "`wake_from_wal` needs PostgreSQL").await;
    fixture.run_sql(&insert_events("a", [1])).await;
    publisher.wait_for(1).await;
    relay.stop().await;
}

#[test]
fn invalid_options_are_refused_without_the_password() {
    let with = |wal| RelayOptions::new().wake_from_wal(wal);
    for url in [
        "",
        "mysql://ada:secret@db/shop",
        "host=db password=secret",
        "postgres://ada:secret@db:port/shop",
        "postgres://ada:12/secret@db/shop",
        "postgres://ada:12?secret@db/shop",
        "postgres://ada:12#secret@db/shop",
        "postgres://ada:secret@db/shop?sslmode=secret",
    ] {
        let options = with(WalOptions::new().url(url));
        let error = options.check().unwrap_err();
        assert!(error.to_string().contains("`wake_from_wal.url`"), "{url}");
        assert!(
            !format!("{error:?} {options:?}").contains("secret"),
            "{url}"
        );
    }
    for name in ["", "a b", "a'b", "a\"b", "a,b", "ü", &"a".repeat(64)] {
        let error = with(WalOptions::new().publication(name)).check();
        assert!(error.unwrap_err().to_string().contains("1 to 63"), "{name}");
    }
    let saved = WalOptions::new().url(" postgresql://ada:p@ss%2F@db/shop\r\n");
    assert_eq!(with(saved).check(), Ok(()));
}
