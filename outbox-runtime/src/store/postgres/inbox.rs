use std::collections::BTreeSet;

use sqlx::Postgres;

use crate::store::inbox::reservations::RESERVING;
use crate::store::{Error, InboxStore, Reservation, ReserveResult, SqlResult, TypedStore};

/// Maximum number of attempts if the lane of a message is parked and released again between two
/// statements.
const MAX_ATTEMPTS: usize = 3;

impl InboxStore for Postgres {
    /// A first delivery needs one statement. If it writes no row, a second statement returns the reason. The lane can
    /// be released between the two. Then there is no reason any more, and the reservation is repeated.
    async fn reserve_key(
        connection: &mut sqlx::PgConnection,
        store: &TypedStore<Self>,
        reservation: Reservation<'_>,
    ) -> Result<ReserveResult, Error> {
        for _ in 0..MAX_ATTEMPTS {
            let process: Option<i32> = sqlx::query_scalar(store.own.sql.inbox_reserve.sql())
                .bind(reservation.consumer)
                .bind(reservation.idempotency_key)
                .bind(reservation.metadata.message_id.as_uuid())
                .bind(reservation.metadata.event_type.as_str())
                .bind(reservation.lane)
                .bind(reservation.metadata.republish_run())
                .bind(reservation.content)
                .fetch_optional(&mut *connection)
                .await
                .map_err(Error::database(RESERVING))?;
            if process.is_some() {
                return Ok(ReserveResult::First { process });
            }
            let why: (bool, bool) = sqlx::query_as(store.own.sql.inbox_refusal.sql())
                .bind(reservation.consumer)
                .bind(reservation.idempotency_key)
                .bind(reservation.lane)
                .fetch_one(&mut *connection)
                .await
                .map_err(Error::database(RESERVING))?;
            match why {
                (true, _) => return Ok(ReserveResult::Duplicate),
                (false, true) => return Ok(ReserveResult::LaneParked),
                (false, false) => {}
            }
        }
        // The consumer parks the message and retries it, unless it was cancelled or discarded.
        Ok(ReserveResult::LaneParked)
    }

    async fn are_new(
        connection: &mut sqlx::PgConnection,
        store: &TypedStore<Self>,
        reservations: &[Reservation<'_>],
    ) -> SqlResult<Vec<bool>> {
        sqlx::query_scalar(store.own.sql.inbox_new.sql())
            .bind(Vec::from_iter(reservations.iter().map(|one| one.consumer)))
            .bind(Vec::from_iter(
                reservations.iter().map(|one| one.idempotency_key),
            ))
            .bind(Vec::from_iter(reservations.iter().map(|one| one.lane)))
            .bind(Vec::from_iter(
                (reservations.iter()).map(|one| one.metadata.message_id.as_uuid()),
            ))
            .fetch_one(connection)
            .await
    }

    async fn reserve_keys(
        connection: &mut sqlx::PgConnection,
        store: &TypedStore<Self>,
        reservations: &[Reservation<'_>],
    ) -> Result<Vec<ReserveResult>, Error> {
        let mut results = Vec::with_capacity(reservations.len());
        for reservations in reservations.chunk_by(|one, other| one.consumer == other.consumer) {
            let all = || reservations.iter();
            let (process, parked, inserted): (_, Vec<String>, Option<Vec<String>>) =
                sqlx::query_as(store.own.sql.inbox_reserve_all.sql())
                    .bind(reservations.first().map(|one| one.consumer))
                    .bind(Vec::from_iter(all().map(|one| one.idempotency_key)))
                    .bind(Vec::from_iter(
                        all().map(|one| one.metadata.message_id.as_uuid()),
                    ))
                    .bind(Vec::from_iter(
                        all().map(|one| one.metadata.event_type.as_str()),
                    ))
                    .bind(Vec::from_iter(all().map(|one| one.lane)))
                    .bind(Vec::from_iter(
                        all().map(|one| one.metadata.republish_run()),
                    ))
                    .bind(Vec::from_iter(all().map(|one| one.content)))
                    .fetch_one(&mut *connection)
                    .await
                    .map_err(Error::database(RESERVING))?;
            let (parked, inserted) = (
                BTreeSet::from_iter(parked),
                inserted.map(BTreeSet::from_iter),
            );
            results.extend(all().map(|one| match &inserted {
                _ if one.lane.is_some_and(|lane| parked.contains(lane)) => {
                    ReserveResult::LaneParked
                }
                Some(keys) if !keys.contains(one.idempotency_key) => ReserveResult::Duplicate,
                _ => ReserveResult::First { process },
            }));
        }
        Ok(results)
    }
}
