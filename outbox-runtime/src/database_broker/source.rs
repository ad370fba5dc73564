//! An outbox that groups read: its running readers, its checks, and the start of a reader in a partition.
//!
//! A lease alone can't stop a frozen instance from storing an old position. So each start raises the epoch of the partition, and
//! only the reader with that epoch can store positions.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, Weak};

use tokio::sync::Notify;
use tokio_util::task::TaskTracker;

use super::earlier_events::EarlierEvents;
use super::feed::{Feed, Wanted};
use super::limits::{ACTIVE_FOR, TIMEOUT};
use crate::broker::Subscription;
use crate::coordination::incidents::LogCheck;
use crate::coordination::incidents::log_check::{LogVerdict, verdict};
use crate::lock::lock;
use crate::service::{Service, store_read};
use crate::store::{
    Ahead, Anchor, Cohort, Error, MAX_COUNTED_EVENTS, PartitionRow, ReaderName, Session, Signal,
};
use crate::unit_of_work::retry;

const SUBSCRIBING: &str = "subscribing to the outbox";

pub(crate) struct Source {
    pub(crate) service: Service,
    /// The service that reads it, if that is another one.
    inbox: Option<Service>,
    /// The running readers.
    readers: Mutex<HashMap<ReaderKey, Mailbox>>,
    /// The last feed of each group and partition.
    pub(super) fronts: Mutex<HashMap<(String, i16), Weak<Feed>>>,
    pub(super) tasks: TaskTracker,
}

/// Identifies a running reader: whose positions it has, and its cohort if it reads for one.
pub(super) type ReaderKey = (ReaderName, Option<Arc<Cohort>>);

/// The feeds that wait for the takeover of their partitions.
struct Mailbox {
    feeds: Vec<Arc<Feed>>,
    wake: Arc<Notify>,
}

/// Partitions with a new epoch.
pub(super) struct Takeover {
    pub(super) partitions: Vec<PartitionRow>,
    /// When the server started.
    pub(super) server: String,
    pub(super) earlier: Option<Arc<EarlierEvents>>,
}

impl Source {
    pub(super) fn new(service: Service, inbox: Option<Service>, tasks: TaskTracker) -> Self {
        Self {
            service,
            inbox,
            readers: Mutex::default(),
            fronts: Mutex::default(),
            tasks,
        }
    }

    /// Whether another service reads it.
    pub(super) const fn is_foreign(&self) -> bool {
        self.inbox.is_some()
    }

    /// Adds a feed to the mailbox of a reader. `feed` gets the signal that wakes the reader.
    ///
    /// Also returns that signal if the reader is not running. Then the caller must start it.
    pub(super) fn add_feed(
        &self,
        name: &ReaderKey,
        feed: impl FnOnce(Arc<Notify>) -> Feed,
    ) -> (Arc<Feed>, Option<Arc<Notify>>) {
        let mut readers = lock(&self.readers);
        let is_new = !readers.contains_key(name);
        let mailbox = readers.entry(name.clone()).or_insert_with(|| Mailbox {
            feeds: Vec::new(),
            wake: Arc::default(),
        });
        let feed = Arc::new(feed(Arc::clone(&mailbox.wake)));
        let wake = Arc::clone(&mailbox.wake);
        mailbox.feeds.push(Arc::clone(&feed));
        drop(readers);
        wake.notify_one();
        (feed, is_new.then_some(wake))
    }

    pub(super) fn take_feeds(&self, name: &ReaderKey) -> Vec<Arc<Feed>> {
        let mut readers = lock(&self.readers);
        let mailbox = readers.get_mut(name);
        mailbox
            .map(|one| std::mem::take(&mut one.feeds))
            .unwrap_or_default()
    }

    /// Removes a reader, unless a feed waits for it. Returns whether it was removed.
    pub(super) fn retire(&self, name: &ReaderKey) -> bool {
        let mut readers = lock(&self.readers);
        let is_idle = readers.get(name).is_none_or(|one| one.feeds.is_empty());
        if is_idle {
            readers.remove(name);
        }
        is_idle
    }

    /// Checks the tables, the privileges and the settings, and adds a group.
    pub(super) async fn register(&self, group: &str) -> Result<(), Error> {
        self.add(&ReaderName::new(group, "")).await?;
        self.inspect(Anchor::default()).await.map(drop)
    }

    /// Adds a reader, unless it is known.
    pub(crate) async fn add(&self, name: &ReaderName) -> Result<(), Error> {
        retry(|| self.take_over(name, None, &[])).await.map(drop)
    }

    /// Fences off the former readers of these partitions. A partition whose history has ended is left out.
    pub(super) async fn take_over(
        &self,
        name: &ReaderName,
        wanted: Option<&Wanted>,
        partitions: &[i16],
    ) -> Result<Takeover, Error> {
        let inbox = wanted.and_then(|one| Some(one.inbox.as_ref()?.id));
        let store = &*self.service.store;
        let failed = Error::database(SUBSCRIBING);
        let takeover = async {
            if !self.service.database.has_schemas && store.names.schema().is_some() {
                return Err(Error::NoSchemas);
            }
            store.check_other_service().await?;
            let earlier = match self.inbox.as_ref().filter(|_| name.consumer.is_empty()) {
                Some(inbox) => EarlierEvents::find(inbox, &self.service, &name.group).await?,
                None => None,
            };
            let mut transaction = self.service.begin_with_lock_timeout().await?;
            let connection = transaction.connection();
            let server = store.server_state(connection).await.map_err(failed)?;
            if server.is_read_only {
                return Err(Error::ReadOnly);
            }
            self.service.start_subscriptions(connection).await?;
            store.add_reader(connection, name).await.map_err(failed)?;
            let rows = store.lock_partitions(connection, name, partitions).await;
            let mut rows = rows.map_err(failed)?;
            rows.retain(|row| !row.has_joined);
            let mut valid = Anchor::default();
            for row in &mut rows {
                self.begin_epoch(name, inbox, row)?;
                let is_apart = inbox.is_some() && row.ahead.is_apart();
                if is_apart
                    && (row.ahead.anchor() == valid
                        || self.has_anchor(connection, row.ahead.anchor()).await?)
                {
                    (valid, row.ahead.epoch) = (row.ahead.anchor(), row.epoch);
                } else {
                    row.ahead = Ahead::together(row.epoch, row.position);
                }
            }
            let stored = store.take_over_subscription(connection, name, inbox, ACTIVE_FOR, &rows);
            stored.await.map_err(failed)?;
            transaction.commit().await?;
            Ok(Takeover {
                partitions: rows,
                server: server.started_at,
                earlier,
            })
        };
        self.in_time(takeover).await
    }

    /// Whether the outbox still has the events that consumers have passed. The other checks cover only the group's position.
    async fn has_anchor(
        &self,
        connection: &mut dyn Session,
        anchor: Anchor,
    ) -> Result<bool, Error> {
        let state = self.service.store.log_state(connection, Some(anchor)).await;
        Ok(state.map_err(Error::database(SUBSCRIBING))?.has_anchor)
    }

    /// Gives a locked partition its next epoch, and the position at which it continues.
    fn begin_epoch(
        &self,
        name: &ReaderName,
        inbox: Option<i64>,
        row: &mut PartitionRow,
    ) -> Result<(), Error> {
        let is_other_inbox = inbox
            .zip(row.inbox)
            .is_some_and(|(own, stored)| own != stored);
        let group = &name.group;
        match (row.is_forgotten, name.consumer.is_empty()) {
            (false, _) if is_other_inbox => {
                return Err(self.service.unreadable(format!(
                    "the consumer group `{group}` reads it for another database; use another `ConsumerOptions::group`, \
                     or run `outbox consumers forget {group}` for that outbox if the other database is gone"
                )));
            }
            // The inbox may have lost the keys of the events since then.
            (true, true) => {
                row.has_gap = row.position < row.relay_position && !is_other_inbox;
                row.position = row.position.max(row.relay_position);
            }
            (true, false) if is_other_inbox => (row.position, row.has_gap) = (0, false),
            _ => {}
        }
        row.epoch += 1;
        Ok(())
    }

    /// Reads the positions, and fails if a setting would make a reader skip events.
    async fn inspect(&self, anchor: Anchor) -> Result<LogCheck, Error> {
        let check = self.in_time(self.service.inspect_log(anchor)).await?;
        match check.settings.iter().find(|setting| setting.is_critical) {
            Some(setting) => Err(self.service.unreadable(setting.describe())),
            None => Ok(check),
        }
    }

    /// Like [`inspect`](Self::inspect), but also fails if ids are used again. The relay of the outbox repairs that.
    pub(super) async fn check(&self, anchor: Anchor) -> Result<LogCheck, Error> {
        let check = self.inspect(anchor).await?;
        if check.state.incident.is_some() || verdict(&check.state) != LogVerdict::Intact {
            let reason = "its ids are used again; run `outbox status` for that service, which names the repair";
            return Err(self.service.unreadable(reason));
        }
        Ok(check)
    }

    pub(super) async fn unread(&self, subscription: &Subscription) -> Result<Option<u64>, Error> {
        let Subscription {
            group,
            event_types,
            partition,
        } = subscription;
        // Timeouts of sagas ask for a partition, and don't wait for the backlogs of others.
        let front = partition.map(u16::cast_signed).and_then(|number| {
            let feed = lock(&self.fronts)
                .get(&(group.clone(), number))?
                .upgrade()?;
            Some((number, feed.position_for_timeouts(self.is_foreign())?))
        });
        let count = async {
            const COUNTING: &str = "counting unread events";
            let Some(front) = front else {
                return store_read!(
                    self.service,
                    COUNTING,
                    count_unread(group, *partition, event_types, MAX_COUNTED_EVENTS)
                );
            };
            let event_types = Vec::from_iter(event_types.iter().map(String::as_str));
            let unread = store_read!(self.service, COUNTING, unread_events(&[front].into()))?;
            let has_more = unread.cut_at().is_some();
            Ok(Some(
                unread.above(&[front], &event_types).max(has_more.into()),
            ))
        };
        let unread = self.in_time(count).await?;
        if unread > Some(0) && partition.is_some() {
            // They may be handled. Timeouts of sagas wait until the stored position shows that.
            self.service.signals.send(Signal::Positions);
        }
        Ok(unread)
    }

    /// Whether retention has left all events.
    pub(crate) async fn has_whole_history(&self) -> Result<bool, Error> {
        store_read!(self.service, SUBSCRIBING, has_whole_history())
    }

    /// Whether a consumer has caught up in all partitions.
    pub(crate) async fn has_joined(&self, name: &ReaderName) -> Result<bool, Error> {
        store_read!(self.service, SUBSCRIBING, has_joined(name))
    }

    /// Limits the time of an operation, and adds the outbox and the remedy to an error of the setup.
    async fn in_time<T>(
        &self,
        operation: impl Future<Output = Result<T, Error>>,
    ) -> Result<T, Error> {
        let result = self
            .service
            .in_time(TIMEOUT, SUBSCRIBING, Box::pin(operation))
            .await;
        result.map_err(|error| {
            let reason = match error {
                Error::NotMigrated { found: 0, .. } => {
                    "its tables are missing; check the schema and the prefix, and let that service run `Outbox::migrate`"
                        .to_owned()
                }
                Error::NotMigrated { found, needed } => {
                    format!("its tables are at migration {found}, but readers need {needed}; run `outbox migrate` for that service")
                }
                Error::NoSchemas => error.to_string(),
                _ if error.is_read_only() => Error::ReadOnly.to_string(),
                _ if error.lacks_privilege() => format!("the role lacks a privilege; run {}", self.service.store.reader_grants),
                _ => return error,
            };
            self.service.unreadable(reason)
        })
    }
}
