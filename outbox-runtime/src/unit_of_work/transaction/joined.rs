use std::sync::atomic::{AtomicI64, Ordering};

use sqlx::Transaction;

use super::access::Link;
use crate::domain::{CommitFlag, MessageContext};
use crate::store::{Backend, Error};
use crate::unit_of_work::forgotten::{
    JoinMark, check_own_transaction, dropped_change, is_in_scope, note_commit,
    transaction_committed,
};
use crate::unit_of_work::outbox::Outbox;
use crate::unit_of_work::work::UnitOfWork;

const AFTER_FAILURE: &str = "committing a transaction in which a statement has failed";

/// The next number. It must be unique only in this process, because a transaction belongs to one process.
static NEXT: AtomicI64 = AtomicI64::new(1);

impl<DB: Backend> Outbox<DB> {
    /// Begins a unit of work in your own transaction. Its commit writes the aggregates and events, but
    /// your transaction stays open. For a single event, [`raise_in`](Self::raise_in) is shorter.
    ///
    /// Commit the transaction with [`Outbox::commit`] and not with sqlx. On PostgreSQL, sqlx's `commit`
    /// returns `Ok` even if an earlier statement has failed and nothing is stored. On SQLite, begin the
    /// transaction with `pool.begin_with("BEGIN IMMEDIATE")`.
    ///
    /// With [tenants](crate::Tenants), each load and save runs as the tenant of `context`, and then restores that of your
    /// transaction. [`connection`](UnitOfWork::connection) fails if your transaction has another tenant. If it has none, it
    /// keeps that of `context` until the unit of work commits or rolls back, so don't drop it.
    ///
    /// On MySQL, the transaction may read an old snapshot, so these rules apply:
    ///
    /// | step | what it does |
    /// |---|---|
    /// | `get`, `get_many`, `find_by`, `find_all` | takes no lock, and returns the version of the snapshot. If a newer one exists, the save fails with `VersionConflict` |
    /// | load after your own SQL has updated the aggregate's row | returns the newest row with the children of the snapshot. If they are out of date, the save fails with `VersionConflict`. A `CustomPersistence` has no such check, so load it with `get_for_update`, and use `FOR UPDATE` in all of its queries |
    /// | save an aggregate with children | reads its children again, and locks them until the transaction ends |
    /// | `get_for_update`, `find_all` with `FOR UPDATE` | returns the newest version, and also finds aggregates that are newer than the snapshot |
    /// | raise, schedule or cancel an event with a business key | also reads the committed keys, on a second connection. If the pool has no idle one, the outbox opens one more |
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[domain_event(version = 1)] pub struct OrderPaid { pub order_id: i64 }
    /// # #[cfg(feature = "sqlx-sqlite")]
    /// # async fn example(outbox: Outbox<sqlx::Sqlite>) -> Result<(), Box<dyn std::error::Error>> {
    /// let mut transaction = outbox.pool().begin_with("BEGIN IMMEDIATE").await?;
    /// sqlx::query("UPDATE orders SET paid = 1 WHERE id = 7").execute(&mut *transaction).await?;
    ///
    /// let mut uow = outbox.join(&mut transaction, MessageContext::new()).await?;
    /// uow.raise(OrderPaid { order_id: 7 })?;
    /// uow.commit().await?;
    ///
    /// outbox.commit(transaction).await?;
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// If the unit of work fails or is dropped, roll the transaction back, because it can contain a part of
    /// the changes.
    ///
    /// # Errors
    /// [`Error::Context`] if the context is invalid, [`Error::NotInTransaction`] if the connection has no
    /// open transaction, [`Error::ReleaseRefused`] as for [`begin`](Self::begin).
    ///
    /// # Cancel safety
    /// Cancelling it has no effect.
    pub async fn join<'a>(
        &self,
        connection: &'a mut DB::Connection,
        context: MessageContext,
    ) -> Result<UnitOfWork<'a, DB>, Error> {
        let mut unit = self.join_unmarked(connection, context).await?;
        let number = NEXT.fetch_add(1, Ordering::Relaxed);
        // If the transaction has failed, the next step reports that.
        if let Link::Joined(connection) = &mut unit.access.link
            && let Ok(access) = DB::add_mark(connection, number).await
        {
            unit.step.tracker.mark = Some(JoinMark { access, number });
        }
        Ok(unit)
    }

    pub(crate) async fn join_unmarked<'a>(
        &self,
        connection: &'a mut DB::Connection,
        context: MessageContext,
    ) -> Result<UnitOfWork<'a, DB>, Error> {
        let context = self.complete(context)?;
        if !sqlx::Connection::is_in_transaction(connection) {
            return Err(Error::NotInTransaction);
        }
        if self.inner.has_unchecked_keys() {
            Box::pin(self.inner.check_keys(Some(connection))).await?;
        }
        Ok(UnitOfWork::new(
            self.clone(),
            Link::Joined(connection),
            context,
        ))
    }

    /// Commits your transaction after units of work have [joined](Self::join) it, and notifies the relays.
    ///
    /// Unlike sqlx's `commit`, it fails if an earlier statement of the transaction has failed. Aggregates
    /// that were saved in the transaction can be saved again afterwards. If you end the transaction in
    /// another way, load them again.
    ///
    /// # Errors
    /// [`Error::Database`] if nothing was committed, [`Error::CommitOutcomeUnknown`] if the connection was
    /// lost during the commit. [`Error::DroppedUnitOfWork`] if a unit of work has joined this transaction, and was dropped
    /// with changes that it had not written. [`Error::Usage`] in a handler, which must use its own transaction.
    ///
    /// # Cancel safety
    /// After a cancelled call, the transaction is either committed completely or not at all.
    pub async fn commit(&self, mut transaction: Transaction<'static, DB>) -> Result<(), Error> {
        let dropped = dropped_change::<DB>(&mut transaction).await;
        if let Some(change) = dropped.map_err(Error::database(AFTER_FAILURE))? {
            return Err(Error::DroppedUnitOfWork { change });
        }
        let joined = match self.inner.joined.is_empty() {
            true => Vec::new(),
            false => DB::joined(&mut transaction)
                .await
                .map_err(Error::database(AFTER_FAILURE))?,
        };
        let has_written = is_in_scope()
            && DB::has_written(&mut transaction)
                .await
                .map_err(Error::database(AFTER_FAILURE))?;
        if has_written {
            check_own_transaction(None)?;
        }
        DB::commit_checked(&mut transaction)
            .await
            .map_err(Error::committing)?;
        drop(transaction);
        self.inner.joined.committed(&joined);
        transaction_committed();
        note_commit(has_written);
        self.wake();
        self.inner.unannounced.finish().await;
        Ok(())
    }
}

impl<DB: Backend> UnitOfWork<'_, DB> {
    /// Identifies the connection of its own transaction, which is boxed and so does not move.
    pub(crate) fn connection_address(&mut self) -> Option<usize> {
        let Link::Transaction(transaction) = &mut self.access.link else {
            return None;
        };
        Some(std::ptr::from_mut(transaction.connection().typed::<DB>().ok()?).addr())
    }

    /// The flag of the latest changes in the joined transaction; `None` without changes.
    pub(in crate::unit_of_work) async fn joined_flag(
        &mut self,
    ) -> Result<Option<CommitFlag>, Error> {
        match self.flags.last() {
            Some(flag) => Ok(Some(flag.clone())),
            None => Ok(self.joined_before().await?.pop()),
        }
    }

    /// The flags of earlier units of work in the same joined transaction.
    pub(in crate::unit_of_work) async fn joined_before(
        &mut self,
    ) -> Result<Vec<CommitFlag>, Error> {
        if self.outbox.inner.joined.is_empty() {
            return Ok(Vec::new());
        }
        let connection = self.access.outbox_writer(&self.outbox).await?;
        let numbers = DB::joined(connection).await.map_err(Error::database(
            "reading which units of work have joined a transaction",
        ))?;
        Ok(self.outbox.inner.joined.flags(&numbers))
    }

    /// Records this unit of work in the joined transaction, so that [`Outbox::commit`] can set its `flags`.
    pub(super) async fn record_joined(&mut self, flags: Vec<CommitFlag>) -> Result<(), Error> {
        let failed = Error::database("recording a joined unit of work");
        let connection = self.access.outbox_writer(&self.outbox).await?;
        let mut recorded = self.step.tracker.mark.as_ref().map(|mark| mark.number);
        // Savepoints slow a transaction down. A mark in a setting is already the record.
        if let Some(number) = recorded.take_if(|_| !DB::CAPABILITIES.has_settings) {
            DB::take_mark(connection, number).await.map_err(failed)?;
        }
        if flags.is_empty() {
            return Ok(());
        }
        let number = recorded.unwrap_or_else(|| NEXT.fetch_add(1, Ordering::Relaxed));
        if recorded.is_none() {
            DB::record_joined(connection, number)
                .await
                .map_err(failed)?;
        }
        self.outbox.inner.joined.add(number, flags);
        Ok(())
    }
}
