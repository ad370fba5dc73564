//! Runs the handlers of a batch at the same time, so that they share their statements.
//!
//! Each handler has a unit of work without a connection, a *member*. The *host* is the unit of work with the transaction.
//! Whenever no handler can continue, the host answers their queries together (`queries.rs`). At the end, it writes their
//! changes and takes their events.
//!
//! An aggregate belongs to the first member that loads or saves it. So no member depends on another one, and the result is
//! that of any order. A member *leaves* if it needs another's aggregate or the connection: its handler is cancelled, and
//! nothing of it is written. The caller runs it again after the group.

mod member;
mod queries;

use std::sync::Arc;

use futures_util::TryStreamExt;
use futures_util::future::BoxFuture;
use futures_util::stream::FuturesUnordered;
use tracing::{Instrument, Span};

use self::member::Group;
pub(crate) use self::member::Member;
use super::forgotten::{Notes, scoped};
use super::transaction::access::Link;
use super::work::UnitOfWork;
use crate::domain::{CommitFlag, Message, MessageContext};
use crate::fault;
use crate::store::{Backend, Error, WriteBatch};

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

/// What a member has staged.
struct Finished<DB: Backend> {
    number: usize,
    batch: WriteBatch<DB>,
    flags: Vec<CommitFlag>,
}

impl<DB: Backend> UnitOfWork<'static, DB> {
    /// Calls `handler` for each message, and writes the changes. Returns for each call whether it has left the group.
    pub(crate) async fn host<E: From<Error>>(
        &mut self,
        calls: Vec<GroupCall<'_>>,
        handler: &impl GroupHandler<DB, E>,
    ) -> Result<Vec<bool>, E> {
        self.step.begin()?;
        let (group, outbox) = (Arc::new(Group::new()), self.outbox.clone());
        let mut have_left = vec![true; calls.len()];
        let members = calls.into_iter().enumerate().map(|(number, call)| {
            let member = Member::new(&group, number);
            let unit = Box::new(Self::new(
                outbox.clone(),
                Link::Group(member.clone()),
                call.cause,
            ));
            unit.run_as(member, call.message, handler)
                .instrument(call.span)
        });
        let members = FuturesUnordered::from_iter(members).try_collect::<Vec<_>>();
        let connection = self.access.writer(&outbox).await?;
        // A handler may wait for one that waits for its load. So the host does not wait until all have asked.
        let finished = tokio::select! {
            biased;
            finished = members => finished?,
            error = group.queries.serve(connection, &outbox) => {
                outbox.notice(&error);
                return Err(error.into());
            }
        };
        let mut finished = Vec::from_iter(finished.into_iter().flatten());
        finished.sort_unstable_by_key(|one| one.number);
        for one in &finished {
            if let Some(has_left) = have_left.get_mut(one.number) {
                *has_left = false;
            }
        }
        self.write_members(&group, finished).await?;
        self.step.finish();
        Ok(have_left)
    }

    /// Returns `None` if the member leaves.
    async fn run_as<E: From<Error>>(
        mut self: Box<Self>,
        member: Member<DB>,
        message: &Message,
        handler: &impl GroupHandler<DB, E>,
    ) -> Result<Option<Finished<DB>>, E> {
        let notes = {
            let id = message.metadata.message_id.as_uuid();
            let mut scope = std::pin::pin!(scoped(fault::with_steps(
                id,
                handler.call(&mut self, message)
            )));
            let Some(result) = member.unless_left(scope.as_mut()).await else {
                return Ok(None);
            };
            result?;
            Notes::of(scope)
        };
        self.step.begin()?;
        if self.access.member().is_none() {
            return Ok(None);
        }
        self.update_trace_context();
        self.stage.check_saved()?;
        if let Some(forgotten) = notes.forgotten {
            forgotten.warn();
        }
        let batch = self.stage.into_batch();
        self.outbox.inner.limits.check(&batch)?;
        Ok(Some(Finished {
            number: member.number,
            batch,
            flags: self.flags,
        }))
    }

    async fn write_members(
        &mut self,
        group: &Group<DB>,
        finished: Vec<Finished<DB>>,
    ) -> Result<(), Error> {
        let mut combined = Vec::new();
        for mut one in finished {
            self.flags.append(&mut one.flags);
            self.has_scheduled |= !one.batch.scheduled.is_empty();
            self.stage.adopt_events(&mut one.batch);
            if one.batch.is_combinable() {
                combined.push(one.number);
            } else if !one.batch.is_empty() {
                self.write_batch(one.batch).await?;
            }
        }
        let writes = group.writes().take(&combined);
        for write in writes {
            let connection = self.access.writer(&self.outbox).await?;
            let written = DB::write_combined(connection, write).await;
            written.inspect_err(|error| self.outbox.notice(error))?;
        }
        Ok(())
    }
}
