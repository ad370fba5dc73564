//! One step of a saga, without I/O: from its row and a message to its next row and its events.

use std::borrow::Cow;
use std::mem;

use super::context::SagaContext;
use super::definition::{Next, Saga, read_state};
use super::methods::EventMethods;
use crate::domain::{CopyComparison, Message, MessageId, Metadata};
use crate::error::error_text::Reason;
use crate::handler::{HandlerError, Refusal, States};
use crate::store::commit::storable;
use crate::store::{
    EncodedEvent, JsonType, SagaProgress, SagaRow, SagaStatus, StoredTimeout, delay_millis,
};
use crate::telemetry::spans::log_parent;
use crate::unit_of_work::scoped_sync;

/// The changed row and the raised events.
pub(crate) type Step = (SagaRow, Vec<EncodedEvent>);

/// Calls the method for an event.
pub(crate) fn on_event<S: Saga>(
    row: SagaRow,
    methods: &EventMethods<S>,
    event: &Message,
    states: &States,
) -> Result<Step, HandlerError> {
    let status = row.status;
    let name = &event.metadata.event_type;
    let can_start =
        status == SagaStatus::NotStarted || (status.has_ended() && S::REGISTRATION.is_restartable);
    let (refusal, reason) = match (status, methods.start, methods.step, methods.after_end) {
        (_, Some(method), ..) if can_start => {
            let mut context = start::<S>(row, (methods.correlate)(event)?, &event.metadata)?;
            let state = run(|| method(event, &mut context, states))?;
            return finish(&state, context, Next::Wait);
        }
        (SagaStatus::Running, _, Some(method), _) => {
            let (mut state, mut context) = resume::<S>(row)?;
            let next = run(|| method(&mut state, event, &mut context, states))?;
            return finish(&state, context, next);
        }
        (SagaStatus::NotStarted, ..) => (
            Refusal::TooEarly,
            "has not started; the message continues after the start".to_owned(),
        ),
        (SagaStatus::Running, Some(_), ..) => (
            Refusal::TooLate,
            "has already started; discard the message".to_owned(),
        ),
        (SagaStatus::Running, ..) => (
            Refusal::TooLate,
            format!("is running, but handles {name} only after its end; requeue the message then"),
        ),
        (.., Some(method)) => {
            let (mut state, mut context) = resume::<S>(row)?;
            run(|| method(&mut state, event, &mut context, states))?;
            return finish(&state, context, Next::Complete);
        }
        (_, Some(_), ..) if event.metadata.schedule().is_some() => (
            Refusal::TooLate,
            format!(
                "has ended, so this tick of {name} can't start it; add `restartable = true` and requeue the message, or \
                 end the schedule"
            ),
        ),
        (_, start, ..) if S::REGISTRATION.ignores_after_end => {
            resume::<S>(row.clone())?;
            if start.is_some() && event.metadata.lacks_tick_day(&row.id) {
                tracing::warn!(
                    parent: log_parent(),
                    saga = row.saga,
                    id = row.id,
                    event_type = name,
                    "an event of a recurring job can't start its saga again; put the day into the saga's id, or add \
                     `restartable = true`"
                );
            }
            tracing::info!(
                parent: log_parent(),
                saga = row.saga,
                id = row.id,
                event_type = name,
                "ignored an event after the end of its saga"
            );
            return Ok((row, Vec::new()));
        }
        _ => {
            let remedy =
                format!("add a method with `#[after_end]` for {name} and requeue the message");
            (
                Refusal::TooLate,
                format!("has ended; {remedy}, or discard it"),
            )
        }
    };
    if refusal == Refusal::TooLate {
        // If a newer release has stored the saga, that one decides.
        resume::<S>(row.clone())?;
    }
    Err(refuse(&row, refusal, &reason))
}

/// Calls the method for the message of a timeout. Returns `None` if the timeout was cancelled or scheduled again.
pub(crate) fn on_timeout<S: Saga>(
    row: SagaRow,
    message: MessageId,
    states: &States,
) -> Result<Option<Step>, HandlerError> {
    let mut timeouts = row.progress.timeouts.iter();
    let Some(place) = timeouts.position(|timeout| timeout.message == Some(message)) else {
        return Ok(None);
    };
    let (mut state, mut context) = resume::<S>(row)?;
    let name = context.row.progress.timeouts.remove(place).name;
    let method = S::REGISTRATION
        .timeout(&name)
        .and_then(|(index, _)| S::TIMEOUTS.get(index));
    let method = method.ok_or_else(|| unknown_timeout(&context.row, &name))?;
    let next = run(|| method(&mut state, &mut context, states))?;
    finish(&state, context, next).map(Some)
}

/// Calls a method of the user. It fails if it drops a new aggregate with events.
fn run<T>(method: impl FnOnce() -> Result<T, HandlerError>) -> Result<T, HandlerError> {
    scoped_sync(method, HandlerError::permanent)
}

fn start<S: Saga>(
    mut row: SagaRow,
    id: S::Id,
    metadata: &Metadata,
) -> Result<SagaContext<S>, HandlerError> {
    row.progress = SagaProgress {
        id: serde_json::to_string(&id).map_err(HandlerError::permanent)?,
        run: metadata.message_id.as_uuid(),
        correlation_id: metadata.correlation_id.clone(),
        sequence: row.progress.sequence,
        has_parked: row.progress.has_parked,
        ..SagaProgress::default()
    };
    storable::check(
        "the id of the saga",
        S::REGISTRATION.name,
        &id,
        &row.progress.id,
        &|_, _| CopyComparison::Unknown,
    )
    .map_err(HandlerError::permanent)?;
    (row.status, row.started_at, row.ended_at) = (SagaStatus::Running, row.now, None);
    Ok(context(id, row))
}

/// Decodes a saga. A program that does not know one of its timeouts can't continue it, because it could not cancel it.
fn resume<S: Saga>(mut row: SagaRow) -> Result<(S, SagaContext<S>), HandlerError> {
    let version = row.state_version;
    if !S::REGISTRATION.decodes(version) {
        let reason = format!(
            "has the state v{version}, but this program supports v{} to v{}; deploy a newer release, or add the older \
             state with `upcast_from`",
            S::OLDEST_VERSION,
            S::VERSION
        );
        return Err(refuse(&row, Refusal::UnreadableSaga, &reason));
    }
    let invalid = |error| {
        let reason = format!(
            "has a state that does not match v{version}: {error}; increase `version`, and add the former struct \
             with `upcast_from`"
        );
        refuse(&row, Refusal::UnreadableSaga, &reason)
    };
    let state = S::decode(version, &row.state).map_err(invalid)?;
    let id = read_state(&row.progress.id).map_err(invalid)?;
    let mut timeouts = mem::take(&mut row.progress.timeouts);
    for timeout in &mut timeouts {
        let known = S::REGISTRATION.timeout(&timeout.name);
        let (_, name) = known.ok_or_else(|| unknown_timeout(&row, &timeout.name))?;
        name.clone_into(&mut timeout.name);
    }
    row.progress.timeouts = timeouts;
    let mut context = context(id, row);
    if version == S::VERSION {
        context.loaded = serde_json::to_string(&state).ok();
    }
    Ok((state, context))
}

fn finish<S: Saga>(state: &S, context: SagaContext<S>, next: Next) -> Result<Step, HandlerError> {
    let SagaContext {
        mut row,
        loaded,
        raised,
        error,
        ..
    } = context;
    if let Some(error) = error {
        return Err(HandlerError::permanent(error));
    }
    let mut stored = raised.iter().filter(|event| is_stored(event));
    if let Some(event) = stored.find(|event| !S::REGISTRATION.knows_event(&event.event_type)) {
        let reason = format!(
            "has a compensation of the unknown event type {}; deploy a release with this event and its handler, or \
             raise it with `outbox sagas compensate`",
            event.event_type
        );
        return Err(refuse(&row, Refusal::UnreadableSaga, &reason));
    }
    if row.status.has_ended() && !row.progress.timeouts.is_empty() {
        let reason = "has ended, so it can't schedule a timeout; remove `schedule` from the method with `#[after_end]`";
        return Err(refuse(&row, Refusal::TooLate, reason));
    }
    let new = serde_json::to_string(state).map_err(HandlerError::permanent)?;
    let stored = mem::replace(&mut row.state, new);
    row.state_version = S::VERSION;
    storable::check(
        "the state of the saga",
        S::REGISTRATION.name,
        state,
        &row.state,
        &S::__compare,
    )
    .map_err(HandlerError::permanent)?;
    let merge = |loaded: String| JsonType::of::<S>().merge_state([&stored, &loaded, &row.state]);
    if let Some(merged) = loaded.and_then(merge) {
        row.state = merged;
    }
    let limit = S::REGISTRATION.overdue_after;
    row.overdue_at = limit.map(|limit| row.started_at.saturating_add(delay_millis(limit)));
    if next == Next::Complete {
        row.end();
    }
    Ok((row, raised))
}

/// Whether an event was read from the saga's row. The others borrow the name from their Rust type.
pub(super) const fn is_stored(event: &EncodedEvent) -> bool {
    matches!(event.event_type, Cow::Owned(_))
}

const fn context<S: Saga>(id: S::Id, row: SagaRow) -> SagaContext<S> {
    SagaContext {
        id,
        row,
        loaded: None,
        raised: Vec::new(),
        error: None,
    }
}

fn unknown_timeout(row: &SagaRow, name: &str) -> HandlerError {
    let reason = format!(
        "has the unknown timeout `{name}`; deploy a release that has it, or add `#[timeout(renamed_from = \"{name}\")]`"
    );
    refuse(row, Refusal::UnreadableSaga, &reason)
}

fn refuse(row: &SagaRow, refusal: Refusal, reason: &str) -> HandlerError {
    HandlerError::refused(
        refusal,
        Reason(format!("the saga {} {:?} {reason}", row.saga, row.id)),
    )
}

/// The changes that need no code of the saga, so that operators can make them, too.
impl SagaRow {
    /// Removes the compensations, and returns them in the order in which to raise them.
    pub(crate) fn compensate(&mut self) -> Vec<EncodedEvent> {
        self.progress.is_compensated = true;
        self.progress.undos.drain(..).rev().collect()
    }

    pub(crate) fn end(&mut self) {
        self.status = match self.progress.is_compensated {
            true => SagaStatus::Compensated,
            false => SagaStatus::Completed,
        };
        self.ended_at.get_or_insert(self.now);
        self.overdue_at = None;
        self.progress.timeouts.clear();
    }

    /// Assigns a message to the earliest timeout that has none and whose deadline is not after `until`.
    pub(crate) fn fire_next(
        &mut self,
        until: i64,
        new_id: impl FnOnce() -> MessageId,
    ) -> Option<(&mut StoredTimeout, MessageId)> {
        let age = until.min(self.now).saturating_sub(self.started_at);
        let timeouts = self.progress.timeouts.iter_mut();
        let due = timeouts.filter(|timeout| timeout.message.is_none() && timeout.after <= age);
        let next = due.min_by_key(|timeout| timeout.after)?;
        let id = *next.message.insert(new_id());
        Some((next, id))
    }

    /// Releases the held timeouts whose deadline is not after `until`. Returns whether there was one.
    pub(super) fn release_timeouts(&mut self, until: i64) -> bool {
        let age = until.saturating_sub(self.started_at);
        let mut has_released = false;
        for timeout in &mut self.progress.timeouts {
            has_released |= timeout.after <= age && mem::take(&mut timeout.is_held);
        }
        has_released
    }
}
