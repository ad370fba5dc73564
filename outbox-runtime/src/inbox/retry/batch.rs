use std::collections::HashSet;

use super::lane::LaneRetries;
use crate::inbox::admission::{Ticket, Work};
use crate::inbox::attempt::Item;
use crate::inbox::handlers::Handler;
use crate::store::{DueLane, Error, TakeResult, TakenMessage};

impl LaneRetries {
    /// Handles the first messages of these lanes in one transaction, then the second ones, and so on. Returns the lanes
    /// that must continue alone. Others that are left stay due.
    pub(super) async fn retry_together(
        &self,
        consumer: &str,
        mut lanes: Vec<DueLane>,
    ) -> Result<Vec<DueLane>, Error> {
        let (attempts, connections) = (&self.attempts, &self.context.connections);
        let (admission, crashes) = (&attempts.admission, &attempts.admission.crashes);
        let (mut alone, size) = (Vec::new(), attempts.batching.size(consumer));
        while lanes.len() > 1 && !crashes.is_watching_retries() {
            let ticket = admission.admit(consumer, None, Work::Ordinary, None).await;
            let Some(mut ticket) = ticket.filter(Ticket::may_run) else {
                return Ok(Vec::new());
            };
            ticket.guard = Some(crashes.begin_unwatched().await);
            let mut transaction = connections.begin_checked().await?;
            let mut room = self.context.options.prefetch_bytes / connections.concurrency;
            let (mut together, mut seen, before) = (Vec::new(), HashSet::new(), alone.len());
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
            let mut items: Vec<_> = std::iter::zip(&names, &together)
                .map(|(lane, (handler, taken, key))| Item::parked(*handler, lane, taken, Some(key)))
                .collect();
            if attempts
                .run(&ticket, &mut items, Some(transaction))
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

    /// Returns `None` unless the message is untried, in the lane of its aggregate, and can be in a batch.
    fn batch_key(&self, lane: &DueLane, taken: &TakenMessage) -> Option<(Handler, String)> {
        let (message, metadata) = (&taken.message, &taken.message.metadata);
        let is_untried = taken.attempts == 0 && taken.call_id.is_none();
        let is_watched = self.attempts.admission.crashes.watches(metadata.message_id);
        let handler = self.context.handlers.find(&lane.consumer, metadata);
        let can_join = is_untried && !is_watched && lane.lane == metadata.lane();
        let handler = handler.filter(|_| can_join)?;
        Some((handler, self.attempts.batching.key(handler, message)?))
    }
}
