use crate::domain::{DecodeError, DomainEvent, Envelope, EventSet, Message, Raises};
use crate::handler::HandlerError;

/// The function `DomainEvent::decode` of `E`.
///
/// Functions here take it as an argument instead of requiring `E: DomainEvent`. With that bound, rustc
/// would report a type that is not an event twice.
type Decode<E> = fn(u32, &str) -> Result<E, DecodeError>;

/// The function `EventSet::__open` of `E`. It is an argument for the same reason.
type Open<E> = fn(&Message) -> Result<E, DecodeError>;

/// Decodes the event of a message.
///
/// # Errors
/// A permanent [`HandlerError`] if the payload can't be decoded.
pub fn open<E>(message: &Message, decode: Open<E>) -> Result<Envelope<E>, HandlerError> {
    match decode(message) {
        Ok(event) => Ok(Envelope {
            event,
            metadata: message.metadata.clone(),
        }),
        Err(error) => Err(HandlerError::undecodable(error)),
    }
}

/// Decodes the events of a batch.
///
/// # Errors
/// Those of [`open`].
pub fn open_all<E>(
    messages: &[&Message],
    decode: Open<E>,
) -> Result<Vec<Envelope<E>>, HandlerError> {
    messages.iter().map(|one| open(one, decode)).collect()
}

/// A newer version of the event `Old`.
#[diagnostic::on_unimplemented(
    message = "`{Old}` can't be converted to `{Self}`",
    label = "payloads of older versions are decoded as this type and then converted",
    note = "write `impl From<{Old}> for {Self}`"
)]
pub trait UpcastFrom<Old>: From<Old> {}

#[diagnostic::do_not_recommend]
impl<Old, E: From<Old>> UpcastFrom<Old> for E {}

/// Whether `names` contains `name`, at compile time.
pub const fn has_name(mut names: &[&str], name: &str) -> bool {
    while let [first, rest @ ..] = names {
        if super::str_eq(first, name) {
            return true;
        }
        names = rest;
    }
    false
}

/// An event that the aggregate `A` declares.
///
/// The bound is on the event and not on the aggregate. Otherwise, if an aggregate declares only one
/// event, rustc would expect this event's type and report a type mismatch.
pub trait RaisedBy<A> {}

impl<A: Raises<E>, E: EventSet> RaisedBy<A> for E {}

/// Decodes a payload as `E`, or as the older type `Old` and converts it.
///
/// # Errors
/// [`DecodeError`] if the payload does not match its version, or `E` can't decode this version.
pub fn upcast<Old, E: DomainEvent + UpcastFrom<Old>>(
    schema_version: u32,
    payload: &str,
    decode_old: Decode<Old>,
) -> Result<E, DecodeError> {
    if schema_version == E::VERSION {
        DecodeError::read_json::<E>(payload)
    } else if (E::OLDEST_VERSION..E::VERSION).contains(&schema_version) {
        decode_old(schema_version, payload).map(E::from)
    } else {
        Err(DecodeError::unreadable::<E>(schema_version))
    }
}
