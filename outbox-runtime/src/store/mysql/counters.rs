//! Ids for `next_id`. They are reserved outside of the caller's transaction, whose lock would stop all other callers.

use std::collections::{HashMap, HashSet};
use std::ops::Range;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use sqlx::mysql::{MySql, MySqlConnection, MySqlRow, MySqlTypeInfo};
use sqlx::{AssertSqlSafe, Executor, Type};

use super::placeholders::Bound;
use crate::lock::lock;
use crate::store::driver::row::decode;
use crate::store::{Dialect, PooledSession, SqlResult, Table, TypedDriver, Value};

/// Unused ids are dropped after this time, because a failover or a restore can lose their reservation.
const MAX_AGE: Duration = Duration::from_secs(1);
/// Maximum number of ids of one call.
const MAX_IDS: i64 = 500_000;
/// The ids that are left to another program after a conflict, so that it does not take those of the retry too.
const SKIPPED_IDS: i64 = 100;

#[derive(Default)]
pub(super) struct Counters {
    /// The tables in which another program has taken a reserved id.
    contended: Mutex<HashSet<String>>,
    blocks: Mutex<HashMap<String, Arc<tokio::sync::Mutex<Block>>>>,
}

impl Counters {
    pub(super) fn skip_ahead(&self, table: &Table) {
        lock(&self.contended).insert(table.to_string());
    }
}

/// The reserved ids of a table.
#[derive(Default)]
struct Block {
    free: Range<i64>,
    expires_at: Option<Instant>,
    /// The number of ids that were taken since the last expiry.
    taken: i64,
}

pub(super) async fn next_ids(
    connection: &mut MySqlConnection,
    driver: &TypedDriver<MySql>,
    table: &Table,
    id_type: &MySqlTypeInfo,
    count: i64,
) -> SqlResult<Vec<MySqlRow>> {
    if count > MAX_IDS {
        return Err(sqlx::Error::InvalidArgument(format!(
            "`count` must be at most {MAX_IDS}, got {count}"
        )));
    }
    let block = Arc::clone(
        lock(&driver.store.own.counters.blocks)
            .entry(table.to_string())
            .or_default(),
    );
    let mut block = block.lock().await;
    let now = Instant::now();
    if block.expires_at < Some(now) {
        *block = Block {
            expires_at: Some(now + MAX_AGE),
            ..Block::default()
        };
    }
    if lock(&driver.store.own.counters.contended).remove(&table.to_string()) {
        block.free = reserve(connection, driver, table, SKIPPED_IDS + count).await?;
        block.free.start += SKIPPED_IDS;
    } else if block.free.end - block.free.start < count {
        // A low rate leaves no gaps, and a high one needs few commits.
        block.free = reserve(connection, driver, table, count + block.taken / 8).await?;
    }
    let ids = block.free.start..block.free.start + count;
    (block.free.start, block.taken) = (ids.end, block.taken + count);
    drop(block);
    // sqlx can decode the user's type only from a row.
    let sql = match <u64 as Type<MySql>>::compatible(id_type) {
        true => "SELECT CAST(value AS UNSIGNED) FROM rows_of(?1) AS ids ORDER BY place",
        false => "SELECT value FROM rows_of(?1) AS ids ORDER BY place",
    };
    Bound::new(sql, &[Value::integers(ids)], &[])?
        .query()
        .fetch_all(connection)
        .await
}

async fn reserve(
    connection: &mut MySqlConnection,
    driver: &TypedDriver<MySql>,
    table: &Table,
    count: i64,
) -> SqlResult<Range<i64>> {
    let id = MySql::quote_name(&table.columns.ids.concat());
    // Only the caller's connection sees its uncommitted rows.
    let sql = format!(
        "SELECT coalesce(max({id}), 0), database() FROM {}",
        table.quoted::<MySql>()
    );
    let (highest, database): (i64, Option<String>) =
        decode(&connection.fetch_one(AssertSqlSafe(sql)).await?)?;
    let own = &driver.store.own;
    let mut pooled = own.second.acquire().await?;
    pooled
        .connection()?
        .execute("SET /*!80000 information_schema_stats_expiry = 0, */ autocommit = 1")
        .await?;
    let query = own
        .table_next_ids
        .bind(&table.name)
        .bind(table.schema.as_deref().or(database.as_deref()));
    let last: i64 = query
        .bind(highest)
        .bind(count)
        .one(pooled.session_mut())
        .await?;
    pooled.return_to_pool().await;
    let end = last.checked_add(1).ok_or_else(|| {
        sqlx::Error::InvalidArgument(format!("the table `{table}` has no ids left"))
    })?;
    Ok(end - count..end)
}
