use std::sync::OnceLock;
use std::time::Duration;

use axum::http::StatusCode;
use futures_util::future::BoxFuture;
use outbox_runtime::operations::Operations;

use crate::failure::{Failure, Result};

/// The time that a page waits for a database.
const TIMEOUT: Duration = Duration::from_secs(15);

pub(crate) type Outbox = Operations;
type Opening = BoxFuture<'static, Result<Outbox, String>>;

/// The database of one service.
pub(crate) struct Service {
    pub(crate) name: String,
    stored_name: OnceLock<String>,
    open: Box<dyn Fn() -> Opening + Send + Sync>,
}

impl Service {
    pub(crate) fn new<F>(name: String, open: impl Fn() -> F + Send + Sync + 'static) -> Self
    where
        F: Future<Output = Result<Outbox, String>> + Send + 'static,
    {
        Self {
            name,
            stored_name: OnceLock::new(),
            open: Box::new(move || Box::pin(open())),
        }
    }

    pub(crate) async fn open(&self) -> Result<Outbox> {
        let unavailable = |error| Failure::new(StatusCode::SERVICE_UNAVAILABLE, error);
        in_time(async {
            let outbox = (self.open)().await.map_err(unavailable)?;
            if self.stored_name.get().is_none() && self.name == outbox.service() {
                let name = outbox.shown_name().await;
                if name != self.name {
                    self.stored_name.get_or_init(|| name);
                }
            }
            Ok(outbox)
        })
        .await
    }

    /// The name in texts. Links have [`name`](Self::name).
    pub(crate) fn shown_name(&self) -> &str {
        self.stored_name.get().unwrap_or(&self.name)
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
