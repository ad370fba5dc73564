//! The listings that limit the lifetime of archives.

use std::ops::RangeInclusive;
use std::process::Command;
use std::time::Duration;

use book_listings::postgres_database;
use outbox_runtime::Message;
use outbox_runtime::broker::{PublishError, Publisher};
use outbox_runtime::prelude::*;
use outbox_runtime::retention::{Keep, Retention};
use outbox_servers::{Kind, command};
use outbox_test_support::{eventually, postgres_url};
use sqlx::{AssertSqlSafe, Postgres};

use crate::{TestResult, with_tables};

/// Values for the required columns of all archives. Only `archived_at` is recent.
const ROW: &str = r#"{
    "message_id": "00000000-0000-0000-0000-000000000001", "event_type": "E", "schema_version": 1,
    "instance": "00000000-0000-0000-0000-000000000002", "from_position": 1, "to_position": 1,
    "run": "00000000-0000-0000-0000-000000000003", "action": "discard", "operator": "ada",
    "reason": "", "messages": 1, "consumer": "c", "idempotency_key": "k", "causes": [],
    "payload": "{}", "occurred_at": "epoch", "published_at": "epoch", "processed_at": "epoch",
    "parked_at": "epoch", "discarded_at": "epoch", "noted_at": "epoch"
}"#;

async fn outbox() -> TestResult<Outbox<Postgres>> {
    let pool = with_tables(postgres_database().await).await?;
    let outbox = Outbox::builder("shop", pool).schema("messaging").build()?;
    outbox.migrate().await?;
    Ok(outbox)
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn each_archive_keeps_its_rows_for_a_year() -> TestResult {
    let outbox = outbox().await?;
    let pool = outbox.pool();
    let sql = "SELECT 'messaging.' || tablename FROM pg_tables
               WHERE schemaname = 'messaging' AND tablename LIKE '%archive'";
    let tables: Vec<String> = sqlx::query_scalar(sql).fetch_all(pool).await?;
    assert_eq!(tables.len(), 5);
    for table in tables {
        let insert = format!(
            "INSERT INTO {table} SELECT archived.* FROM unnest(ARRAY[0, 364, 367]) AS days,
             jsonb_populate_record(NULL::{table}, $1::jsonb || jsonb_build_object(
                 'id', days, 'archived_at', now() - days * interval '1 day')) AS archived"
        );
        let insert = sqlx::query(AssertSqlSafe(insert)).bind(ROW);
        insert.execute(pool).await?;
        let purge = sqlx::raw_sql(include_str!("../../sql/purge_archives.sql"));
        assert_eq!(purge.execute(pool).await?.rows_affected(), 1, "{table}");
    }
    Ok(())
}

#[domain_event(version = 1)]
struct Archived {
    order: i64,
}

/// Accepts each event.
struct Sink;

#[async_trait::async_trait]
impl Publisher for Sink {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        messages.iter().map(|_| Ok(())).collect()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_part_is_dumped_dropped_and_restored_while_retention_runs() -> TestResult {
    let outbox = outbox().await?;
    let (pool, folder) = (outbox.pool(), tempfile::tempdir()?);
    // An administrator runs the scripts, and not the service's role.
    let server = postgres_url();
    let (address, _) = server.rsplit_once('/').ok_or("the URL has no database")?;
    let options = pool.connect_options();
    let url = format!("{address}/{}", options.get_database().unwrap_or_default());
    let programs = Kind::Postgres.program()?.canonicalize()?.with_file_name("");
    let shell = |script: &str| {
        let mut bash = Command::new("bash");
        bash.args(["-c", &format!("PATH={programs:?}:$PATH; {script}")])
            .current_dir(&folder);
        bash.env("DATABASE_URL", &url)
            .envs([("PART", "event_archive_1"), ("STORAGE", "storage")]);
        command::capture(bash.env("SQL", concat!(env!("CARGO_MANIFEST_DIR"), "/sql")))
    };
    let add_part = |number: i64| {
        let (from, to) = (number * 10 - 9, number * 10 + 1);
        let variables = format!("-v part=event_archive_{number} -v from={from} -v to={to}");
        shell(&format!(
            r#"psql "$DATABASE_URL" {variables} -f "$SQL/add_archive_part.sql""#
        ))
    };
    let raise = async |orders: RangeInclusive<i64>| {
        for order in orders {
            let context = MessageContext::new().correlation_id(format!("order-{order}"));
            let mut uow = outbox.begin(context).await?;
            uow.raise(Archived { order })?;
            uow.commit().await?;
        }
        Ok::<_, Error>(())
    };
    let parts = async || {
        let sql = "SELECT relname || ' ' || count(*) FROM messaging.outbox_message_archive AS event
                   JOIN pg_class ON oid = event.tableoid GROUP BY relname ORDER BY 1";
        sqlx::query_scalar::<_, String>(sql).fetch_all(pool).await
    };
    let soon = Duration::from_millis(50);
    let retention = Retention::new()
        .outbox(Keep::for_age(soon))
        .archive()
        .interval(soon);
    let app = App::new(outbox.clone()).publisher(Sink).without_consumers();
    let running = app.retention(retention).start().await?;
    raise(1..=5).await?;
    eventually!(parts().await? == ["outbox_message_archive 5"]);

    shell(r#"psql "$DATABASE_URL" -v ON_ERROR_STOP=1 -f "$SQL/partition_archive.sql""#)?;
    raise(6..=12).await?;
    add_part(1)?;
    add_part(2)?;
    let foreign = "SELECT count(*) FROM pg_tables WHERE schemaname = 'messaging' AND tableowner <> current_user";
    assert_eq!(
        sqlx::query_scalar::<_, i64>(foreign)
            .fetch_one(pool)
            .await?,
        0
    );
    // As after a restore, the archive has the id of a later event, which therefore gets a negative one.
    let taken = "INSERT INTO messaging.outbox_message_archive (id, message_id, event_type, schema_version, occurred_at, payload)
                 VALUES (13, gen_random_uuid(), 'Old', 1, now(), '{}')";
    sqlx::raw_sql(taken).execute(pool).await?;
    raise(13..=15).await?;
    eventually!(
        parts().await?
            == [
                "event_archive_1 10",
                "event_archive_2 5",
                "event_archive_default 1"
            ]
    );

    raise(16..=22).await?;
    let dump = include_str!("../../sql/dump_archive_part.sh");
    assert!(shell(dump).is_err(), "the storage is missing");
    shell("mkdir storage")?;
    shell(dump)?;
    eventually!(parts().await? == ["event_archive_2 10", "event_archive_default 3"]);
    assert!(shell(dump).is_err(), "the part is gone");
    shell("rm event_archive_1.dump && cp storage/event_archive_1.dump .")?;
    let found = shell(include_str!("../../sql/restore_archive_part.sh"))?;
    assert_eq!(found.trim(), r#"Archived|{"order":7}"#);
    outbox.migrate().await?;
    running.shutdown().await?;
    Ok(())
}
