use sqlx::mysql::{MySql, MySqlConnection};
use uuid::Uuid;

use crate::store::upkeep::lease::partition_numbers;
use crate::store::{LeaseRequest, LeaseStore, Renewal, Role, SqlResult, TypedStore};

impl LeaseStore for MySql {
    async fn renew_lease(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        request: LeaseRequest<'_>,
    ) -> SqlResult<Option<Renewal>> {
        let sql = &store.own;
        let owner = request.owner;
        if !request.renew(connection, &sql.lease_renew).await? {
            return Ok(None);
        }
        let expired: Vec<(Uuid, String)> = sql.lease_expired.bind(owner).all(connection).await?;
        let has_expired = expired.iter().any(|one| one.1 != Role::Retention.as_str());
        for (other, _) in expired {
            store.end_lease(connection, other).await?;
        }
        let others = sql.lease_others.bind(owner).one(connection).await?;
        let shards = sql.relay_owned.bind(owner).all(connection).await?;
        let partitions = sql.partition_owned.bind(owner);
        Ok(Some(Renewal {
            shards,
            partitions: partition_numbers::<i64>(partitions.all(connection).await?),
            has_expired,
            ..others
        }))
    }
}
