use serde_json::json;
use sqlx::sqlite::{Sqlite, SqliteConnection};

use super::Queries;
use super::relay::as_millis;
use super::script::run_script;
use crate::store::error::LOG_CHANGED;
use crate::store::{Anchor, FindingRow, HistoryStore, IncidentRow, LogState, RecentCommit};

/// Fails unless the outbox matches the anchor. Call it after a read, or in the transaction of a write.
pub(super) async fn require(
    connection: &mut SqliteConnection,
    queries: &Queries,
    anchor: Anchor,
) -> Result<(), sqlx::Error> {
    let query = sqlx::query_scalar(queries.log_require.sql());
    let query = query
        .bind(anchor.up_to)
        .bind(anchor.id)
        .bind(anchor.message_id);
    match query.bind(&queries.prefix).fetch_one(connection).await? {
        true => Ok(()),
        false => Err(sqlx::Error::InvalidArgument(LOG_CHANGED.to_owned())),
    }
}

impl HistoryStore for Sqlite {
    /// Every connection sees all rows, and a new id is higher than all others.
    async fn unsafe_settings(
        _: &mut SqliteConnection,
        _: &Queries,
    ) -> Result<Vec<FindingRow>, sqlx::Error> {
        Ok(Vec::new())
    }

    async fn log_state(
        connection: &mut SqliteConnection,
        queries: &Queries,
        anchor: Option<Anchor>,
    ) -> Result<LogState, sqlx::Error> {
        let Anchor {
            up_to,
            id,
            message_id,
        } = anchor.unwrap_or_default();
        let query = sqlx::query_as(queries.log_state.sql());
        let query = query
            .bind(up_to)
            .bind(id)
            .bind(message_id)
            .bind(&queries.prefix);
        query.fetch_all(connection).await.map(LogState::from_rows)
    }

    /// The write transaction is the lock.
    async fn lock_log(_: &mut SqliteConnection, _: &Queries) -> Result<(), sqlx::Error> {
        Ok(())
    }

    async fn store_lowest_id(
        connection: &mut SqliteConnection,
        queries: &Queries,
    ) -> Result<(), sqlx::Error> {
        let query = sqlx::query(queries.log_trimmed.sql());
        query.execute(connection).await.map(drop)
    }

    async fn rewind(
        connection: &mut SqliteConnection,
        queries: &Queries,
        after: i64,
    ) -> Result<(), sqlx::Error> {
        let rewound = run_script(connection, &queries.log_rewind, |query| query.bind(after));
        rewound.await.map(drop)
    }

    /// No program reads SQLite's write-ahead log.
    async fn backfill(_: &mut SqliteConnection, _: &Queries, _: i64) -> Result<(), sqlx::Error> {
        Ok(())
    }

    async fn missing_commits(
        connection: &mut SqliteConnection,
        queries: &Queries,
        commits: &[RecentCommit],
    ) -> Result<(i64, String), sqlx::Error> {
        let commits = commits.iter().map(|one| {
            let (id, age) = (
                one.message_id.simple().to_string(),
                as_millis(one.at.elapsed()),
            );
            json!([one.consumer, id, one.parked_key, age])
        });
        let commits = json!(Vec::from_iter(commits)).to_string();
        let query = sqlx::query_as(queries.inbox_missing.sql()).bind(commits);
        query.fetch_one(connection).await
    }

    async fn doubtful_events(
        connection: &mut SqliteConnection,
        queries: &Queries,
        after: i64,
        find_old: bool,
    ) -> Result<(i64, i64, Option<i64>), sqlx::Error> {
        let query = sqlx::query_as(queries.log_doubtful.sql())
            .bind(after)
            .bind(find_old);
        query.fetch_one(connection).await
    }

    async fn read_incidents(
        connection: &mut SqliteConnection,
        queries: &Queries,
    ) -> Result<Vec<IncidentRow>, sqlx::Error> {
        let rows = sqlx::query_as(queries.incident_read.sql())
            .fetch_all(connection)
            .await?;
        Ok(rows.into_iter().map(IncidentRow::new).collect())
    }

    async fn open_incident(
        connection: &mut SqliteConnection,
        queries: &Queries,
        kind: &str,
        detail: &str,
    ) -> Result<(), sqlx::Error> {
        let query = sqlx::query(queries.incident_open.sql())
            .bind(kind)
            .bind(detail);
        query.execute(connection).await.map(drop)
    }

    async fn close_incident(
        connection: &mut SqliteConnection,
        queries: &Queries,
        kind: &str,
    ) -> Result<(), sqlx::Error> {
        let query = sqlx::query(queries.incident_close.sql()).bind(kind);
        query.execute(connection).await.map(drop)
    }

    async fn store_last_seen(
        connection: &mut SqliteConnection,
        queries: &Queries,
        kind: &str,
        last_seen: &str,
    ) -> Result<(), sqlx::Error> {
        let query = sqlx::query(queries.incident_see.sql())
            .bind(kind)
            .bind(last_seen);
        query.execute(connection).await.map(drop)
    }
}
