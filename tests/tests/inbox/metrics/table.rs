//! The table has what is emitted, and what the table has is emitted.

use std::collections::BTreeSet;

use outbox_runtime::telemetry::metrics::METRICS;

use super::recording;
use super::{inbox, jobs, relay, sampled, work};

/// Runs what the other tests run. That no other name appears is checked with each recording.
macro_rules! every_name_is_emitted {
    ($fixture:expr) => {{
        recording::forget();
        relay::published_messages($fixture).await;
        relay::a_broker_that_fails_for_a_while($fixture).await;
        relay::a_circuit_that_opens($fixture).await;
        relay::a_message_that_fails_permanently($fixture).await;
        relay::events_without_a_subscription($fixture).await;
        relay::scheduled_events($fixture).await;
        inbox::handled_messages($fixture).await;
        inbox::handled_batches($fixture).await;
        inbox::skipped_messages($fixture).await;
        inbox::failed_messages($fixture).await;
        inbox::handler_loops($fixture).await;
        inbox::events_without_a_handler($fixture).await;
        inbox::messages_that_the_broker_removed($fixture).await;
        inbox::external_calls($fixture).await;
        inbox::sagas($fixture).await;
        jobs::a_job_fails_for_good_and_others_wait_for_the_rate_limit($fixture).await;
        work::rows_that_retention_removes($fixture).await;
        sampled::an_app_samples_the_backlog_of_its_tables($fixture).await;
        sampled::a_stopped_reader_has_a_delay($fixture).await;
        sampled::missed_ticks_are_counted($fixture).await;
        let table: BTreeSet<_> = METRICS.iter().map(|metric| metric.name).collect();
        assert_eq!(recording::names(), table);
    }};
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn every_name_is_emitted_on_sqlite() {
        every_name_is_emitted!(outbox_tests::sqlite().await);
    }

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn every_name_is_emitted_on_postgres() {
        every_name_is_emitted!(outbox_tests::postgres().await);
    }
}
