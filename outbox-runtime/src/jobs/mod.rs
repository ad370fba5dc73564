//! Shows the state of a job to its user, and cancels it.
//!
//! Here, a *job* is one event for one consumer, which handles it with a handler or an external call. Get its [`JobHandle`]
//! with [`UnitOfWork::job_for`](crate::UnitOfWork::job_for), and store that in your row. Then pass it to
//! [`Outbox::job_statuses`](crate::Outbox::job_statuses) or [`UnitOfWork::cancel_job`](crate::UnitOfWork::cancel_job).
//!
//! ```
//! # use outbox_runtime::prelude::*;
//! use outbox_runtime::jobs::{CancelOutcome, JobHandle};
//!
//! # #[domain_event(version = 1)] pub struct ExportRequested { pub export: i64 }
//! # async fn example<DB: Backend>(outbox: Outbox<DB>) -> Result<()> {
//! let mut uow = outbox.begin(MessageContext::new()).await?;
//! uow.raise(ExportRequested { export: 7 })?;
//! let stored = uow.job_for("export")?.to_string(); // write it into the export's row
//! uow.commit().await?;
//!
//! let job: JobHandle = stored.parse()?;
//! for status in outbox.job_statuses([&job]).await? {
//!     println!("{} after {} failed attempts", status.state, status.attempts);
//! }
//!
//! let mut uow = outbox.begin(MessageContext::new()).await?;
//! let has_no_effect = uow.cancel_job(&job).await? == CancelOutcome::Cancelled;
//! uow.commit().await?;
//! # Ok(())
//! # }
//! ```

// A job has no row of its own, so that one that nobody watches costs nothing. `status.rs` derives its state from the rows that
// workers write anyway, and `cancel.rs` writes those of a handled message.
mod cancel;
mod handle;
mod status;

pub use self::cancel::CancelOutcome;
pub use self::handle::JobHandle;
pub use self::status::{JobState, JobStatus};
pub use crate::store::JobCondition;
