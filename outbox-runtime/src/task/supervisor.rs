use std::any::Any;
use std::panic::AssertUnwindSafe;
use std::pin::pin;
use std::time::Duration;

use futures_util::FutureExt;
use tokio_util::sync::CancellationToken;

use crate::error::error_text;
use crate::health::HealthHandle;
use crate::policy::backoff::Backoff;

/// A restarted part that runs for this time counts as recovered.
const RECOVERED_AFTER: Duration = Duration::from_secs(10);

/// Runs a part of the app until `stop` is cancelled. If the part stops or panics earlier, it is restarted with
/// backoff, and the health is degraded.
///
/// Returns the result of the part after `stop`.
pub(crate) async fn supervise<F: Future<Output = Result<(), String>> + Send>(
    part: &'static str,
    health: &HealthHandle,
    stop: &CancellationToken,
    start: impl Fn() -> F,
) -> Result<(), String> {
    let _running = health.running(part, stop.clone());
    let backoff = Backoff::default();
    let mut failures = 0;
    loop {
        let run = AssertUnwindSafe(async { start().await }).catch_unwind();
        let mut run = pin!(run);
        let result = match tokio::time::timeout(RECOVERED_AFTER, &mut run).await {
            Ok(result) => result,
            Err(_) => {
                failures = 0;
                health.recover(part);
                run.await
            }
        };
        if stop.is_cancelled() {
            return result.unwrap_or(Ok(()));
        }
        failures += 1;
        let reason = describe(result);
        health.alarm(part, format!("the {part} {reason}; restarting it"));
        let wait = tokio::time::sleep(backoff.delay(failures));
        if stop.run_until_cancelled(wait).await.is_none() {
            return Ok(());
        }
    }
}

fn describe(result: Result<Result<(), String>, Box<dyn Any + Send>>) -> String {
    match result {
        Ok(Ok(())) => "stopped".to_owned(),
        Ok(Err(error)) => format!("failed: {error}"),
        Err(panic) => format!(
            "panicked: {}",
            error_text::cause(error_text::of_panic(&*panic), &[], &[])
        ),
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicU32, Ordering};

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_part_that_stops_fails_or_panics_is_restarted() {
        let health = HealthHandle::new();
        let stop = CancellationToken::new();
        let starts = AtomicU32::new(0);
        let ended = supervise("part", &health, &stop, async || {
            match starts.fetch_add(1, Ordering::SeqCst) {
                0 => Ok(()),
                1 => Err("broken".to_owned()),
                2 => {
                    assert_eq!(
                        health.get().to_string(),
                        "degraded: the part failed: broken; restarting it"
                    );
                    std::panic::panic_any("oh no")
                }
                _ => {
                    assert_eq!(
                        health.get().to_string(),
                        "degraded: the part panicked: oh no; restarting it"
                    );
                    tokio::time::sleep(RECOVERED_AFTER * 2).await;
                    assert!(health.get().is_healthy());
                    stop.cancel();
                    Err("broken".to_owned())
                }
            }
        });
        assert!(ended.await.is_err());
        assert_eq!(starts.load(Ordering::SeqCst), 4);
    }
}
