//! The flags for `RelayOptions`.

use std::num::NonZeroU32;
use std::time::Duration;

use anyhow::{Result, ensure};
use outbox_runtime::backoff::Backoff;
use outbox_runtime::relay::RelayOptions;
use outbox_runtime::retry::{OnDead, RetryPolicy};

const MIN_POLL: Duration = Duration::from_millis(10);

#[derive(clap::Args)]
#[command(next_help_heading = "Limits and retries, for each database")]
pub(super) struct OptionArgs {
    /// Maximum time between two reads, for writers that send no notification
    #[arg(long, value_name = "TIME", env = "OUTBOX_RELAY_POLL_INTERVAL")]
    #[arg(default_value = "250ms", value_parser = crate::args::parse_duration)]
    poll_interval: Duration,
    /// Maximum number of messages per second and database [default: no limit]
    #[arg(long, value_name = "N", env = "OUTBOX_RELAY_RATE_LIMIT")]
    rate_limit: Option<u32>,
    /// Maximum number of messages in a burst [default: the rate limit]
    #[arg(long, value_name = "N", env = "OUTBOX_RELAY_RATE_BURST")]
    #[arg(requires = "rate_limit")]
    rate_burst: Option<u32>,
    /// Maximum number of messages in one publish call [default: 500, or --max-held if that is less]
    #[arg(long, value_name = "N", env = "OUTBOX_RELAY_BATCH_SIZE")]
    batch_size: Option<usize>,
    /// Maximum size of one publish call
    #[arg(long, value_name = "SIZE", env = "OUTBOX_RELAY_BATCH_BYTES")]
    #[arg(default_value = "1MiB", value_parser = parse_size)]
    batch_bytes: usize,
    /// Maximum number of concurrent publish calls
    #[arg(long, value_name = "N", env = "OUTBOX_RELAY_MAX_IN_FLIGHT")]
    #[arg(default_value = "8")]
    max_in_flight: usize,
    /// Maximum size of all concurrent publish calls
    #[arg(long, value_name = "SIZE", env = "OUTBOX_RELAY_MAX_IN_FLIGHT_BYTES")]
    #[arg(default_value = "8MiB", value_parser = parse_size)]
    max_in_flight_bytes: usize,
    /// Maximum number of messages in memory
    #[arg(long, value_name = "N", env = "OUTBOX_RELAY_MAX_HELD")]
    #[arg(default_value = "10000")]
    max_held: usize,
    /// Maximum size of all messages in memory
    #[arg(long, value_name = "SIZE", env = "OUTBOX_RELAY_MAX_HELD_BYTES")]
    #[arg(default_value = "64MiB", value_parser = parse_size)]
    max_held_bytes: usize,
    /// How long other relays wait for the shards of a crashed one
    #[arg(long, value_name = "TIME", env = "OUTBOX_RELAY_LEASE")]
    #[arg(default_value = "15s", value_parser = crate::args::parse_duration)]
    lease: Duration,
    /// Timeout of a publish call
    #[arg(long, value_name = "TIME", env = "OUTBOX_RELAY_PUBLISH_TIMEOUT")]
    #[arg(default_value = "10s", value_parser = crate::args::parse_duration)]
    publish_timeout: Duration,
    /// Maximum time that a graceful shutdown waits for running publish calls
    #[arg(long, value_name = "TIME", env = "OUTBOX_RELAY_SHUTDOWN_DEADLINE")]
    #[arg(default_value = "10s", value_parser = crate::args::parse_duration)]
    shutdown_deadline: Duration,
    /// Number of consecutive failed calls that open the circuit
    #[arg(long, value_name = "N", env = "OUTBOX_RELAY_CIRCUIT_BREAKER")]
    #[arg(default_value = "5")]
    circuit_breaker: u32,
    /// Delay before the first retry; it doubles with each failure
    #[arg(long, value_name = "TIME", env = "OUTBOX_RELAY_BACKOFF_MIN")]
    #[arg(default_value = "100ms", value_parser = crate::args::parse_duration)]
    backoff_min: Duration,
    /// Maximum delay before a retry
    #[arg(long, value_name = "TIME", env = "OUTBOX_RELAY_BACKOFF_MAX")]
    #[arg(default_value = "10s", value_parser = crate::args::parse_duration)]
    backoff_max: Duration,
    /// Time since its first failure after which a parked message is dead
    #[arg(long, value_name = "TIME", env = "OUTBOX_RELAY_RETRY_MAX_AGE")]
    #[arg(default_value = "24h", value_parser = crate::args::parse_duration)]
    retry_max_age: Duration,
    /// Number of attempts after which a parked message is dead [default: no limit]
    #[arg(long, value_name = "N", env = "OUTBOX_RELAY_RETRY_MAX_ATTEMPTS")]
    retry_max_attempts: Option<NonZeroU32>,
    /// Number of attempts for a message that the broker rejects permanently
    #[arg(long, value_name = "N", env = "OUTBOX_RELAY_RETRY_PERMANENT_ATTEMPTS")]
    #[arg(default_value = "1")]
    retry_permanent_attempts: NonZeroU32,
    /// What the later events of its aggregate do when a message is dead
    #[arg(long, value_name = "ACTION", env = "OUTBOX_RELAY_ON_DEAD")]
    #[arg(default_value = "wait")]
    on_dead: AfterDead,
    /// More pending events degrade the health
    #[arg(long, value_name = "N", env = "OUTBOX_RELAY_BACKLOG_MAX_EVENTS")]
    #[arg(default_value = "100000")]
    backlog_max_events: u32,
    /// An older pending event degrades the health
    #[arg(long, value_name = "TIME", env = "OUTBOX_RELAY_BACKLOG_MAX_AGE")]
    #[arg(default_value = "5m", value_parser = crate::args::parse_duration)]
    backlog_max_age: Duration,
    /// Time between two measurements of the backlog
    #[arg(long, value_name = "TIME", env = "OUTBOX_RELAY_BACKLOG_INTERVAL")]
    #[arg(default_value = "10s", value_parser = crate::args::parse_duration)]
    backlog_interval: Duration,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum AfterDead {
    /// They wait for an operator, so the order is kept
    Wait,
    /// They are published without it
    Continue,
}

impl OptionArgs {
    /// The caller checks the result with [`RelayOptions::check`].
    pub(super) fn to_options(&self) -> Result<RelayOptions> {
        let (min, max) = (self.backoff_min, self.backoff_max);
        ensure!(
            !min.is_zero() && min <= max,
            "`--backoff-min` must be above zero and at most `--backoff-max` ({max:?}), got {min:?}"
        );
        let mut options = RelayOptions::new()
            .poll_interval(MIN_POLL.min(self.poll_interval), self.poll_interval)
            .batch_bytes(self.batch_bytes)
            .max_in_flight(self.max_in_flight)
            .max_in_flight_bytes(self.max_in_flight_bytes)
            .max_held(self.max_held)
            .max_held_bytes(self.max_held_bytes)
            .lease(self.lease)
            .publish_timeout(self.publish_timeout)
            .shutdown_deadline(self.shutdown_deadline)
            .circuit_breaker(self.circuit_breaker)
            .backoff(Backoff::new(min, max))
            .retry(self.retry_policy())
            .backlog_ceiling(self.backlog_max_events, self.backlog_max_age)
            .backlog_interval(self.backlog_interval);
        if let Some(messages) = self.batch_size {
            options = options.batch_size(messages);
        }
        if let Some(rate) = self.rate_limit {
            options = options.rate_limit(rate, self.rate_burst.unwrap_or(rate));
        }
        Ok(options)
    }

    fn retry_policy(&self) -> RetryPolicy {
        let policy = RetryPolicy::new()
            .max_age(self.retry_max_age)
            .permanent_attempts(self.retry_permanent_attempts.get())
            .on_dead(match self.on_dead {
                AfterDead::Wait => OnDead::Wait,
                AfterDead::Continue => OnDead::Continue,
            });
        match self.retry_max_attempts {
            Some(attempts) => policy.max_attempts(attempts.get()),
            None => policy,
        }
    }
}

/// Parses a number of bytes. `Mi` is how Kubernetes writes `MiB`. `M` and `MB` are refused, because they are ambiguous.
fn parse_size(text: &str) -> Result<usize, &'static str> {
    let text = text.trim();
    let number = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let unit = text.strip_prefix(number).unwrap_or_default();
    let factor = match unit.to_ascii_lowercase().as_str() {
        "" | "b" => Some(1),
        "ki" | "kib" => Some(1 << 10),
        "mi" | "mib" => Some(1 << 20),
        "gi" | "gib" => Some(1 << 30),
        _ => None,
    };
    factor
        .and_then(|factor| number.trim_end().parse::<usize>().ok()?.checked_mul(factor))
        .ok_or("use a whole number of bytes, KiB, MiB or GiB, such as 64MiB")
}
