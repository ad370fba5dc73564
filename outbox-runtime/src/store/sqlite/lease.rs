use std::time::Duration;

use sqlx::sqlite::{Sqlite, SqliteConnection};
use uuid::Uuid;

use crate::store::lease::partition_numbers;
use crate::store::millis::from_millis;
use crate::store::{
    HealthReport, LeaseStore, RelayReport, Renewal, SqlResult, TypedStore, UsedList,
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
        let remove = sql.lease_remove_ended.query().bind(owner);
        let has_expired = remove.count_changes(connection).await? > 0;
        let renew = sql
            .lease_renew
            .query()
            .bind(owner)
            .bind(lease)
            .bind(report.published)
            .bind(report.max_shards.map(i64::from))
            .bind(used.map(|used| used.number))
            .bind(used.map(|used| used.handlers.as_slice()))
            .bind(health.process)
            .bind(health.reasons);
        if renew.count_changes(connection).await? == 0 {
            return Ok(None);
        }
        let others: (i64, i64, i64, Option<i64>, Option<i64>, Option<i64>) =
            sql.lease_others.query().bind(owner).one(connection).await?;
        let shards = sql.relay_owned.query().bind(owner).all(connection).await?;
        let partitions = sql.partition_owned.query().bind(owner);
        let (others, older, reserved, published, next_end, consumer_list) = others;
        let number = |number: i64| usize::try_from(number).unwrap_or_default();
        Ok(Some(Renewal {
            others: number(others),
            older: number(older),
            reserved: number(reserved),
            published: published.map(from_millis),
            next_end: next_end.map(from_millis),
            shards,
            partitions: partition_numbers::<i64>(partitions.all(connection).await?),
            consumer_list: consumer_list.unwrap_or_default(),
            has_expired,
        }))
    }
}
