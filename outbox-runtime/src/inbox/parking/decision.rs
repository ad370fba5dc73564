//! Decides what follows a failed attempt. It has no I/O.
//!
//! A delivered message is repeated or parked ([`EarlierAttempts`]). A parked one is retried, waits for another release,
//! or is a dead letter ([`RetryVerdict`]).

use std::time::Duration;

use crate::domain::Metadata;
use crate::handler::FailureKind;
use crate::inbox::failure::Failure;
use crate::policy::backoff::Backoff;
use crate::policy::retry::RetryPolicy;
use crate::store::{FailureCode, ParkedFailure, TakenMessage, own_lane};

/// The failed attempts of one consumer with a delivered message.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct EarlierAttempts {
    /// Whether one of them may have been successful.
    pub(crate) is_in_doubt: bool,
    /// The number of version conflicts.
    conflicts: u32,
}

/// What follows a failed attempt with a delivered message.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum AfterFailure {
    /// Another attempt after this delay, without parking.
    Repeat(Duration),
    Park,
}

impl EarlierAttempts {
    /// The state after a batch that was rolled back, or whose commit is in doubt.
    pub(crate) const fn after_batch(failure: &Failure) -> Self {
        Self {
            is_in_doubt: failure.is_in_doubt,
            conflicts: 0,
        }
    }

    pub(crate) const fn is_empty(self) -> bool {
        !self.is_in_doubt && self.conflicts == 0
    }

    pub(crate) fn after_failure(&mut self, failure: &Failure) -> AfterFailure {
        if failure.is_in_doubt && !self.is_in_doubt {
            // The next reservation waits for the end of this transaction, and shows whether it was committed.
            self.is_in_doubt = true;
            return AfterFailure::Repeat(Duration::ZERO);
        }
        let delay = failure.conflict_delay(&mut self.conflicts);
        delay.map_or(AfterFailure::Park, AfterFailure::Repeat)
    }
}

/// The pause before a suspected call asks for its turn again. Each question stores a failed attempt.
const SUSPECT_DELAY: Duration = Duration::from_secs(15);

/// What happens to a failed message while it is parked.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum RetryVerdict {
    RetryAfter(Duration),
    /// It is a dead letter, but another release tries once to decode it.
    WaitForRelease,
    Dead,
}

/// Applies a retry policy. `taken` is the message if it was parked before.
pub(super) fn verdict(
    policy: RetryPolicy,
    backoff: Backoff,
    failure: &Failure,
    taken: Option<&TakenMessage>,
) -> RetryVerdict {
    let is_permanent = failure.kind == FailureKind::Permanent;
    let attempt = taken.map_or(1, TakenMessage::attempt);
    let failing_for = taken.map_or(Duration::ZERO, |taken| taken.failing_for);
    let retry_after = match failure.cause {
        cause if cause.leaves_lane() => None,
        FailureCode::Crash => None,
        FailureCode::Postponed => policy
            .without_max_attempts()
            .retry_after(false, attempt, failing_for, backoff)
            .and(Some(failure.min_delay)),
        FailureCode::AfterSuspects => Some(SUSPECT_DELAY),
        FailureCode::BehindFirst => Some(backoff.delay(attempt)),
        _ => policy.retry_after(is_permanent, attempt, failing_for, backoff),
    };
    let was_tried = taken.is_some_and(|taken| taken.failed_release.is_some());
    match retry_after {
        Some(delay) if failure.repeats_effect => {
            let delay = delay.saturating_add(policy.delay_of_repetition(failing_for, backoff));
            RetryVerdict::RetryAfter(delay.max(failure.min_delay))
        }
        Some(delay) => RetryVerdict::RetryAfter(delay.max(failure.min_delay)),
        None if failure.cause.is_undecodable() && !was_tried => RetryVerdict::WaitForRelease,
        None => RetryVerdict::Dead,
    }
}

/// Whether the message is a dead letter that must not block the later messages of its lane. A republished event never
/// does, because newer events of its aggregate have already been handled.
pub(super) fn needs_own_lane(
    policy: RetryPolicy,
    metadata: &Metadata,
    parked: &ParkedFailure,
) -> bool {
    let is_blocking = metadata.republished_for().is_none() && policy.waits_behind_dead();
    // The messages of a replay keep their order until the operator's decision.
    let is_blocking = is_blocking || parked.code == FailureCode::Replay;
    parked.code.leaves_lane() || (parked.retry_after.is_none() && !is_blocking)
}

/// The lane to which a parked message moves after it has failed again. Returns `None` if it stays in `lane`.
pub(super) fn next_lane(
    policy: RetryPolicy,
    metadata: &Metadata,
    lane: &str,
    parked: &ParkedFailure,
) -> Option<String> {
    let own_lane = own_lane(metadata.message_id);
    let continues = needs_own_lane(policy, metadata, parked);
    (continues && !parked.code.keeps_lane() && own_lane != lane).then_some(own_lane)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::handler::HandlerError;
    use crate::inbox::fixtures::{message, republished};
    use crate::policy::retry::OnDead;

    fn transient() -> Failure {
        Failure::of_handler(&HandlerError::transient("busy"))
    }

    fn taken(attempts: u32, failed_release: Option<&str>) -> TakenMessage {
        TakenMessage {
            id: 1,
            attempts,
            failing_for: Duration::ZERO,
            failed_release: failed_release.map(str::to_owned),
            call_id: None,
            answer: None,
            may_reuse_key: false,
            was_postponed: false,
            message: message(),
        }
    }

    /// The verdict of a policy with two attempts.
    fn decide(failure: &Failure, taken: Option<&TakenMessage>) -> RetryVerdict {
        let policy = RetryPolicy::new().max_attempts(2);
        verdict(policy, Backoff::default(), failure, taken)
    }

    #[test]
    fn a_commit_in_doubt_is_repeated_once() {
        let in_doubt = Failure {
            is_in_doubt: true,
            ..transient()
        };
        let mut earlier = EarlierAttempts::default();
        let repeat = AfterFailure::Repeat(Duration::ZERO);
        assert_eq!(earlier.after_failure(&in_doubt), repeat);
        assert_eq!(earlier.after_failure(&in_doubt), AfterFailure::Park);
        let mut earlier = EarlierAttempts::after_batch(&in_doubt);
        assert_eq!(earlier.after_failure(&in_doubt), AfterFailure::Park);
    }

    #[test]
    fn a_version_conflict_is_repeated_and_another_failure_is_parked() {
        let conflict = Failure {
            cause: FailureCode::Conflict,
            ..transient()
        };
        let mut earlier = EarlierAttempts::default();
        let repeat = AfterFailure::Repeat(Duration::ZERO);
        assert_eq!(earlier.after_failure(&conflict), repeat);
        assert_eq!(earlier.after_failure(&transient()), AfterFailure::Park);
    }

    #[test]
    fn a_message_is_retried_until_its_attempts_are_used_up() {
        assert!(matches!(
            decide(&transient(), None),
            RetryVerdict::RetryAfter(_)
        ));
        assert_eq!(
            decide(&transient(), Some(&taken(1, None))),
            RetryVerdict::Dead
        );
    }

    #[test]
    fn a_call_that_waits_for_other_suspects_does_not_become_a_dead_letter() {
        let waits = Failure::of_runtime(FailureCode::AfterSuspects, "waits");
        let verdict = decide(&waits, Some(&taken(5, None)));
        assert_eq!(verdict, RetryVerdict::RetryAfter(SUSPECT_DELAY));
    }

    #[test]
    fn only_the_maximum_age_ends_postponements() {
        let minute = Duration::from_mins(1);
        let waits = Failure::of_handler(&HandlerError::transient("busy").retry_after(minute));
        let mut message = taken(1, None);
        assert_eq!(
            decide(&waits, Some(&message)),
            RetryVerdict::RetryAfter(minute)
        );
        message.was_postponed = true;
        assert_ne!(decide(&transient(), Some(&message)), RetryVerdict::Dead);
        message.failing_for = Duration::from_hours(24);
        assert_eq!(decide(&waits, Some(&message)), RetryVerdict::Dead);
    }

    /// The times of the requests for a message whose results stay unknown, until it is dead.
    fn requests(policy: RetryPolicy, repeats_effect: bool) -> Vec<Duration> {
        let failure = Failure {
            repeats_effect,
            ..transient()
        };
        let mut message = taken(0, None);
        let mut times = vec![Duration::ZERO];
        while let RetryVerdict::RetryAfter(delay) =
            verdict(policy, Backoff::default(), &failure, Some(&message))
        {
            message.attempts += 1;
            message.failing_for += delay;
            times.push(message.failing_for);
        }
        times
    }

    #[test]
    fn an_effect_is_repeated_at_most_60_times_in_a_day() {
        let day = Duration::from_hours(24);
        for _ in 0..1_000 {
            let times = requests(RetryPolicy::new(), true);
            assert!(times.len() <= 60, "{times:?}");
            assert!(times[1] <= Duration::from_secs(1));
            assert!((day..day + Backoff::default().max()).contains(times.last().unwrap()));
        }
    }

    #[test]
    fn other_failures_and_a_chosen_backoff_keep_their_delays() {
        assert!(requests(RetryPolicy::new(), false).len() > 2_880);
        let chosen = RetryPolicy::new().backoff(Backoff::default());
        assert!(requests(chosen, true).len() > 2_880);
    }

    #[test]
    fn a_crash_is_dead_whatever_the_policy() {
        let crash = Failure {
            cause: FailureCode::Crash,
            ..transient()
        };
        assert_eq!(decide(&crash, None), RetryVerdict::Dead);
    }

    #[test]
    fn one_other_release_tries_an_undecodable_message() {
        let failure = Failure::of_handler(&HandlerError::undecodable("unknown field"));
        let first = taken(1, None);
        let second = taken(1, Some("1.0"));
        assert_eq!(decide(&failure, Some(&first)), RetryVerdict::WaitForRelease);
        assert_eq!(decide(&failure, Some(&second)), RetryVerdict::Dead);
    }

    #[test]
    fn a_dead_letter_blocks_its_lane_unless_it_is_republished_or_ended() {
        let policy = RetryPolicy::new().on_dead(OnDead::Wait);
        let moves = |metadata: &Metadata, failure: &Failure| {
            let dead = ParkedFailure::dead(failure.cause, String::new());
            next_lane(policy, metadata, "Order/1", &dead).is_some()
        };
        let metadata = message().metadata;
        assert!(!moves(&metadata, &transient()));
        assert!(moves(&republished("shop", "mail").metadata, &transient()));
        assert!(moves(&metadata, &Failure::ended("mail", &metadata)));
        let early = Failure {
            cause: FailureCode::Early,
            ..transient()
        };
        assert!(!moves(&republished("shop", "mail").metadata, &early));
    }
}
