use std::collections::HashSet;
use std::fmt::Debug;

use async_trait::async_trait;
use uuid::Uuid;

use crate::store::{Backend, Error};
use crate::unit_of_work::Outbox;

const READING: &str = "reading the consumer's inbox";

/// The inbox of a service, on any database.
#[async_trait]
pub(super) trait Inbox: Debug + Send + Sync {
    /// The consumer group that uses it.
    async fn group(&self) -> Result<Option<String>, Error>;

    /// Which of these messages the consumer has handled or parked.
    async fn received(&self, consumer: &str, ids: &[Uuid]) -> Result<HashSet<Uuid>, Error>;
}

#[async_trait]
impl<DB: Backend> Inbox for Outbox<DB> {
    async fn group(&self) -> Result<Option<String>, Error> {
        let mut connection = self.connection().await?;
        let list = DB::consumer_list(&mut connection, &self.inner.queries).await;
        Ok(list.map_err(Error::database(READING))?.group)
    }

    async fn received(&self, consumer: &str, ids: &[Uuid]) -> Result<HashSet<Uuid>, Error> {
        if ids.is_empty() {
            return Ok(HashSet::new());
        }
        let mut connection = self.connection().await?;
        let list = DB::consumer_list(&mut connection, &self.inner.queries).await;
        let names = list.map_err(Error::database(READING))?.names;
        let consumer = names.stored(consumer);
        let receipts = DB::receipts(&mut connection, &self.inner.queries, ids).await;
        let receipts = receipts.map_err(Error::database(READING))?.into_iter();
        let own = receipts.filter(|one| one.consumer == consumer && one.is_discarded != Some(true));
        Ok(own.map(|one| one.message_id.as_uuid()).collect())
    }
}
