//! Makes the first request of a delivered message without parking it. The message is parked as soon as it would make
//! others wait: before its claim if its call has no free slot, and afterwards while its request continues.

use std::collections::BTreeMap;
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use futures_util::FutureExt;
use tokio::sync::{Semaphore, SemaphorePermit, oneshot};
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;
use tracing::debug;

use super::request::{ClaimedCall, PendingCall};
use super::steps::ExternalCalls;
use crate::broker::group::Audience;
use crate::domain::{Message, Metadata};
use crate::error::error_text;
use crate::fault::Point;
use crate::inbox::admission::{Ticket, Work};
use crate::inbox::context::Context;
use crate::inbox::handlers::Handler;
use crate::service::fault_point;
use crate::store::{DueLane, Error, MessageToPark, ParkResult, TakenMessage};

/// A provider is slow if its last request took longer. It is also the interval in which waiting messages check that.
const SLOW: Duration = Duration::from_millis(20);

const PARKING: &str = "parking the message of a running external call";

/// A message that is not acknowledged.
pub(crate) struct Delivered {
    pub(crate) handler: Handler,
    pub(crate) message: Message,
    pub(crate) audience: Option<Arc<Audience>>,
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
    _room: SemaphorePermit<'a>,
}

impl HeldDelivery<'_> {
    pub(super) fn end(self, next: Direct) {
        let _ = self.reply.send(next);
    }
}

pub(super) struct DirectLimits {
    /// By the name of the call.
    is_slow: BTreeMap<&'static str, AtomicBool>,
    /// Running requests leave half of the prefetch to other messages.
    room: Semaphore,
    /// Maximum time for which a delivery waits for a slot, and then for its request.
    hold: Duration,
}

impl DirectLimits {
    pub(super) fn new(context: &Context) -> Self {
        let (calls, options) = (context.handlers.calls(), &context.options);
        Self {
            is_slow: calls
                .map(|call| (call.name, AtomicBool::new(false)))
                .collect(),
            room: Semaphore::new((options.prefetch / 2).min(Semaphore::MAX_PERMITS)),
            hold: options.timers.call_hold,
        }
    }
}

impl ExternalCalls {
    /// Whether [`make_direct`](Self::make_direct) can take a message. After a crash, all are parked, so that one that
    /// causes crashes is found.
    pub(crate) fn can_be_direct(&self, handler: Handler, metadata: &Metadata) -> bool {
        self.plain_call(handler, metadata).is_some()
            && !self.context.options.has_test_broker
            && !self.attempts.admission.crashes.is_watching()
    }

    /// It must have a task of its own, because it continues after its reply.
    pub(crate) async fn make_direct(&self, delivered: Delivered) -> Option<()> {
        let (handler, audience) = (delivered.handler, delivered.audience.as_deref());
        let taken = TakenMessage::untried(0, delivered.message);
        let pending = self.first_call(handler, &taken).await?;
        let ticket = self.wait_for_slot(&pending, audience).await?;
        let delivery = HeldDelivery {
            has_follower: delivered.has_follower,
            reply: delivered.reply,
            _room: self.limits.room.try_acquire().ok()?,
        };
        let lane = DueLane {
            consumer: handler.registration.consumer.to_owned(),
            lane: taken.message.metadata.lane(),
            ..DueLane::default()
        };
        let (group, lease) = (
            &self.context.handlers.group,
            self.claims.lease(pending.call),
        );
        let claimed = self.new_calls.claim(group, &lane, &pending, lease).await?;
        self.send(&lane, pending, claimed, ticket, Some(delivery))
            .await;
        Some(())
    }

    /// Waits only for a fast provider, or if no other handler can be behind the message.
    async fn wait_for_slot(
        &self,
        pending: &PendingCall<'_>,
        audience: Option<&Audience>,
    ) -> Option<Ticket<'_>> {
        let (admission, name) = (&self.attempts.admission, pending.call.name);
        let (consumer, start) = (pending.handler.registration.consumer, Instant::now());
        let is_alone = || {
            audience.and_then(Audience::behind).is_some()
                && self.context.consumers().event_types_of(consumer).len() == 1
        };
        let is_slow = self.limits.is_slow.get(name)?;
        let mut admit = pin!(admission.admit(consumer, Some(name), Work::Ordinary, None));
        let mut ticket = admit.as_mut().now_or_never();
        while ticket.is_none() {
            let is_long = is_slow.load(Ordering::Relaxed) || start.elapsed() >= self.limits.hold;
            ticket = match is_long {
                false => timeout(SLOW, admit.as_mut()).await.ok(),
                true if is_alone() => Some(admit.as_mut().await),
                true => return None,
            };
        }
        // No request starts while its handler could not run.
        let is_wanted =
            !admission.would_park(consumer) && !audience.is_some_and(Audience::is_withdrawn);
        ticket?.filter(|ticket| is_wanted && ticket.may_run())
    }

    /// Runs beside a request until that has `ended`. Returns the id of its message if it has parked that.
    pub(super) async fn watch(
        &self,
        pending: &PendingCall<'_>,
        claimed: &ClaimedCall,
        ended: &CancellationToken,
        delivery: &mut Option<HeldDelivery<'_>>,
    ) -> Option<i64> {
        let (is_slow, start) = (self.limits.is_slow.get(pending.call.name)?, Instant::now());
        if ended.run_until_cancelled(sleep(SLOW)).await.is_none() {
            is_slow.store(false, Ordering::Relaxed);
            return None;
        }
        is_slow.store(true, Ordering::Relaxed);
        while !(delivery.as_ref()?.has_follower)() && start.elapsed() < self.limits.hold {
            ended.run_until_cancelled(sleep(SLOW)).await?;
        }
        for failures in 1.. {
            if let Some(id) = Box::pin(self.park_claimed(pending, claimed)).await {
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
    ) -> Option<i64> {
        let (service, parking) = (&self.context.service, &self.attempts.parking);
        let (consumer, message) = (
            pending.handler.registration.consumer,
            &pending.taken.message,
        );
        let to_park = MessageToPark::untried(consumer, Some(&pending.idempotency_key), message);
        let park = async {
            let (store, failed) = (self.context.store(), || Error::database(PARKING));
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
