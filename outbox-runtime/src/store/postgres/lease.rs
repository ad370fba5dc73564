use std::time::Duration;

use sqlx::Row;
use sqlx::postgres::{PgConnection, PgRow, Postgres};

use crate::store::upkeep::lease::partition_numbers;
use crate::store::{LeaseRequest, LeaseStore, Renewal, ShardLease, SqlResult, TypedStore};

impl LeaseStore for Postgres {
    async fn renew_lease(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        request: LeaseRequest<'_>,
    ) -> SqlResult<Option<Renewal>> {
        let renewed = sqlx::query(store.own.sql.lease_renew.sql())
            .bind(request.owner)
            .bind(request.duration.as_secs_f64())
            .bind(request.report.published.map(|ago| ago.as_secs_f64()))
            .bind(request.report.max_shards.map(i16::from))
            .bind(request.used.map(|used| used.number))
            .bind(request.used.map(|used| used.handlers.as_slice()))
            .bind(request.process)
            .bind(request.health_lines)
            .bind(request.health_reasons)
            .fetch_optional(connection)
            .await?;
        renewed.as_ref().map(read_renewal).transpose()
    }
}

fn read_renewal(row: &PgRow) -> SqlResult<Renewal> {
    let number = |index: usize| {
        let number: i64 = row.try_get(index)?;
        Ok::<_, sqlx::Error>(usize::try_from(number).unwrap_or_default())
    };
    let duration = |index: usize| {
        let seconds: Option<f64> = row.try_get(index)?;
        let duration = seconds.and_then(|seconds| Duration::try_from_secs_f64(seconds).ok());
        Ok::<_, sqlx::Error>(duration)
    };
    let numbers: Vec<i16> = row.try_get(5)?;
    let epochs: Vec<i64> = row.try_get(6)?;
    let positions: Vec<i64> = row.try_get(7)?;
    let shards = numbers.into_iter().zip(epochs).zip(positions);
    Ok(Renewal {
        others: number(0)?,
        older: number(1)?,
        reserved: number(2)?,
        published: duration(3)?,
        next_end: duration(4)?,
        shards: shards
            .map(|((shard, epoch), position)| ShardLease::from((shard, epoch, position)))
            .collect(),
        partitions: partition_numbers::<i32>(row.try_get(8)?),
        consumer_list: row.try_get::<Option<_>, _>(9)?.unwrap_or_default(),
        has_expired: row.try_get(10)?,
    })
}
