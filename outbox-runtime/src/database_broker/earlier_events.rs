//! The events that an outbox already had when an existing inbox began to read it.
//!
//! The group reads all of them, because a move from another broker relies on that. But a handler that was added to the
//! inbox later skips those from before its first start. Only these ids are compared by time, so a clock that is wrong
//! can't make it skip a later event.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use time::OffsetDateTime;
use tracing::info;

use crate::broker::audience::Audience;
use crate::domain::Metadata;
use crate::service::Service;
use crate::store::{ConsumerList, Error};

const READING: &str = "finding where new consumers start";

#[derive(Debug)]
pub(super) struct EarlierEvents {
    last_id: i64,
    /// By event type, the consumers that skip events, and their first start with that type.
    starts: BTreeMap<String, BTreeMap<String, OffsetDateTime>>,
}

impl EarlierEvents {
    /// Must be called before the group is added to the outbox.
    pub(super) async fn find(
        inbox: &Service,
        outbox: &Service,
        group: &str,
    ) -> Result<Option<Arc<Self>>, Error> {
        let failed = Error::database(READING);
        let mut connection = outbox.connection().await?;
        let readers = outbox.store.readers_of_group(&mut *connection, group).await;
        let new_at = match readers.map_err(failed)?.is_empty() {
            true => outbox.store.last_event_id(&mut *connection).await,
            false => Ok(0),
        };
        drop(connection);
        let (new_at, name) = (new_at.map_err(failed)?, outbox.name());
        let found = async {
            if new_at > 0 {
                record(inbox, name, new_at).await?;
            }
            Self::read(inbox, name, group).await
        };
        match found.await {
            // An outbox that the group already reads must not need a further grant.
            Err(error) if error.lacks_privilege() && new_at == 0 => Ok(None),
            Err(error) if error.lacks_privilege() => Err(outbox.unreadable(
                "the role lacks a privilege on its own table `inbox_source`; `outbox check` prints the grants",
            )),
            found => Ok(found?.map(Arc::new)),
        }
    }

    async fn read(inbox: &Service, name: &str, group: &str) -> Result<Option<Self>, Error> {
        let (mut connection, store) = (inbox.connection().await?, &*inbox.store);
        let read = async {
            let Some(last_id) = store.source_added_at(&mut *connection, name).await? else {
                return Ok(None);
            };
            // A history begins before its handlers are in the list, so this order misses none.
            let list = store.consumer_list(&mut *connection).await?;
            let histories = store.readers_of_group(&mut *connection, group).await?;
            Ok(Some(Self::new(last_id, &list, &histories)))
        };
        read.await.map_err(Error::database(READING))
    }

    /// The first handlers of a service get all events, and so do consumers with `start`.
    fn new(last_id: i64, list: &ConsumerList, histories: &[String]) -> Self {
        let mut starts = BTreeMap::<_, BTreeMap<_, _>>::new();
        for ((consumer, event_type), start) in list.added_later() {
            if !histories.iter().any(|one| one == consumer) {
                let consumers = starts.entry(event_type.to_owned()).or_default();
                consumers.insert(consumer.to_owned(), start);
            }
        }
        Self { last_id, starts }
    }

    /// The consumers of the group that get an event, if they can be fewer than `all`.
    pub(super) fn audience(&self, id: i64, event: &Metadata, all: &Audience) -> Option<Audience> {
        let skipping = BTreeSet::from_iter(self.skipped_by(id, event).cloned());
        (!skipping.is_empty()).then(|| Audience {
            members: all.members.clone(),
            skipping,
        })
    }

    /// The consumers that have started after an event.
    fn skipped_by(&self, id: i64, event: &Metadata) -> impl Iterator<Item = &String> {
        let is_earlier = id <= self.last_id && event.republished_for().is_none();
        let starts = self.starts.get(&event.event_type).filter(|_| is_earlier);
        let later = starts
            .into_iter()
            .flatten()
            .filter(|(_, start)| event.occurred_at < **start);
        later.map(|(consumer, _)| consumer)
    }
}

/// Stores the highest id of an outbox, unless the inbox is new.
async fn record(inbox: &Service, name: &str, last_id: i64) -> Result<(), Error> {
    let (store, failed) = (&*inbox.store, Error::database(READING));
    let mut writing = inbox.write_connection().await?;
    let connection = writing.connection();
    let list = store.consumer_list(connection).await.map_err(failed)?;
    if list.group.is_none() {
        return writing.finish().await;
    }
    let added = store.add_source(connection, name, last_id).await;
    added.map_err(failed)?;
    info!(
        outbox = name,
        "new handlers without `start` skip the earlier events of this outbox"
    );
    writing.finish().await
}
