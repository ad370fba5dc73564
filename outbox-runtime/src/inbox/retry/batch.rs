use std::collections::HashSet;

use super::lane::LaneRetries;
use crate::inbox::admission::{Ticket, Work};
use crate::inbox::attempt::Item;
use crate::inbox::handlers::Handler;
use crate::inbox::plan::{Way, plan};
use crate::store::{DueLane, Error, TakeResult, TakenMessage};

impl LaneRetries {
    /// Handles the first messages of these lanes in one transaction, then the second ones, and so on. Returns the lanes
    /// that must continue alone. Others that are left stay due.
    pub(super) async fn retry_together(
        &self,
        consumer: &str,
        mut lanes: Vec<DueLane>,
    ) -> Result<Vec<DueLane>, Error> {
        let attempts = &self.attempts;
        let connections = &self.context.connections;
        let admission = &attempts.admission;
        let crashes = &attempts.admission.crashes;
        let size = attempts.batching.size(consumer);
        let mut alone = Vec::new();
        while lanes.len() > 1 && !crashes.is_watching_retries() {
            let ticket = admission.admit(consumer, None, Work::Ordinary, None).await;
            let Some(mut ticket) = ticket.filter(Ticket::may_run) else {
                return Ok(Vec::new());
            };
            let running = ticket.start_unwatched().await;
            let mut transaction = connections.begin_checked().await?;
            let mut room = self.context.options.prefetch_bytes / connections.concurrency;
            let before = alone.len();
            let mut together = Vec::new();
            let mut seen = HashSet::new();
            for lane in std::mem::take(&mut lanes) {
                let TakeResult::Message(taken) = self.take(&mut transaction, &lane).await? else {
                    continue;
                };
                room = room.saturating_sub(taken.message.payload.len());
                match self.batch_key(&lane, &taken) {
                    Some((handler, key)) if seen.insert(key.clone()) => {
                        together.push((handler, taken, key));
                        lanes.push(lane);
                    }
                    _ => alone.push(lane),
                }
                if room == 0 {
                    break;
                }
            }
            if alone.len() > before || lanes.len() <= 1 {
                transaction.rollback().await?;
                drop(ticket);
                if alone.is_empty() && lanes.is_empty() {
                    self.wait_for_others().await;
                }
                continue;
            }
            let names: Vec<_> = lanes.iter().map(|lane| lane.lane.as_str()).collect();
            let items: Vec<_> = std::iter::zip(&names, &together)
                .map(|(lane, (handler, taken, key))| Item::parked(*handler, lane, taken, Some(key)))
                .collect();
            if attempts
                .run(&running, &items, Some(transaction))
                .await
                .is_err()
            {
                break;
            }
            let transaction = connections.begin_checked().await?;
            let gone = self.remove_lanes(transaction, consumer, &names).await?;
            lanes.retain(|lane| !gone.contains(&lane.lane));
            // The retry task forms batches of the new size.
            if !alone.is_empty() || attempts.batching.size(consumer) != size {
                return Ok(alone);
            }
        }
        alone.extend(lanes);
        Ok(alone)
    }

    /// Returns `None` unless the message is in the lane of its aggregate, and its way is a batch.
    fn batch_key(&self, lane: &DueLane, taken: &TakenMessage) -> Option<(Handler, String)> {
        let metadata = &taken.message.metadata;
        let handler = self.context.handlers.find(&lane.consumer, metadata)?;
        let way = plan(&self.attempts.facts_of_parked(handler, taken));
        let can_join = way == Way::Batch && lane.lane == metadata.lane();
        Some((
            handler,
            can_join.then(|| handler.key_in_batch(&taken.message))??,
        ))
    }
}
