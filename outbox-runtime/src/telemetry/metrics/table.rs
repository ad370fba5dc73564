/// A metric that the runtime emits.
///
/// ```
/// use outbox_runtime::telemetry::metrics::METRICS;
///
/// for metric in METRICS {
///     println!("{}: {}", metric.name, metric.meaning);
/// }
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Metric {
    /// The name.
    pub name: &'static str,
    /// The type of the metric.
    pub kind: Kind,
    /// The unit.
    pub unit: Unit,
    /// The names of the labels.
    pub labels: &'static [&'static str],
    /// The description.
    pub meaning: &'static str,
}

/// The type of a metric.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Kind {
    /// A value that only increases. It starts at 0 with the process.
    Counter,
    /// A value that can increase and decrease.
    Gauge,
    /// A distribution of values.
    Histogram,
}

/// The unit of a metric.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Unit {
    /// A number.
    Count,
    /// Seconds, with fractions.
    Seconds,
}

/// Defines each metric as a constant and as an entry of the table.
macro_rules! metrics {
    ($($constant:ident: $kind:ident of $unit:ident, $name:literal [$($label:literal)*], $meaning:literal;)+) => {
        $(pub(crate) static $constant: Metric = Metric {
            name: $name,
            kind: Kind::$kind,
            unit: Unit::$unit,
            labels: &["service" $(, $label)*],
            meaning: $meaning,
        };)+

        /// All metrics that the runtime emits.
        pub static METRICS: &[&Metric] = &[$(&$constant),+];
    };
}

metrics! {
    COMMIT_DURATION: Histogram of Seconds, "outbox_unit_of_work_commit_duration_seconds" ["outcome"],
        "Duration of the commit of a unit of work; outcome: committed, joined (written in your own transaction, whose result is unknown), version_conflict, transient, permanent";
    EVENTS: Counter of Count, "outbox_unit_of_work_events_total" [],
        "Events that units of work have committed, without those in joined transactions";
    PUBLISHED: Counter of Count, "outbox_relay_published_total" [],
        "Messages that the broker has confirmed, including repeated ones";
    NO_SUBSCRIPTION: Counter of Count, "outbox_relay_without_subscription_total" [],
        "Messages that count as published although no consumer group has subscribed to their event type; the health names the event types";
    BATCHES: Counter of Count, "outbox_relay_batches_total" [],
        "Calls to the publisher, including failed ones";
    PUBLISH_DELAY: Histogram of Seconds, "outbox_relay_occurred_to_published_seconds" [],
        "Time from an event's occurred_at to the broker's confirmation";
    PUBLISH_FAILURES: Counter of Count, "outbox_relay_failures_total" ["kind"],
        "Messages that could not be published, without those that wait behind them; kind: transient, permanent";
    PUBLISH_RETRIES: Counter of Count, "outbox_relay_retries_total" [],
        "Failed messages that will be retried";
    RELAY_PARKED: Counter of Count, "outbox_relay_parked_total" [],
        "Messages that the relay has parked, including those behind a failed one; after a crash, a message can count again";
    RELAY_DEAD: Counter of Count, "outbox_relay_dead_total" [],
        "Messages that became dead letters in the relay";
    CIRCUIT_STATE: Gauge of Count, "outbox_relay_circuit_state" [],
        "State of the relay's circuit breaker: 0 closed, 1 half-open, 2 open";
    CIRCUIT_OPENED: Counter of Count, "outbox_relay_circuit_opened_total" [],
        "Number of times the circuit breaker has opened";
    LEASE_CHANGES: Counter of Count, "outbox_relay_lease_changes_total" ["change"],
        "Shards whose lease has changed; change: claimed, renewed_late (after it had expired), lost (to another instance), released";
    LEASED_SHARDS: Gauge of Count, "outbox_relay_shards" [],
        "Shards that this instance has leased, out of 64";
    SCHEDULED_MOVED: Counter of Count, "outbox_relay_scheduled_moved_total" [],
        "Scheduled events that were due and were moved to the outbox";
    SCHEDULED_DROPPED: Counter of Count, "outbox_relay_scheduled_dropped_total" [],
        "Scheduled events that were due and were dropped, because their business key was already in the outbox";
    MISSED_TICKS: Counter of Count, "outbox_recurring_missed_total" [],
        "Ticks of schedules that were skipped, because a newer one was due too; counted up to 1,000 for a schedule at a time";
    PENDING: Gauge of Count, "outbox_relay_pending_messages" [],
        "Sampled: messages in the outbox that are neither published nor parked, counted up to the relay's limit";
    OLDEST_PENDING: Gauge of Seconds, "outbox_relay_oldest_pending_age_seconds" [],
        "Sampled: age of the oldest pending message by the database's clock; 0 without a backlog";
    WATERMARK_LAG: Gauge of Count, "outbox_relay_watermark_lag" [],
        "Sampled: difference between the newest id in the outbox and the lowest stored position; it grows while a transaction that has written events stays open";
    RELAY_PARKED_ROWS: Gauge of Count, "outbox_relay_parked_messages" ["state"],
        "Sampled: parked messages of the relay, counted up to 1,000; state: retrying, waiting, dead";
    HANDLER_DURATION: Histogram of Seconds, "outbox_inbox_handler_duration_seconds" ["consumer" "event_type" "outcome"],
        "Duration of an attempt to handle a message, including its transaction; outcome: committed, duplicate, parked (behind another message, or early), late, expired, version_conflict, transient, permanent. A panic is transient. In a batch, it is the duration of the whole batch. Batches that are rolled back are not counted";
    HANDLED: Counter of Count, "outbox_inbox_handled_total" ["consumer" "way"],
        "Messages whose handler has committed; way: alone, shared, left_shared (began to share, and needed its own transaction), batch, grouped, slice, parked_alone, parked_batch, external_call, unknown (the response to the commit was lost)";
    RUNNING_HANDLERS: Gauge of Count, "outbox_inbox_running_handlers" ["consumer"],
        "Handlers that are running in this instance";
    INBOX_CIRCUIT_STATE: Gauge of Count, "outbox_inbox_circuit_state" ["consumer"],
        "State of the consumer's circuit breaker in this instance: 0 closed, 1 half-open, 2 open";
    INBOX_PAUSED: Gauge of Count, "outbox_inbox_paused" ["consumer"],
        "Whether an operator has paused the consumer: 1 paused, 0 not";
    HANDLE_DELAY: Histogram of Seconds, "outbox_inbox_published_to_handled_seconds" ["consumer" "event_type"],
        "Time from publishing a message to the commit of its handler, if the broker reports the time of publishing; with DatabaseBroker from occurred_at, without republished events and histories; without messages that were parked";
    BATCH_MESSAGES: Histogram of Count, "outbox_inbox_batch_messages" ["outcome"],
        "Number of messages in a batch, if batches are enabled; outcome: committed, rolled_back (the messages are then handled one by one)";
    DUPLICATES: Counter of Count, "outbox_inbox_duplicates_total" ["consumer"],
        "Duplicate deliveries. They have no second effect";
    LATE: Counter of Count, "outbox_inbox_late_total" ["consumer"],
        "Messages that were skipped because their stream had passed them, for handlers with `late = skip`";
    EXPIRED: Counter of Count, "outbox_inbox_expired_total" ["consumer"],
        "Messages that were skipped because they were older than the `expires_after` of their handler";
    HANDLER_RETRIES: Counter of Count, "outbox_inbox_retries_total" ["consumer"],
        "Failed attempts after which the message will be retried";
    INBOX_PARKED: Counter of Count, "outbox_inbox_parked_total" ["consumer"],
        "Messages that were parked for a consumer: failed ones and those behind them, those that arrived while it was paused, stalled or behind an open circuit, its backlog at a broker, and those that wait for a program, an earlier message or an external call";
    INBOX_DEAD: Counter of Count, "outbox_inbox_dead_total" ["consumer"],
        "Messages that became dead letters in the inbox";
    FINAL_FAILURES: Counter of Count, "outbox_inbox_final_failures_total" ["consumer"],
        "Messages that their handler's `final_failure` has finished";
    LOOP_MESSAGES: Counter of Count, "outbox_inbox_loop_messages_total" ["consumer" "event_type"],
        "Attempts of a handler that its own events have triggered again and again; the health names the chain";
    UNHANDLED: Counter of Count, "outbox_inbox_unhandled_total" [],
        "Deliveries of events without a handler";
    UNREADABLE: Counter of Count, "outbox_inbox_unreadable_total" ["consumer"],
        "Deliveries with a schema version that no handler of the consumer in this program supports; consumer (none): payloads that could not be decoded";
    GAPS: Counter of Count, "outbox_inbox_gaps_total" ["topic"],
        "Gaps: the broker removed messages before the service read them; the health names partitions and numbers";
    INBOX_PARKED_ROWS: Gauge of Count, "outbox_inbox_parked_messages" ["consumer" "state"],
        "Sampled: parked messages of the inbox, counted up to 1,000 for each consumer; state: retrying, waiting, dead; consumer: also (none) for events without a handler and (other) for consumers that this program does not have";
    CALL_DURATION: Histogram of Seconds, "outbox_call_duration_seconds" ["call" "outcome"],
        "Duration of a request of an external call or of its `ask` function; outcome: answered, no_effect (a result of `ask`), not_sent, unknown; for a job: answered, failed, postponed";
    CALL_MESSAGES: Counter of Count, "outbox_call_messages_total" ["call" "way"],
        "Delivered messages that need an external call; way: direct (sent without parking), or why it was parked first: parked_database (not PostgreSQL), parked_queue, parked_rate_limit, parked_precheck (such as a republished event), parked_after_crash, parked_no_slot (all `concurrency` requests are running), parked_consumer_stopped, parked_no_room (requests use half of `prefetch`), parked_not_new (a redelivery, or behind a parked message)";
    CALL_CIRCUIT_STATE: Gauge of Count, "outbox_call_circuit_state" ["call"],
        "State of the external call's circuit breaker in this instance: 0 closed, 1 half-open, 2 open";
    UNSETTLED_CALLS: Gauge of Count, "outbox_call_unsettled" ["call" "state"],
        "External calls of all instances that may have been sent and have no answer, counted up to 1,000 in total; state: running, unknown";
    OLDEST_CALL: Gauge of Seconds, "outbox_call_oldest_unsettled_age_seconds" ["call"],
        "Time since the first request of the oldest unsettled external call; 0 if all are settled";
    RATE_QUEUE: Gauge of Seconds, "outbox_call_rate_queue_seconds" ["call"],
        "Sampled: time until the last turn of the messages that wait for the rate limit of a call; 0 if none waits. A call appears with its first queue";
    RUNNING_SAGAS: Gauge of Count, "outbox_saga_running" ["saga"],
        "Running sagas of all instances, counted up to 10,000";
    OVERDUE_SAGAS: Gauge of Count, "outbox_saga_overdue" ["saga"],
        "Running sagas of all instances that are older than their `overdue_after`, counted up to 10,000";
    ENDED_SAGAS: Counter of Count, "outbox_saga_ended_total" ["saga" "status"],
        "Sagas that have ended; status: completed, compensated";
    SAGA_DURATION: Histogram of Seconds, "outbox_saga_duration_seconds" ["saga" "status"],
        "Time from the start of a saga to its end; status: completed, compensated";
    REMOVED: Counter of Count, "outbox_retention_removed_total" ["table"],
        "Rows that retention has deleted or archived; table: outbox, journal, inbox, calls, sagas, requests, discarded, notes";
    OLDEST_DEAD: Gauge of Seconds, "outbox_oldest_dead_letter_age_seconds" [],
        "Sampled: time since the oldest dead letter of the relay or a consumer failed for the last time, among the 1,000 that were parked first; 0 without dead letters";
    UNREAD: Gauge of Count, "outbox_inbox_unread_messages" [],
        "Sampled: messages that wait at the broker for the service's consumer group, if the broker reports the number";
    CONSUMER_DELAY: Gauge of Seconds, "outbox_inbox_delay_seconds" ["consumer"],
        "Sampled: how long the oldest unhandled message has waited, at the broker or parked; without dead letters, pauses and intended waits";
    READER_DELAY: Gauge of Seconds, "outbox_reader_delay_seconds" ["reader"],
        "Sampled: age of the first event that a reader of the outbox has not passed; reader: a consumer group on the database broker, or a consumer that reads the history, which has 0 while it runs";
    FINDINGS: Gauge of Count, "outbox_status_findings" ["code"],
        "Sampled: findings of `outbox status` without `--broker`; code: that of the finding, such as dead_letters. A code appears with its first finding";
    SAMPLE_SUCCESS: Gauge of Count, "outbox_sample_success" ["source"],
        "1 if the last sample of this instance succeeded, and 0 if its sampled metrics are out of date; source: database, broker";
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;
    use std::fmt::Write;

    use super::*;

    fn markdown() -> String {
        let mut text =
            String::from("| name, type, and labels other than `service` | meaning |\n|---|---|\n");
        for metric in METRICS {
            assert_eq!(metric.labels[0], "service", "{}", metric.name);
            let mut details = vec![format!("{:?}", metric.kind).to_lowercase()];
            details.extend(metric.labels[1..].iter().map(|label| format!("`{label}`")));
            writeln!(
                text,
                "| `{}`<br>{} | {} |",
                metric.name,
                details.join(", "),
                metric.meaning
            )
            .unwrap();
        }
        text
    }

    /// With the environment variable `OUTBOX_WRITE_METRICS`, it updates the page instead.
    #[test]
    fn the_page_matches_the_table() {
        if std::env::var_os("OUTBOX_WRITE_METRICS").is_some() {
            let path = concat!(
                env!("CARGO_MANIFEST_DIR"),
                "/src/telemetry/metrics/metrics.md"
            );
            std::fs::write(path, markdown()).unwrap();
            return;
        }
        assert_eq!(include_str!("metrics.md"), markdown());
    }

    #[test]
    fn names_are_unique_and_have_the_right_suffix() {
        let names: BTreeSet<_> = METRICS.iter().map(|metric| metric.name).collect();
        assert_eq!(names.len(), METRICS.len());
        for metric in METRICS {
            let name = metric.name;
            assert!(name.starts_with("outbox_"), "{name}");
            assert!(
                name.bytes().all(|b| b.is_ascii_lowercase() || b == b'_'),
                "{name}"
            );
            assert_eq!(
                name.ends_with("_total"),
                metric.kind == Kind::Counter,
                "{name}"
            );
            assert_eq!(
                name.ends_with("_seconds"),
                metric.unit == Unit::Seconds,
                "{name}"
            );
        }
    }
}
