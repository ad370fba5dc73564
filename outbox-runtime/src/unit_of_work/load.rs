use std::collections::{HashMap, HashSet};

use super::session::Link;
use super::work::UnitOfWork;
use crate::domain::Aggregate;
use crate::service::dead_connection;
use crate::store::{
    Backend, Error, IdQuery, MappingProblem, MissedKey, RowLock, Stores, UniqueKey, has_word,
};

/// Maximum number of ids in a query. Databases limit the number of arguments.
const IDS_PER_QUERY: usize = 1_000;

/// The words in a query whose locks or changes must last until the commit.
const NEEDS_TRANSACTION: [&str; 7] = [
    "update",
    "share",
    "insert",
    "delete",
    "merge",
    "pg_advisory_xact_lock",
    "pg_try_advisory_xact_lock",
];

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
            let aggregate_id = id.to_string();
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
    /// fails with [`Error::KeyConflict`], which [`retry`](super::Outbox::retry) and handlers repeat.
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

    /// Loads the aggregates whose ids a query selects, in its order.
    ///
    /// Pass `sqlx::query` or `sqlx::query_scalar`. The first columns are those of the id. Repeated ids are left out, and
    /// so are removed and archived aggregates. All results are kept in memory, so give the query a `LIMIT`.
    ///
    /// The query sees the staged changes. With `FOR UPDATE` or `FOR SHARE`, it begins the transaction, and its locks last
    /// until the commit.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[aggregate] pub struct Order { id: i64, root: AggregateRoot }
    /// async fn oldest<DB: Stores<Order>>(uow: &mut UnitOfWork<'_, DB>) -> Result<Vec<Order>> {
    ///     uow.find_all(sqlx::query("SELECT id FROM orders ORDER BY id LIMIT 50")).await
    /// }
    /// ```
    ///
    /// # Errors
    /// [`Error::Database`] if the query or the load fails, and the errors of [`connection`](Self::connection).
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn find_all<A: Aggregate>(
        &mut self,
        ids: impl IdQuery<DB, A>,
    ) -> Result<Vec<A>, Error>
    where
        DB: Stores<A>,
    {
        let (mut ids, mut seen) = (self.select_ids(ids).await?, HashSet::new());
        ids.retain(|id| seen.insert(id.to_string()));
        let mut found = by_id::<A>(self.load(&ids, RowLock::None).await?);
        Ok(ids
            .iter()
            .filter_map(|id| found.remove(&id.to_string()))
            .collect())
    }

    async fn select_ids<A: Aggregate, Q: IdQuery<DB, A>>(
        &mut self,
        query: Q,
    ) -> Result<Vec<A::Id>, Error>
    where
        DB: Stores<A>,
    {
        const SELECTING: &str = "selecting the ids of aggregates";
        let (sql, arguments) = query.split().map_err(Error::database(SELECTING))?;
        if self.stage.has_rows() || NEEDS_TRANSACTION.iter().any(|word| has_word(&sql, word)) {
            self.flush().await?;
        }
        self.step.begin()?;
        let connection = self.session.reader(&self.outbox).await?;
        let select = async {
            let rows = DB::fetch_all(connection, sql, arguments).await;
            rows.and_then(|rows| rows.iter().map(Q::read).collect())
                .map_err(Error::database(SELECTING))
        };
        let ids = self.outbox.inner.unless_lost(SELECTING, select).await?;
        self.step.finish();
        Ok(ids)
    }

    pub(super) async fn load<A: Aggregate>(
        &mut self,
        ids: &[A::Id],
        lock: RowLock,
    ) -> Result<Vec<A>, Error>
    where
        DB: Stores<A>,
    {
        if ids.iter().any(|id| self.stage.contains::<A>(id)) {
            self.flush().await?;
        }
        // The snapshot can be older than the save, and would then have the saved row with former children.
        let may_be_mixed = DB::KEEPS_SNAPSHOT.is_some()
            && self.is_joined
            && ids
                .iter()
                .any(|id| self.stage.has_saved(A::TYPE, &id.to_string()));
        let lock = if may_be_mixed {
            RowLock::ForUpdate
        } else {
            lock
        };
        self.read(Wanted::Ids(ids), lock).await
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
        let mut found = match (self.session.member(), <DB as Stores<A>>::table(), wanted) {
            (Some(member), Some(table), Wanted::Ids(ids)) => member.load(table, ids, lock).await,
            (.., wanted) => self.query(wanted, lock).await?,
        };
        self.session.is_used = true;
        // In a transaction, a load also returns uncommitted changes of that transaction.
        let flag = match self.session.in_transaction() {
            true if self.is_joined => self.joined_flag().await?,
            true => Some(self.flag()),
            false => None,
        };
        for aggregate in &mut found {
            if let Some(flag) = &flag {
                aggregate.root_mut().depend_on(flag.clone());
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
            self.needs_check = self.session.in_transaction() || lock == RowLock::ForUpdate;
        }
        let needs_turn = match (&mut self.session.link, lock) {
            (Link::Transaction(transaction), RowLock::ForUpdate) => {
                std::mem::take(&mut transaction.needs_turn)
            }
            _ => false,
        };
        let lost = self.session.lost(&self.outbox);
        let connection = match lock {
            RowLock::None => self.session.reader(&self.outbox).await?,
            RowLock::ForUpdate => self.session.writer(&self.outbox).await?,
        };
        let load = async {
            if needs_turn {
                Box::pin(DB::take_turn(
                    connection,
                    self.outbox.names(),
                    table_name::<DB, A>(),
                ))
                .await?;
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
            .map_err(Error::database("loading an aggregate"))
            .inspect_err(|error| self.outbox.notice(error))
    }
}

pub(super) fn table_name<DB: Stores<A>, A: Aggregate>() -> &'static str {
    DB::table().map_or(A::TYPE, |table| &table.root.name)
}

fn by_id<A: Aggregate>(all: Vec<A>) -> HashMap<String, A> {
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
