//! Lets the keys of a queue take turns, and applies its limits in all instances.
//!
//! The parked lanes are the queue, and each has the key of its first job. A *place* is a claim whose lease has not ended. There
//! is no counter and no grant, so a crash can leak nothing.
//!
//! | step | file | what it guarantees |
//! |---|---|---|
//! | The retry task chooses as many lanes as this instance has free slots. | `choice.rs`, with the rule in `turns.rs` | the order |
//! | The claim of each counts the places, under a lock of all instances. | this one | the limits |

mod choice;
mod turns;

use std::collections::BTreeMap;
use std::sync::Mutex;
use std::time::Duration;

use tokio::sync::Semaphore;
use tokio::time::Instant;

use super::request::PendingCall;
use super::steps::ExternalCalls;
use crate::handler::CallRegistration;
use crate::inbox::context::Context;
use crate::inbox::handlers::Handler;
use crate::lock::lock;
use crate::service::store_write;
use crate::store::{DueLane, Error, NewPlace, Place, QueuePosition, Session, SqlResult};

/// Maximum number of claims of a queue in this instance. More would hold connections while they wait for its lock.
const MAX_CLAIMS: usize = 2;
/// For this time after its job, a place still shows operators that its key waits for its own limit.
const SHOWN_FOR: Duration = Duration::from_secs(2);

/// The queue of a consumer.
pub(crate) struct Queue {
    consumer: &'static str,
    call: &'static CallRegistration,
    pub(super) claims: Semaphore,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    /// The key that this instance has chosen last.
    last_key: String,
    /// The chosen lanes that have a slot.
    chosen: BTreeMap<String, Chosen>,
    /// When the rate limit has its next token.
    not_before: Option<Instant>,
}

struct Chosen {
    key: String,
    /// The key that was chosen before it.
    after: String,
    is_claimed: bool,
}

fn limit(limit: Option<u32>) -> usize {
    limit.map_or(usize::MAX, |limit| limit as usize)
}

impl PendingCall<'_> {
    /// Whether its lane was chosen with the key of this job.
    pub(crate) fn was_chosen_as(&self, lane: &DueLane) -> bool {
        let has_key = |own: &QueuePosition| own.key == lane.queue_key;
        !lane.needs_program && self.position.as_ref().is_none_or(has_key)
    }

    /// Gives its lane the key and the rank of this job, which then waits for its turn.
    pub(crate) async fn enter_queue(&self, context: &Context, lane: &DueLane) -> Result<(), Error> {
        let Some(position) = &self.position else {
            return Ok(());
        };
        store_write!(
            context.service,
            "queueing a job",
            move_in_queue(lane, position)
        )
    }
}

impl Queue {
    pub(super) fn all(context: &Context) -> BTreeMap<&'static str, Self> {
        let queue = |handler: Handler| {
            let consumer = handler.registration.consumer;
            let call = handler.registration.after?;
            let queue = Self {
                consumer,
                call,
                claims: Semaphore::new(MAX_CLAIMS),
                state: Mutex::default(),
            };
            call.is_queued(handler.tenants.is_some())
                .then_some((consumer, queue))
        };
        context.handlers.all().filter_map(queue).collect()
    }

    pub(crate) const fn call_name(&self) -> &'static str {
        self.call.name
    }

    /// Whether chosen jobs wait for their claims.
    pub(crate) fn has_backlog(&self) -> bool {
        self.claims.available_permits() == 0
    }

    /// Gives the slot of a lane to the next one, although its task has not ended.
    pub(crate) fn free_slot(&self, lane: &DueLane) {
        lock(&self.state).chosen.remove(&lane.lane);
    }

    /// Gives a claimed call a place. Returns `false` if a limit forbids that, and the caller must roll back.
    pub(super) async fn admit(
        &self,
        connection: &mut dyn Session,
        calls: &ExternalCalls,
        lane: &DueLane,
        pending: &PendingCall<'_>,
        call_id: i64,
    ) -> SqlResult<bool> {
        let Some(position) = &pending.position else {
            return Ok(true);
        };
        let store = calls.context.store();
        let name = self.call.name;
        // It writes the row, so a transaction with an older snapshot of the places fails.
        let (token_at, now) = store.lock_rate(connection, name).await?;
        let places = store.places(connection, self.consumer).await?;
        let others = || {
            places
                .iter()
                .filter(|one| one.is_taken() && one.call_id != call_id)
        };
        let of_key = others().filter(|one| one.key == position.key).count();
        let each = limit(self.call.queue.each);
        if of_key >= each || others().count() >= limit(self.call.queue.total) {
            return Ok(false);
        }
        if let Some(wait) = calls
            .rates
            .take_token(connection, name, token_at, now)
            .await?
        {
            let mut state = lock(&self.state);
            state.not_before = Some(Instant::now() + wait);
            if let Some(chosen) = state.chosen.remove(&lane.lane) {
                // Its key keeps the turn.
                state.last_key = chosen.after;
            }
            return Ok(false);
        }
        let is_over = |one: &&Place| {
            let is_shown = one.is_full && one.age < SHOWN_FOR;
            one.call_id == call_id || !one.is_taken() && one.lane.is_none() && !is_shown
        };
        let over = Vec::from_iter(places.iter().filter(is_over).map(|one| one.call_id));
        if !over.is_empty() {
            store
                .remove_places(connection, self.consumer, &over)
                .await?;
        }
        let place = NewPlace {
            lane,
            position,
            call_id,
            is_full: of_key + 1 == each,
            spacing: self.call.spacing.unwrap_or_default(),
        };
        store.add_place(connection, place).await?;
        if let Some(chosen) = lock(&self.state).chosen.get_mut(&lane.lane) {
            chosen.is_claimed = true;
        }
        if self.call.spacing.is_some() {
            calls.context.parked.notify_one();
        }
        Ok(true)
    }
}
