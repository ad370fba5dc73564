//! A single call to the publisher, with the messages of many lanes.

mod spans;

use std::panic::AssertUnwindSafe;
use std::sync::Arc;

use futures_util::FutureExt;
use tokio::sync::watch;
use tokio::time::{Instant, sleep_until};
use tracing::Instrument;

use self::spans::PublishSpans;
use super::item::{Attempts, Item, Key};
use super::lanes::LaneBatch;
use super::missing_subscriptions::MissingSubscriptions;
use crate::broker::{IN_RELAY, PublishError, Publisher};
use crate::domain::Message;
use crate::error::error_text::{self, Reason};
use crate::fault::{self, Point};
use crate::store::stored_texts::INVALID_ROW;
use crate::telemetry::metrics::{BATCHES, Metrics, PUBLISH_DELAY};

/// The result of a call for the messages of one lane.
#[derive(Debug)]
pub(in crate::relay) struct PublishResult {
    pub(in crate::relay) key: Key,
    /// The ids and epochs of the accepted messages, which are the first ones.
    pub(in crate::relay) accepted: Vec<(i64, i64)>,
    /// The others, in order.
    pub(in crate::relay) rest: Vec<Item>,
    /// Why the first message of `rest` was not accepted.
    pub(in crate::relay) error: Option<PublishError>,
}

/// Waits until a call to the publisher must end: at its `timeout`, or when the lease expires, because another relay may
/// then publish later events. Each renewal extends the lease.
pub(super) async fn time_limit(timeout: Instant, mut lease: watch::Receiver<Instant>) {
    loop {
        let until = timeout.min(*lease.borrow_and_update());
        tokio::select! {
            biased;
            () = sleep_until(until) => return,
            renewed = lease.changed() => {
                // A renewal after the lease has expired is too late.
                if renewed.is_err() || Instant::now() >= until {
                    return;
                }
            }
        }
    }
}

/// Publishes messages until `limit` resolves.
///
/// Only messages that the publisher confirmed count as accepted, and only those before the first failure of their lane. A
/// timeout, a panic, missing results and an invalid message are failures. A missing subscription is not: no consumer
/// group misses the message.
pub(in crate::relay) async fn publish(
    publisher: Arc<dyn Publisher>,
    batch: Vec<LaneBatch<Key, Item>>,
    limit: impl Future<Output = ()>,
    metrics: Metrics,
    missing_subscriptions: MissingSubscriptions,
) -> Vec<PublishResult> {
    let count = batch.iter().map(|lane| lane.items.len()).sum();
    let mut messages = Vec::with_capacity(count);
    let mut sent = Vec::with_capacity(count);
    let mut keys = Vec::with_capacity(batch.len());
    for LaneBatch { key, items } in batch {
        let first = sent.len();
        let mut kept = Vec::new();
        for item in items {
            match item.content {
                Ok(message) if kept.is_empty() => {
                    sent.push((item.id, item.epoch, item.attempts));
                    messages.push(*message);
                }
                content => kept.push(Item { content, ..item }),
            }
        }
        let count = sent.len() - first;
        keys.push(Sent { key, count, kept });
    }
    let results = match messages.is_empty() {
        true => Vec::new(),
        false => {
            let attempts = sent
                .iter()
                .map(|&(_, _, earlier)| earlier.failed.saturating_add(1));
            let spans = PublishSpans::open(&messages, attempts);
            let call = call_publisher(&*publisher, &messages, limit);
            let results = call.instrument(spans.around(&messages)).await;
            spans.close(&results);
            missing_subscriptions.update(&messages, &results);
            metrics.add(&BATCHES, &[], 1);
            results
        }
    };
    results_by_lane(keys, sent, messages, results, &metrics)
}

/// The messages of one lane in a call.
struct Sent {
    key: Key,
    /// The number of messages that go to the publisher.
    count: usize,
    /// An invalid message and the messages behind it.
    kept: Vec<Item>,
}

async fn call_publisher(
    publisher: &dyn Publisher,
    messages: &[Message],
    limit: impl Future<Output = ()>,
) -> Vec<Result<(), PublishError>> {
    let call = AssertUnwindSafe(publish_with_faults(publisher, messages)).catch_unwind();
    let outcome = tokio::select! {
        biased;
        outcome = call => Some(outcome),
        () = limit => None,
    };
    let failure = match outcome {
        Some(Ok(results)) if results.len() == messages.len() => return results,
        Some(Ok(mut results)) => {
            let text = format!(
                "the publisher returned {} results for {} messages",
                results.len(),
                messages.len()
            );
            results.truncate(messages.len());
            results.resize_with(messages.len(), || {
                Err(PublishError::transient(Reason(text.clone())))
            });
            return results;
        }
        Some(Err(panic)) => {
            // Each message of the call gets this error, whichever it quotes.
            let payloads = Vec::from_iter(messages.iter().map(|message| &*message.payload));
            let message = error_text::cause(error_text::of_panic(&*panic), &[], &payloads);
            format!("the publisher panicked: {message}")
        }
        None => "the publisher timed out".to_owned(),
    };
    messages
        .iter()
        .map(|_| Err(PublishError::transient(Reason(failure.clone()))))
        .collect()
}

async fn publish_with_faults(
    publisher: &dyn Publisher,
    messages: &[Message],
) -> Vec<Result<(), PublishError>> {
    let all = |fault: &std::io::Error| {
        let failed = |_| Err(PublishError::transient(fault.to_string()));
        messages.iter().map(failed).collect()
    };
    if let Err(fault) = fault::at(Point::BeforePublish).await {
        return all(&fault);
    }
    let results = IN_RELAY.scope((), publisher.publish(messages)).await;
    match fault::at(Point::AfterPublish).await {
        Ok(()) => results,
        Err(fault) => all(&fault),
    }
}

/// `sent` has the id, the epoch and the earlier attempts of each message.
fn results_by_lane(
    keys: Vec<Sent>,
    sent: Vec<(i64, i64, Attempts)>,
    messages: Vec<Message>,
    results: Vec<Result<(), PublishError>>,
    metrics: &Metrics,
) -> Vec<PublishResult> {
    let delay = metrics.series(&PUBLISH_DELAY, &[]);
    let mut answered = sent.into_iter().zip(messages.into_iter().zip(results));
    keys.into_iter()
        .map(|Sent { key, count, kept }| {
            let mut published = PublishResult {
                key,
                accepted: Vec::with_capacity(count),
                rest: Vec::new(),
                error: None,
            };
            for ((id, epoch, attempts), (message, result)) in answered.by_ref().take(count) {
                match result {
                    Ok(()) | Err(PublishError::NoSubscription) if published.rest.is_empty() => {
                        // A republished event has the time of the original.
                        if message.metadata.republished_for().is_none() {
                            delay.record_since(message.metadata.occurred_at);
                        }
                        published.accepted.push((id, epoch));
                    }
                    result => {
                        published.error = published.error.take().or(result.err());
                        published.rest.push(Item {
                            id,
                            epoch,
                            content: Ok(Box::new(message)),
                            attempts,
                        });
                    }
                }
            }
            if published.rest.is_empty()
                && let Some(Err(unreadable)) = kept.first().map(|item| &item.content)
            {
                let text = match unreadable.too_large {
                    Some(_) => unreadable.reason.to_string(),
                    None => format!("{}: {}", INVALID_ROW, unreadable.reason),
                };
                published.error = Some(PublishError::permanent(Reason(text)));
            }
            published.error.take_if(|error| error.is_pending());
            published.rest.extend(kept);
            published
        })
        .collect()
}

#[cfg(test)]
mod tests;
