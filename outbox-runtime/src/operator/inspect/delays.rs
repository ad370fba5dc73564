//! Combines what is known about the delay of each consumer. See `docs/decisions/consumer-delay.md`.

use std::time::Duration;

use super::{ConsumerStatus, HandlerState, Status};
use crate::handler::HandlerRegistration;
use crate::store::{
    ConsumerList, Driver, Probe, Role, RunningMessage, Session, SqlResult, delay_millis,
    from_millis, millis_of_time,
};

/// Most of the 5,000 events that `delay_absent.sql` checks around a stop are later ones.
const AFTER_STOP: i64 = 4_500;

/// What the tables say about a consumer whose group has no instance.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct Absence {
    /// Its delay if the broker has no message.
    stored: Duration,
    /// The age of the first event of the own outbox that it lacks.
    lacking: Option<Duration>,
    /// The time since the service has handled a message.
    without_progress: Duration,
}

impl Status {
    /// Adds the broker's number of [unread](crate::broker::Subscriber::unread) messages.
    ///
    /// If no instance runs the consumers, only the broker knows whether events of other services wait. Their
    /// [delay](ConsumerStatus::delay) is then the time without progress.
    pub fn add_unread(&mut self, messages: u64) {
        self.add_unread_since(messages, Duration::MAX);
    }

    /// The broker had no unread message `empty_ago`, so none can have waited longer.
    pub(crate) fn add_unread_since(&mut self, messages: u64, empty_ago: Duration) {
        // An event of the own outbox explains the number, and has an exact age.
        let is_explained = self
            .consumers
            .iter()
            .any(|one| one.absence.is_some_and(|absence| absence.lacking.is_some()));
        for consumer in &mut self.consumers {
            let Some(absence) = consumer.absence else {
                continue;
            };
            let estimate = (!is_explained).then_some(absence.without_progress);
            let waited = absence
                .lacking
                .or(estimate)
                .unwrap_or_default()
                .min(empty_ago);
            consumer.delay = if messages > 0 {
                absence.stored.max(waited)
            } else {
                absence.stored
            };
        }
    }

    /// Whether an instance receives the messages of the group. It parks those for the consumers that it lacks.
    pub(crate) fn has_running_consumers(&self) -> bool {
        let mut all = self.instances.iter();
        all.any(|one| one.role == Role::Consumer.as_str() && one.expired_for.is_none())
    }

    pub(super) async fn read_delays(
        &mut self,
        store: &dyn Driver,
        connection: &mut dyn Session,
        list: &ConsumerList,
        running: &[RunningMessage],
    ) -> SqlResult<()> {
        let at_broker = store.broker_delays(connection).await?;
        let (is_running, now) = (self.has_running_consumers(), millis_of_time(self.read_at));
        for consumer in &mut self.consumers {
            if consumer.paused.is_some() {
                continue;
            }
            let name = list.names.stored(&consumer.name);
            let mut delay = at_broker.get(name).copied().unwrap_or_default();
            consumer.delay_at_broker = delay;
            if consumer.parked.total > 0 {
                let may_have_rate = HandlerRegistration::may_have_rate_limit(list, name);
                let parked = store.parked_delay(connection, list, name, may_have_rate, running);
                delay = delay.max(parked.await?);
            }
            if !is_running && consumer.state() == Some(HandlerState::Missing) {
                let absence = read_absence(store, connection, consumer, now).await?;
                consumer.absence = Some(Absence {
                    stored: delay,
                    ..absence
                });
                delay = delay.max(absence.lacking.unwrap_or_default());
            }
            consumer.delay = delay;
        }
        Ok(())
    }
}

/// `now` is in Unix milliseconds.
async fn read_absence(
    store: &dyn Driver,
    connection: &mut dyn Session,
    consumer: &ConsumerStatus,
    now: i64,
) -> SqlResult<Absence> {
    let name = consumer.stored_name.as_ref().unwrap_or(&consumer.name);
    let missing = consumer
        .handlers
        .iter()
        .filter(|one| one.state == HandlerState::Missing);
    let unseen_for = missing
        .clone()
        .filter_map(|one| one.unseen_for)
        .min()
        .unwrap_or_default();
    let event_types = Vec::from_iter(missing.map(|one| one.event_type.as_str()));
    let (handled, mut lacking, unchecked) = store
        .absence(connection, name, &event_types, i64::MAX)
        .await?;
    // A start is no progress, because an instance can crash after each one.
    let stopped_at = handled.unwrap_or(now - delay_millis(unseen_for));
    if unchecked > Some(stopped_at) {
        let position = store
            .ids_at(connection, Probe::EventUpTo, &[stopped_at])
            .await?
            .pop();
        let up_to = position.unwrap_or_default().saturating_add(AFTER_STOP);
        let (_, first, _) = store.absence(connection, name, &event_types, up_to).await?;
        // The events between the two checks are unknown.
        lacking =
            first.or(lacking.map(|time| time.min(stopped_at.max(now - delay_millis(unseen_for)))));
    }
    let age = |time: i64| from_millis(now.saturating_sub(time));
    Ok(Absence {
        stored: Duration::ZERO,
        lacking: lacking.map(age),
        without_progress: age(stopped_at),
    })
}
