//! Enqueues jobs, shows them to their owner, and cancels them.
//!
//! A [`#[job]`](macro@crate::job) is a function that gets an event. Enqueue it for an *owner*, such as a user's id. With that
//! owner, [`Outbox::jobs`](crate::Outbox::jobs) reads and changes it in any process of the service.
//!
//! ```
//! # use outbox_runtime::prelude::*;
//! use outbox_runtime::jobs::JobState;
//!
//! #[domain_event(version = 1)]
//! pub struct ExportRequested { pub rows: u32 }
//!
//! #[job(name = "export", timeout = "30m")]
//! async fn export(event: &ExportRequested, job: &Job) -> Result<u32> {
//!     for row in job.progress().unwrap_or(0)..event.rows {
//!         job.set_progress(&(row + 1))?;
//!     }
//!     Ok(event.rows)
//! }
//!
//! # async fn example<DB: Backend>(outbox: Outbox<DB>, member: i64) -> Result<()> {
//! let exports = outbox.jobs::<export>(MessageContext::new(), member)?;
//! let id = exports.enqueue(ExportRequested { rows: 7 }).await?;
//! for job in exports.list(JobState::ACTIVE, None, 50).await? {
//!     println!("{} is {} at row {:?}", job.id, job.state, job.progress::<u32>());
//! }
//! exports.cancel(id).await?;
//! # Ok(())
//! # }
//! ```
//!
//! Any other event is a job for each of its consumers too. Get its [`JobHandle`] with
//! [`UnitOfWork::job_for`](crate::UnitOfWork::job_for), and store that in your own row. Then pass it to
//! [`Outbox::job_statuses`](crate::Outbox::job_statuses) or [`UnitOfWork::cancel_job`](crate::UnitOfWork::cancel_job).

// No worker writes a row for the state of a job, so that one that nobody watches costs nothing. `status.rs` derives the state
// from the rows that workers write anyway, and `cancel.rs` writes those of a handled message. `enqueue.rs` stores a handle
// with its owner, which `search.rs` finds.
mod cancel;
mod closing;
mod enqueue;
mod handle;
mod id;
mod info;
mod owned;
mod search;
mod status;

pub use self::cancel::CancelOutcome;
pub use self::handle::JobHandle;
pub use self::id::JobId;
pub use self::info::JobInfo;
pub use self::owned::Jobs;
pub use self::status::{JobState, JobStatus};
pub use crate::handler::DeclaredJob;
pub use crate::store::JobCondition;
