//! One task queries the inbox for all waiting requests of an outbox.

use std::collections::{BTreeMap, BTreeSet};
use std::mem;
use std::time::Duration;

use tokio::sync::oneshot;
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep};

use crate::error::error_text;
use crate::handler::HandlerRegistration;
use crate::inbox::handlers::resolve_names;
use crate::lock::lock;
use crate::service::{Service, Waiter, store_read};
use crate::store::{AwaitedMessage, Error, WaitOutcome};

const WAITING: &str = "checking whether events are handled";
const MIN_PAUSE: Duration = Duration::from_millis(20);
const MAX_PAUSE: Duration = Duration::from_millis(250);
/// Time limit of a query, so that one dead connection does not block later requests.
const TIMEOUT: Duration = Duration::from_secs(5);
const WARNING_INTERVAL: Duration = Duration::from_secs(60);

/// Dropping the result ends the wait.
pub(super) fn add_waiter(
    service: &Service,
    consumer: &str,
    messages: Vec<AwaitedMessage>,
) -> oneshot::Receiver<WaitOutcome> {
    let (answer, receiver) = oneshot::channel();
    let mut waiters = lock(&service.waiters);
    waiters.new.push(Waiter {
        consumer: consumer.to_owned(),
        messages,
        answer,
    });
    // A task also ends with its runtime, which an outbox can outlive.
    if waiters.task.as_ref().is_none_or(JoinHandle::is_finished) {
        waiters.task = Some(tokio::spawn(run(service.clone())));
    }
    receiver
}

async fn run(service: Service) {
    let mut waiting = Vec::new();
    while refresh(&service, &mut waiting) {
        let start = Instant::now();
        let pause = match service
            .in_time(TIMEOUT, WAITING, poll(&service, &mut waiting))
            .await
        {
            // A slow database gets fewer queries.
            Ok(()) => start.elapsed().clamp(MIN_PAUSE, MAX_PAUSE),
            Err(error) => {
                warn(&service, &error_text::of_error(&error));
                MAX_PAUSE
            }
        };
        sleep(pause).await;
    }
}

/// Adds new waiters and removes cancelled ones. Returns `false` if none is left; the next one starts a new task.
fn refresh(service: &Service, waiting: &mut Vec<Waiter>) -> bool {
    let mut waiters = lock(&service.waiters);
    waiting.append(&mut waiters.new);
    waiting.retain(|one| !one.answer.is_closed());
    if waiting.is_empty() {
        waiters.task = None;
    }
    !waiting.is_empty()
}

/// Answers and removes the waiters whose events are handled or have failed.
async fn poll(service: &Service, waiting: &mut Vec<Waiter>) -> Result<(), Error> {
    let names = stored_names(service, waiting).await?;
    let mut messages = Vec::new();
    for waiter in waiting.iter() {
        if let Some(stored) = names.get(&waiter.consumer) {
            messages.extend(waiter.messages.iter().map(|one| (stored.as_str(), one)));
        }
    }
    if messages.is_empty() {
        return Ok(());
    }
    let mut outcomes = store_read!(service, WAITING, outcomes(&messages))?.into_iter();
    for mut waiter in mem::take(waiting) {
        let mut has_failed = false;
        if names.contains_key(&waiter.consumer) {
            waiter.messages.retain(|_| {
                let outcome = outcomes.next();
                has_failed |= outcome == Some(WaitOutcome::Failed);
                outcome != Some(WaitOutcome::Handled)
            });
        }
        if has_failed {
            let _ = waiter.answer.send(WaitOutcome::Failed);
        } else if waiter.messages.is_empty() {
            let _ = waiter.answer.send(WaitOutcome::Handled);
        } else {
            waiting.push(waiter);
        }
    }
    Ok(())
}

/// The stored name of each registered consumer of the waiters. Only an unknown one needs a statement.
async fn stored_names(
    service: &Service,
    waiting: &[Waiter],
) -> Result<BTreeMap<String, String>, Error> {
    let mut known = lock(&service.waiters).stored_names.clone();
    let mut unknown = BTreeSet::from_iter(waiting.iter().map(|one| one.consumer.as_str()));
    unknown.retain(|&consumer| !known.contains_key(consumer));
    if unknown.is_empty() {
        return Ok(known);
    }
    let list = store_read!(service, WAITING, consumer_list())?;
    for consumer in unknown {
        let handlers = HandlerRegistration::all().filter(|one| one.consumer == consumer);
        match resolve_names(handlers, &list) {
            Ok(names) if list.knows(names.stored(consumer)) => {
                known.insert(consumer.to_owned(), names.stored(consumer).to_owned());
            }
            Ok(_) => {
                let reason = format!(
                    "the consumer {consumer:?} has never run in this service; start its worker, or wait for a consumer \
                     of this service"
                );
                warn(service, &reason);
            }
            Err(error) => warn(service, &error_text::of_error(&error)),
        }
    }
    lock(&service.waiters).stored_names.clone_from(&known);
    Ok(known)
}

fn warn(service: &Service, reason: &str) {
    let mut waiters = lock(&service.waiters);
    if waiters
        .warned_at
        .is_none_or(|at| at.elapsed() >= WARNING_INTERVAL)
    {
        waiters.warned_at = Some(Instant::now());
        drop(waiters);
        tracing::warn!(
            service = service.name(),
            reason,
            "can't check whether events are handled; waits may time out"
        );
    }
}
