use std::time::Duration;

use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, bank};

use super::in_one_thread;
use super::recording::Recording;
use super::sampled::figures_when;
use crate::support::*;

in_one_thread!(a_job_fails_for_good_and_others_wait_for_the_rate_limit);

#[domain_event(version = 1)]
struct DigestWanted {}

#[domain_event(version = 1)]
struct DigestFailed {}

#[external_call(name = "digest", on_unknown = repeat, rate_limit = "1/h")]
async fn send_digest(_: &DigestWanted, _: &Call) -> Result<(), CallError> {
    Err(CallError::permanent("no such member"))
}

fn failed(_: Envelope<DigestWanted>) -> DigestFailed {
    DigestFailed {}
}

#[idempotent_handler(key = "{message_id}", after = send_digest, final_failure = failed)]
async fn digest<DB: Backend>(_: Envelope<DigestWanted>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

pub async fn a_job_fails_for_good_and_others_wait_for_the_rate_limit<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (recording, outbox) = (Recording::start(), &fixture.outbox);
    let app = App::new(outbox.clone())
        .without_table_check::<bank::Account>()
        .without_table_check::<crate::batches::Sum>()
        .without_table_check::<Account>()
        .broker(DatabaseBroker::new(outbox))
        .select_consumers(|consumer| consumer == "digest")
        .consumer_options(options())
        .metrics_interval(Some(Duration::from_millis(100)));
    let running = app.start().await.unwrap();
    running.started().await;
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    for _ in 0..3 {
        uow.raise(DigestWanted {}).unwrap();
    }
    uow.commit().await.unwrap();

    // The first job has had its turn, and the last one has it in two hours.
    figures_when(&recording, |figures| {
        let wait = figures.gauge("call_rate_queue_seconds", "call=digest");
        figures.sum("inbox_final_failures_total") > 0
            && wait.is_some_and(|seconds| (seconds / 3_600.0).round() == 2.0)
    })
    .await;
    running.shutdown().await.unwrap();
    let figures = recording.figures();
    assert_eq!(
        figures.count("inbox_final_failures_total", "consumer=digest"),
        1
    );
    assert_eq!(figures.sum("inbox_dead_total"), 0);
}
