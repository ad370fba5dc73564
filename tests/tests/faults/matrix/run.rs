use std::path::PathBuf;

use outbox_tests::faults::{Fault, FaultDb, NotExercised, RunResult, Settings};

/// Settings of a run.
pub(crate) fn settings(messages: u32) -> Settings {
    Settings {
        program: PathBuf::from(env!("CARGO_BIN_EXE_faults")),
        messages,
        seed: outbox_test_support::seed(),
        sabotage: None,
    }
}

/// Runs a fault; all guarantees must be kept.
pub(crate) async fn check_fault<DB: FaultDb>(fault: Fault, messages: u32) {
    let ended = fault.run::<DB>(settings(messages), &|_| {}).await;
    assert_clean(&fault.name(), ended);
}

/// Fails if a guarantee was not kept.
pub(crate) fn assert_clean(name: &str, ended: Result<RunResult, NotExercised>) {
    let result = ended.unwrap();
    println!("{name}: {result:#?}");
    assert!(result.is_clean(), "{name}");
}

/// Fails if no count detected the broken guarantee.
pub(crate) fn assert_not_clean(name: &str, ended: Result<RunResult, NotExercised>) -> RunResult {
    let result = ended.unwrap();
    assert!(!result.is_clean(), "{name}: {result:#?}");
    result
}
