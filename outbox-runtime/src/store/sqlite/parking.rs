use serde_json::json;
use sqlx::sqlite::{Sqlite, SqliteConnection, SqliteRow};
use uuid::Uuid;

use super::reading::{read_columns, read_message};
use super::restore::require;
use crate::domain::Shard;
use crate::store::driver::row::decode;
use crate::store::driver::value::as_i64;
use crate::store::parking::ATTEMPTS_KEPT;
use crate::store::parking::columns::{ParkedColumns, TakenColumns, into_due, into_take_result};
use crate::store::{
    Anchor, DueEvent, DueLane, DueRequest, FailedRetry, LaneRequest, MessageToPark, ParkResult,
    ParkedFailure, ParkingStore, Row, ShardLease, SqlResult, TakeResult, TypedStore,
};

impl ParkingStore for Sqlite {
    /// The write transaction is the lock.
    async fn lock_shards(
        connection: &mut SqliteConnection,
        store: &TypedStore<Self>,
        instance: Uuid,
        shards: &[ShardLease],
        anchor: Anchor,
    ) -> SqlResult<Vec<(Shard, i64)>> {
        require(connection, store, anchor).await?;
        let shards = shards
            .iter()
            .map(|lease| (lease.shard, lease.epoch, lease.parkings));
        let shards = json!(Vec::from_iter(shards)).to_string();
        let query = store.own.relay_lock.bind(instance).bind(&shards);
        query.all(connection).await
    }

    async fn due_events(
        connection: &mut SqliteConnection,
        store: &TypedStore<Self>,
        request: DueRequest,
    ) -> SqlResult<Vec<DueEvent>> {
        let first = store
            .own
            .parked_due_events
            .bind(request.shards.bits())
            .bind(request.lanes.min(request.most))
            .bind(request.bytes);
        let first = first.rows::<Sqlite>(connection).await?;
        let bytes_of = |row: &SqliteRow| row.integer(20);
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
            let query = store
                .own
                .parked_behind_event
                .bind(parked_id)
                .bind(&lane)
                .bind(behind)
                .bind(bytes);
            let rows = query.rows::<Sqlite>(connection).await?;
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

    async fn park_message(
        connection: &mut SqliteConnection,
        store: &TypedStore<Self>,
        to_park: MessageToPark<'_>,
    ) -> SqlResult<ParkResult> {
        let (sql, metadata) = (&store.own, &to_park.message.metadata);
        let columns = ParkedColumns::of(&to_park);
        let check = sql
            .park_check
            .bind(to_park.consumer)
            .bind(to_park.idempotency_key)
            .bind(metadata.message_id.as_uuid())
            .bind(metadata.republish_run());
        match check.one(connection).await? {
            (true, _) => return Ok(ParkResult::AlreadyHandled),
            (false, true) => return Ok(ParkResult::AlreadyParked),
            (false, false) => {}
        }
        let lane = columns.bind_lane(&to_park, sql.park_lane.query());
        let new_lanes = lane.count_changes(connection).await?;
        let message = columns.bind_message(&to_park, sql.park_message.query());
        let id = message.one(connection).await?;
        if let Some(failure) = to_park.failure {
            record_failure(connection, store, id, 1, failure).await?;
        }
        Ok(match new_lanes {
            0 => ParkResult::Behind,
            _ => ParkResult::First,
        })
    }

    async fn due_lanes(
        connection: &mut SqliteConnection,
        store: &TypedStore<Self>,
        request: LaneRequest<'_>,
    ) -> SqlResult<Vec<DueLane>> {
        let readable = json!(request.readable).to_string();
        let ended = json!(request.ended).to_string();
        let mut due = Vec::new();
        for &consumer in request.consumers {
            let query = store
                .own
                .parked_due_lanes
                .bind(consumer)
                .bind(request.most)
                .bind(&readable)
                .bind(request.release())
                .bind(&ended)
                .bind(request.with_newest.contains(&consumer))
                .bind(request.compared);
            due.extend(query.all::<DueLane>(connection).await?);
        }
        due.sort_by_key(|lane| lane.wait);
        Ok(due)
    }

    async fn take_message(
        connection: &mut SqliteConnection,
        store: &TypedStore<Self>,
        consumer: &str,
        lane: &str,
    ) -> SqlResult<TakeResult> {
        let query = store.own.parked_take.bind(consumer).bind(lane);
        let rows = query.rows::<Sqlite>(connection).await?;
        let Some(row) = rows.first() else {
            return Ok(TakeResult::Busy);
        };
        let columns: TakenColumns = decode(row)?;
        if let (Some(id), ..) = columns {
            store.own.parked_delete.bind(id).run(connection).await?;
        }
        into_take_result(columns, || read_columns(row, 9))
    }

    async fn record_failed_retries(
        connection: &mut SqliteConnection,
        store: &TypedStore<Self>,
        failed: &[&FailedRetry],
    ) -> SqlResult<usize> {
        let sql = &store.own;
        let mut recorded = 0;
        for one in failed {
            let update = sql
                .parked_failed
                .bind(one.id)
                .bind(one.attempts)
                .bind(one.failure.delay())
                .bind(&one.failure.failed_release)
                .bind(one.attempt);
            if update.count_changes(connection).await? == 0 {
                continue;
            }
            recorded += 1;
            if let Some(lane) = &one.own_lane {
                let query = sql.parked_own_lane.bind(one.id).bind(lane);
                query.run(connection).await?;
            }
            record_failure(connection, store, one.id, one.attempt, &one.failure).await?;
            let forget = sql.parked_forget.bind(one.id).bind(ATTEMPTS_KEPT);
            forget.run(connection).await?;
        }
        Ok(recorded)
    }

    /// The write transaction is the lock.
    async fn lock_lanes(
        _: &mut SqliteConnection,
        _: &TypedStore<Self>,
        _: &str,
        lanes: &[&str],
    ) -> SqlResult<Vec<String>> {
        Ok(lanes.iter().map(|&lane| lane.to_owned()).collect())
    }
}

async fn record_failure(
    connection: &mut SqliteConnection,
    store: &TypedStore<Sqlite>,
    id: i64,
    attempt: u32,
    failure: &ParkedFailure,
) -> SqlResult<()> {
    let sql = &store.own;
    let cause = sql.parked_cause.bind(id).bind(failure.cause_id());
    cause.run(connection).await?;
    let query = sql.parked_attempt.bind(id).bind(attempt);
    failure.bind_attempt(query).run(connection).await
}

fn read_due(row: &SqliteRow) -> SqlResult<DueEvent> {
    Ok(into_due(decode(row)?, || read_message(row, 6)))
}
