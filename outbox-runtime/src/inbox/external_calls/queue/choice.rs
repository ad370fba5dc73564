//! Chooses the lanes of a queue that start next.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::time::Duration;
use std::{iter, mem};

use tokio::time::Instant;

use super::turns::Turns;
use super::{Chosen, Queue, limit};
use crate::lock::lock;
use crate::store::{DueLane, Place, Session, SqlResult, Store};

/// The microseconds that a claim takes at most, usually. Under a rate limit, only the tokens of this time are asked for at
/// once, because the first claim gets a token, whatever its turn.
const CLAIM_TIME: i64 = 20_000;

/// The lanes to start, and the time after which more can start without a signal.
pub(crate) struct Choice {
    pub(crate) lanes: Vec<DueLane>,
    pub(crate) wait: Duration,
}

impl Queue {
    /// Frees the slots of the lanes whose tasks have ended.
    pub(crate) fn keep_running(&self, is_running: impl Fn(&str) -> bool) {
        lock(&self.state).chosen.retain(|lane, _| is_running(lane));
    }

    pub(crate) fn free_slots(&self) -> usize {
        let chosen = &lock(&self.state).chosen;
        let free = self.call.concurrency.saturating_sub(chosen.len());
        let Some(spacing) = self.call.spacing else {
            return free;
        };
        let tokens = usize::try_from(CLAIM_TIME / spacing.max(1)).unwrap_or_default() + 1;
        let asking = chosen.values().filter(|one| !one.is_claimed).count();
        free.min(tokens.saturating_sub(asking))
    }

    /// Chooses due lanes for the free slots. It leaves out those in `busy`, which have a task in this instance.
    pub(crate) async fn choose(
        &self,
        store: &Store,
        connection: &mut dyn Session,
        mut busy: BTreeSet<String>,
    ) -> SqlResult<Choice> {
        let mut lanes = Vec::new();
        let not_before = lock(&self.state).not_before;
        if let Some(wait) = not_before.and_then(|at| at.checked_duration_since(Instant::now())) {
            return Ok(Choice { lanes, wait });
        }
        // The lane of a running job is due when its claim ends.
        let wait = store.until_next_lane(connection, self.consumer).await?;
        let wait = wait.unwrap_or(Duration::MAX);
        let places = store.places(connection, self.consumer).await?;
        let (taken, ended): (Vec<_>, Vec<_>) = places.into_iter().partition(Place::is_taken);
        let running = self.running(&taken);
        let room = limit(self.call.queue.total).saturating_sub(running.values().sum());
        let free = self.free_slots().min(room);
        if free == 0 {
            return Ok(Choice { lanes, wait });
        }
        let keys = self
            .next_keys(store, connection, free + running.len())
            .await?;
        let mut turns = Turns::new(keys, running, limit(self.call.queue.each));
        // A lane with a task is due only before its claim, or after its result.
        let most = free + busy.len();
        let mut due = BTreeMap::<String, VecDeque<DueLane>>::new();
        while lanes.len() < free
            && let Some(key) = turns.take()
        {
            if !due.contains_key(&key) {
                let first = store
                    .lanes_of_key(connection, self.consumer, &key, most)
                    .await?;
                let interrupted = ended.iter().filter_map(|one| self.interrupted(one, &key));
                due.insert(key.clone(), interrupted.chain(first).collect());
            }
            let of_key = due.entry(key.clone()).or_default();
            if let Some(lane) =
                iter::from_fn(|| of_key.pop_front()).find(|one| busy.insert(one.lane.clone()))
            {
                self.give_slot(&lane);
                lanes.push(lane);
                turns.started(key);
            }
        }
        Ok(Choice { lanes, wait })
    }

    /// The number of jobs of each key that have a place, or are about to get one in this instance.
    fn running(&self, taken: &[Place]) -> BTreeMap<String, usize> {
        let state = lock(&self.state);
        let asking = state.chosen.values().filter(|one| !one.is_claimed);
        let mut running = BTreeMap::new();
        for key in asking
            .map(|one| &one.key)
            .chain(taken.iter().map(|one| &one.key))
        {
            *running.entry(key.clone()).or_default() += 1;
        }
        running
    }

    /// At least `wanted` keys with a due lane, or all of them. They follow the last one that was chosen, as in a ring.
    async fn next_keys(
        &self,
        store: &Store,
        connection: &mut dyn Session,
        wanted: usize,
    ) -> SqlResult<Vec<String>> {
        let mut after = lock(&self.state).last_key.clone();
        let mut keys = Vec::new();
        let mut has_restarted = after.is_empty();
        while keys.len() < wanted {
            let next = store
                .next_queue_keys(connection, self.consumer, &after, wanted)
                .await?;
            if next.is_empty() && mem::replace(&mut has_restarted, true) {
                break;
            }
            after = next.last().cloned().unwrap_or_default();
            for key in next {
                if keys.contains(&key) {
                    return Ok(keys);
                }
                keys.push(key);
            }
        }
        Ok(keys)
    }

    /// The lane of a job whose instance has ended before its handler has committed. It goes before the backlog of its key.
    fn interrupted(&self, place: &Place, key: &str) -> Option<DueLane> {
        Some(DueLane {
            consumer: self.consumer.to_owned(),
            lane: place.lane.clone().filter(|_| place.key == key)?,
            queue_key: key.to_owned(),
            ..DueLane::default()
        })
    }

    fn give_slot(&self, lane: &DueLane) {
        let mut state = lock(&self.state);
        let chosen = Chosen {
            key: lane.queue_key.clone(),
            after: mem::replace(&mut state.last_key, lane.queue_key.clone()),
            is_claimed: false,
        };
        state.chosen.insert(lane.lane.clone(), chosen);
    }
}
