//! `relay --wake-from-wal`. Each test has its own PostgreSQL, because a new slot waits for the transactions of all
//! databases.

use std::process::Stdio;

use outbox_servers::{Kind, Server, Setup};
use outbox_tests::brokers::Nats;
use outbox_tests::brokers::suite::{BrokerEnv, Member};
use outbox_tests::{Fixture, postgres_on};
use sqlx::Postgres;

use crate::command::{command, outbox};
use crate::{args, insert_without_schema, options, terminate};

const SLOTS: &str = "SELECT count(*) FROM pg_replication_slots";
const STREAMS: &str = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'";
const PUBLICATION: &str =
    "CREATE PUBLICATION outbox_wake FOR TABLE outbox_message WITH (publish = 'insert')";

async fn start(setup: Setup) -> Server {
    let start = move || Server::start_with(Kind::Postgres, setup);
    tokio::task::spawn_blocking(start).await.unwrap().unwrap()
}

/// The relay polls once an hour at most. Only its first pauses after an event are short.
fn relay(env: &BrokerEnv<Nats>) -> String {
    format!("relay --poll-interval 1h {}", args(env))
}

async fn assert_publishes(fixture: &Fixture<Postgres>, member: &mut Member) {
    fixture.wait_for(STREAMS, 1).await;
    fixture.run_sql(&insert_without_schema()).await;
    assert_eq!(member.take().await.payload, r#"{"on":true}"#);
}

async fn join(env: &BrokerEnv<Nats>) -> Member {
    let broker = env.broker_with(options(env));
    Member::join(&broker, "tracking", &["LampSwitched"]).await
}

#[tokio::test]
async fn invalid_flags_are_refused_without_the_password_on_nats() {
    let relay = "relay --broker nats://127.0.0.1:1 --wal-url";
    for (databases, flags, error) in [
        ("sqlite://a", "postgres://ada:secret@db:x", "is invalid"),
        (
            "a=sqlite://a b=sqlite://b",
            "postgres://ada:secret@db",
            "for one database",
        ),
        (
            "sqlite://a",
            "postgres://db --wal-publication a;b",
            "1 to 63",
        ),
    ] {
        let refused = outbox(databases, &format!("{relay} {flags}")).await;
        assert!(!format!("{:?}", refused.check(2, &[error])).contains("secret"));
    }
    let mut help = command("", "relay --help");
    let help = help.env("OUTBOX_WAL_URL", "secret").output().await.unwrap();
    let help = String::from_utf8(help.stdout).unwrap();
    assert!(help.contains("OUTBOX_WAL_URL") && !help.contains("secret"));
}

mod slow {
    use outbox_test_support::eventually;

    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs NATS and PostgreSQL"]
    async fn tls_follows_sslmode_on_nats() {
        let setup = Setup::default().credentials("ada", "secret");
        let server = start(setup.client_certificate()).await;
        let (certificate, key) = server.client_certificate().unwrap();
        let client = format!("sslcert={}&sslkey={}", certificate.display(), key.display());
        let verified = format!(
            "sslmode=verify-full&sslrootcert={}&{client}",
            server.ca().unwrap().display()
        );
        let fixture = postgres_on(&format!("{}?{verified}", server.url())).await;
        fixture.run_sql(PUBLICATION).await;
        let (address, _) = fixture.url.split_once('?').unwrap();
        let (database, env) = (format!("{address}?{verified}"), BrokerEnv::shared());
        let mut member = join(&env).await;
        let spawn = |flags: &str| {
            let flags = format!("{} {flags}", relay(&env));
            command(&database, &flags).spawn().unwrap()
        };

        for flags in [
            "--wake-from-wal".to_owned(),
            format!("--wal-url {address}?{client}"),
            format!("--wal-url {address}?sslmode=require&{client}"),
        ] {
            let running = spawn(&flags);
            assert_publishes(&fixture, &mut member).await;
            terminate(running).await;
            fixture.wait_for(SLOTS, 0).await;
        }
        let other_name = address.replace("127.0.0.1", "other.invalid");
        for (url, problem) in [
            (format!("{address}?sslmode=disable"), "no encryption"),
            (
                format!("{address}?sslmode=verify-ca&{client}"),
                "UnknownIssuer",
            ),
            (
                format!("{other_name}?hostaddr=127.0.0.1&{verified}"),
                "not valid for name",
            ),
        ] {
            let running = spawn(&format!("--wal-url {url}"));
            let mut status;
            eventually!(
                {
                    status = outbox(&database, "status --json").await;
                    status.stdout.contains(problem)
                },
                "{status:?}"
            );
            terminate(running).await;
        }
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs NATS and PostgreSQL"]
    async fn no_slot_remains_after_sigterm_or_sigkill_on_nats() {
        let server = start(Setup::default()).await;
        let (fixture, env) = (postgres_on(server.url()).await, BrokerEnv::shared());
        fixture.run_sql(PUBLICATION).await;
        let mut member = join(&env).await;

        let mut with_url = command(&fixture.url, &relay(&env));
        let url = fixture.url.replace("postgres@", "postgres:secret@");
        with_url.env("OUTBOX_WAL_URL", format!("{url}\n"));
        with_url.env("RUST_LOG", "debug").stderr(Stdio::piped());
        let mut running = with_url.spawn().unwrap();
        let mut stderr = running.stderr.take().unwrap();
        let mut log = Vec::new();
        let (copied, ()) = tokio::join!(tokio::io::copy(&mut stderr, &mut log), async {
            assert_publishes(&fixture, &mut member).await;
            terminate(running).await;
        });
        copied.unwrap();
        let log = String::from_utf8(log).unwrap();
        assert!(log.contains("follows the write-ahead log"), "{log}");
        assert!(!log.contains("secret"), "{log}");
        fixture.wait_for(SLOTS, 0).await;

        let with_flag = format!("{} --wake-from-wal", relay(&env));
        let mut running = command(&fixture.url, &with_flag).spawn().unwrap();
        assert_publishes(&fixture, &mut member).await;
        running.kill().await.unwrap();
        fixture.wait_for(SLOTS, 0).await;

        // The creation of the slot waits for this transaction.
        let mut open = fixture.pool.begin().await.unwrap();
        sqlx::raw_sql(sqlx::AssertSqlSafe(insert_without_schema()))
            .execute(&mut *open)
            .await
            .unwrap();
        let mut running = command(&fixture.url, &with_flag).spawn().unwrap();
        fixture.wait_for(SLOTS, 1).await;
        running.kill().await.unwrap();
        fixture.wait_for(SLOTS, 0).await;
    }
}
