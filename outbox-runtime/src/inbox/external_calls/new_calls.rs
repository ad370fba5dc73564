//! The claim and the answer of a first request, in statements that many messages share.
//!
//! With a transaction for each step, a mail would cost four commits, and those limit the throughput. So on PostgreSQL, the
//! messages that wait for the same step have one statement. That statement covers only the usual case, skips locked rows and
//! runs no code of the user. A message that it leaves out takes the step in a transaction of its own (`locked.rs`).

use std::collections::BTreeSet;
use std::time::Duration;

use tokio::time::Instant;

use super::claims::Claims;
use super::request::{CLAIMING, ClaimedCall, PendingCall, STORING};
use crate::inbox::combined_step::CombinedStep;
use crate::inbox::context::Context;
use crate::inbox::keys::KeyedMessage;
use crate::service::{KeptConnection, Service};
use crate::store::{CallRow, CallState, DueLane, Error, NewAnswer, NewCall, first_call_key};

/// Maximum time for which an empty lane waits for others.
const REMOVAL_DELAY: Duration = Duration::from_millis(100);

pub(crate) const REMOVING: &str = "removing a lane of parked messages";

pub(crate) struct NewCalls {
    service: Service,
    group: String,
    /// The claims and the answers of a backlog alternate, so they share it.
    kept: KeptConnection,
    claims: CombinedStep<NewCall, (i64, Instant)>,
    answers: CombinedStep<NewAnswer, bool>,
    removals: CombinedStep<DueLane, ()>,
}

impl NewCalls {
    pub(super) fn new(context: &Context) -> Self {
        Self {
            service: context.service.clone(),
            group: context.handlers.group.clone(),
            kept: KeptConnection::new(context.service.clone()),
            claims: CombinedStep::new(),
            answers: CombinedStep::new(),
            removals: CombinedStep::new(),
        }
    }

    /// Adds and claims the call of a message, and commits.
    pub(super) async fn claim(
        &self,
        lane: &DueLane,
        pending: &PendingCall<'_>,
        claims: &Claims,
    ) -> Option<ClaimedCall> {
        let (call, handler, taken) = (pending.call, pending.handler, pending.taken);
        let (service, message_id) = (&self.service, taken.message.metadata.message_id.as_uuid());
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
        };
        let new = NewCall {
            row: row.clone(),
            parked_id: pending.parked_id(),
            lane: lane.lane.clone(),
            event_type: handler.registration.event_type,
            former_key: KeyedMessage::new(handler, &taken.message, &row.idempotency_key)
                .former_key(),
        };
        let claim = |calls: Vec<_>| {
            service.unless_lost(CLAIMING, async move {
                let mut lent = self.kept.take_or_acquire().await?;
                let claimed_at = Instant::now();
                let ids = service.store.claim_new_calls(&mut *lent.connection, &calls);
                let ids = ids.await.map_err(Error::database(CLAIMING))?.into_iter();
                self.kept.finish(lent).await?;
                Ok(ids.map(|(index, id)| (index, (id, claimed_at))).collect())
            })
        };
        let (id, claimed_at) = self.claims.run(new, Duration::ZERO, claim).await?;
        Some(ClaimedCall {
            row: CallRow { id, ..row },
            was_unknown: false,
            claimed_at,
        })
    }

    /// Stores an answer. If that is certainly done, returns whether its message is finished.
    pub(super) async fn store_answer(&self, answer: NewAnswer) -> Option<bool> {
        let service = &self.service;
        let store = |answers: Vec<_>| {
            service.unless_lost(STORING, async move {
                let mut lent = self.kept.take_or_acquire().await?;
                let stored = service
                    .store
                    .answer_new_calls(&mut *lent.connection, &answers);
                let stored = stored.await.map_err(Error::database(STORING))?;
                self.kept.finish(lent).await.map(|()| stored)
            })
        };
        self.answers.run(answer, Duration::ZERO, store).await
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
