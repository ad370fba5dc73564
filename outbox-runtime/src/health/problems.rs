use std::collections::{BTreeMap, BTreeSet};
use std::sync::Mutex;

use super::{HealthHandle, HealthReason};
use crate::lock::lock;

/// The problems that one task reports. Dropping it removes them from the health, without logging them as resolved.
pub(crate) struct Problems {
    health: HealthHandle,
    parts: Mutex<BTreeSet<String>>,
    degrade: fn(&HealthHandle, &str, HealthReason),
}

impl Problems {
    pub(crate) fn new(health: &HealthHandle) -> Self {
        Self {
            health: health.clone(),
            parts: Mutex::default(),
            degrade: HealthHandle::degrade,
        }
    }

    /// See [`HealthHandle::degrade_from_tables`].
    pub(crate) fn from_tables(health: &HealthHandle) -> Self {
        let mut problems = Self::new(health);
        problems.degrade = HealthHandle::degrade_from_tables;
        problems
    }

    /// Reports the problem of a part, or that it has none.
    pub(crate) fn set(&self, part: &str, reason: Option<HealthReason>) {
        let mut parts = lock(&self.parts);
        if let Some(reason) = reason {
            parts.insert(part.to_owned());
            (self.degrade)(&self.health, part, reason);
        } else if parts.remove(part) {
            self.health.recover(part);
        }
    }

    /// Reports these problems by part, and that the others are resolved.
    pub(crate) fn replace(&self, current: impl IntoIterator<Item = (String, String)>) {
        let mut all: BTreeMap<_, _> = lock(&self.parts)
            .iter()
            .map(|part| (part.clone(), None))
            .collect();
        all.extend(
            current
                .into_iter()
                .map(|(part, reason)| (part, Some(reason.into()))),
        );
        for (part, reason) in all {
            self.set(&part, reason);
        }
    }
}

impl Drop for Problems {
    fn drop(&mut self) {
        for part in &*lock(&self.parts) {
            self.health.withdraw(part);
        }
    }
}
