//! Passes the slot of an answered call on to the next call, within one commit.
//!
//! A crash may leave at most `concurrency` results unknown. If a call kept its slot until its answer has committed, each slot
//! would wait for two commits in a row: that answer, and the next claim. So a call frees its slot before, and leaves a
//! *handover* instead. Each claim first takes a handover if there is one, and commits only with or after that answer.
//!
//! If that answer is not stored within a second, the next message continues as a parked one, and the slot stays in use until the
//! answer is stored.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Mutex;
use std::time::Duration;

use tokio::time::timeout;
use tokio_util::sync::{CancellationToken, DropGuard};

use crate::inbox::admission::Ticket;
use crate::lock::lock;

/// The handovers that no claim has taken, by the name of the call. A call has at most `concurrency`.
pub(super) struct Handovers(BTreeMap<&'static str, Mutex<VecDeque<Handover>>>);

/// A slot that a call has freed before its answer is stored.
pub(super) struct Handover {
    pub(super) call_id: i64,
    stored: CancellationToken,
}

impl Handovers {
    pub(super) fn new(calls: impl Iterator<Item = &'static str>) -> Self {
        Self(calls.map(|name| (name, Mutex::default())).collect())
    }

    /// Frees the slot of an answered call. Drop the result once the answer is stored.
    pub(super) fn offer(
        &self,
        call: &str,
        call_id: i64,
        ticket: &mut Ticket<'_>,
    ) -> Option<DropGuard> {
        let stored = CancellationToken::new();
        let guard = stored.clone().drop_guard();
        lock(self.0.get(call)?).push_back(Handover { call_id, stored });
        ticket.free_slot();
        Some(guard)
    }

    /// Takes the oldest handover whose answer is not stored. The caller must have a slot.
    pub(super) fn take(&self, call: &str) -> Option<Handover> {
        let mut queue = lock(self.0.get(call)?);
        std::iter::from_fn(|| queue.pop_front()).find(|one| !one.stored.is_cancelled())
    }
}

impl Handover {
    /// Waits until the answer is stored. If `limit` passes or the consumer stops first, the ticket loses its slot and
    /// may not run. A task then holds that slot until the answer is stored.
    pub(super) async fn wait(
        &self,
        ticket: &mut Ticket<'_>,
        limit: Duration,
        stop: &CancellationToken,
    ) {
        let stored = stop.run_until_cancelled(timeout(limit, self.stored.cancelled()));
        if !matches!(stored.await, Some(Ok(()))) {
            let (slot, stored) = (ticket.give_up_slot(), self.stored.clone());
            tokio::spawn(async move {
                stored.cancelled().await;
                drop(slot);
            });
        }
    }
}
