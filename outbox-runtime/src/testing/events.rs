use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt;

use serde_json::Value;

use crate::clock::Clock;
use crate::domain::{Aggregate, AnyEvent, Envelope, EventSet, MessageId, Metadata};
use crate::error::error_text;
use crate::store::EncodedEvent;

/// The content of an event, as consumers receive it: name, version and payload.
///
/// Two events are equal if all three are. So the event types need neither `PartialEq` nor `Debug`.
#[derive(Clone, PartialEq)]
pub struct RaisedEvent {
    event_type: Cow<'static, str>,
    schema_version: u32,
    payload: Value,
}

impl RaisedEvent {
    /// Whether it is an event of the type `E`, or one that the enum `E` wraps, whatever its payload.
    pub fn is<E: EventSet>(&self) -> bool {
        E::__NAMES.contains(&&*self.event_type)
    }

    fn new(event: &dyn AnyEvent) -> Self {
        Self::of_encoded(or_fail(EncodedEvent::new(event)))
    }

    pub(super) fn of_encoded(event: EncodedEvent) -> Self {
        Self {
            event_type: event.event_type,
            schema_version: event.schema_version,
            payload: or_fail(serde_json::from_str(&event.payload)),
        }
    }
}

#[allow(
    clippy::panic,
    reason = "the value can't be stored, so the test must fail"
)]
pub(super) fn or_fail<T>(result: Result<T, impl std::error::Error + 'static>) -> T {
    result.unwrap_or_else(|error| panic!("{}", error_text::with_causes(&error)))
}

/// Begins a new line, because `assert_eq!` prints a whole list in one.
impl fmt::Debug for RaisedEvent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, version, payload) = (&self.event_type, self.schema_version, &self.payload);
        match f.alternate() {
            true => write!(f, "{name} v{version} {payload:#}"),
            false => write!(f, "\n    {name} v{version} {payload}"),
        }
    }
}

/// Returns an aggregate as if it had been saved and loaded, without the events that it has raised so far.
///
/// See [`raised`] for an example.
pub fn given<A: Aggregate>(mut aggregate: A) -> A {
    drop(aggregate.root_mut().stage());
    aggregate
}

/// The events that an aggregate has raised and not saved yet, oldest first. Compare them with [`event`].
///
/// A failed `assert_eq!` prints a line for each event. You can also use the crate `pretty_assertions`, or a snapshot of
/// the crate `insta`.
///
/// ```
/// use outbox_runtime::prelude::*;
/// use outbox_runtime::testing::{event, given, raised};
///
/// #[domain_event(version = 1)]
/// struct Withdrawn { cents: i64 }
///
/// #[domain_event(version = 1)]
/// struct Overdrawn { cents: i64 }
///
/// #[aggregate(events(Withdrawn, Overdrawn))]
/// struct Account { id: i64, cents: i64, root: AggregateRoot }
///
/// impl Account {
///     fn withdraw(&mut self, cents: i64) {
///         self.cents -= cents;
///         self.raise(Withdrawn { cents });
///         if self.cents < 0 {
///             self.raise(Overdrawn { cents: -self.cents });
///         }
///     }
/// }
///
/// let mut account = given(Account { id: 1, cents: 100, root: AggregateRoot::new() });
/// account.withdraw(130);
/// assert_eq!(raised(&account), [event(Withdrawn { cents: 130 }), event(Overdrawn { cents: 30 })]);
/// ```
///
/// # Panics
/// If an event can't be stored, or is read back as another value.
pub fn raised<A: Aggregate>(aggregate: &A) -> Vec<RaisedEvent> {
    aggregate.root().pending().map(RaisedEvent::new).collect()
}

/// An expected event, for a comparison with [`raised`].
///
/// # Panics
/// If the event can't be stored, or is read back as another value.
pub fn event<E: EventSet>(event: E) -> RaisedEvent {
    RaisedEvent::new(event.__inner())
}

/// Puts an event into an envelope with a new message id, as if another service had published it.
///
/// Pass it to [`TestApp::deliver`](super::TestApp::deliver), or call a handler with it. The event has no aggregate. To
/// test with one, set [`Metadata::aggregate`].
pub fn envelope<E: EventSet>(event: E) -> Envelope<E> {
    let clock = Clock::system();
    let message_id = MessageId::from_uuid(clock.new_id());
    let metadata = Metadata {
        message_id,
        event_type: event.__inner().event_type().to_owned(),
        schema_version: event.__inner().schema_version(),
        aggregate: None,
        correlation_id: message_id.to_string(),
        causation_id: None,
        producer: "test".to_owned(),
        occurred_at: clock.now().into(),
        traceparent: None,
        tracestate: None,
        headers: BTreeMap::new(),
    };
    Envelope { metadata, event }
}
