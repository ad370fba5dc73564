use std::collections::HashSet;
use std::fmt::Debug;

use async_trait::async_trait;
use sqlx::error::BoxDynError;
use time::OffsetDateTime;
use uuid::Uuid;

use super::dead_letters::{Page, ParkedFilter, ParkedState};
use super::inspect::{EventSearch, FoundEvents};
use super::sagas::SagaDetails;
use crate::domain::{Message, Shard};
#[cfg(feature = "contracts")]
use crate::store::payloads::StoredPayload;
use crate::store::{
    Backend, CallRow, Claim, ConsumerList, Error, FlowEvent, LogContent, LogRequest, Probe,
    Receipt, ShardSet, Subscription,
};
use crate::unit_of_work::Outbox;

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

/// The private part of `Operations`: the reads with which trace, reconcile and republish compare several services.
///
/// Most methods are those of the store with the same name.
#[async_trait]
pub(crate) trait Reader: Debug + Send + Sync {
    async fn correlated_events(&self, id: &str) -> Result<Vec<FlowEvent>>;
    async fn events_in_range(
        &self,
        positions: (i64, i64),
        since: OffsetDateTime,
        before: Option<OffsetDateTime>,
    ) -> Result<Vec<FlowEvent>>;
    async fn ids_in_range(
        &self,
        since: OffsetDateTime,
        before: Option<OffsetDateTime>,
    ) -> Result<(i64, i64)>;
    async fn published_positions(&self) -> Result<Vec<(Shard, i64)>>;
    async fn subscriptions(&self) -> Result<Vec<Subscription>>;
    async fn receipts(&self, ids: &[Uuid]) -> Result<Vec<Receipt>>;
    async fn calls_of_messages(&self, ids: &[Uuid]) -> Result<Vec<CallRow>>;
    async fn is_handled(&self, claim: Claim<'_>) -> Result<bool>;
    async fn message(&self, position: i64) -> Result<Option<Box<Message>>>;
    /// Lists the parked messages of a filter, in all states.
    async fn parked(&self, filter: ParkedFilter, limit: u32) -> Result<Page>;
    async fn search_events(&self, search: EventSearch<'_>) -> Result<FoundEvents>;
    async fn event_row(&self, is_scheduled: bool, id: i64) -> Result<Option<FlowEvent>>;
    /// The id of an event that occurred near a time in Unix milliseconds.
    async fn position_at(&self, time: i64) -> Result<i64>;
    /// Returns a saga, and the id of the message that started it.
    async fn saga(&self, key: &str) -> Result<Option<(SagaDetails, Uuid)>>;
    /// The consumer group that uses the inbox.
    async fn consumer_group(&self) -> Result<Option<String>, Error>;
    /// Whether messages of the consumer wait for a missing number of their stream.
    async fn waits_for_gap(&self, consumer: &str) -> Result<bool, Error>;
    /// Which of these messages the consumer has handled or parked.
    async fn received(&self, consumer: &str, ids: &[Uuid]) -> Result<Received, Error>;
    async fn consumer_list(&self) -> Result<ConsumerList>;
    #[cfg(feature = "contracts")]
    async fn payload_page(&self, table: &str, before: i64) -> Result<Vec<StoredPayload>>;
}

/// Calls a method of the store on a connection of the pool.
macro_rules! read {
    ($outbox:ident, $method:ident($($argument:expr),*)) => {{
        let mut connection = $outbox.inner.connection().await?;
        let result = $outbox.inner.store.$method(&mut *connection, $($argument),*).await;
        result.map_err(BoxDynError::from)
    }};
}

#[async_trait]
impl<DB: Backend> Reader for Outbox<DB> {
    async fn correlated_events(&self, id: &str) -> Result<Vec<FlowEvent>> {
        read!(self, correlated_events(id))
    }

    async fn events_in_range(
        &self,
        positions: (i64, i64),
        since: OffsetDateTime,
        before: Option<OffsetDateTime>,
    ) -> Result<Vec<FlowEvent>> {
        read!(self, events_in_range(positions, since, before))
    }

    async fn ids_in_range(
        &self,
        since: OffsetDateTime,
        before: Option<OffsetDateTime>,
    ) -> Result<(i64, i64)> {
        read!(self, ids_in_range(since, before))
    }

    async fn published_positions(&self) -> Result<Vec<(Shard, i64)>> {
        let shards = read!(self, list_shards())?.into_iter();
        Ok(shards
            .map(|(shard, position, _)| (shard, position))
            .collect())
    }

    async fn subscriptions(&self) -> Result<Vec<Subscription>> {
        read!(self, subscriptions())
    }

    async fn receipts(&self, ids: &[Uuid]) -> Result<Vec<Receipt>> {
        read!(self, receipts(ids))
    }

    async fn calls_of_messages(&self, ids: &[Uuid]) -> Result<Vec<CallRow>> {
        read!(self, calls_of_messages(ids))
    }

    async fn is_handled(&self, claim: Claim<'_>) -> Result<bool> {
        Ok(read!(self, is_handled(claim))?.0)
    }

    async fn message(&self, position: i64) -> Result<Option<Box<Message>>> {
        let request = LogRequest {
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
        };
        let mut connection = self.inner.connection().await?;
        let read = self.inner.store.read_log(&mut *connection, &request).await;
        let row = read?.rows.pop();
        Ok(match row.map(|row| row.content) {
            Some(LogContent::Message(message)) => Some(message),
            _ => None,
        })
    }

    async fn parked(&self, filter: ParkedFilter, limit: u32) -> Result<Page> {
        let filter = filter.states(ParkedState::ALL);
        Ok(self.dead_letters().list(&filter, None, limit).await?)
    }

    async fn search_events(&self, search: EventSearch<'_>) -> Result<FoundEvents> {
        Ok(search.run(self).await?)
    }

    async fn event_row(&self, is_scheduled: bool, id: i64) -> Result<Option<FlowEvent>> {
        Ok(read!(self, event_rows(is_scheduled, &[id]))?.pop())
    }

    async fn position_at(&self, time: i64) -> Result<i64> {
        let ids = read!(self, ids_at(Probe::EventUpTo, &[time]))?;
        Ok(ids.first().copied().unwrap_or_default())
    }

    async fn saga(&self, key: &str) -> Result<Option<(SagaDetails, Uuid)>> {
        let Some(row) = read!(self, find_saga(key))? else {
            return Ok(None);
        };
        let start = row.progress.run;
        Ok(Some((self.sagas().details(row).await?, start)))
    }

    async fn consumer_group(&self) -> Result<Option<String>, Error> {
        let mut connection = self.inner.connection().await?;
        let list = self.inner.store.consumer_list(&mut *connection).await;
        Ok(list.map_err(Error::database(READING_INBOX))?.group)
    }

    #[cfg(feature = "sequences")]
    async fn waits_for_gap(&self, consumer: &str) -> Result<bool, Error> {
        use super::sequences::{SequencesError, StreamFilter};
        let filter = StreamFilter::new().consumer(consumer).waiting();
        match self.sequences().list(&filter, 1).await {
            Err(SequencesError::Store(Error::NotMigrated { .. })) => Ok(false),
            Err(SequencesError::Store(error)) => Err(error),
            streams => Ok(streams.is_ok_and(|streams| !streams.is_empty())),
        }
    }

    #[cfg(not(feature = "sequences"))]
    async fn waits_for_gap(&self, _: &str) -> Result<bool, Error> {
        Ok(false)
    }

    async fn received(&self, consumer: &str, ids: &[Uuid]) -> Result<Received, Error> {
        let mut received = Received::default();
        if ids.is_empty() {
            return Ok(received);
        }
        let mut connection = self.inner.connection().await?;
        let list = self.inner.store.consumer_list(&mut *connection).await;
        let names = list.map_err(Error::database(READING_INBOX))?.names;
        let consumer = names.stored(consumer);
        let receipts = self.inner.store.receipts(&mut *connection, ids).await;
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

    async fn consumer_list(&self) -> Result<ConsumerList> {
        read!(self, consumer_list())
    }

    #[cfg(feature = "contracts")]
    async fn payload_page(&self, table: &str, before: i64) -> Result<Vec<StoredPayload>> {
        read!(self, payload_page(table, before))
    }
}
