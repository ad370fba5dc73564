use std::collections::HashSet;
use std::marker::PhantomData;
use std::time::Duration;
use std::{fmt, mem};

use super::events::{RaisedEvent, envelope, or_fail};
use crate::clock::Clock;
use crate::domain::{EventSet, Message, MessageId};
use crate::handler::{HandlerError, Refusal, States};
use crate::saga::definition::Saga;
use crate::saga::methods::EventMethods;
use crate::saga::step::{Step, on_event, on_timeout};
use crate::store::{SagaRow, SagaStatus, delay_millis};

/// Maximum number of arrivals to put in every order. They have 40,320 orders.
const MAX_ARRIVALS: usize = 8;
/// Maximum number of timeouts in one advance of the clock.
const MAX_TIMEOUTS: usize = 100_000;

/// Runs one saga without a database, with the same rules as a service.
///
/// Each message is delivered twice. As in a service, the duplicate reaches no method. To test a sender that raises the
/// same fact twice, deliver two events.
///
/// Messages before the start wait for it. The state is serialized after each step. An event whose business key the saga
/// has already raised is skipped.
///
/// ```
/// use std::time::Duration;
/// use outbox_runtime::prelude::*;
/// use outbox_runtime::testing::{SagaTest, arrives, event, passes};
///
/// # #[domain_event(version = 1)] struct Invited { user: i64 }
/// # #[domain_event(version = 1)] struct Accepted { user: i64 }
/// # #[domain_event(version = 1)] struct Expired { user: i64 }
/// const DAY: Duration = Duration::from_hours(24);
///
/// #[saga(id = i64, events(Expired))]
/// struct Invitation {}
///
/// #[saga(consumer = "users.invitation", correlate = user, after_end = ignore)]
/// impl Invitation {
///     fn invited(_: &Invited, saga: &mut SagaContext<Self>) -> Self {
///         saga.schedule(Self::EXPIRED, DAY);
///         Self {}
///     }
///     fn accepted(&mut self, _: &Accepted, _: &mut SagaContext<Self>) -> Next {
///         Next::Complete
///     }
///     #[timeout]
///     fn expired(&mut self, saga: &mut SagaContext<Self>) -> Next {
///         saga.raise(Expired { user: saga.id() });
///         Next::Complete
///     }
/// }
///
/// let mut test = SagaTest::<Invitation>::new();
/// test.deliver(Invited { user: 7 });
/// for end in test.in_any_order([arrives(Accepted { user: 7 }), passes(DAY)]) {
///     assert!(end.status().has_ended(), "{end:?}");
/// }
/// assert_eq!(test.advance(DAY), [event(Expired { user: 7 })]);
/// ```
///
/// # Panics
/// The methods panic if a message would become a dead letter, or if an event has no method or the id of another saga.
/// The text has the order of arrival. They also panic if an [`app_state`](Self::app_state) is missing.
pub struct SagaTest<S> {
    run: Run,
    saga: PhantomData<fn(S)>,
}

#[derive(Clone, Default)]
struct Run {
    row: SagaRow,
    states: States,
    inbox: HashSet<MessageId>,
    early: Vec<Message>,
    /// When the first early message arrived.
    early_since: i64,
    /// The event types and business keys of the raised events.
    keys: HashSet<(String, String)>,
    raised: Vec<RaisedEvent>,
    order: Vec<String>,
}

/// An event or a time for [`SagaTest::in_any_order`], from [`arrives`] or [`passes`].
pub struct Arrival<S>(Input, PhantomData<fn(S)>);

enum Input {
    Message(Box<Message>),
    /// The name of an event in an enum, for which the saga has no method.
    Unhandled(String),
    Time(Duration),
}

/// An event arrives. [`SagaTest`] has an example.
///
/// # Panics
/// If the event can't be serialized.
pub fn arrives<S: Saga, E: EventSet>(event: E) -> Arrival<S> {
    let event = envelope(event);
    let message = Message {
        payload: or_fail(event.__inner().encode()),
        metadata: event.metadata,
    };
    let name = &message.metadata.event_type;
    let mut handled = S::METHODS.iter().flat_map(EventMethods::events);
    let is_other_variant = handled.clone().all(|one| one.name != name)
        && handled.any(|one| E::__NAMES.contains(&one.name));
    let input = match is_other_variant {
        true => Input::Unhandled(message.metadata.event_type),
        false => Input::Message(Box::new(message)),
    };
    Arrival(input, PhantomData)
}

/// Time passes. [`SagaTest`] has an example.
pub const fn passes<S>(time: Duration) -> Arrival<S> {
    Arrival(Input::Time(time), PhantomData)
}

impl<S: Saga> SagaTest<S> {
    /// Creates a saga that has not started.
    pub fn new() -> Self {
        let mut run = Run::default();
        S::REGISTRATION.name.clone_into(&mut run.row.saga);
        Self {
            run,
            saga: PhantomData,
        }
    }

    /// Sets a value for the methods that take a [`State`](crate::State), as [`App::state`](crate::App::state) does.
    #[must_use]
    pub fn app_state<T: Clone + Send + Sync + 'static>(mut self, value: T) -> Self {
        self.run.states.insert(value);
        self
    }

    /// Delivers an event. Returns the events that the saga raises because of it.
    ///
    /// It also takes an enum that wraps events. As in a service, a variant without a method has no effect.
    #[track_caller]
    pub fn deliver<E: EventSet>(&mut self, event: E) -> Vec<RaisedEvent> {
        self.receive(&arrives(event))
    }

    /// Delivers an event that occurs now and waits in a backlog for `delay`. Returns the events that it and the timeouts
    /// raise.
    ///
    /// Timeouts that become due in this time wait for it, as in a service within
    /// [`max_timeout_delay`](crate::inbox::ConsumerOptions::max_timeout_delay).
    #[track_caller]
    pub fn deliver_delayed<E: EventSet>(&mut self, event: E, delay: Duration) -> Vec<RaisedEvent> {
        self.run.order.push(format!("{delay:?} of backlog"));
        self.run.row.now = self.run.row.now.saturating_add(delay_millis(delay));
        self.deliver(event)
    }

    /// Lets time pass. Returns the events that the timeouts raise.
    #[track_caller]
    pub fn advance(&mut self, time: Duration) -> Vec<RaisedEvent> {
        self.receive(&passes(time))
    }

    /// Continues a copy of the saga for every order of up to 8 arrivals, and returns the copies. They are sorted by
    /// their order, beginning with the given one.
    #[track_caller]
    pub fn in_any_order(&self, arrivals: impl IntoIterator<Item = Arrival<S>>) -> Vec<Self> {
        let arrivals: Vec<_> = arrivals.into_iter().collect();
        let count = arrivals.len();
        assert!(
            count <= MAX_ARRIVALS,
            "`in_any_order` takes at most {MAX_ARRIVALS} arrivals, got {count}"
        );
        self.clone()
            .try_orders(&arrivals.iter().collect::<Vec<_>>())
    }

    /// All events that the saga has raised, the oldest first.
    pub fn raised(&self) -> &[RaisedEvent] {
        &self.run.raised
    }

    /// Whether the saga runs or has ended.
    pub const fn status(&self) -> SagaStatus {
        self.run.row.status
    }

    /// Whether the saga has called [`pivot`](crate::saga::SagaContext::pivot).
    pub const fn is_past_pivot(&self) -> bool {
        self.run.row.progress.is_past_pivot
    }

    /// The stored state; `None` before the start.
    pub fn state(&self) -> Option<S> {
        let row = &self.run.row;
        (row.status != SagaStatus::NotStarted)
            .then(|| or_fail(S::decode(row.state_version, &row.state)))
    }

    #[track_caller]
    fn try_orders(self, arrivals: &[&Arrival<S>]) -> Vec<Self> {
        if arrivals.is_empty() {
            return vec![self];
        }
        let mut ends = Vec::new();
        for first in 0..arrivals.len() {
            let (mut test, mut rest) = (self.clone(), arrivals.to_vec());
            test.receive(rest.remove(first));
            ends.extend(test.try_orders(&rest));
        }
        ends
    }

    #[track_caller]
    #[allow(clippy::panic, reason = "the test must fail")]
    fn receive(&mut self, arrival: &Arrival<S>) -> Vec<RaisedEvent> {
        for state in (S::REGISTRATION.states)() {
            assert!(
                self.run.states.contains(state.type_id),
                "the saga needs a state of type `{}`; set it with `SagaTest::app_state`",
                state.type_name
            );
        }
        let before = self.run.raised.len();
        self.run.order.push(format!("{arrival:?}"));
        if let Err(error) = self.run.receive::<S>(&arrival.0) {
            panic!("{error}\norder of arrival: {}", self.run.order.join(", "));
        }
        self.run.raised.iter().skip(before).cloned().collect()
    }
}

impl Run {
    fn receive<S: Saga>(&mut self, input: &Input) -> Result<(), HandlerError> {
        match input {
            Input::Time(time) => self.advance::<S>(*time),
            Input::Unhandled(_) => self.advance::<S>(Duration::ZERO),
            Input::Message(message) => {
                self.deliver::<S>(message)?;
                self.deliver::<S>(message)?;
                self.advance::<S>(Duration::ZERO)
            }
        }
    }

    fn deliver<S: Saga>(&mut self, message: &Message) -> Result<(), HandlerError> {
        let other = &(EventMethods::<S>::of(message)?.correlate)(message)?.to_string();
        if self.inbox.is_empty() {
            self.row.id.clone_from(other);
        }
        let id = &self.row.id;
        if id != other {
            return Err(HandlerError::permanent(format!(
                "this test runs the saga {id:?}, but the event belongs to {other:?}"
            )));
        }
        if !self.inbox.insert(message.metadata.message_id) {
            return Ok(());
        }
        match self.step::<S>(message) {
            Err(error) if error.refusal() == Some(Refusal::TooEarly) => {
                if self.early.is_empty() {
                    self.early_since = self.row.now;
                }
                self.early.push(message.clone());
            }
            step => {
                self.commit(step?);
                for early in mem::take(&mut self.early) {
                    self.commit(self.step::<S>(&early)?);
                }
            }
        }
        Ok(())
    }

    fn step<S: Saga>(&self, message: &Message) -> Result<Step, HandlerError> {
        let methods = EventMethods::<S>::of(message)?;
        on_event(self.row.clone(), &methods, message, &self.states)
    }

    fn advance<S: Saga>(&mut self, time: Duration) -> Result<(), HandlerError> {
        let end = self.row.now.saturating_add(delay_millis(time));
        let wait = S::REGISTRATION.ignores_without_start;
        if wait.is_some_and(|wait| end - self.early_since >= delay_millis(wait)) {
            self.early.clear();
        }
        for _ in 0..MAX_TIMEOUTS {
            self.row.now = self
                .row
                .due_at()
                .map_or(end, |due| due.clamp(self.row.now, end));
            let new_id = || MessageId::from_uuid(Clock::system().new_id());
            let Some((_, message)) = self.row.fire_next(self.row.now, new_id) else {
                return Ok(());
            };
            if let Some(step) = on_timeout::<S>(self.row.clone(), message, &self.states)? {
                self.commit(step);
            }
        }
        Err(HandlerError::permanent(
            "the timeouts of the saga don't end; check their delays",
        ))
    }

    fn commit(&mut self, (row, events): Step) {
        self.row = row;
        for event in events {
            let key = event.business_key.clone();
            if key.is_none_or(|key| self.keys.insert((event.event_type.to_string(), key))) {
                self.raised.push(RaisedEvent::of_encoded(event));
            }
        }
    }
}

impl<S: Saga> Default for SagaTest<S> {
    fn default() -> Self {
        Self::new()
    }
}

impl<S> Clone for SagaTest<S> {
    fn clone(&self) -> Self {
        Self {
            run: self.run.clone(),
            saga: PhantomData,
        }
    }
}

/// Shows the order of arrival, for the text of an assertion.
impl<S> fmt::Debug for SagaTest<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SagaTest")
            .field("order", &self.run.order)
            .field("status", &self.run.row.status)
            .field("raised", &self.run.raised)
            .finish()
    }
}

impl<S> fmt::Debug for Arrival<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0 {
            Input::Message(message) => f.write_str(&message.metadata.event_type),
            Input::Unhandled(name) => f.write_str(name),
            Input::Time(time) => write!(f, "{time:?} pass"),
        }
    }
}
