//! One event type, or an enum whose variants wrap several.
//!
//! Such an enum is no [`DomainEvent`], because it has no name and no version of its own. Only the event inside is stored.

use super::decoder::EventDecoder;
use super::envelope::Message;
use super::event::{AnyEvent, DecodeError, DomainEvent};

/// What can be raised and handled: each [`DomainEvent`], and each enum with `#[domain_event(transparent)]`.
///
/// Do not implement it yourself. Raising such an enum stores the event in its variant, with that event's name and version.
///
/// ```
/// use outbox_runtime::prelude::*;
///
/// #[domain_event(version = 1, name = "item.planned")]
/// pub struct ItemPlanned { pub sprint: i64 }
///
/// #[domain_event(version = 1, name = "item.done")]
/// pub struct ItemDone {}
///
/// #[domain_event(transparent)]
/// pub enum ItemEvent {
///     Planned(ItemPlanned),
///     Done(ItemDone),
/// }
///
/// #[aggregate(events(ItemEvent))]
/// pub struct Item { id: i64, root: AggregateRoot }
///
/// let mut item = Item { id: 7, root: AggregateRoot::new() };
/// item.raise(ItemEvent::Done(ItemDone {}));
/// assert_eq!(item.root().pending_of::<ItemDone>().count(), 1);
/// ```
#[diagnostic::on_unimplemented(
    message = "`{Self}` is not a domain event",
    label = "not a domain event",
    note = "add `#[domain_event(version = 1)]` to the type, or `#[domain_event(transparent)]` to an enum whose variants wrap events"
)]
pub trait EventSet: Sized + Send + Sync + 'static {
    /// Generated code names it, so that rustc reports a type that is not an event once.
    #[doc(hidden)]
    const __CHECK: u32 = 0;

    /// The names of all events.
    #[doc(hidden)]
    const __NAMES: &'static [&'static str];

    /// The only event, or that of the first variant.
    #[doc(hidden)]
    const __FIRST: EventDecoder;

    /// The events of all variants. Empty for a `DomainEvent`.
    #[doc(hidden)]
    const __WRAPPED: &'static [EventDecoder] = &[];

    /// The event that is stored.
    #[doc(hidden)]
    fn __inner(&self) -> &dyn AnyEvent;

    /// The event that is stored.
    #[doc(hidden)]
    fn __into_inner(self) -> Box<dyn AnyEvent>;

    /// Decodes the payload. In an enum, the event's name selects the variant.
    #[doc(hidden)]
    fn __open(message: &Message) -> Result<Self, DecodeError>;
}

#[diagnostic::do_not_recommend]
impl<E: DomainEvent> EventSet for E {
    const __NAMES: &'static [&'static str] = &[E::NAME];
    const __FIRST: EventDecoder = EventDecoder::of::<E>();

    fn __inner(&self) -> &dyn AnyEvent {
        self
    }

    fn __into_inner(self) -> Box<dyn AnyEvent> {
        Box::new(self)
    }

    fn __open(message: &Message) -> Result<Self, DecodeError> {
        E::decode(message.metadata.schema_version, &message.payload)
    }
}
