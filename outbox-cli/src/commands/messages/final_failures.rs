//! The final failures of the last 24 hours, for `status` and `messages causes`.

use outbox_runtime::dead_letters::{FinalCause, MAX_COUNT};
use outbox_runtime::inspect::text::option;

use super::{MAX_ERROR, count, shorten};
use crate::output::{self, Text, time};

/// "9 final failure(s) in the last 24 hours"
pub(in crate::commands) fn summary(causes: &[FinalCause]) -> String {
    format!(
        "{} final failure(s) in the last 24 hours",
        count(total(causes))
    )
}

/// Writes up to `limit` causes. An empty list adds no text.
pub(in crate::commands) fn write(
    causes: &[FinalCause],
    limit: usize,
    service: &str,
    text: &mut Text,
) {
    let Some(first) = causes.first() else {
        return;
    };
    // If not all were read, each number can be higher.
    let ceiling = if total(causes) < MAX_COUNT.into() {
        u64::MAX
    } else {
        0
    };
    let row = |cause: &FinalCause| {
        [
            output::count(cause.messages, ceiling),
            cause.consumer.clone(),
            time(cause.last_at),
            cause.example_id.to_string(),
            shorten(&cause.example, MAX_ERROR),
        ]
    };
    text.heading(summary(causes));
    text.table(
        ["failed", "consumer", "last", "id", "error"],
        causes.iter().take(limit).map(row),
    );
    let service = option("--service", service);
    if causes.len() > limit {
        text.line(format!(
            "All causes: outbox messages causes --limit {} {service}",
            causes.len()
        ));
    }
    text.line("Their failure events were raised, and they are not tried again.");
    text.line(format!(
        "Details: outbox messages show {} {service}",
        first.example_id
    ));
}

fn total(causes: &[FinalCause]) -> u64 {
    causes.iter().map(|cause| cause.messages).sum()
}
