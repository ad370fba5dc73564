//! A reservation is a plain `INSERT`. `INSERT IGNORE` would cut a long key, and an upsert counts a duplicate as a change.

use sqlx::mysql::{MySql, MySqlConnection};

use super::dialect::{DUPLICATE_KEY, error_number};
use super::placeholders::Bound;
use crate::store::driver::query::Statement;
use crate::store::inbox::reservations::RESERVING;
use crate::store::{
    Error, InboxStore, MessageToPark, ParkReason, ParkingStore, Reservation, ReserveResult,
    SqlResult, TakenMessage, TypedStore, Value,
};

impl InboxStore for MySql {
    async fn reserve_key(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        reservation: Reservation<'_>,
    ) -> Result<ReserveResult, Error> {
        let values = [
            reservation.consumer.into(),
            reservation.idempotency_key.into(),
            reservation.metadata.message_id.as_uuid().into(),
            reservation.metadata.event_type.as_str().into(),
            reservation.lane.into(),
            reservation.token.into(),
            reservation.metadata.republish_run().into(),
            reservation.content.into(),
        ];
        insert(connection, &store.own.inbox_reserve, &values).await
    }

    /// One statement is enough unless a message is a duplicate, or its lane is parked.
    async fn reserve_keys(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        reservations: &[Reservation<'_>],
    ) -> Result<Vec<ReserveResult>, Error> {
        let mut results = Vec::with_capacity(reservations.len());
        for reservations in reservations.chunk_by(|one, other| one.consumer == other.consumer) {
            let all = || reservations.iter();
            let rows = Value::Rows(vec![
                ("key", Value::texts(all().map(|one| one.idempotency_key))),
                ("content", Value::texts(all().map(|one| one.content))),
                ("token", Value::integers(all().map(|one| one.token))),
                (
                    "message_id",
                    Value::Uuids(all().map(|one| one.metadata.message_id.as_uuid()).collect()),
                ),
                (
                    "event_type",
                    Value::texts(all().map(|one| &*one.metadata.event_type)),
                ),
            ]);
            let values = [
                reservations.first().map(|one| one.consumer).into(),
                rows,
                Value::texts(all().map(|one| one.lane)),
                Value::Uuids(all().map(|one| one.metadata.message_id.as_uuid()).collect()),
            ];
            let together = insert(connection, &store.own.inbox_reserve_all, &values).await?;
            for &reservation in reservations {
                results.push(match together {
                    ReserveResult::First { .. } => together,
                    _ => Self::reserve_key(connection, store, reservation).await?,
                });
            }
        }
        Ok(results)
    }

    async fn undo_reservation(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        reservation: Reservation<'_>,
        taken: Option<(&str, &TakenMessage)>,
    ) -> SqlResult<bool> {
        let (consumer, key) = (reservation.consumer, reservation.idempotency_key);
        let undo = store.own.inbox_undo.bind(consumer).bind(key);
        let is_undone = undo
            .bind(reservation.token)
            .count_changes(connection)
            .await?
            > 0;
        if let Some((lane, taken)) = taken.filter(|_| is_undone) {
            let to_park = MessageToPark {
                lane: Some(lane),
                ..MessageToPark::untried(consumer, Some(key), &taken.message, ParkReason::Failed)
            };
            Self::park_message(connection, store, to_park).await?;
            let restore = store.own.parked_restore.bind(consumer).bind(lane);
            restore
                .bind(reservation.metadata.message_id.as_uuid())
                .bind(taken.id)
                .bind(taken.call_id)
                .run(connection)
                .await?;
        }
        Ok(is_undone)
    }
}

async fn insert(
    connection: &mut MySqlConnection,
    statement: &Statement,
    values: &[Value<'_>],
) -> Result<ReserveResult, Error> {
    let bound = Bound::new(statement.as_str(), values, &[]).map_err(Error::database(RESERVING))?;
    match bound.query().execute(connection).await {
        Ok(done) if done.rows_affected() == 0 => Ok(ReserveResult::LaneParked),
        Ok(done) => Ok(ReserveResult::First {
            process: u32::try_from(done.last_insert_id())
                .ok()
                .map(u32::cast_signed),
        }),
        Err(error) if error_number(&error) == Some(DUPLICATE_KEY) => Ok(ReserveResult::Duplicate),
        Err(error) => Err(Error::database(RESERVING)(error)),
    }
}
