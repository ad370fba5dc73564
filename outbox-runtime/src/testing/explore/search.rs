//! Makes the runs of an exploration, and reports a difference.

use std::io::{Write, stderr};
use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::time::Duration;

use futures_util::FutureExt;
use tokio::time::timeout;

use super::compare::Comparison;
use super::faults::{self, Fault};
use super::outcome::{LeftOut, Outcome};
use super::remedy::remedy;
use super::run::Run;
use super::{Exploration, times};
use crate::error::error_text;
use crate::handler::OnUnknown;

pub(super) const RUN_TIMEOUT: Duration = Duration::from_secs(300);
/// The test's clock begins at the same time in each run, so only a shift shows which times depend on it.
const CLOCK_SHIFT_MILLIS: i64 = 60_000;

const NO_HANDLER: &str = "no handler has run in the scenario, so there is nothing to explore; raise or deliver an event \
                          that has one, and start the app in the scenario's own task";
const NO_RESULT: &str = "the scenario leaves no rows, so there is nothing to compare; pass its result to \
                         `TestApp::observe`";
const NEEDS_RESULT: &str = "check results after the last `handle_all`; where the scenario needs a result earlier, wait \
                            with `advance(Duration::ZERO)` instead, which lets each consumer catch up";
const VARIES: &str = "the result differs between equal runs; if the value is random, pass its column to `ignore`; \
                      otherwise, handlers race, and only the events of one aggregate in one consumer keep their order";

impl Exploration<'_> {
    pub(super) async fn search(&self) -> Result<usize, String> {
        let failed = |error| format!("the scenario fails without a fault: {error}");
        let mut left_out =
            LeftOut::from_iter(self.ignored.iter().map(|name| (name.clone(), "ignored")));
        let (plain, first) = self.run(None, 0, &left_out).await;
        let first = first.map_err(failed)?;
        let all = faults::of(&plain, &self.ignored);
        if all.is_empty() {
            return Err(NO_HANDLER.to_owned());
        }
        let second = self.run(None, 0, &left_out).await.1.map_err(failed)?;
        let comparison = Comparison::new(&first, &second);
        left_out.extend(comparison.unstable(&first, &second));
        let [first, second] = [first, second].map(|outcome| outcome.without(&left_out));
        if first.is_empty() {
            return Err(NO_RESULT.to_owned());
        }
        note(&first.summary(&left_out));
        let (mut fixed, of_second) = (times::of(&first), times::of(&second));
        fixed.retain(|place, all| of_second.get(place) == Some(all));
        let varying = comparison.difference(&first, &second);
        // These are reported only if no fault gives a clearer story.
        let mut unclear = varying.map(|found| format!("without a fault, {}\n{VARIES}", found.text));
        let mut untestable = None;
        let (total, mut tested) = (all.len(), 0);
        for fault in faults::select(all, self.max_faults, self.seed) {
            // Only a fixed order can explain a race. Other faults would be blamed by chance.
            if unclear.is_some() && !matches!(fault, Fault::Hold { .. }) {
                break;
            }
            let rerun = async || {
                let (run, mut outcome) = self.run(Some(fault.clone()), 0, &left_out).await;
                // The author of such a call accepts a second request.
                if let (Some(OnUnknown::Repeat), Ok(outcome)) = (fault.on_unknown(), &mut outcome) {
                    outcome.observed.clone_from(&first.observed);
                }
                (run, outcome)
            };
            let (run, outcome) = rerun().await;
            let story = fault.story(&run);
            let outcome = match outcome {
                Ok(outcome) => outcome,
                Err(error) if run.held().is_some() => {
                    untestable.get_or_insert(format!(
                        "if {story}, the scenario can't continue: {error}\n{NEEDS_RESULT}"
                    ));
                    continue;
                }
                Err(error) => {
                    let remedy = remedy(&fault, &run, None);
                    return Err(format!("if {story}, the scenario fails: {error}\n{remedy}"));
                }
            };
            let differs = |plain| comparison.difference(plain, &outcome);
            let found = differs(&first).or_else(|| differs(&second));
            let seen = times::of(&outcome);
            if found.is_none() && times::difference(&fixed, &seen).is_some() {
                // The fault is to blame only if it repeats the change, and a later run without it has the old times.
                let again = rerun().await.1;
                let later = self.run(None, CLOCK_SHIFT_MILLIS, &left_out).await.1;
                let [again, later] = [again, later].map(|run| times::of(&run.unwrap_or_default()));
                fixed.retain(|at, all| later.get(at) == Some(all) && again.get(at) == seen.get(at));
            }
            if let Some(difference) = found.or_else(|| times::difference(&fixed, &seen)) {
                let (again, text) = (rerun().await.1, &difference.text);
                if again.is_ok_and(|again| comparison.difference(&outcome, &again).is_none()) {
                    let remedy = remedy(&fault, &run, Some(&difference));
                    return Err(format!("if {story}, {text}\n{remedy}"));
                }
                unclear.get_or_insert(format!("if {story}, {text}\n{VARIES}"));
            } else if run.had_fault() {
                tested += 1;
            } else {
                note(&format!(
                    "not tested, because the run took another path: {story}"
                ));
            }
        }
        if let Some(error) = unclear.or(untestable) {
            return Err(error);
        }
        let count = format!("only {tested} of {total} faults were tested");
        if tested == 0 || total > self.max_faults && self.seed.is_none() {
            return Err(format!(
                "{count}; shorten the scenario, increase `max_faults`, or accept a part with `sample(seed)`"
            ));
        }
        if tested < total {
            note(&count);
        }
        Ok(tested)
    }

    async fn run(
        &self,
        fault: Option<Fault>,
        clock_shift: i64,
        left_out: &LeftOut,
    ) -> (Arc<Run>, Result<Outcome, String>) {
        let run = Arc::new(Run::new(fault, clock_shift));
        let scenario = run.scope((self.scenario)(Arc::clone(&run)));
        let outcome = match timeout(RUN_TIMEOUT, AssertUnwindSafe(scenario).catch_unwind()).await {
            Ok(Ok(Ok(outcome))) => Ok(outcome.without(left_out)),
            Ok(Ok(Err(error))) => Err(error_text::with_causes(&*error)),
            Ok(Err(panic)) => Err(error_text::of_panic(&*panic).to_owned()),
            Err(_) => Err(format!("it timed out after {RUN_TIMEOUT:?}")),
        };
        (run, outcome)
    }
}

/// Unlike `eprintln!`, `cargo test` shows it for a test that passes.
fn note(text: &str) {
    let _ = writeln!(stderr(), "explore: {text}");
}
