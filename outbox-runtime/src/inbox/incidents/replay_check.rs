//! Messages that the broker delivers again after the consumer group's position was lost or rewound.
//!
//! The inbox recognises them, unless retention has removed their keys. Such a message becomes a dead letter, until an
//! operator decides about its replay (`crate::incidents`). Only marked messages (`replay_tracker.rs`) without a key
//! need a statement. It runs after the key is reserved, so it sees a retention that has just removed the key.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::time::Instant;

use super::replay_tracker::replay_of;
use crate::coordination::incidents::Resolution;
use crate::inbox::context::Context;
use crate::inbox::failure::Failure;
use crate::inbox::keys::KeyedMessage;
use crate::lock::lock;
use crate::service::WriteTransaction;
use crate::store::{Error, FailureCode};

/// How far the broker's clock may be ahead of the database's, in milliseconds.
const CLOCK_SKEW: i64 = 60_000;
/// The longest time between the check of a message and the commit of its dead letter.
const MAX_PARKING: Duration = Duration::from_secs(60);

const CHECKING: &str = "checking a replayed message";

/// Applies the decisions of operators to replayed messages.
pub(crate) struct ReplayCheck {
    context: Arc<Context>,
    /// The replays whose messages this instance has recently refused, each with the last time.
    refusals: Mutex<BTreeMap<String, Instant>>,
}

impl ReplayCheck {
    pub(crate) fn new(context: &Arc<Context>) -> Self {
        Self {
            context: Arc::clone(context),
            refusals: Mutex::default(),
        }
    }

    /// Whether an operator has dropped a message whose key is not in the inbox. Fails if it needs a decision.
    pub(crate) async fn is_dropped(
        &self,
        transaction: &mut WriteTransaction,
        keyed: KeyedMessage<'_>,
    ) -> Result<bool, Failure> {
        let (consumer, metadata) = (keyed.handler.registration.consumer, &keyed.message.metadata);
        let Some((replay, published_at)) = replay_of(metadata) else {
            return Ok(false);
        };
        let (connection, store) = (transaction.connection(), self.context.store());
        let state = store.replay_state(connection, consumer, &metadata.event_type, replay.0);
        let (removed_until, decision) = state.await.map_err(Error::database(CHECKING))?;
        if removed_until.is_none_or(|until| until.saturating_add(CLOCK_SKEW) < published_at) {
            return Ok(false);
        }
        if let Some(decision) = decision {
            return Ok(decision == Resolution::Drop.as_str());
        }
        lock(&self.refusals).insert(replay.0.to_owned(), Instant::now());
        Err(Failure {
            replay_id: Some(replay.0.to_owned()),
            ..Failure::refused_as(
                FailureCode::Replay,
                replay.cause(self.context.service.name()),
            )
        })
    }

    /// The ids of the replays whose messages were refused recently.
    pub(super) fn refused(&self) -> Vec<String> {
        lock(&self.refusals).keys().cloned().collect()
    }

    /// Forgets the refusals whose dead letters are committed.
    pub(super) fn forget_parked(&self) {
        lock(&self.refusals).retain(|_, at| at.elapsed() < MAX_PARKING);
    }
}
