//! The idempotency keys of the attempts of this instance.
//!
//! An inbox row makes a second attempt with its key wait. A message that shares its commit has no row while its handler
//! runs, so it holds its key here.

use std::collections::HashMap;
use std::collections::hash_map::Entry;
use std::hash::{BuildHasher, RandomState};
use std::sync::Mutex;

use tokio::sync::Notify;

use crate::lock::lock;

/// It stores hashes. Keys with equal ones are kept apart without need, which does no harm.
#[derive(Default)]
pub(crate) struct KeysInUse {
    hasher: RandomState,
    uses: Mutex<HashMap<u64, KeyUse>>,
    released: Notify,
}

#[derive(Default)]
struct KeyUse {
    holders: usize,
    /// Whether an attempt with its own transaction has had the key.
    was_reserved: bool,
    is_exclusive: bool,
}

/// Holds a key until it is dropped.
pub(crate) struct HeldKey<'a> {
    all: &'a KeysInUse,
    hash: u64,
}

impl KeysInUse {
    /// Holds a key that no other attempt has. Others don't wait for it yet, because they may have the permit that the
    /// holder needs.
    pub(super) fn hold_if_free(&self, consumer: &str, key: &str) -> Option<HeldKey<'_>> {
        let hash = self.hasher.hash_one((consumer, key));
        match lock(&self.uses).entry(hash) {
            Entry::Vacant(entry) => entry.insert(KeyUse::default()).holders = 1,
            Entry::Occupied(_) => return None,
        }
        Some(HeldKey { all: self, hash })
    }

    /// Holds a key for an attempt with its own transaction, after the end of an exclusive holder.
    pub(crate) async fn hold(&self, consumer: &str, key: &str) -> HeldKey<'_> {
        let hash = self.hasher.hash_one((consumer, key));
        loop {
            let released = self.released.notified();
            if let used @ KeyUse {
                is_exclusive: false,
                ..
            } = lock(&self.uses).entry(hash).or_default()
            {
                (used.holders, used.was_reserved) = (used.holders + 1, true);
                return HeldKey { all: self, hash };
            }
            released.await;
        }
    }
}

impl HeldKey<'_> {
    /// Makes others wait. Returns `false` if one has had the key since this hold began.
    pub(super) fn make_exclusive(&mut self) -> bool {
        lock(&self.all.uses)
            .get_mut(&self.hash)
            .is_some_and(|used| {
                used.is_exclusive = !used.was_reserved;
                used.is_exclusive
            })
    }
}

impl Drop for HeldKey<'_> {
    fn drop(&mut self) {
        if let Entry::Occupied(mut used) = lock(&self.all.uses).entry(self.hash) {
            used.get_mut().holders -= 1;
            if used.get().holders == 0 && used.remove().is_exclusive {
                self.all.released.notify_waiters();
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::pin::pin;

    use futures_util::FutureExt;

    use super::*;

    #[test]
    fn an_attempt_waits_for_a_running_handler_with_its_key() {
        let keys = KeysInUse::default();
        let mut shared = keys.hold_if_free("billing", "7").unwrap();
        assert!(
            keys.hold_if_free("billing", "7").is_none() && keys.hold_if_free("mail", "7").is_some()
        );
        assert!(shared.make_exclusive());
        let mut own = pin!(keys.hold("billing", "7"));
        assert!(own.as_mut().now_or_never().is_none());
        drop(shared);
        assert!(own.now_or_never().is_some());
        assert!(lock(&keys.uses).is_empty());
    }

    #[test]
    fn an_attempt_outdates_an_earlier_check_of_its_key() {
        let keys = KeysInUse::default();
        let mut shared = keys.hold_if_free("billing", "7").unwrap();
        drop(keys.hold("billing", "7").now_or_never().unwrap());
        assert!(!shared.make_exclusive());
    }
}
