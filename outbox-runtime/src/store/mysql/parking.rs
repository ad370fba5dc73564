use sqlx::Executor;
use sqlx::mysql::{MySql, MySqlConnection};
use uuid::Uuid;

use super::reading;
use super::relay::shard_rows;
use super::restore::require;
use super::settings::{OTHER_COLUMNS, exceeded_limit};
use super::transaction::LIMIT_IDLE_TIME;
use crate::domain::Shard;
use crate::store::driver::row::decode;
use crate::store::parking::columns::{ParkedColumns, into_take_result};
use crate::store::parking::{ATTEMPTS_KEPT, lane_rows};
use crate::store::{
    Anchor, DeadLetterStore, DueEvent, DueLane, DueRequest, FailedRetry, LaneRequest,
    MessageToPark, NoteRow, OperatorAction, ParkResult, ParkedFailure, ParkingStore, ShardLease,
    SqlResult, TakeResult, TypedStore, Value,
};

impl ParkingStore for MySql {
    async fn lock_shards(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        instance: Uuid,
        shards: &[ShardLease],
        anchor: Anchor,
    ) -> SqlResult<Vec<(Shard, i64)>> {
        require(connection, store, anchor, (0, 0)).await?;
        store
            .own
            .relay_lock
            .bind(instance)
            .bind(shard_rows(shards))
            .all(connection)
            .await
    }

    async fn due_events(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        request: DueRequest,
    ) -> SqlResult<Vec<DueEvent>> {
        reading::due_events(connection, store, request).await
    }

    async fn park_message(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        to_park: MessageToPark<'_>,
    ) -> SqlResult<ParkResult> {
        let (sql, columns) = (&store.own, ParkedColumns::of(&to_park));
        let check = sql
            .park_check
            .bind(to_park.consumer)
            .bind(to_park.idempotency_key);
        match check
            .bind(to_park.message.metadata.message_id.as_uuid())
            .bind(to_park.message.metadata.republish_run())
            .one(connection)
            .await?
        {
            (true, _) => return Ok(ParkResult::AlreadyHandled),
            (false, true) => return Ok(ParkResult::AlreadyParked),
            (false, false) => {}
        }
        let size = to_park.message.payload.len() + columns.headers.as_ref().map_or(0, String::len);
        // Half of the reserve is enough, so that each event that the outbox accepts can be parked.
        if let Some(limit) =
            exceeded_limit(connection, size.saturating_sub(OTHER_COLUMNS / 2)).await?
        {
            return Err(sqlx::Error::InvalidArgument(format!(
                "a parked message must have at most {limit} bytes, got {size}; raise max_allowed_packet"
            )));
        }
        let hold = sql.park_hold.bind(to_park.consumer).bind(&columns.lane);
        let has_lane = hold.has_rows(connection).await?;
        let message = columns.bind_message(&to_park, sql.park_message.query());
        let id: i64 = message.one(connection).await?;
        if let Some(failure) = to_park.failure {
            let attempt = sql.parked_attempt.bind(id).bind(1_i64);
            failure.bind_attempt(attempt).run(connection).await?;
        }
        // If another transaction has added the lane, the refused insert locks it.
        let lane = columns
            .bind_lane(&to_park, sql.park_lane.query())
            .bind(id)
            .bind(to_park.failure.map(ParkedFailure::cause_id));
        Ok(
            match has_lane || lane.count_changes(connection).await? == 0 {
                true => ParkResult::Behind,
                false => ParkResult::First,
            },
        )
    }

    async fn due_lanes(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        request: LaneRequest<'_>,
    ) -> SqlResult<Vec<DueLane>> {
        let mut due = Vec::new();
        for &consumer in request.consumers {
            let own = Vec::from_iter(request.readable.iter().filter(|one| one.0 == consumer));
            let readable = Value::Rows(vec![
                ("event_type", Value::texts(own.iter().map(|one| one.1))),
                (
                    "version",
                    Value::integers(own.iter().map(|one| i64::from(one.2))),
                ),
            ]);
            let ended = Value::texts(
                request
                    .ended
                    .iter()
                    .filter(|one| one.0 == consumer)
                    .map(|one| &*one.1),
            );
            let query = store
                .own
                .parked_due_lanes
                .bind(consumer)
                .bind(request.most)
                .bind(readable)
                .bind(request.release())
                .bind(ended);
            let query = query
                .bind(request.with_newest.contains(&consumer))
                .bind(request.compared);
            due.extend(query.all::<DueLane>(connection).await?);
        }
        due.sort_by_key(|lane| lane.wait);
        Ok(due)
    }

    async fn take_message(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        consumer: &str,
        lane: &str,
    ) -> SqlResult<TakeResult> {
        let query = store.own.parked_take.bind(consumer).bind(lane);
        match query.rows::<Self>(connection).await?.first() {
            Some(row) => into_take_result(decode(row)?, || reading::read_columns(row, 9)),
            None => Ok(TakeResult::Busy),
        }
    }

    async fn record_failed_retries(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        failed: &[&FailedRetry],
    ) -> SqlResult<usize> {
        let mut recorded = 0;
        for one in failed {
            let failure = &one.failure;
            let query = store
                .own
                .parked_failed
                .bind(one.id)
                .bind(one.attempts)
                .bind(failure.delay())
                .bind(&failure.failed_release);
            if failure
                .bind_attempt(query)
                .bind(failure.cause_id())
                .bind(ATTEMPTS_KEPT)
                .bind(one.attempt)
                .has_rows(connection)
                .await?
            {
                recorded += 1;
                if let Some(lane) = &one.own_lane {
                    store
                        .own
                        .parked_own_lane
                        .bind(one.id)
                        .bind(lane)
                        .run(connection)
                        .await?;
                }
            }
        }
        Ok(recorded)
    }

    async fn lock_lanes(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        consumer: &str,
        lanes: &[&str],
    ) -> SqlResult<Vec<String>> {
        store
            .own
            .parked_lock_lanes
            .bind(lane_rows(consumer, lanes))
            .all(connection)
            .await
    }
}

impl DeadLetterStore for MySql {
    async fn parked_behind(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        ids: &[i64],
        most: i64,
    ) -> SqlResult<Vec<(i64, i64)>> {
        store
            .own
            .parked_behind
            .bind(ids)
            .bind(most)
            .all(connection)
            .await
    }

    async fn lock_parked(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        ids: &[i64],
    ) -> SqlResult<Vec<i64>> {
        connection.execute(LIMIT_IDLE_TIME).await?;
        store.own.parked_lock.bind(ids).all(connection).await
    }

    async fn change_parked(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        action: OperatorAction,
        ids: &[i64],
        note: NoteRow<'_>,
    ) -> SqlResult<u64> {
        let query = store
            .own
            .parked_change
            .bind(ids)
            .bind(note.run)
            .bind(action.as_str());
        query
            .bind(note.operator)
            .bind(note.reason)
            .count_changes(connection)
            .await
    }
}
