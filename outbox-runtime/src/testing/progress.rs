use std::collections::{BTreeMap, HashSet};
use std::fmt::Write;

use time::OffsetDateTime;

use super::broker::EventId;
use super::error::TestError;
use crate::handler::HandlerRegistration;
use crate::operator::dead_letters::{ParkedId, ParkedMessage, ParkedState};
use crate::saga::definition::SagaRegistration;
use crate::service::{Service, store_read};
use crate::store::{Error, FailureCode, JobCondition, PendingEvent, millis_of_time};

/// Maximum number of events and of parked messages to query.
const MAX_QUERIED: u32 = 1_000;
/// Maximum number of events and of parked messages in an error.
const MAX_SHOWN: usize = 10;
/// The number of further failures of a message after which its retries are given up, if nothing else is in progress.
pub(super) const RETRIES: u32 = 3;
/// The number of times to which a message can be postponed. The test kit adds one whenever it makes the message due.
const POSTPONEMENTS: usize = 20;

/// The work that is left.
pub(super) struct Progress {
    /// Events that are not published, or that a consumer has neither handled nor parked.
    events: Vec<PendingEvent>,
    /// Whether there may be more such events.
    has_more: bool,
    /// Whether a scheduled event, a tick or a timeout of a saga is due.
    is_due: bool,
    parked: Vec<ParkedMessage>,
}

/// The attempts of the first message of each lane, when the last other work had ended.
pub(super) type AttemptsBefore = BTreeMap<ParkedId, u32>;

/// The times to which each message was postponed.
pub(super) type Postponements = BTreeMap<ParkedId, HashSet<Option<OffsetDateTime>>>;

impl Progress {
    /// Queries what is left. `finished` are the events that were finished before the call.
    ///
    /// The order matters, so that no work is missed that changes its place between two queries. The effects of finished
    /// events are already visible. A retry can schedule or raise events, and a scheduled event moves to the outbox,
    /// which is queried last. If other events were finished during the call, the result can be incomplete.
    pub(super) async fn query(
        service: &Service,
        finished: &HashSet<EventId>,
        sagas: &[&str],
    ) -> Result<Self, TestError> {
        // A timeout that is due becomes a parked message, and a tick an event.
        let timer = next_timer(service, sagas).await.map_err(TestError::of)?;
        let parked = service.oldest_parked(MAX_QUERIED).await;
        let parked = parked.map_err(TestError::of)?;
        let (next_due, mut events) = query_events(service).await.map_err(TestError::of)?;
        let has_more = events.len() >= MAX_QUERIED as usize;
        events.retain(|(message, run, ..)| !finished.contains(&(*message, run.clone())));
        Ok(Self {
            events,
            has_more,
            is_due: timer.into_iter().chain(next_due).any(|millis| millis <= 0),
            parked,
        })
    }

    pub(super) fn is_finished(&self) -> bool {
        self.has_only_parked() && self.parked.is_empty()
    }

    /// Whether only parked messages are left.
    pub(super) fn has_only_parked(&self) -> bool {
        self.events.is_empty() && !self.has_more && !self.is_due
    }

    /// Leaves out the parked messages of a consumer.
    pub(super) fn without(mut self, consumer: Option<&str>) -> Self {
        self.parked
            .retain(|parked| consumer.is_none() || parked.consumer.as_deref() != consumer);
        self
    }

    /// The messages that wait for a retry.
    pub(super) fn failed(&self) -> AttemptsBefore {
        let failed = self.parked.iter().filter(|parked| {
            parked.waits_behind.is_none()
                && parked.attempts > 0
                && parked.state != ParkedState::Dead
        });
        failed.map(|parked| (parked.id, parked.attempts)).collect()
    }

    /// Whether a parked message that was not tried since `before` can run, such as a timeout.
    pub(super) async fn has_untried(
        &self,
        service: &Service,
        before: &AttemptsBefore,
    ) -> Result<bool, Error> {
        if self.parked.is_empty() {
            return Ok(false);
        }
        let mut connection = service.connection().await?;
        let store = &service.store;
        let failed = Error::database("querying parked messages");
        let list = store
            .consumer_list(&mut *connection)
            .await
            .map_err(failed)?;
        let now = store.current_time(&mut *connection).await.map_err(failed)?;
        let is_due = |parked: &ParkedMessage| {
            parked.attempts <= before.get(&parked.id).copied().unwrap_or_default()
                && parked.next_attempt_at.is_some_and(|at| at <= now)
        };
        let is_paused = |consumer: &String| list.pause_of(list.names.stored(consumer)).is_some();
        let mut first = self
            .parked
            .iter()
            .filter(|parked| parked.waits_behind.is_none());
        Ok(first.any(|parked| is_due(parked) && !parked.consumer.as_ref().is_some_and(is_paused)))
    }

    /// Whether further retries are useless: a message is dead or keeps failing, although nothing else is in progress.
    /// `before` belongs to the caller, who clears it while there is other work.
    pub(super) fn is_stuck(&self, before: &mut AttemptsBefore) -> bool {
        let first = || {
            self.parked
                .iter()
                .filter(|parked| parked.waits_behind.is_none())
        };
        if !before.keys().copied().eq(first().map(|parked| parked.id)) {
            *before = first().map(|parked| (parked.id, parked.attempts)).collect();
        }
        first().any(|parked| {
            let before = before.get(&parked.id).copied().unwrap_or_default();
            let is_postponed = parked.code == Some(FailureCode::Postponed);
            let failures = parked.attempts.saturating_sub(is_postponed.into());
            parked.state == ParkedState::Dead || failures >= before.saturating_add(RETRIES)
        })
    }

    /// Whether a message keeps asking for a delay, which its attempts don't show.
    pub(super) fn keeps_waiting(&self, seen: &mut Postponements) -> bool {
        let mut postponed = self.parked.iter().filter(|parked| {
            parked.code == Some(FailureCode::Postponed)
                && parked.condition == JobCondition::Retrying
        });
        postponed.any(|parked| {
            let times = seen.entry(parked.id).or_default();
            times.insert(parked.next_attempt_at);
            times.len() > POSTPONEMENTS
        })
    }

    /// The error for a test that can't continue, with what is left.
    pub(super) fn error(&self, reason: &str) -> TestError {
        let mut text = reason.to_owned();
        let parked = self.parked.iter().map(describe_parked);
        let events = self.events.iter().map(|(_, _, event_type, aggregate)| {
            let event = describe_event(event_type, aggregate.as_deref());
            format!("{event} is not published, or its handler is still running")
        });
        let due = "a scheduled event or a timeout is due, but not handled".to_owned();
        let due = self.is_due.then_some(due);
        let all: Vec<_> = parked.chain(events).chain(due).collect();
        for line in all.iter().take(MAX_SHOWN) {
            // Writing to a `String` never fails.
            let _ = write!(text, "\n  {line}");
        }
        if all.len() > MAX_SHOWN {
            let _ = write!(text, "\n  and {} more", all.len() - MAX_SHOWN);
        }
        TestError::new(text)
    }
}

/// Whether an event in the outbox is not finished, and is for a saga that has timeouts.
pub(super) async fn has_events_before_timeouts(
    service: &Service,
    finished: &HashSet<EventId>,
) -> Result<bool, Error> {
    let (_, mut events) = query_events(service).await?;
    events.retain(|(message, run, ..)| !finished.contains(&(*message, run.clone())));
    for saga in SagaRegistration::all() {
        let mut handlers =
            HandlerRegistration::all().filter(|handler| handler.consumer == saga.name);
        let has_events =
            handlers.any(|handler| events.iter().any(|event| event.2 == handler.event_type));
        if has_events && next_timeout(service, saga.name).await?.is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}

async fn next_timeout(service: &Service, saga: &str) -> Result<Option<i64>, Error> {
    let next = store_read!(
        service,
        "querying the timeouts of sagas",
        next_timeouts(saga, 1)
    )?;
    Ok(next.first().map(|&(_, wait)| wait))
}

async fn next_timeouts(service: &Service, sagas: &[&str]) -> Result<Vec<i64>, Error> {
    let mut waits = Vec::new();
    for saga in sagas {
        waits.extend(next_timeout(service, saga).await?);
    }
    Ok(waits)
}

/// The milliseconds until the next timeout of these sagas, or the next tick.
async fn next_timer(service: &Service, sagas: &[&str]) -> Result<Option<i64>, Error> {
    let mut waits = next_timeouts(service, sagas).await?;
    if cfg!(feature = "recurring") {
        let state = store_read!(service, "querying the schedules", recurring_state(None))?;
        let now = millis_of_time(
            state
                .now
                .saturating_add(service.test_time.calendar_offset()),
        );
        waits.extend(state.next_at.map(|next| millis_of_time(next) - now));
    }
    Ok(waits.into_iter().min())
}

/// The milliseconds until the next scheduled event or timeout of these sagas.
pub(super) async fn next_due(service: &Service, sagas: &[&str]) -> Result<Option<i64>, Error> {
    let timeouts = next_timeouts(service, sagas).await?;
    let scheduled = store_read!(service, "querying scheduled events", next_due())?;
    Ok(timeouts.into_iter().chain(scheduled).min())
}

async fn query_events(service: &Service) -> Result<(Option<i64>, Vec<PendingEvent>), Error> {
    let mut connection = service.connection().await?;
    let store = &service.store;
    let next_due = store.next_due(&mut *connection).await;
    let next_due = next_due.map_err(Error::database("querying scheduled events"))?;
    let events = store
        .pending_events(&mut *connection, MAX_QUERIED.into())
        .await
        .map_err(Error::database("querying unpublished events"))?;
    Ok((next_due, events))
}

fn describe_parked(parked: &ParkedMessage) -> String {
    let aggregate = parked
        .aggregate_type
        .as_deref()
        .zip(parked.aggregate_id.as_deref());
    let aggregate = aggregate.map(|(kind, id)| format!("{kind} {id}"));
    let event = describe_event(&parked.event_type, aggregate.as_deref());
    let consumer = match parked.consumer.as_deref() {
        None => "the relay".to_owned(),
        Some("") => "no consumer".to_owned(),
        Some(name) => format!("consumer {name}"),
    };
    match &parked.last_cause {
        Some(cause) => {
            let attempts = parked.attempts;
            format!("{consumer}: {event} failed {attempts} time(s): {cause}")
        }
        None => format!("{consumer}: {event} is parked and was not tried yet"),
    }
}

fn describe_event(event_type: &str, aggregate: Option<&str>) -> String {
    match aggregate {
        Some(aggregate) => format!("{event_type} of {aggregate}"),
        None => event_type.to_owned(),
    }
}
