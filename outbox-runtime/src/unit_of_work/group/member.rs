use std::collections::HashMap;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock};

use futures_util::future::BoxFuture;
use tokio::task::yield_now;

use super::pending::{RowKey, row_key};
use super::queries::Queries;
use crate::lock::lock;
use crate::service::WriteTransaction;
use crate::store::{Backend, CombinedWrites, Error, RowLock, TableMapping};
use crate::unit_of_work::Outbox;

/// Maximum number of members whose writes are collected together. Those of failed handlers stay until then.
const MAX_COLLECTED: usize = 1_024;

type Writes<DB> = Arc<Mutex<CombinedWrites<DB>>>;

/// Begins the transaction of a member that leaves, or has its handler cancelled. The member runs it, because its handler
/// may block the task.
pub(crate) type Leaving =
    Box<dyn FnOnce() -> BoxFuture<'static, Option<WriteTransaction>> + Send + Sync>;

/// What the members of a group share.
pub(crate) struct Group<DB: Backend> {
    pub(super) outbox: Outbox<DB>,
    pub(super) queries: Queries<DB>,
    pub(super) kind: Kind,
    joined: AtomicUsize,
    /// Collects the writes of the members that save next.
    writes: Mutex<Option<Writes<DB>>>,
}

pub(super) enum Kind {
    /// The members have one transaction and one task.
    Batch(Arc<Host>),
    /// The members have no transaction, and commit with those that end at the same time.
    SharedCommits,
}

/// What the members of a batch know about the task that runs them.
#[derive(Default)]
pub(super) struct Host {
    /// The number of the member that has used a row first.
    owners: Mutex<HashMap<RowKey, usize>>,
    /// How often the task has polled its members.
    pub(super) polls: AtomicUsize,
    /// Whether a member has blocked the task while it waited for an answer.
    pub(super) is_blocked: AtomicBool,
}

/// The link of a unit of work to its group.
pub(crate) struct Member<DB: Backend> {
    pub(super) group: Arc<Group<DB>>,
    pub(crate) number: usize,
    writes: OnceLock<Writes<DB>>,
    leaving: Option<Leaving>,
}

impl<DB: Backend> Group<DB> {
    pub(super) fn new(outbox: &Outbox<DB>, kind: Kind) -> Arc<Self> {
        Arc::new(Self {
            outbox: outbox.clone(),
            queries: Queries::new(),
            kind,
            joined: AtomicUsize::new(0),
            writes: Mutex::default(),
        })
    }

    pub(super) fn add_member(self: &Arc<Self>, leaving: Leaving) -> Member<DB> {
        let number = self.joined.fetch_add(1, Ordering::Relaxed);
        if number.is_multiple_of(MAX_COLLECTED) {
            self.end_collection();
        }
        Member {
            group: Arc::clone(self),
            number,
            writes: OnceLock::new(),
            leaving: Some(leaving),
        }
    }

    /// Members that have not saved yet get other statements than those that have.
    pub(crate) fn end_collection(&self) {
        *lock(&self.writes) = None;
    }
}

impl<DB: Backend> Member<DB> {
    /// The combined writes to which it adds its own.
    pub(crate) fn writes(&self) -> MutexGuard<'_, CombinedWrites<DB>> {
        lock(self.writes.get_or_init(|| {
            let new = || Arc::new(Mutex::new(CombinedWrites::new()));
            Arc::clone(lock(&self.group.writes).get_or_insert_with(new))
        }))
    }

    /// Begins a transaction of its own. Without one, its handler is cancelled, because it could ignore an error. Only one
    /// that blocks its task gets the error.
    pub(crate) async fn leave(&mut self) -> Result<WriteTransaction, Error> {
        let begin = self.leaving.take().ok_or(Error::MustRollBack)?;
        if let Some(transaction) = begin().await {
            return Ok(transaction);
        }
        yield_now().await;
        Err(Error::MustRollBack)
    }

    /// Returns `false` if another member has this aggregate.
    pub(crate) fn reserve(&self, table: &TableMapping, id: &str) -> bool {
        match &self.group.kind {
            Kind::Batch(host) => {
                *lock(&host.owners)
                    .entry(row_key(table, id))
                    .or_insert(self.number)
                    == self.number
            }
            Kind::SharedCommits => true,
        }
    }

    /// Returns `false` if the group can't load this aggregate for it.
    pub(super) fn prepare_load(&self, table: &TableMapping, id: &str, row_lock: RowLock) -> bool {
        match &self.group.kind {
            Kind::Batch(_) => self.reserve(table, id),
            Kind::SharedCommits => row_lock == RowLock::None,
        }
    }
}

/// Writes the aggregates of members whose batches are combinable. The caller must roll back after an error.
pub(super) async fn write_combined<DB: Backend>(
    connection: &mut DB::Connection,
    mut members: Vec<&Member<DB>>,
) -> Result<(), Error> {
    let collection = |member: &Member<DB>| member.writes.get().map(|all| Arc::as_ptr(all).addr());
    members.sort_unstable_by_key(|member| (collection(member), member.number));
    let mut writes = Vec::new();
    for same in members.chunk_by(|a, b| collection(a) == collection(b)) {
        if let Some(all) = same.first().and_then(|member| member.writes.get()) {
            writes.extend(lock(all).of(&Vec::from_iter(same.iter().map(|member| member.number))));
        }
    }
    for write in writes {
        DB::write_combined(connection, write).await?;
    }
    Ok(())
}
