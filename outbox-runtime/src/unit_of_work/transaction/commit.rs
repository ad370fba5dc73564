//! Writes what a unit of work has staged, and commits it.
//!
//! This file carries the first guarantee: changes and events are in one transaction, or in one statement.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use futures_util::future::BoxFuture;
use tracing::{Instrument, Span};

use super::access::Link;
use crate::domain::CommitFlag;
use crate::fault::Point;
use crate::service::{AfterCommit, Service, WriteTransaction, dead_connection, fault_point};
use crate::store::{self, Backend, Begin, Error, Signal};
use crate::telemetry::metrics::{COMMIT_DURATION, EVENTS};
use crate::telemetry::spans;
use crate::unit_of_work::forgotten::{Writes, check_own_transaction, is_in_scope};
use crate::unit_of_work::saga_effects::SagaEffects;
use crate::unit_of_work::work::UnitOfWork;

/// The changes that units of work have written in one transaction.
#[derive(Debug, Default)]
pub(crate) struct WrittenChanges {
    events: usize,
    has_scheduled: bool,
    sagas: Vec<SagaEffects>,
    flags: Vec<CommitFlag>,
    /// Whether the transaction must be checked, because user code had access to its connection.
    needs_check: bool,
}

impl WrittenChanges {
    /// Wakes the retries after the commit, because the transaction has made parked messages due.
    #[cfg(feature = "sequences")]
    pub(crate) fn wake_retries(&mut self) {
        self.sagas.push(SagaEffects {
            has_work: true,
            ..SagaEffects::default()
        });
    }

    /// Adds what a member of a group has staged.
    pub(in crate::unit_of_work) fn add_staged<DB: Backend>(&mut self, unit: &UnitOfWork<'_, DB>) {
        self.events += unit.stage.events();
        self.has_scheduled |= unit.has_scheduled;
        self.flags.extend_from_slice(&unit.flags);
    }

    /// Adds what another unit of work has written.
    pub(crate) fn add(&mut self, other: Self) {
        self.events += other.events;
        self.has_scheduled |= other.has_scheduled;
        self.sagas.extend(other.sagas);
        self.flags.extend(other.flags);
        self.needs_check |= other.needs_check;
    }
}

/// Shows another future how far a commit is.
#[derive(Debug, Default)]
pub(crate) struct CommitProgress(AtomicBool);

impl CommitProgress {
    /// Whether everything is written. Before that, cancelling the commit rolls everything back.
    pub(crate) fn is_committing(&self) -> bool {
        self.0.load(Ordering::Relaxed)
    }

    fn set_committing(&self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

/// Committing.
impl<DB: Backend> UnitOfWork<'_, DB> {
    /// Commits all changes and events in one transaction.
    ///
    /// # Errors
    /// In these cases, nothing is stored: [`Error::VersionConflict`], [`Error::AlreadyExists`] or
    /// [`Error::DuplicateEvent`] if another unit of work was committed first; [`Error::UnsavedEvents`] if an
    /// aggregate raised events after its last save; [`Error::EventTooLarge`]; [`Error::MustRollBack`] after an earlier failure;
    /// [`Error::Usage`] for a second unit of work in a handler; [`Error::Database`] if the database fails.
    ///
    /// [`Error::CommitOutcomeUnknown`] if the connection was lost during the commit. The changes may be
    /// stored or not.
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn commit(self) -> Result<(), Error> {
        let progress = CommitProgress::default();
        // The trait object keeps the types of all steps out of the caller's future.
        let commit: BoxFuture<'_, _> = Box::pin(self.commit_then(
            WrittenChanges::default(),
            AfterCommit::ReturnConnection,
            &progress,
        ));
        commit.await.map(drop)
    }

    /// Commits, and returns the next transaction if `after` asks for one. `earlier` is what other units of work have
    /// written in its transaction.
    pub(crate) async fn commit_then(
        self,
        earlier: WrittenChanges,
        after: AfterCommit,
        progress: &CommitProgress,
    ) -> Result<Option<WriteTransaction>, Error> {
        let outbox = self.outbox.clone();
        let start = Instant::now();
        let span = self.stage.commit_span();
        let is_joined = self.is_joined;
        let lost = self.access.lost(&outbox);
        let result = tokio::select! {
            biased;
            result = self.write_and_commit(earlier, after, progress).instrument(span.clone()) => result,
            () = lost => Err(match is_joined {
                true => Error::database("writing a unit of work")(dead_connection()),
                false => Error::committing(dead_connection()),
            }),
        };
        let outcome = match &result {
            Ok(_) if is_joined => "joined",
            Ok(_) => "committed",
            Err(error) => error_kind(error),
        };
        if let Err(error) = &result {
            outbox.notice(error);
            spans::failed(&span, outcome);
        }
        outbox.inner.record_commit(outcome, start.elapsed());
        if result.is_ok() && !is_joined {
            outbox.inner.unannounced.finish().await;
        }
        result
    }

    async fn write_and_commit(
        mut self,
        earlier: WrittenChanges,
        after: AfterCommit,
        progress: &CommitProgress,
    ) -> Result<Option<WriteTransaction>, Error> {
        self.access.begin = Begin::Commit;
        if let Link::Group(_) = self.access.link {
            // Its transaction has the inbox row, so it needs one even without changes.
            Box::pin(self.access.writer(&self.outbox)).await?;
        }
        let written = self.write_staged(self.is_joined).await;
        let mut written = self.access.restore(&self.outbox, written).await?;
        written.add(earlier);
        progress.set_committing();
        if self.is_joined {
            self.record_joined(written.flags).await?;
            if self.stage.had_events() {
                self.outbox.inner.signal_before_commit();
            }
            self.step.tracker.committed();
            return Ok(None);
        }
        let next = match std::mem::replace(&mut self.access.link, Link::Idle) {
            // If the transaction still needs a check, nothing was written since then, so the commit can do it.
            Link::Transaction(transaction) => {
                transaction
                    .commit_then(&*self.outbox.inner.store, after, written.needs_check)
                    .await?
            }
            _ => None,
        };
        self.outbox.inner.committed(&written).await?;
        self.step.tracker.committed();
        Ok(next)
    }

    /// Writes all staged changes and events. With `must_check`, it checks the transaction even if
    /// nothing is staged.
    async fn write_staged(&mut self, must_check: bool) -> Result<WrittenChanges, Error> {
        self.update_trace_context();
        self.step.begin()?;
        if self.unanswered.is_some() {
            return Err(Error::MustRollBack);
        }
        self.stage.check_saved()?;
        if self.step.tracker.may_write() && is_in_scope() {
            Box::pin(self.check_usage()).await?;
        }
        if must_check {
            self.check_transaction().await?;
        }
        let events = self.stage.events();
        if !self.stage.is_empty() {
            let batch = self.stage.take();
            if batch.is_one_statement() && !self.access.in_transaction() {
                self.outbox.inner.limits.check(&batch)?;
                // This statement is also the commit.
                fault_point(Point::BeforeCommit, Error::committing).await?;
                let connection = self.access.reader(&self.outbox).await?;
                batch
                    .write(connection, &self.outbox.inner.typed.store)
                    .await
                    .map_err(|error| self.retry_lock.explain(mark_unknown_outcome(error)))?;
            } else {
                self.write_batch(batch).await?;
            }
        }
        Ok(WrittenChanges {
            events,
            has_scheduled: self.has_scheduled,
            sagas: self.saga.take().into_iter().collect(),
            flags: std::mem::take(&mut self.flags),
            needs_check: self.needs_check,
        })
    }

    /// Refuses a commit by the code of a handler or of `retry`, if it is a mistake.
    async fn check_usage(&mut self) -> Result<(), Error> {
        if self.step.tracker.changes.writes == Writes::Possible && !self.is_joined {
            let has_written = DB::has_written(self.access.writer(&self.outbox).await?)
                .await
                .map_err(Error::database(store::CONTINUING))
                .map_err(|error| self.retry_lock.explain(error))?;
            self.step.tracker.changes.writes = if has_written {
                Writes::Certain
            } else {
                Writes::None
            };
        }
        self.check_second_transaction()?;
        Ok(self.step.tracker.check_dropped()?)
    }

    /// Refuses its changes if a handler runs, unless it has joined the handler's transaction.
    pub(in crate::unit_of_work) fn check_second_transaction(&self) -> Result<(), Error> {
        if self.step.tracker.changes.writes != Writes::Certain {
            return Ok(());
        }
        let joined = match &self.access.link {
            Link::Joined(connection) => {
                Some(std::ptr::from_ref::<DB::Connection>(connection).addr())
            }
            _ => None,
        };
        Ok(check_own_transaction(joined)?)
    }
}

impl<DB: Backend> UnitOfWork<'static, DB> {
    /// Writes all staged changes and events, and returns the open transaction for the caller to commit.
    pub(crate) async fn into_transaction(
        mut self,
    ) -> Result<(WriteTransaction, WrittenChanges), Error> {
        let span = match self.stage.is_empty() {
            true => Span::none(),
            false => self.stage.commit_span(),
        };
        // Without a server, the check costs no round trip. Otherwise, without writes, the commit does it.
        let write = self.write_staged(!DB::CAPABILITIES.has_server);
        let written = write.instrument(span.clone()).await;
        let written = written.inspect_err(|_| spans::failed(&span, "transient"))?;
        match self.access.link {
            Link::Transaction(mut transaction) => {
                // The next handler must not write outside of a transaction.
                transaction.require_open()?;
                if DB::CAPABILITIES.commits_implicitly && written.needs_check {
                    let check = DB::check_same_transaction(transaction.connection().typed::<DB>()?);
                    check.await.map_err(Error::database("continuing a batch"))?;
                }
                Ok((transaction, written))
            }
            _ => Err(Error::MustRollBack),
        }
    }
}

impl Service {
    /// Finishes a commit: the aggregates can be saved again, and the relays are notified.
    pub(crate) async fn committed(&self, written: &WrittenChanges) -> Result<(), Error> {
        fault_point(Point::AfterCommit, Error::committing).await?;
        written.flags.iter().for_each(CommitFlag::set);
        if written.events > 0 {
            self.signal(Signal::Events);
        }
        if written.has_scheduled {
            self.signal(Signal::Scheduled);
        }
        written.sagas.iter().for_each(|saga| saga.report(self));
        self.metrics().add(&EVENTS, &[], written.events as u64);
        Ok(())
    }

    /// Records the duration of a commit. The metrics table lists the values of `outcome`.
    pub(crate) fn record_commit(&self, outcome: &str, duration: Duration) {
        self.metrics()
            .series(&COMMIT_DURATION, &[("outcome", outcome)])
            .record(duration.as_secs_f64());
    }
}

/// Converts the error of a statement that is also the commit: after a lost connection, its outcome is
/// unknown.
fn mark_unknown_outcome(error: Error) -> Error {
    match error {
        Error::Database { source, .. }
            if store::classify(&source).cause == store::Cause::ConnectionLost =>
        {
            Error::CommitOutcomeUnknown { source }
        }
        error => error,
    }
}

/// The error type for spans and metrics.
fn error_kind(error: &Error) -> &'static str {
    if error.is_version_conflict() {
        "version_conflict"
    } else if error.is_transient() {
        "transient"
    } else {
        "permanent"
    }
}
