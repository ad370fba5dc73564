use std::error::Error;
use std::fmt::Debug;

use async_trait::async_trait;
use time::OffsetDateTime;
use uuid::Uuid;

use super::ServiceError;
use crate::domain::{Message, Shard};
use crate::operator::dead_letters::{Page, ParkedFilter, ParkedState};
use crate::operator::sagas::SagaDetails;
use crate::store::{
    Backend, CallRow, Claim, FlowEvent, LogContent, LogRequest, Receipt, ShardSet, Subscription,
};
use crate::unit_of_work::Outbox;

type Result<T> = std::result::Result<T, ServiceError>;

/// The database of a service, of any kind. Most methods are those of the store with the same name.
#[async_trait]
pub(super) trait Database: Debug + Send + Sync {
    fn name(&self) -> &str;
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
    async fn parked(&self, correlation_id: &str, limit: u32) -> Result<Page>;
    /// Returns a saga, and the id of the message that started it.
    async fn saga(&self, key: &str) -> Result<Option<(SagaDetails, Uuid)>>;
}

#[derive(Debug)]
pub(super) struct NamedOutbox<DB: Backend> {
    pub(super) name: String,
    pub(super) outbox: Outbox<DB>,
}

impl<DB: Backend> NamedOutbox<DB> {
    fn error(&self, source: impl Error + Send + Sync + 'static) -> ServiceError {
        ServiceError {
            service: self.name.clone(),
            source: Box::new(source),
        }
    }
}

/// Calls a method of the store on a connection of the pool.
macro_rules! read {
    ($this:ident, $method:ident($($argument:expr),*)) => {{
        let mut connection = $this.outbox.connection().await.map_err(|error| $this.error(error))?;
        let result = DB::$method(&mut connection, &$this.outbox.inner.queries, $($argument),*).await;
        result.map_err(|error| $this.error(error))
    }};
}

#[async_trait]
impl<DB: Backend> Database for NamedOutbox<DB> {
    fn name(&self) -> &str {
        &self.name
    }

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
        let row = read!(self, read_log(&request))?.rows.pop();
        Ok(match row.map(|row| row.content) {
            Some(LogContent::Message(message)) => Some(message),
            _ => None,
        })
    }

    async fn parked(&self, correlation_id: &str, limit: u32) -> Result<Page> {
        let filter = ParkedFilter::new()
            .states(ParkedState::ALL)
            .correlation_id(correlation_id);
        let page = self.outbox.dead_letters().list(&filter, None, limit).await;
        page.map_err(|error| self.error(error))
    }

    async fn saga(&self, key: &str) -> Result<Option<(SagaDetails, Uuid)>> {
        let Some(row) = read!(self, find_saga(key))? else {
            return Ok(None);
        };
        let start = row.progress.run;
        let details = self.outbox.sagas().details(row).await;
        Ok(Some((details.map_err(|error| self.error(error))?, start)))
    }
}
