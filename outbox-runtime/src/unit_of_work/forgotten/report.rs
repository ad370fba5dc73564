use std::collections::BTreeSet;
use std::sync::Mutex;

use tracing::{info, warn};

use crate::lock::lock;
use crate::telemetry::spans::log_parent;

/// What was logged, and whether as a warning.
static LOGGED: Mutex<BTreeSet<(Forgotten, bool)>> = Mutex::new(BTreeSet::new());

/// A call that the program has probably forgotten.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, thiserror::Error)]
pub(crate) enum Forgotten {
    /// Has the type of the aggregate's first event.
    #[error(
        "a new aggregate raised {0} and was dropped without `add`, so nothing of it is stored; pass it to \
         `UnitOfWork::add`, or call `discard_pending` on its root if this is intended"
    )]
    Add(&'static str),
    /// Has the type of the first aggregate or event.
    #[error(
        "a unit of work was dropped without `commit`, so its changes ({0}) are not stored; call `commit`, or \
         `rollback` if this is intended"
    )]
    Commit(&'static str),
}

impl Forgotten {
    /// Logs a mistake, once for each type.
    pub(super) fn warn(self) {
        if self.is_first(true) {
            warn!(parent: log_parent(), "{self}");
        }
    }

    /// Logs what can also be an early return, once for each type.
    pub(super) fn inform(self) {
        if self.is_first(false) {
            info!(parent: log_parent(), "{self}; after an early return with an error, this is expected");
        }
    }

    fn is_first(self, is_warning: bool) -> bool {
        lock(&LOGGED).insert((self, is_warning))
    }
}
