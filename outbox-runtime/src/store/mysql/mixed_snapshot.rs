//! At REPEATABLE READ, a transaction reads the newest state of a row that it has updated, and the other rows from its
//! snapshot. So a load can return the newest version with older children, and the version check passes.
//!
//! A lock at the load would prevent that, but transactions that only read would deadlock. So the save checks the children.

use sqlx::mysql::{MySql, MySqlConnection};

use super::arguments::Records;
use crate::store::{Cause, LoadedRows, RowLock, RowWrite, SqlResult, classify};

/// Whether another transaction has changed the children that the aggregate of this write was loaded with.
pub(super) async fn has_old_children(
    connection: &mut MySqlConnection,
    row: &RowWrite,
    records: &Records,
    is_joined: bool,
) -> SqlResult<bool> {
    let Some(loaded) = row.loaded_children else {
        return Ok(false);
    };
    let id = || records.part(row.before_id(), row.table.root.columns.ids.len());
    let newest =
        LoadedRows::<MySql>::fetch_digest(connection, row.table, id()?, RowLock::ForUpdate);
    let newest = match newest.await {
        // A user that may only insert children can't lock them on MySQL.
        Err(error) if classify(&error).cause == Cause::NoPrivilege => return Ok(false),
        newest => newest?,
    };
    if newest == Some(loaded) {
        return Ok(false);
    }
    if !is_joined {
        return Ok(true);
    }
    // Both reads see the transaction's own changes since the load, which are no conflict.
    let visible = LoadedRows::<MySql>::fetch_digest(connection, row.table, id()?, RowLock::None);
    Ok(visible.await? != newest)
}
