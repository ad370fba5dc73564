//! Lets messages run.
//!
//! Many things can stop a message: a pause, an open circuit, a consumer without a free slot, a pool without a free
//! connection. If each way of running a message checked them itself, some would miss one. So all of them call
//! [`Admission::admit`], which collects the facts, asks `decision.rs`, waits, and gives out a [`Ticket`].

mod circuits;
mod crashes;
mod decision;
mod reports;
mod suspects;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::ops::{Deref, DerefMut};
use std::pin::pin;
use std::sync::Arc;

use tokio::sync::OwnedSemaphorePermit;
use tokio::time::{sleep_until, timeout};
use tokio_util::task::TaskTracker;
use tokio_util::task::task_tracker::TaskTrackerToken;
use tracing::debug;

pub(crate) use self::circuits::{Call, Candidate, Search};
use self::crashes::CrashWatch;
pub(crate) use self::crashes::{DEFERRAL, RunGuard};
pub(crate) use self::decision::Work;
use self::decision::{Decision, State, Wait, decide};
pub(crate) use self::reports::Probe;
use self::reports::ReportedCircuits;
use super::context::Context;
use super::failure::Failure;
use super::limits::{AllSlots, HandlerDelay, MAX_TRANSACTION_AGE, Permit, Slot, Slots};
use super::pause_gates::Pass;
use crate::store::ParkReason;

pub(crate) struct Admission {
    context: Arc<Context>,
    pub(crate) slots: AllSlots,
    pub(crate) circuits: BTreeMap<&'static str, Arc<ReportedCircuits>>,
    pub(crate) crashes: CrashWatch,
    pub(crate) delay: HandlerDelay,
    /// Counts the tickets, and so all that runs.
    pub(crate) tickets: TaskTracker,
}

/// What a message holds while it runs or is being parked. End it with [`finish`](Self::finish) if its guard is watched.
pub(crate) struct Ticket<'a> {
    admission: &'a Admission,
    circuits: Option<&'a Arc<ReportedCircuits>>,
    call: Call,
    slot: Option<Slot<'a>>,
    /// `None` if the message must be parked.
    pass: Option<Pass<'a>>,
    /// Why it was not admitted.
    pub(crate) park_reason: Option<ParkReason>,
    guard: Option<RunGuard>,
    permit: Option<Permit>,
    _counted: TaskTrackerToken,
}

/// A ticket that has its crash guard. Each call of a handler or a request needs it, so no way can run them beside a
/// suspect, or without counting their crash. A key is computed without it.
pub(crate) struct Running<'t, 'a>(&'t mut Ticket<'a>);

impl<'a> Deref for Running<'_, 'a> {
    type Target = Ticket<'a>;

    fn deref(&self) -> &Ticket<'a> {
        self.0
    }
}

impl DerefMut for Running<'_, '_> {
    fn deref_mut(&mut self) -> &mut Self::Target {
        self.0
    }
}

impl Admission {
    /// `has_leases` is whether another instance had a lease at the start.
    pub(crate) fn new(context: &Arc<Context>, has_leases: bool, has_delivery_limit: bool) -> Self {
        let service = &context.service;
        let options = &context.options;
        // A single writer that hangs stops all others, so slots have no use.
        let concurrency = match service.database.has_single_writer {
            true => 1,
            false => context.connections.concurrency.min(options.prefetch),
        };
        let consumers = context.handlers.consumer_names();
        let calls = context
            .handlers
            .calls()
            .map(|call| (call.name, call.concurrency));
        let sizes = (concurrency, service.store.max_connections() as usize);
        let named = consumers.iter().filter(|name| !name.is_empty());
        Self {
            context: Arc::clone(context),
            slots: AllSlots::new(&consumers, calls, sizes, options.timers.stalled_after),
            circuits: named
                .map(|&name| (name, ReportedCircuits::new(context, name)))
                .collect(),
            crashes: CrashWatch::new(context, has_leases),
            delay: HandlerDelay::new(has_leases && has_delivery_limit),
            tickets: TaskTracker::new(),
        }
    }

    /// Waits until the work can run or must be parked. The request of a `call` needs no permit. Returns `None` after
    /// the stop.
    pub(crate) async fn admit(
        &self,
        consumer: &str,
        call: Call,
        work: Work,
        mut permit: Option<Permit>,
    ) -> Option<Ticket<'_>> {
        let stop = &self.context.stop;
        let connections = &self.context.connections;
        let slots = self.slots_of(consumer, call);
        let mut slot = None;
        let mut waiting = None;
        while !stop.is_cancelled() {
            slot = slot.or_else(|| slots.try_slot());
            let pass = self.context.gates.pass(consumer);
            #[cfg(feature = "testing")]
            let pass = pass.filter(|_| !self.context.service.fault_plan.holds(consumer));
            let state = State {
                has_slot: slot.is_some(),
                has_permit: permit.is_some() || call.is_some(),
                ..self.state(consumer, call, pass.is_none())
            };
            let (running, park_reason) = match decide(work, state) {
                Decision::Run => (slot.zip(pass), None),
                Decision::Park(reason) => {
                    debug!(consumer, call, ?reason, "a message can't run now");
                    (None, Some(reason))
                }
                Decision::Wait(reason) => {
                    drop((pass, permit.take()));
                    match reason {
                        Wait::Permit => permit = connections.acquire(stop).await,
                        Wait::Slot => {
                            waiting = call.is_none().then(|| connections.register_waiting());
                            let wait = self.wait_for_slot(slots, || waiting = None);
                            slot = Box::pin(stop.run_until_cancelled(wait)).await.flatten();
                        }
                        Wait::Delay => {
                            (slot, waiting) = (None, None);
                            connections.return_kept();
                            if let Some(end) = self.delay.end() {
                                Box::pin(stop.run_until_cancelled(sleep_until(end))).await;
                            }
                        }
                    }
                    continue;
                }
            };
            let (slot, pass) = running.unzip();
            return Some(Ticket {
                admission: self,
                circuits: self.circuits.get(consumer),
                call,
                slot,
                pass,
                park_reason,
                guard: None,
                permit,
                _counted: self.tickets.token(),
            });
        }
        drop(waiting);
        connections.return_unused();
        None
    }

    /// Runs a step that holds a consumer's permit for an unknown time. If it takes long, the other consumers get a further
    /// permit (`limits/slots.rs`).
    pub(crate) async fn note_if_slow<T>(
        &self,
        consumer: &str,
        step: impl Future<Output = T> + Unpin,
    ) -> T {
        let connections = &self.context.connections;
        self.slots.note_if_slow(connections, consumer, step).await
    }

    /// Whether the holder of a permit may have to wait in [`admit`](Self::admit).
    pub(crate) fn must_wait(&self, consumer: &str, work: Work) -> bool {
        let state = self.state(consumer, None, false);
        matches!(decide(work, state), Decision::Wait(_))
    }

    /// Whether a delivered message would be parked instead of its handler's attempt, apart from a pause.
    pub(crate) fn would_park(&self, consumer: &str) -> bool {
        let state = self.state(consumer, None, false);
        matches!(decide(Work::Ordinary, state), Decision::Park(_))
    }

    /// Whether all parked messages of a consumer would stay, even a probe.
    pub(crate) fn parks_all(&self, consumer: &str) -> bool {
        let is_paused = self.context.consumers().paused.contains(consumer);
        #[cfg(feature = "testing")]
        let is_paused = is_paused || self.context.service.fault_plan.holds(consumer);
        let mut state = self.state(consumer, None, is_paused);
        state.is_delayed = false;
        matches!(decide(Work::Probe, state), Decision::Park(_))
    }

    fn state(&self, consumer: &str, call: Call, is_paused: bool) -> State {
        let slots = self.slots_of(consumer, call);
        let circuits = self.circuits.get(consumer);
        State {
            is_delayed: self.delay.end().is_some(),
            is_paused,
            is_circuit_open: circuits.is_some_and(|circuits| circuits.stops(call)),
            is_stalled: slots.is_stalled(),
            is_out_of_permits: slots.is_out_of_permits(),
            has_slot: slots.has_free_slot(),
            has_permit: true,
        }
    }

    fn slots_of(&self, consumer: &str, call: Call) -> &Slots {
        call.map_or_else(|| self.slots.of(consumer), |call| self.slots.of_call(call))
    }

    /// Calls `is_late` when the transactions that were kept for this message are too old.
    async fn wait_for_slot<'a>(
        &self,
        slots: &'a Slots,
        is_late: impl FnOnce(),
    ) -> Option<Slot<'a>> {
        let mut slot = pin!(slots.wait_for_slot());
        if let Ok(slot) = timeout(MAX_TRANSACTION_AGE, slot.as_mut()).await {
            return slot;
        }
        is_late();
        self.context.connections.return_unused();
        slot.await
    }
}

impl<'a> Ticket<'a> {
    pub(crate) const fn may_run(&self) -> bool {
        self.pass.is_some()
    }

    /// Keeps the guard until the ticket ends. Fails if the message has crashed the process too often, and must become a dead
    /// letter without an attempt.
    pub(crate) fn start(&mut self, guard: RunGuard) -> Result<Running<'_, 'a>, Failure> {
        match self.guard.insert(guard).crash() {
            Some(failure) => Err(failure),
            None => Ok(Running(self)),
        }
    }

    /// Starts a batch, whose messages are not watched.
    pub(crate) async fn start_unwatched(&mut self) -> Running<'_, 'a> {
        self.guard = Some(self.admission.crashes.begin_unwatched().await);
        Running(self)
    }

    /// Whether its attempt has a row that would show a crash.
    pub(crate) fn is_watched(&self) -> bool {
        self.guard
            .as_ref()
            .is_some_and(|guard| guard.watched.is_some())
    }

    /// Records that one of several handlers has ended.
    pub(crate) fn handler_ended(&self) {
        if let Some(slot) = &self.slot {
            slot.handler_ended();
        }
    }

    /// Records that the handler has committed, or that the provider has answered. Returns whether that closes a circuit.
    pub(crate) fn succeeded(&self) -> bool {
        let closes = self.circuits.is_some_and(|all| all.succeeded(self.call));
        if closes {
            self.admission.slots.recovered.notify_one();
        }
        closes
    }

    /// `first_of` is the lane of the message if it was its first attempt.
    pub(crate) fn failed(&self, failure: &Failure, first_of: Option<String>) {
        if let Some(circuits) = self.circuits {
            circuits.failed(self.call, failure, first_of);
        }
    }

    /// Records that the process has survived the user's code.
    pub(crate) async fn end_guard(&mut self) {
        if let Some(guard) = self.guard.take() {
            self.admission.crashes.end(guard).await;
        }
    }

    /// Lets the next message run while this one waits for a shared commit. A pause still waits for the message.
    pub(crate) fn free_slot(&mut self) {
        (self.slot, self.permit) = (None, None);
    }

    /// Takes the slot out of the ticket. It stays in use until the result is dropped. The message may not run.
    pub(crate) fn give_up_slot(&mut self) -> Option<OwnedSemaphorePermit> {
        self.pass = None;
        self.slot.take()?.permit.take()
    }

    /// Frees the rest, before the message is admitted again. Its guard is not watched.
    pub(crate) fn leave(&mut self) {
        (self.pass, self.guard) = (None, None);
    }

    /// Frees all but the permit, with which the caller can continue.
    pub(crate) async fn finish(mut self) -> Option<Permit> {
        (self.slot, self.pass) = (None, None);
        self.end_guard().await;
        self.permit
    }
}
