//! A new consumer with `start` reads the history of the outboxes before it joins its group.
//!
//! Its first registration adds a reader to each outbox, and marks it in the list of consumers before it has handlers there.
//! So no instance gives it a new event too early. The broker ends its history partition by partition
//! (`database_broker/partition.rs`). When all have ended, the mark is removed, and it is a consumer like any other.

use tracing::info;

use crate::broker::DatabaseBroker;
use crate::broker::audience::Histories;
use crate::handler::Start;
use crate::inbox::handlers::Handlers;
use crate::service::{Service, store_read, store_write};
use crate::store::{ConsumerList, Error, ReaderName, Signal};

const MARKING: &str = "marking a consumer that reads the history";

/// Begins the histories of the new consumers. `handlers` have their stored names.
pub(super) async fn begin(
    service: &Service,
    broker: Option<&DatabaseBroker>,
    handlers: &Handlers,
    list: &ConsumerList,
) -> Result<(), Error> {
    let mut new = Vec::new();
    for (consumer, start) in handlers.starts() {
        let refuse = |reason: String| Error::NoHistory {
            consumer: handlers.names.shown(consumer).to_owned(),
            reason,
        };
        let is_new = !list.knows(consumer);
        let Some(broker) = broker else {
            let is_behind = list.histories.iter().any(|one| one == consumer);
            if is_behind || is_new && has_past(service, list).await? {
                let reason = "only `DatabaseBroker` delivers it; use that broker until the consumer has caught up";
                return Err(refuse(reason.to_owned()));
            }
            continue;
        };
        for source in broker.sources().iter().filter(|_| is_new) {
            if start == Start::Beginning && !source.has_whole_history().await? {
                return Err(refuse(format!(
                    "retention has removed events from the outbox of `{}`; write `start = oldest` to begin with those \
                     that are left",
                    source.service.name()
                )));
            }
        }
        new.extend(is_new.then_some((consumer, broker)));
    }
    for (consumer, broker) in new {
        for source in broker.sources() {
            source
                .add(&ReaderName::new(&handlers.group, consumer))
                .await?;
        }
        store_write!(service, MARKING, begin_history(consumer))?;
        info!(consumer, "the consumer reads the history");
    }
    Ok(())
}

/// Whether the service has had consumers, or has published events.
async fn has_past(service: &Service, list: &ConsumerList) -> Result<bool, Error> {
    let shards = store_read!(service, MARKING, list_shards())?;
    Ok(list.group.is_some() || shards.iter().any(|&(_, position, _)| position > 0))
}

/// Removes the marks of the consumers that have caught up in all outboxes.
pub(super) async fn finish(
    service: &Service,
    broker: &DatabaseBroker,
    group: &str,
    histories: &Histories,
) -> Result<(), Error> {
    'consumers: for consumer in histories.keys() {
        for source in broker.sources() {
            if !source.has_joined(&ReaderName::new(group, consumer)).await? {
                continue 'consumers;
            }
        }
        let mut transaction = service.begin_with_lock_timeout().await?;
        let had_mark = service
            .store
            .end_history(transaction.connection(), consumer)
            .await;
        if had_mark.map_err(Error::database(MARKING))? {
            transaction.commit().await?;
            info!(
                consumer,
                "the consumer has handled or parked the whole history"
            );
            service.signal(Signal::Consumers);
        }
    }
    Ok(())
}
