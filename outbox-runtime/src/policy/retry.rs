//! How often parked messages are retried. Start with [`RetryPolicy`].

use std::time::Duration;

use crate::policy::backoff::Backoff;

/// The default of [`RetryPolicy::max_age`].
const MAX_AGE: Duration = Duration::from_hours(24);

/// The delays of a [`RetryRule`] stop growing here.
const MAX_RULE_DELAY: Duration = Duration::from_hours(1);

/// The arguments of an attribute that replace parts of the consumer's policy. Not public API.
#[doc(hidden)]
#[derive(Debug, Clone, Copy)]
pub struct RetryRule {
    /// The argument `attempts`.
    pub attempts: Option<u32>,
    /// The minimum delay of the first retry.
    pub backoff: Option<Duration>,
    /// The argument `max_age`.
    pub max_age: Option<Duration>,
}

/// What happens to the later messages of an aggregate when one of its messages is dead.
///
/// [`RetryPolicy`] has an example.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub enum OnDead {
    /// They wait until an operator requeues or discards it.
    #[default]
    Wait,
    /// They are published or handled without it.
    Continue,
}

/// How often and how long a parked message is retried.
///
/// A permanent failure makes the message dead immediately. Transient failures make it dead when the
/// maximum number of attempts or the maximum age is reached. A dead message stays in the database
/// and waits for an operator.
///
/// The arguments `attempts`, `backoff` and `max_age` of an attribute replace those parts of the policy.
///
/// ```
/// use std::time::Duration;
/// use outbox_runtime::backoff::Backoff;
/// use outbox_runtime::retry::{OnDead, RetryPolicy};
///
/// let policy = RetryPolicy::new()
///     .max_attempts(20)
///     .max_age(Duration::from_secs(3_600))
///     .backoff(Backoff::new(Duration::from_millis(50), Duration::from_secs(60)))
///     .on_dead(OnDead::Continue);
/// assert_ne!(policy, RetryPolicy::default());
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RetryPolicy {
    max_attempts: Option<u32>,
    max_age: Option<Duration>,
    permanent_attempts: u32,
    backoff: Option<Backoff>,
    /// Whether the jitter adds to the delays of the backoff. Otherwise, a few attempts can be over at once.
    has_long_delays: bool,
    on_dead: OnDead,
}

impl RetryPolicy {
    /// Retries transient failures for 24 hours, without a maximum number of attempts. Does not retry permanent
    /// failures. The messages behind a dead one wait.
    pub const fn new() -> Self {
        Self {
            max_attempts: None,
            max_age: Some(MAX_AGE),
            permanent_attempts: 1,
            backoff: None,
            has_long_delays: false,
            on_dead: OnDead::Wait,
        }
    }

    /// Maximum number of attempts. After that, the message is dead. Default: no limit. Minimum: 1.
    ///
    /// The relay does not apply it while the message's topic or queue is missing, because the message is not the cause.
    #[must_use]
    pub fn max_attempts(mut self, attempts: u32) -> Self {
        self.max_attempts = Some(attempts.max(1));
        self
    }

    /// Maximum time since the first failure. After that, the message is dead. Default: 24 hours.
    #[must_use]
    pub const fn max_age(mut self, age: Duration) -> Self {
        self.max_age = Some(age);
        self
    }

    /// Removes the maximum age. Set [`max_attempts`](Self::max_attempts), too. Otherwise, a message can be retried
    /// forever.
    #[must_use]
    pub const fn without_max_age(mut self) -> Self {
        self.max_age = None;
        self
    }

    /// Maximum number of attempts if the failure is permanent. After that, the message is dead. Default: 1. Minimum: 1.
    #[must_use]
    pub fn permanent_attempts(mut self, attempts: u32) -> Self {
        self.permanent_attempts = attempts.max(1);
        self
    }

    /// The delay before each retry. Default: the backoff of the relay or the consumer.
    ///
    /// With the default, an external call with `on_unknown = repeat` waits longer and longer after unknown results, so a
    /// mail is sent at most about 60 times in a day. Your own backoff turns that off. For such a call, also set
    /// [`max_attempts`](Self::max_attempts).
    #[must_use]
    pub const fn backoff(mut self, backoff: Backoff) -> Self {
        self.backoff = Some(backoff);
        self
    }

    /// What happens to the later messages of the aggregate when one is dead. Default: they wait.
    #[must_use]
    pub const fn on_dead(mut self, on_dead: OnDead) -> Self {
        self.on_dead = on_dead;
        self
    }

    /// Sets the backoff, unless the policy has one.
    #[cfg(feature = "testing")]
    pub(crate) fn or_backoff(mut self, backoff: Backoff) -> Self {
        self.backoff = self.backoff.or(Some(backoff));
        self
    }

    /// Applies the arguments of an attribute.
    pub(crate) fn with_rule(self, rule: RetryRule) -> Self {
        let backoff = |first: Duration| Backoff::new(first, first.max(MAX_RULE_DELAY));
        Self {
            max_attempts: rule.attempts.or(self.max_attempts),
            max_age: rule.max_age.or(self.max_age),
            backoff: rule.backoff.map(backoff).or(self.backoff),
            has_long_delays: rule.backoff.is_some(),
            ..self
        }
    }

    /// Removes the maximum number of attempts.
    pub(crate) const fn without_max_attempts(mut self) -> Self {
        self.max_attempts = None;
        self
    }

    /// Whether later messages of the aggregate wait behind a dead one.
    pub(crate) const fn waits_behind_dead(&self) -> bool {
        matches!(self.on_dead, OnDead::Wait)
    }

    /// The delay of the retry after a failed attempt; `None` if the message is dead. `attempt` counts from 1, `age` is
    /// the time since the first failure.
    pub(crate) fn retry_after(
        &self,
        is_permanent: bool,
        attempt: u32,
        age: Duration,
        default_backoff: Backoff,
    ) -> Option<Duration> {
        let out_of_attempts = self.max_attempts.is_some_and(|max| attempt >= max)
            || (is_permanent && attempt >= self.permanent_attempts);
        if out_of_attempts || self.max_age.is_some_and(|max| age >= max) {
            return None;
        }
        let backoff = self.backoff.unwrap_or(default_backoff);
        Some(match self.has_long_delays {
            true => backoff.long_delay(attempt),
            false => backoff.delay(attempt),
        })
    }

    /// What the default backoff adds if each retry may repeat an effect: a quarter of `age`, up to the maximum age.
    pub(crate) fn delay_of_repetition(&self, age: Duration, default_backoff: Backoff) -> Duration {
        if self.backoff.is_some() || default_backoff != Backoff::default() {
            return Duration::ZERO;
        }
        (age / 4).min(self.max_age.unwrap_or(Duration::MAX).saturating_sub(age))
    }
}

impl Default for RetryPolicy {
    fn default() -> Self {
        Self::new()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const BACKOFF: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(60));

    fn is_dead(policy: RetryPolicy, is_permanent: bool, attempt: u32, age_s: u64) -> bool {
        let age = Duration::from_secs(age_s);
        let delay = policy.retry_after(is_permanent, attempt, age, BACKOFF);
        delay.is_none()
    }

    #[test]
    fn transient_failures_end_by_count_or_by_age() {
        let by_age = RetryPolicy::new().max_age(Duration::from_secs(10));
        assert!(!is_dead(by_age, false, u32::MAX, 9));
        assert!(is_dead(by_age, false, 1, 10));
        let by_count = RetryPolicy::new().without_max_age().max_attempts(3);
        assert!(!is_dead(by_count, false, 2, u64::MAX));
        assert!(is_dead(by_count, false, 3, 0));
        assert!(is_dead(RetryPolicy::new().max_attempts(0), false, 1, 0));
    }

    #[test]
    fn permanent_failures_have_a_limit_of_their_own() {
        assert!(is_dead(RetryPolicy::new(), true, 1, 0));
        let patient = RetryPolicy::new().permanent_attempts(3);
        assert!(!is_dead(patient, true, 2, 0));
        assert!(is_dead(patient, true, 3, 0));
        assert!(is_dead(patient.max_attempts(2), true, 2, 0));
    }

    #[test]
    fn the_delays_of_an_attribute_are_never_shorter_than_its_backoff() {
        let rule = RetryRule {
            attempts: Some(20),
            backoff: Some(Duration::from_secs(15)),
            max_age: None,
        };
        let policy = RetryPolicy::new().max_attempts(1).with_rule(rule);
        for (attempt, least) in [(1, 15), (2, 30), (19, 3_600)].repeat(100) {
            let delay = policy.retry_after(false, attempt, Duration::ZERO, BACKOFF);
            assert!((least..=2 * least).contains(&delay.unwrap().as_secs()));
        }
        assert!(is_dead(policy, false, 20, 0) && is_dead(policy, false, 1, 86_400));
    }

    #[test]
    fn the_backoff_accepts_any_number_of_attempts() {
        let policy = RetryPolicy::new().without_max_age();
        let delay = policy.retry_after(false, u32::MAX, Duration::MAX, BACKOFF);
        assert!(delay.unwrap() <= BACKOFF.max());
        let endless = Backoff::new(Duration::MAX, Duration::MAX);
        let delay = policy
            .backoff(endless)
            .retry_after(false, u32::MAX, Duration::ZERO, BACKOFF);
        assert!(delay.is_some());
    }
}
