//! Marks the threads and runtimes in which the test kit runs. Other tests in the same process are not affected.

use std::sync::Mutex;
use std::thread::{self, ThreadId};

use tokio::runtime::{self, Handle};

use crate::lock::lock;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Scope {
    Thread(ThreadId),
    Runtime(runtime::Id),
}

static SCOPES: Mutex<Vec<Scope>> = Mutex::new(Vec::new());

/// Until it is dropped, a value that is read back as another one is refused.
#[derive(Debug)]
#[must_use]
pub(crate) struct Strict(Scope);

impl Strict {
    /// Applies to the current thread.
    pub(crate) fn in_thread() -> Self {
        Self::new(Scope::thread())
    }

    /// Applies to all tasks of the current runtime, which include handlers, sagas and external calls.
    pub(crate) fn in_runtime() -> Self {
        Self::new(Scope::runtime().unwrap_or_else(Scope::thread))
    }

    pub(super) fn applies() -> bool {
        let current = [Some(Scope::thread()), Scope::runtime()];
        lock(&SCOPES)
            .iter()
            .any(|&scope| current.contains(&Some(scope)))
    }

    fn new(scope: Scope) -> Self {
        lock(&SCOPES).push(scope);
        Self(scope)
    }
}

impl Drop for Strict {
    fn drop(&mut self) {
        let mut scopes = lock(&SCOPES);
        if let Some(place) = scopes.iter().position(|scope| *scope == self.0) {
            scopes.swap_remove(place);
        }
    }
}

impl Scope {
    fn thread() -> Self {
        Self::Thread(thread::current().id())
    }

    fn runtime() -> Option<Self> {
        Some(Self::Runtime(Handle::try_current().ok()?.id()))
    }
}
