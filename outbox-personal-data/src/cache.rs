//! Keeps recent answers of the key service, for a limited time.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use hashlink::LinkedHashMap;
use tokio::time::Instant;

use crate::service::{KeyId, KeyState, Subject};

#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) enum Lookup {
    Id(KeyId),
    Subject(Subject),
    /// Like `Subject`, after a check that no tenant has the id.
    WithoutTenant(Subject),
}

pub(crate) struct Cache {
    capacity: usize,
    lifetime: Duration,
    entries: Mutex<Entries>,
}

#[derive(Default)]
struct Entries {
    /// In the order of insertion.
    states: LinkedHashMap<Lookup, (Instant, KeyState)>,
    /// Number of calls of `clear`.
    generation: u64,
}

/// The start of a request to the key service. The answer can be as old as this.
#[derive(Clone, Copy)]
pub(crate) struct Request {
    started: Instant,
    generation: u64,
}

impl Cache {
    pub(crate) fn new(capacity: usize, lifetime: Duration) -> Self {
        Self {
            capacity,
            lifetime,
            entries: Mutex::default(),
        }
    }

    pub(crate) fn get(&self, lookup: &Lookup) -> Option<KeyState> {
        let mut entries = self.lock();
        let states = &mut entries.states;
        let is_expired = |started: &Instant| started.elapsed() >= self.lifetime;
        while (states.front()).is_some_and(|(_, (started, _))| is_expired(started)) {
            states.pop_front();
        }
        // A slow answer is behind entries that expire later.
        let (started, state) = states.get(lookup)?;
        (!is_expired(started)).then(|| state.clone())
    }

    pub(crate) fn start_request(&self) -> Request {
        Request {
            started: Instant::now(),
            generation: self.lock().generation,
        }
    }

    /// Keeps an answer, unless the key is missing or an erasure has overtaken the request.
    pub(crate) fn insert(&self, request: Request, lookup: Lookup, state: &KeyState) {
        let mut entries = self.lock();
        if matches!(state, KeyState::Missing) || entries.generation != request.generation {
            return;
        }
        let entry = (request.started, state.clone());
        entries.states.insert(lookup, entry);
        if entries.states.len() > self.capacity {
            entries.states.pop_front();
        }
    }

    pub(crate) fn clear(&self) {
        let mut entries = self.lock();
        entries.states.clear();
        entries.generation += 1;
    }

    fn lock(&self) -> MutexGuard<'_, Entries> {
        self.entries.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
