//! The steps of an external call in the usual case: the first request for a message that has not failed.
//!
//! Messages that wait for the same step have one statement. It skips locked rows and runs no code of the user. A message
//! that it leaves out, or whose statement fails, is parked and does the step in a transaction, which covers all cases.

use std::collections::BTreeSet;
use std::time::Duration;

use tokio::time::Instant;

use super::request::{CLAIMING, ClaimedCall, PendingCall, STORING};
use crate::inbox::combined_step::CombinedStep;
use crate::inbox::keys::KeyedMessage;
use crate::service::{Service, store_read, store_write};
use crate::store::{
    CallRow, CallState, DueLane, Error, NewAnswer, NewCall, PeekedMessage, first_call_key,
};

/// Maximum time for which an empty lane waits for others, during a backlog.
const REMOVAL_DELAY: Duration = Duration::from_millis(100);

const READING: &str = "reading parked messages";
pub(crate) const REMOVING: &str = "removing a lane of parked messages";

pub(crate) struct NewCalls {
    service: Service,
    reads: CombinedStep<DueLane, PeekedMessage>,
    claims: CombinedStep<NewCall, (i64, Instant)>,
    answers: CombinedStep<NewAnswer, bool>,
    removals: CombinedStep<DueLane, ()>,
}

impl NewCalls {
    pub(super) fn new(service: &Service) -> Self {
        Self {
            service: service.clone(),
            reads: CombinedStep::new(),
            claims: CombinedStep::new(),
            answers: CombinedStep::new(),
            removals: CombinedStep::new(),
        }
    }

    /// Reads the first message of a lane, if it is due and has neither a failed attempt nor a call.
    pub(super) async fn peek(&self, lane: &DueLane) -> Option<PeekedMessage> {
        let service = &self.service;
        let read = |lanes: Vec<_>| {
            service.unless_lost(READING, async move {
                store_read!(service, READING, peek_messages(&lanes))
            })
        };
        self.reads.run(lane.clone(), Duration::ZERO, read).await
    }

    /// Adds and claims the call of a message, and commits.
    pub(super) async fn claim(
        &self,
        group: &str,
        lane: &DueLane,
        pending: &PendingCall<'_>,
        lease: Duration,
    ) -> Option<ClaimedCall> {
        let PendingCall {
            call,
            handler,
            taken,
            ..
        } = *pending;
        let (service, message_id) = (&self.service, taken.message.metadata.message_id.as_uuid());
        let row = CallRow {
            id: 0,
            name: call.name.to_owned(),
            consumer: handler.registration.consumer.to_owned(),
            idempotency_key: pending.idempotency_key.clone(),
            message_id,
            key: first_call_key(group, call.name, message_id),
            state: CallState::Running,
            attempts: 1,
            age: Duration::ZERO,
            lease,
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
                let mut writing = service.write_connection().await?;
                let claimed_at = Instant::now();
                let ids = service.store.claim_new_calls(writing.connection(), &calls);
                let ids = ids.await.map_err(Error::database(CLAIMING))?.into_iter();
                writing.finish().await?;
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
                store_write!(service, STORING, answer_new_calls(&answers))
            })
        };
        self.answers.run(answer, Duration::ZERO, store).await
    }

    /// Removes a lane if it is empty. Returns whether it is certainly gone.
    pub(crate) async fn remove_lane(&self, lane: &DueLane, has_backlog: bool) -> bool {
        let linger = if has_backlog {
            REMOVAL_DELAY
        } else {
            Duration::ZERO
        };
        let remove = |lanes| self.service.unless_lost(REMOVING, self.remove_all(lanes));
        self.removals
            .run(lane.clone(), linger, remove)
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
