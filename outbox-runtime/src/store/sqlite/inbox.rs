use sqlx::Sqlite;

use crate::store::inbox::claims::CLAIMING;
use crate::store::{Claim, ClaimResult, Error, InboxStore, TypedStore};

impl InboxStore for Sqlite {
    async fn claim(
        connection: &mut sqlx::SqliteConnection,
        store: &TypedStore<Self>,
        claim: Claim<'_>,
    ) -> Result<ClaimResult, Error> {
        let result = sqlx::query(store.own.inbox_claim.sql())
            .bind(claim.consumer)
            .bind(claim.idempotency_key)
            .bind(claim.metadata.message_id.as_uuid())
            .bind(claim.metadata.event_type.as_str())
            .bind(claim.lane)
            .execute(&mut *connection)
            .await
            .map_err(Error::database(CLAIMING))?;
        if result.rows_affected() == 1 {
            return Ok(ClaimResult::First { process: None });
        }
        let is_lane_parked: bool = sqlx::query_scalar(store.own.inbox_lane.sql())
            .bind(claim.consumer)
            .bind(claim.lane)
            .fetch_one(connection)
            .await
            .map_err(Error::database(CLAIMING))?;
        Ok(if is_lane_parked {
            ClaimResult::LaneParked
        } else {
            ClaimResult::Duplicate
        })
    }

    async fn claim_all(
        connection: &mut sqlx::SqliteConnection,
        store: &TypedStore<Self>,
        claims: &[Claim<'_>],
    ) -> Result<Vec<ClaimResult>, Error> {
        let mut claimed = Vec::with_capacity(claims.len());
        for &claim in claims {
            claimed.push(Self::claim(connection, store, claim).await?);
        }
        Ok(claimed)
    }
}
