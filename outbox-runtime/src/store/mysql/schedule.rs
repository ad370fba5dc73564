use sqlx::mysql::{MySql, MySqlConnection};

use super::business_keys;
use super::transaction::check_is_joined;
use crate::store::workflows::schedule::{MAX_CANCELLATIONS, always_rescheduled};
use crate::store::{MovedEvents, ScheduleStore, SqlResult, TypedStore};

impl ScheduleStore for MySql {
    async fn cancel_scheduled(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        event_type: &str,
        keys: &[String],
    ) -> SqlResult<bool> {
        if check_is_joined(connection).await? {
            return Box::pin(cancel_joined(connection, store, event_type, keys)).await;
        }
        for _ in 0..MAX_CANCELLATIONS {
            let query = store.own.scheduled_cancel.bind(event_type).bind(keys);
            let response = query.send(connection).await?;
            // If another transaction has deleted the row, only a new query sees its replacement.
            if response.rows_affected > 0 || response.rows.is_empty() {
                return Ok(response.rows_affected > 0);
            }
        }
        Err(always_rescheduled())
    }

    async fn move_due(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        most: i64,
    ) -> SqlResult<MovedEvents> {
        let response = store.own.scheduled_move.bind(most).send(connection).await?;
        Ok(MovedEvents {
            taken: response.rows.len() as u64,
            stored: response.rows_affected,
        })
    }
}

/// Cancels events that the transaction's snapshot may lack. `business_keys.rs` explains why it leaves out missing keys.
async fn cancel_joined(
    connection: &mut MySqlConnection,
    store: &TypedStore<MySql>,
    event_type: &str,
    keys: &[String],
) -> SqlResult<bool> {
    let (statement, all) = (
        &store.own.keys_scheduled,
        Vec::from_iter(keys.iter().map(|key| (event_type, key.as_str()))),
    );
    let mut found = business_keys::read(connection, statement.as_str(), &all).await?;
    match business_keys::committed(store, statement, &all).await {
        Some(committed) => found.extend(committed),
        None => found.extend(&all),
    }
    if found.is_empty() {
        return Ok(false);
    }
    // If another transaction has deleted the row, its replacement can have any of the keys.
    for keys in [Vec::from_iter(found), all] {
        let mut deleted = 0;
        for (event_type, key) in keys {
            let query = store.own.scheduled_delete.bind(event_type).bind(key);
            deleted += query.count_changes(connection).await?;
        }
        if deleted > 0 {
            return Ok(true);
        }
    }
    Ok(false)
}
