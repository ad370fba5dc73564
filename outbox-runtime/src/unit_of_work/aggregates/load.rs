use std::collections::HashMap;

use crate::domain::Aggregate;
use crate::service::dead_connection;
use crate::store::{
    Backend, Cause, Error, MappingProblem, MissedKey, RowLock, Stores, UniqueKey, classify,
};
use crate::unit_of_work::group::AnyId;
use crate::unit_of_work::transaction::access::Link;
use crate::unit_of_work::work::UnitOfWork;

/// Maximum number of ids in a query. Databases limit the number of arguments.
const IDS_PER_QUERY: usize = 1_000;

const LOADING: &str = "loading an aggregate";

enum Wanted<'a, A: Aggregate> {
    Ids(&'a [A::Id]),
    Key(&'a UniqueKey<A>),
}

/// Loading aggregates.
impl<DB: Backend> UnitOfWork<'_, DB> {
    /// Loads an aggregate.
    ///
    /// # Errors
    /// [`Error::NotFound`] if it does not exist, [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn get<A: Aggregate>(&mut self, id: &A::Id) -> Result<A, Error>
    where
        DB: Stores<A>,
    {
        self.find(id).await?.ok_or_else(|| not_found::<A>(id))
    }

    /// Loads an aggregate, or returns `None` if it does not exist.
    ///
    /// # Errors
    /// [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn find<A: Aggregate>(&mut self, id: &A::Id) -> Result<Option<A>, Error>
    where
        DB: Stores<A>,
    {
        let found = self.load(std::slice::from_ref(id), RowLock::None).await?;
        Ok(self.step.tracker.found(id, found))
    }

    /// Loads an aggregate and locks its row until the transaction ends.
    ///
    /// # Errors
    /// [`Error::NotFound`] if it does not exist, [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn get_for_update<A: Aggregate>(&mut self, id: &A::Id) -> Result<A, Error>
    where
        DB: Stores<A>,
    {
        self.find_for_update(id)
            .await?
            .ok_or_else(|| not_found::<A>(id))
    }

    /// Loads an aggregate and locks its row until the transaction ends, or returns `None` if it does not
    /// exist.
    ///
    /// # Errors
    /// [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn find_for_update<A: Aggregate>(&mut self, id: &A::Id) -> Result<Option<A>, Error>
    where
        DB: Stores<A>,
    {
        let found = self
            .load(std::slice::from_ref(id), RowLock::ForUpdate)
            .await?;
        Ok(self.step.tracker.found(id, found))
    }

    /// Loads several aggregates, in the order of `ids`. One query loads up to 1,000 of them, with their
    /// children.
    ///
    /// The ids must be distinct.
    ///
    /// # Errors
    /// [`Error::NotFound`] for the first missing aggregate, [`Error::RepeatedId`] for the first repeated id,
    /// [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn get_many<A: Aggregate>(&mut self, ids: &[A::Id]) -> Result<Vec<A>, Error>
    where
        DB: Stores<A>,
    {
        let mut found = by_id::<A>(self.load(ids, RowLock::None).await?);
        let mut ordered: Vec<A> = Vec::with_capacity(ids.len());
        for id in ids {
            let mut aggregate_id = id.to_string();
            if !found.contains_key(&aggregate_id) {
                aggregate_id = self
                    .stored_id::<A>(id, RowLock::None)
                    .await?
                    .unwrap_or(aggregate_id);
            }
            let is_same = |earlier: &A| earlier.id().to_string() == aggregate_id;
            match found.remove(&aggregate_id) {
                Some(aggregate) => ordered.push(aggregate),
                None if ordered.iter().any(is_same) => {
                    return Err(Error::RepeatedId {
                        aggregate_type: A::TYPE,
                        aggregate_id,
                    });
                }
                None => return Err(not_found::<A>(id)),
            }
        }
        Ok(ordered)
    }

    /// Loads an aggregate by a unique key, or returns `None` if it does not exist.
    ///
    /// After `None`, another unit of work can store an aggregate with this key first. A write that violates the key then
    /// fails with [`Error::KeyConflict`], which [`retry`](crate::unit_of_work::Outbox::retry) and handlers repeat.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// #[aggregate(table = "buyers", unique(email))]
    /// pub struct Buyer { id: i64, email: String, root: AggregateRoot }
    ///
    /// async fn is_known<DB: Stores<Buyer>>(uow: &mut UnitOfWork<'_, DB>, email: &str) -> Result<bool> {
    ///     Ok(uow.find_by(Buyer::by_email(email)).await?.is_some())
    /// }
    /// ```
    ///
    /// # Errors
    /// [`Error::Mapping`] if several aggregates have the key, [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn find_by<A: Aggregate>(&mut self, key: UniqueKey<A>) -> Result<Option<A>, Error>
    where
        DB: Stores<A>,
    {
        if self.stage.contains_any::<A>() {
            self.flush().await?;
        }
        let mut found = self.read(Wanted::Key(&key), RowLock::None).await?;
        self.match_children(&mut found).await?;
        let table = <DB as Stores<A>>::table();
        let key = table.and_then(|table| {
            Some(MissedKey {
                aggregate_type: A::TYPE,
                columns: &table.keys.get(key.index)?.columns,
            })
        });
        match (found.len(), key) {
            (0, Some(key)) => self.stage.missed_key(key),
            (2.., Some(key)) => {
                return Err(Error::Mapping {
                    aggregate_type: A::TYPE,
                    problem: MappingProblem::KeyNotUnique {
                        columns: key.column_list(),
                    },
                });
            }
            _ => {}
        }
        Ok(found.pop())
    }

    pub(in crate::unit_of_work) async fn load<A: Aggregate>(
        &mut self,
        ids: &[A::Id],
        mut lock: RowLock,
    ) -> Result<Vec<A>, Error>
    where
        DB: Stores<A>,
    {
        if self.may_keep_snapshot()
            && ids
                .iter()
                .any(|id| self.stage.has_saved(A::TYPE, &id.to_string()))
        {
            lock = RowLock::ForUpdate;
        }
        let found = self.read_ids::<A>(ids, lock).await?;
        if lock == RowLock::ForUpdate || !self.may_be_mixed::<A>() {
            return Ok(found);
        }
        Ok(Box::pin(self.read_current(&found)).await?.unwrap_or(found))
    }

    /// Whether reads without a lock can return rows that are older than those of reads with a lock.
    pub(super) const fn may_keep_snapshot(&self) -> bool {
        DB::KEEPS_SNAPSHOT.is_some() && self.is_joined
    }

    /// A row that the transaction has updated is current, while its children are those of the snapshot. No version check
    /// detects that.
    fn may_be_mixed<A: Aggregate>(&self) -> bool
    where
        DB: Stores<A>,
    {
        self.may_keep_snapshot()
            && <DB as Stores<A>>::table().is_none_or(|table| !table.children.is_empty())
    }

    /// Loads aggregates again, with a lock. A lock for a missing id would block the inserts of its neighbours.
    ///
    /// Returns `None` if the transaction may not write them, so that it has updated no row.
    async fn read_current<A: Aggregate>(&mut self, found: &[A]) -> Result<Option<Vec<A>>, Error>
    where
        DB: Stores<A>,
    {
        let ids = Vec::from_iter(found.iter().map(|one| one.id().clone()));
        match self.read(Wanted::Ids(&ids), RowLock::ForUpdate).await {
            Err(Error::Database { source, .. })
                if matches!(
                    classify(&source).cause,
                    Cause::ReadOnly | Cause::NoPrivilege
                ) =>
            {
                self.step.finish();
                Ok(None)
            }
            current => current.map(Some),
        }
    }

    /// Gives aggregates the children of their version. It keeps that version, because a newer one may not match the
    /// condition that has selected them.
    pub(super) async fn match_children<A: Aggregate>(
        &mut self,
        found: &mut [A],
    ) -> Result<(), Error>
    where
        DB: Stores<A>,
    {
        if !self.may_be_mixed::<A>() {
            return Ok(());
        }
        let mut current = by_id(
            Box::pin(self.read_current(found))
                .await?
                .unwrap_or_default(),
        );
        for one in found {
            if let Some(current) = current.remove(&one.id().to_string())
                && current.root().version() == one.root().version()
            {
                *one = current;
            }
        }
        Ok(())
    }

    /// The stored spelling of an id. A collation or a type such as `citext` can make different texts equal.
    pub(super) async fn stored_id<A: Aggregate>(
        &mut self,
        id: &A::Id,
        lock: RowLock,
    ) -> Result<Option<String>, Error>
    where
        DB: Stores<A>,
    {
        let found = Box::pin(self.read::<A>(Wanted::Ids(std::slice::from_ref(id)), lock)).await?;
        Ok(found.first().map(|one| one.id().to_string()))
    }

    /// Reads aggregates with their staged changes.
    pub(super) async fn read_ids<A: Aggregate>(
        &mut self,
        ids: &[A::Id],
        lock: RowLock,
    ) -> Result<Vec<A>, Error>
    where
        DB: Stores<A>,
    {
        let mut is_staged = ids.iter().any(|id| self.stage.contains::<A>(id));
        loop {
            if is_staged {
                self.flush().await?;
            }
            let found = self.read::<A>(Wanted::Ids(ids), lock).await?;
            // The stored id can have another spelling.
            if is_staged || !found.iter().any(|one| self.stage.contains::<A>(one.id())) {
                return Ok(found);
            }
            is_staged = true;
        }
    }

    async fn read<A: Aggregate>(
        &mut self,
        wanted: Wanted<'_, A>,
        lock: RowLock,
    ) -> Result<Vec<A>, Error>
    where
        DB: Stores<A>,
    {
        self.step.begin()?;
        let (table, was_exclusive) = (<DB as Stores<A>>::table(), self.access.is_exclusive);
        let is_plain = matches!(
            (table, &wanted, lock),
            (Some(_), Wanted::Ids(_), RowLock::None)
        );
        let shared = match (self.access.member(), table, &wanted) {
            (Some(member), Some(table), Wanted::Ids(ids)) => {
                let read_id = |row: &DB::Row| Ok(DB::__read_id(row, 0)?.to_string());
                member.load(table, erase::<DB, A>(ids), read_id, lock).await
            }
            _ => None,
        };
        let mut found = match shared {
            Some(shared) => {
                let mut found = Vec::new();
                for (rows, index) in shared {
                    found.push(DB::__read(&rows, index).map_err(Error::database(LOADING))?);
                }
                found
            }
            None => self.query(wanted, lock).await?,
        };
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
            }
            self.stage.watch(aggregate, false);
        }
        self.step.finish();
        Ok(found)
    }

    async fn query<A: Aggregate>(
        &mut self,
        wanted: Wanted<'_, A>,
        lock: RowLock,
    ) -> Result<Vec<A>, Error>
    where
        DB: Stores<A>,
    {
        if <DB as Stores<A>>::table().is_none() {
            // `CustomPersistence` runs user code, which can ignore a failed statement.
            self.needs_check = self.access.in_transaction() || lock == RowLock::ForUpdate;
        }
        let turn = match (&mut self.access.link, lock) {
            (Link::Transaction(transaction), RowLock::ForUpdate) => {
                transaction.missing_turn(table_name::<DB, A>())
            }
            _ => None,
        };
        let lost = self.access.lost(&self.outbox);
        let connection = match lock {
            RowLock::None => self.access.reader(&self.outbox).await?,
            RowLock::ForUpdate => self.access.writer(&self.outbox).await?,
        };
        let load = async {
            if let Some(turn) = turn {
                Box::pin(DB::take_turn(connection, self.outbox.names(), turn)).await?;
            }
            let ids = match wanted {
                Wanted::Ids(ids) => ids,
                Wanted::Key(key) => return DB::load_by_key(connection, key).await,
            };
            let mut found = Vec::with_capacity(ids.len());
            for chunk in ids.chunks(IDS_PER_QUERY) {
                found.extend(<DB as Stores<A>>::load(connection, chunk, lock).await?);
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
    }
}

fn erase<DB: Stores<A>, A: Aggregate>(ids: &[A::Id]) -> Vec<AnyId<DB>> {
    let mut erased = Vec::with_capacity(ids.len());
    for id in ids {
        let id = id.clone();
        erased.push(AnyId {
            text: id.to_string(),
            write: Box::new(move |output| DB::__write_id(&id, output)),
        });
    }
    erased
}

fn table_name<DB: Stores<A>, A: Aggregate>() -> &'static str {
    DB::table().map_or(A::TYPE, |table| &table.root.name)
}

pub(super) fn by_id<A: Aggregate>(all: Vec<A>) -> HashMap<String, A> {
    all.into_iter()
        .map(|one| (one.id().to_string(), one))
        .collect()
}

fn not_found<A: Aggregate>(id: &A::Id) -> Error {
    Error::NotFound {
        aggregate_type: A::TYPE,
        aggregate_id: id.to_string(),
    }
}
