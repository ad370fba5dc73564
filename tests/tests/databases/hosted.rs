//! Servers and roles as hosting providers set them up.

use outbox_runtime::prelude::*;
use outbox_servers::Setup;
use outbox_test_support::eventually;
use outbox_tests::bank::BellRang;
use outbox_tests::{Fixture, RecordingPublisher, RunningRelay, consumer_options, postgres, quick};
use sqlx::postgres::PgConnectOptions;
use sqlx::{PgPool, Postgres};

use crate::log_tailing::support::*;
use crate::notes::{app, create_notes, problems, take_note, wait_for_filed};

/// The outbox for a login that acts as the role `owner`, and is not a superuser.
async fn with_default_role(fixture: &Fixture<Postgres>) -> Outbox<Postgres> {
    let roles = "CREATE ROLE owner; CREATE ROLE login LOGIN REPLICATION IN ROLE owner; ALTER ROLE login SET role = owner;
        GRANT ALL ON ALL TABLES IN SCHEMA public TO owner; GRANT ALL ON ALL SEQUENCES IN SCHEMA public TO owner";
    fixture.run_sql(roles).await;
    let options: PgConnectOptions = fixture.url.parse().unwrap();
    Outbox::new("test", PgPool::connect_lazy_with(options.username("login")))
}

#[idempotent_handler(consumer = "hanging", key = "{message_id}", timeout = "2s")]
async fn hang_once(_: Envelope<BellRang>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let sql = "INSERT INTO notes SELECT 1, 1, 1 FROM pg_sleep(CASE nextval('attempts') WHEN 1 THEN 3600 ELSE 0 END)";
    sqlx::query(sql).execute(uow.connection().await?).await?;
    Ok(())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_login_with_a_default_role_ends_a_timed_out_statement_and_follows_the_log() {
    let (_server, fixture) = start_prepared(Setup::default()).await;
    create_notes(&fixture).await;
    fixture.run_sql("CREATE SEQUENCE attempts").await;
    let outbox = with_default_role(&fixture).await;
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise(BellRang { times: 1 }).unwrap();
    uow.commit().await.unwrap();
    let app = app(&outbox).select_consumers(|name| name == "hanging");
    let running = app.broker(InProcessBroker::new()).start().await.unwrap();
    wait_for_filed(&fixture, 1).await;
    running.shutdown().await.unwrap();

    let relay = RunningRelay::start_with(&outbox, &RecordingPublisher::new(), tailing());
    wait_for_stream(&fixture, &relay.health).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn other_engines_are_refused_by_name() {
    let fixture = postgres().await;
    fixture
        .run_sql("ALTER FUNCTION version RENAME TO hidden")
        .await;
    for (name, version) in [
        ("CockroachDB", "CockroachDB CCL v24.2.4"),
        ("YugabyteDB", "PostgreSQL 15.2-YB-2.25.1.0-b0"),
    ] {
        fixture
            .run_sql(&format!(
                "CREATE OR REPLACE FUNCTION version() RETURNS text RETURN '{version}'"
            ))
            .await;
        let outbox = &fixture.outbox;
        let texts = [
            outbox.migrate().await.unwrap_err().to_string(),
            problems(app(outbox).broker(InProcessBroker::new())).await[0].to_string(),
            outbox
                .operations()
                .check_database()
                .await
                .unwrap()
                .findings
                .remove(0)
                .problem,
        ];
        assert!(
            texts
                .iter()
                .all(|text| text.starts_with(&format!("{name} is not supported"))),
            "{texts:?}"
        );
    }
}

/// The problem and the remedy of each finding with this code.
async fn findings(outbox: &Outbox<Postgres>, code: &str) -> Vec<[String; 2]> {
    let all = outbox
        .operations()
        .check_database()
        .await
        .unwrap()
        .findings
        .into_iter();
    all.filter(|one| one.code == code)
        .map(|one| [one.problem, one.remedy])
        .collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn the_check_reports_exposed_tables_and_scarce_connections() {
    let setup = Setup::default().setting("max_connections=33");
    let (_server, fixture) =
        start_server(setup.setting("fsync=off").setting("neon.tenant_id=1")).await;
    let outbox = &with_default_role(&fixture).await;
    fixture.run_sql("CREATE ROLE anon").await;
    for code in ["fsync", "exposed_tables", "connections"] {
        assert!(findings(outbox, code).await.is_empty(), "{code}");
    }
    for (grant, expected) in [
        (
            "SELECT ON ALL TABLES IN SCHEMA public TO anon",
            "anon can read",
        ),
        (
            "INSERT ON outbox_message TO PUBLIC",
            "anon, public can read or change 1 table",
        ),
    ] {
        fixture.run_sql(&format!("GRANT {grant}")).await;
        let [problem, remedy] = findings(outbox, "exposed_tables").await.remove(0);
        assert!(problem.starts_with(expected), "{problem}");
        fixture.run_sql(&remedy).await;
        assert!(findings(outbox, "exposed_tables").await.is_empty());
    }
    let mut open = Vec::new();
    for _ in 0..23 {
        open.push(fixture.pool.acquire().await.unwrap());
    }
    let [problem, _] = findings(outbox, "connections").await.remove(0);
    assert!(
        problem.contains("of the 30 connections of the server"),
        "{problem}"
    );
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_check_names_the_schema_that_has_the_tables() {
    let fixture = postgres().await;
    assert!(findings(&fixture.outbox, "other_schema").await.is_empty());
    fixture.run_sql("ALTER SCHEMA public RENAME TO shop").await;
    let [_, remedy] = findings(&fixture.outbox, "other_schema").await.remove(0);
    assert!(remedy.contains("`outbox_schema=shop`"), "{remedy}");
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn an_app_runs_without_the_functions_for_the_position_of_the_log() {
        let (_server, fixture) = start_prepared(Setup::default()).await;
        create_notes(&fixture).await;
        fixture
            .run_sql("SELECT pg_create_logical_replication_slot('debezium', 'pgoutput')")
            .await;
        let outbox = with_default_role(&fixture).await;
        let debezium = || {
            app(&outbox)
                .published_by_debezium("debezium")
                .without_consumers()
                .start()
        };
        fixture
            .run_sql("REVOKE USAGE ON LANGUAGE plpgsql FROM PUBLIC")
            .await;
        debezium().await.unwrap().shutdown().await.unwrap();
        let hide = "GRANT USAGE ON LANGUAGE plpgsql TO PUBLIC; ALTER FUNCTION pg_walfile_name RENAME TO hidden;
        REVOKE EXECUTE ON FUNCTION pg_current_wal_insert_lsn FROM PUBLIC";
        fixture.run_sql(hide).await;
        let running = debezium().await.unwrap();
        take_note(&outbox, 1).await;
        eventually!({
            fixture
                .run_sql(
                    "SELECT count(*) FROM pg_logical_slot_get_binary_changes(
            'debezium', NULL, NULL, 'proto_version', '1', 'publication_names', 'outbox_wake')",
                )
                .await;
            fixture
                .number("SELECT min(position) FROM outbox_shard")
                .await
                == 1
        });
        running.shutdown().await.unwrap();

        fixture
        .run_sql(
            "REVOKE EXECUTE ON FUNCTION pg_current_wal_lsn, pg_current_wal_flush_lsn FROM PUBLIC",
        )
        .await;
        let running = debezium().await.unwrap();
        reason_with(
            &running.health(),
            "allow the role to call `pg_current_wal_lsn`",
        )
        .await;
        running.shutdown().await.unwrap();

        // The service leaves Debezium.
        fixture.run_sql("DELETE FROM outbox_broker").await;
        let app = app(&outbox)
            .broker(InProcessBroker::new())
            .relay_options(quick());
        let running = app
            .consumer_options(consumer_options())
            .start()
            .await
            .unwrap();
        take_note(&outbox, 2).await;
        wait_for_filed(&fixture, 1).await;
        let identity = "SELECT count(*) FROM outbox_incident WHERE last_seen = 'inbox_message'::regclass::oid || ' '";
        fixture.wait_for(identity, 1).await;
        running.shutdown().await.unwrap();
    }
}
