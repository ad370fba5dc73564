//! Which key of a queue starts a job next. It has no I/O.

use std::collections::{BTreeMap, VecDeque};

/// The keys that have a due job, in the order of their turns.
pub(super) struct Turns {
    waiting: VecDeque<String>,
    /// The number of running jobs of each key, in all instances.
    running: BTreeMap<String, usize>,
    each: usize,
}

impl Turns {
    pub(super) fn new(waiting: Vec<String>, running: BTreeMap<String, usize>, each: usize) -> Self {
        let waiting = waiting.into();
        Self {
            waiting,
            running,
            each,
        }
    }

    /// Takes the first of the keys with the fewest running jobs, unless it is at its limit.
    pub(super) fn take(&mut self) -> Option<String> {
        let running = |key| self.running.get(key).copied().unwrap_or(0);
        let (fewest, index) = self.waiting.iter().map(running).zip(0..).min()?;
        self.waiting.remove(index).filter(|_| fewest < self.each)
    }

    /// Puts a key back that has started a job.
    pub(super) fn started(&mut self, key: String) {
        *self.running.entry(key.clone()).or_default() += 1;
        self.waiting.push_back(key);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_key_passes_one_with_fewer_running_jobs_or_its_limit() {
        for seed in 0..200 {
            let mut rng = fastrand::Rng::with_seed(seed);
            let keys = Vec::from_iter((0..rng.usize(1..8)).map(|key| key.to_string()));
            let mut running =
                BTreeMap::from_iter(keys.iter().map(|key| (key.clone(), rng.usize(0..4))));
            let each = rng.usize(1..6);
            let mut turns = Turns::new(keys, running.clone(), each);
            while let Some(key) = turns.take() {
                assert_eq!(Some(&running[&key]), running.values().min());
                assert!(running[&key] < each);
                running.insert(key.clone(), running[&key] + 1);
                turns.started(key);
            }
            assert!(running.values().all(|&count| count >= each));
        }
    }

    #[test]
    fn equal_keys_start_in_the_order_of_their_turns() {
        let keys = ["m", "z", "a"].map(str::to_owned);
        let mut turns = Turns::new(keys.into(), BTreeMap::new(), 2);
        let mut order = String::new();
        while let Some(key) = turns.take() {
            order += &key;
            turns.started(key);
        }
        assert_eq!(order, "mzamza");
    }
}
