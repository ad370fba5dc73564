//! Recurring events: a [`Cron`] raises an event at each of its ticks. It needs the cargo feature `recurring`.
//!
//! Declare a schedule with [`App::recurring`](crate::App::recurring), or commit one with
//! [`UnitOfWork::raise_every`](crate::UnitOfWork::raise_every). Operators use [`schedules`](crate::schedules).
//
// Each app runs `task.rs`. It locks the due rows, and `ticks.rs` raises their events and stores their next times in the
// same transaction. `declared.rs` keeps the schedules of the program in the table. `policy/cron.rs` has the calendar.

mod declared;
mod local_time;
mod task;
mod ticks;

pub(crate) use self::declared::Declared;
pub(crate) use self::task::RecurringTask;
pub use crate::policy::cron::{Cron, CronError, Missed};
