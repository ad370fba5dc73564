//! Loads by a query. The query and the load are two statements, so the versions show what has changed between them.

use std::collections::HashSet;

use futures_util::future::BoxFuture;

use super::read::by_id;
use crate::domain::Aggregate;
use crate::store::{
    AggregateKind, Backend, BoxedAggregate, Error, IdQuery, IdRows, IdStatement, IdValue, RowLock,
    SqlResult, Stores, downcast_all, erase_ids, has_word,
};
use crate::unit_of_work::work::UnitOfWork;

const SELECTING: &str = "selecting the ids of aggregates";

/// Maximum number of attempts if all selected aggregates stop matching. A job takes an empty result for its end.
const MAX_ATTEMPTS: usize = 10;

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

type ReadId<DB, A> = fn(&<DB as sqlx::Database>::Row, usize) -> SqlResult<<A as Aggregate>::Id>;

fn id_reader<DB: Stores<A>, A: Aggregate, Q: IdQuery<DB, A>>(_: &Q) -> ReadId<DB, A> {
    Q::read
}

/// Loading aggregates by a query.
impl<DB: Backend> UnitOfWork<'_, DB> {
    /// Loads the aggregates whose ids a query selects, in its order.
    ///
    /// Pass `sqlx::query` or `sqlx::query_scalar`. The first columns are those of the id, unless the result has all columns
    /// of the aggregate's table, as with `SELECT *`. Repeated ids are left out, and so are removed and archived
    /// aggregates. All results are kept in memory, so give the query a `LIMIT`.
    ///
    /// If an aggregate changes between the query and its load, the query runs again, and the aggregate is left out unless
    /// it still matches. With `persistence = custom`, this needs a column `version` in the result.
    ///
    /// The query sees the staged changes. With `FOR UPDATE` or `FOR SHARE`, it begins the transaction, and its locks last
    /// until the commit.
    ///
    /// On PostgreSQL, the query runs as a subquery, which also reads the versions. The first use of each SQL text tests
    /// that with up to six statements, so bind your values. For `UPDATE .. RETURNING`, the test leaves one error in the
    /// server's log, and the query runs unchanged.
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
    // With an `async fn`, rustc would report an unmet bound again for the future and for its `.await`.
    pub fn find_all<A: Aggregate>(
        &mut self,
        ids: impl IdQuery<DB, A>,
    ) -> BoxFuture<'_, Result<Vec<A>, Error>>
    where
        DB: Stores<A>,
    {
        let read_id = id_reader::<DB, A, _>(&ids);
        Box::pin(self.load_matching::<A>(ids.split(), read_id))
    }

    async fn load_matching<A: Aggregate>(
        &mut self,
        query: SqlResult<(String, DB::Arguments)>,
        read_id: ReadId<DB, A>,
    ) -> Result<Vec<A>, Error>
    where
        DB: Stores<A>,
    {
        let (sql, arguments) = query.map_err(Error::database(SELECTING))?;
        if self.stage.has_rows() || NEEDS_TRANSACTION.iter().any(|word| has_word(&sql, word)) {
            self.flush().await?;
        }
        let mut statement = IdStatement {
            sql,
            arguments,
            table: <DB as Stores<A>>::table(),
        };
        for _ in 0..MAX_ATTEMPTS {
            self.step.begin()?;
            let rows = self.select_ids(&mut statement).await;
            let rows = self.access.restore(&self.outbox, rows).await?;
            let read = rows
                .read::<A>(read_id)
                .map_err(Error::database(SELECTING))?;
            let (ids, versions): (Vec<_>, Vec<_>) = read.into_iter().unzip();
            self.step.finish();
            let lock = match rows.is_locked && self.may_keep_snapshot() {
                true => RowLock::ForUpdate,
                false => RowLock::None,
            };
            let mut found = self
                .load_in_order(DB::__KIND, &erase_ids(&ids), lock)
                .await?;
            let has_changed = |(index, one): &(usize, BoxedAggregate<DB>)| {
                versions
                    .get(*index)
                    .copied()
                    .flatten()
                    .is_some_and(|old| old != one.root().version())
            };
            if found.iter().any(has_changed)
                && let Some(matching) = self
                    .select_again::<A>(&mut statement, &rows, read_id)
                    .await?
            {
                found.retain(|one| {
                    !has_changed(one)
                        || ids
                            .get(one.0)
                            .is_some_and(|id| matching.contains(&id.to_string()))
                });
                if found.is_empty() && !matching.is_empty() {
                    continue;
                }
            }
            return downcast_all(found.into_iter().map(|(_, one)| one).collect());
        }
        let text = "other transactions keep changing the selected aggregates; retry, or lock them in the query";
        Err(Error::database(SELECTING)(
            std::io::Error::other(text).into(),
        ))
    }

    /// Returns each existing aggregate once, with the index of its id.
    async fn load_in_order(
        &mut self,
        kind: &'static AggregateKind<DB>,
        ids: &[&dyn IdValue],
        lock: RowLock,
    ) -> Result<Vec<(usize, BoxedAggregate<DB>)>, Error> {
        let mut rest = by_id(self.load(kind, ids, lock).await?);
        let mut ordered = Vec::from_iter(ids.iter().map(|id| rest.remove(&id.to_string())));
        for (id, place) in ids.iter().zip(&mut ordered) {
            if place.is_none() && !rest.is_empty() {
                *place = self
                    .stored_id(kind, *id, lock)
                    .await?
                    .and_then(|id| rest.remove(&id));
            }
        }
        Ok(ordered
            .into_iter()
            .enumerate()
            .filter_map(|(index, one)| Some((index, one?)))
            .collect())
    }

    async fn select_ids(&mut self, statement: &mut IdStatement<DB>) -> Result<IdRows<DB>, Error> {
        let service = &self.outbox.inner;
        let in_transaction = self.access.in_transaction();
        let connection = self.access.reader(&self.outbox).await?;
        let select = statement.run(connection, &service.id_queries, in_transaction);
        service.unless_lost(SELECTING, with_context(select)).await
    }

    /// The ids that the query selects after the load; `None` if it locks or changes rows, so that its result stays valid.
    async fn select_again<A: Aggregate>(
        &mut self,
        statement: &mut IdStatement<DB>,
        earlier: &IdRows<DB>,
        read_id: ReadId<DB, A>,
    ) -> Result<Option<HashSet<String>>, Error>
    where
        DB: Stores<A>,
    {
        self.step.begin()?;
        let connection = match DB::CAPABILITIES.has_settings {
            true => self.access.writer(&self.outbox).await?,
            false => self.access.reader(&self.outbox).await?,
        };
        let select = with_context(statement.run_again(connection, earlier));
        let rows = self.outbox.inner.unless_lost(SELECTING, select).await;
        let rows = self.access.restore(&self.outbox, rows).await?;
        let read = rows.map(|rows| rows.read::<A>(read_id)).transpose();
        let read = read.map_err(Error::database(SELECTING))?;
        self.step.finish();
        Ok(read.map(|all| all.iter().map(|(id, _)| id.to_string()).collect()))
    }
}

async fn with_context<T>(select: impl Future<Output = SqlResult<T>>) -> Result<T, Error> {
    select.await.map_err(Error::database(SELECTING))
}
