use std::sync::Mutex;

use crate::lock::lock;

/// Limits the messages in all running batches. Even if they hang, a quarter of `prefetch` is left for other consumers.
///
/// Each batch has a small part of its own, so that a hanging consumer fills its slots and is found to be stalled. The
/// rest goes to the batches that ask first. So a few fast batches are full, although many slow ones can run.
pub(crate) struct BatchBudget {
    own: usize,
    lendable: usize,
    lent: Mutex<usize>,
}

/// The room for one batch, until it is dropped.
pub(crate) struct BatchRoom<'a> {
    budget: &'a BatchBudget,
    pub(crate) messages: usize,
}

impl BatchBudget {
    /// `hanging` is the number of batches that can hang; `None` if no other consumer needs room.
    pub(crate) fn new(prefetch: usize, hanging: Option<usize>) -> Self {
        let all = prefetch - prefetch / 4;
        let own = hanging
            .map_or(prefetch, |batches| (all / batches).div_ceil(4))
            .max(1);
        let lendable = hanging.map_or(0, |batches| all.saturating_sub(own.saturating_mul(batches)));
        Self {
            own,
            lendable,
            lent: Mutex::new(0),
        }
    }

    pub(crate) const fn largest(&self) -> usize {
        self.own + self.lendable
    }

    /// The maximum size of a batch that starts now.
    pub(crate) fn free(&self) -> usize {
        self.largest() - *lock(&self.lent)
    }

    pub(crate) fn take(&self, wanted: usize) -> BatchRoom<'_> {
        let mut lent = lock(&self.lent);
        let messages = wanted.min(self.largest() - *lent);
        *lent += messages.saturating_sub(self.own);
        BatchRoom {
            budget: self,
            messages,
        }
    }
}

impl Drop for BatchRoom<'_> {
    fn drop(&mut self) {
        *lock(&self.budget.lent) -= self.messages.saturating_sub(self.budget.own);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hanging_batches_leave_a_quarter_and_the_first_one_is_full() {
        for (prefetch, hanging) in (32..600).flat_map(|all| (1..20).map(move |n| (all, n))) {
            let budget = BatchBudget::new(prefetch, Some(hanging));
            let rooms = Vec::from_iter((0..hanging).map(|_| budget.take(100)));
            assert!(rooms.iter().all(|room| room.messages > 0));
            assert!(
                rooms.iter().map(|room| room.messages).sum::<usize>() <= prefetch - prefetch / 4
            );
            assert!(prefetch < 256 || rooms[0].messages == 100);
            drop(rooms);
            assert_eq!(budget.free(), budget.largest());
        }
        assert_eq!(BatchBudget::new(200, None).take(300).messages, 200);
    }
}
