//! Lets each recipient of a delivered message either handle it or park it.
//!
//! The broker has one acknowledgement for the message, but several consumers receive it. If a failure of one left it
//! unacknowledged, the later events of its aggregate would wait for all of them. So a consumer that can't handle the message
//! now parks it, and its retry is independent of the broker. `order.rs` decides which recipient comes next.

mod order;

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::oneshot;
use tokio::time::{Instant, sleep_until};

use super::lanes::{Lanes, ReceivedMessage};
use super::recipients::Recipient;
use crate::domain::Message;
use crate::error::error_text;
use crate::health::Problems;
use crate::inbox::admission::{DEFERRAL, Ticket, Work};
use crate::inbox::attempt::Attempts;
use crate::inbox::external_calls::{Delivered, Direct, ExternalCalls};
use crate::inbox::failure::Failure;
use crate::inbox::handlers::Handler;
use crate::inbox::limits::Permit;
use crate::inbox::parking::{AfterFailure, EarlierAttempts};
use crate::inbox::plan::{CallStep, Facts, Way, plan};
use crate::inbox::sharing::Checked;
use crate::store::{MessageToPark, ParkReason, ParkResult};
use crate::task::Runner;

pub(super) struct Dispatch<'a> {
    pub(super) attempts: &'a Attempts,
    pub(super) received: &'a ReceivedMessage,
    pub(super) lanes: &'a Arc<Lanes>,
    pub(super) calls: &'a Arc<ExternalCalls>,
    pub(super) tasks: &'a Runner,
}

/// A recipient that has neither handled nor parked the message.
pub(super) struct Pending {
    recipient: Recipient,
    earlier: EarlierAttempts,
    not_before: Option<Instant>,
    /// Whether it tries its external call without parking the message.
    is_direct: bool,
    /// The answer to its external call.
    answer: Option<String>,
    /// Whether a shared commit has failed to park it.
    parks_alone: bool,
}

enum Outcome {
    /// The message is handled or parked.
    Finished,
    /// The attempt must be repeated after this delay, without parking.
    RepeatAfter(Duration),
    /// The message could not be parked, for this reason.
    NotParked(String),
}

impl Pending {
    pub(super) fn all(
        recipients: impl Iterator<Item = Recipient>,
        earlier: EarlierAttempts,
    ) -> VecDeque<Self> {
        let pending = |recipient| Self {
            recipient,
            earlier,
            not_before: None,
            is_direct: false,
            answer: None,
            parks_alone: false,
        };
        recipients.map(pending).collect()
    }

    /// Empty if this program has no handler for it.
    const fn consumer(&self) -> &'static str {
        match self.recipient {
            Recipient::Own(handler) => handler.registration.consumer,
            Recipient::OfOtherProgram(_) | Recipient::Missing(_) => "",
        }
    }
}

/// What a recipient asks of `admission/`. If it still needs its call then, a direct one has been declined.
const fn work_of(way: Way) -> Work {
    match way {
        Way::Alone | Way::Batch | Way::Shared | Way::WithAnswer => Work::Ordinary,
        Way::Park(reason) | Way::ParkForCall { reason, .. } => Work::Parking(reason),
        Way::WaitForSlot | Way::DirectCall | Way::ParkedCall { .. } => {
            Work::Parking(ParkReason::NeedsCall)
        }
    }
}

impl<'a> Dispatch<'a> {
    /// Notes for each recipient that needs a call whether it tries that directly.
    fn choose_ways(&self, all: &mut VecDeque<Pending>) {
        for pending in all {
            if let Recipient::Own(handler) = pending.recipient
                && let Some(call) = handler.registration.after
            {
                match self.way(pending) {
                    Way::ParkForCall { label, .. } => self.calls.count(call, label),
                    way => pending.is_direct = way == Way::WaitForSlot,
                }
            }
        }
    }

    /// Makes the call of a recipient and runs its handler, or parks the message for it.
    async fn call(&self, mut pending: Pending) -> Option<()> {
        if let (&Recipient::Own(handler), true) = (&pending.recipient, pending.is_direct) {
            let (calls, (reply, next)) = (Arc::clone(self.calls), oneshot::channel());
            let delivered = Delivered {
                handler,
                message: self.received.message.clone(),
                audience: self.received.audience.clone(),
                withdrawn: self.received.withdrawn.clone(),
                has_follower: Box::new(self.lanes.has_follower(self.received)),
                reply,
            };
            let since = Instant::now();
            self.tasks
                .spawn(async move { calls.make_direct(delivered).await });
            let next = next.await.unwrap_or(Direct::Declined);
            self.attempts
                .context
                .load
                .add(handler.registration.consumer, since, 1);
            match next {
                Direct::Finished => return Some(()),
                Direct::Answered(answer) => pending.answer = Some(answer),
                Direct::Declined => {}
            }
        }
        Box::pin(self.run_each([pending].into(), None))
            .await
            .map(drop)
    }

    /// Lets the recipients finish one after another. Returns the permit that is left.
    async fn run_each(
        &self,
        mut pending: VecDeque<Pending>,
        mut permit: Option<Permit>,
    ) -> Option<Option<Permit>> {
        let context = &self.attempts.context;
        let admission = &self.attempts.admission;
        let metadata = &self.received.message.metadata;
        let mut failures = 0;
        let mut problem = None;
        let withdrawn = &self.received.withdrawn;
        while let Some(mut next) = self.take_next(&mut pending) {
            if let Some(at) = next.not_before.take() {
                permit = None;
                if at > Instant::now() {
                    context.stop.run_until_cancelled(sleep_until(at)).await?;
                }
            }
            let consumer = next.consumer();
            let way = self.way(&next);
            let work = work_of(way);
            let long_runs = &context.service.long_runs;
            if long_runs.has_handler(consumer, metadata.message_id) && !withdrawn.is_cancelled() {
                // A withdrawn delivery of this message is still running. Waiting for its key would take a connection.
                next.not_before = Some(Instant::now() + DEFERRAL);
                pending.push_back(next);
                continue;
            }
            let mut checked = None;
            if let (&Recipient::Own(handler), Way::Shared) = (&next.recipient, way)
                && let Some(sharing) = &self.attempts.sharing
            {
                permit = None;
                checked = context
                    .stop
                    .run_until_cancelled(sharing.check(handler, &self.received.message))
                    .await?;
            }
            let admit = admission.admit(consumer, None, work, permit.take());
            let admitted = withdrawn.run_until_cancelled(admit).await;
            let Some(admitted) = admitted.filter(|_| !withdrawn.is_cancelled()) else {
                // A connection may have been kept for it.
                context.connections.return_unused();
                break;
            };
            let mut ticket = admitted?;
            let since = Instant::now();
            let outcome = self.handle_or_park(&mut ticket, &mut next, checked).await;
            match &next.recipient {
                Recipient::OfOtherProgram(consumer) => context.load.add(consumer, since, 1),
                _ => context.load.add(consumer, since, 1),
            }
            permit = ticket.finish().await;
            if way == Way::Park(ParkReason::DeliveryLimit) {
                admission.delay.extend();
            }
            let delay = match outcome {
                Outcome::Finished => continue,
                Outcome::RepeatAfter(delay) => delay,
                Outcome::NotParked(reason) => {
                    failures += 1;
                    let event = &metadata.event_type;
                    let version = metadata.schema_version;
                    // Without the message's id, the health counts messages with the same reason.
                    let text = format!(
                        "a message of {event} v{version} can neither be handled nor parked, and is retried: {reason}"
                    );
                    let problem = problem.get_or_insert_with(|| Problems::new(&context.health));
                    problem.set(
                        &format!("message#{}", metadata.message_id),
                        Some(text.into()),
                    );
                    context.options.database_backoff(failures)
                }
            };
            next.not_before = Some(Instant::now() + delay);
            pending.push_back(next);
        }
        problem.inspect(|problem| problem.replace([]));
        Some(permit)
    }

    /// The facts of the message for one handler. It has left its batch, if it had one.
    pub(super) fn facts(
        &self,
        handler: Handler,
        earlier: EarlierAttempts,
        has_answer: bool,
    ) -> Facts {
        let facts = self
            .attempts
            .facts(handler, &self.received.message.metadata);
        let sharing = self.attempts.sharing.as_ref();
        Facts {
            has_failed: !earlier.is_empty(),
            is_near_delivery_limit: self.received.is_near_delivery_limit,
            can_join_batch: false,
            can_share: sharing.is_some_and(|all| all.choice.allows(handler, || self.lanes.len())),
            call: if has_answer {
                CallStep::Answered
            } else {
                facts.call
            },
            ..facts
        }
    }

    fn way(&self, pending: &Pending) -> Way {
        match pending.recipient {
            Recipient::Own(handler) => {
                plan(&self.facts(handler, pending.earlier, pending.answer.is_some()))
            }
            Recipient::OfOtherProgram(_) | Recipient::Missing(_) => {
                Way::Park(ParkReason::NoHandler)
            }
        }
    }

    /// Whether a recipient would have to wait for its admission.
    fn must_wait(&self, pending: &Pending) -> bool {
        let work = work_of(self.way(pending));
        self.attempts.admission.must_wait(pending.consumer(), work)
    }

    async fn handle_or_park(
        &self,
        ticket: &mut Ticket<'a>,
        pending: &mut Pending,
        checked: Option<Checked<'_>>,
    ) -> Outcome {
        let attempts = self.attempts;
        let message = &self.received.message;
        let handler = match &pending.recipient {
            Recipient::Own(handler) => *handler,
            Recipient::OfOtherProgram(consumer) => {
                let to_park = MessageToPark::for_other_program(consumer, message);
                return self.park(to_park, None, EarlierAttempts::default()).await;
            }
            Recipient::Missing(failure) => {
                let to_park = MessageToPark::failed("", None, message, failure);
                return self.park(to_park, None, EarlierAttempts::default()).await;
            }
        };
        let consumer = handler.registration.consumer;
        let park_reason = ticket.park_reason;
        // A message near the delivery limit needs a guard even to be parked, because computing its key can crash.
        if let Some(reason) = park_reason.filter(|&one| one != ParkReason::DeliveryLimit) {
            return Box::pin(self.park_untried(ticket, pending, handler, reason)).await;
        }
        let crashes = &attempts.admission.crashes;
        let guard = match (
            crashes
                .begin_delivered(consumer, message.metadata.message_id)
                .await,
            park_reason,
        ) {
            (Ok(Some(guard)), _) => guard,
            (Ok(None), Some(reason)) => {
                let without_key = MessageToPark::untried(consumer, None, message, reason);
                return self.park(without_key, None, pending.earlier).await;
            }
            (Ok(None), None) => return Outcome::RepeatAfter(DEFERRAL),
            (Err(error), _) => return Outcome::NotParked(error_text::of_error(&error)),
        };
        let mut running = match ticket.start(guard) {
            Ok(running) => running,
            Err(failure) => {
                let parking = &attempts.parking;
                let parked = parking
                    .apply_retry_policy(consumer, message, &failure, None)
                    .await;
                let to_park = MessageToPark::failed(consumer, None, message, &parked);
                return self
                    .park(to_park, Some(&failure), EarlierAttempts::default())
                    .await;
            }
        };
        if let Some(reason) = park_reason {
            let key = handler.key(message).ok();
            let to_park = MessageToPark::untried(consumer, key.as_deref(), message, reason);
            return self.park(to_park, None, pending.earlier).await;
        }
        let earlier = &mut pending.earlier;
        let mut item = self.received.item(handler, None, earlier.is_in_doubt);
        item.answer = pending.answer.as_deref();
        // A watch can have begun since its plan.
        let checked = match checked {
            Some(checked) if !running.is_watched() => checked.confirm(handler).await,
            _ => None,
        };
        let result = match checked {
            Some(checked) => attempts.run_shared(&mut running, &item, checked).await,
            None => attempts.run(&running, &[item], None).await.map(|()| true),
        };
        match result {
            Ok(true) => Outcome::Finished,
            Ok(false) => Outcome::RepeatAfter(Duration::ZERO),
            Err(failure) => Box::pin(self.after_failure(failure, handler, message, earlier)).await,
        }
    }

    /// Parks a message that was not admitted, at first in a commit that others share.
    async fn park_untried(
        &self,
        ticket: &mut Ticket<'a>,
        pending: &mut Pending,
        handler: Handler,
        reason: ParkReason,
    ) -> Outcome {
        let message = &self.received.message;
        let key = handler.key(message).ok();
        let is_usual = pending.earlier.is_empty() && !pending.parks_alone;
        if let Some(key) = key.as_ref().filter(|_| is_usual) {
            ticket.free_slot();
            pending.parks_alone = true;
            return match self
                .attempts
                .parking
                .park_together(handler, key, message, reason)
                .await
            {
                true => Outcome::Finished,
                false => Outcome::RepeatAfter(Duration::ZERO),
            };
        }
        let to_park = MessageToPark::untried(pending.consumer(), key.as_deref(), message, reason);
        self.park(to_park, None, pending.earlier).await
    }

    async fn after_failure(
        &self,
        failure: Failure,
        handler: Handler,
        message: &Message,
        earlier: &mut EarlierAttempts,
    ) -> Outcome {
        let consumer = handler.registration.consumer;
        let parking = &self.attempts.parking;
        self.attempts.context.counters.failed_attempt();
        if let AfterFailure::Repeat(delay) = earlier.after_failure(&failure) {
            self.attempts.context.counters.retried(consumer);
            return Outcome::RepeatAfter(delay);
        }
        let key = handler.key(message).ok();
        let parked = parking
            .apply_retry_policy(consumer, message, &failure, None)
            .await;
        let to_park = MessageToPark::failed(consumer, key.as_deref(), message, &parked);
        match self.park(to_park, Some(&failure), *earlier).await {
            Outcome::NotParked(reason) => Outcome::NotParked(format!("{}; {reason}", parked.cause)),
            outcome => outcome,
        }
    }

    /// Parks a message. If it turns out to be handled, `earlier` shows whether an attempt in doubt has done that.
    async fn park(
        &self,
        to_park: MessageToPark<'_>,
        failure: Option<&Failure>,
        earlier: EarlierAttempts,
    ) -> Outcome {
        let counters = &self.attempts.context.counters;
        match Box::pin(self.attempts.parking.park(to_park, failure)).await {
            Ok(ParkResult::First | ParkResult::Behind) => {}
            Ok(ParkResult::AlreadyHandled) if earlier.is_in_doubt => {
                counters.handled(to_park.consumer, "unknown")
            }
            Ok(ParkResult::AlreadyHandled | ParkResult::AlreadyParked) => {
                counters.duplicate(to_park.consumer);
            }
            Err(error) => {
                let error = error_text::of_error(&error);
                return Outcome::NotParked(format!("parking it failed: {error}"));
            }
        }
        Outcome::Finished
    }
}
