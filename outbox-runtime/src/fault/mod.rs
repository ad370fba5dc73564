//! Fault injection: a test can make the runtime fail, wait, panic or abort at certain points.
//!
//! **For tests only.** This module needs the cargo feature `fault-points`, which is off by default. Do not
//! use the feature in production builds.
//!
//! Install an [`Action`] at a [`Point`]:
//!
#![cfg_attr(feature = "fault-points", doc = "```")]
#![cfg_attr(not(feature = "fault-points"), doc = "```ignore")]
//! # #[tokio::main(flavor = "current_thread")]
//! # async fn main() {
//! use outbox_runtime::fault::{self, Action, Point, When};
//!
//! // The third commit of this process succeeds, but reports a failure.
//! let installed = fault::install(Point::AfterCommit, When::Nth(3), Action::Fail);
//! drop(installed); // removes the action
//! # }
//! ```
//!
//! An action affects all outboxes in the process. If other tests run in the same process, start a child
//! process and set the environment variable [`VARIABLE`] for it:
//!
#![cfg_attr(feature = "fault-points", doc = "```")]
#![cfg_attr(not(feature = "fault-points"), doc = "```ignore")]
//! # fn main() -> Result<(), Box<dyn std::error::Error>> {
//! // The child process calls this function first. With `OUTBOX_FAULT=after-publish:kill:37` it aborts
//! // after the 37th successful call to the broker, before it stores the position.
//! outbox_runtime::fault::install_from_env()?;
//! # Ok(())
//! # }
//! ```

#[cfg(feature = "fault-points")]
mod action;
#[cfg(feature = "fault-points")]
mod from_env;
#[cfg(feature = "fault-points")]
mod installed;
#[cfg(feature = "testing")]
mod plan;
mod point;
#[cfg(feature = "testing")]
mod steps;
mod timers;

#[cfg(feature = "fault-points")]
pub use action::{Action, When};
#[cfg(feature = "fault-points")]
pub use from_env::{ParseFaultError, VARIABLE, install_from_env};
#[cfg(feature = "fault-points")]
pub(crate) use installed::at;
#[cfg(feature = "fault-points")]
pub use installed::{Installed, install};
#[cfg(feature = "testing")]
pub(crate) use plan::{Code, ConsumerName, CrashSite, Plan, ServicePlan};
pub use point::Point;
#[cfg(feature = "testing")]
pub(crate) use steps::{PlannedCrash, SimulatedCrash, step, with_steps};
pub use timers::Timers;

/// Does nothing.
#[cfg(not(feature = "fault-points"))]
#[allow(
    clippy::unused_async,
    reason = "the function with the feature is async"
)]
#[inline(always)]
pub(crate) async fn at(_: Point) -> std::io::Result<()> {
    Ok(())
}

/// Runs the user's code for a message. Only the test kit needs more than that.
#[cfg(not(feature = "testing"))]
#[inline(always)]
pub(crate) fn with_steps<F: Future>(_: uuid::Uuid, code: F) -> F {
    code
}

/// Does nothing.
#[cfg(not(feature = "testing"))]
#[inline(always)]
pub(crate) fn step() {}
