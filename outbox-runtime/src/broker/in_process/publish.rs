use std::collections::HashMap;
use std::time::Duration;

use async_trait::async_trait;
use futures_util::future::try_join_all;
use tokio::sync::oneshot;
use tokio::time::{Instant, sleep, timeout_at};

use super::InProcessBroker;
use super::delivery::QueuedMessage;
use super::groups::{Obstacle, Recipient, StoredGroups};
use crate::broker::error::{Reason, Waiting};
use crate::broker::{PublishError, Publisher, publish_in_lanes};
use crate::domain::{Message, MessageId};
use crate::lock::lock;

/// How long a call waits for a message that an earlier call has sent. The other messages of the call wait with it.
const WAIT_AGAIN: Duration = Duration::from_secs(1);
/// The pause before the relay asks again whether a group has subscribed.
const WAIT_FOR_START: Duration = Duration::from_millis(20);
/// A group with an inbox can be silent for the default timeout of a handler. It reports slow handlers itself.
const HANDLER_TIME: Duration = Duration::from_secs(300);
/// After this time without another call, a message belongs to another relay.
const KEEP_UNCONFIRMED: Duration = Duration::from_secs(60);

tokio::task_local! {
    /// Set while a relay calls its publisher. A relay that has the broker itself calls `publish_to`.
    pub(crate) static IN_RELAY: ();
}

/// The messages whose call has ended before their acknowledgements, by id and republish run. The next call continues
/// to wait for them, so no group gets a duplicate.
pub(super) type Unconfirmed = HashMap<(MessageId, Option<String>), Receipts>;

/// How far the groups are with one message.
#[derive(Debug)]
pub(super) struct Receipts {
    first_call: Instant,
    last_call: Instant,
    by_group: Vec<(String, Receipt)>,
}

#[derive(Debug, Default)]
enum Receipt {
    #[default]
    NotSent,
    Sent(oneshot::Receiver<()>),
    Acknowledged,
}

#[async_trait]
impl Publisher for InProcessBroker {
    /// Publishes the messages of an ordering key one after another, and the keys concurrently.
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        if IN_RELAY.try_with(|()| ()).is_ok() {
            self.inner.wrapper_warning.get_or_init(|| {
                tracing::warn!(
                    "the relay publishes to the in-process broker through another publisher, so consumer groups \
                     that have not subscribed in this process lose events; pass the broker itself to the app"
                );
            });
        }
        self.publish_to(messages, None).await
    }

    fn __in_process_destination(&self) -> Option<&Self> {
        Some(self)
    }
}

impl InProcessBroker {
    /// Like [`publish`](Publisher::publish), but also confirms no message that a `stored` group has not received.
    pub(crate) async fn publish_to(
        &self,
        messages: &[Message],
        stored: Option<&StoredGroups>,
    ) -> Vec<Result<(), PublishError>> {
        let start = Instant::now();
        lock(&self.inner.unconfirmed).retain(|_, one| start - one.last_call < KEEP_UNCONFIRMED);
        let publish = |message| self.publish_one(message, stored, start);
        publish_in_lanes(messages, self.confirm_within, publish).await
    }

    async fn publish_one(
        &self,
        message: &Message,
        stored: Option<&StoredGroups>,
        start: Instant,
    ) -> Result<(), PublishError> {
        let routed = lock(&self.inner.groups).route(message, stored);
        match routed {
            Ok(recipients) => self.confirm(message, recipients, start).await,
            Err(Obstacle::Starting) => {
                sleep(WAIT_FOR_START).await;
                Err(PublishError::transient(Waiting::Pending))
            }
            Err(Obstacle::Absent(group)) => Err(PublishError::destination_missing(
                Waiting::AbsentGroup(group),
            )),
            Err(Obstacle::NoMember(group)) => Err(PublishError::transient(Reason(format!(
                "the group `{group}` of the in-process broker currently has no member for {}",
                message.metadata.event_type
            )))),
        }
    }

    /// Sends the message to the recipients that lack it, and waits for all acknowledgements.
    async fn confirm(
        &self,
        message: &Message,
        recipients: Vec<Recipient>,
        start: Instant,
    ) -> Result<(), PublishError> {
        let metadata = &message.metadata;
        let id = (
            metadata.message_id,
            metadata.republish_run().map(str::to_owned),
        );
        let (first_call, mut earlier, limit) = match lock(&self.inner.unconfirmed).remove(&id) {
            Some(earlier) => (
                earlier.first_call,
                earlier.by_group,
                self.confirm_within.min(WAIT_AGAIN),
            ),
            None => (start, Vec::new(), self.confirm_within),
        };
        let with_receipt = |(group, _): &Recipient| {
            let found = earlier.iter_mut().find(|(name, _)| name == group);
            let receipt = found.map(|(_, receipt)| std::mem::take(receipt));
            (group.clone(), receipt.unwrap_or_default())
        };
        let mut by_group: Vec<_> = recipients.iter().map(with_receipt).collect();
        let deliveries = recipients.into_iter().zip(&mut by_group);
        let deliveries = deliveries.map(|(to, (_, receipt))| self.deliver(message, to, receipt));
        if let Ok(result) = timeout_at(start + limit, try_join_all(deliveries)).await {
            return result.map(drop);
        }
        let receipts = Receipts {
            first_call,
            last_call: Instant::now(),
            by_group,
        };
        let error = self.explain_timeout(&receipts);
        lock(&self.inner.unconfirmed).insert(id, receipts);
        Err(error)
    }

    async fn deliver(
        &self,
        message: &Message,
        (name, queue): Recipient,
        receipt: &mut Receipt,
    ) -> Result<(), PublishError> {
        if let Receipt::NotSent = receipt {
            let (queued, acknowledged) = QueuedMessage::new(message.clone());
            // If the member has left, the message is dropped, which the receipt shows.
            let _ = queue.send(queued).await;
            *receipt = Receipt::Sent(acknowledged);
        }
        // This sender must not keep a removed group alive.
        drop(queue);
        let Receipt::Sent(acknowledged) = receipt else {
            return Ok(());
        };
        let sent_by = Instant::now();
        let is_acknowledged = acknowledged.await.is_ok();
        let mut groups = lock(&self.inner.groups);
        let group = groups.by_name.get_mut(&name);
        if !is_acknowledged {
            return Err(
                match group.is_some_and(|group| group.left_at >= Some(sent_by)) {
                    true => PublishError::transient(Waiting::Pending),
                    false => PublishError::transient(Reason(
                        "a consumer group did not acknowledge the message".to_owned(),
                    )),
                },
            );
        }
        if let Some(group) = group {
            group.acknowledged_at = Some(Instant::now());
        }
        *receipt = Receipt::Acknowledged;
        Ok(())
    }

    /// A timeout is a failure only if a group acknowledges no other messages either.
    fn explain_timeout(&self, receipts: &Receipts) -> PublishError {
        let groups = lock(&self.inner.groups);
        for (name, receipt) in &receipts.by_group {
            let limit = match groups.with_inbox.contains(name) {
                true => self.confirm_within + HANDLER_TIME,
                false => self.confirm_within,
            };
            let last = groups.by_name.get(name).and_then(|one| one.acknowledged_at);
            let since = last.map_or(receipts.first_call, |last| last.max(receipts.first_call));
            if !matches!(receipt, Receipt::Acknowledged) && since.elapsed() >= limit {
                return PublishError::transient(Reason(format!(
                    "the consumer group `{name}` did not acknowledge within {limit:?}"
                )));
            }
        }
        PublishError::transient(Waiting::Pending)
    }
}
