use sqlx::postgres::{PgArguments, PgConnection, Postgres};
use sqlx::query::Query;

use super::Queries;
use crate::store::{Anchor, FindingRow, HistoryStore, IncidentRow, LogState, RecentCommit};

pub(super) const LOG: &str = "outbox_message";

/// Binds the four arguments of `outbox_require_log`, which are the last ones of a statement.
pub(super) fn require<'q>(
    query: Query<'q, Postgres, PgArguments>,
    queries: &Queries,
    anchor: Option<Anchor>,
) -> Query<'q, Postgres, PgArguments> {
    query
        .bind(queries.names.qualified(LOG))
        .bind(anchor.map(|anchor| anchor.up_to))
        .bind(anchor.map(|anchor| anchor.id))
        .bind(anchor.and_then(|anchor| anchor.message_id))
}

impl HistoryStore for Postgres {
    async fn unsafe_settings(
        connection: &mut PgConnection,
        queries: &Queries,
    ) -> Result<Vec<FindingRow>, sqlx::Error> {
        sqlx::query_as(queries.sql.log_settings.sql())
            .bind(queries.names.qualified(LOG))
            .bind(queries.names.qualified("outbox_scheduled"))
            .fetch_all(connection)
            .await
    }

    async fn log_state(
        connection: &mut PgConnection,
        queries: &Queries,
        anchor: Option<Anchor>,
    ) -> Result<LogState, sqlx::Error> {
        let query = require(sqlx::query(queries.sql.log_state.sql()), queries, anchor);
        let query = query.try_map(|row| sqlx::FromRow::from_row(&row));
        query.fetch_all(connection).await.map(LogState::from_rows)
    }

    async fn lock_log(connection: &mut PgConnection, queries: &Queries) -> Result<(), sqlx::Error> {
        let query = sqlx::query(queries.sql.log_lock.sql());
        query.execute(connection).await.map(drop)
    }

    async fn store_lowest_id(
        connection: &mut PgConnection,
        queries: &Queries,
    ) -> Result<(), sqlx::Error> {
        let query = sqlx::query(queries.sql.log_trimmed.sql());
        query.execute(connection).await.map(drop)
    }

    async fn rewind(
        connection: &mut PgConnection,
        queries: &Queries,
        after: i64,
    ) -> Result<(), sqlx::Error> {
        let query = sqlx::query(queries.sql.log_rewind.sql()).bind(after);
        query.execute(connection).await.map(drop)
    }

    async fn backfill(
        connection: &mut PgConnection,
        queries: &Queries,
        after: i64,
    ) -> Result<(), sqlx::Error> {
        let query = sqlx::query(queries.sql.log_backfill.sql()).bind(after);
        query.execute(connection).await.map(drop)
    }

    async fn missing_commits(
        connection: &mut PgConnection,
        queries: &Queries,
        commits: &[RecentCommit],
    ) -> Result<(i64, String), sqlx::Error> {
        let all = || commits.iter();
        sqlx::query_as(queries.sql.inbox_missing.sql())
            .bind(Vec::from_iter(all().map(|one| one.consumer)))
            .bind(Vec::from_iter(all().map(|one| one.message_id)))
            .bind(Vec::from_iter(all().map(|one| one.parked_key.as_deref())))
            .bind(Vec::from_iter(
                all().map(|one| one.at.elapsed().as_secs_f64()),
            ))
            .bind(queries.names.qualified("inbox_message"))
            .fetch_one(connection)
            .await
    }

    async fn doubtful_events(
        connection: &mut PgConnection,
        queries: &Queries,
        after: i64,
        find_old: bool,
    ) -> Result<(i64, i64, Option<i64>), sqlx::Error> {
        let query = sqlx::query_as(queries.sql.log_doubtful.sql())
            .bind(after)
            .bind(find_old);
        query.fetch_one(connection).await
    }

    async fn read_incidents(
        connection: &mut PgConnection,
        queries: &Queries,
    ) -> Result<Vec<IncidentRow>, sqlx::Error> {
        let rows = sqlx::query_as(queries.sql.incident_read.sql())
            .fetch_all(connection)
            .await?;
        Ok(rows.into_iter().map(IncidentRow::new).collect())
    }

    async fn open_incident(
        connection: &mut PgConnection,
        queries: &Queries,
        kind: &str,
        detail: &str,
    ) -> Result<(), sqlx::Error> {
        let query = sqlx::query(queries.sql.incident_open.sql())
            .bind(kind)
            .bind(detail);
        query.execute(connection).await.map(drop)
    }

    async fn close_incident(
        connection: &mut PgConnection,
        queries: &Queries,
        kind: &str,
    ) -> Result<(), sqlx::Error> {
        let query = sqlx::query(queries.sql.incident_close.sql()).bind(kind);
        query.execute(connection).await.map(drop)
    }

    async fn store_last_seen(
        connection: &mut PgConnection,
        queries: &Queries,
        kind: &str,
        last_seen: &str,
    ) -> Result<(), sqlx::Error> {
        let query = sqlx::query(queries.sql.incident_see.sql())
            .bind(kind)
            .bind(last_seen);
        query.execute(connection).await.map(drop)
    }
}
