use std::any::TypeId;

use futures_util::future::BoxFuture;

use crate::service::dead_connection;
use crate::store::{Backend, Error, GeneratedId, Generates, Row, Table, table_of};
use crate::unit_of_work::work::UnitOfWork;

/// Ids from the database.
impl<DB: Backend> UnitOfWork<'_, DB> {
    /// Takes the next id for an aggregate or an entity, so that its first event can contain it.
    ///
    /// On PostgreSQL this opens no transaction, and no id is returned twice. On SQLite it opens the transaction, and a
    /// rollback frees the id. So use the id in this unit of work.
    ///
    /// On MySQL it opens the transaction, and no id is returned twice. Ids come from a counter of the outbox, so another
    /// program that inserts with `AUTO_INCREMENT` can take the same one. The commit then fails with
    /// [`Error::KeyConflict`], which [`retry`](crate::unit_of_work::Outbox::retry) and handlers repeat.
    ///
    /// Code that is generic over its database needs the bound `DB: outbox_runtime::Generates<Order>`. On SQLite, ids
    /// come from `sqlite_sequence`.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// #[aggregate(table = "orders")]
    /// pub struct Order {
    ///     #[aggregate(generated)]
    ///     id: i64,
    ///     root: AggregateRoot,
    /// }
    ///
    /// # #[cfg(feature = "sqlx-sqlite")]
    /// async fn place(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    ///     let id = uow.next_id::<Order>().await?;
    ///     uow.add(&mut Order { id, root: AggregateRoot::new() }).await
    /// }
    /// ```
    ///
    /// # Errors
    /// [`Error::Mapping`] if the sequence is missing, [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    // With an `async fn`, rustc would report an unmet bound three times.
    pub fn next_id<T: GeneratedId>(&mut self) -> BoxFuture<'_, Result<T::Value, Error>>
    where
        DB: Generates<T>,
    {
        Box::pin(async move {
            let id = self.take_ids::<T>(1).await?.pop();
            id.ok_or_else(|| Error::database(TAKING)(sqlx::Error::RowNotFound))
        })
    }

    /// Takes `count` ids like [`next_id`](Self::next_id), with one query.
    ///
    /// # Errors
    /// The errors of [`next_id`](Self::next_id).
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub fn next_ids<T: GeneratedId>(
        &mut self,
        count: usize,
    ) -> BoxFuture<'_, Result<Vec<T::Value>, Error>>
    where
        DB: Generates<T>,
    {
        Box::pin(self.take_ids::<T>(count))
    }

    async fn take_ids<T: GeneratedId>(&mut self, count: usize) -> Result<Vec<T::Value>, Error>
    where
        DB: Generates<T>,
    {
        let refused = |problem| Error::Mapping {
            aggregate_type: T::TYPE_NAME,
            problem,
        };
        let table = table_of(TypeId::of::<T>(), DB::CAPABILITIES.has_sequences).map_err(refused)?;
        if count == 0 {
            return Ok(Vec::new());
        }
        self.step.begin()?;
        let was_exclusive = self.access.exclusive;
        let rows = self.query_ids(table, DB::id_type(), count).await;
        let rows = self.access.restore(&self.outbox, rows).await?;
        self.access.could_share(was_exclusive);
        self.access.is_used = true;
        if !self.generated.iter().any(|own| std::ptr::eq(*own, table)) {
            self.generated.push(table);
        }
        let read = |row: &DB::Row| match row.is_null(0) {
            Ok(true) => Err(refused(table.no_sequence())),
            _ => DB::read_id(row).map_err(Error::database(TAKING)),
        };
        let ids = rows.iter().map(read).collect::<Result<_, _>>()?;
        self.step.finish();
        Ok(ids)
    }

    async fn query_ids(
        &mut self,
        table: &'static Table,
        id_type: DB::TypeInfo,
        count: usize,
    ) -> Result<Vec<DB::Row>, Error> {
        if let Some(member) = self.access.member()
            && let Some(rows) = member.next_ids(table, id_type.clone(), count).await
        {
            return Ok(rows);
        }
        if !DB::CAPABILITIES.has_sequences {
            self.check_transaction().await?;
        }
        let lost = self.access.lost(&self.outbox);
        let connection = match DB::CAPABILITIES.has_sequences {
            true => self.access.reader(&self.outbox).await?,
            false => self.access.writer(&self.outbox).await?,
        };
        let count = i64::try_from(count).unwrap_or(i64::MAX);
        let rows = tokio::select! {
            biased;
            rows = DB::next_ids(connection, &self.outbox.inner.typed, table, &id_type, count) => rows,
            () = lost => Err(dead_connection()),
        };
        rows.map_err(Error::database(TAKING))
            .inspect_err(|error| self.outbox.notice(error))
            .map_err(|error| self.explain(error))
    }
}

const TAKING: &str = "taking the next id";
