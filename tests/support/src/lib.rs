//! Waits and seeds for all tests of the workspace.
//!
//! Unlike `outbox-tests`, it has no aggregates and no handlers, so the tests of examples and listings can link it.

#![allow(clippy::expect_used, clippy::panic)]

mod tiers;

use std::collections::HashSet;
use std::env;
use std::sync::{LazyLock, Mutex};
use std::time::Duration;

use fastrand::Rng;
use tokio::time::{Instant, sleep};

/// The time after which a wait counts as a hang. No test may come close to it.
pub const PATIENCE: Duration = Duration::from_secs(120);

/// Environment variable with the seed of all random choices.
pub const SEED: &str = "OUTBOX_TEST_SEED";

/// The seed if [`SEED`] is not set.
pub const DEFAULT_SEED: u64 = 1;

/// Waits until a condition is true. The condition and the optional message can use `.await`.
///
/// # Panics
/// After [`PATIENCE`].
#[macro_export]
macro_rules! eventually {
    ($condition:expr $(,)?) => {
        $crate::eventually!($condition, "{}", stringify!($condition))
    };
    ($condition:expr, $($message:tt)+) => {{
        let wait = $crate::Wait::start();
        loop {
            let is_met: bool = $condition;
            if is_met {
                break;
            }
            assert!(wait.pause().await, $($message)+);
        }
    }};
}

/// The state of [`eventually!`].
#[doc(hidden)]
#[derive(Debug)]
pub struct Wait {
    started: Instant,
    deadline: Instant,
}

impl Wait {
    pub fn start() -> Self {
        let started = Instant::now();
        let deadline = started + PATIENCE;
        Self { started, deadline }
    }

    /// Sleeps for a time that grows with the wait. Returns `false` after the deadline.
    pub async fn pause(&self) -> bool {
        if Instant::now() >= self.deadline {
            eprintln!("a wait timed out after {PATIENCE:?}");
            return false;
        }
        let elapsed = self.started.elapsed();
        sleep((elapsed / 10).clamp(Duration::from_millis(1), Duration::from_millis(50))).await;
        true
    }
}

/// A wait for a number, which times out after [`PATIENCE`] without progress.
///
/// Progress is a step towards the expected number. Each number counts once, so the wait also ends if the number only
/// goes back and forth.
#[derive(Debug)]
pub struct NumberWait {
    wait: Wait,
    expected: i64,
    distance: u64,
    reached: HashSet<i64>,
}

impl NumberWait {
    /// Starts to wait for `expected`.
    pub fn start(expected: i64) -> Self {
        Self {
            wait: Wait::start(),
            expected,
            distance: u64::MAX,
            reached: HashSet::new(),
        }
    }

    /// Records the current number, and sleeps. Returns `false` if the wait has timed out.
    pub async fn pause(&mut self, number: i64) -> bool {
        let distance = number.abs_diff(self.expected);
        if distance < self.distance && self.reached.insert(number) {
            self.wait.deadline = Instant::now() + PATIENCE;
        }
        self.distance = distance;
        self.wait.pause().await
    }
}

/// Returns the seed, and prints it.
///
/// # Panics
/// If [`SEED`] is not a number.
pub fn seed() -> u64 {
    let seed = env::var(SEED).map_or(Ok(DEFAULT_SEED), |text| text.parse());
    let seed = seed.unwrap_or_else(|error| panic!("{SEED} must be a number: {error}"));
    eprintln!("{SEED}={seed}");
    seed
}

/// A random number generator for one test.
pub fn rng() -> Rng {
    Rng::with_seed(seed())
}

/// The next of this process's random number generators, for handlers and tasks that can't own one.
pub fn next_rng() -> Rng {
    static SHARED: LazyLock<Mutex<Rng>> = LazyLock::new(|| Mutex::new(rng()));
    SHARED.lock().expect("the lock is not poisoned").fork()
}

/// The value of a variable that names a server or a tool.
///
/// # Panics
/// If it is not set.
pub fn required(variable: &str) -> String {
    env::var(variable).unwrap_or_else(|_| {
        panic!("{variable} is not set; run this test with `cargo xtask test --full <name>`")
    })
}

/// The URL of the shared PostgreSQL server.
///
/// # Panics
/// If its variable is not set.
pub fn postgres_url() -> String {
    required("OUTBOX_TEST_POSTGRES_URL")
}

/// The URL of the shared MariaDB or MySQL server.
///
/// # Panics
/// If its variable is not set.
pub fn mysql_url() -> String {
    required("OUTBOX_TEST_MYSQL_URL")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_wait_ends_when_its_condition_is_true() {
        let mut checks = 0..;
        eventually!(checks.next() == Some(5));
        assert_eq!(checks.start, 6);
    }

    #[tokio::test(start_paused = true)]
    #[should_panic(expected = "start.elapsed() > PATIENCE * 2")]
    async fn a_hang_fails_with_its_condition() {
        let start = Instant::now();
        eventually!(start.elapsed() > PATIENCE * 2);
    }

    /// Whether a wait for 0 outlasts these numbers, of which each takes more than half of the time limit.
    async fn outlasts(numbers: &[i64]) -> bool {
        let mut wait = NumberWait::start(0);
        for number in numbers {
            if !wait.pause(*number).await {
                return false;
            }
            sleep(PATIENCE * 6 / 10).await;
        }
        true
    }

    #[tokio::test(start_paused = true)]
    async fn a_wait_for_a_number_continues_while_it_makes_progress() {
        assert!(outlasts(&[5, 4, 3, 2, 1]).await);
        assert!(outlasts(&[-5, -4, -4, -3, -2]).await);
        assert!(outlasts(&[1, 9, 8, 7, 6]).await);
    }

    #[tokio::test(start_paused = true)]
    async fn a_wait_for_a_number_times_out_without_progress() {
        assert!(!outlasts(&[5, 4, 4, 4]).await);
        assert!(!outlasts(&[1, 2, 3]).await);
        assert!(!outlasts(&[1, 2, 1]).await);
    }
}
