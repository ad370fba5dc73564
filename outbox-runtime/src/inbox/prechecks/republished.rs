use super::PrecheckVerdict;
use crate::inbox::context::Context;
use crate::inbox::failure::Failure;
use crate::inbox::keys::KeyedMessage;
use crate::service::WriteTransaction;
use crate::store::Error;

/// Why a republished event becomes a dead letter.
const FORGOTTEN: &str = "the inbox has removed keys since this republished event occurred, so the event may have been \
                         handled before; discard it, and republish it with `allow_repeated_effects` if it must be \
                         handled";
const DISCARDED: &str = "an operator has discarded this event; discard it again, and republish it with \
                         `allow_repeated_effects` if it must be handled";

/// Refuses a republished event that an operator has discarded or whose inbox key may have been removed, unless the
/// operator allowed a repeated effect. Only the database of the consumer knows this: retention continues while the
/// event is on its way, and the operator may have republished it in another service.
pub(super) async fn check(
    context: &Context,
    transaction: &mut WriteTransaction,
    keyed: KeyedMessage<'_>,
) -> Result<PrecheckVerdict, Failure> {
    let consumer = keyed.handler.registration.consumer;
    let metadata = &keyed.message.metadata;
    if metadata.allows_repeated_effects() {
        return Ok(PrecheckVerdict::Run(None));
    }
    let connection = transaction.connection();
    let store = context.store();
    let message_id = metadata.message_id.as_uuid();
    let (removed_until, is_discarded) = store
        .traces(connection, consumer, message_id)
        .await
        .map_err(Error::database("checking a republished event"))?;
    if is_discarded {
        return Err(Failure::refused(DISCARDED));
    }
    match removed_until {
        Some(time) if metadata.occurred_at <= time => Err(Failure::refused(FORGOTTEN)),
        _ => Ok(PrecheckVerdict::Run(None)),
    }
}
