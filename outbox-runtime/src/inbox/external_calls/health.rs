use std::time::Duration;

use crate::health::Problems;
use crate::inbox::context::Context;
use crate::service::store_read;
use crate::store::{CallState, Error};
use crate::telemetry::metrics::{OLDEST_CALL, UNSETTLED_CALLS};

/// Maximum number of unsettled calls to count.
const MAX_COUNTED: i64 = 1_000;
/// The age at which an unsettled call degrades the health.
const MAX_HEALTHY_AGE: Duration = Duration::from_secs(300);

/// Reports the unsettled external calls of all instances to the metrics and the health.
pub(crate) async fn report_calls(context: &Context, problems: &Problems) -> Result<(), Error> {
    if context.handlers.calls().next().is_none() {
        return Ok(());
    }
    let all = store_read!(
        context.service,
        "counting external calls",
        unsettled_calls(0, MAX_COUNTED)
    )?;
    let metrics = context.service.metrics();
    for name in context.handlers.calls().map(|call| call.name) {
        let calls = || all.iter().filter(|call| call.name == name);
        let count = |state| calls().filter(|call| call.state == state).count();
        let (running, unknown) = (count(CallState::Running), count(CallState::Unknown));
        for (state, count) in [("running", running), ("unknown", unknown)] {
            let labels = [("call", name), ("state", state)];
            metrics.set(&UNSETTLED_CALLS, &labels, count as f64);
        }
        let oldest = calls().map(|call| call.age).max().unwrap_or_default();
        metrics.set(&OLDEST_CALL, &[("call", name)], oldest.as_secs_f64());
        let minutes = oldest.as_secs() / 60;
        let reason = format!(
            "external call {name}: {running} running, {unknown} with an unknown result; the oldest was sent \
             {minutes} minutes ago"
        );
        let part = format!("unsettled external call {name}");
        problems.set(&part, (oldest >= MAX_HEALTHY_AGE).then_some(reason));
    }
    Ok(())
}
