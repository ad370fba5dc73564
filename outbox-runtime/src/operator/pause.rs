//! Pauses and resumes a consumer. `inbox/pause_gates.rs` is the part of the instances.

use std::collections::BTreeSet;
use std::time::Duration;

use serde::Serialize;
use tokio::time::{Instant, timeout};

use super::inspect::{Pause, Status};
use super::mode::Mode;
use super::note::Note;
use crate::operator::operations::{OperationError, Operations};
use crate::saga::messages::TIMEOUT_EVENT;
use crate::store::{Backend, ConsumerList, Error, Session, Signal, SqlResult};
use crate::unit_of_work::Outbox;

/// Maximum time to wait for the instances. With the default lease, each reads the list of consumers twice in it.
const MAX_WAIT: Duration = Duration::from_secs(10);
/// Interval of checks whether the instances have confirmed a pause, if there is no signal.
const POLL: Duration = Duration::from_millis(100);

const READING: &str = "reading the pause of a consumer";
const CHANGING: &str = "pausing or resuming a consumer";
const CHECKING: &str = "checking the instances, after the change of the pause was stored";

/// The result of [`Outbox::pause_consumer`] and [`Outbox::resume_consumer`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct PauseReport {
    /// The consumer's newest name.
    pub consumer: String,
    /// Whether it was a dry run.
    pub dry_run: bool,
    /// `false` if the consumer already had the wanted state. For a dry run, whether the real run would change it.
    pub changed: bool,
    /// The consumer's parked messages without its dead letters, up to [`Status::MAX_COUNTED`].
    pub waiting: u64,
    /// The number of running instances that have the consumer.
    pub instances: u64,
    /// The consumer's pause after the call. A dry run reports the current one.
    pub paused: Option<Pause>,
    /// What the operator must know, one sentence each.
    pub warnings: Vec<String>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Action {
    Pause,
    Resume,
}

impl<DB: Backend> Outbox<DB> {
    /// Pauses a consumer in all instances, until [`resume_consumer`](Self::resume_consumer).
    ///
    /// Its messages are parked in order. Its retries, external calls and timeouts wait, too. Other consumers continue.
    ///
    /// Running handlers and calls finish. This method waits up to 10 seconds until all instances confirm that none is
    /// left: check [`Pause::is_confirmed`] in the report. Another call keeps the pause and its note, and waits again.
    ///
    /// # Errors
    /// [`OperationError`] if the consumer is unknown or has ended, or if the database fails.
    ///
    /// # Cancel safety
    /// A cancelled call has stored the pause and its note, or nothing. It can be repeated.
    pub async fn pause_consumer(
        &self,
        consumer: &str,
        mode: Mode,
    ) -> Result<PauseReport, OperationError> {
        self.operations().pause_consumer(consumer, mode).await
    }

    /// Ends the pause of a consumer. It handles the waiting messages of each aggregate in order, before newer ones.
    ///
    /// The paused time does not count for [`RetryPolicy::max_age`](crate::retry::RetryPolicy::max_age).
    ///
    /// # Errors
    /// [`OperationError`] if the consumer is unknown, or if the database fails.
    ///
    /// # Cancel safety
    /// A cancelled call has its whole effect or none, and can be repeated.
    pub async fn resume_consumer(
        &self,
        consumer: &str,
        mode: Mode,
    ) -> Result<PauseReport, OperationError> {
        self.operations().resume_consumer(consumer, mode).await
    }
}

impl Operations {
    /// See [`Outbox::pause_consumer`].
    pub async fn pause_consumer(
        &self,
        consumer: &str,
        mode: Mode,
    ) -> Result<PauseReport, OperationError> {
        self.change_pause(consumer, Action::Pause, mode).await
    }

    /// See [`Outbox::resume_consumer`].
    pub async fn resume_consumer(
        &self,
        consumer: &str,
        mode: Mode,
    ) -> Result<PauseReport, OperationError> {
        self.change_pause(consumer, Action::Resume, mode).await
    }

    async fn change_pause(
        &self,
        consumer: &str,
        action: Action,
        mode: Mode,
    ) -> Result<PauseReport, OperationError> {
        let store = &*self.service.store;
        let Mode::Apply(note) = mode else {
            let mut connection = self.service.connection().await?;
            let list = store.consumer_list(&mut *connection).await;
            let list = list.map_err(Error::database(READING))?;
            let changed = is_change(&list, consumer, action)?;
            let report = self.pause_report(&mut *connection, consumer, action).await;
            return Ok(PauseReport {
                dry_run: true,
                changed,
                ..report.map_err(Error::database(READING))?
            });
        };
        let changed = self.store_pause(consumer, action, &note).await?;
        let mut changes = self.service.signals.subscribe(Signal::Consumers);
        self.service.signal_now(Signal::Consumers).await;
        let deadline = Instant::now() + MAX_WAIT;
        loop {
            let mut connection = self.service.connection().await?;
            let report = self.pause_report(&mut *connection, consumer, action).await;
            drop(connection);
            let report = report.map_err(Error::database(CHECKING))?;
            let is_unconfirmed = |pause: &Pause| !pause.unconfirmed.is_empty();
            let must_wait =
                action == Action::Pause && report.paused.as_ref().is_some_and(is_unconfirmed);
            if !must_wait || Instant::now() >= deadline {
                return Ok(PauseReport { changed, ..report });
            }
            // Without a signal from the other process, the timeout ends the wait.
            let _ = timeout(POLL, changes.changed()).await;
        }
    }

    /// Returns whether the state has changed.
    async fn store_pause(
        &self,
        consumer: &str,
        action: Action,
        note: &Note,
    ) -> Result<bool, OperationError> {
        let mut transaction = self.service.begin_write().await?;
        let connection = transaction.connection();
        let store = &*self.service.store;
        let locked = store.change_list(connection).await;
        locked.map_err(Error::database(CHANGING))?;
        let list = store.consumer_list(connection).await;
        let list = list.map_err(Error::database(CHANGING))?;
        let checked = is_change(&list, consumer, action);
        if !matches!(checked, Ok(true)) {
            transaction.rollback().await?;
            return checked;
        }
        let stored = list.names.stored(consumer);
        let note = note.row(self.service.clock.new_id());
        let (name, changed) = match list.pause_of(stored) {
            None => {
                let added = store.add_pause(connection, stored, note).await;
                ("pause_consumer", added)
            }
            Some(pause) => ("resume_consumer", store.end_pause(connection, pause).await),
        };
        changed.map_err(Error::database(CHANGING))?;
        store
            .add_note(connection, name, list.names.shown(stored), note)
            .await
            .map_err(Error::database("writing an operator's note"))?;
        transaction.commit().await?;
        Ok(true)
    }

    /// Reads the current state. The caller sets `dry_run` and `changed`.
    async fn pause_report(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
        action: Action,
    ) -> SqlResult<PauseReport> {
        let store = &*self.service.store;
        let list = store.consumer_list(connection).await?;
        let stored = list.names.stored(consumer);
        let row = list.pause_of(stored);
        let instances = store.instances_of(connection, stored, row.map(|row| row.id));
        let instances = instances.await?;
        let parked = store.parked_summary(connection, 1).await?;
        let parked = parked
            .iter()
            .find(|one| one.consumer.as_deref() == Some(stored));
        let paused = row.map(|row| Pause::new(row, &instances));
        let warnings = match action {
            Action::Pause => {
                let unconfirmed = paused.as_ref().and_then(Pause::warning);
                unconfirmed
                    .into_iter()
                    .chain(saga_warning(&list, stored))
                    .collect()
            }
            Action::Resume if !has_handlers(&list, stored) => {
                vec![
                    "the consumer has ended, so its waiting messages become dead letters"
                        .to_owned(),
                ]
            }
            Action::Resume if instances.is_empty() => {
                vec![
                    "no running instance has the consumer, so its messages wait for one".to_owned(),
                ]
            }
            Action::Resume => Vec::new(),
        };
        Ok(PauseReport {
            consumer: list.names.shown(stored).to_owned(),
            dry_run: false,
            changed: false,
            waiting: parked.map_or(0, |parked| waiting(parked.parked, parked.dead)),
            instances: instances.len() as u64,
            paused,
            warnings,
        })
    }
}

/// Whether the action changes the consumer, which can have any of its names.
fn is_change(list: &ConsumerList, consumer: &str, action: Action) -> Result<bool, OperationError> {
    let stored = list.names.stored(consumer);
    if list.pause_of(stored).is_some() {
        return Ok(action == Action::Resume);
    }
    if !list.knows(stored) {
        let current = list.current().map(|one| &one.key.consumer);
        let all = current.chain(list.pauses.iter().map(|one| &one.consumer));
        return Err(OperationError::unknown_consumer(consumer, list, all));
    }
    if action == Action::Pause && !has_handlers(list, stored) {
        return Err(OperationError::Refused(format!(
            "the consumer `{consumer}` has ended and gets no messages; see `outbox consumers list`"
        )));
    }
    Ok(action == Action::Pause)
}

/// The number of parked messages that the end of a pause continues. A count at its ceiling stays there.
pub(super) const fn waiting(parked: u64, dead: u64) -> u64 {
    match parked {
        Status::MAX_COUNTED.. => parked,
        _ => parked.saturating_sub(dead),
    }
}

fn has_handlers(list: &ConsumerList, stored: &str) -> bool {
    list.current().any(|one| one.key.consumer == stored)
}

/// Names the sagas that continue. The tables don't show which of them wait for events of the paused consumer.
fn saga_warning(list: &ConsumerList, paused: &str) -> Option<String> {
    let keys = list.current().map(|one| &one.key);
    let sagas = keys.filter(|key| key.event_type == TIMEOUT_EVENT && key.consumer != paused);
    let sagas = sagas.filter(|key| list.pause_of(&key.consumer).is_none());
    let names: BTreeSet<_> = sagas.map(|key| list.names.shown(&key.consumer)).collect();
    (!names.is_empty()).then(|| {
        format!(
            "sagas that wait for events of this consumer can time out; if that applies, also pause {}",
            Vec::from_iter(names).join(", ")
        )
    })
}
