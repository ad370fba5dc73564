//! Tests that each count detects a broken guarantee.

use outbox_tests::faults::{Fault, FaultDb, RunResult, Sabotage, Settings};

use crate::matrix::on_both;
use crate::matrix::run::{assert_not_clean, settings};

on_both!(
    #[slow]
    an_unsent_event_counts_as_lost,
    #[slow]
    an_event_applied_twice_counts_as_duplicated,
    swapped_events_count_as_out_of_order,
    #[slow]
    a_partial_commit_counts_as_torn,
);

async fn run_sabotaged<DB: FaultDb>(fault: Fault, sabotage: Sabotage) -> RunResult {
    // Only a repeat for the sabotaged consumer has an effect, and only if it arrives after the first delivery has ended.
    // Among the ten repeats of 300 messages, there may be none.
    let messages = match sabotage {
        Sabotage::ForgetsInboxRows => 2_000,
        _ => 300,
    };
    let settings = Settings {
        sabotage: Some(sabotage),
        ..settings(messages)
    };
    let ended = fault.run::<DB>(settings, &|_| {}).await;
    assert_not_clean(&fault.name(), ended)
}

async fn an_unsent_event_counts_as_lost<DB: FaultDb>() {
    let result = run_sabotaged::<DB>(Fault::BrokerRestarted, Sabotage::DropsMessages).await;
    assert!(result.lost > 0, "{result:#?}");
    assert_eq!((result.duplicated, result.torn), (0, 0), "{result:#?}");
}

async fn an_event_applied_twice_counts_as_duplicated<DB: FaultDb>() {
    let result = run_sabotaged::<DB>(Fault::AnswersLost, Sabotage::ForgetsInboxRows).await;
    assert!(result.duplicated > 0, "{result:#?}");
    assert_eq!(result.lost, 0, "{result:#?}");
}

async fn swapped_events_count_as_out_of_order<DB: FaultDb>() {
    let result = run_sabotaged::<DB>(Fault::BrokerRestarted, Sabotage::SwapsMessages).await;
    assert!(result.out_of_order > 0, "{result:#?}");
    assert_eq!((result.lost, result.duplicated), (0, 0), "{result:#?}");
}

async fn a_partial_commit_counts_as_torn<DB: FaultDb>() {
    let result = run_sabotaged::<DB>(Fault::BrokerRestarted, Sabotage::HalfCommits).await;
    assert!(result.torn > 0, "{result:#?}");
    assert_eq!((result.lost, result.duplicated), (0, 0), "{result:#?}");
}
