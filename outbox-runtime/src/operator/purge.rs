//! Retention that an operator starts.

use std::error::Error as StdError;
use std::iter::successors;

use uuid::Uuid;

use super::dead_letters::MAX_COUNT;
use super::mode::Mode;
use super::note::Note;
use crate::error::options_error::OptionsError;
use crate::retention::{CleanerPart, Removed};
use crate::service::{store_read, store_write};
use crate::store::{Error, NoteRow};

/// An error of [`Operations::purge`](crate::operations::Operations::purge).
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum PurgeError {
    /// An option of the retention is out of range.
    #[error(transparent)]
    Options(#[from] OptionsError),
    /// The database failed, or an incident protects the outbox. Earlier steps stay committed.
    #[error(transparent)]
    Store(#[from] Error),
}

impl CleanerPart {
    pub(super) async fn change(
        &self,
        mode: Mode,
        progress: &mut (dyn FnMut(u64) + Send),
    ) -> Result<Removed, Error> {
        let Mode::Apply(note) = mode else {
            return self.plan().await;
        };
        let run = self.service.clock.new_id();
        let is_noted = match self.write_note(run, &note).await {
            Err(error) if is_disk_full(&error) => false,
            result => result.map(|()| true)?,
        };
        let removed = self.clean(false, progress).await?.unwrap_or_default();
        // With a short age, the purge can remove its own note.
        if !is_noted || removed.notes > 0 {
            self.write_note(run, &note).await?;
        }
        Ok(removed)
    }

    /// Only estimates, because a purge can remove millions of rows.
    async fn plan(&self) -> Result<Removed, Error> {
        let mut removed = Removed::default();
        for (table, keep) in self.retention.tables() {
            let rows = store_read!(
                self.service,
                "counting finished rows",
                count_finished(table, keep.age, MAX_COUNT)
            )?;
            removed.add(table, rows.unsigned_abs());
        }
        Ok(removed)
    }

    async fn write_note(&self, run: Uuid, note: &Note) -> Result<(), Error> {
        let tables: Vec<_> = self
            .retention
            .tables()
            .map(|(table, keep)| format!("{} > {keep}", table.name()))
            .collect();
        let reason = format!("{} ({})", note.reason(), tables.join(", "));
        let note = NoteRow {
            reason: &reason,
            ..note.row(run)
        };
        store_write!(
            self.service,
            "writing the note of a purge",
            add_note("purge", "", note)
        )
    }
}

fn is_disk_full(error: &(dyn StdError + 'static)) -> bool {
    successors(Some(error), |&error| error.source())
        .filter_map(|error| error.downcast_ref::<sqlx::Error>())
        .any(|error| crate::store::classify(error).cause == crate::store::Cause::DiskFull)
}
