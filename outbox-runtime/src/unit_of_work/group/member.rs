use std::collections::HashMap;
use std::future::{pending, poll_fn};
use std::pin::Pin;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use std::task::Poll;

use super::queries::Queries;
use crate::lock::lock;
use crate::store::{Backend, CombinedWrites, TableMapping};

/// What the members of a group share.
pub(crate) struct Group<DB: Backend> {
    pub(super) queries: Queries<DB>,
    /// The member that has a row, by its table and id. Two types of aggregates can have the same table.
    owners: Mutex<HashMap<(&'static str, String), usize>>,
    writes: Mutex<CombinedWrites<DB>>,
}

/// The link of a unit of work to its group.
pub(crate) struct Member<DB: Backend> {
    pub(crate) group: Arc<Group<DB>>,
    pub(crate) number: usize,
    has_left: Arc<AtomicBool>,
}

impl<DB: Backend> Group<DB> {
    pub(super) fn new() -> Self {
        Self {
            queries: Queries::new(),
            owners: Mutex::default(),
            writes: Mutex::new(CombinedWrites::new()),
        }
    }

    pub(crate) fn writes(&self) -> MutexGuard<'_, CombinedWrites<DB>> {
        lock(&self.writes)
    }
}

impl<DB: Backend> Member<DB> {
    pub(super) fn new(group: &Arc<Group<DB>>, number: usize) -> Self {
        Self {
            group: Arc::clone(group),
            number,
            has_left: Arc::default(),
        }
    }

    /// Never returns, because the handler could ignore an error.
    pub(crate) async fn leave<T>(&self) -> T {
        self.has_left.store(true, Ordering::Relaxed);
        pending().await
    }

    /// Leaves if another member has this aggregate.
    pub(crate) async fn reserve(&self, table: &'static TableMapping, id: String) {
        let owner = *lock(&self.group.owners)
            .entry((&table.root.name, id))
            .or_insert(self.number);
        if owner != self.number {
            self.leave::<()>().await;
        }
    }

    /// Runs the handler until it ends or leaves.
    pub(super) async fn unless_left<F: Future>(
        &self,
        mut handler: Pin<&mut F>,
    ) -> Option<F::Output> {
        poll_fn(|context| match handler.as_mut().poll(context) {
            _ if self.has_left.load(Ordering::Relaxed) => Poll::Ready(None),
            polled => polled.map(Some),
        })
        .await
    }
}

impl<DB: Backend> Clone for Member<DB> {
    fn clone(&self) -> Self {
        Self {
            group: Arc::clone(&self.group),
            number: self.number,
            has_left: Arc::clone(&self.has_left),
        }
    }
}
