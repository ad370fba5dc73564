//! What a republish reads in the consumer's service.

use std::collections::HashSet;

use uuid::Uuid;

use crate::service::{Service, store_read};
use crate::store::Error;

const READING_INBOX: &str = "reading the consumer's inbox";

/// The ids of the messages that a consumer has received.
#[derive(Debug, Default)]
pub(crate) struct Received {
    /// Those with an inbox row.
    pub(crate) handled: HashSet<Uuid>,
    parked: HashSet<Uuid>,
}

impl Received {
    pub(crate) fn contains(&self, id: &Uuid) -> bool {
        self.handled.contains(id) || self.parked.contains(id)
    }
}

impl Service {
    /// The consumer group that uses the inbox.
    pub(super) async fn consumer_group(&self) -> Result<Option<String>, Error> {
        let list = store_read!(self, READING_INBOX, consumer_list())?;
        Ok(list.group)
    }

    /// Whether messages of the consumer wait for a missing number of their stream.
    #[cfg(feature = "sequences")]
    pub(super) async fn waits_for_gap(&self, consumer: &str) -> Result<bool, Error> {
        let list = store_read!(self, READING_INBOX, consumer_list())?;
        let request = crate::store::StreamRequest {
            consumer: Some(list.names.stored(consumer)),
            stream: None,
            only_waiting: true,
            after: None,
            most: 1,
            most_parked: 1,
        };
        Ok(!store_read!(self, READING_INBOX, list_streams(request))?.is_empty())
    }

    #[cfg(not(feature = "sequences"))]
    pub(super) async fn waits_for_gap(&self, _: &str) -> Result<bool, Error> {
        Ok(false)
    }

    /// Which of these messages the consumer has handled or parked.
    pub(super) async fn received(&self, consumer: &str, ids: &[Uuid]) -> Result<Received, Error> {
        let mut received = Received::default();
        if ids.is_empty() {
            return Ok(received);
        }
        let mut connection = self.connection().await?;
        let list = self.store.consumer_list(&mut *connection).await;
        let names = list.map_err(Error::database(READING_INBOX))?.names;
        let consumer = names.stored(consumer);
        let receipts = self.store.receipts(&mut *connection, ids).await;
        let receipts = receipts
            .map_err(Error::database(READING_INBOX))?
            .into_iter();
        for receipt in receipts.filter(|one| one.consumer == consumer) {
            let ids = match receipt.is_discarded {
                None => &mut received.handled,
                Some(false) => &mut received.parked,
                Some(true) => continue,
            };
            ids.insert(receipt.message_id.as_uuid());
        }
        Ok(received)
    }
}
