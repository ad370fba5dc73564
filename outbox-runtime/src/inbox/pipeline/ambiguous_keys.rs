//! Idempotency keys that different events have by mistake: keys without a value, and one key for two event types.

use tracing::warn;
use uuid::Uuid;

use super::Pipeline;
use crate::domain::Metadata;
use crate::error::error_text;
use crate::inbox::handlers::Handler;
use crate::store::{Backend, Error};
use crate::unit_of_work::WriteTransaction;

impl<DB: Backend> Pipeline<DB> {
    /// Whether a message has a key without values, and was handled by a release that does not add the id to such keys.
    pub(super) async fn was_handled_without_id(
        &self,
        transaction: &mut WriteTransaction<DB>,
        handler: Handler<DB>,
        metadata: &Metadata,
        key: &str,
    ) -> Result<bool, Error> {
        let Some(key) = handler.registration.key_without_id(key) else {
            return Ok(false);
        };
        let owner = self.key_owner(transaction, handler, key).await?;
        Ok(owner.is_some_and(|(id, _)| id == metadata.message_id.as_uuid()))
    }

    /// Reports a duplicate whose key belongs to an event of another type. The report stays until the process ends.
    pub(super) async fn check_duplicate(
        &self,
        transaction: &mut WriteTransaction<DB>,
        handler: Handler<DB>,
        metadata: &Metadata,
        key: &str,
    ) -> Result<(), Error> {
        let (registration, consumer) = (handler.registration, handler.name);
        let can_collide = registration.template.is_some_and(|key| key.can_collide);
        if !can_collide || self.consumers().event_types_of(registration.consumer).len() < 2 {
            return Ok(());
        }
        let event_type = registration.event_type;
        let owner = self.key_owner(transaction, handler, key).await?;
        let Some((_, other)) = owner.filter(|(_, other)| other != event_type) else {
            return Ok(());
        };
        let reason = format!(
            "consumer {consumer} has dropped {event_type} as a duplicate of {}, because both have the same key; change \
             one key and republish the dropped events, or add `shared_key` to the handlers if you mean it",
            error_text::cause(&other, None)
        );
        warn!(message_id = %metadata.message_id, "{reason}");
        let part = format!("key of {consumer} for {event_type}");
        self.health.degrade(&part, reason);
        Ok(())
    }

    async fn key_owner(
        &self,
        transaction: &mut WriteTransaction<DB>,
        handler: Handler<DB>,
        key: &str,
    ) -> Result<Option<(Uuid, String)>, Error> {
        let (connection, queries) = (transaction.connection(), &self.outbox.inner.queries);
        let owner = DB::key_owner(connection, queries, handler.registration.consumer, key);
        Box::pin(owner)
            .await
            .map_err(Error::database("checking an idempotency key"))
    }
}
