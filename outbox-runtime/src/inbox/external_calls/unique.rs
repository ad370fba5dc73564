//! Lets one run of a unique job finish the waiting jobs of its key.
//!
//! The jobs of one key are parked in one lane, so they run one at a time in all instances. The first claim of a job notes the
//! last message of that lane. An event is committed before it is parked, so the run sees the change of each message up to that
//! one. If the run succeeds, the next message that is taken from the lane finishes them all without a run.
//!
//! The note is in the lane's row. So a crash or another instance changes nothing, and a failed or cancelled job covers none.

use super::request::PendingCall;
use super::steps::ExternalCalls;
use crate::service::WriteTransaction;
use crate::store::{DueLane, Error, MessageToPark, ParkReason, ParkResult};

impl PendingCall<'_> {
    fn unique_lane(&self) -> Option<&str> {
        self.position.as_ref()?.lane.as_deref()
    }

    pub(super) fn is_unique_in(&self, lane: &DueLane) -> bool {
        self.unique_lane() == Some(&lane.lane)
    }
}

impl ExternalCalls {
    /// Stores the key of a taken job if a run has covered it, and returns whether it has.
    pub(super) async fn merge_unique(
        &self,
        transaction: &mut WriteTransaction,
        lane: &DueLane,
        pending: &PendingCall<'_>,
    ) -> Result<bool, Error> {
        if !pending.is_unique_in(lane) || pending.taken.call_id.is_some() {
            return Ok(false);
        }
        let store = self.context.store();
        let key = &pending.idempotency_key;
        let merged = store.merge_unique(transaction.connection(), lane, pending.taken, key);
        let merged = merged
            .await
            .map_err(Error::database("merging unique jobs"))?;
        for _ in 0..merged.unwrap_or_default() {
            self.context.counters.duplicate(&lane.consumer);
        }
        Ok(merged.is_some())
    }

    /// Parks a taken job in the lane of its key, if a program without its handler or an earlier release has parked it in
    /// another one. Returns whether it has.
    pub(crate) async fn move_unique(
        &self,
        transaction: &mut WriteTransaction,
        lane: &DueLane,
        pending: &PendingCall<'_>,
    ) -> Result<bool, Error> {
        if pending.unique_lane().is_none_or(|own| own == lane.lane) {
            return Ok(false);
        }
        let key = Some(&*pending.idempotency_key);
        let message = &pending.taken.message;
        let to_park = MessageToPark::untried(&lane.consumer, key, message, ParkReason::Queue);
        let parked = self.attempts.parking.park_in(transaction, to_park).await?;
        Ok(matches!(parked, ParkResult::First | ParkResult::Behind))
    }
}
