use std::future::poll_fn;
use std::pin::pin;
use std::task::Poll;

/// Drops the future after this number of polls; returns `false` if it ends before. A timer would be too coarse.
pub async fn cancel_after(mut polls: i64, future: impl Future) -> bool {
    let mut future = pin!(future);
    poll_fn(|context| {
        polls -= 1;
        match future.as_mut().poll(context) {
            Poll::Pending if polls == 0 => Poll::Ready(true),
            poll => poll.map(|_| false),
        }
    })
    .await
}
