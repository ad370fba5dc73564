use std::collections::BTreeSet;

use sqlx::Postgres;

use crate::store::inbox::claims::CLAIMING;
use crate::store::{Claim, ClaimResult, Error, InboxStore, SqlResult, TypedStore};

/// Maximum number of attempts if the lane of a message is parked and released again between two
/// statements.
const MAX_ATTEMPTS: usize = 3;

impl InboxStore for Postgres {
    /// A first delivery needs one statement. If it writes no row, a second statement returns the reason. The lane can
    /// be released between the two. Then there is no reason any more, and the claim is repeated.
    async fn claim(
        connection: &mut sqlx::PgConnection,
        store: &TypedStore<Self>,
        claim: Claim<'_>,
    ) -> Result<ClaimResult, Error> {
        for _ in 0..MAX_ATTEMPTS {
            let process: Option<i32> = sqlx::query_scalar(store.own.sql.inbox_claim.sql())
                .bind(claim.consumer)
                .bind(claim.idempotency_key)
                .bind(claim.metadata.message_id.as_uuid())
                .bind(claim.metadata.event_type.as_str())
                .bind(claim.lane)
                .fetch_optional(&mut *connection)
                .await
                .map_err(Error::database(CLAIMING))?;
            if process.is_some() {
                return Ok(ClaimResult::First { process });
            }
            let why: (bool, bool) = sqlx::query_as(store.own.sql.inbox_unclaimed.sql())
                .bind(claim.consumer)
                .bind(claim.idempotency_key)
                .bind(claim.lane)
                .fetch_one(&mut *connection)
                .await
                .map_err(Error::database(CLAIMING))?;
            match why {
                (true, _) => return Ok(ClaimResult::Duplicate),
                (false, true) => return Ok(ClaimResult::LaneParked),
                (false, false) => {}
            }
        }
        // The consumer parks the message and retries it.
        Ok(ClaimResult::LaneParked)
    }

    async fn are_new(
        connection: &mut sqlx::PgConnection,
        store: &TypedStore<Self>,
        claims: &[Claim<'_>],
    ) -> SqlResult<Vec<bool>> {
        sqlx::query_scalar(store.own.sql.inbox_new.sql())
            .bind(Vec::from_iter(claims.iter().map(|claim| claim.consumer)))
            .bind(Vec::from_iter(
                claims.iter().map(|claim| claim.idempotency_key),
            ))
            .bind(Vec::from_iter(claims.iter().map(|claim| claim.lane)))
            .fetch_one(connection)
            .await
    }

    async fn claim_all(
        connection: &mut sqlx::PgConnection,
        store: &TypedStore<Self>,
        claims: &[Claim<'_>],
    ) -> Result<Vec<ClaimResult>, Error> {
        let mut results = Vec::with_capacity(claims.len());
        for claims in claims.chunk_by(|one, other| one.consumer == other.consumer) {
            let all = || claims.iter();
            let (process, parked, inserted): (_, Vec<String>, Option<Vec<String>>) =
                sqlx::query_as(store.own.sql.inbox_claim_all.sql())
                    .bind(claims.first().map(|claim| claim.consumer))
                    .bind(Vec::from_iter(all().map(|claim| claim.idempotency_key)))
                    .bind(Vec::from_iter(
                        all().map(|claim| claim.metadata.message_id.as_uuid()),
                    ))
                    .bind(Vec::from_iter(
                        all().map(|claim| claim.metadata.event_type.as_str()),
                    ))
                    .bind(Vec::from_iter(all().map(|claim| claim.lane)))
                    .fetch_one(&mut *connection)
                    .await
                    .map_err(Error::database(CLAIMING))?;
            let (parked, inserted) = (
                BTreeSet::from_iter(parked),
                inserted.map(BTreeSet::from_iter),
            );
            results.extend(all().map(|claim| match &inserted {
                _ if claim.lane.is_some_and(|lane| parked.contains(lane)) => {
                    ClaimResult::LaneParked
                }
                Some(keys) if !keys.contains(claim.idempotency_key) => ClaimResult::Duplicate,
                _ => ClaimResult::First { process },
            }));
        }
        Ok(results)
    }
}
