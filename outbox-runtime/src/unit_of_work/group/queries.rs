//! The queries that are answered for several members together: loads, new ids, and the facts about a table.
//!
//! A member that gets no answer leaves its group, and runs the query itself.

use std::collections::HashMap;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use std::{mem, ptr};

use sqlx::error::BoxDynError;
use tokio::sync::{Notify, oneshot};
use tokio::task::coop::unconstrained;
use tokio::time::timeout;

use super::member::{Group, Host, Kind, Member};
use crate::lock::lock;
use crate::service::WriteTransaction;
use crate::store::{
    Backend, Error, Facts, LoadedRows, Output, RowLock, SqlResult, Table, TableMapping,
};

/// Maximum number of ids in a statement. It is a power of two.
const MAX_IDS: usize = 512;
/// Interval at which a member of a batch checks whether it blocks the task that must answer it.
const BLOCK_CHECK: Duration = Duration::from_millis(100);

/// The id of an aggregate, without its type.
pub(crate) struct AnyId<DB: Backend> {
    pub(crate) text: String,
    pub(crate) write: Box<WriteId<DB>>,
}

type WriteId<DB> = dyn Fn(&mut Output<'_, DB>) -> Result<(), BoxDynError> + Send + Sync;
/// Returns the id in a row as a text.
type ReadId<DB> = fn(&<DB as sqlx::Database>::Row) -> SqlResult<String>;
/// The rows of a query, and the index of an aggregate's own one. Each member decodes its aggregates itself.
type Found<DB> = (Arc<LoadedRows<DB>>, usize);

/// The unanswered queries of a group.
pub(super) struct Queries<DB: Backend> {
    open: Mutex<Open<DB>>,
    asked: Notify,
}

struct Open<DB: Backend> {
    loads: Vec<Load<DB>>,
    facts: Vec<(&'static TableMapping, oneshot::Sender<Arc<Facts>>)>,
    new_ids: Vec<NewIds<DB>>,
}

struct Load<DB: Backend> {
    table: &'static TableMapping,
    lock: RowLock,
    ids: Vec<AnyId<DB>>,
    read_id: ReadId<DB>,
    answer: oneshot::Sender<Vec<Found<DB>>>,
}

struct NewIds<DB: Backend> {
    table: &'static Table,
    id_type: DB::TypeInfo,
    count: usize,
    answer: oneshot::Sender<Vec<DB::Row>>,
}

impl<DB: Backend> Default for Open<DB> {
    fn default() -> Self {
        Self {
            loads: Vec::new(),
            facts: Vec::new(),
            new_ids: Vec::new(),
        }
    }
}

impl<DB: Backend> Queries<DB> {
    pub(super) fn new() -> Self {
        Self {
            open: Mutex::default(),
            asked: Notify::new(),
        }
    }
}

impl<DB: Backend> Member<DB> {
    pub(crate) async fn load(
        &self,
        table: &'static TableMapping,
        ids: Vec<AnyId<DB>>,
        read_id: ReadId<DB>,
        lock: RowLock,
    ) -> Option<Vec<Found<DB>>> {
        if !ids
            .iter()
            .all(|id| self.prepare_load(table, &id.text, lock))
        {
            return None;
        }
        self.ask(|open, answer| {
            open.loads.push(Load {
                table,
                lock,
                ids,
                read_id,
                answer,
            })
        })
        .await
    }

    pub(crate) async fn facts(&self, table: &'static TableMapping) -> Option<Arc<Facts>> {
        self.ask(|open, answer| open.facts.push((table, answer)))
            .await
    }

    pub(crate) async fn next_ids(
        &self,
        table: &'static Table,
        id_type: DB::TypeInfo,
        count: usize,
    ) -> Option<Vec<DB::Row>> {
        self.ask(|open, answer| {
            open.new_ids.push(NewIds {
                table,
                id_type,
                count,
                answer,
            })
        })
        .await
    }

    async fn ask<A>(&self, add: impl FnOnce(&mut Open<DB>, oneshot::Sender<A>)) -> Option<A> {
        let (sender, answer) = oneshot::channel();
        add(&mut lock(&self.group.queries.open), sender);
        self.group.queries.asked.notify_one();
        // Otherwise, Tokio would pause a large group in the middle, and its next query would be divided.
        match &self.group.kind {
            Kind::Batch(host) => unconstrained(Box::pin(host.unless_blocked(answer))).await,
            Kind::SharedCommits => unconstrained(answer).await.ok(),
        }
    }
}

impl Host {
    /// A member that wakes without a poll of the host is run by a `block_on` of its handler, and would wait for ever.
    async fn unless_blocked<A>(&self, mut answer: oneshot::Receiver<A>) -> Option<A> {
        while !self.is_blocked.load(Ordering::Relaxed) {
            let polls = self.polls.load(Ordering::Relaxed);
            if let Ok(answer) = timeout(BLOCK_CHECK, &mut answer).await {
                return answer.ok();
            }
            let is_blocked = self.polls.load(Ordering::Relaxed) == polls;
            self.is_blocked.fetch_or(is_blocked, Ordering::Relaxed);
        }
        None
    }
}

impl<DB: Backend> Group<DB> {
    /// Notified when a member has asked.
    pub(crate) const fn asked(&self) -> &Notify {
        &self.queries.asked
    }

    /// The number of members that wait for an answer.
    pub(crate) fn waiting(&self) -> usize {
        let open = lock(&self.queries.open);
        open.loads.len() + open.facts.len() + open.new_ids.len()
    }

    /// Leaves the open queries without an answer.
    pub(crate) fn refuse(&self) {
        drop(mem::take(&mut *lock(&self.queries.open)));
    }

    /// Answers the open queries, with one statement for each kind and table.
    pub(crate) async fn answer(&self, transaction: &mut WriteTransaction) -> Result<(), Error> {
        let mut open = mem::take(&mut *lock(&self.queries.open));
        let locked = open.loads.iter().find(|one| one.lock == RowLock::ForUpdate);
        let batch_lock =
            locked.and_then(|one| transaction.missing_batch_lock(&one.table.root.name));
        let (connection, inner) = (transaction.connection().typed::<DB>()?, &self.outbox.inner);
        let answer = async {
            if let Some(batch_lock) = batch_lock {
                DB::take_batch_lock(connection, self.outbox.names(), batch_lock).await?;
            }
            while let Some(&Load { table, lock, .. }) = open.loads.first() {
                let same = Vec::from_iter(
                    open.loads
                        .extract_if(.., |one| ptr::eq(one.table, table) && one.lock == lock),
                );
                answer_loads(connection, same).await?;
            }
            for (table, answer) in open.facts {
                drop(answer.send(match inner.store.facts.get(table) {
                    Some(facts) => facts,
                    None => inner.store.facts.read::<DB>(connection, table).await?,
                }));
            }
            while let Some(first) = open.new_ids.first() {
                let (table, id_type) = (first.table, first.id_type.clone());
                let same =
                    Vec::from_iter(open.new_ids.extract_if(.., |one| ptr::eq(one.table, table)));
                let count = same
                    .iter()
                    .fold(0, |sum, one| one.count.saturating_add(sum));
                let count = i64::try_from(count).unwrap_or(i64::MAX);
                let mut rows = DB::next_ids(connection, &inner.typed, table, &id_type, count)
                    .await?
                    .into_iter();
                for one in same {
                    drop(one.answer.send(rows.by_ref().take(one.count).collect()));
                }
            }
            Ok(())
        };
        answer
            .await
            .map_err(Error::database("loading the aggregates of a group"))
    }
}

/// All of them have the same table and lock.
async fn answer_loads<DB: Backend>(
    connection: &mut DB::Connection,
    loads: Vec<Load<DB>>,
) -> SqlResult<()> {
    let Some(first) = loads.first() else {
        return Ok(());
    };
    let mut ids = Vec::from_iter(loads.iter().flat_map(|one| &one.ids));
    let found = fetch(connection, first, &ids).await?;
    // The database can find an id in another spelling, as with a collation that ignores the case. So an id is only
    // missing if a query without the others finds nothing.
    ids.retain(|id| !found.contains_key(&id.text));
    let are_missing = found.is_empty() || fetch(connection, first, &ids).await?.is_empty();
    for one in loads {
        let own = Vec::from_iter(one.ids.iter().filter_map(|id| found.get(&id.text).cloned()));
        if are_missing || own.len() == one.ids.len() {
            drop(one.answer.send(own));
        }
    }
    Ok(())
}

/// Repeats ids up to a power of two, so that groups of all sizes share a few prepared statements.
async fn fetch<DB: Backend>(
    connection: &mut DB::Connection,
    like: &Load<DB>,
    ids: &[&AnyId<DB>],
) -> SqlResult<HashMap<String, Found<DB>>> {
    let mut found = HashMap::with_capacity(ids.len());
    for chunk in ids.chunks(MAX_IDS) {
        let write_id = |index: usize, output: &mut Output<'_, DB>| {
            chunk
                .get(index % chunk.len())
                .map_or(Ok(()), |id| (id.write)(output))
        };
        let count = chunk.len().next_power_of_two();
        let rows =
            Arc::new(LoadedRows::fetch(connection, like.table, count, &write_id, like.lock).await?);
        for (index, row) in rows.roots() {
            found.insert((like.read_id)(row)?, (Arc::clone(&rows), index));
        }
    }
    Ok(found)
}
