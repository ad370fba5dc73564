//! The steps of a load. They do not depend on the type of the aggregate.

use std::any::Any;
use std::collections::HashMap;

use futures_util::TryFutureExt;

use crate::service::dead_connection;
use crate::store::{AggregateKind, Backend, BoxedAggregate, Error, IdValue, RowLock};
use crate::unit_of_work::group::{AnyId, LOCKS};
use crate::unit_of_work::transaction::access::Link;
use crate::unit_of_work::work::UnitOfWork;

/// Maximum number of ids in a query. Databases limit the number of arguments.
const IDS_PER_QUERY: usize = 1_000;

const LOADING: &str = "loading an aggregate";
const LOCKING_IN_SNAPSHOT: &str = "locking an aggregate for the last attempt of `retry`, which can't wait for another \
    writer at REPEATABLE READ or SERIALIZABLE; use READ COMMITTED for an aggregate that changes all the time";

#[derive(Clone, Copy)]
pub(super) enum Wanted<'a> {
    Ids(&'a [&'a dyn IdValue]),
    /// The index and the values of a unique key.
    Key(usize, &'a (dyn Any + Send + Sync)),
}

impl<DB: Backend> UnitOfWork<'_, DB> {
    pub(in crate::unit_of_work) async fn load(
        &mut self,
        kind: &'static AggregateKind<DB>,
        ids: &[&dyn IdValue],
        lock: RowLock,
    ) -> Result<Vec<BoxedAggregate<DB>>, Error> {
        let is_saved = |id: &&dyn IdValue| self.is_ahead_of_snapshot(kind, *id);
        if lock == RowLock::ForUpdate || !ids.iter().any(is_saved) {
            return self.read_ids(kind, ids, lock).await;
        }
        let (saved, others): (Vec<_>, Vec<_>) = ids.iter().copied().partition(is_saved);
        let mut found = Box::pin(self.read_ids(kind, &saved, RowLock::ForUpdate)).await?;
        found.extend(Box::pin(self.read_ids(kind, &others, lock)).await?);
        Ok(found)
    }

    /// Whether reads without a lock can return rows that are older than those of reads with a lock.
    pub(super) const fn may_keep_snapshot(&self) -> bool {
        DB::KEEPS_SNAPSHOT.is_some() && self.is_joined
    }

    /// Whether only a locking read is sure to see the children of a saved aggregate. The save has its lock already.
    pub(super) fn is_ahead_of_snapshot(&self, kind: &AggregateKind<DB>, id: &dyn IdValue) -> bool {
        self.may_keep_snapshot() && self.stage.has_saved(kind.name, &id.to_string())
    }

    /// The stored spelling of an id. A collation or a type such as `citext` can make different texts equal.
    pub(super) async fn stored_id(
        &mut self,
        kind: &'static AggregateKind<DB>,
        id: &dyn IdValue,
        lock: RowLock,
    ) -> Result<Option<String>, Error> {
        let found = Box::pin(self.read(kind, Wanted::Ids(&[id]), lock)).await?;
        Ok(found.first().map(|one| one.id().to_string()))
    }

    /// Reads aggregates with their staged changes.
    async fn read_ids(
        &mut self,
        kind: &'static AggregateKind<DB>,
        ids: &[&dyn IdValue],
        lock: RowLock,
    ) -> Result<Vec<BoxedAggregate<DB>>, Error> {
        let mut is_staged = ids.iter().any(|id| self.stage.contains(kind.name, id));
        loop {
            if is_staged {
                self.flush().await?;
            }
            let found = self.read(kind, Wanted::Ids(ids), lock).await?;
            // The stored id can have another spelling.
            if is_staged
                || !found
                    .iter()
                    .any(|one| self.stage.contains(kind.name, one.id()))
            {
                return Ok(found);
            }
            is_staged = true;
        }
    }

    pub(super) async fn read(
        &mut self,
        kind: &'static AggregateKind<DB>,
        wanted: Wanted<'_>,
        lock: RowLock,
    ) -> Result<Vec<BoxedAggregate<DB>>, Error> {
        self.require_policies(kind).await?;
        self.step.begin()?;
        let table = kind.table();
        let was_exclusive = self.access.exclusive;
        self.access.exclusive = was_exclusive.or((lock == RowLock::ForUpdate).then_some(LOCKS));
        let is_plain = matches!(
            (table, &wanted, lock),
            (Some(_), Wanted::Ids(_), RowLock::None)
        );
        if let (Some(pending), Some(table), Wanted::Ids(ids)) = (&self.pending, table, &wanted) {
            pending.before_load(table, ids).await;
        }
        let answered = match (self.access.member(), table, &wanted) {
            (Some(member), Some(table), Wanted::Ids(ids)) => {
                member
                    .load(table, owned_ids(kind, ids), kind.read_id, lock)
                    .await
            }
            _ => None,
        };
        let mut found = match answered {
            Some(answered) => {
                let mut found = Vec::new();
                for (rows, index) in answered {
                    found.push(rows.read(kind, index).map_err(Error::database(LOADING))?);
                }
                found
            }
            None => {
                let found = self.query(kind, wanted, lock).await;
                self.access.restore(&self.outbox, found).await?
            }
        };
        if lock == RowLock::None && found.iter().any(|one| self.retry_lock.wants(one)) {
            Box::pin(self.lock_for_retry()).await?;
            found = Box::pin(self.query(kind, wanted, lock)).await?;
        }
        if is_plain {
            self.access.could_share(was_exclusive);
        }
        self.access.is_used = true;
        // In a transaction, a load also returns uncommitted changes of that transaction.
        let flag = match self.access.in_transaction() {
            true if self.is_joined => self.joined_flag().await?,
            true => Some(self.flag()),
            false => None,
        };
        for aggregate in &mut found {
            if let Some(flag) = &flag {
                aggregate.root_mut().depend_on(flag.clone());
            }
            if let Some(table) = table {
                self.loaded_rows += table.loaded_rows::<DB>(aggregate.root());
                if lock == RowLock::None && self.may_keep_snapshot() {
                    table.check_children_at_save::<DB>(aggregate.root_mut());
                }
            }
            self.stage.watch(&mut **aggregate, false);
        }
        self.step.finish();
        Ok(found)
    }

    /// Locks the aggregates for the last attempt of `retry`, with a limit on each wait.
    async fn lock_for_retry(&mut self) -> Result<(), Error> {
        let [limit, restore] = DB::AROUND_RETRY_LOCK.map(str::to_owned);
        let connection = self.access.writer(&self.outbox).await?;
        self.retry_lock.is_taken = true;
        let all = self.retry_lock.in_order::<DB>();
        let lock = async {
            DB::run(connection, limit).await?;
            let mut locked = Ok(());
            for (kind, id) in all {
                locked = kind
                    .load(connection, &[id], RowLock::ForUpdate)
                    .await
                    .map(drop);
                if locked.is_err() {
                    break;
                }
            }
            // After a failure too, because a rollback to a savepoint need not restore it.
            locked.and(DB::run(connection, restore).await)
        };
        let lock = lock.map_err(Error::database(LOADING));
        let locked = self.outbox.inner.unless_lost(LOADING, lock).await;
        locked.map_err(|error| match error {
            Error::Database { source, .. } if DB::is_stale_snapshot(&source) => {
                Error::database(LOCKING_IN_SNAPSHOT)(source)
            }
            // Each error counts, because a view or a custom load may support no lock.
            error => self.retry_lock.give_up(error),
        })
    }

    async fn query(
        &mut self,
        kind: &'static AggregateKind<DB>,
        wanted: Wanted<'_>,
        lock: RowLock,
    ) -> Result<Vec<BoxedAggregate<DB>>, Error> {
        if kind.table().is_none() {
            // `CustomPersistence` runs user code, which can ignore a failed statement.
            self.needs_check = self.access.in_transaction() || lock == RowLock::ForUpdate;
        }
        let batch_lock = match (&mut self.access.link, lock) {
            (Link::Transaction(transaction), RowLock::ForUpdate) => transaction
                .missing_batch_lock(kind.table().map_or(kind.name, |table| &table.root.name)),
            _ => None,
        };
        let lost = self.access.lost(&self.outbox);
        let connection = match lock {
            RowLock::None => self.access.reader(&self.outbox).await?,
            RowLock::ForUpdate => self.access.writer(&self.outbox).await?,
        };
        let load = async {
            if let Some(batch_lock) = batch_lock {
                Box::pin(DB::take_batch_lock(
                    connection,
                    self.outbox.names(),
                    batch_lock,
                ))
                .await?;
            }
            let ids = match wanted {
                Wanted::Ids(ids) => ids,
                Wanted::Key(index, values) => {
                    return kind.load_by_key(connection, index, values).await;
                }
            };
            let mut found = Vec::with_capacity(ids.len());
            for chunk in ids.chunks(IDS_PER_QUERY) {
                found.extend(kind.load(connection, chunk, lock).await?);
            }
            Ok(found)
        };
        let loaded = tokio::select! {
            biased;
            loaded = load => loaded,
            () = lost => Err(dead_connection()),
        };
        loaded
            .map_err(Error::database(LOADING))
            .inspect_err(|error| {
                // The user's transaction can be read-only on a healthy server.
                if !(self.may_keep_snapshot() && error.is_read_only()) {
                    self.outbox.notice(error);
                }
            })
            .map_err(|error| self.retry_lock.explain(error))
    }
}

fn owned_ids<DB: Backend>(
    kind: &'static AggregateKind<DB>,
    ids: &[&dyn IdValue],
) -> Vec<AnyId<DB>> {
    let mut owned = Vec::with_capacity(ids.len());
    for &id in ids {
        let id = id.clone_id();
        owned.push(AnyId {
            text: id.to_string(),
            write: Box::new(move |output| (kind.write_id)(&*id, output)),
        });
    }
    owned
}

pub(super) fn by_id<DB: Backend>(
    all: Vec<BoxedAggregate<DB>>,
) -> HashMap<String, BoxedAggregate<DB>> {
    all.into_iter()
        .map(|one| (one.id().to_string(), one))
        .collect()
}
