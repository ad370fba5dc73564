use super::names::Program;
use super::{Starter, check, outboxes, refuse};
use crate::service::Service;
use crate::store::{Backend, Error};
use crate::unit_of_work::Outbox;

impl<DB: Backend> Outbox<DB> {
    /// Creates the outbox tables, or migrates them to the version of this program. Several processes can
    /// call it at the same time.
    ///
    /// A migration that changes a table needs a lock, which it can't get during a backup. This method then logs what it
    /// waits for, and tries again for 10 minutes. Running instances continue in that time, and can restart.
    ///
    /// At the first start of a release, it also compares the program's names with the stored ones, as an
    /// [`App`](crate::App) does. So a renamed event or field is refused before the program uses it.
    ///
    /// # Errors
    /// [`Error::DatabaseTooOld`] or [`Error::UnsupportedDatabase`] for such a server, [`Error::MigrationsTooNew`] if
    /// the tables are too new for this program, [`Error::OldInstances`] if instances that use tables of format 1
    /// are running, [`Error::ReleaseRefused`] if this release would misread stored data, [`Error::Database`] if the
    /// database fails, or if the wait for a lock times out.
    ///
    /// # Cancel safety
    /// All migrations run in one transaction, so a cancelled call applies all of them or none. On MySQL, the next call
    /// continues.
    pub async fn migrate(&self) -> Result<(), Error> {
        self.inner.migrate().await
    }
}

impl Service {
    pub(crate) async fn migrate(&self) -> Result<(), Error> {
        match migrate(self).await {
            Err(error) => Err(self.name_limit(error).await),
            done => done,
        }
    }
}

async fn migrate(service: &Service) -> Result<(), Error> {
    service.store.check_version().await?;
    if !service.store.read_applied().await?.has_table
        && let Some(change) = outboxes::left_behind(service).await?
        && !Program::of(service).is_empty()
    {
        refuse(service, vec![change])?;
    }
    service.store.migrate().await?;
    check(service, Starter::Migration).await
}
