//! The checks of a process that raises events without having announced its handlers. Each event type has one, which
//! `inbox/subscription/unannounced.rs` explains.

use std::collections::BTreeSet;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use tokio::runtime::Handle;
use tokio::time::timeout;
use tokio_util::task::TaskTracker;

use crate::lock::lock;

const MAX_WAIT: Duration = Duration::from_secs(1);

#[derive(Default)]
pub(crate) struct Unannounced {
    is_off: AtomicBool,
    checked: Mutex<BTreeSet<String>>,
    running: TaskTracker,
    /// Whether a check has started since a commit has waited.
    has_new: AtomicBool,
}

impl Unannounced {
    /// The process has selected its handlers.
    pub(crate) fn disable(&self) {
        self.is_off.store(true, Ordering::Relaxed);
    }

    pub(crate) fn is_on(&self) -> bool {
        !self.is_off.load(Ordering::Relaxed)
    }

    /// Returns `true` once for each event type.
    pub(crate) fn is_new(&self, event_type: &str) -> bool {
        let mut checked = lock(&self.checked);
        !checked.contains(event_type) && checked.insert(event_type.to_owned())
    }

    /// Runs a check in a task, because the caller can hold the pool's only connection.
    pub(crate) fn start(&self, check: impl Future<Output = ()> + Send + 'static) {
        if let Ok(runtime) = Handle::try_current() {
            self.running.spawn_on(check, &runtime);
            self.has_new.store(true, Ordering::Relaxed);
        }
    }

    /// Waits for new checks, because the process can end after its commit.
    pub(crate) async fn finish(&self) {
        if self.has_new.load(Ordering::Relaxed) {
            self.has_new.store(false, Ordering::Relaxed);
            self.running.close();
            let _ = Box::pin(timeout(MAX_WAIT, self.running.wait())).await;
        }
    }
}
