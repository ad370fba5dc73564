//! Turns what is stored about a job into its condition.
//!
//! A job has no row of its own. Its facts are spread over the inbox, its parked message, its lane, its call and the leases,
//! and each of them alone misleads: the lane of a running job looks like that of a waiting one. So `job_states.sql` only
//! collects the facts, and [`JobCondition::of`] decides. The service, the command and the console show its result. Only the
//! warnings of `status` are triggered by counts, because they cover any number of jobs.

use std::fmt;

use serde::Serialize;

use crate::store::JobRow;

/// The state of a job with its reason. A *job* is one event for one consumer.
///
/// `Display` prints a phrase for people, such as "waits for the rate limit", which can change. serde uses the name in snake
/// case.
///
/// ```
/// use outbox_runtime::jobs::{JobCondition, JobState};
///
/// let condition = JobCondition::WaitsForSlot;
/// assert_eq!(condition.state(), JobState::Waiting);
/// assert!(condition.is_in_progress() && !condition.is_stuck());
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum JobCondition {
    /// Its event is not due yet.
    Scheduled,
    /// Its event is committed, and its consumer has stored nothing about it.
    Sent,
    /// Its external call or its handler runs.
    Running,
    /// It is due or has been due for less than a minute, and the service has a running instance.
    TriedNext,
    /// It is due, and waits while other jobs of its consumer run. `concurrency` and its `queue` limit their number.
    WaitsForSlot,
    /// It waits for the rate limit of its external call.
    WaitsForRate,
    /// It waits for an earlier job that is in progress, usually one of its aggregate.
    WaitsBehind,
    /// It waits for an earlier job of its aggregate that is stuck.
    Blocked,
    /// An operator has paused its consumer.
    Paused,
    /// It waits for a program with a handler for its event type and version.
    NoHandler,
    /// No instance runs, or it has been due for a minute, and its consumer runs no long job and finishes less than one a
    /// second.
    NoWorker,
    /// It is not due within a minute, or five jobs of its consumer are retried, so that the circuit breaker can be open.
    /// The jobs of one queue key count as one.
    Postponed,
    /// The claim of its call is valid, but no instance reports the call. Its instance has probably crashed.
    Unconfirmed,
    /// Its instance has ended during its call, and no other one has continued it.
    Interrupted,
    /// An attempt has failed, and it waits for the next one.
    Retrying,
    /// It is a dead letter, which waits for an operator.
    Dead,
    /// Its handler's `final_failure` has finished it.
    FailedForGood,
    /// An operator has discarded it after a failure.
    Discarded,
    /// An operator has discarded it before any failure.
    Stopped,
    /// The service has cancelled it.
    Cancelled,
    /// Its handler has committed, or has skipped it as outdated or as expired.
    Handled,
    /// Its consumer has handled another message with the same idempotency key.
    Duplicate,
    /// Nothing reliable is stored about it.
    Unknown,
}

impl JobCondition {
    pub(crate) fn of(job: &JobRow) -> Self {
        let is_scheduled = job.due_in.is_some_and(|time| !time.is_zero());
        let stored = match job {
            _ if job.has_begun.is_some() => Self::Cancelled,
            _ if job.is_final => Self::FailedForGood,
            _ if job.has_key && job.is_duplicate => Self::Duplicate,
            _ if job.has_key => Self::Handled,
            // It has reached no handler here, and another service may have run it.
            _ if job.is_absent && !job.has_parked_key => Self::Unknown,
            _ if job.is_discarded && job.attempts == 0 => Self::Stopped,
            _ if job.is_discarded => Self::Discarded,
            _ if job.is_behind => match Self::of_first(job) {
                Self::Paused => Self::Paused,
                first if first.is_stuck() => Self::Blocked,
                _ => Self::WaitsBehind,
            },
            _ => Self::of_first(job),
        };
        match stored {
            Self::Unknown if is_scheduled => Self::Scheduled,
            Self::Unknown if job.due_in.is_some() && !job.is_absent => Self::Sent,
            stored => stored,
        }
    }

    /// The condition of the first job of its lane, or of a job that is not parked.
    fn of_first(job: &JobRow) -> Self {
        let lane = &job.lane;
        let run = &job.run;
        // A long claim outlasts a crash.
        let is_confirmed = job.has_worker && (run.is_claim_recent || run.since.is_some());
        match job {
            _ if lane.is_dead => Self::Dead,
            _ if run.is_in_handler || run.is_claimed && is_confirmed => Self::Running,
            _ if run.is_claimed => Self::Unconfirmed,
            _ if lane.attempts > 0 => Self::Retrying,
            _ if lane.exists && job.is_paused => Self::Paused,
            _ if lane.needs_program => Self::NoHandler,
            _ if run.is_answered && job.has_worker => Self::Running,
            _ if run.is_abandoned && !lane.exists => Self::Interrupted,
            _ if !lane.exists && job.call_id.is_some() => Self::Sent,
            _ if !lane.exists => Self::Unknown,
            _ if !job.has_worker && run.is_unanswered => Self::Interrupted,
            _ if !job.has_worker => Self::NoWorker,
            _ if lane.waits_for_rate => Self::WaitsForRate,
            _ if lane.is_due_later || job.may_have_open_circuit => Self::Postponed,
            _ if job.is_consumer_busy => Self::WaitsForSlot,
            _ if !lane.is_overdue => Self::TriedNext,
            _ => Self::NoWorker,
        }
    }

    /// Whether a worker runs it, or will reach it without an operator, and it has not failed since its last start.
    pub const fn is_in_progress(self) -> bool {
        use JobCondition::*;
        matches!(
            self,
            Running | TriedNext | WaitsForSlot | WaitsForRate | WaitsBehind
        )
    }

    /// Whether it is unfinished because something has failed, is missing or is paused.
    pub const fn is_stuck(self) -> bool {
        use JobCondition::*;
        matches!(
            self,
            Blocked
                | Paused
                | NoHandler
                | NoWorker
                | Postponed
                | Unconfirmed
                | Interrupted
                | Retrying
                | Dead
        )
    }
}

impl fmt::Display for JobCondition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Scheduled => "scheduled",
            Self::Sent => "not yet received",
            Self::Running => "running",
            Self::TriedNext => "is tried next",
            Self::WaitsForSlot => "waits for a free slot",
            Self::WaitsForRate => "waits for the rate limit",
            Self::WaitsBehind => "waits behind an earlier job",
            Self::Blocked => "waits behind a stuck job",
            Self::Paused => "waits for the end of a pause",
            Self::NoHandler => "waits for a handler",
            Self::NoWorker => "waits for an instance",
            Self::Postponed => "postponed",
            Self::Unconfirmed => "probably interrupted",
            Self::Interrupted => "interrupted",
            Self::Retrying => "retrying",
            Self::Dead => "dead",
            Self::FailedForGood => "failed for good",
            Self::Discarded | Self::Stopped => "discarded",
            Self::Cancelled => "cancelled",
            Self::Handled => "handled",
            Self::Duplicate => "duplicate of a handled message",
            Self::Unknown => "unknown",
        })
    }
}
