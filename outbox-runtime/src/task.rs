//! Runs the background tasks.

use std::pin::pin;

use tokio_util::sync::CancellationToken;

/// Runs a part, and cancels its token when `shutdown` resolves.
pub(crate) async fn run_until<F: Future>(
    shutdown: impl Future<Output = ()>,
    part: impl FnOnce(CancellationToken) -> F,
) -> F::Output {
    let stop = CancellationToken::new();
    let mut part = pin!(part(stop.clone()));
    tokio::select! {
        result = &mut part => return result,
        () = shutdown => stop.cancel(),
    }
    part.await
}
