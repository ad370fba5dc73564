//! Stages the changes of an aggregate with its events, and increases its version.
//!
//! Nothing is written here, so that the commit can write both or neither.

use futures_util::future::BoxFuture;

use crate::domain::{Aggregate, CommitFlag};
use crate::store::{AnyAggregate, Backend, Change, ConflictMark, Error, Facts, RowLock, Stores};
use crate::telemetry::spans::log_parent;
use crate::unit_of_work::group::HAS_TRIGGER;
use crate::unit_of_work::work::UnitOfWork;

/// Saving aggregates.
impl<DB: Backend> UnitOfWork<'_, DB> {
    /// Stages a new aggregate and the events that it raised.
    ///
    /// # Errors
    /// [`Error::AlreadyExists`] if the aggregate was loaded or saved before, and the errors of
    /// [`save`](Self::save). If another aggregate has the same id, the commit returns
    /// [`Error::AlreadyExists`].
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn add<A: Aggregate>(&mut self, aggregate: &mut A) -> Result<(), Error>
    where
        DB: Stores<A>,
    {
        self.save_any(DB::__erase(aggregate), Change::Insert).await
    }

    /// Stages the changed columns and children of an aggregate, and the events that it raised.
    ///
    /// You can change the aggregate and save it again in the same unit of work. If the unit of work is not
    /// committed, load the aggregate again: otherwise, the next save returns [`Error::NotCommitted`].
    ///
    /// # Errors
    /// [`Error::NotStored`] for a new aggregate, [`Error::NotCommitted`] for an aggregate from a transaction
    /// that was not committed, [`Error::IdChanged`] if its id has changed, [`Error::Encode`], [`Error::Key`] or
    /// [`Error::Column`] if a value can't be written, [`Error::Unstorable`] if it could not be read back,
    /// [`Error::Mapping`] if two children have the same id, if the key of a child in a map is not its id, or if an
    /// entity from another aggregate would lose data,
    /// [`Error::MissingEvent`] for a change without an event, with `#[aggregate(require_event)]`.
    ///
    /// A later operation or the commit returns [`Error::VersionConflict`] if another unit of work has changed the
    /// aggregate, [`Error::LoadedTwice`] if this one has saved another copy of it, and [`Error::SeveralRows`] if its id
    /// is not unique in its table.
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn save<A: Aggregate>(&mut self, aggregate: &mut A) -> Result<(), Error>
    where
        DB: Stores<A>,
    {
        self.save_any(DB::__erase(aggregate), Change::Update).await
    }

    /// Stages the deletion of an aggregate with its children, and the events that it raised.
    ///
    /// With `#[aggregate(archive = "..")]`, it saves the aggregate and marks it as removed.
    ///
    /// # Errors
    /// The errors of [`save`](Self::save).
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn remove<A: Aggregate>(&mut self, aggregate: &mut A) -> Result<(), Error>
    where
        DB: Stores<A>,
    {
        self.save_any(DB::__erase(aggregate), Change::Delete).await
    }

    pub(crate) fn save_any<'s>(
        &'s mut self,
        aggregate: &'s mut dyn AnyAggregate<DB>,
        change: Change,
    ) -> BoxFuture<'s, Result<(), Error>> {
        Box::pin(async move {
            self.require_current(aggregate).await?;
            match change {
                Change::Insert => Self::require_new(aggregate)?,
                Change::Update | Change::Delete => Self::require_stored(aggregate)?,
            }
            self.write(aggregate, change).await
        })
    }

    async fn write(
        &mut self,
        aggregate: &mut dyn AnyAggregate<DB>,
        change: Change,
    ) -> Result<(), Error> {
        let kind = aggregate.kind();
        let aggregate_id = aggregate.id().to_string();
        let stored_id = aggregate.root().stored_id();
        if let Some(stored_id) = stored_id.filter(|id| *id != aggregate_id) {
            return Err(Error::IdChanged {
                aggregate_type: kind.name,
                stored_id: stored_id.to_owned(),
                aggregate_id,
            });
        }
        let table = kind.table();
        let mapped = table.is_some();
        if !mapped || self.stage.is_full() || self.stage.contains(kind.name, &aggregate_id) {
            // A statement can write each row only once, and `CustomPersistence` must see earlier changes.
            self.flush().await?;
        }
        self.require_policies(kind).await?;
        let facts = match table {
            Some(table) => Some(self.facts(table).await?),
            None => None,
        };
        if let Some(facts) = facts
            .as_ref()
            .filter(|facts| facts.lacks_fingerprints(aggregate))
        {
            let ids = [aggregate.id()];
            let lock = self.lock_for_newest();
            if let Some(loaded) = Box::pin(self.load(kind, &ids, lock)).await?.first() {
                facts.add_fingerprints::<DB>(aggregate.root_mut(), loaded.root());
            }
        }
        self.step.begin()?;
        if let Some(facts) = &facts
            && self.must_leave_group(facts, &aggregate_id)
        {
            Box::pin(self.access.writer(&self.outbox)).await?;
        }
        let must_not_change = kind.requires_event && aggregate.root().pending().next().is_none();
        // What a custom persistence changes is unknown.
        if must_not_change && (!mapped || change != Change::Update) {
            return Err(Error::MissingEvent {
                aggregate_type: kind.name,
            });
        }
        self.step.tracker.changed(kind.name);
        if change != Change::Insert {
            self.retry_lock.add(aggregate);
        }
        let flag = self.flag();
        aggregate.root_mut().depend_on(flag);
        let expected_version = aggregate.root().version();
        for (sequence, event) in aggregate.root_mut().stage() {
            let owner = (kind.name, aggregate_id.clone(), sequence);
            self.stage.event(event.as_ref(), Some(owner))?;
        }
        self.stage.watch(aggregate, true);
        match facts {
            Some(facts) => self.stage.row(
                self.access.member(),
                &facts,
                aggregate,
                change,
                expected_version,
                must_not_change,
            )?,
            None => {
                let written = Box::pin(self.write_now(aggregate, change, expected_version)).await;
                let written = self.access.restore(&self.outbox, written).await;
                written.inspect_err(crate::unit_of_work::forgotten::note_error)?;
            }
        }
        self.step.finish();
        if self.is_joined && !mapped {
            self.flush().await?;
        }
        Ok(())
    }

    /// A group loads before it writes, so another member could overwrite what a trigger changes.
    fn must_leave_group(&mut self, facts: &Facts, aggregate_id: &str) -> bool {
        self.access.exclusive =
            (self.access.exclusive).or(facts.has_side_effects.then_some(HAS_TRIGGER));
        self.access.member().is_some_and(|member| {
            facts.has_side_effects || !member.reserve(facts.mapping, aggregate_id)
        })
    }

    async fn write_now(
        &mut self,
        aggregate: &dyn AnyAggregate<DB>,
        change: Change,
        expected_version: i64,
    ) -> Result<(), Error> {
        self.check_transaction().await?;
        self.needs_check = true;
        let connection = self.access.writer(&self.outbox).await?;
        let written = aggregate
            .write_now(change, expected_version, connection)
            .await
            .map_err(Error::database("writing an aggregate"))
            .map_err(|error| self.explain(error))?;
        if written {
            return Ok(());
        }
        Err(match change {
            Change::Insert => self.not_inserted(aggregate).await?,
            Change::Update | Change::Delete => self.explain(Error::VersionConflict {
                aggregate_type: aggregate.kind().name,
                aggregate_id: aggregate.id().to_string(),
                expected_version,
                mark: ConflictMark,
            }),
        })
    }

    /// The lock with which a load returns the newest rows.
    const fn lock_for_newest(&self) -> RowLock {
        match self.may_keep_snapshot() {
            true => RowLock::ForUpdate,
            false => RowLock::None,
        }
    }

    /// Finds out why `CustomPersistence::insert` inserted nothing.
    async fn not_inserted(&mut self, aggregate: &dyn AnyAggregate<DB>) -> Result<Error, Error> {
        let lock = self.lock_for_newest();
        let connection = self.access.writer(&self.outbox).await?;
        let ids = [aggregate.id()];
        let found = aggregate
            .kind()
            .load(connection, &ids, lock)
            .await
            .map_err(Error::database("loading an aggregate"))?;
        let aggregate_type = aggregate.kind().name;
        let aggregate_id = aggregate.id().to_string();
        Ok(match found.is_empty() {
            true => Error::NotInserted {
                aggregate_type,
                aggregate_id,
            },
            false => Error::AlreadyExists {
                aggregate_type,
                aggregate_id,
            },
        })
    }

    /// Other frameworks replace an id of 0 when they insert. It is not refused, because a sequence can start at 0.
    fn warn_about_placeholder_id(aggregate: &dyn AnyAggregate<DB>) {
        let table = aggregate.kind().table();
        if table.is_some_and(|table| table.root.id_source.is_some())
            && aggregate.id().to_string() == "0"
        {
            tracing::warn!(
                parent: log_parent(),
                "a new {} has the id 0, which the database does not replace; take its id from `next_id`",
                aggregate.kind().name
            );
        }
    }

    /// Whether the aggregate comes from its table. Other frameworks begin with version 0, like a new aggregate.
    fn is_loaded(aggregate: &dyn AnyAggregate<DB>) -> bool {
        aggregate.root().stored_id().is_some() && aggregate.kind().table().is_some()
    }

    fn require_new(aggregate: &dyn AnyAggregate<DB>) -> Result<(), Error> {
        if aggregate.root().version() != 0 || Self::is_loaded(aggregate) {
            return Err(Error::AlreadyExists {
                aggregate_type: aggregate.kind().name,
                aggregate_id: aggregate.id().to_string(),
            });
        }
        Self::warn_about_placeholder_id(aggregate);
        Ok(())
    }

    fn require_stored(aggregate: &dyn AnyAggregate<DB>) -> Result<(), Error> {
        if aggregate.root().version() > 0 || Self::is_loaded(aggregate) {
            return Ok(());
        }
        Err(Error::NotStored {
            aggregate_type: aggregate.kind().name,
            aggregate_id: aggregate.id().to_string(),
        })
    }

    /// Rejects an aggregate from a transaction that was not committed. Another unit of work may have stored
    /// the same version with other changes.
    async fn require_current(&mut self, aggregate: &dyn AnyAggregate<DB>) -> Result<(), Error> {
        if aggregate.root().is_current(&self.flags) {
            return Ok(());
        }
        if self.is_joined && aggregate.root().is_current(&self.joined_before().await?) {
            return Ok(());
        }
        Err(Error::NotCommitted {
            aggregate_type: aggregate.kind().name,
            aggregate_id: aggregate.id().to_string(),
        })
    }

    /// The flag for the current changes.
    pub(in crate::unit_of_work) fn flag(&mut self) -> CommitFlag {
        if self.flags.is_empty() {
            self.flags.push(CommitFlag::default());
        }
        self.flags.last().cloned().unwrap_or_default()
    }
}
