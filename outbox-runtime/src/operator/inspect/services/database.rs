use futures_util::TryFutureExt;
use futures_util::future::BoxFuture;
use sqlx::error::BoxDynError;

use crate::service::Service;

/// The database of a service, under the name that results and errors show.
#[derive(Debug)]
pub(super) struct Database {
    pub(super) name: String,
    pub(super) reader: Service,
}

/// The database of a service failed.
#[derive(Debug, thiserror::Error)]
#[error("can't read the database of `{service}`")]
#[non_exhaustive]
pub struct ServiceError {
    /// The service's name.
    pub service: String,
    pub(super) source: BoxDynError,
}

impl Database {
    /// Calls a method of the reader, and adds the service's name to its error.
    pub(super) fn read<'a, T: 'a, F: Future<Output = Result<T, BoxDynError>> + Send + 'a>(
        &'a self,
        read: impl FnOnce(&'a Service) -> F,
    ) -> BoxFuture<'a, Result<T, ServiceError>> {
        Box::pin(read(&self.reader).map_err(|source| ServiceError {
            service: self.name.clone(),
            source,
        }))
    }
}
