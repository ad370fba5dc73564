//! A request waits until a consumer has handled its events.

pub mod list;
mod load;
mod outcomes;
mod processes;

use std::time::Duration;

use outbox_runtime::inbox::{TrackedEvents, WaitOutcome};
use outbox_runtime::prelude::*;
use outbox_test_support::PATIENCE;

/// The timeout of a wait that can't succeed.
const SHORT: Duration = Duration::from_millis(100);

async fn wait<DB: Backend>(outbox: &Outbox<DB>, events: &TrackedEvents) -> WaitOutcome {
    outbox.wait_until_handled(events, PATIENCE).await
}

async fn is_pending<DB: Backend>(outbox: &Outbox<DB>, events: &TrackedEvents) -> bool {
    outbox.wait_until_handled(events, SHORT).await == WaitOutcome::Pending
}
