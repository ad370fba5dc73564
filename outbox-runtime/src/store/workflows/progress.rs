//! The progress of a job, which its function writes and the renewals of its claim store.

use std::sync::{Arc, Mutex};
use std::{fmt, mem};

use crate::lock::lock;

/// The newest progress as JSON. Clones share it.
#[derive(Clone, Default)]
pub(crate) struct JobProgress(Arc<Mutex<Reported>>);

#[derive(Default)]
struct Reported {
    json: Option<String>,
    is_new: bool,
}

impl JobProgress {
    pub(super) fn stored(json: Option<String>) -> Self {
        let is_new = false;
        Self(Arc::new(Mutex::new(Reported { json, is_new })))
    }

    pub(crate) fn get(&self) -> Option<String> {
        lock(&self.0).json.clone()
    }

    pub(crate) fn set(&self, json: String) {
        *lock(&self.0) = Reported {
            json: Some(json),
            is_new: true,
        };
    }

    /// Whether it was set since the last call of this function.
    pub(crate) fn take_change(&self) -> bool {
        mem::take(&mut lock(&self.0).is_new)
    }
}

/// Leaves out the content, which can be personal data.
impl fmt::Debug for JobProgress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("JobProgress")
    }
}
