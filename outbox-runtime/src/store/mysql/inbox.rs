//! A claim is a plain `INSERT`. `INSERT IGNORE` would cut a long key, and an upsert counts a duplicate as a change.

use sqlx::mysql::{MySql, MySqlConnection};

use super::dialect::{DUPLICATE_KEY, error_number};
use super::placeholders::Bound;
use crate::store::driver::query::Statement;
use crate::store::inbox::claims::CLAIMING;
use crate::store::{
    Claim, ClaimResult, Error, InboxStore, MessageToPark, ParkingStore, SqlResult, TakenMessage,
    TypedStore, Value,
};

impl InboxStore for MySql {
    async fn claim(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        claim: Claim<'_>,
    ) -> Result<ClaimResult, Error> {
        let values = [
            claim.consumer.into(),
            claim.idempotency_key.into(),
            claim.metadata.message_id.as_uuid().into(),
            claim.metadata.event_type.as_str().into(),
            claim.lane.into(),
            claim.token.into(),
        ];
        insert(connection, &store.own.inbox_claim, &values).await
    }

    /// One statement is enough unless a message is a duplicate, or its lane is parked.
    async fn claim_all(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        claims: &[Claim<'_>],
    ) -> Result<Vec<ClaimResult>, Error> {
        let mut results = Vec::with_capacity(claims.len());
        for claims in claims.chunk_by(|one, other| one.consumer == other.consumer) {
            let all = || claims.iter();
            let rows = Value::Rows(vec![
                ("key", Value::texts(all().map(|one| one.idempotency_key))),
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
                claims.first().map(|one| one.consumer).into(),
                rows,
                Value::texts(all().map(|one| one.lane)),
            ];
            let together = insert(connection, &store.own.inbox_claim_all, &values).await?;
            for &claim in claims {
                results.push(match together {
                    ClaimResult::First { .. } => together,
                    _ => Self::claim(connection, store, claim).await?,
                });
            }
        }
        Ok(results)
    }

    async fn undo_claim(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        claim: Claim<'_>,
        taken: Option<(&str, &TakenMessage)>,
    ) -> SqlResult<bool> {
        let (consumer, key) = (claim.consumer, claim.idempotency_key);
        let undo = store.own.inbox_undo.query().bind(consumer).bind(key);
        let is_undone = undo.bind(claim.token).count_changes(connection).await? > 0;
        if let Some((lane, taken)) = taken.filter(|_| is_undone) {
            let to_park = MessageToPark {
                lane: Some(lane),
                ..MessageToPark::untried(consumer, Some(key), &taken.message)
            };
            Self::park_message(connection, store, to_park).await?;
            let restore = store.own.parked_restore.query().bind(consumer).bind(lane);
            restore
                .bind(claim.metadata.message_id.as_uuid())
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
) -> Result<ClaimResult, Error> {
    let bound = Bound::new(statement.as_str(), values, &[]).map_err(Error::database(CLAIMING))?;
    match bound.query().execute(connection).await {
        Ok(done) if done.rows_affected() == 0 => Ok(ClaimResult::LaneParked),
        Ok(done) => Ok(ClaimResult::First {
            process: u32::try_from(done.last_insert_id())
                .ok()
                .map(u32::cast_signed),
        }),
        Err(error) if error_number(&error) == Some(DUPLICATE_KEY) => Ok(ClaimResult::Duplicate),
        Err(error) => Err(Error::database(CLAIMING)(error)),
    }
}
