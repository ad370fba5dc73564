use sqlx::postgres::{PgArguments, PgConnection, Postgres};
use sqlx::{AssertSqlSafe, Executor, Row, SqlSafeStr, query::Query};
use time::OffsetDateTime;
use uuid::Uuid;

use super::Queries;
use crate::domain::MessageId;
use crate::store::dead_letters::{
    AttemptColumns, CauseColumns, NoteColumns, RunColumns, into_attempt, into_note,
    read_parked_content, read_parked_message,
};
use crate::store::parking::RELAY;
use crate::store::{
    CauseId, DeadLetterStore, FailedAttempt, NoteRow, OperatorAction, OperatorNote, ParkedContent,
    ParkedId, ParkedLookup, ParkedMessage, ParkedRequest,
};

impl DeadLetterStore for Postgres {
    async fn current_time(
        connection: &mut PgConnection,
        queries: &Queries,
    ) -> Result<OffsetDateTime, sqlx::Error> {
        sqlx::query_scalar(queries.sql.now.sql())
            .fetch_one(connection)
            .await
    }

    async fn parked_candidates(
        connection: &mut PgConnection,
        queries: &Queries,
        lookup: ParkedLookup<'_>,
        after: i64,
        limit: i64,
    ) -> Result<Vec<(i64, Option<i64>)>, sqlx::Error> {
        let criteria = lookup.criteria;
        sqlx::query_as(queries.sql.parked_candidates.sql())
            .bind(lookup.name)
            .bind(after)
            .bind(limit)
            .bind(lookup.text)
            .bind(criteria.message_id.as_ref().map(MessageId::as_uuid))
            .bind(criteria.cause_id.map(CauseId::number))
            .bind(criteria.older_than.map(|age| age.as_secs_f64()))
            .bind(criteria.newer_than.map(|age| age.as_secs_f64()))
            .bind(criteria.is_discarded())
            .fetch_all(connection)
            .await
    }

    async fn next_cause(
        connection: &mut PgConnection,
        queries: &Queries,
        (cause, consumer, waits_for): &(i64, String, String),
        ceiling: u32,
    ) -> Result<Option<CauseColumns>, sqlx::Error> {
        sqlx::query_as(queries.sql.parked_next_cause.sql())
            .bind(cause)
            .bind(consumer)
            .bind(waits_for)
            .bind(i64::from(ceiling))
            .fetch_optional(connection)
            .await
    }

    async fn audit_runs(
        connection: &mut PgConnection,
        queries: &Queries,
        since: OffsetDateTime,
        operator: Option<&str>,
        limit: u32,
    ) -> Result<Vec<RunColumns>, sqlx::Error> {
        sqlx::query_as(queries.sql.audit_runs.sql())
            .bind(since)
            .bind(operator)
            .bind(i64::from(limit))
            .fetch_all(connection)
            .await
    }

    async fn audit_subjects(
        connection: &mut PgConnection,
        queries: &Queries,
        run: Uuid,
        ceiling: u32,
    ) -> Result<Vec<(String, String, i64)>, sqlx::Error> {
        sqlx::query_as(queries.sql.audit_subjects.sql())
            .bind(run)
            .bind(i64::from(ceiling))
            .fetch_all(connection)
            .await
    }

    async fn list_parked(
        connection: &mut PgConnection,
        queries: &Queries,
        request: &ParkedRequest<'_>,
    ) -> Result<Vec<ParkedMessage>, sqlx::Error> {
        let rows = bind_request(queries.sql.parked_list.sql(), request)
            .fetch_all(connection)
            .await?;
        rows.iter()
            .map(|row| read_parked_message(row, Ok))
            .collect()
    }

    async fn count_parked(
        connection: &mut PgConnection,
        queries: &Queries,
        request: &ParkedRequest<'_>,
    ) -> Result<i64, sqlx::Error> {
        let list = queries.sql.parked_list.as_str();
        let count = AssertSqlSafe(format!("SELECT count(*) FROM ({list}) AS parked"));
        let row = bind_request(count, request).fetch_one(connection).await?;
        row.try_get(0)
    }

    async fn parked_event(
        connection: &mut PgConnection,
        queries: &Queries,
        log_id: i64,
    ) -> Result<Option<i64>, sqlx::Error> {
        let query = sqlx::query_scalar(queries.sql.parked_of_event.sql());
        query.bind(log_id).fetch_optional(connection).await
    }

    async fn parked_content(
        connection: &mut PgConnection,
        queries: &Queries,
        id: ParkedId,
    ) -> Result<Option<ParkedContent>, sqlx::Error> {
        let row = sqlx::query(queries.sql.parked_content.sql())
            .bind(id.number())
            .fetch_optional(connection)
            .await?;
        row.as_ref().map(read_parked_content).transpose()
    }

    async fn parked_attempts(
        connection: &mut PgConnection,
        queries: &Queries,
        id: ParkedId,
    ) -> Result<Vec<FailedAttempt>, sqlx::Error> {
        let rows: Vec<AttemptColumns<OffsetDateTime>> =
            sqlx::query_as(queries.sql.parked_attempts.sql())
                .bind(id.number())
                .fetch_all(connection)
                .await?;
        rows.into_iter()
            .map(|columns| into_attempt(columns, Ok))
            .collect()
    }

    async fn parked_notes(
        connection: &mut PgConnection,
        queries: &Queries,
        message: &ParkedMessage,
        most: i64,
    ) -> Result<Vec<OperatorNote>, sqlx::Error> {
        let rows: Vec<NoteColumns<OffsetDateTime>> = sqlx::query_as(queries.sql.parked_notes.sql())
            .bind(message.message_id.as_uuid())
            .bind(message.consumer.as_deref().unwrap_or(RELAY))
            .bind(most)
            .fetch_all(connection)
            .await?;
        rows.into_iter()
            .map(|columns| into_note(columns, Ok))
            .collect()
    }

    async fn parked_behind(
        connection: &mut PgConnection,
        queries: &Queries,
        ids: &[i64],
        most: i64,
    ) -> Result<Vec<(i64, i64)>, sqlx::Error> {
        sqlx::query_as(queries.sql.parked_behind.sql())
            .bind(ids)
            .bind(most)
            .fetch_all(connection)
            .await
    }

    async fn lock_parked(
        connection: &mut PgConnection,
        queries: &Queries,
        ids: &[i64],
    ) -> Result<Vec<i64>, sqlx::Error> {
        // Later reads must see the state after the locks, also if the server's default is a stricter level.
        connection
            .execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED")
            .await?;
        sqlx::query(queries.sql.parked_lock_shards.sql())
            .bind(ids)
            .execute(&mut *connection)
            .await?;
        sqlx::query_scalar(queries.sql.parked_lock.sql())
            .bind(ids)
            .fetch_all(connection)
            .await
    }

    async fn change_parked(
        connection: &mut PgConnection,
        queries: &Queries,
        action: OperatorAction,
        ids: &[i64],
        note: NoteRow<'_>,
    ) -> Result<u64, sqlx::Error> {
        let statement = match action {
            OperatorAction::Requeue => &queries.sql.parked_requeue,
            OperatorAction::Discard => &queries.sql.parked_discard,
        };
        let done: i64 = sqlx::query_scalar(statement.sql())
            .bind(ids)
            .bind(note.run)
            .bind(note.operator)
            .bind(note.reason)
            .fetch_one(connection)
            .await?;
        Ok(done.unsigned_abs())
    }
}

fn bind_request<'q>(
    sql: impl SqlSafeStr,
    request: &ParkedRequest<'q>,
) -> Query<'q, Postgres, PgArguments> {
    let criteria = request.criteria;
    sqlx::query(sql)
        .bind(request.ids)
        .bind(criteria.as_of)
        .bind(request.limit)
        .bind(Vec::from_iter(
            criteria.states.iter().map(|state| state.as_str()),
        ))
        .bind(criteria.cause_id.map(CauseId::number))
        .bind(criteria.event_type.as_deref())
        .bind(criteria.aggregate_type.as_deref())
        .bind(criteria.aggregate_id.as_deref())
        .bind(criteria.consumer.as_deref())
        .bind(criteria.correlation_id.as_deref())
        .bind(criteria.message_id.as_ref().map(MessageId::as_uuid))
        .bind(criteria.older_than.map(|age| age.as_secs_f64()))
        .bind(criteria.newer_than.map(|age| age.as_secs_f64()))
        .bind(criteria.cause.as_deref())
        .bind(criteria.is_of_relay)
}
