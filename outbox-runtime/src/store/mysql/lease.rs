use std::time::Duration;

use sqlx::mysql::{MySql, MySqlConnection};
use uuid::Uuid;

use crate::store::upkeep::lease::partition_numbers;
use crate::store::{
    HealthReport, LeaseStore, RelayReport, Renewal, Role, SqlResult, TypedStore, UsedList,
};

impl LeaseStore for MySql {
    async fn renew_lease(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        owner: Uuid,
        lease: Duration,
        report: RelayReport,
        used: Option<&UsedList>,
        health: HealthReport<'_>,
    ) -> SqlResult<Option<Renewal>> {
        let sql = &store.own;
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
