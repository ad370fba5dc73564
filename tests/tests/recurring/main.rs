//! Recurring events, the processes that they start, the clock of the test kit, and what waits for days.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod clock;
mod days;
mod expiry;
mod layers;
mod processes;
mod releases;
mod ticks;
mod waiting;

use std::time::Duration;

use outbox_runtime::prelude::*;
use outbox_runtime::recurring::{Cron, Missed};
use outbox_tests::bank::Account;
use outbox_tests::raise;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

const DAY: Duration = Duration::from_secs(86_400);

fn at(text: &str) -> OffsetDateTime {
    OffsetDateTime::parse(text, &Rfc3339).unwrap()
}

fn cron(expression: &str, zone: &str) -> Cron {
    Cron::new(expression, zone).unwrap()
}

/// A schedule in UTC that skips missed ticks.
fn latest(expression: &str) -> Cron {
    cron(expression, "UTC").missed(Missed::Latest)
}

/// An app with the consumers whose names begin with `prefix`.
fn app<DB: Backend>(outbox: &Outbox<DB>, prefix: &'static str) -> App<DB> {
    App::new(outbox.clone())
        .select_consumers(move |name| name.starts_with(prefix))
        .without_table_check::<Account>()
        .without_table_check::<waiting::Licence>()
}
