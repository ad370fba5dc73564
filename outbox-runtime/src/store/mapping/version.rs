//! Follows triggers that change the version of an aggregate while it is written.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};

use sqlx::Database;

use super::TableMapping;
use super::sql::version_statements;
use crate::store::{SqlResult, Values};

/// Runs after the writes, while the transaction has the lock of the row.
pub(crate) struct VersionCheck<DB: Database> {
    pub(super) mapping: &'static TableMapping,
    /// The id, and the version of the aggregate's root.
    pub(super) arguments: DB::Arguments,
    /// That version. The root reads it from here.
    pub(super) version: Arc<AtomicI64>,
}

impl<DB: Values> VersionCheck<DB> {
    /// Gives the root a higher stored version. A lower one would repeat the sequences of events, so it is raised. That
    /// takes several updates if a trigger adds 1 for each.
    pub(in crate::store) async fn run(self, connection: &mut DB::Connection) -> SqlResult<()> {
        let [select, update] = version_statements::<DB>(self.mapping);
        let mut previous = None;
        loop {
            let rows = DB::fetch_mapped(connection, select.clone(), self.arguments.clone()).await?;
            let Some(stored) = rows.first().map(|row| DB::get_i64(row, 0)).transpose()? else {
                return Ok(());
            };
            if self.version.fetch_max(stored, Ordering::Relaxed) <= stored {
                return Ok(());
            }
            if previous.replace(stored) >= Some(stored) {
                tracing::warn!(
                    parent: None,
                    "a trigger of the table `{}` keeps `{}` below the sequence of the last event, so sequences repeat; \
                     let it run only if the update leaves that column unchanged",
                    self.mapping.root,
                    self.mapping.version,
                );
                return Ok(());
            }
            DB::fetch_mapped(connection, update.clone(), self.arguments.clone()).await?;
        }
    }
}
