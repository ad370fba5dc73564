//! The reads with which trace and reconcile compare several services. Each error names its service.

use futures_util::TryFutureExt;
use futures_util::future::BoxFuture;
use sqlx::error::BoxDynError;
use uuid::Uuid;

use crate::domain::{Message, Tenants};
use crate::operator::dead_letters::{Page, ParkedFilter, ParkedState};
use crate::operator::operations::{OperationError, Operations};
use crate::operator::sagas::SagaDetails;
use crate::store::{LogContent, LogRequest, ShardSet};

/// The database of a service, under the name that results and errors show.
#[derive(Debug)]
pub(super) struct Database {
    pub(super) name: String,
    pub(super) operations: Operations,
}

/// Calls a method of a database's store on a connection of its pool.
macro_rules! read {
    ($database:expr, $method:ident($($argument:expr),* $(,)?)) => {
        $database.named(async {
            let service = &$database.operations.service;
            let mut connection = service.connection().await?;
            let result = service.store.$method(&mut *connection, $($argument),*).await;
            result.map_err(sqlx::error::BoxDynError::from)
        })
    };
}
pub(super) use read;

impl Database {
    /// Adds the service's name to the error of a read.
    pub(super) fn named<'a, T: 'a, E: Into<BoxDynError> + 'a>(
        &'a self,
        read: impl Future<Output = Result<T, E>> + Send + 'a,
    ) -> BoxFuture<'a, Result<T, OperationError>> {
        Box::pin(read.map_err(|error| OperationError::Unreachable {
            service: self.name.clone(),
            source: error.into(),
        }))
    }

    /// Lists the parked messages of a filter, in all states.
    pub(super) async fn parked(
        &self,
        filter: ParkedFilter,
        limit: u32,
    ) -> Result<Page, OperationError> {
        let filter = filter.states(ParkedState::ALL);
        self.named(self.operations.list_messages(&filter, None, limit))
            .await
    }

    pub(super) async fn message(
        &self,
        position: i64,
    ) -> Result<Option<Box<Message>>, OperationError> {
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
        let row = read!(self, read_log(&request)).await?.rows.pop();
        Ok(match row.map(|row| row.content) {
            Some(LogContent::Message(message)) => Some(message),
            _ => None,
        })
    }

    pub(super) async fn tenancy(&self) -> Result<Option<Tenants>, OperationError> {
        let service = &self.operations.service;
        let mut connection = self.named(service.connection()).await?;
        self.named(service.known_tenants(&mut *connection)).await
    }

    /// Returns a saga, and the id of the message that started it.
    pub(super) async fn saga(
        &self,
        key: &str,
    ) -> Result<Option<(SagaDetails, Uuid)>, OperationError> {
        let Some(row) = read!(self, find_saga(key)).await? else {
            return Ok(None);
        };
        let start = row.progress.run;
        let details = self.operations.service.saga_details(row);
        Ok(Some((self.named(details).await?, start)))
    }
}
