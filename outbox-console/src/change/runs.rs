//! The changes that this instance has started.
//!
//! A browser sends a form twice after a double click or a reload, and shows only the second response. So each dry run gives
//! its confirmation an id, and a second request with that id gets the progress and the result of the first. Another instance
//! finds the id in the audit instead.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, PoisonError};

use axum::http::StatusCode;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use uuid::Uuid;

use super::progress::Running;
use crate::failure::{Failure, Result};

/// The console shares the service's pool, and must leave connections for the service.
const MAX_CHANGES: usize = 2;
/// The number of changes whose results are kept.
const MAX_KEPT: usize = 100;

pub(crate) struct Runs {
    permits: Arc<Semaphore>,
    /// The oldest first.
    recent: Mutex<VecDeque<(RunKey, Running)>>,
}

#[derive(Clone, PartialEq, Eq)]
pub(super) struct RunKey {
    pub(super) run: Uuid,
    pub(super) operator: String,
}

impl Runs {
    pub(crate) fn new() -> Self {
        Self {
            permits: Arc::new(Semaphore::new(MAX_CHANGES)),
            recent: Mutex::default(),
        }
    }

    /// Returns the change with this key, or starts it. A failed one can be sent again.
    pub(super) fn find_or_start(
        &self,
        key: RunKey,
        start: impl FnOnce(OwnedSemaphorePermit) -> Running,
    ) -> Result<Running> {
        let mut recent = self.recent.lock().unwrap_or_else(PoisonError::into_inner);
        recent.retain(|(_, running)| !running.has_failed());
        if let Some((_, running)) = recent.iter().find(|(own, _)| *own == key) {
            return Ok(running.clone());
        }
        let permit = Arc::clone(&self.permits).try_acquire_owned().map_err(|_| {
            let text =
                "other changes are running, so nothing was changed; try again when they have ended";
            Failure::new(StatusCode::SERVICE_UNAVAILABLE, text)
        })?;
        let running = start(permit);
        if recent.len() >= MAX_KEPT {
            recent.pop_front();
        }
        recent.push_back((key, running.clone()));
        Ok(running)
    }
}
