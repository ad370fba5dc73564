//! Finds the call of a message.
//!
//! There is one call for each key of the handler. But the key is in the inbox only after the answer, so until then the call's
//! row is the only sign that the key is in use. Another event with that key must neither get the answer nor send its own
//! request under the same key for the provider.

use super::request::PendingCall;
use super::steps::ExternalCalls;
use crate::domain::Content;
use crate::inbox::failure::Failure;
use crate::store::{CallRow, CallState, FailureCode, KeyOwner, Session, SqlResult, first_call_key};

const BEHIND_FIRST: &str = "it waits for the external call of the event that had its key first";

impl ExternalCalls {
    /// Finds or adds the call of a message, and locks it. A message keeps its call, even if a release changes names or keys.
    /// Returns a failure if the call belongs to another event.
    pub(super) async fn lock_call_of(
        &self,
        connection: &mut dyn Session,
        pending: &PendingCall<'_>,
    ) -> SqlResult<Result<CallRow, Failure>> {
        let (taken, store, name) = (pending.taken, self.context.store(), pending.call.name);
        let (keyed, metadata) = (pending.keyed(), &taken.message.metadata);
        let content = keyed.content();
        let reservation = keyed.reservation(None, content.as_ref());
        let message_id = metadata.message_id.as_uuid();
        let key = first_call_key(&self.context.handlers.group, name, message_id);
        let id = match taken.call_id {
            Some(id) => id,
            None => store.add_call(connection, name, reservation, key).await?,
        };
        let row = store.lock_call(connection, id).await?;
        if row.message_id == message_id {
            return Ok(Ok(row));
        }
        let sender = store.call_sender(connection, id, taken).await?;
        if row.state == CallState::NotSent && !sender.is_trying {
            // The provider has rejected the first event, and may repeat that rejection for its key.
            store
                .transfer_call(connection, id, reservation, key)
                .await?;
            return store.lock_call(connection, id).await.map(Ok);
        }
        let owner = KeyOwner {
            key: row.idempotency_key.clone(),
            message_id: row.message_id,
            event_type: metadata.event_type.clone(),
            content: sender.content,
        };
        Ok(match keyed.conflict_with(&owner) {
            Some(failure) => Err(failure),
            None if Content::are_equal(owner.content.as_ref(), content.as_ref()) => Ok(row),
            // With `shared_key`, it is a duplicate as soon as the handler of the first event has stored the key.
            None if sender.is_discarded => Err(keyed.other_event(&owner)),
            None => Err(Failure::of_runtime(FailureCode::BehindFirst, BEHIND_FIRST)),
        })
    }
}
