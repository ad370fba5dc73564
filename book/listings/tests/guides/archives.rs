//! The listing that limits the lifetime of archives.

use sqlx::AssertSqlSafe;

use crate::{TestResult, outbox};

/// Values for the required columns of all archives. Only `archived_at` is recent.
const ROW: &str = r#"{
    "message_id": "00000000-0000-0000-0000-000000000001", "event_type": "E", "schema_version": 1,
    "instance": "00000000-0000-0000-0000-000000000002", "from_position": 1, "to_position": 1,
    "run": "00000000-0000-0000-0000-000000000003", "action": "discard", "operator": "ada",
    "reason": "", "messages": 1, "consumer": "c", "idempotency_key": "k", "causes": [],
    "payload": "{}", "occurred_at": "epoch", "published_at": "epoch", "processed_at": "epoch",
    "parked_at": "epoch", "discarded_at": "epoch", "noted_at": "epoch"
}"#;

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn each_archive_keeps_its_rows_for_a_year() -> TestResult {
    let outbox = outbox().await?;
    outbox.migrate().await?;
    let pool = outbox.pool();
    let sql = "SELECT tablename::text FROM pg_tables
               WHERE schemaname = current_schema() AND tablename LIKE '%archive'";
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
