use std::collections::HashSet;
use std::fmt::Debug;

use sqlx::error::BoxDynError;
use uuid::Uuid;

use super::inspect::{EventSearch, FoundEvents};
use super::sagas::SagaDetails;
use crate::domain::{Message, Shard, Tenants};
use crate::service::{Service, store_read};
#[cfg(feature = "contracts")]
use crate::store::inspect::payloads::StoredPayload;
use crate::store::{
    BrokerKind, ConsumerList, Error, KeyOwner, LogContent, LogRequest, Probe, ShardSet,
};

const READING_INBOX: &str = "reading the consumer's inbox";

type Result<T, E = BoxDynError> = std::result::Result<T, E>;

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

/// Calls a method of the store on a connection of the pool.
macro_rules! read {
    ($service:ident, $method:ident($($argument:expr),*)) => {{
        let mut connection = $service.connection().await?;
        let result = $service.store.$method(&mut *connection, $($argument),*).await;
        result.map_err(BoxDynError::from)
    }};
}

/// The reads with which trace, reconcile and republish compare several services.
impl Service {
    pub(super) async fn published_positions(&self) -> Result<Vec<(Shard, i64)>> {
        let shards = read!(self, list_shards())?.into_iter();
        Ok(shards
            .map(|(shard, position, _)| (shard, position))
            .collect())
    }

    /// The groups that the relay follows, each with a partition and its position there.
    pub(super) async fn reader_positions(&self) -> Result<Vec<(String, i16, i64)>> {
        let mut positions = Vec::new();
        if self.stored_broker().await? == Some(BrokerKind::Database) {
            let readers = read!(self, readers())?;
            for (name, ..) in readers.iter().filter(|one| one.0.consumer.is_empty()) {
                let all = read!(self, lowest_positions(Some(&name.group)))?.into_iter();
                positions.extend(all.filter_map(|one| Some((name.group.clone(), one.0, one.1?))));
            }
        }
        Ok(positions)
    }

    pub(super) async fn key_owner(&self, consumer: &str, key: String) -> Result<Option<KeyOwner>> {
        let keys = [key];
        Ok(read!(self, key_owners(consumer, &keys))?.pop())
    }

    pub(super) async fn message(&self, position: i64) -> Result<Option<Box<Message>>> {
        let request = LogRequest {
            renews_plans: false,
            after: position.saturating_sub(1),
            up_to: position,
            gaps: &[],
            limit: 1,
            bytes: 1,
            first_is_free: true,
            shards: ShardSet::ALL,
            with_snapshot: false,
            measured: false,
            max_row_bytes: usize::MAX,
            anchor: None,
            event_types: None,
        };
        let mut connection = self.connection().await?;
        let read = self.store.read_log(&mut *connection, &request).await;
        let row = read?.rows.pop();
        Ok(match row.map(|row| row.content) {
            Some(LogContent::Message(message)) => Some(message),
            _ => None,
        })
    }

    pub(super) async fn search_events(&self, search: EventSearch<'_>) -> Result<FoundEvents> {
        Ok(search.run(self).await?)
    }

    pub(super) async fn tenancy(&self) -> Result<Option<Tenants>> {
        Ok(self.known_tenants(&mut *self.connection().await?).await?)
    }

    /// The id of an event that occurred near a time in Unix milliseconds.
    pub(super) async fn position_at(&self, time: i64) -> Result<i64> {
        let ids = read!(self, ids_at(Probe::EventUpTo, &[time]))?;
        Ok(ids.first().copied().unwrap_or_default())
    }

    /// Returns a saga, and the id of the message that started it.
    pub(super) async fn saga(&self, key: &str) -> Result<Option<(SagaDetails, Uuid)>> {
        let Some(row) = read!(self, find_saga(key))? else {
            return Ok(None);
        };
        let start = row.progress.run;
        Ok(Some((self.saga_details(row).await?, start)))
    }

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

    pub(super) async fn consumer_list(&self) -> Result<ConsumerList> {
        read!(self, consumer_list())
    }

    #[cfg(feature = "contracts")]
    pub(super) async fn payload_page(
        &self,
        table: &str,
        before: i64,
    ) -> Result<Vec<StoredPayload>> {
        read!(self, payload_page(table, before))
    }
}
