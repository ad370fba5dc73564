use sqlx::Row;
use sqlx::postgres::{PgConnection, PgRow, Postgres};
use uuid::Uuid;

use super::relay::{read_columns, read_message};
use super::restore::require;
use crate::domain::Content;
use crate::domain::Shard;
use crate::store::driver::millis::delay_millis;
use crate::store::driver::row::decode;
use crate::store::parking::columns::{ParkedColumns, into_due, into_take_result};
use crate::store::parking::{ATTEMPTS_KEPT, lane_rows};
use crate::store::{
    Anchor, DueEvent, DueLane, DueRequest, FailedRetry, LaneRequest, MessageToPark, NewStep,
    ParkResult, ParkedFailure, ParkingStore, ShardLease, SqlResult, TakeResult, TypedStore, Value,
};

impl ParkingStore for Postgres {
    async fn lock_shards(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        instance: Uuid,
        shards: &[ShardLease],
        anchor: Anchor,
    ) -> SqlResult<Vec<(Shard, i64)>> {
        let query = sqlx::query(store.own.sql.relay_lock.sql())
            .bind(instance)
            .bind(Vec::from_iter(shards.iter().map(|lease| lease.shard)))
            .bind(Vec::from_iter(shards.iter().map(|lease| lease.epoch)))
            .bind(Vec::from_iter(shards.iter().map(|lease| lease.parkings)));
        let locked = require(query, store, Some(anchor))
            .fetch_all(connection)
            .await?;
        locked.iter().map(|row| decode(row)).collect()
    }

    async fn due_events(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        request: DueRequest,
    ) -> SqlResult<Vec<DueEvent>> {
        let query = store
            .own
            .sql
            .parked_due_events
            .bind(request.shards.bits())
            .bind(request.lanes)
            .bind(request.behind)
            .bind(request.most)
            .bind(request.bytes)
            .bind(request.max_row_bytes);
        query
            .rows::<Postgres>(connection)
            .await?
            .iter()
            .map(read_due)
            .collect()
    }

    async fn park_message(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        to_park: MessageToPark<'_>,
    ) -> SqlResult<ParkResult> {
        let parked = Self::park_messages(connection, store, &[to_park]).await;
        parked?.pop().ok_or(sqlx::Error::RowNotFound)
    }

    async fn park_messages(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        all: &[MessageToPark<'_>],
    ) -> SqlResult<Vec<ParkResult>> {
        let all = Vec::from_iter(
            all.iter()
                .map(|one| (one, &one.message.metadata, ParkedColumns::of(one))),
        );
        let mut query = sqlx::query(store.own.sql.park_message.sql());
        macro_rules! bind {
            (|$row:pat_param| $($column:expr,)*) => {
                $(query = query.bind(Vec::from_iter(all.iter().map(#[allow(unused_variables)] |$row| $column)));)*
            };
        }
        bind!(
            |(one, metadata, columns)| one.consumer,
            &*columns.lane,
            one.idempotency_key,
            one.failure.map(|failure| &*failure.cause),
            one.failure
                .and_then(ParkedFailure::delay)
                .map(|delay| delay.as_secs_f64()),
            metadata.message_id.as_uuid(),
            &*metadata.event_type,
            i64::from(metadata.schema_version),
            metadata.aggregate.as_ref().map(|of| &*of.aggregate_type),
            metadata.aggregate.as_ref().map(|of| &*of.aggregate_id),
            metadata.aggregate.as_ref().map(|of| of.sequence),
            &*metadata.correlation_id,
            metadata.causation_id.as_deref(),
            &*metadata.producer,
            columns.occurred_at,
            columns.occurred_nanos,
            metadata.traceparent.as_deref(),
            metadata.tracestate.as_deref(),
            columns.headers.as_deref(),
            &*one.message.payload,
            columns.waits_for,
            columns.failed_release,
            one.failure.map(ParkedFailure::cause_id),
            one.call,
            metadata.republish_run(),
            one.reason.as_str(),
            one.failure.map(|failure| failure.code.as_str()),
            one.failure.and_then(|failure| failure.replay_id.as_deref()),
            columns.queue_key,
            columns.queue_rank,
        );
        let result = |row: &PgRow| {
            Ok(match decode(row)? {
                (true, _, _) => ParkResult::AlreadyHandled,
                (false, false, _) => ParkResult::AlreadyParked,
                (false, true, true) => ParkResult::First,
                (false, true, false) => ParkResult::Behind,
            })
        };
        query
            .fetch_all(connection)
            .await?
            .iter()
            .map(result)
            .collect()
    }

    async fn due_lanes(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        request: LaneRequest<'_>,
    ) -> SqlResult<Vec<DueLane>> {
        let (readable, ended) = (request.readable, request.ended);
        let query = store
            .own
            .sql
            .parked_due_lanes
            .bind(request.consumers)
            .bind(request.most)
            .bind(request.with_newest)
            .bind(Value::texts(readable.iter().map(|one| one.0)))
            .bind(Value::texts(readable.iter().map(|one| one.1)))
            .bind(Value::integers(readable.iter().map(|one| i64::from(one.2))))
            .bind(request.release())
            .bind(Value::texts(ended.iter().map(|one| &*one.0)))
            .bind(Value::texts(ended.iter().map(|one| &*one.1)))
            .bind(request.compared);
        query.all(connection).await
    }

    async fn take_message(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        consumer: &str,
        lane: &str,
    ) -> SqlResult<TakeResult> {
        let query = store.own.sql.parked_take.bind(consumer).bind(lane);
        match query.rows::<Postgres>(connection).await?.first() {
            Some(row) => into_take_result(decode(row)?, || read_columns(row, 9)),
            None => Ok(TakeResult::Busy),
        }
    }

    async fn step_new_calls(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        steps: &[NewStep],
    ) -> SqlResult<Vec<(i64, i64, bool)>> {
        let (mut answers, mut claims) = (Vec::new(), Vec::new());
        for (place, step) in (0_i64..).zip(steps) {
            match step {
                NewStep::Answer(answer) => answers.push((place, answer)),
                NewStep::Claim(call) => claims.push((place, call)),
            }
        }
        let answered = || answers.iter().map(|one| one.1);
        let calls = || claims.iter().map(|one| one.1);
        let rows = || calls().map(|one| &one.row);
        let query = (store.own.sql.call_steps_new)
            .bind(Value::integers(answers.iter().map(|one| one.0)))
            .bind(Value::integers(answered().map(|one| one.call_id)))
            .bind(Value::Uuids(answered().map(|one| one.key).collect()))
            .bind(Value::texts(answered().map(|one| &*one.answer)))
            .bind(Value::Booleans(
                answered().map(|one| one.finishes).collect(),
            ))
            .bind(Value::integers(answered().map(|one| one.parked_id)))
            .bind(Value::integers(claims.iter().map(|one| one.0)))
            .bind(Value::integers(calls().map(|one| one.parked_id)))
            .bind(Value::Uuids(rows().map(|row| row.message_id).collect()))
            .bind(Value::texts(rows().map(|row| &*row.name)))
            .bind(Value::texts(rows().map(|row| &*row.idempotency_key)))
            .bind(Value::texts(calls().map(|one| one.former_key.as_deref())))
            .bind(Value::Uuids(rows().map(|row| row.key).collect()))
            .bind(Value::integers(rows().map(|row| delay_millis(row.lease))))
            .bind(Value::texts(rows().map(|row| &*row.consumer)))
            .bind(Value::texts(calls().map(|one| &*one.lane)))
            .bind(Value::texts(calls().map(|one| one.event_type)))
            .bind(Value::integers(calls().map(|one| one.slot_of)))
            .bind(Value::texts(
                calls().map(|one| one.content.as_ref().map(Content::as_str)),
            ));
        query.all(connection).await
    }

    async fn record_failed_retries(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        failed: &[&FailedRetry],
    ) -> SqlResult<usize> {
        let all = || failed.iter();
        let failures = || all().map(|one| &one.failure);
        let query = store
            .own
            .sql
            .parked_failed
            .bind(Value::integers(all().map(|one| one.id)))
            .bind(Value::integers(all().map(|one| i64::from(one.attempts))))
            .bind(Value::durations(failures().map(ParkedFailure::delay)))
            .bind(Value::texts(failures().map(|one| &*one.cause)))
            .bind(Value::texts(all().map(|one| one.own_lane.as_deref())))
            .bind(Value::texts(
                failures().map(|one| one.failed_release.as_deref()),
            ))
            .bind(Value::integers(failures().map(ParkedFailure::cause_id)))
            .bind(ATTEMPTS_KEPT)
            .bind(Value::texts(failures().map(|one| one.code.as_str())))
            .bind(Value::texts(failures().map(|one| one.replay_id.as_deref())))
            .bind(Value::integers(all().map(|one| i64::from(one.attempt))));
        Ok(query.rows::<Postgres>(connection).await?.len())
    }

    async fn lock_lanes(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        consumer: &str,
        lanes: &[&str],
    ) -> SqlResult<Vec<String>> {
        let query = store
            .own
            .sql
            .parked_lock_lanes
            .bind(lane_rows(consumer, lanes));
        query.all(connection).await
    }
}

fn read_due(row: &PgRow) -> SqlResult<DueEvent> {
    let too_large = row.try_get(20)?;
    Ok(into_due(decode(row)?, || {
        read_message(row, 6).with_size(too_large)
    }))
}
