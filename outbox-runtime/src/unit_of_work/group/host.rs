//! Runs the grouped handlers of a batch at the same time. The *host* is the unit of work with the transaction.
//!
//! Whenever no handler can continue, the host answers their queries. At the end, it writes their changes and takes their
//! events. An aggregate belongs to the first member that loads or saves it. So no member depends on another one, and the
//! result is that of any order. Nothing is written of a member that leaves. The caller runs it again after the group.

use std::future::poll_fn;
use std::mem;
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use futures_util::future::{BoxFuture, ready};
use futures_util::stream::FuturesUnordered;
use futures_util::{FutureExt, TryStreamExt};
use tokio::sync::oneshot;
use tracing::{Instrument, Span};

use super::member::{Group, Host, Kind, Leaving, write_combined};
use crate::domain::{Message, MessageContext};
use crate::fault;
use crate::store::{Backend, Cause, Error};
use crate::unit_of_work::forgotten::{Notes, scoped};
use crate::unit_of_work::transaction::access::Link;
use crate::unit_of_work::work::UnitOfWork;

/// One message of a group.
pub(crate) struct GroupCall<'a> {
    pub(crate) message: &'a Message,
    pub(crate) cause: MessageContext,
    pub(crate) span: Span,
}

/// The user's function.
pub(crate) trait GroupHandler<DB: Backend, E>: Sync {
    fn call<'a>(
        &'a self,
        unit: &'a mut UnitOfWork<'static, DB>,
        message: &'a Message,
    ) -> BoxFuture<'a, Result<(), E>>;
}

impl<DB: Backend> UnitOfWork<'static, DB> {
    /// Calls `handler` for each message, and writes the changes. Returns for each call whether it has left the group.
    pub(crate) async fn host<E: From<Error>>(
        &mut self,
        calls: Vec<GroupCall<'_>>,
        handler: &impl GroupHandler<DB, E>,
    ) -> Result<Vec<bool>, E> {
        self.step.begin()?;
        let host = Arc::<Host>::default();
        let group = Group::new(&self.outbox, Kind::Batch(Arc::clone(&host)));
        // The batch itself has asked for the lock timeout, so that is no sign of a blocked pool.
        let notice = |error: Error| {
            if !error.has_cause(Cause::LockTimeout) {
                group.outbox.notice(&error);
            }
            error
        };
        let mut have_left = vec![true; calls.len()];
        let members = calls.into_iter().map(|call| {
            let (leaves, has_left) = oneshot::channel();
            let leaving: Leaving = Box::new(move || {
                let _ = leaves.send(());
                Box::pin(ready(None))
            });
            group
                .begin(call.cause, leaving)
                .run_as_member(has_left, call.message, handler)
                .instrument(call.span)
        });
        let mut members = FuturesUnordered::from_iter(members).try_collect::<Vec<_>>();
        let members = poll_fn(|task| {
            host.polls.fetch_add(1, Ordering::Relaxed);
            members.poll_unpin(task)
        });
        self.access.writer(&group.outbox).await?;
        let Link::Transaction(transaction) = &mut self.access.link else {
            return Err(Error::MustRollBack.into());
        };
        // A handler may wait for one that waits for its load. So the host does not wait until all have asked.
        let serve = async {
            loop {
                group.asked().notified().await;
                if let Err(error) = group.answer(transaction).await {
                    return error;
                }
            }
        };
        let finished = tokio::select! {
            biased;
            finished = members => finished?,
            error = serve => return Err(notice(error).into()),
        };
        let mut finished = Vec::from_iter(finished.into_iter().flatten());
        finished.sort_unstable_by_key(|(number, _)| *number);
        let mut combined = Vec::new();
        for (number, unit) in &mut finished {
            if let Some(has_left) = have_left.get_mut(*number) {
                *has_left = false;
            }
            let mut batch = mem::take(&mut unit.stage.batch);
            self.flags.append(&mut unit.flags);
            self.has_scheduled |= !batch.scheduled.is_empty();
            self.stage.batch.adopt_events(&mut batch);
            if batch.is_combinable() {
                combined.extend(unit.access.member());
            } else if !batch.is_empty() {
                self.write_batch(batch).await?;
            }
        }
        let connection = self.access.writer(&group.outbox).await?;
        write_combined(connection, combined).await.map_err(notice)?;
        self.step.finish();
        Ok(have_left)
    }

    /// Returns it with its number, or `None` if it leaves.
    async fn run_as_member<E: From<Error>>(
        mut self: Box<Self>,
        mut leaving: oneshot::Receiver<()>,
        message: &Message,
        handler: &impl GroupHandler<DB, E>,
    ) -> Result<Option<(usize, Box<Self>)>, E> {
        let notes = {
            let id = message.metadata.message_id.as_uuid();
            let mut scope = pin!(scoped(fault::with_steps(
                id,
                handler.call(&mut self, message)
            )));
            let result = tokio::select! {
                biased;
                result = scope.as_mut() => result,
                _ = tokio::task::coop::unconstrained(&mut leaving) => return Ok(None),
            };
            if leaving.try_recv().is_ok() {
                return Ok(None);
            }
            result?;
            Notes::of(scope)
        };
        let Some(number) = self.access.member().map(|member| member.number) else {
            return Ok(None);
        };
        self.check_staged()?;
        notes.check_dropped().map_err(Error::from)?;
        Ok(Some((number, self)))
    }
}
