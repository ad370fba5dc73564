//! Keeps the inboxes of two databases from sharing a consumer group, in which each would get a part of the messages.
//!
//! A reader has the [label](InboxLabel) of its inbox in its name. An inbox does not subscribe while one that had the
//! group earlier has an active reader in any partition. Readers without a label count as its own.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::Mutex;
use tokio::time::{Instant, sleep, timeout};
use tracing::{Level, warn};

use crate::broker::Subscription;
use crate::broker::group::{GroupInspector, GroupReader, InboxLabel};
use crate::error::error_text;
use crate::inbox::context::Context;
use crate::store::Error;
use crate::store::marks::IncidentMark;

/// An inbox that was refused for this time takes the group only after it was idle for as long. So it takes nothing
/// while the owner restarts.
const RESTART: Duration = Duration::from_secs(60);
/// The least time for listing the readers.
const MIN_TIMEOUT: Duration = Duration::from_secs(5);
/// Interval of checks whether the readers of another inbox have left.
const POLL: Duration = Duration::from_millis(250);

const TAKING_OVER: &str = "taking over the consumer group";

/// Why an instance does not read.
#[derive(Debug, Clone, thiserror::Error)]
pub(super) enum OwnershipError {
    #[error(
        "another database reads the consumer group `{0}`, so this one receives nothing; give each database its own \
         namespace (`Topics::new`) or group (`ConsumerOptions::group`), or stop the other service"
    )]
    Refused(String),
    #[error(
        "another database has joined the consumer group `{0}`; give it its own namespace or group"
    )]
    Joined(String),
    #[error(transparent)]
    Database(Arc<Error>),
}

/// The permission to subscribe.
#[derive(Clone, Copy)]
pub(super) struct GroupAccess {
    pub(super) label: InboxLabel,
    /// Whether a later inbox still has active readers.
    pub(super) has_later_readers: bool,
}

/// Decides whether this inbox may read its consumer group.
pub(super) struct GroupOwnership {
    context: Arc<Context>,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    /// Set when it is stored.
    label: Option<InboxLabel>,
    /// The last decision, and when it began.
    decision: Option<(Instant, Result<GroupAccess, OwnershipError>)>,
    refusal: Refusal,
    has_warned: bool,
}

/// The first and the last time at which the owner was active.
#[derive(Default)]
struct Refusal(Option<(Instant, Instant)>);

impl Refusal {
    /// Returns whether the inbox is refused. `is_owned` is `None` if the broker did not answer.
    fn update(&mut self, is_owned: Option<bool>, now: Instant) -> bool {
        self.0 = match is_owned.unwrap_or(self.0.is_some()) {
            true => Some((self.0.map_or(now, |(first, _)| first), now)),
            false => self
                .0
                .filter(|&(first, last)| last - first >= RESTART && now - last < RESTART),
        };
        self.0.is_some()
    }
}

impl GroupOwnership {
    pub(super) fn new(context: &Arc<Context>) -> Self {
        Self {
            context: Arc::clone(context),
            state: Mutex::default(),
        }
    }

    /// Decides for the whole group. The readers of partitions that ask at the same time share a decision.
    pub(super) async fn admit(
        &self,
        broker: &dyn GroupInspector,
        subscription: &Subscription,
    ) -> Result<GroupAccess, OwnershipError> {
        let asked_at = Instant::now();
        // Lets the readers that start together ask before the decision begins.
        tokio::task::yield_now().await;
        let mut state = self.state.lock().await;
        if let Some((_, decision)) = state.decision.as_ref().filter(|it| it.0 > asked_at) {
            return decision.clone();
        }
        let began_at = Instant::now();
        let all = Subscription {
            partition: None,
            ..subscription.clone()
        };
        let decision = Box::pin(self.decide(&mut state, broker, &all)).await;
        state.decision = Some((began_at, decision.clone()));
        decision
    }

    /// Waits until the readers of other inboxes have left a group whose partitions the broker assigns.
    pub(super) async fn wait_until_alone(
        &self,
        broker: &dyn GroupInspector,
        subscription: &Subscription,
    ) -> Result<(), OwnershipError> {
        let start = Instant::now();
        while self.admit(broker, subscription).await?.has_later_readers {
            if start.elapsed() >= self.context.options.broker_timeout {
                return Err(OwnershipError::Joined(subscription.group.clone()));
            }
            sleep(POLL).await;
        }
        Ok(())
    }

    /// Fails if another inbox has an active reader.
    pub(super) async fn require_alone(
        &self,
        broker: &dyn GroupInspector,
        subscription: &Subscription,
    ) -> Result<(), OwnershipError> {
        match self.admit(broker, subscription).await?.has_later_readers {
            true => Err(OwnershipError::Joined(subscription.group.clone())),
            false => Ok(()),
        }
    }

    async fn decide(
        &self,
        state: &mut State,
        broker: &dyn GroupInspector,
        subscription: &Subscription,
    ) -> Result<GroupAccess, OwnershipError> {
        let service = &self.context.service;
        let group = &subscription.group;
        let failed = |error| OwnershipError::Database(Arc::new(error));
        let address = broker.address();
        let mark = IncidentMark::Reader(&address);
        let (label, is_new) = match state.label {
            Some(label) => (label, false),
            None => service
                .unless_lost(TAKING_OVER, self.read_label(mark))
                .await
                .map_err(failed)?,
        };
        let readers = self.other_readers(broker, subscription, label).await;
        let is_owner =
            |it: &GroupReader| matches!(it, GroupReader::Active(other) if is_new || *other < label);
        let is_owned = readers.as_ref().map(|all| all.iter().any(is_owner));
        if state.refusal.update(is_owned, Instant::now()) {
            state.has_warned = false;
            return Err(OwnershipError::Refused(group.clone()));
        }
        if state.label.is_none() {
            let since = label.since.to_string();
            let stored = service.store_mark(mark, &since);
            match service.unless_lost(TAKING_OVER, stored).await {
                Err(error) if error.is_transient() => return Err(failed(error)),
                // A role that can't write incidents can still handle messages.
                Err(error) => warn!(
                    reason = error_text::of_error(&error),
                    "{TAKING_OVER} failed"
                ),
                Ok(()) => {}
            }
            state.label = Some(label);
        }
        let readers = readers.unwrap_or_default();
        let is_takeover = readers.iter().any(|it| *it != GroupReader::Unlabelled);
        if is_takeover && !std::mem::replace(&mut state.has_warned, true) {
            warn!(
                group,
                "taking over a consumer group that another database has read; if both are in use, give each its own \
                 namespace or group"
            );
        }
        let has_later_readers = readers
            .iter()
            .any(|it| matches!(it, GroupReader::Active(_)));
        Ok(GroupAccess {
            label,
            has_later_readers,
        })
    }

    /// Also returns whether the inbox has never read at this broker.
    async fn read_label(&self, mark: IncidentMark<'_>) -> Result<(InboxLabel, bool), Error> {
        let mut connection = self.context.service.connection().await?;
        let store = self.context.store();
        let times = store.inbox_times(&mut *connection).await;
        let (registered_at, now) = times.map_err(Error::database(TAKING_OVER))?;
        let marks = store.read_marks(&mut *connection).await;
        let marks = marks.map_err(Error::database(TAKING_OVER))?;
        let id = registered_at.unsigned_abs();
        let is_of_older_release = marks.has_stream() && !marks.has_reader();
        let known = marks.get(mark).and_then(|since| since.parse().ok());
        let known = known.or(is_of_older_release.then_some(id / 1_000));
        let since = known.unwrap_or(now.unsigned_abs() / 1_000);
        Ok((InboxLabel { since, id }, known.is_none()))
    }

    /// `None` if the broker does not answer. That refuses no inbox, because a part of a cluster may still work.
    async fn other_readers(
        &self,
        broker: &dyn GroupInspector,
        subscription: &Subscription,
        own: InboxLabel,
    ) -> Option<Vec<GroupReader>> {
        let options = &self.context.options;
        let limit = MIN_TIMEOUT
            .max(options.lease_duration() / 3)
            .min(options.broker_timeout);
        let reason = match timeout(limit, broker.other_readers(subscription, own.id)).await {
            Ok(Ok(readers)) => return Some(readers),
            Ok(Err(error)) => error_text::of_error(&*error),
            Err(_) => format!("no response within {limit:?}"),
        };
        let text =
            format!("can't check whether another database reads the consumer group: {reason}");
        self.context.health.log(Level::WARN, "other readers", text);
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_long_refusal_outlasts_a_restart_of_the_owner() {
        let start = Instant::now();
        let mut refusal = Refusal::default();
        for (second, is_owned, is_refused) in [
            (0, None, false),
            (1, Some(true), true),
            (2, None, true),
            (3, Some(false), false),
            (10, Some(true), true),
            (70, Some(true), true),
            (129, Some(false), true),
            (130, Some(false), false),
        ] {
            let now = start + Duration::from_secs(second);
            assert_eq!(refusal.update(is_owned, now), is_refused, "{second}");
        }
    }
}
