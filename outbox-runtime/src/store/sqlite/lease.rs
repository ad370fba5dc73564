use sqlx::sqlite::{Sqlite, SqliteConnection};

use crate::store::upkeep::lease::partition_numbers;
use crate::store::{LeaseRequest, LeaseStore, Renewal, Role, SqlResult, TypedStore};

impl LeaseStore for Sqlite {
    async fn renew_lease(
        connection: &mut SqliteConnection,
        store: &TypedStore<Self>,
        request: LeaseRequest<'_>,
    ) -> SqlResult<Option<Renewal>> {
        let sql = &store.own;
        let owner = request.owner;
        let remove = sql.lease_remove_ended.bind(owner);
        let roles: Vec<String> = remove.all(connection).await?;
        let has_expired = roles.iter().any(|role| role != Role::Retention.as_str());
        if !request.renew(connection, &sql.lease_renew).await? {
            return Ok(None);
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
