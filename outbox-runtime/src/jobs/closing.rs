//! Stores the outcomes of the jobs that have ended, and removes old ones.
//!
//! Without the stored outcome, a list of an owner's active jobs would derive the state of each job that the owner has ever had.

use std::time::Duration;

use uuid::Uuid;

use super::status::read_jobs;
use super::{JobHandle, JobState};
use crate::service::{Service, store_read, store_write};
use crate::store::Error;

const CLOSING: &str = "closing the jobs that have ended";
const PAGE: usize = 1_000;

/// The states that can be stored.
pub(super) const FINAL: [JobState; 3] = [JobState::Done, JobState::Failed, JobState::Cancelled];

impl Service {
    /// Closes one page of the open jobs after `after`, and removes one of those that are older than `age`. Returns where to
    /// continue, unless both have ended.
    pub(crate) async fn close_jobs(
        &self,
        after: Uuid,
        age: Option<Duration>,
    ) -> Result<Option<Uuid>, Error> {
        let open = store_read!(self, CLOSING, open_jobs(after, PAGE, age))?;
        let candidates = open.iter().filter_map(|job| {
            Some((
                job.handle.as_ref()?.parse::<JobHandle>().ok()?,
                job.is_old == Some(true),
            ))
        });
        let (handles, are_old): (Vec<_>, Vec<_>) = candidates.unzip();
        let mut stored = Vec::new();
        if !handles.is_empty() {
            let mut connection = self.connection().await?;
            stored = read_jobs(&self.store, &mut *connection, &Vec::from_iter(&handles)).await?;
        }
        let all = || handles.iter().map(|one| one.message.id).zip(&stored);
        for state in FINAL {
            // An operator can requeue or restore a job without a key.
            let ended = all().filter(|(_, job)| job.row.has_key && job.condition.state() == state);
            let ids = Vec::from_iter(ended.map(|(id, _)| id));
            if !ids.is_empty() {
                store_write!(self, CLOSING, close_jobs(&ids, &state.to_string()))?;
            }
        }
        let mut expired = match age {
            Some(age) => store_read!(self, CLOSING, expired_jobs(age, PAGE))?,
            None => Vec::new(),
        };
        let has_more = open.len() == PAGE || expired.len() == PAGE;
        let forgotten = all()
            .zip(are_old)
            .filter(|((_, job), is_old)| *is_old && job.condition.state() == JobState::Unknown);
        expired.extend(forgotten.map(|((id, _), _)| id));
        if !expired.is_empty() {
            store_write!(self, CLOSING, remove_jobs(&expired))?;
        }
        Ok(has_more.then(|| open.last().map_or(after, |last| last.id)))
    }
}
