//! Keys that are built from an aggregate's sequence, and that two messages have.
//!
//! After its database was restored, a producer uses sequences again for new events. But another system may also send
//! the same event again with a new message id. Only an operator can tell, so the second message becomes a dead letter.
//! After a requeue of that dead letter, it is handled under a key of its own. A requeue for another cause does not count.

use super::Pipeline;
use super::attempt::claim_of;
use crate::inbox::failure::Failure;
use crate::inbox::handlers::Handler;
use crate::store::{Backend, Claim, Error, MessageToPark, TakenMessage};
use crate::unit_of_work::WriteTransaction;

/// The failure of a message whose key belongs to another one. `parked_take.sql` recognises it by its first words.
pub(super) fn reused_key() -> Failure {
    Failure::refused(
        "a message with another id was handled under the same key, which is built from the sequence; if the \
         producer's database was restored, this is a new event: requeue it; if the producer has sent the same event \
         again, discard it",
    )
}

impl<DB: Backend> Pipeline<DB> {
    /// Whether a message only seems to be a duplicate.
    pub(super) async fn is_key_reused(
        &self,
        transaction: &mut WriteTransaction<DB>,
        handler: Handler<DB>,
        claim: Claim<'_>,
    ) -> Result<bool, Error> {
        if !handler.registration.key_has_sequence || claim.metadata.aggregate.is_none() {
            return Ok(false);
        }
        let found = DB::is_key_reused(transaction.connection(), &self.outbox.inner.queries, claim);
        Box::pin(found)
            .await
            .map_err(Error::database("checking an idempotency key"))
    }

    /// The key under which a parked message is handled.
    pub(super) async fn key_of_parked(
        &self,
        transaction: &mut WriteTransaction<DB>,
        handler: Handler<DB>,
        taken: &TakenMessage,
    ) -> Result<String, Failure> {
        let key = handler.key(&taken.message)?;
        let claim = claim_of(handler, &taken.message, &key, None);
        let is_reused = self.is_key_reused(transaction, handler, claim).await?;
        match (is_reused, taken.may_reuse_key) {
            (false, _) => Ok(key),
            (true, true) => Ok(own_key(claim)),
            (true, false) => Err(reused_key()),
        }
    }

    /// The key under which to park a message that only seems to be a duplicate.
    pub(super) async fn own_key_if_reused(
        &self,
        transaction: &mut WriteTransaction<DB>,
        to_park: &MessageToPark<'_>,
    ) -> Result<Option<String>, Error> {
        let handler = self
            .handlers
            .find(to_park.consumer, &to_park.message.metadata);
        let Some((handler, key)) = handler.zip(to_park.idempotency_key) else {
            return Ok(None);
        };
        let claim = claim_of(handler, to_park.message, key, None);
        let is_reused = self.is_key_reused(transaction, handler, claim).await?;
        Ok(is_reused.then(|| own_key(claim)))
    }
}

fn own_key(claim: Claim<'_>) -> String {
    format!("{}:{}", claim.idempotency_key, claim.metadata.message_id)
}
