use futures_util::TryFutureExt;
use futures_util::future::BoxFuture;
use sqlx::error::BoxDynError;

use crate::operator::dead_letters::{Page, ParkedFilter, ParkedState};
use crate::operator::operations::{OperationError, Operations};
use crate::service::Service;

/// The database of a service, under the name that results and errors show.
#[derive(Debug)]
pub(super) struct Database {
    pub(super) name: String,
    pub(super) operations: Operations,
}

/// Calls a method of a database's store on a connection of its pool.
macro_rules! read {
    ($database:expr, $method:ident($($argument:expr),* $(,)?)) => {
        $database.read(|_| async {
            let service = &$database.operations.service;
            let mut connection = service.connection().await?;
            Ok(service.store.$method(&mut *connection, $($argument),*).await?)
        })
    };
}
pub(super) use read;

impl Database {
    /// Lists the parked messages of a filter, in all states.
    pub(super) async fn parked(
        &self,
        filter: ParkedFilter,
        limit: u32,
    ) -> Result<Page, OperationError> {
        let filter = filter.states(ParkedState::ALL);
        let page = self.operations.list_messages(&filter, None, limit);
        self.read(|_| page.err_into()).await
    }

    /// Calls a method of the reader, and adds the service's name to its error.
    pub(super) fn read<'a, T: 'a, F: Future<Output = Result<T, BoxDynError>> + Send + 'a>(
        &'a self,
        read: impl FnOnce(&'a Service) -> F,
    ) -> BoxFuture<'a, Result<T, OperationError>> {
        Box::pin(
            read(&self.operations.service).map_err(|source| OperationError::Unreachable {
                service: self.name.clone(),
                source,
            }),
        )
    }
}
