use std::time::Duration;

use sqlx::sqlite::{Sqlite, SqliteConnection};
use uuid::Uuid;

use crate::store::upkeep::lease::partition_numbers;
use crate::store::{
    HealthReport, LeaseStore, RelayReport, Renewal, Role, SqlResult, TypedStore, UsedList,
};

impl LeaseStore for Sqlite {
    async fn renew_lease(
        connection: &mut SqliteConnection,
        store: &TypedStore<Self>,
        owner: Uuid,
        lease: Duration,
        report: RelayReport,
        used: Option<&UsedList>,
        health: HealthReport<'_>,
    ) -> SqlResult<Option<Renewal>> {
        let sql = &store.own;
        let remove = sql.lease_remove_ended.bind(owner);
        let roles: Vec<String> = remove.all(connection).await?;
        let has_expired = roles.iter().any(|role| role != Role::Retention.as_str());
        let renew = sql
            .lease_renew
            .bind(owner)
            .bind(lease)
            .bind(report.published)
            .bind(report.max_shards.map(i64::from))
            .bind(used.map(|used| used.number))
            .bind(used.map(|used| used.handlers.as_slice()))
            .bind(health.process)
            .bind(health.lines)
            .bind(health.reasons);
        if renew.count_changes(connection).await? == 0 {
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
