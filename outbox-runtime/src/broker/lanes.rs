use std::collections::HashMap;
use std::iter::repeat_with;
use std::time::Duration;

use futures_util::future::join_all;
use tokio::time::Instant;

use super::error::PublishError;
use crate::cooperative::Cooperative;
use crate::domain::Message;

/// Publishes the messages of an ordering key one after another, and the keys concurrently.
///
/// Most adapters use it for [`Publisher::publish`](super::Publisher::publish). After a failure, the
/// later messages of the key are [withheld](PublishError::Withheld), so none overtakes the failed
/// one. After `start_within`, no further message is sent, so that the call ends before the relay's
/// publish timeout. The relay publishes the remaining ones immediately in another call. The first
/// message of each key is always sent.
///
/// ```
/// use std::time::Duration;
/// use outbox_runtime::broker::publish_in_lanes;
///
/// # tokio::runtime::Builder::new_current_thread().build().unwrap().block_on(async {
/// let results = publish_in_lanes(&[], Duration::from_secs(2), async |_message| Ok(())).await;
/// assert!(results.is_empty());
/// # });
/// ```
///
/// # Cancel safety
/// After a cancelled call, the messages in flight count as not published.
pub async fn publish_in_lanes<'a, F, Sent>(
    messages: &'a [Message],
    start_within: Duration,
    publish: F,
) -> Vec<Result<(), PublishError>>
where
    F: Fn(&'a Message) -> Sent,
    Sent: Future<Output = Result<(), PublishError>>,
{
    let mut lanes: HashMap<LaneKey<'a>, Vec<(usize, &'a Message)>> = HashMap::new();
    for (index, message) in messages.iter().enumerate() {
        let lane = lanes.entry(LaneKey::of(message, index)).or_default();
        lane.push((index, message));
    }
    let publish = &publish;
    // `None` if the time is too far away for an `Instant`.
    let deadline = Instant::now().checked_add(start_within);
    let is_late = move || deadline.is_some_and(|deadline| Instant::now() >= deadline);
    let lanes = lanes.into_values().map(|lane| async move {
        let mut results = Vec::with_capacity(lane.len());
        for (index, message) in lane {
            if !results.is_empty() && is_late() {
                break;
            }
            let result = publish(message).await;
            let has_failed = !matches!(result, Ok(()) | Err(PublishError::NoSubscription));
            results.push((index, result));
            if has_failed {
                break;
            }
        }
        results
    });
    in_order(messages.len(), join_all(lanes.map(Cooperative::new)).await)
}

/// Sorts the results of lanes by the index of the message. A message without a result was withheld.
pub(super) fn in_order(
    messages: usize,
    lanes: Vec<Vec<(usize, Result<(), PublishError>)>>,
) -> Vec<Result<(), PublishError>> {
    let withheld = || Err(PublishError::Withheld);
    let mut results: Vec<_> = repeat_with(withheld).take(messages).collect();
    for (index, result) in lanes.into_iter().flatten() {
        if let Some(slot) = results.get_mut(index) {
            *slot = result;
        }
    }
    results
}

#[derive(PartialEq, Eq, Hash)]
pub(super) enum LaneKey<'a> {
    Aggregate(&'a str, &'a str),
    /// A message without an aggregate, by its index.
    Alone(usize),
}

impl<'a> LaneKey<'a> {
    pub(super) fn of(message: &'a Message, index: usize) -> Self {
        match &message.metadata.aggregate {
            Some(aggregate) => Self::Aggregate(&aggregate.aggregate_type, &aggregate.aggregate_id),
            None => Self::Alone(index),
        }
    }
}

#[cfg(test)]
mod tests;
