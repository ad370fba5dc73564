use tokio_util::sync::{CancellationToken, DropGuard};
use tokio_util::task::TaskTracker;

/// The tasks of a running consumer. Clones share them.
#[derive(Clone, Default)]
pub(super) struct Tasks {
    tracker: TaskTracker,
    /// Cancelled at the shutdown deadline, or when the consumer is dropped.
    cancel: CancellationToken,
}

impl Tasks {
    pub(super) fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        let cancel = self.cancel.clone();
        self.tracker
            .spawn(cancel.run_until_cancelled_owned(Box::pin(task)));
    }

    pub(super) fn len(&self) -> usize {
        self.tracker.len()
    }

    /// Waits until all tasks have ended, including those that they spawn.
    pub(super) async fn finish(&self) {
        self.tracker.close();
        self.tracker.wait().await;
    }

    pub(super) fn cancel(&self) {
        self.cancel.cancel();
    }

    /// Cancels all tasks when the returned guard is dropped.
    pub(super) fn cancel_on_drop(&self) -> DropGuard {
        self.cancel.clone().drop_guard()
    }
}
