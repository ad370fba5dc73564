use serde::{Deserialize, Serialize};

/// The result of a run. The counts come from the database, if not stated otherwise.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunResult {
    /// Committed events with a handler.
    pub messages: i64,
    /// Events without an effect.
    pub lost: i64,
    /// Effects beyond the first of a message and consumer.
    pub duplicated: i64,
    /// Effects after the effect of a later event of the same aggregate.
    pub out_of_order: i64,
    /// Changes without their event, events without their change, and effects without their event.
    pub torn: i64,
    /// Number of times that the fault occurred, counted by the harness.
    pub faults_injected: u64,
    /// Messages that were published or delivered more than once, counted by the broker.
    pub repeats: u64,
    /// Other errors, such as a worker that crashed.
    pub problems: Vec<String>,
    /// Additional figures for the output.
    pub remark: String,
    /// Duration in milliseconds.
    pub millis: u64,
    /// Peak memory of a worker in KiB.
    pub peak_memory: u64,
}

impl RunResult {
    /// Whether all guarantees were kept and no other error occurred.
    pub fn is_clean(&self) -> bool {
        let broken = [self.lost, self.duplicated, self.out_of_order, self.torn];
        self.messages > 0 && broken == [0; 4] && self.problems.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_single_violation_makes_a_run_unclean() {
        let clean = RunResult {
            messages: 1,
            ..RunResult::default()
        };
        assert!(clean.is_clean());
        let changes: [fn(&mut RunResult); 6] = [
            |result| result.messages = 0,
            |result| result.lost = 1,
            |result| result.duplicated = 1,
            |result| result.out_of_order = 1,
            |result| result.torn = 1,
            |result| result.problems.push("the fault never occurred".to_owned()),
        ];
        for change in changes {
            let mut result = clean.clone();
            change(&mut result);
            assert!(!result.is_clean(), "{result:?}");
        }
    }
}
