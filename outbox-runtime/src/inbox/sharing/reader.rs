//! Checks whether messages are new, and answers the queries of their handlers.

use std::mem;
use std::sync::Arc;

use tokio::task::yield_now;
use tokio::time::{Instant, timeout};

use super::{MAX_IDLE, SHARING, Sharing};
use crate::inbox::limits::MAX_TRANSACTION_AGE;
use crate::lock::lock;
use crate::service::WriteTransaction;
use crate::store::Error;

/// While handlers keep loading, the next messages are not needed yet. They are checked after this number of loads.
const LOADS_PER_CHECK: usize = 4;

impl Sharing {
    pub(super) async fn run_reader(self: Arc<Self>) {
        loop {
            self.group.asked().notified().await;
            if self.guarded(self.answer_while_asked()).await.is_err() {
                // Each message repeats its query in its own transaction, and reports its own error.
                lock(&self.checks).clear();
                self.group.refuse();
            }
        }
    }

    /// Its transactions only read. They are short, because their locks would delay a migration.
    async fn answer_while_asked(&self) -> Result<(), Error> {
        let (mut open, mut begun_at) = (self.begin(None).await?, Instant::now());
        loop {
            let answer = timeout(
                self.context.options.timers.stalled_after,
                self.answer(&mut open.0),
            );
            answer.await.map_err(|_| Error::MustRollBack)??;
            if begun_at.elapsed() >= MAX_TRANSACTION_AGE {
                if !self.context.connections.may_keep(open.1) {
                    return Ok(());
                }
                let ended = self
                    .context
                    .store()
                    .commit_and_begin(open.0.connection(), false);
                let ended = self.in_time(ended).await?;
                let is_begun = ended.map_err(Error::database(SHARING))?;
                (open, begun_at) = (self.begin(is_begun.then_some(open)).await?, Instant::now());
            }
            if timeout(MAX_IDLE, self.group.asked().notified())
                .await
                .is_err()
            {
                return Ok(());
            }
        }
    }

    async fn answer(&self, transaction: &mut WriteTransaction) -> Result<(), Error> {
        for _ in 0..LOADS_PER_CHECK {
            self.let_handlers_ask().await;
            self.group.answer(transaction).await?;
            if !self.context.connections.is_awaited() {
                break;
            }
            yield_now().await;
        }
        self.answer_checks(transaction).await
    }

    /// Gives way to the handlers that can run at once, so that their loads are one statement. It waits for no other.
    async fn let_handlers_ask(&self) {
        let mut before = 0;
        loop {
            let waiting = self.group.waiting();
            if waiting == before || waiting >= self.context.connections.concurrency {
                return;
            }
            before = waiting;
            yield_now().await;
        }
    }

    async fn answer_checks(&self, transaction: &mut WriteTransaction) -> Result<(), Error> {
        let checks = mem::take(&mut *lock(&self.checks));
        if checks.is_empty() {
            return Ok(());
        }
        let mut reservations = Vec::with_capacity(checks.len());
        for (row, _) in &checks {
            reservations.push(row.reservation(&row.key));
            reservations.extend(row.former_key.as_ref().map(|key| row.reservation(key)));
        }
        let are_new = self
            .context
            .store()
            .are_new(transaction.connection(), &reservations)
            .await;
        let mut are_new = are_new.map_err(Error::database(SHARING))?.into_iter();
        for (row, answer) in checks {
            let is_new = are_new.next() == Some(true);
            let was_new = row.former_key.is_none() || are_new.next() == Some(true);
            let _ = answer.send(is_new && was_new);
        }
        Ok(())
    }
}
