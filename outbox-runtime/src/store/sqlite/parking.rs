use serde_json::json;
use sqlx::sqlite::{Sqlite, SqliteConnection, SqliteRow};
use sqlx::{FromRow, Row};
use time::OffsetDateTime;
use uuid::Uuid;

use super::Queries;
use super::history::require;
use super::relay::{as_i64, as_millis, read_columns, read_message};
use super::script::run_script;
use crate::domain::Shard;
use crate::store::parked_summary::{MAX_COUNTED, read_summary};
use crate::store::parking::{
    ATTEMPTS_KEPT, MAX_DELAY, ParkedColumns, TakenColumns, from_millis, into_due, into_take_result,
};
use crate::store::{
    Anchor, CauseId, DueEvent, DueLane, DueRequest, EventToPark, FailedRetry, LaneRequest,
    MessageToPark, ParkResult, ParkedFailure, ParkedSummary, ParkingStore, ShardLease, ShardSet,
    TakeResult,
};

impl ParkingStore for Sqlite {
    /// The write transaction is the lock.
    async fn lock_shards(
        connection: &mut SqliteConnection,
        queries: &Queries,
        instance: Uuid,
        shards: &[ShardLease],
        anchor: Anchor,
    ) -> Result<Vec<(Shard, i64)>, sqlx::Error> {
        require(connection, queries, anchor).await?;
        let shards = shards
            .iter()
            .map(|lease| (lease.shard, lease.epoch, lease.parkings));
        sqlx::query_as(queries.relay_lock.sql())
            .bind(instance)
            .bind(json!(Vec::from_iter(shards)).to_string())
            .fetch_all(connection)
            .await
    }

    async fn parked_lanes(
        connection: &mut SqliteConnection,
        queries: &Queries,
        shards: ShardSet,
    ) -> Result<Vec<(Shard, String)>, sqlx::Error> {
        sqlx::query_as(queries.parked_lanes.sql())
            .bind(shards.bits())
            .fetch_all(connection)
            .await
    }

    async fn park_events(
        connection: &mut SqliteConnection,
        queries: &Queries,
        events: &[&EventToPark],
    ) -> Result<(), sqlx::Error> {
        let event = |event: &&EventToPark| {
            let failure = event.failure.as_ref();
            json!({
                "id": event.id,
                "shard": event.shard,
                "lane": event.lane,
                "delay": failure.and_then(as_delay),
                "cause": failure.map(|failure| &*failure.cause),
                "cause_id": failure.map(|failure| CauseId::of(&failure.cause).number()),
            })
        };
        let events = json!(events.iter().map(event).collect::<Vec<_>>()).to_string();
        run_script(connection, &queries.park_events, |query| {
            query.bind(events.clone())
        })
        .await
        .map(drop)
    }

    async fn due_events(
        connection: &mut SqliteConnection,
        queries: &Queries,
        request: DueRequest,
    ) -> Result<Vec<DueEvent>, sqlx::Error> {
        let first = sqlx::query(queries.parked_due_events.sql())
            .bind(request.shards.bits())
            .bind(as_i64(request.lanes.min(request.most)))
            .bind(as_i64(request.bytes))
            .fetch_all(&mut *connection)
            .await?;
        let bytes_of = |row: &SqliteRow| row.try_get::<i64, _>(20);
        let mut bytes = as_i64(request.bytes);
        for row in &first {
            bytes -= bytes_of(row)?;
        }
        let mut events = Vec::with_capacity(first.len());
        let mut left = request.most.saturating_sub(first.len());
        for row in &first {
            let due = read_due(row)?;
            let (shard, lane, attempts) = (due.shard, due.lane.clone(), due.attempts);
            let parked_id = due.event.as_ref().map(|event| event.parked_id);
            events.push(due);
            let behind = request.behind.min(left);
            let Some(parked_id) = parked_id.filter(|_| attempts == 0 && behind > 0) else {
                continue;
            };
            let rows = sqlx::query(queries.parked_behind_event.sql())
                .bind(parked_id)
                .bind(lane)
                .bind(as_i64(behind))
                .bind(bytes)
                .fetch_all(&mut *connection)
                .await?;
            left -= rows.len().min(left);
            for row in &rows {
                bytes -= bytes_of(row)?;
                events.push(DueEvent {
                    shard,
                    ..read_due(row)?
                });
            }
        }
        Ok(events)
    }

    async fn remove_published_events(
        connection: &mut SqliteConnection,
        queries: &Queries,
        ids: &[i64],
    ) -> Result<(), sqlx::Error> {
        let ids = json!(ids).to_string();
        run_script(connection, &queries.parked_published, |query| {
            query.bind(ids.clone())
        })
        .await
        .map(drop)
    }

    async fn park_message(
        connection: &mut SqliteConnection,
        queries: &Queries,
        to_park: MessageToPark<'_>,
    ) -> Result<ParkResult, sqlx::Error> {
        let metadata = &to_park.message.metadata;
        let aggregate = metadata.aggregate.as_ref();
        let columns = ParkedColumns::of(&to_park);
        let before: (bool, bool) = sqlx::query_as(queries.park_check.sql())
            .bind(to_park.consumer)
            .bind(to_park.idempotency_key)
            .bind(metadata.message_id.as_uuid())
            .fetch_one(&mut *connection)
            .await?;
        match before {
            (true, _) => return Ok(ParkResult::AlreadyHandled),
            (false, true) => return Ok(ParkResult::AlreadyParked),
            (false, false) => {}
        }
        let cause = to_park.failure.map(|failure| &*failure.cause);
        let lane = sqlx::query(queries.park_lane.sql())
            .bind(to_park.consumer)
            .bind(&columns.lane)
            .bind(cause)
            .bind(to_park.failure.and_then(as_delay))
            .bind(columns.waits_for)
            .bind(&metadata.event_type)
            .bind(i64::from(metadata.schema_version))
            .bind(columns.failed_release)
            .execute(&mut *connection)
            .await?;
        let id: i64 = sqlx::query_scalar(queries.park_message.sql())
            .bind(to_park.consumer)
            .bind(&columns.lane)
            .bind(to_park.idempotency_key)
            .bind(metadata.message_id.as_uuid())
            .bind(&metadata.event_type)
            .bind(i64::from(metadata.schema_version))
            .bind(aggregate.map(|of| &*of.aggregate_type))
            .bind(aggregate.map(|of| &*of.aggregate_id))
            .bind(aggregate.map(|of| of.sequence))
            .bind(&metadata.correlation_id)
            .bind(&metadata.causation_id)
            .bind(&metadata.producer)
            .bind(unix_millis(columns.occurred_at))
            .bind(columns.occurred_nanos)
            .bind(&metadata.traceparent)
            .bind(&metadata.tracestate)
            .bind(&columns.headers)
            .bind(&to_park.message.payload)
            .fetch_one(&mut *connection)
            .await?;
        if let Some(cause) = cause {
            record_attempt(connection, queries, id, 1, cause).await?;
        }
        Ok(match lane.rows_affected() {
            0 => ParkResult::Behind,
            _ => ParkResult::First,
        })
    }

    async fn due_lanes(
        connection: &mut SqliteConnection,
        queries: &Queries,
        request: LaneRequest<'_>,
    ) -> Result<Vec<DueLane>, sqlx::Error> {
        let readable = json!(request.readable).to_string();
        let ended = json!(request.ended).to_string();
        let mut due = Vec::new();
        for &consumer in request.consumers {
            let lanes: Vec<LaneColumns> = sqlx::query_as(queries.parked_due_lanes.sql())
                .bind(consumer)
                .bind(as_i64(request.most))
                .bind(&readable)
                .bind(request.release())
                .bind(&ended)
                .fetch_all(&mut *connection)
                .await?;
            due.extend(lanes.into_iter().map(|lane| into_due_lane(consumer, lane)));
        }
        for &(consumer, prefers_failed) in request.paused {
            let lane: Option<LaneColumns> = sqlx::query_as(queries.parked_probe.sql())
                .bind(consumer)
                .bind(prefers_failed)
                .bind(&readable)
                .bind(request.release())
                .fetch_optional(&mut *connection)
                .await?;
            due.extend(lane.map(|lane| into_due_lane(consumer, lane)));
        }
        due.sort_by_key(|lane| lane.wait);
        Ok(due)
    }

    /// The write transaction is the lock.
    async fn wait_for_program(
        connection: &mut SqliteConnection,
        queries: &Queries,
        consumer: &str,
        lane: &str,
    ) -> Result<(), sqlx::Error> {
        sqlx::query(queries.parked_wait.sql())
            .bind(consumer)
            .bind(lane)
            .execute(connection)
            .await
            .map(drop)
    }

    async fn take_message(
        connection: &mut SqliteConnection,
        queries: &Queries,
        consumer: &str,
        lane: &str,
    ) -> Result<TakeResult, sqlx::Error> {
        let row = sqlx::query(queries.parked_take.sql())
            .bind(consumer)
            .bind(lane)
            .fetch_optional(&mut *connection)
            .await?;
        let Some(row) = row else {
            return Ok(TakeResult::Busy);
        };
        let columns = TakenColumns::from_row(&row)?;
        if let (Some(id), ..) = columns {
            run_script(connection, &queries.parked_delete, |query| query.bind(id)).await?;
        }
        into_take_result(columns, || read_columns(&row, 8))
    }

    async fn record_failed_retries(
        connection: &mut SqliteConnection,
        queries: &Queries,
        failed: &[&FailedRetry],
    ) -> Result<usize, sqlx::Error> {
        let mut recorded = 0;
        for one in failed {
            let updated = sqlx::query(queries.parked_failed.sql())
                .bind(one.id)
                .bind(one.attempts)
                .bind(as_delay(&one.failure))
                .bind(one.failure.failed_release.as_deref())
                .execute(&mut *connection)
                .await?;
            if updated.rows_affected() == 0 {
                continue;
            }
            recorded += 1;
            if let Some(lane) = &one.own_lane {
                run_script(connection, &queries.parked_own_lane, |query| {
                    query.bind(one.id).bind(lane)
                })
                .await?;
            }
            let attempt = one.attempts.saturating_add(1);
            record_attempt(connection, queries, one.id, attempt, &one.failure.cause).await?;
            sqlx::query(queries.parked_forget.sql())
                .bind(one.id)
                .bind(ATTEMPTS_KEPT)
                .execute(&mut *connection)
                .await?;
        }
        Ok(recorded)
    }

    async fn remove_empty_lanes(
        connection: &mut SqliteConnection,
        queries: &Queries,
        consumer: &str,
        lanes: &[&str],
    ) -> Result<Vec<String>, sqlx::Error> {
        let given: Vec<_> = lanes.iter().map(|lane| (consumer, lane)).collect();
        sqlx::query(queries.parked_remove_lanes.sql())
            .bind(json!(given).to_string())
            .execute(&mut *connection)
            .await?;
        sqlx::query_scalar(queries.parked_gone_lanes.sql())
            .bind(consumer)
            .bind(json!(lanes).to_string())
            .fetch_all(connection)
            .await
    }

    async fn parked_summary(
        connection: &mut SqliteConnection,
        queries: &Queries,
        failing: u32,
    ) -> Result<Vec<ParkedSummary>, sqlx::Error> {
        let rows = sqlx::query(queries.parked_summary.sql())
            .bind(failing)
            .bind(MAX_COUNTED)
            .fetch_all(connection)
            .await?;
        rows.iter().map(read_summary).collect()
    }
}

async fn record_attempt(
    connection: &mut SqliteConnection,
    queries: &Queries,
    id: i64,
    attempt: u32,
    cause: &str,
) -> Result<(), sqlx::Error> {
    sqlx::query(queries.parked_cause.sql())
        .bind(id)
        .bind(CauseId::of(cause).number())
        .execute(&mut *connection)
        .await?;
    sqlx::query(queries.parked_attempt.sql())
        .bind(id)
        .bind(attempt)
        .bind(cause)
        .execute(connection)
        .await
        .map(drop)
}

/// The milliseconds until the next retry; `None` if the message is dead.
fn as_delay(failure: &ParkedFailure) -> Option<i64> {
    let wait = failure.retry_after?;
    Some(as_millis(wait.min(MAX_DELAY)))
}

pub(super) fn unix_millis(time: OffsetDateTime) -> i64 {
    i64::try_from(time.unix_timestamp_nanos().div_euclid(1_000_000)).unwrap_or_default()
}

/// The columns of `parked_due_lanes.sql`.
type LaneColumns = (String, i64, Option<String>);

fn into_due_lane(consumer: &str, (lane, wait, failed_release): LaneColumns) -> DueLane {
    DueLane {
        consumer: consumer.to_owned(),
        lane,
        wait: from_millis(wait),
        failed_release,
    }
}

fn read_due(row: &SqliteRow) -> Result<DueEvent, sqlx::Error> {
    Ok(into_due(FromRow::from_row(row)?, || read_message(row, 6)))
}
