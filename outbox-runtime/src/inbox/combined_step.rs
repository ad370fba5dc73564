//! Lets the tasks that need the same statement at the same moment run it once.

use std::collections::HashMap;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use tokio::sync::{Semaphore, mpsc, oneshot};
use tokio::time::timeout;
use tracing::debug;

use crate::error::error_text;
use crate::lock::lock;
use crate::store::Error;

const MAX_MEMBERS: usize = 100;
/// A batch that can wait starts with this number of members.
const ENOUGH_MEMBERS: usize = 16;
/// Maximum time for which a batch waits for as many members as the last one had. Tasks that have left a batch together
/// then stay together.
const GATHER: Duration = Duration::from_millis(1);
/// Maximum time for which a batch waits for the one before it, whose connection may hang.
const MAX_WAIT: Duration = Duration::from_millis(200);

type Member<I, O> = (I, oneshot::Sender<O>);
type Others<I, O> = mpsc::Receiver<Member<I, O>>;

/// The first task of a batch runs it. Others join while it waits for the batch before.
pub(super) struct CombinedStep<I, O> {
    open: Mutex<mpsc::Sender<Member<I, O>>>,
    running: Semaphore,
    last_size: AtomicUsize,
}

impl<I, O> CombinedStep<I, O> {
    pub(super) fn new() -> Self {
        Self {
            open: Mutex::new(mpsc::channel(1).0),
            running: Semaphore::new(1),
            last_size: AtomicUsize::new(0),
        }
    }

    /// Returns `None` if the batch has failed, was cancelled, or has no result for this input. `step` returns each result
    /// with the index of its input. A small batch waits for more members for up to `linger`.
    pub(super) async fn run<F: Future<Output = Result<Vec<(i64, O)>, Error>>>(
        &self,
        input: I,
        linger: Duration,
        step: impl FnOnce(Vec<I>) -> F,
    ) -> Option<O> {
        let (sender, output) = oneshot::channel();
        if let Some((first, mut others)) = self.join((input, sender)) {
            let mut members = vec![first];
            let (linger, enough) = match linger {
                Duration::ZERO => (GATHER, self.last_size.load(Ordering::Relaxed)),
                _ => (linger, ENOUGH_MEMBERS),
            };
            let fill = async {
                while members.len() < enough
                    && let Some(member) = others.recv().await
                {
                    members.push(member);
                }
            };
            let _ = timeout(linger, fill).await;
            let _running = timeout(MAX_WAIT, self.running.acquire()).await;
            others.close();
            while let Some(member) = others.recv().await {
                members.push(member);
            }
            self.last_size.store(members.len(), Ordering::Relaxed);
            let (inputs, senders): (Vec<_>, Vec<_>) = members.into_iter().unzip();
            let mut senders: HashMap<_, _> = (0..).zip(senders).collect();
            let outputs = Box::pin(step(inputs)).await.inspect_err(|error| {
                let reason = error_text::of_error(error);
                debug!(
                    reason,
                    "a combined statement failed; its messages continue one by one"
                );
            });
            for (index, output) in outputs.ok()? {
                if let Some(sender) = senders.remove(&index) {
                    drop(sender.send(output));
                }
            }
        }
        output.await.ok()
    }

    /// Returns the member if it begins a batch, with the receiver of the others.
    fn join(&self, member: Member<I, O>) -> Option<(Member<I, O>, Others<I, O>)> {
        let mut open = lock(&self.open);
        let first = open.try_send(member).err()?.into_inner();
        let (sender, others) = mpsc::channel(MAX_MEMBERS - 1);
        *open = sender;
        Some((first, others))
    }
}

#[cfg(test)]
mod tests {
    use futures_util::future::join_all;
    use tokio::time::{Instant, sleep};

    use super::*;

    /// Returns the input and the size of its batch, which takes `millis`. Input 2 has no result.
    async fn run(
        step: &CombinedStep<u8, (u8, usize)>,
        input: u8,
        millis: u64,
    ) -> Option<(u8, usize)> {
        let batch = |all: Vec<u8>| async move {
            sleep(Duration::from_millis(millis)).await;
            let results = (0..).zip(all.iter().map(|&one| (one, all.len())));
            Ok(results.filter(|(_, (one, _))| *one != 2).collect())
        };
        step.run(input, Duration::ZERO, batch).await
    }

    #[tokio::test(start_paused = true)]
    async fn the_first_task_runs_at_once_and_the_waiting_ones_together() {
        let (step, start) = (CombinedStep::new(), Instant::now());
        let results = join_all((0..4).map(|input| run(&step, input, 10))).await;
        assert_eq!(results, [Some((0, 1)), Some((1, 3)), None, Some((3, 3))]);
        assert_eq!(start.elapsed(), Duration::from_millis(20));
    }

    #[tokio::test(start_paused = true)]
    async fn a_batch_that_hangs_does_not_stop_the_next_one() {
        let step = CombinedStep::new();
        let next = timeout(2 * MAX_WAIT, run(&step, 1, 10));
        assert_eq!(
            tokio::join!(run(&step, 0, 60_000), next).1,
            Ok(Some((1, 1)))
        );
    }
}
