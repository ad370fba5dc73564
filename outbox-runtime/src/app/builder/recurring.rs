//! The schedules that an app declares.

use std::collections::BTreeSet;
use std::panic::Location;

use super::{App, Setup};
use crate::app::error::AppError;
use crate::domain::EventSet;
use crate::error::error_text;
use crate::error::problem::Problem;
use crate::handler::HandlerRegistration;
use crate::recurring::{Cron, Declared, RecurringTask};
use crate::store::Backend;
use crate::unit_of_work::retry;

impl<DB: Backend> App<DB> {
    /// Raises `event` at each tick of `cron`, once for all instances. It needs the cargo feature `recurring`.
    ///
    /// `name` identifies the schedule across releases: 1 to 100 of the characters a-z, A-Z, 0-9, `.`, `_` and `-`.
    /// [`local_time`](crate::Metadata::local_time) returns the planned time of a tick. A start raises no tick of its own.
    ///
    /// A changed expression or event applies 30 s after the last instance with the former one has stopped. Without the
    /// call, the ticks end, and a later release that has it again begins at the present. [`start`](Self::start) reports an
    /// invalid name or event.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// use outbox_runtime::recurring::{Cron, CronError};
    ///
    /// #[domain_event(version = 1)]
    /// pub struct DayEnded {}
    ///
    /// fn app<DB: Backend>(outbox: Outbox<DB>) -> Result<App<DB>, CronError> {
    ///     let nightly = Cron::new("30 2 * * *", "Europe/Berlin")?;
    ///     Ok(App::new(outbox).recurring("close-day", nightly, DayEnded {}))
    /// }
    /// ```
    #[must_use]
    #[track_caller]
    pub fn recurring(mut self, name: impl Into<String>, cron: Cron, event: impl EventSet) -> Self {
        let name = name.into();
        let caller = Location::caller();
        let declared = match self.outbox.encode_declared(event.__inner(), &cron) {
            _ if self
                .setup
                .declared
                .iter()
                .flatten()
                .any(|other| other.name == name) =>
            {
                Err("another one has its name; rename the newer one".to_owned())
            }
            Ok(event) => Declared::new(name.clone(), cron, event),
            Err(error) => Err(error_text::of_error(&error)),
        };
        let problem = |reason| {
            Problem::at(
                caller.file(),
                caller.line(),
                format!("invalid schedule {name:?}: {reason}"),
            )
        };
        self.setup.declared.push(declared.map_err(problem));
        self
    }
}

impl Setup {
    pub(super) fn check_schedules(&self) -> Vec<Problem> {
        let problems = self.declared.iter().filter_map(|one| one.as_ref().err());
        let declared = self.declared.iter().flatten();
        let types = BTreeSet::from_iter(declared.map(|one| one.event.event_type.as_str()));
        let refusing = HandlerRegistration::all().filter(|one| {
            let gets_ticks = types.contains(one.event_type) && (self.selection)(one);
            gets_ticks && one.needs_tenant && self.service.tenants.is_some()
        });
        let refusing = refusing.map(|one| Problem::at(one.file, one.line, one.refusal_of_ticks()));
        problems.cloned().chain(refusing).collect()
    }

    pub(super) fn schedule_names(&self) -> Vec<String> {
        let all = self.declared.iter().flatten();
        all.map(|one| one.name.clone()).collect()
    }

    /// Stores the declared schedules, and returns the task that raises their ticks.
    pub(super) async fn declare_schedules(&mut self) -> Result<RecurringTask, AppError> {
        let declared = Vec::from_iter(std::mem::take(&mut self.declared).into_iter().flatten());
        let task = tokio::sync::Mutex::new(RecurringTask::new(
            self.service.clone(),
            self.health.clone(),
            declared,
        ));
        // With a stricter isolation level, two instances can conflict.
        let stored = retry(|| async { task.lock().await.declare().await }).await;
        stored.map_err(AppError::Database)?;
        Ok(task.into_inner())
    }
}
