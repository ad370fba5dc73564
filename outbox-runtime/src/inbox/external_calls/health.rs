//! Reports the calls without an answer, and ends the jobs whose messages were discarded.
//!
//! A call with an unknown result can outlive its message, so the counts of parked messages don't show it. An operator must
//! settle it, unless it is a job (`handler/long_work.rs`).

use std::time::Duration;

use crate::health::{HealthReason, Problems};
use crate::inbox::context::Context;
use crate::service::store_read;
use crate::store::{CallRow, CallState, Error};
use crate::telemetry::metrics::{OLDEST_CALL, UNSETTLED_CALLS};

/// Maximum number of unsettled calls to count.
const MAX_COUNTED: usize = 1_000;
/// The age at which an unsettled call degrades the health.
const MAX_HEALTHY_AGE: Duration = Duration::from_secs(300);

const ENDING: &str = "ending the external calls of discarded messages";

/// The unsettled external calls of all instances.
pub(crate) struct UnsettledCalls {
    problems: Problems,
    /// The id after which the search for calls to end continues.
    after: i64,
}

impl UnsettledCalls {
    pub(crate) fn new(context: &Context) -> Self {
        Self {
            problems: Problems::new(&context.health),
            after: 0,
        }
    }

    pub(crate) async fn review(&mut self, context: &Context) -> Result<(), Error> {
        if context.handlers.calls().next().is_none() {
            return Ok(());
        }
        let mut page = read(context, 0).await?;
        self.report(context, &page);
        if self.after != 0 {
            page = read(context, self.after).await?;
        }
        self.after = page.get(MAX_COUNTED - 1).map_or(0, |last| last.id);
        end_discarded(context, &page).await
    }

    /// Reports to the metrics and the health.
    fn report(&self, context: &Context, all: &[CallRow]) {
        let metrics = context.service.metrics();
        for call in context.handlers.calls() {
            let name = call.name;
            let rows = || all.iter().filter(|row| row.name == name);
            let count = |state| rows().filter(|row| row.state == state).count();
            let running = count(CallState::Running);
            let unknown = count(CallState::Unknown);
            for (state, count) in [("running", running), ("unknown", unknown)] {
                let labels = [("call", name), ("state", state)];
                metrics.set(&UNSETTLED_CALLS, &labels, count as f64);
            }
            let oldest = rows().map(|row| row.age).max().unwrap_or_default();
            metrics.set(&OLDEST_CALL, &[("call", name)], oldest.as_secs_f64());
            // The age includes the requests that a deployment has cancelled.
            let is_on_time = |row: &CallRow| {
                let is_running = row.state == CallState::Running
                    && (row.attempts > 1 || row.age <= call.timeout);
                let is_long_retry = is_running
                    && row.attempts > 1
                    && call.is_on_time_after(row.attempts.unsigned_abs().saturating_sub(1));
                is_long_retry || row.last_cause.is_none() && (is_running || call.is_repeatable())
            };
            let late = rows()
                .filter(|row| !is_on_time(row))
                .map(|row| row.age)
                .max();
            // The health of its consumer reports a job that keeps failing.
            let reason = late.filter(|&age| age >= MAX_HEALTHY_AGE && !call.is_job).map(|age| {
                let problem = format!(
                    "external call {name}: {running} running, {unknown} with an unknown result; the oldest was sent \
                     {} minutes ago",
                    age.as_secs() / 60
                );
                HealthReason {
                    warning_code: Some("unknown_calls".to_owned()),
                    ..HealthReason::new(problem, "run `outbox calls list`")
                }
            });
            self.problems
                .set(&format!("unsettled external call {name}"), reason);
        }
    }
}

async fn read(context: &Context, after: i64) -> Result<Vec<CallRow>, Error> {
    store_read!(
        context.service,
        "counting external calls",
        unsettled_calls(after, MAX_COUNTED as i64)
    )
}

/// Only the program with a call knows that it may be repeated. So this also follows the discards of other releases.
async fn end_discarded(context: &Context, calls: &[CallRow]) -> Result<(), Error> {
    let is_repeatable = |name: &str| {
        context
            .handlers
            .calls()
            .any(|call| call.name == name && call.is_repeatable())
    };
    let unknown = calls
        .iter()
        .filter(|row| row.state == CallState::Unknown && is_repeatable(&row.name));
    let mut ids = Vec::from_iter(unknown.map(|row| row.id));
    if ids.is_empty() {
        return Ok(());
    }
    let messages = store_read!(context.service, ENDING, messages_of_calls(&ids))?;
    // A call without a message and without a failure waits for its redelivery.
    let has_failed = |id: i64| {
        calls
            .iter()
            .any(|row| row.id == id && row.last_cause.is_some())
    };
    ids.retain(|&id| match messages.iter().find(|one| one.0 == id) {
        Some(&(.., is_parked)) => !is_parked,
        None => has_failed(id),
    });
    if ids.is_empty() {
        return Ok(());
    }
    let mut transaction = context.service.begin_own().await?;
    let connection = transaction.connection();
    let store = context.store();
    for id in ids {
        let ended = match store.lock_call(connection, id).await {
            Ok(row) if row.state == CallState::Unknown => store.end_call(connection, id).await,
            // Another instance was faster.
            Ok(_) | Err(sqlx::Error::RowNotFound) => Ok(()),
            Err(error) => Err(error),
        };
        ended.map_err(Error::database(ENDING))?;
    }
    transaction.commit().await
}
