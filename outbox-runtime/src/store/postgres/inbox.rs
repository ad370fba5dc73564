use sqlx::Postgres;

use crate::store::inbox::CLAIMING;
use crate::store::{Claim, ClaimResult, Error, InboxStore, TypedStore};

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

    async fn claim_all(
        connection: &mut sqlx::PgConnection,
        store: &TypedStore<Self>,
        claims: &[Claim<'_>],
    ) -> Result<Vec<ClaimResult>, Error> {
        let consumers: Vec<_> = claims.iter().map(|claim| claim.consumer).collect();
        let keys: Vec<_> = claims.iter().map(|claim| claim.idempotency_key).collect();
        let ids: Vec<_> = claims
            .iter()
            .map(|claim| claim.metadata.message_id.as_uuid())
            .collect();
        let types: Vec<_> = claims
            .iter()
            .map(|claim| claim.metadata.event_type.as_str())
            .collect();
        let lanes: Vec<_> = claims.iter().map(|claim| claim.lane).collect();
        let claimed: Vec<(bool, Option<i32>)> = sqlx::query_as(store.own.sql.inbox_claim_all.sql())
            .bind(consumers)
            .bind(keys)
            .bind(ids)
            .bind(types)
            .bind(lanes)
            .fetch_all(connection)
            .await
            .map_err(Error::database(CLAIMING))?;
        let claimed = claimed.into_iter().map(|claimed| match claimed {
            (_, process @ Some(_)) => ClaimResult::First { process },
            (true, None) => ClaimResult::LaneParked,
            (false, None) => ClaimResult::Duplicate,
        });
        Ok(claimed.collect())
    }
}
