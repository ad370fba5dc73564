use std::any::Any;

use futures_util::future::BoxFuture;

use super::read::{Wanted, by_id};
use crate::domain::Aggregate;
use crate::store::{
    AggregateKind, Backend, BoxedAggregate, Error, IdValue, MappingProblem, MissedKey, RowLock,
    Stores, UniqueKey, downcast, downcast_all, erase_ids,
};
use crate::unit_of_work::work::UnitOfWork;

type Loading<'a, T> = BoxFuture<'a, Result<T, Error>>;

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
        downcast(self.get_any(DB::__KIND, id, RowLock::None).await?)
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
        downcast_found(self.find_any(DB::__KIND, id, RowLock::None).await?)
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
        downcast(self.get_any(DB::__KIND, id, RowLock::ForUpdate).await?)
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
        downcast_found(self.find_any(DB::__KIND, id, RowLock::ForUpdate).await?)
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
        downcast_all(self.get_many_any(DB::__KIND, &erase_ids(ids)).await?)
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
        downcast_found(
            self.find_any_by(DB::__KIND, key.index, &*key.values)
                .await?,
        )
    }

    pub(crate) fn get_any<'s>(
        &'s mut self,
        kind: &'static AggregateKind<DB>,
        id: &'s dyn IdValue,
        lock: RowLock,
    ) -> Loading<'s, BoxedAggregate<DB>> {
        Box::pin(async move {
            self.load_one(kind, id, lock)
                .await?
                .ok_or_else(|| not_found(kind.name, id))
        })
    }

    fn find_any<'s>(
        &'s mut self,
        kind: &'static AggregateKind<DB>,
        id: &'s dyn IdValue,
        lock: RowLock,
    ) -> Loading<'s, Option<BoxedAggregate<DB>>> {
        Box::pin(self.load_one(kind, id, lock))
    }

    fn get_many_any<'s>(
        &'s mut self,
        kind: &'static AggregateKind<DB>,
        ids: &'s [&'s dyn IdValue],
    ) -> Loading<'s, Vec<BoxedAggregate<DB>>> {
        Box::pin(async move {
            let mut found = by_id(self.load(kind, ids, RowLock::None).await?);
            let mut ordered: Vec<BoxedAggregate<DB>> = Vec::with_capacity(ids.len());
            for &id in ids {
                let mut aggregate_id = id.to_string();
                if !found.contains_key(&aggregate_id) {
                    aggregate_id = self
                        .stored_id(kind, id, RowLock::None)
                        .await?
                        .unwrap_or(aggregate_id);
                }
                let is_same =
                    |earlier: &BoxedAggregate<DB>| earlier.id().to_string() == aggregate_id;
                match found.remove(&aggregate_id) {
                    Some(aggregate) => ordered.push(aggregate),
                    None if ordered.iter().any(is_same) => {
                        return Err(Error::RepeatedId {
                            aggregate_type: kind.name,
                            aggregate_id,
                        });
                    }
                    None => return Err(not_found(kind.name, id)),
                }
            }
            Ok(ordered)
        })
    }

    fn find_any_by<'s>(
        &'s mut self,
        kind: &'static AggregateKind<DB>,
        index: usize,
        values: &'s (dyn Any + Send + Sync),
    ) -> Loading<'s, Option<BoxedAggregate<DB>>> {
        Box::pin(async move {
            if self.stage.contains_any(kind.name) {
                self.flush().await?;
            }
            let mut found = self
                .read(kind, Wanted::Key(index, values), RowLock::None)
                .await?;
            if let [one] = &*found
                && self.is_ahead_of_snapshot(kind, one.id())
            {
                found = Box::pin(self.load(kind, &[one.id()], RowLock::ForUpdate)).await?;
            }
            let table = kind.table();
            let key = table.and_then(|table| {
                Some(MissedKey {
                    aggregate_type: kind.name,
                    columns: &table.keys.get(index)?.columns,
                })
            });
            match (found.len(), key) {
                (0, Some(key)) => self.stage.missed_key(key),
                (2.., Some(key)) => {
                    return Err(Error::Mapping {
                        aggregate_type: kind.name,
                        problem: MappingProblem::KeyNotUnique {
                            columns: key.column_list(),
                        },
                    });
                }
                _ => {}
            }
            Ok(found.pop())
        })
    }

    async fn load_one(
        &mut self,
        kind: &'static AggregateKind<DB>,
        id: &dyn IdValue,
        lock: RowLock,
    ) -> Result<Option<BoxedAggregate<DB>>, Error> {
        let found = self.load(kind, &[id], lock).await?;
        if found.is_empty() {
            self.step.tracker.missed(kind.name, id);
        }
        Ok(found.into_iter().next())
    }
}

fn downcast_found<DB: Backend, A: Aggregate>(
    found: Option<BoxedAggregate<DB>>,
) -> Result<Option<A>, Error> {
    match found {
        Some(aggregate) => downcast(aggregate).map(Some),
        None => Ok(None),
    }
}

fn not_found(aggregate_type: &'static str, id: &dyn IdValue) -> Error {
    Error::NotFound {
        aggregate_type,
        aggregate_id: id.to_string(),
    }
}
