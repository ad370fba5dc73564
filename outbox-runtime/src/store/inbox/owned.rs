//! The statements for the jobs of an owner, in `outbox_job`. `jobs/` explains them.

use std::time::Duration;

use time::OffsetDateTime;
use uuid::Uuid;

use crate::domain::Message;
use crate::store::driver::query::queries;
use crate::store::driver::row::from_row;
use crate::store::{JobEvent, Session, SqlResult, Store, Value};

/// The outcome of a job that retention has not closed.
pub(crate) const OPEN: &str = "open";

/// Identifies the jobs of one kind and one owner.
#[derive(Clone)]
pub(crate) struct Owner {
    /// The name of the job.
    pub(crate) job: &'static str,
    /// The owner, after its tenant.
    pub(crate) key: String,
}

/// Which jobs of an owner to read.
#[derive(Clone, Copy)]
pub(crate) enum OwnedFilter<'a> {
    /// Those that the consumer with this stored name has not finished.
    Unfinished(&'a str),
    Outcomes(&'a [String]),
}

pub(crate) struct OwnedRow {
    pub(crate) id: Uuid,
    pub(crate) handle: String,
    pub(crate) outcome: String,
}

from_row!(OwnedRow {
    id,
    handle,
    outcome
});

pub(crate) struct OwnedDetails {
    pub(crate) id: Uuid,
    pub(crate) enqueued_at: OffsetDateTime,
    pub(crate) schema_version: i64,
    pub(crate) payload: String,
    pub(crate) answer: Option<String>,
    pub(crate) progress: Option<String>,
}

from_row!(OwnedDetails {
    id,
    enqueued_at,
    schema_version,
    payload,
    answer,
    progress
});

/// A row of `owned_ended.sql`.
pub(crate) struct OpenJob {
    pub(crate) id: Uuid,
    pub(crate) handle: Option<String>,
    pub(crate) is_old: Option<bool>,
}

from_row!(OpenJob { id, handle, is_old });

impl Store {
    pub(crate) async fn add_owned(
        &self,
        connection: &mut dyn Session,
        owner: &Owner,
        handle: &str,
        message: &Message,
    ) -> SqlResult<()> {
        let query = self
            .sql
            .owned_add
            .bind(message.metadata.message_id.as_uuid())
            .bind(owner.job)
            .bind(&owner.key)
            .bind(handle)
            .bind(message.metadata.schema_version)
            .bind(&message.payload);
        query.run(connection).await
    }

    /// The newest jobs of an owner, from `highest` on.
    pub(crate) async fn owned_rows(
        &self,
        connection: &mut dyn Session,
        owner: &Owner,
        filter: OwnedFilter<'_>,
        highest: Uuid,
        most: usize,
    ) -> SqlResult<Vec<OwnedRow>> {
        let (statement, last) = match filter {
            OwnedFilter::Unfinished(consumer) => (&self.sql.owned_list_open, Value::from(consumer)),
            OwnedFilter::Outcomes(outcomes) => (&self.sql.owned_list, outcomes.into()),
        };
        let query = statement.bind(owner.job).bind(&owner.key).bind(highest);
        query.bind(most).bind(last).uncached().all(connection).await
    }

    pub(crate) async fn owned_details(
        &self,
        connection: &mut dyn Session,
        ids: &[Uuid],
    ) -> SqlResult<Vec<OwnedDetails>> {
        let query = self.sql.owned_details.bind(ids).uncached();
        query.all(connection).await
    }

    /// Makes a job due, whether its event is scheduled or parked.
    pub(crate) async fn hurry_job(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
        event: JobEvent<'_>,
    ) -> SqlResult<()> {
        let scheduled = self.sql.owned_hurry_scheduled.bind(event.id);
        let scheduled = scheduled.bind(event.event_type).bind(event.key);
        scheduled.run(connection).await?;
        let parked = self.sql.owned_hurry_lane.bind(consumer).bind(event.id);
        parked.run(connection).await
    }

    queries! {
        pub(crate) fn open_jobs(after: Uuid, most: usize, age: Option<Duration>) -> Vec<OpenJob> = owned_ended.all;
        pub(crate) fn close_jobs(ids: &[Uuid], outcome: &str) -> () = owned_close.run;
        /// The ids of jobs that were closed more than `age` ago.
        pub(crate) fn expired_jobs(age: Duration, most: usize) -> Vec<Uuid> = owned_expire.all;
        pub(crate) fn remove_jobs(ids: &[Uuid]) -> () = owned_remove.run;
    }
}
