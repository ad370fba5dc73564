use sqlx::Sqlite;

use crate::store::inbox::reservations::RESERVING;
use crate::store::{Error, InboxStore, Reservation, ReserveResult, TypedStore};

impl InboxStore for Sqlite {
    async fn reserve_key(
        connection: &mut sqlx::SqliteConnection,
        store: &TypedStore<Self>,
        reservation: Reservation<'_>,
    ) -> Result<ReserveResult, Error> {
        let result = sqlx::query(store.own.inbox_reserve.sql())
            .bind(reservation.consumer)
            .bind(reservation.idempotency_key)
            .bind(reservation.metadata.message_id.as_uuid())
            .bind(reservation.metadata.event_type.as_str())
            .bind(reservation.lane)
            .bind(reservation.metadata.republish_run())
            .bind(reservation.content)
            .execute(&mut *connection)
            .await
            .map_err(Error::database(RESERVING))?;
        if result.rows_affected() == 1 {
            return Ok(ReserveResult::First { process: None });
        }
        let is_lane_parked: bool = sqlx::query_scalar(store.own.inbox_lane.sql())
            .bind(reservation.consumer)
            .bind(reservation.lane)
            .fetch_one(connection)
            .await
            .map_err(Error::database(RESERVING))?;
        Ok(if is_lane_parked {
            ReserveResult::LaneParked
        } else {
            ReserveResult::Duplicate
        })
    }

    async fn reserve_keys(
        connection: &mut sqlx::SqliteConnection,
        store: &TypedStore<Self>,
        reservations: &[Reservation<'_>],
    ) -> Result<Vec<ReserveResult>, Error> {
        let mut results = Vec::with_capacity(reservations.len());
        for &reservation in reservations {
            results.push(Self::reserve_key(connection, store, reservation).await?);
        }
        Ok(results)
    }
}
