use std::collections::HashSet;
use std::fmt::Debug;

use sqlx::error::BoxDynError;
use time::OffsetDateTime;
use uuid::Uuid;

use super::dead_letters::{Page, ParkedFilter, ParkedState};
use super::inspect::{EventSearch, FoundEvents};
use super::sagas::SagaDetails;
use crate::domain::{Message, MessageId, Shard, Tenants};
use crate::service::{Service, store_read};
#[cfg(feature = "contracts")]
use crate::store::inspect::payloads::StoredPayload;
use crate::store::{
    BrokerKind, CallRow, ConsumerList, Error, FlowEvent, JobRef, JobRow, KeyOwner, LogContent,
    LogRequest, MessageNote, Probe, Receipt, RunningMessage, ShardSet, Subscription,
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
///
/// Most methods are those of the store with the same name.
impl Service {
    pub(super) async fn correlated_events(&self, id: &str) -> Result<Vec<FlowEvent>> {
        read!(self, correlated_events(id))
    }

    /// See [`Operations::shown_name`](super::operations::Operations::shown_name). `name` is that of the tool.
    pub(super) async fn shown_name(&self, name: &str) -> String {
        let stored: Result<_> = match name {
            "default" => async { read!(self, stored_service_names()) }.await,
            _ => Ok(Vec::new()),
        };
        // The next read reports a failure.
        let first = stored.unwrap_or_default().into_iter().next();
        first.unwrap_or_else(|| name.to_owned())
    }

    pub(super) async fn processes_with_parked(&self, ids: &[String]) -> Result<Vec<String>> {
        read!(self, processes_with_parked(ids))
    }

    pub(super) async fn branch_events(
        &self,
        correlation_id: &str,
        aggregate_id: Option<&str>,
        causes: &[MessageId],
        ids: &[MessageId],
    ) -> Result<Vec<FlowEvent>> {
        read!(
            self,
            branch_events(correlation_id, aggregate_id, causes, ids)
        )
    }

    pub(super) async fn events_in_range(
        &self,
        positions: (i64, i64),
        since: OffsetDateTime,
        before: Option<OffsetDateTime>,
    ) -> Result<Vec<FlowEvent>> {
        read!(self, events_in_range(positions, since, before))
    }

    pub(super) async fn ids_in_range(
        &self,
        since: OffsetDateTime,
        before: Option<OffsetDateTime>,
    ) -> Result<(i64, i64)> {
        read!(self, ids_in_range(since, before))
    }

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

    pub(super) async fn subscriptions(&self) -> Result<Vec<Subscription>> {
        read!(self, subscriptions())
    }

    pub(super) async fn receipts(&self, ids: &[Uuid]) -> Result<Vec<Receipt>> {
        read!(self, receipts(ids))
    }

    pub(super) async fn cancelled_jobs(&self, ids: &[Uuid]) -> Result<Vec<(String, Uuid)>> {
        read!(self, cancelled_jobs(ids))
    }

    pub(super) async fn calls_of_messages(&self, ids: &[Uuid]) -> Result<Vec<CallRow>> {
        read!(self, calls_of_messages(ids))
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

    /// Lists the parked messages of a filter, in all states.
    pub(super) async fn parked(&self, filter: ParkedFilter, limit: u32) -> Result<Page> {
        let filter = filter.states(ParkedState::ALL);
        Ok(self.list_messages(&filter, None, limit).await?)
    }

    pub(super) async fn search_events(&self, search: EventSearch<'_>) -> Result<FoundEvents> {
        Ok(search.run(self).await?)
    }

    pub(super) async fn event_rows(&self, scheduled: bool, ids: &[i64]) -> Result<Vec<FlowEvent>> {
        read!(self, event_rows(scheduled, ids))
    }

    pub(super) async fn running_messages(&self) -> Result<Vec<RunningMessage>> {
        read!(self, running_messages())
    }

    pub(super) async fn job_facts(
        &self,
        list: &ConsumerList,
        jobs: &[JobRef<'_>],
    ) -> Result<Vec<JobRow>> {
        read!(self, job_facts(list, jobs))
    }

    pub(super) async fn notes_of_messages(&self, ids: &[Uuid]) -> Result<Vec<MessageNote>> {
        read!(self, notes_of_messages(ids))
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
        use super::sequences::{SequencesError, StreamFilter};
        let filter = StreamFilter::new().consumer(consumer).waiting();
        match self.list_sequences(&filter, 1).await {
            Err(SequencesError::Store(error)) => Err(error),
            streams => Ok(streams.is_ok_and(|streams| !streams.is_empty())),
        }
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
