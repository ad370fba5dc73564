use std::sync::atomic::{AtomicU64, Ordering};

use crate::domain::CommitFlag;
use crate::store::{Backend, Error};
use crate::unit_of_work::work::{OpenSavepoint, UnitOfWork};

/// A savepoint of a unit of work.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// # #[cfg(feature = "sqlx-sqlite")]
/// async fn import(uow: &mut UnitOfWork<'_, sqlx::Sqlite>, lines: &[i64]) -> Result<()> {
///     for &number in lines {
///         let savepoint = uow.savepoint().await?;
///         let inserted = sqlx::query("INSERT INTO lines (number) VALUES (?)")
///             .bind(number)
///             .execute(&mut *uow.connection().await?)
///             .await;
///         match inserted {
///             Ok(_) => uow.release(savepoint).await?,
///             Err(_) => uow.rollback_to(savepoint).await?, // skips this line
///         }
///     }
///     Ok(())
/// }
/// ```
#[derive(Debug)]
#[must_use = "release it or roll back to it"]
pub struct Savepoint(u64);

/// The next number. It is unique in the process, so that a unit of work can't use the savepoint of another
/// one.
static NEXT: AtomicU64 = AtomicU64::new(1);

/// Savepoints.
impl<DB: Backend> UnitOfWork<'_, DB> {
    /// Creates a savepoint for [`rollback_to`](Self::rollback_to).
    ///
    /// # Errors
    /// The errors of [`connection`](Self::connection).
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn savepoint(&mut self) -> Result<Savepoint, Error> {
        let number = NEXT.fetch_add(1, Ordering::Relaxed);
        self.flush().await?;
        self.check_transaction().await?;
        self.access.restore(&self.outbox, Ok(())).await?;
        self.run_savepoint("SAVEPOINT", number).await?;
        self.savepoints.push(OpenSavepoint {
            number,
            events: self.stage.events(),
            copies: self.stage.copies.count(),
            watched: self.stage.watched(),
            cancellations: self.stage.cancellations(),
            flags: self.flags.len(),
            changes: self.step.tracker.changes,
        });
        self.flags.push(CommitFlag::default());
        Ok(Savepoint(number))
    }

    /// Rolls back everything since the savepoint: SQL, changes and events.
    ///
    /// Load aggregates again that were loaded or saved since the savepoint. If an operation has failed since
    /// then, the unit of work can be used again.
    ///
    /// # Errors
    /// [`Error::SavepointClosed`] if the savepoint was released, or an earlier one was rolled back.
    /// [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn rollback_to(&mut self, savepoint: Savepoint) -> Result<(), Error> {
        let (index, open) = self.open_savepoint(&savepoint)?;
        self.step.begin_unchecked();
        self.step.tracker.rolled_back_to_savepoint(open.changes);
        drop(self.stage.take_rows());
        self.stage
            .truncate(open.events, open.watched, open.cancellations);
        self.stage.copies.truncate(open.copies);
        self.flags.truncate(open.flags);
        self.savepoints.truncate(index);
        self.run_savepoint("ROLLBACK TO SAVEPOINT", savepoint.0)
            .await?;
        self.run_savepoint("RELEASE SAVEPOINT", savepoint.0).await?;
        if let Some(setting) = &mut self.access.setting {
            setting.rolled_back();
        }
        Ok(())
    }

    /// Removes the savepoint and keeps everything since then.
    ///
    /// # Errors
    /// [`Error::SavepointClosed`] if the savepoint was released, or an earlier one was rolled back. Also the
    /// errors of [`connection`](Self::connection).
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn release(&mut self, savepoint: Savepoint) -> Result<(), Error> {
        let (index, _) = self.open_savepoint(&savepoint)?;
        self.flush().await?;
        self.savepoints.truncate(index);
        self.run_savepoint("RELEASE SAVEPOINT", savepoint.0).await
    }

    /// Like [`connection`](Self::connection), for statements of the runtime. If they are interrupted, the unit of work can't
    /// commit, so follow them with [`finish_step`](Self::finish_step) or a rollback to a savepoint.
    pub(crate) async fn begin_step(&mut self) -> Result<&mut DB::Connection, Error> {
        self.flush().await?;
        self.needs_check = true;
        self.step.begin()?;
        self.access.outbox_writer(&self.outbox).await
    }

    /// `change` names what a forgotten commit would lose.
    pub(crate) fn finish_step(&mut self, change: Option<&'static str>) {
        if let Some(change) = change {
            self.step.tracker.changed(change);
        }
        self.step.finish();
    }

    async fn run_savepoint(&mut self, command: &str, number: u64) -> Result<(), Error> {
        self.step.begin_unchecked();
        let connection = self.access.outbox_writer(&self.outbox).await?;
        DB::run(connection, format!("{command} outbox_savepoint_{number}"))
            .await
            .map_err(Error::database("working with a savepoint"))?;
        self.step.finish();
        Ok(())
    }

    fn open_savepoint(&self, savepoint: &Savepoint) -> Result<(usize, OpenSavepoint), Error> {
        self.savepoints
            .iter()
            .copied()
            .enumerate()
            .find(|(_, open)| open.number == savepoint.0)
            .ok_or(Error::SavepointClosed)
    }
}
