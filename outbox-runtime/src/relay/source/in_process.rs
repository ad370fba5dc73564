//! The consumer groups that must get the events from an in-process broker.
//!
//! That broker knows only the groups that have subscribed in this process. So the relay stores them beside the outbox,
//! reads them before each renewal of its lease, and passes them to the broker with each call.

mod plan;

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use tokio::sync::watch;
use tokio::time::Instant;

pub(in crate::relay) use self::plan::Plan;
use crate::broker::{GroupTypes, InProcessBroker, Presence, PublishError, Publisher, StoredGroups};
use crate::domain::Message;
use crate::health::HealthReason;
use crate::lock::lock;
use crate::relay::context::Context;
use crate::store::{Error, MAX_UNSEEN, MIN_UPTIME, RelayRow, SEEN_INTERVAL, Signal, SubscriberRow};

pub(in crate::relay) const UPDATING: &str = "updating the groups of the in-process broker";
/// The health key of absent groups.
const ABSENT: &str = "the relay's absent groups";
const MAX_GRACE: Duration = Duration::from_secs(5);

#[derive(Debug)]
pub(in crate::relay) struct Subscribers {
    publisher: Arc<ToStoredGroups>,
    /// Whether the inbox in the same tables gets its messages from this kind of broker.
    serves_own_inbox: bool,
    broker_changes: watch::Receiver<()>,
    handler_changes: watch::Receiver<u64>,
    /// Since when a group has been absent.
    absent_since: Option<Instant>,
    /// The groups without a first start that were reported.
    never_started: BTreeSet<String>,
}

#[derive(Debug)]
struct ToStoredGroups {
    broker: InProcessBroker,
    stored: Mutex<Arc<StoredGroups>>,
}

impl ToStoredGroups {
    fn stored(&self) -> Arc<StoredGroups> {
        Arc::clone(&lock(&self.stored))
    }
}

#[async_trait]
impl Publisher for ToStoredGroups {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        self.broker.publish_to(messages, Some(&self.stored())).await
    }
}

impl Subscribers {
    pub(in crate::relay) fn new(
        context: &Context,
        broker: &InProcessBroker,
        serves_own_inbox: bool,
    ) -> Self {
        let stored = StoredGroups {
            event_types: GroupTypes::new(),
            since: Instant::now(),
            grace: MAX_GRACE.min(context.options.lease / 3),
        };
        Self {
            publisher: Arc::new(ToStoredGroups {
                broker: broker.clone(),
                stored: Mutex::new(Arc::new(stored)),
            }),
            serves_own_inbox,
            broker_changes: broker.changes(),
            handler_changes: context.service.signals.subscribe(Signal::Consumers),
            absent_since: None,
            never_started: BTreeSet::new(),
        }
    }

    pub(in crate::relay) fn publisher(&self) -> Arc<dyn Publisher> {
        Arc::clone(&self.publisher) as _
    }

    /// Waits until the groups may have changed.
    pub(in crate::relay) async fn changed(&mut self) {
        // The relay keeps both senders alive.
        tokio::select! {
            _ = self.broker_changes.changed() => {}
            _ = self.handler_changes.changed() => {}
        }
    }

    /// Stores the groups of the broker, and adopts those of the database.
    pub(in crate::relay) async fn update(&mut self, context: &Context) -> Result<Plan, Error> {
        let before = self.publisher.stored();
        // First, because an inbox registers its handlers before it subscribes. So it does not look like another one.
        let mut presence = self.publisher.broker.presence(before.grace);
        let (mut rows, mut relays) = read(context).await?;
        if store_changes(context, &presence, &rows, &before).await? {
            (rows, relays) = read(context).await?;
        }
        rows.retain(|row| {
            (self.serves_own_inbox || !row.is_own) && !presence.removed.contains(&row.group)
        });
        relays.retain(|relay| relay.owner != context.instance);

        let names = before.event_types.keys().chain(presence.inboxes.keys());
        let mut event_types: GroupTypes =
            names.map(|name| (name.clone(), BTreeSet::new())).collect();
        for row in &rows {
            event_types
                .entry(row.group.clone())
                .or_default()
                .insert(row.event_type.clone());
        }
        let uptime = before.since.elapsed();
        if !event_types.is_empty() || uptime >= MAX_UNSEEN {
            let expected = std::mem::take(&mut presence.elsewhere);
            for group in expected.into_iter().filter(|_| uptime >= before.grace) {
                if !event_types.contains_key(&group) && self.never_started.insert(group.clone()) {
                    tracing::warn!(
                        group,
                        "this consumer group has never subscribed, so events are published without it; start its \
                         worker, and then run `outbox reconcile`"
                    );
                }
            }
        }
        *lock(&self.publisher.stored) = Arc::new(StoredGroups {
            event_types,
            ..*before
        });

        let mut plan = Plan::new(&presence, &rows, &relays);
        // By then, each relay that still runs has renewed its lease.
        plan.waits_for_others &= uptime < before.grace;
        self.report(context, &plan.absent, before.grace);
        Ok(plan)
    }

    /// Reports absent groups after the grace period, because a restart is no problem.
    fn report(&mut self, context: &Context, absent: &BTreeSet<String>, grace: Duration) {
        if absent.is_empty() {
            self.absent_since = None;
            return context.health.recover(ABSENT);
        }
        if self.absent_since.get_or_insert_with(Instant::now).elapsed() < grace {
            return;
        }
        let names =
            Vec::from_iter(absent.iter().map(|name| format!("`{name}`"))).join(" and the group ");
        let reason = HealthReason::new(
            format!("the in-process broker lacks the consumer group {names}, so events wait"),
            "start a process that has the consumers and the relay. A removed module ends after 7 days, or at once with \
             `outbox consumers forget GROUP`",
        );
        context.health.degrade(ABSENT, reason);
    }
}

async fn read(context: &Context) -> Result<(Vec<SubscriberRow>, Vec<RelayRow>), Error> {
    let store = &*context.service.store;
    let failed = Error::database(UPDATING);
    let mut connection = context.service.connection().await?;
    let rows = store.subscribers(&mut *connection).await.map_err(failed)?;
    let relays = store.running_relays(&mut *connection).await;
    Ok((rows, relays.map_err(failed)?))
}

/// Records the groups of other services, and ends those that are gone. Returns whether a row has changed.
async fn store_changes(
    context: &Context,
    presence: &Presence,
    rows: &[SubscriberRow],
    before: &StoredGroups,
) -> Result<bool, Error> {
    let is_stored = |group: &str, event_type: &str| {
        let mut of_group = rows.iter().filter(|row| row.group == group);
        of_group
            .any(|row| row.is_own || row.event_type == event_type && row.unseen_for < SEEN_INTERVAL)
    };
    let mut new = Vec::from_iter(&presence.inboxes);
    // A group that has left must not come back after an operator has ended it.
    new.retain(|&(group, _)| match before.event_types.get(group) {
        Some(_) => presence.present.contains(group),
        None => true,
    });
    new.retain(|(group, wanted)| !wanted.iter().all(|one| is_stored(group, one)));
    let mut gone = BTreeSet::new();
    for row in rows
        .iter()
        .filter(|row| !presence.present.contains(&row.group))
    {
        if !row.is_own && presence.removed.contains(&row.group) {
            gone.insert((&row.group, false, Duration::ZERO));
        } else if row.unseen_for >= MAX_UNSEEN && before.since.elapsed() >= MIN_UPTIME {
            gone.insert((&row.group, row.is_own, MAX_UNSEEN));
        }
    }
    if new.is_empty() && gone.is_empty() {
        return Ok(false);
    }
    let mut writing = context.service.write_connection().await?;
    let connection = writing.connection();
    let store = &*context.service.store;
    let mut has_changed = !new.is_empty();
    for (group, event_types) in new {
        let recorded = store.record_subscriber(connection, group, event_types);
        recorded.await.map_err(Error::database(UPDATING))?;
    }
    for (group, is_own, unseen_for) in gone {
        let ended = match is_own {
            true => store.end_handlers(connection, None, unseen_for).await,
            false => store.end_subscriber(connection, group, unseen_for).await,
        };
        if ended.map_err(Error::database(UPDATING))? {
            tracing::warn!(
                group,
                "subscriptions of a consumer group have ended; events don't wait for them"
            );
            has_changed = true;
        }
    }
    writing.finish().await?;
    if has_changed {
        context.service.signal(Signal::Consumers);
    }
    Ok(has_changed)
}
