//! Finds the jobs of an owner by their states.
//!
//! A row of `outbox_job` has no state of its own, except a final one that retention has stored (`closing.rs`). So a search
//! reads rows in pages, derives their states, and keeps those that match.

use std::collections::BTreeMap;

use uuid::Uuid;

use super::closing::FINAL;
use super::enqueue::Scope;
use super::status::{JOBS_PER_READ, READING, StoredJob, read_jobs};
use super::{JobHandle, JobState};
use crate::inbox::resolve_names;
use crate::service::{Service, store_read};
use crate::store::{Error, OPEN, OwnedDetails, OwnedFilter, OwnedRow, Session, Store};

/// A job that matches a search.
pub(super) struct Found {
    pub(super) handle: JobHandle,
    pub(super) state: JobState,
    pub(super) stored: StoredJob,
}

/// The rows of an owner that can have one of some states, newest first.
pub(super) struct Search<'a> {
    service: &'a Service,
    scope: &'a Scope,
    /// Empty for all.
    states: &'a [JobState],
    /// The highest id that is still to be read.
    next: Option<Uuid>,
}

pub(super) fn id_below(id: Uuid) -> Option<Uuid> {
    id.as_u128().checked_sub(1).map(Uuid::from_u128)
}

fn closed_as(row: &OwnedRow) -> Option<JobState> {
    FINAL
        .into_iter()
        .find(|state| state.to_string() == row.outcome)
}

impl<'a> Search<'a> {
    pub(super) const fn new(
        service: &'a Service,
        scope: &'a Scope,
        states: &'a [JobState],
        next: Option<Uuid>,
    ) -> Self {
        Self {
            service,
            scope,
            states,
            next,
        }
    }

    fn wants(&self, state: JobState) -> bool {
        self.states.is_empty() || self.states.contains(&state)
    }

    /// Reads the next rows. It is empty at the end.
    async fn rows(
        &mut self,
        connection: &mut dyn Session,
        most: usize,
    ) -> Result<Vec<OwnedRow>, Error> {
        let Some(highest) = self.next else {
            return Ok(Vec::new());
        };
        let store: &Store = &self.service.store;
        let closed = FINAL
            .iter()
            .filter(|&&state| self.wants(state))
            .map(JobState::to_string);
        let outcomes = Vec::from_iter(closed.chain([OPEN.to_owned()]));
        let names;
        let filter = if outcomes.len() == 1 {
            let list = store.consumer_list(connection).await;
            names = resolve_names(
                [self.scope.handler].into_iter(),
                &list.map_err(Error::database(READING))?,
            )?;
            OwnedFilter::Unfinished(names.stored(self.scope.handler.consumer))
        } else {
            OwnedFilter::Outcomes(&outcomes)
        };
        let rows = store.owned_rows(connection, &self.scope.owner, filter, highest, most);
        let rows = rows.await.map_err(Error::database(READING))?;
        self.next = rows
            .last()
            .filter(|_| rows.len() == most)
            .and_then(|last| id_below(last.id));
        Ok(rows)
    }

    /// Derives the states of rows, and returns the jobs that match.
    async fn matches(
        &self,
        connection: &mut dyn Session,
        rows: &[OwnedRow],
    ) -> Result<Vec<Found>, Error> {
        if rows.is_empty() {
            return Ok(Vec::new());
        }
        let handles = rows.iter().map(|row| row.handle.parse());
        let handles: Vec<JobHandle> = handles.collect::<Result<_, _>>()?;
        let stored = read_jobs(&self.service.store, connection, &Vec::from_iter(&handles)).await?;
        let found = rows
            .iter()
            .zip(handles)
            .zip(stored)
            .map(|((row, handle), stored)| Found {
                state: closed_as(row).unwrap_or(stored.condition.state()),
                handle,
                stored,
            });
        Ok(found.filter(|one| self.wants(one.state)).collect())
    }

    /// The next jobs, up to `most`. It is empty at the end. If few rows match, the pages grow.
    pub(super) async fn next(&mut self, most: usize) -> Result<Vec<Found>, Error> {
        let service = self.service;
        let mut connection = service.connection().await?;
        let search = async {
            let mut found = Vec::new();
            let mut size = most;
            while found.len() < most && self.next.is_some() {
                let rows = self.rows(&mut *connection, size).await?;
                found.extend(self.matches(&mut *connection, &rows).await?);
                size = JOBS_PER_READ.min(size * 10);
            }
            if let Some(first_left) = found.get(most) {
                self.next = Some(first_left.handle.message.id);
            }
            found.truncate(most);
            Ok(found)
        };
        service.unless_lost(READING, Box::pin(search)).await
    }

    /// The number of jobs in each state that has one.
    pub(super) async fn count(mut self) -> Result<BTreeMap<JobState, u64>, Error> {
        let service = self.service;
        let mut connection = service.connection().await?;
        let count = async {
            let mut counts = BTreeMap::new();
            while self.next.is_some() {
                let mut open = self.rows(&mut *connection, JOBS_PER_READ).await?;
                let closed = Vec::from_iter(open.iter().filter_map(closed_as));
                open.retain(|row| row.outcome == OPEN);
                let derived = self.matches(&mut *connection, &open).await?;
                for state in derived.iter().map(|one| one.state).chain(closed) {
                    *counts.entry(state).or_default() += 1;
                }
            }
            Ok(counts)
        };
        service.unless_lost(READING, Box::pin(count)).await
    }
}

/// Adds the event, the result and the progress to jobs. They are read after the states, so a finished job has its result.
pub(super) async fn with_details(
    service: &Service,
    jobs: Vec<Found>,
) -> Result<Vec<(Found, OwnedDetails)>, Error> {
    if jobs.is_empty() {
        return Ok(Vec::new());
    }
    let ids = Vec::from_iter(jobs.iter().map(|one| one.handle.message.id));
    let details = store_read!(service, READING, owned_details(&ids))?;
    let mut details = BTreeMap::from_iter(details.into_iter().map(|one| (one.id, one)));
    let add = |job: Found| details.remove(&job.handle.message.id).map(|own| (job, own));
    Ok(jobs.into_iter().filter_map(add).collect())
}
