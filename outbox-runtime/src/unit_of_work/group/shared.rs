//! Members that run without a transaction, and share a commit afterwards. `inbox/sharing/` runs their statements.

use std::sync::Arc;

use tracing::Span;

use super::member::{Group, Kind, Leaving, write_combined};
use super::pending::{RowKey, row_key};
use crate::domain::MessageContext;
use crate::service::WriteTransaction;
use crate::store::{Backend, Error, WriteBatch};
use crate::unit_of_work::transaction::access::Link;
use crate::unit_of_work::{Outbox, UnitOfWork, WrittenChanges};

/// Maximum number of loaded rows, of written rows, and of events. With more, a connection for each handler is faster than one for all.
const MAX_ROWS: usize = 50;
/// Maximum size of all payloads. The events of all members are one statement.
const MAX_PAYLOAD_BYTES: usize = 64 << 10;

/// What a handler has needed from the database.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Footprint {
    /// At most a few loads by id.
    ReadOnly,
    /// Also a few changes and events that can be combined with those of others.
    Shareable,
    /// A transaction of its own, for this reason.
    Exclusive(&'static str),
}

pub(crate) const USES_CONNECTION: &str = "it needs the connection, such as for its own SQL, `find_by` or `find_all`; \
    load by id and save, or take a slice of events and write them with one statement";
pub(crate) const LOCKS: &str =
    "it loads with a lock; use `get` instead of `get_for_update`, or add `grouped`";
pub(crate) const HAS_TRIGGER: &str = "it saves to a table whose trigger runs a statement";
const LARGE: &str = "it loads or writes more than 50 rows, or raises more than 50 events or 64 KiB";
const NOT_COMBINABLE: &str = "it removes an aggregate or one of several equal children, needs more than eight writes, \
    changes children that have foreign keys to each other, or adds an aggregate whose id has no immediate unique key; add \
    `grouped`";
const CHECKS_VERSION: &str = "a trigger sets the version of its table; add `WHEN (NEW.version = OLD.version)` to the trigger";

impl<DB: Backend> Group<DB> {
    pub(crate) fn for_shared_commits(outbox: &Outbox<DB>) -> Arc<Self> {
        Self::new(outbox, Kind::SharedCommits)
    }

    /// Begins the unit of work of a new member.
    pub(crate) fn begin(
        self: &Arc<Self>,
        cause: MessageContext,
        leaving: Leaving,
    ) -> Box<UnitOfWork<'static, DB>> {
        let link = Link::Group(self.add_member(leaving));
        Box::new(UnitOfWork::new(self.outbox.clone(), link, cause))
    }

    /// Writes what members have staged. They keep it, so that they can be written again after a rollback.
    pub(crate) async fn write(
        &self,
        transaction: &mut WriteTransaction,
        units: Vec<&mut UnitOfWork<'static, DB>>,
    ) -> Result<WrittenChanges, Error> {
        let (mut events, mut written) = (WriteBatch::default(), WrittenChanges::default());
        self.outbox
            .service()
            .clone_into(&mut events.shared.producer);
        let mut members = Vec::with_capacity(units.len());
        for unit in units {
            events.adopt_events(&mut unit.stage.batch.copy_events());
            written.add_staged(unit);
            members.push(unit.access.member().ok_or(Error::MustRollBack)?);
        }
        let connection = transaction.connection().typed::<DB>()?;
        // The locks of the aggregates keep their events in order.
        write_combined(connection, members).await?;
        if !events.is_empty() {
            events
                .write(connection, &self.outbox.inner.typed.store)
                .await?;
        }
        Ok(written)
    }
}

impl<DB: Backend> UnitOfWork<'static, DB> {
    pub(crate) fn footprint(&self) -> Footprint {
        let batch = &self.stage.batch;
        let events = || {
            batch
                .events
                .iter()
                .chain(batch.scheduled.iter().map(|row| &row.event))
        };
        let written_rows = batch.rows.iter().map(|row| row.count).sum();
        let is_small = self.loaded_rows.max(written_rows).max(events().count()) <= MAX_ROWS
            && events().map(|event| event.payload.len()).sum::<usize>() <= MAX_PAYLOAD_BYTES;
        match self.access.exclusive {
            Some(reason) => Footprint::Exclusive(reason),
            None if !is_small => Footprint::Exclusive(LARGE),
            None if !batch.version_checks.is_empty() => Footprint::Exclusive(CHECKS_VERSION),
            None if !batch.is_combinable() => Footprint::Exclusive(NOT_COMBINABLE),
            None if batch.is_empty() => Footprint::ReadOnly,
            None => Footprint::Shareable,
        }
    }

    /// Prepares a shared commit. Returns its span, and the rows that it changes.
    pub(crate) fn prepare_shared(&mut self) -> Result<(Span, Vec<RowKey>), Error> {
        let span = self.stage.commit_span();
        span.in_scope(|| self.check_staged())?;
        let rows = self.stage.batch.rows.iter();
        Ok((
            span,
            rows.map(|row| row_key(row.table, &row.aggregate_id))
                .collect(),
        ))
    }

    /// The checks of a commit, for a member whose changes are written by others.
    pub(super) fn check_staged(&mut self) -> Result<(), Error> {
        self.step.begin()?;
        self.update_trace_context();
        self.stage.check_saved()?;
        self.outbox.inner.limits.check(&self.stage.batch)?;
        self.step.finish();
        Ok(())
    }
}
