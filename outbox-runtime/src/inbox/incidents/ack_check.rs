//! Finds messages that the consumer group has acknowledged, but that have left no row in this database.
//!
//! A message is acknowledged after its commit. So such a message proves a loss, however the instances have stopped and
//! whichever are running: the database was restored, or another database has read the group.
//!
//! Only messages after the stored marks (`replay_tracker.rs`) and after the last check are read from the broker.
//!
//! The check reads a sample, on Redis and Kafka from the newest 1,024 messages of a partition. It misses messages that
//! the broker has removed, those whose keys retention may have removed, and those of handlers that the backup or the
//! program lacks. If the broker fails, the consumer logs a warning and continues. On SQLite and after the restore of a
//! snapshot, a lost commit that has only parked a message can go unreported.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use tokio::sync::Notify;
use tokio::time::{Instant, timeout};
use tracing::warn;
use uuid::Uuid;

use super::replay_tracker::stored_offsets;
use crate::broker::group::{Acknowledged, GroupInspector, Search};
use crate::broker::{BrokerError, Subscription};
use crate::coordination::incidents::IncidentKind;
use crate::error::error_text;
use crate::inbox::context::Context;
use crate::service::store_read;
use crate::store::marks::IncidentMark;
use crate::store::{Error, RecentCommit};

/// How much older than its message a key can be, by the clocks of the database and the broker.
const KEY_MARGIN: time::Duration = time::Duration::minutes(10);

const CHECKING: &str = "checking acknowledged messages";

/// Why acknowledged messages could not be checked.
#[derive(Debug, thiserror::Error)]
pub(crate) enum AckCheckError {
    #[error(transparent)]
    Broker(#[from] BrokerError),
    #[error(transparent)]
    Database(#[from] Error),
}

/// The group at the last check of a subscription.
#[derive(Default, PartialEq, Eq, Serialize, Deserialize)]
struct Baseline {
    /// The first unchecked offset of each stream.
    offsets: BTreeMap<String, u64>,
    /// The consumers and event types that all instances knew. The messages of other handlers may have been skipped.
    handlers: BTreeSet<(String, String)>,
}

/// What the database knows about the acknowledged messages of a stream.
#[derive(PartialEq, Eq)]
enum AckVerdict {
    AllKnown,
    Uncertain,
    Lost,
}

/// Compares the acknowledgements at the broker with the inbox.
pub(crate) struct AckCheck {
    context: Arc<Context>,
    /// Notified when the check has opened the incident.
    pub(super) opened: Notify,
}

impl AckCheck {
    pub(crate) fn new(context: &Arc<Context>) -> Self {
        Self {
            context: Arc::clone(context),
            opened: Notify::new(),
        }
    }

    /// Opens the incident if a message is lost. It must run before the subscription's first message moves a mark.
    pub(crate) async fn run(
        &self,
        broker: &dyn GroupInspector,
        subscription: &Subscription,
    ) -> Result<(), AckCheckError> {
        let service = &self.context.service;
        let (baseline, streams) = self.search(broker, subscription, false).await?;
        let mut next = Baseline {
            offsets: BTreeMap::new(),
            handlers: self.handlers_after(&baseline),
        };
        let has_new_handlers = !next.handlers.is_subset(&baseline.handlers);
        for found in streams {
            let verdict = self.judge(&found, Some(&baseline));
            let is_lost = service.unless_lost(CHECKING, verdict).await? == AckVerdict::Lost;
            if is_lost {
                service.unless_lost(CHECKING, self.report(&found)).await?;
            }
            let before = baseline.offsets.get(&found.stream).copied();
            // Acknowledged messages can follow an unacknowledged one. Those without a row must not be checked again.
            let may_lack_rows =
                is_lost || has_new_handlers && (before.is_some() || found.position > 0);
            let offset = match may_lack_rows {
                true => found.end,
                false => found.position.max(before.unwrap_or(0)).min(found.end),
            };
            next.offsets.insert(found.stream, offset);
        }
        if let Some(next) = serde_json::to_string(&next)
            .ok()
            .filter(|_| next != baseline)
        {
            let mark = IncidentMark::Checked(subscription.partition);
            service
                .unless_lost(CHECKING, service.store_mark(mark, &next))
                .await?;
        }
        Ok(())
    }

    /// Whether it is certain that the database knows all acknowledged messages of the group.
    pub(super) async fn knows_all(
        &self,
        broker: &dyn GroupInspector,
        partitions: Vec<Option<u16>>,
    ) -> bool {
        let context = &self.context;
        let mut subscription =
            Subscription::new(&context.handlers.group, context.consumers().event_types());
        let known = async {
            for partition in partitions {
                subscription.partition = partition;
                for found in self.search(broker, &subscription, true).await?.1 {
                    if self.judge(&found, None).await? != AckVerdict::AllKnown {
                        return Ok(false);
                    }
                }
            }
            Ok(true)
        };
        known.await.unwrap_or_else(|error: AckCheckError| {
            warn!(reason = error_text::of_error(&error), "{CHECKING} failed");
            false
        })
    }

    async fn search(
        &self,
        broker: &dyn GroupInspector,
        subscription: &Subscription,
        is_exhaustive: bool,
    ) -> Result<(Baseline, Vec<Acknowledged>), AckCheckError> {
        let service = &self.context.service;
        let marks = async { store_read!(service, CHECKING, read_marks()) };
        let marks = service.unless_lost(CHECKING, marks).await?;
        let baseline = marks.get(IncidentMark::Checked(subscription.partition));
        let baseline = baseline.and_then(|json| serde_json::from_str(json).ok());
        let baseline: Baseline = baseline.unwrap_or_default();
        let mut from = baseline.offsets.clone();
        for (stream, last) in stored_offsets(&marks, subscription.partition) {
            if is_exhaustive || from.contains_key(stream) {
                let first = from.entry(stream.to_owned()).or_default();
                *first = last.saturating_add(1).max(*first);
            }
        }
        let search = Search {
            from,
            is_exhaustive,
        };
        let limit = self.context.options.broker_timeout;
        let found = timeout(limit, broker.acknowledged(subscription, &search)).await;
        let found = found.unwrap_or_else(|_| Err(format!("no response within {limit:?}").into()));
        Ok((
            baseline,
            found.map_err(|error| BrokerError::new(CHECKING, error))?,
        ))
    }

    /// Looks for the rows of this program's handlers: those of the baseline, or all. Only they have known keys, and a
    /// duplicate leaves no row with its own id.
    async fn judge(
        &self,
        found: &Acknowledged,
        baseline: Option<&Baseline>,
    ) -> Result<AckVerdict, Error> {
        let context = &self.context;
        let mut is_certain = found.is_complete;
        let mut commits = Vec::new();
        for (message, published_at) in &found.messages {
            let metadata = &message.metadata;
            let before = commits.len();
            for handler in context.handlers.accepting(metadata) {
                let consumer = handler.registration.consumer;
                let name = (consumer.to_owned(), metadata.event_type.clone());
                if baseline.is_none_or(|it| it.handlers.contains(&name))
                    && let Ok(key) = handler.key(message)
                {
                    let commit = RecentCommit {
                        consumer,
                        message_id: metadata.message_id.as_uuid(),
                        parked_key: Some(key),
                        at: Instant::now(),
                    };
                    commits.push((commit, published_at.saturating_sub(KEY_MARGIN)));
                }
            }
            is_certain &=
                commits.len() > before && context.consumers_elsewhere(metadata).is_empty();
        }
        if !commits.is_empty() {
            let mut connection = context.service.connection().await?;
            let store = context.store();
            // Retention can remove keys during the query, so it is repeated without those that may be gone.
            loop {
                let asked = Vec::from_iter(commits.iter().map(|(commit, _)| commit.clone()));
                let missing = store.missing_commits(&mut *connection, &asked).await;
                let (missing, _) = missing.map_err(Error::database(CHECKING))?;
                let traces = store.traces(&mut *connection, "", Uuid::nil()).await;
                let (removed_until, _) = traces.map_err(Error::database(CHECKING))?;
                commits.retain(|(_, oldest)| Some(*oldest) > removed_until);
                is_certain &= commits.len() == asked.len();
                if missing == 0 {
                    break;
                }
                if commits.len() == asked.len() {
                    return Ok(AckVerdict::Lost);
                }
            }
        }
        Ok(if is_certain {
            AckVerdict::AllKnown
        } else {
            AckVerdict::Uncertain
        })
    }

    /// A consumer starts only after all instances know its handlers. The handlers of other programs stay until they end.
    fn handlers_after(&self, baseline: &Baseline) -> BTreeSet<(String, String)> {
        let known = self.context.consumers();
        let own = self.context.handlers.keys();
        let mut all = baseline.handlers.clone();
        all.retain(|(consumer, event_type)| known.of(event_type).any(|name| name == consumer));
        all.extend(own.into_iter().map(|key| (key.consumer, key.event_type)));
        all
    }

    async fn report(&self, found: &Acknowledged) -> Result<(), Error> {
        let service = &self.context.service;
        let kind = IncidentKind::LostCommits;
        let detail = format!(
            "acknowledged messages in {} have no effect: the database has lost commits of handlers, or another \
             database has taken them from the consumer group",
            found.stream
        );
        service.open_incident(kind, &detail).await?;
        service.report_incident(&self.context.health, kind, Some(&detail));
        self.opened.notify_one();
        Ok(())
    }
}
