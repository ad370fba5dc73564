//! Adds the handlers of a process that does not run them to the list of consumers.
//!
//! The running workers then park the events for these handlers. An announcement does not count as an instance that has
//! the handler, so it ends after 7 days unless a worker takes it up.

use std::collections::BTreeSet;
use std::time::Duration;

use tracing::{info, warn};

use super::registration::{join, wait_for_instances};
use crate::error::error_text;
use crate::handler::HandlerRegistration;
use crate::inbox::handlers::resolve_names;
use crate::release::check_consumers;
use crate::service::{Service, store_read, store_write};
use crate::store::{Backend, ConsumerList, Error, HandlerKey, Signal};
use crate::unit_of_work::{Outbox, retry};

const ANNOUNCING: &str = "announcing the handlers to the running instances";
/// Longer than the default lease, so that the lease of a crashed worker ends before.
const TIMEOUT: Duration = Duration::from_secs(20);

/// Handlers that another process runs.
pub(crate) struct Announcement(Vec<&'static HandlerRegistration>);

impl<DB: Backend> Outbox<DB> {
    /// Makes the service's workers keep the events for the handlers of this program, before a worker has them.
    ///
    /// An [`App`](crate::App) does this itself. A process without one need not call it: old workers then skip the events
    /// for a new handler, and the new worker republishes them. Call it if these events must not arrive late, or if the
    /// handlers read the outbox of another service.
    ///
    /// `wanted` selects consumers by name. The call returns when all running workers know the handlers. It has no
    /// effect before the service's first worker has started. A handler that no worker runs ends after 7 days.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # async fn example<DB: Backend>(outbox: Outbox<DB>) -> Result<()> {
    /// outbox.announce_handlers(|_| true).await?;
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// # Errors
    /// [`Error::Database`] if the database fails, or if a worker does not answer within 20 s.
    /// [`Error::ReleaseRefused`] or [`Error::ConsumerNameInUse`] if a worker with these handlers could not start.
    ///
    /// # Cancel safety
    /// A cancelled call has announced all handlers or none, and can be repeated.
    pub async fn announce_handlers(&self, wanted: impl Fn(&str) -> bool) -> Result<(), Error> {
        self.inner.unannounced.disable();
        let handlers = Announcement::new(|one| one.entry::<DB>().is_some() && wanted(one.consumer));
        let announce = async {
            handlers
                .add_to(&self.inner, &read_list(&self.inner).await?)
                .await
        };
        self.inner.in_time(TIMEOUT, ANNOUNCING, announce).await
    }
}

impl Announcement {
    pub(crate) fn new(wanted: impl Fn(&HandlerRegistration) -> bool) -> Self {
        let all = HandlerRegistration::all();
        Self(all.filter(|&one| wanted(one)).collect())
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Announces the handlers of an app if the inbox belongs to `group`. A failure is only logged. `is_doubtful`: they
    /// can belong to other services, whose events would then be parked here.
    pub(crate) async fn make(&self, service: &Service, group: &str, is_doubtful: bool) {
        let announce = async {
            let list = read_list(service).await?;
            if !is_doubtful && list.group.as_deref() == Some(group) {
                return self.add_to(service, &list).await;
            }
            let new = self.new_keys(&list)?;
            if list.group.is_some() && !new.is_empty() {
                warn!(
                    consumers = names(&new),
                    group = list.group,
                    "these consumers may belong to another service, so no events are kept for them; choose those of \
                     this service with `select_consumers`, and use the consumer group of its workers"
                );
            }
            Ok(())
        };
        if let Err(error) = service.in_time(TIMEOUT, ANNOUNCING, announce).await {
            let reason = error_text::of_error(&error);
            warn!(
                reason,
                "can't announce the handlers; new ones can miss events until their worker has started"
            );
        }
    }

    /// Waits until the running instances know the handlers that a worker has registered. Its process may commit their
    /// events before it is ready. The consumers wait again, and report a failure.
    pub(crate) async fn wait(service: &Service, group: &str) {
        let _ = service
            .in_time(TIMEOUT, ANNOUNCING, wait_for_instances(service, group))
            .await;
    }

    async fn add_to(&self, service: &Service, list: &ConsumerList) -> Result<(), Error> {
        let Some(group) = &list.group else {
            return Ok(());
        };
        let new = self.new_keys(list)?;
        if !new.is_empty() {
            check_consumers(service, list, &new).await?;
            let register = || async {
                store_write!(service, ANNOUNCING, register_handlers(group, &new, true))
            };
            retry(register).await?;
            info!(
                consumers = names(&new),
                "announced new handlers of these consumers"
            );
            service.signal_now(Signal::Consumers).await;
        }
        // Another process may have announced them a moment ago.
        wait_for_instances(service, group).await.map(drop)
    }

    pub(super) fn new_keys(&self, list: &ConsumerList) -> Result<Vec<HandlerKey>, Error> {
        let names = resolve_names(self.0.iter().copied(), list)?;
        let mut new = Vec::new();
        // The worker begins the history of a new consumer, which then has all events.
        let starts =
            |consumer| (self.0.iter()).any(|one| one.consumer == consumer && one.start.is_some());
        let waits = |consumer| starts(consumer) && !list.knows(names.stored(consumer));
        for handler in self.0.iter().filter(|one| !waits(one.consumer)) {
            let key = HandlerKey {
                consumer: names.stored(handler.consumer).to_owned(),
                event_type: handler.event_type.to_owned(),
                versions: handler.versions,
            };
            // Events of each version are kept for a known handler.
            if !list.has(&key.consumer, &key.event_type) && !new.contains(&key) {
                new.push(key);
            }
        }
        Ok(new)
    }
}

async fn read_list(service: &Service) -> Result<ConsumerList, Error> {
    store_read!(service, ANNOUNCING, consumer_list())
}

fn names(keys: &[HandlerKey]) -> String {
    join(&BTreeSet::from_iter(
        keys.iter().map(|key| key.consumer.as_str()),
    ))
}
