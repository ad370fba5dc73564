//! Makes the first request of a delivered message without parking it. `inbox/plan.rs` decides whether a message may do that.
//!
//! While the request runs, the message is not acknowledged, so the later events of its aggregate wait, even for other consumers.
//! A provider can hang for minutes. So the message is parked in the middle of its request as soon as another one waits behind
//! it, and after a second at the latest. The request continues, and its result is stored as for any parked message.

use std::collections::BTreeMap;
use std::pin::pin;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use futures_util::FutureExt;
use tokio::sync::{Semaphore, SemaphorePermit, oneshot};
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;
use tracing::debug;

use super::request::{ClaimedCall, PendingCall};
use super::steps::ExternalCalls;
use crate::broker::audience::Audience;
use crate::domain::Message;
use crate::error::error_text;
use crate::fault::Point;
use crate::handler::CallRegistration;
use crate::inbox::admission::{Ticket, Work};
use crate::inbox::context::Context;
use crate::inbox::handlers::Handler;
use crate::inbox::plan::{CallStep, NO_SLOT, NOT_NEW, Slot, Way, plan};
use crate::lock::lock;
use crate::service::fault_point;
use crate::store::{DueLane, Error, MessageToPark, ParkReason, ParkResult, TakenMessage};
use crate::telemetry::metrics::CALL_MESSAGES;

/// The interval in which a message checks whether it must be parked.
const CHECK_INTERVAL: Duration = Duration::from_millis(20);
/// A provider is slow if a request takes longer than this times the call's `concurrency`, which gives 20 ms by default.
/// Parking a message is then much faster than waiting for a slot.
const SLOW_FOR_EACH_SLOT: Duration = Duration::from_micros(1_250);

const PARKING: &str = "parking the message of a running external call";

/// A message that is not acknowledged.
pub(crate) struct Delivered {
    pub(crate) handler: Handler,
    pub(crate) message: Message,
    pub(crate) audience: Option<Arc<Audience>>,
    pub(crate) withdrawn: CancellationToken,
    /// Whether a later message waits in its lane.
    pub(crate) has_follower: Box<dyn Fn() -> bool + Send + Sync>,
    /// Dropping it means [`Direct::Declined`].
    pub(crate) reply: oneshot::Sender<Direct>,
}

/// What a delivered message needs next.
pub(crate) enum Direct {
    /// It is handled or parked.
    Finished,
    /// Its handler runs with this stored answer.
    Answered(String),
    /// It must be parked. Its retry continues with whatever is stored about its call.
    Declined,
}

/// A delivery that waits for its request.
pub(super) struct HeldDelivery<'a> {
    has_follower: Box<dyn Fn() -> bool + Send + Sync>,
    reply: oneshot::Sender<Direct>,
    /// Its share of the prefetch, until its request has an answer.
    pub(super) room: Option<SemaphorePermit<'a>>,
}

impl HeldDelivery<'_> {
    pub(super) fn end(self, next: Direct) {
        let _ = self.reply.send(next);
    }
}

pub(super) struct DirectLimits {
    /// By the name of the call.
    is_slow: BTreeMap<&'static str, AtomicBool>,
    /// When a delivered message last got a slot.
    admitted_at: Mutex<Instant>,
    /// Running requests leave half of the prefetch to other messages.
    room: Semaphore,
    /// How long a delivery waits for its request before it is parked. It also limits a wait for a slot that delays others.
    hold: Duration,
}

impl DirectLimits {
    pub(super) fn new(context: &Context) -> Self {
        let calls = context.handlers.calls();
        let options = &context.options;
        Self {
            is_slow: calls
                .map(|call| (call.name, AtomicBool::new(false)))
                .collect(),
            admitted_at: Mutex::new(Instant::now()),
            room: Semaphore::new((options.prefetch / 2).min(Semaphore::MAX_PERMITS)),
            hold: options.timers.call_hold,
        }
    }
}

impl ExternalCalls {
    /// Counts a delivered message with the label of its way.
    pub(crate) fn count(&self, call: &CallRegistration, way: &str) {
        let labels = [("call", call.name), ("way", way)];
        self.context
            .service
            .metrics()
            .add(&CALL_MESSAGES, &labels, 1);
    }

    /// It must have a task of its own, because it continues after its reply.
    pub(crate) async fn make_direct(&self, delivered: Delivered) -> Option<()> {
        let handler = delivered.handler;
        let call = delivered.handler.registration.after?;
        #[cfg(feature = "testing")]
        let _running = self.context.service.fault_plan.start_call();
        let waiting = self.wait_for_slot(&delivered, call);
        let admitted = delivered.withdrawn.run_until_cancelled(waiting).await?;
        let count_parked = |reason| self.count(call, reason);
        let (mut ticket, room) = admitted.map_err(count_parked).ok()?;
        let taken = TakenMessage::untried(0, delivered.message);
        // The key is computed by code of the user.
        let guard = self.attempts.admission.crashes.begin_unwatched().await;
        let pending = PendingCall {
            call,
            handler,
            taken: &taken,
            idempotency_key: handler.key(&taken.message).ok()?,
            replacement: None,
            position: None,
        };
        drop(guard);
        let lane = DueLane {
            consumer: handler.registration.consumer.to_owned(),
            lane: taken.message.metadata.lane(),
            ..DueLane::default()
        };
        let claimed = self.claim_new((&lane, &pending), &mut ticket, true).await;
        let reason = if ticket.may_run() { NOT_NEW } else { NO_SLOT };
        let claimed = claimed.ok_or(reason).map_err(count_parked).ok()?;
        self.count(call, "direct");
        let delivery = HeldDelivery {
            has_follower: delivered.has_follower,
            reply: delivered.reply,
            room: Some(room),
        };
        self.send(&lane, pending, claimed, ticket, Some(delivery))
            .await;
        Some(())
    }

    /// Waits for a slot of the call for as long as [`plan`] allows it.
    async fn wait_for_slot(
        &self,
        delivered: &Delivered,
        call: &'static CallRegistration,
    ) -> Result<(Ticket<'_>, SemaphorePermit<'_>), &'static str> {
        let admission = &self.attempts.admission;
        let limits = &self.limits;
        let start = Instant::now();
        let handler = delivered.handler;
        let consumer = delivered.handler.registration.consumer;
        let is_slow =
            || (limits.is_slow.get(call.name)).is_some_and(|it| it.load(Ordering::Relaxed));
        let mut admit = pin!(admission.admit(consumer, Some(call.name), Work::Ordinary, None));
        let mut admitted = admit.as_mut().now_or_never();
        loop {
            let delays_others = admitted.is_none() && self.delays_others(delivered);
            let room = admitted
                .as_ref()
                .and_then(|_| limits.room.try_acquire().ok());
            let slot = match &admitted {
                Some(ticket) => Slot::Admitted {
                    may_run: ticket.as_ref().is_some_and(Ticket::may_run)
                        && !admission.would_park(consumer),
                    has_room: room.is_some(),
                },
                None => Slot::Busy {
                    takes_long: is_slow() || start.elapsed() >= limits.hold,
                    delays_others,
                },
            };
            let mut facts = self.attempts.facts(handler, &delivered.message.metadata);
            if let CallStep::Needed { slot: asked, .. } = &mut facts.call {
                *asked = slot;
            }
            admitted = match plan(&facts) {
                Way::DirectCall => {
                    *lock(&limits.admitted_at) = Instant::now();
                    return admitted.flatten().zip(room).ok_or(NOT_NEW);
                }
                Way::WaitForSlot if delays_others => {
                    timeout(CHECK_INTERVAL, admit.as_mut()).await.ok()
                }
                Way::WaitForSlot => {
                    let interval = limits.hold.max(CHECK_INTERVAL);
                    timeout(interval, admit.as_mut()).await.ok()
                }
                Way::ParkForCall { label, .. } => return Err(label),
                _ => return Err(NOT_NEW),
            };
        }
    }

    /// Whether the wait of a message for a slot can delay other work. It can't if its reader of the outbox serves only its
    /// handler. But the only handler of a service has no backlog yet, so an idle instance could run what is stuck here.
    fn delays_others(&self, delivered: &Delivered) -> bool {
        let (known, consumer) = (
            self.context.consumers(),
            delivered.handler.registration.consumer,
        );
        match delivered.audience.as_deref().map(Audience::behind) {
            Some(Some(all)) => all.len() > 1 || known.event_types_of(consumer).len() > 1,
            Some(None) => {
                let is_stuck = lock(&self.limits.admitted_at).elapsed() >= self.limits.hold;
                known.all().nth(1).is_some() || is_stuck
            }
            None => true,
        }
    }

    /// Runs beside a request until that has `ended`, or has shown that the provider is slow.
    pub(super) async fn measure(&self, call: &CallRegistration, ended: &CancellationToken) {
        let slots = u32::try_from(call.concurrency).unwrap_or(u32::MAX);
        let limit = SLOW_FOR_EACH_SLOT.saturating_mul(slots).max(CHECK_INTERVAL);
        let has_elapsed = ended.run_until_cancelled(sleep(limit)).await.is_some();
        if let Some(is_slow) = self.limits.is_slow.get(call.name) {
            is_slow.store(has_elapsed, Ordering::Relaxed);
        }
    }

    /// Runs beside a request until that has `ended`. Returns the id of its message if it has parked that.
    pub(super) async fn watch(
        &self,
        pending: &PendingCall<'_>,
        claimed: &ClaimedCall,
        ended: &CancellationToken,
        delivery: &mut Option<HeldDelivery<'_>>,
    ) -> Option<i64> {
        let start = Instant::now();
        ended.run_until_cancelled(sleep(CHECK_INTERVAL)).await?;
        while !(delivery.as_ref()?.has_follower)() && start.elapsed() < self.limits.hold {
            ended.run_until_cancelled(sleep(CHECK_INTERVAL)).await?;
        }
        for failures in 1.. {
            if let Some(id) =
                Box::pin(self.park_claimed(pending, claimed, ParkReason::NeedsCall)).await
            {
                delivery.take()?.end(Direct::Finished);
                return Some(id);
            }
            let backoff = self.context.options.database_backoff(failures);
            ended.run_until_cancelled(sleep(backoff)).await?;
        }
        None
    }

    /// Parks a delivered message until the lease of its call ends, and returns its id.
    pub(super) async fn park_claimed(
        &self,
        pending: &PendingCall<'_>,
        claimed: &ClaimedCall,
        reason: ParkReason,
    ) -> Option<i64> {
        let service = &self.context.service;
        let parking = &self.attempts.parking;
        let consumer = pending.handler.registration.consumer;
        let message = &pending.taken.message;
        let key = Some(&*pending.idempotency_key);
        let to_park = MessageToPark::untried(consumer, key, message, reason);
        let park = async {
            let store = self.context.store();
            let failed = || Error::database(PARKING);
            fault_point(Point::BeforePark, failed()).await?;
            let mut transaction = service.begin_own().await?;
            let row = claimed.own_row(
                store
                    .lock_call(transaction.connection(), claimed.row.id)
                    .await,
            )?;
            let parked = parking.park_in(&mut transaction, to_park).await?;
            let connection = transaction.connection();
            let id = store
                .parked_id(connection, consumer, claimed.row.message_id)
                .await;
            let id = id.map_err(failed())?;
            if let (Some(row), Some(id), ParkResult::First) = (row, id, parked) {
                let taken = TakenMessage::untried(id, message.clone());
                store
                    .wait_for_call(connection, &taken, &row)
                    .await
                    .map_err(failed())?;
            }
            transaction.commit().await?;
            parking.count_parked(to_park, parked);
            Ok(id)
        };
        let parked = service.unless_lost(PARKING, Box::pin(park)).await;
        let log = |error: &Error| debug!(reason = error_text::of_error(error), "{PARKING} failed");
        parked.inspect_err(log).ok()?
    }
}
