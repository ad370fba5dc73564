use std::sync::Arc;
use std::time::Duration;

use axum::http::StatusCode;
use futures_util::future::BoxFuture;
use outbox_runtime::operations::Operations;

use crate::failure::{Failure, Result};

/// The time that a page waits for a database.
const TIMEOUT: Duration = Duration::from_secs(15);

pub(crate) type Outbox = Arc<dyn Operations>;
type Opening = BoxFuture<'static, Result<Outbox, String>>;

/// The database of one service.
pub(crate) struct Service {
    pub(crate) name: String,
    open: Box<dyn Fn() -> Opening + Send + Sync>,
}

impl Service {
    pub(crate) fn new<F>(name: String, open: impl Fn() -> F + Send + Sync + 'static) -> Self
    where
        F: Future<Output = Result<Outbox, String>> + Send + 'static,
    {
        Self {
            name,
            open: Box::new(move || Box::pin(open())),
        }
    }

    pub(crate) async fn open(&self) -> Result<Outbox> {
        let unavailable = |error| Failure::new(StatusCode::SERVICE_UNAVAILABLE, error);
        in_time(async { (self.open)().await.map_err(unavailable) }).await
    }

    /// Runs an operation that changes nothing.
    pub(crate) async fn read<T, F>(&self, operation: impl FnOnce(Outbox) -> F) -> Result<T>
    where
        F: Future<Output = Result<T>>,
    {
        in_time(operation(self.open().await?)).await
    }
}

pub(crate) async fn in_time<T>(operation: impl Future<Output = Result<T>>) -> Result<T> {
    let result = tokio::time::timeout(TIMEOUT, operation).await;
    result.unwrap_or_else(|_| {
        Err(Failure::new(
            StatusCode::GATEWAY_TIMEOUT,
            format!("no answer within {TIMEOUT:?}; check the network and the load of the database"),
        ))
    })
}
