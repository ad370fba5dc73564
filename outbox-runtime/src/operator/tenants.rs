//! Lets tools that have only the database know the tenants of a service.

use tracing::warn;

use crate::domain::Tenants;
use crate::error::error_text;
use crate::operator::operations::OperationError;
use crate::service::{Service, store_write};
use crate::store::{ParkedMessage, Session, SqlResult};
use crate::unit_of_work::retry;

/// The error for a tenant in a service that has none.
pub(super) fn no_tenants() -> OperationError {
    let text = "can't select a tenant, because the tenant header of this service is unknown; select a service that has \
                tenants, or start its app";
    OperationError::Invalid(text.to_owned())
}

impl Service {
    /// A failure is only logged, because the app does not need the row.
    pub(crate) async fn store_tenants(&self, tenants: &Tenants) {
        let store =
            || async { store_write!(self, "storing the tenant header", store_tenants(tenants)) };
        if let Err(error) = retry(store).await {
            let reason = error_text::of_error(&error);
            warn!(
                reason,
                "can't store the tenant header, so the `outbox` command may show no tenants"
            );
        }
    }

    /// The declaration of this program, or else the stored one.
    pub(super) async fn known_tenants(
        &self,
        connection: &mut dyn Session,
    ) -> SqlResult<Option<Tenants>> {
        match self.tenants {
            Some(tenants) => Ok(Some(tenants.clone())),
            None => self.store.stored_tenants(connection).await,
        }
    }

    pub(super) async fn add_tenants(
        &self,
        connection: &mut dyn Session,
        messages: &mut [ParkedMessage],
    ) -> SqlResult<()> {
        if !messages.is_empty()
            && let Some(tenants) = self.known_tenants(connection).await?
        {
            let ids = Vec::from_iter(messages.iter().map(|message| message.id.number()));
            let mut found = self
                .store
                .parked_tenants(connection, &tenants, &ids)
                .await?;
            for message in messages {
                message.tenant = found.remove(&message.id.number());
            }
        }
        Ok(())
    }
}
