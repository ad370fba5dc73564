//! The claim and the answer of a first request, in a statement that many messages share.
//!
//! With a transaction for each step, a mail would cost four commits, and those limit the throughput. So on PostgreSQL, the
//! claims and answers that wait at the same moment have one statement. That statement covers only the usual case, skips locked
//! rows and runs no code of the user. A message that it leaves out takes the step in a transaction of its own (`locked.rs`).

use std::collections::BTreeSet;
use std::time::Duration;

use tokio::time::Instant;

use super::claims::Claims;
use super::handover::Handover;
use super::request::{ClaimedCall, PendingCall};
use crate::inbox::combined_step::CombinedStep;
use crate::inbox::context::Context;
use crate::service::{KeptConnection, Service};
use crate::store::{
    CallRow, CallState, DueLane, Error, JobProgress, NewAnswer, NewCall, NewStep, first_call_key,
};

/// Maximum time for which an empty lane waits for others.
const REMOVAL_DELAY: Duration = Duration::from_millis(100);

const STEPPING: &str = "claiming external calls and storing their answers";
pub(crate) const REMOVING: &str = "removing a lane of parked messages";

pub(crate) struct NewCalls {
    service: Service,
    group: String,
    kept: KeptConnection,
    /// Returns the id of a call, whether its message is finished, and when the statement began.
    steps: CombinedStep<NewStep, (i64, bool, Instant)>,
    removals: CombinedStep<DueLane, ()>,
}

impl NewCalls {
    pub(super) fn new(context: &Context) -> Self {
        Self {
            service: context.service.clone(),
            group: context.handlers.group.clone(),
            kept: KeptConnection::new(context.service.clone()),
            steps: CombinedStep::new(),
            removals: CombinedStep::new(),
        }
    }

    /// Adds and claims the call of a message, and commits. The answer of a `handover` must commit with it or before.
    pub(super) async fn claim(
        &self,
        lane: &DueLane,
        pending: &PendingCall<'_>,
        claims: &Claims,
        handover: Option<&Handover>,
    ) -> Option<ClaimedCall> {
        let (call, handler, taken) = (pending.call, pending.handler, pending.taken);
        let message_id = taken.message.metadata.message_id.as_uuid();
        let row = CallRow {
            id: 0,
            name: call.name.to_owned(),
            consumer: handler.registration.consumer.to_owned(),
            idempotency_key: pending.idempotency_key.clone(),
            message_id,
            key: first_call_key(&self.group, call.name, message_id),
            state: CallState::Running,
            attempts: 1,
            age: Duration::ZERO,
            lease: claims.lease(call),
            last_cause: None,
            progress: JobProgress::default(),
        };
        let new = NewCall {
            row: row.clone(),
            parked_id: pending.parked_id(),
            lane: lane.lane.clone(),
            event_type: handler.registration.event_type,
            content: pending.keyed().content(),
            former_key: pending.keyed().former_key(),
            slot_of: handover.map(|one| one.call_id),
        };
        let (id, _, claimed_at) = self.step(NewStep::Claim(new.into())).await?;
        Some(ClaimedCall {
            row: CallRow { id, ..row },
            was_unknown: false,
            claimed_at,
        })
    }

    /// Stores an answer. If that is certainly done, returns whether its message is finished.
    pub(super) async fn store_answer(&self, answer: NewAnswer) -> Option<bool> {
        Some(self.step(NewStep::Answer(answer)).await?.1)
    }

    async fn step(&self, step: NewStep) -> Option<(i64, bool, Instant)> {
        let run = |steps: Vec<_>| {
            self.service.unless_lost(STEPPING, async move {
                let mut lent = self.kept.take_or_acquire().await?;
                let (store, start) = (&self.service.store, Instant::now());
                let made = store.step_new_calls(&mut *lent.connection, &steps).await;
                let made = made.map_err(Error::database(STEPPING))?.into_iter();
                self.kept.finish(lent).await?;
                let output = |(index, id, is_finished)| (index, (id, is_finished, start));
                Ok(made.map(output).collect())
            })
        };
        self.steps.run(step, Duration::ZERO, run).await
    }

    /// Removes a lane if it is empty. Returns whether it is certainly gone.
    pub(crate) async fn remove_lane(&self, lane: &DueLane) -> bool {
        let remove = |lanes| self.service.unless_lost(REMOVING, self.remove_all(lanes));
        self.removals
            .run(lane.clone(), REMOVAL_DELAY, remove)
            .await
            .is_some()
    }

    async fn remove_all(&self, lanes: Vec<DueLane>) -> Result<Vec<(i64, ())>, Error> {
        let (mut transaction, mut removed) = (self.service.begin_own().await?, Vec::new());
        let consumers = BTreeSet::from_iter(lanes.iter().map(|one| one.consumer.as_str()));
        for consumer in consumers {
            let own = Vec::from_iter(
                (0..)
                    .zip(&lanes)
                    .filter(|(_, one)| one.consumer == consumer),
            );
            let names = Vec::from_iter(own.iter().map(|(_, one)| one.lane.as_str()));
            let gone =
                self.service
                    .store
                    .remove_empty_lanes(transaction.connection(), consumer, &names);
            let gone = gone.await.map_err(Error::database(REMOVING))?;
            let own = own.iter().filter(|(_, one)| gone.contains(&one.lane));
            removed.extend(own.map(|(index, _)| (*index, ())));
        }
        transaction.commit().await.map(|()| removed)
    }
}
