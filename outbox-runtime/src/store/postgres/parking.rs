use sqlx::postgres::{PgConnection, PgRow, Postgres};
use sqlx::{FromRow, Row};
use uuid::Uuid;

use super::Queries;
use super::history::require;
use super::relay::{as_i64, read_columns, read_message};
use crate::domain::Shard;
use crate::store::parked_summary::{MAX_COUNTED, read_summary};
use crate::store::parking::{
    ATTEMPTS_KEPT, MAX_DELAY, ParkedColumns, from_millis, into_due, into_take_result,
};
use crate::store::{
    Anchor, CauseId, DueEvent, DueLane, DueRequest, EventToPark, FailedRetry, LaneRequest,
    MessageToPark, ParkResult, ParkedFailure, ParkedSummary, ParkingStore, ShardLease, ShardSet,
    TakeResult,
};

impl ParkingStore for Postgres {
    async fn lock_shards(
        connection: &mut PgConnection,
        queries: &Queries,
        instance: Uuid,
        shards: &[ShardLease],
        anchor: Anchor,
    ) -> Result<Vec<(Shard, i64)>, sqlx::Error> {
        let query = sqlx::query(queries.sql.relay_lock.sql())
            .bind(instance)
            .bind(Vec::from_iter(shards.iter().map(|lease| lease.shard)))
            .bind(Vec::from_iter(shards.iter().map(|lease| lease.epoch)))
            .bind(Vec::from_iter(shards.iter().map(|lease| lease.parkings)));
        let query = require(query, queries, Some(anchor)).try_map(|row| FromRow::from_row(&row));
        query.fetch_all(connection).await
    }

    async fn parked_lanes(
        connection: &mut PgConnection,
        queries: &Queries,
        shards: ShardSet,
    ) -> Result<Vec<(Shard, String)>, sqlx::Error> {
        sqlx::query_as(queries.sql.parked_lanes.sql())
            .bind(shards.bits())
            .fetch_all(connection)
            .await
    }

    async fn park_events(
        connection: &mut PgConnection,
        queries: &Queries,
        events: &[&EventToPark],
    ) -> Result<(), sqlx::Error> {
        let failures = || events.iter().map(|event| event.failure.as_ref());
        let delay = |failure: Option<&ParkedFailure>| failure.and_then(as_delay);
        let cause = |failure: Option<&ParkedFailure>| failure.map(|failure| failure.cause.clone());
        sqlx::query(queries.sql.park_events.sql())
            .bind(events.iter().map(|event| event.id).collect::<Vec<_>>())
            .bind(events.iter().map(|event| event.shard).collect::<Vec<_>>())
            .bind(events.iter().map(|event| &*event.lane).collect::<Vec<_>>())
            .bind(failures().map(delay).collect::<Vec<_>>())
            .bind(failures().map(cause).collect::<Vec<_>>())
            .bind(Vec::from_iter(failures().map(|one| one.map(cause_id))))
            .execute(connection)
            .await
            .map(drop)
    }

    async fn due_events(
        connection: &mut PgConnection,
        queries: &Queries,
        request: DueRequest,
    ) -> Result<Vec<DueEvent>, sqlx::Error> {
        let rows = sqlx::query(queries.sql.parked_due_events.sql())
            .bind(request.shards.bits())
            .bind(as_i64(request.lanes))
            .bind(as_i64(request.behind))
            .bind(as_i64(request.most))
            .bind(as_i64(request.bytes))
            .bind(as_i64(request.max_row_bytes))
            .fetch_all(connection)
            .await?;
        rows.iter().map(read_due).collect()
    }

    async fn remove_published_events(
        connection: &mut PgConnection,
        queries: &Queries,
        ids: &[i64],
    ) -> Result<(), sqlx::Error> {
        sqlx::query(queries.sql.parked_published.sql())
            .bind(ids)
            .execute(connection)
            .await
            .map(drop)
    }

    async fn park_message(
        connection: &mut PgConnection,
        queries: &Queries,
        to_park: MessageToPark<'_>,
    ) -> Result<ParkResult, sqlx::Error> {
        let metadata = &to_park.message.metadata;
        let aggregate = metadata.aggregate.as_ref();
        let columns = ParkedColumns::of(&to_park);
        let found: (bool, bool, bool) = sqlx::query_as(queries.sql.park_message.sql())
            .bind(to_park.consumer)
            .bind(&columns.lane)
            .bind(to_park.idempotency_key)
            .bind(to_park.failure.map(|failure| &*failure.cause))
            .bind(to_park.failure.and_then(as_delay))
            .bind(metadata.message_id.as_uuid())
            .bind(&metadata.event_type)
            .bind(i64::from(metadata.schema_version))
            .bind(aggregate.map(|of| &*of.aggregate_type))
            .bind(aggregate.map(|of| &*of.aggregate_id))
            .bind(aggregate.map(|of| of.sequence))
            .bind(&metadata.correlation_id)
            .bind(&metadata.causation_id)
            .bind(&metadata.producer)
            .bind(columns.occurred_at)
            .bind(columns.occurred_nanos)
            .bind(&metadata.traceparent)
            .bind(&metadata.tracestate)
            .bind(&columns.headers)
            .bind(&to_park.message.payload)
            .bind(columns.waits_for)
            .bind(columns.failed_release)
            .bind(to_park.failure.map(cause_id))
            .fetch_one(connection)
            .await?;
        Ok(match found {
            (true, ..) => ParkResult::AlreadyHandled,
            (false, false, _) => ParkResult::AlreadyParked,
            (false, true, true) => ParkResult::First,
            (false, true, false) => ParkResult::Behind,
        })
    }

    async fn due_lanes(
        connection: &mut PgConnection,
        queries: &Queries,
        request: LaneRequest<'_>,
    ) -> Result<Vec<DueLane>, sqlx::Error> {
        let (paused, prefer_failed): (Vec<&str>, Vec<bool>) =
            request.paused.iter().copied().unzip();
        let readable = request.readable.iter();
        let consumers: Vec<&str> = readable.clone().map(|one| one.0).collect();
        let event_types: Vec<&str> = readable.clone().map(|one| one.1).collect();
        let versions: Vec<i64> = readable.map(|one| i64::from(one.2)).collect();
        let ended = request.ended.iter();
        let (ended, ended_events): (Vec<&str>, Vec<&str>) =
            ended.map(|one| (&*one.0, &*one.1)).unzip();
        let lanes: Vec<(String, String, i64, Option<String>)> =
            sqlx::query_as(queries.sql.parked_due_lanes.sql())
                .bind(request.consumers)
                .bind(as_i64(request.most))
                .bind(paused)
                .bind(prefer_failed)
                .bind(consumers)
                .bind(event_types)
                .bind(versions)
                .bind(request.release())
                .bind(ended)
                .bind(ended_events)
                .fetch_all(connection)
                .await?;
        let lane = |(consumer, lane, wait, failed_release)| DueLane {
            consumer,
            lane,
            wait: from_millis(wait),
            failed_release,
        };
        Ok(lanes.into_iter().map(lane).collect())
    }

    /// The first statement locks the lane, so that the second one sees its first message.
    async fn wait_for_program(
        connection: &mut PgConnection,
        queries: &Queries,
        consumer: &str,
        lane: &str,
    ) -> Result<(), sqlx::Error> {
        let locked = sqlx::query(queries.sql.parked_lock_lanes.sql())
            .bind(vec![consumer])
            .bind(vec![lane])
            .fetch_optional(&mut *connection)
            .await?;
        if locked.is_some() {
            sqlx::query(queries.sql.parked_wait.sql())
                .bind(consumer)
                .bind(lane)
                .execute(connection)
                .await?;
        }
        Ok(())
    }

    async fn take_message(
        connection: &mut PgConnection,
        queries: &Queries,
        consumer: &str,
        lane: &str,
    ) -> Result<TakeResult, sqlx::Error> {
        let row = sqlx::query(queries.sql.parked_take.sql())
            .bind(consumer)
            .bind(lane)
            .fetch_optional(connection)
            .await?;
        match row {
            Some(row) => into_take_result(FromRow::from_row(&row)?, || read_columns(&row, 8)),
            None => Ok(TakeResult::Busy),
        }
    }

    async fn record_failed_retries(
        connection: &mut PgConnection,
        queries: &Queries,
        failed: &[&FailedRetry],
    ) -> Result<usize, sqlx::Error> {
        let attempts = |one: &&FailedRetry| i32::try_from(one.attempts).unwrap_or(i32::MAX);
        let causes = failed.iter().map(|one| &*one.failure.cause);
        let own_lanes = failed.iter().map(|one| one.own_lane.as_deref());
        let releases = failed
            .iter()
            .map(|one| one.failure.failed_release.as_deref());
        let recorded: Vec<i64> = sqlx::query_scalar(queries.sql.parked_failed.sql())
            .bind(failed.iter().map(|one| one.id).collect::<Vec<_>>())
            .bind(failed.iter().map(attempts).collect::<Vec<_>>())
            .bind(
                failed
                    .iter()
                    .map(|one| as_delay(&one.failure))
                    .collect::<Vec<_>>(),
            )
            .bind(causes.collect::<Vec<_>>())
            .bind(own_lanes.collect::<Vec<_>>())
            .bind(ATTEMPTS_KEPT)
            .bind(releases.collect::<Vec<_>>())
            .bind(Vec::from_iter(
                failed.iter().map(|one| cause_id(&one.failure)),
            ))
            .fetch_all(connection)
            .await?;
        Ok(recorded.len())
    }

    /// The first statement locks the lanes, so that the second one sees all their messages.
    async fn remove_empty_lanes(
        connection: &mut PgConnection,
        queries: &Queries,
        consumer: &str,
        lanes: &[&str],
    ) -> Result<Vec<String>, sqlx::Error> {
        let locked: Vec<(String, String)> = sqlx::query_as(queries.sql.parked_lock_lanes.sql())
            .bind(vec![consumer; lanes.len()])
            .bind(lanes)
            .fetch_all(&mut *connection)
            .await?;
        let (consumers, locked): (Vec<_>, Vec<_>) = locked.into_iter().unzip();
        sqlx::query(queries.sql.parked_remove_lanes.sql())
            .bind(consumers)
            .bind(locked)
            .execute(&mut *connection)
            .await?;
        sqlx::query_scalar(queries.sql.parked_gone_lanes.sql())
            .bind(consumer)
            .bind(lanes)
            .fetch_all(connection)
            .await
    }

    async fn parked_summary(
        connection: &mut PgConnection,
        queries: &Queries,
        failing: u32,
    ) -> Result<Vec<ParkedSummary>, sqlx::Error> {
        let rows = sqlx::query(queries.sql.parked_summary.sql())
            .bind(i32::try_from(failing).unwrap_or(i32::MAX))
            .bind(MAX_COUNTED)
            .fetch_all(connection)
            .await?;
        rows.iter().map(read_summary).collect()
    }
}

/// The seconds until the next retry; `None` if the message is dead.
fn as_delay(failure: &ParkedFailure) -> Option<f64> {
    let wait = failure.retry_after?;
    Some(wait.min(MAX_DELAY).as_secs_f64())
}

fn cause_id(failure: &ParkedFailure) -> i64 {
    CauseId::of(&failure.cause).number()
}

fn read_due(row: &PgRow) -> Result<DueEvent, sqlx::Error> {
    let too_large = row.try_get(20)?;
    Ok(into_due(FromRow::from_row(row)?, || {
        read_message(row, 6).with_size(too_large)
    }))
}
