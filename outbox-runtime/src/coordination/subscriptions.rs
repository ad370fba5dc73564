//! The first start of an outbox with the database broker, which its relay or a reader can make.

use std::collections::BTreeSet;

use crate::service::Service;
use crate::store::{Error, ReaderName, Session};

const STARTING: &str = "storing where consumer groups start";

impl Service {
    /// Stores where new groups start, unless that is known.
    pub(crate) async fn start_subscriptions(
        &self,
        connection: &mut dyn Session,
    ) -> Result<(), Error> {
        let is_stored = self.store.store_start(connection).await;
        match is_stored.map_err(Error::database(STARTING))? {
            true => Ok(()),
            false => Err(self.unreadable(
                "its relay has parked events, which `DatabaseBroker` would not deliver; publish them with the former \
                 broker, or discard them",
            )),
        }
    }

    /// The same for the own outbox. Also adds the groups of its in-process broker, so that events wait for them.
    pub(crate) async fn adopt_groups(&self, with_own: bool) -> Result<(), Error> {
        let mut transaction = self.begin_with_lock_timeout().await?;
        let connection = transaction.connection();
        self.start_subscriptions(connection).await?;
        let rows = self.store.subscribers(connection).await;
        let rows = rows.map_err(Error::database(STARTING))?.into_iter();
        let groups = rows.filter(|row| with_own || !row.is_own);
        for group in BTreeSet::from_iter(groups.map(|row| row.group)) {
            let added = self
                .store
                .add_reader(connection, &ReaderName::new(&group, ""))
                .await;
            added.map_err(Error::database(STARTING))?;
        }
        transaction.commit().await
    }

    pub(crate) fn unreadable(&self, reason: impl Into<String>) -> Error {
        Error::UnreadableOutbox {
            service: self.name().to_owned(),
            reason: reason.into(),
        }
    }
}
