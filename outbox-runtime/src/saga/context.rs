use std::fmt;
use std::time::Duration;

use super::definition::{RaisedBySaga, SagaState, Timeout};
use crate::domain::{AnyEvent, EventSet, MessageId};
use crate::store::{EncodedEvent, Error, SagaRow, StoredTimeout, delay_millis};
use crate::telemetry::spans::log_parent;

/// What a method of a saga requests: events, compensations and timeouts. They are committed together with its state.
///
/// [`#[saga]`](macro@crate::saga) has an example.
pub struct SagaContext<S: SagaState> {
    pub(super) id: S::Id,
    pub(super) row: SagaRow,
    /// The state as its type has written it before the step. `None` at the start, and after an upcast.
    pub(super) loaded: Option<String>,
    pub(super) raised: Vec<EncodedEvent>,
    /// The first event that could not be serialized. It fails the step.
    pub(super) error: Option<Error>,
}

impl<S: SagaState> SagaContext<S> {
    /// The id of the saga.
    pub fn id(&self) -> S::Id {
        self.id.clone()
    }

    /// The id of the message that started the saga. It distinguishes the runs of a saga with `restartable = true`.
    pub const fn run_id(&self) -> MessageId {
        MessageId::from_uuid(self.row.progress.run)
    }

    /// Raises an event. The events of a saga are published in order, like those of an aggregate.
    ///
    /// An event whose business key exists is skipped, and the other events of the step are raised.
    pub fn raise<E: EventSet + RaisedBySaga<S>>(&mut self, event: E) {
        let event = self.encode(event.__inner());
        self.raised.extend(event);
    }

    /// Raises a request, and stores the event that undoes it for [`compensate`](Self::compensate).
    ///
    /// The receiver must handle both events under one consumer name, so that they stay in order. It also gets `undo` if
    /// it has declined the request.
    ///
    /// The step fails if the business key of `request` exists, because `undo` would undo the other request.
    pub fn raise_with_undo<E, U>(&mut self, request: E, undo: U)
    where
        E: EventSet + RaisedBySaga<S>,
        U: EventSet + RaisedBySaga<S>,
    {
        let request = self.encode(request.__inner()).map(|request| EncodedEvent {
            has_undo: true,
            ..request
        });
        self.raised.extend(request);
        self.on_compensate(undo);
    }

    /// Stores a compensation that has no request, such as `OrderCancelled`. So it is also raised if an operator
    /// compensates the saga.
    pub fn on_compensate<U: EventSet + RaisedBySaga<S>>(&mut self, undo: U) {
        let undo = self.encode(undo.__inner());
        self.row.progress.undos.extend(undo);
    }

    /// Raises the stored compensations, the last one first. Each is raised only once.
    ///
    /// After [`pivot`](Self::pivot), it raises only those that were stored since then. Without any, it has no effect.
    pub fn compensate(&mut self) {
        if self.row.progress.is_past_pivot && self.row.progress.undos.is_empty() {
            tracing::warn!(
                parent: log_parent(),
                saga = self.row.saga,
                id = self.row.id,
                "`compensate` has no effect after the pivot; check `saga.is_past_pivot()` in the method"
            );
            return;
        }
        self.raised.extend(self.row.compensate());
    }

    /// Marks the point of no return: it removes the stored compensations, and operators can't compensate the saga.
    ///
    /// Timeouts stay scheduled. Cancel them, or check [`is_past_pivot`](Self::is_past_pivot) in their methods.
    pub fn pivot(&mut self) {
        self.row.progress.is_past_pivot = true;
        self.row.progress.undos.clear();
    }

    /// Whether the saga has called [`pivot`](Self::pivot).
    pub const fn is_past_pivot(&self) -> bool {
        self.row.progress.is_past_pivot
    }

    /// Whether the saga or an operator has called [`compensate`](Self::compensate).
    pub const fn is_compensated(&self) -> bool {
        self.row.progress.is_compensated
    }

    /// Calls the method of `timeout` after `delay`, by the database's clock. Maximum: 10 years.
    ///
    /// It replaces an earlier schedule of the same timeout. In a method with `#[after_end]`, it fails the step.
    ///
    /// Events that occurred before the deadline come first. The timeout waits for them up to
    /// [`max_timeout_delay`](crate::inbox::ConsumerOptions::max_timeout_delay).
    pub fn schedule(&mut self, timeout: Timeout<S>, delay: Duration) {
        let name = timeout.name.to_owned();
        self.cancel(timeout);
        let after = self.row.age().saturating_add(delay_millis(delay));
        self.row.progress.timeouts.push(StoredTimeout {
            name,
            after,
            message: None,
            is_held: false,
        });
    }

    /// Cancels a timeout, if it is scheduled. Its method is not called, even if it is already due.
    pub fn cancel(&mut self, timeout: Timeout<S>) {
        self.row
            .progress
            .timeouts
            .retain(|stored| stored.name != timeout.name);
    }

    fn encode(&mut self, event: &dyn AnyEvent) -> Option<EncodedEvent> {
        EncodedEvent::new(event)
            .map_err(|error| self.error.get_or_insert(error))
            .ok()
    }
}

/// Leaves out the state and the events.
impl<S: SagaState> fmt::Debug for SagaContext<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SagaContext")
            .field("saga", &self.row.saga)
            .field("id", &self.row.id)
            .finish_non_exhaustive()
    }
}
