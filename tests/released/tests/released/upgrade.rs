//! What a database of format 1 contains after its upgrade.

use std::time::Duration;

use futures_util::future::try_join_all;
use outbox_runtime::dead_letters::{CauseId, Note, ParkedFilter, ParkedState};
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_runtime::{App, Names, Outbox};
use outbox_tests::{Fixture, RecordingPublisher, Release, RunningRelay, TestDatabase};
use time::OffsetDateTime;

use crate::schema;

on_each_database!(
    everything_is_kept_with_each_schema_and_prefix,
    another_tool_can_run_the_upgrade,
    the_tables_equal_those_of_a_new_database,
    views_have_the_rows_of_the_old_tables,
    archives_and_their_ids_are_kept,
    a_program_can_turn_retention_on,
);

/// State, consumer, aggregate, sequence, attempts, and the numbers of stored attempts and notes.
const STORED: [&str; 13] = [
    "dead ledger.book inbox-dead 1: 1 1 0",
    "waiting ledger.book inbox-dead 2: 0 0 0",
    "retrying ledger.book inbox-failing 1: n n 0",
    "waiting ledger.book inbox-failing 2: 0 0 0",
    "discarded ledger.book inbox-discarded 1: 1 1 1",
    "waiting ledger.book inbox-requeued 1: 0 1 1",
    "dead ledger.rate inbox-passed 1: 1 1 0",
    "retrying relay relay-failing 1: n n 0",
    "dead relay relay-dead 1: 1 1 0",
    "discarded relay relay-discarded 1: 1 1 1",
    "dead relay relay-passed 1: 1 1 0",
    "waiting relay relay-failing 2: 0 0 0",
    "waiting relay relay-dead 2: 0 0 0",
];

async fn assert_whole<DB: TestDatabase>(fixture: &Fixture<DB>) {
    let outbox = &fixture.outbox;
    let letters = outbox.dead_letters();
    use ParkedState::{Dead, Discarded, Retrying, Waiting};
    let all = ParkedFilter::new().states([Dead, Retrying, Waiting, Discarded]);
    let (mut found, mut expected) = (Vec::new(), STORED.map(str::to_owned));
    for message in letters.list(&all, None, 100).await.unwrap().messages {
        let details = letters.show(message.id).await.unwrap().unwrap();
        let (id, sequence) = (message.aggregate_id.unwrap(), message.sequence.unwrap());
        let content = &details.content;
        assert_eq!(
            content.payload,
            format!(r#"{{"account":"{id}","number":{sequence}}}"#)
        );
        assert_eq!(content.headers.as_deref(), Some(r#"{"tenant":"blue"}"#));
        assert_eq!(message.waits_behind.is_some(), sequence == 2, "{id}");
        if matches!(message.state, Dead | Retrying) {
            assert_eq!(
                message.cause_id,
                message.last_cause.as_deref().map(CauseId::of)
            );
        }
        let stored = u32::try_from(details.failed_attempts.len()).unwrap();
        let attempts = match message.state {
            // The number differs between the databases.
            Retrying if stored == message.attempts => "n n".to_owned(),
            _ => format!("{} {stored}", message.attempts),
        };
        let (state, notes) = (message.state.as_str(), details.notes.len());
        let consumer = message.consumer.as_deref().unwrap_or("relay");
        found.push(format!(
            "{state} {consumer} {id} {sequence}: {attempts} {notes}"
        ));
    }
    found.sort();
    expected.sort();
    assert_eq!(found, expected);
    let causes = outbox
        .operations()
        .message_causes(100)
        .await
        .unwrap()
        .causes;
    assert_eq!(causes.iter().map(|cause| cause.dead).sum::<u64>(), 4);
    assert_eq!(
        outbox
            .operations()
            .audit(OffsetDateTime::UNIX_EPOCH, None, 100)
            .await
            .unwrap()
            .len(),
        3
    );
    assert_eq!(outbox.status().await.unwrap().relay.pending, 2);
    for (table, rows) in [
        ("outbox_message", 20),
        ("outbox_scheduled", 2),
        ("inbox_message", 5),
    ] {
        let sql = outbox
            .names()
            .render(&format!("SELECT count(*) FROM {table}"));
        assert_eq!(fixture.number(&sql).await, rows, "{table}");
    }
    let findings = outbox.operations().check_database().await.unwrap().findings;
    assert!(findings.iter().all(|one| !one.is_critical), "{findings:?}");
}

/// Requeues the dead letters, and publishes all that is due.
async fn assert_published<DB: TestDatabase>(fixture: &Fixture<DB>) {
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 4);
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    publisher.wait_for(8).await;
    relay.stop().await;
    let published = format!("{} {:?}", publisher.taken().len(), publisher.sequences());
    let expected = r#"8 {"relay-dead": [1, 2], "relay-failing": [1, 2], "relay-passed": [1], "unpublished": [1, 2]}"#;
    assert_eq!(published, expected);
}

async fn everything_is_kept_with_each_schema_and_prefix<DB: TestDatabase>() {
    let schema = (DB::NAME != "SQLite").then_some("shop");
    for (schema, prefix) in [(None, ""), (None, "bank_"), (schema, "b_")] {
        let names = Names::new(schema, prefix).unwrap();
        let fixture = Release::FORMAT_1.restore_as::<DB>(&names).await;
        try_join_all((0..3).map(|_| fixture.outbox.migrate()))
            .await
            .unwrap();
        assert_whole(&fixture).await;
        assert_published(&fixture).await;
    }
}

fn app<DB: TestDatabase>(outbox: &Outbox<DB>) -> App<DB> {
    let app = App::new(outbox.clone()).without_relay().without_consumers();
    app.without_table_check::<outbox_tests::bank::Account>()
}

async fn another_tool_can_run_the_upgrade<DB: TestDatabase>() {
    let fixture = Release::FORMAT_1.restore::<DB>().await;
    let error = app(&fixture.outbox).start().await.unwrap_err();
    assert!(
        error
            .to_string()
            .contains("at migration 7, but this program needs 25"),
        "{error}"
    );
    let missing = fixture.outbox.missing_migrations().await.unwrap();
    let versions: Vec<_> = missing.iter().map(|one| one.version).collect();
    assert_eq!(
        versions,
        [8, 9, 11, 12, 13, 14, 15, 16, 17, 18, 19, 21, 22, 23, 24, 25]
    );
    for migration in &missing {
        fixture.run_sql(&migration.sql).await;
    }
    let causes = fixture
        .outbox
        .operations()
        .message_causes(100)
        .await
        .unwrap()
        .causes;
    assert_eq!(causes.iter().map(|cause| cause.dead).sum::<u64>(), 4);
    // The start computes the ids of the causes.
    app(&fixture.outbox)
        .start()
        .await
        .unwrap()
        .shutdown()
        .await
        .unwrap();
    assert_whole(&fixture).await;
    // The file for other databases has no effect.
    fixture.run_sql(&fixture.outbox.migrations()[1].sql).await;
    assert_published(&fixture).await;
}

async fn the_tables_equal_those_of_a_new_database<DB: TestDatabase>() {
    let upgraded = Release::FORMAT_1.restore::<DB>().await;
    upgraded.outbox.migrate().await.unwrap();
    let own = "DROP TABLE accounts; DROP TABLE ledgers";
    let views =
        "DROP VIEW inbox_parked; DROP VIEW inbox_parked_attempt; DROP VIEW outbox_discarded";
    upgraded.run_sql(&format!("{own}; {views}")).await;
    let (pool, url) = DB::create().await;
    let outbox = Outbox::new("bank", pool.clone());
    outbox.migrate().await.unwrap();
    assert_eq!(
        schema(&upgraded).await,
        schema(&Fixture { pool, outbox, url }).await
    );
}

async fn views_have_the_rows_of_the_old_tables<DB: TestDatabase>() {
    let fixture = Release::FORMAT_1.restore::<DB>().await;
    let envelope = "message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, correlation_id, \
                    causation_id, producer, occurred_at, occurred_nanos, traceparent, tracestate, headers, payload";
    let common = format!("consumer, idempotency_key, attempts, parked_at, last_cause, {envelope}");
    let tables = [
        (
            "inbox_parked",
            format!("id, holds, failing_since, state = 'dead', {common}"),
        ),
        (
            "inbox_parked_attempt",
            "parked_id, attempt, failed_at, cause".to_owned(),
        ),
        (
            "outbox_discarded",
            format!("side, letter_id, causes, discarded_at, business_key, {common}"),
        ),
    ];
    let read = async || {
        let mut rows = Vec::new();
        for (table, columns) in &tables {
            let row = match DB::NAME {
                "SQLite" => format!(
                    "json_array({})",
                    columns
                        .replace("message_id", "hex(message_id)")
                        .replace("causes", "causes || ''")
                ),
                _ => format!("ROW({columns})::text"),
            };
            rows.extend(
                fixture
                    .texts(&format!("SELECT {row} FROM {table} ORDER BY 1"))
                    .await,
            );
        }
        rows
    };
    let before = read().await;
    assert!(before.len() > 8, "{before:?}");
    fixture.outbox.migrate().await.unwrap();
    assert_eq!(read().await, before);
}

async fn archives_and_their_ids_are_kept<DB: TestDatabase>() {
    let fixture = Release::FORMAT_1.restore::<DB>().await;
    // The archive has a copy of each discarded message, and the notes. One message is both parked and discarded.
    fixture
        .run_sql(
            "INSERT INTO outbox_discarded_archive SELECT *, discarded_at FROM outbox_discarded;
             INSERT INTO outbox_operator_note_archive SELECT *, noted_at FROM outbox_operator_note;
             DELETE FROM outbox_operator_note;
             UPDATE outbox_discarded SET letter_id = (SELECT min(id) FROM outbox_parked) WHERE side = 'relay'",
        )
        .await;
    fixture.outbox.migrate().await.unwrap();
    let noted = "SELECT count(*) FROM outbox_operator_note_archive AS note WHERE EXISTS (
        SELECT 1 FROM outbox_parked WHERE id = note.parked_id AND message_id = note.message_id
        UNION SELECT 1 FROM outbox_discarded_archive WHERE id = note.parked_id AND message_id = note.message_id)";
    assert_eq!(fixture.number(noted).await, 3);

    // New rows must not collide with archived ones.
    let note = Note::new("ada", "test data").unwrap();
    let run = fixture
        .outbox
        .dead_letters()
        .discard(ParkedFilter::new(), note);
    assert_eq!(run.finish().await.unwrap().done, 4);
    let retention = Retention::new().dead_letters(Keep::for_age(Duration::ZERO));
    let cleaner = Cleaner::new(fixture.outbox.clone(), retention.archive()).unwrap();
    outbox_test_support::eventually!({
        cleaner.clean_once().await.unwrap();
        fixture
            .number("SELECT count(*) FROM outbox_operator_note")
            .await
            == 0
    });
    assert_eq!(
        fixture
            .number("SELECT count(*) FROM outbox_discarded_archive")
            .await,
        2 + 2 + 4
    );
    assert_eq!(
        fixture
            .number("SELECT count(*) FROM outbox_operator_note_archive")
            .await,
        3 + 4
    );
}

async fn a_program_can_turn_retention_on<DB: TestDatabase>() {
    let fixture = Release::FORMAT_1.restore::<DB>().await;
    fixture.outbox.migrate().await.unwrap();
    let retention = Retention::for_age(Duration::ZERO).interval(Duration::from_millis(10));
    let running = app(&fixture.outbox)
        .retention(retention)
        .start()
        .await
        .unwrap();
    fixture
        .wait_for("SELECT count(*) FROM inbox_message", 0)
        .await;
    running.shutdown().await.unwrap();
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn on_postgres_one_file_fits_both_formats_and_roles_keep_their_privileges() {
    let fixture = Release::FORMAT_1.restore::<sqlx::Postgres>().await;
    let grants = "GRANT SELECT ON ALL TABLES IN SCHEMA public TO pg_monitor;
        GRANT SELECT ON outbox_discarded TO pg_signal_backend; ALTER TABLE inbox_message OWNER TO pg_read_server_files";
    fixture.run_sql(grants).await;
    fixture.run_sql(&fixture.outbox.migrations()[1].sql).await;
    fixture.outbox.migrate().await.unwrap();
    assert_whole(&fixture).await;
    let wrong = "SELECT relname::text FROM pg_class WHERE relnamespace = 'public'::regnamespace AND relkind IN ('r', 'v')
        AND (NOT has_table_privilege('pg_monitor', oid, 'SELECT') OR has_table_privilege('pg_monitor', oid, 'INSERT'))";
    assert_eq!(fixture.texts(wrong).await, [""; 0]);
    let readable = "SELECT table_name::text FROM information_schema.table_privileges WHERE grantee = 'pg_signal_backend'";
    assert_eq!(fixture.texts(readable).await, ["outbox_discarded"]);
    let owner = "SELECT tableowner::text FROM pg_tables WHERE tablename = 'outbox_lease'";
    assert_eq!(fixture.texts(owner).await, ["pg_read_server_files"]);
}
