//! Finds the business keys that a table has.
//!
//! A transaction of the user can read an old snapshot. A locking read is current, but for a missing key it locks a gap,
//! so that transactions with different keys would deadlock. So a second connection reads the committed keys, and a lock
//! decides only where the two differ.

use std::collections::BTreeSet;
use std::time::Duration;

use sqlx::mysql::{MySql, MySqlConnection};

use super::placeholders::Bound;
use crate::store::driver::query::Statement;
use crate::store::driver::row::decode;
use crate::store::{PooledSession, SqlResult, TypedStore, Value};

const KEYS_PER_QUERY: usize = 256;
/// The second connection can wait behind DDL that waits for the caller.
const TIMEOUT: Duration = Duration::from_secs(2);

/// An event type and a business key.
pub(super) type Key<'k> = (&'k str, &'k str);

/// The keys that `statement` finds, whatever the transaction's snapshot.
pub(super) async fn taken<'k>(
    connection: &mut MySqlConnection,
    store: &TypedStore<MySql>,
    statement: &Statement,
    keys: &[Key<'k>],
    is_joined: bool,
) -> SqlResult<BTreeSet<Key<'k>>> {
    let visible = read(connection, statement.as_str(), keys).await?;
    if !is_joined || keys.is_empty() {
        return Ok(visible);
    }
    let (mut taken, unsure) = match Box::pin(committed(store, statement, keys)).await {
        Some(committed) => (&visible & &committed, Vec::from_iter(&visible ^ &committed)),
        None => (BTreeSet::new(), keys.to_vec()),
    };
    let locking = format!(
        "{}\n/*!80000 FOR SHARE OF own */ /*M! LOCK IN SHARE MODE */",
        statement.as_str()
    );
    taken.extend(read(connection, &locking, &unsure).await?);
    Ok(taken)
}

/// The keys that `statement` finds outside of the transaction; `None` without a second connection.
pub(super) async fn committed<'k>(
    store: &TypedStore<MySql>,
    statement: &Statement,
    keys: &[Key<'k>],
) -> Option<BTreeSet<Key<'k>>> {
    let query = async {
        let mut pooled = store.own.second.acquire_any().await?;
        let found = read(pooled.connection()?, statement.as_str(), keys).await?;
        pooled.return_to_pool().await;
        SqlResult::Ok(found)
    };
    tokio::time::timeout(TIMEOUT, query).await.ok()?.ok()
}

pub(super) async fn read<'k>(
    connection: &mut MySqlConnection,
    sql: &str,
    keys: &[Key<'k>],
) -> SqlResult<BTreeSet<Key<'k>>> {
    let mut found = BTreeSet::new();
    for keys in keys.chunks(KEYS_PER_QUERY) {
        let rows = Value::Rows(vec![
            ("event_type", Value::texts(keys.iter().map(|key| key.0))),
            ("business_key", Value::texts(keys.iter().map(|key| key.1))),
        ]);
        for row in Bound::new(sql, &[rows], &[])?
            .query()
            .fetch_all(&mut *connection)
            .await?
        {
            let (event_type, key): (String, String) = decode(&row)?;
            found.extend(
                keys.iter()
                    .copied()
                    .find(|own| own.0 == event_type && own.1 == key),
            );
        }
    }
    Ok(found)
}
