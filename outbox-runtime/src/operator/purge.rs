//! Retention that an operator starts.

use std::error::Error as StdError;
use std::iter::successors;

use uuid::Uuid;

use super::dead_letters::MAX_COUNT;
use super::mode::Mode;
use super::note::Note;
use crate::operator::operations::{OperationError, Operations};
use crate::retention::{CleanerPart, Removed, Retention};
use crate::service::{store_read, store_write};
use crate::store::{Error, NoteRow};

impl Operations {
    /// Like [`Cleaner::clean_once`](crate::retention::Cleaner::clean_once), with a note for the audit. `progress` gets
    /// the rows of each step. The note is written first. If the disk is too full for it, it is written last.
    ///
    /// A dry run is an estimate from the oldest 10,000 finished rows of each table. It also counts old rows that stay
    /// because others need them, or because of [`at_least`](crate::retention::Keep::at_least).
    pub async fn purge(
        &self,
        mut retention: Retention,
        mode: Mode,
        progress: &mut (dyn FnMut(u64) + Send),
    ) -> Result<Removed, OperationError> {
        retention.check()?;
        // A purge removes only what its dry run counts.
        retention.keeps_contents = true;
        let cleaner = CleanerPart::new(self.service.clone(), retention);
        Ok(cleaner.change(mode, progress).await?)
    }

    /// The longest retention that the apps of the service have declared. `None` if all have the default.
    pub async fn stored_retention(&self) -> Result<Option<Retention>, Error> {
        self.service.stored_retention().await
    }
}

impl CleanerPart {
    async fn change(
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
