use std::str::FromStr;

use crate::coordination::incidents::IncidentKind;
use crate::store::Error;

/// An error when resolving an incident.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum IncidentError {
    /// The text is not the name of a kind.
    #[error(
        "unknown kind of incident; use reused_ids, replaced_slot, lost_commits, replay or changed_broker"
    )]
    UnknownKind,
    /// No incident of this kind is open.
    #[error("no incident `{0}` is open; `outbox status` lists the open ones")]
    NotOpen(IncidentKind),
    /// The events of lost commits are in the outboxes of their producers.
    #[error(
        "lost commits have no backfill; repair them with `outbox reconcile` and `outbox republish`, then accept"
    )]
    NoBackfill,
    /// Only a replay has the resolutions [`Handle`](super::Resolution::Handle) and
    /// [`Drop`](super::Resolution::Drop), and it has no others.
    #[error("this action does not resolve the incident `{kind}`; {remedy}")]
    #[non_exhaustive]
    WrongResolution {
        /// The incident.
        kind: IncidentKind,
        /// What to do.
        remedy: String,
    },
    /// The cause must be removed first.
    #[error("{problem}; first: {remedy}")]
    #[non_exhaustive]
    NotRepaired {
        /// What is still wrong.
        problem: String,
        /// What to do.
        remedy: String,
    },
    /// The database failed.
    #[error(transparent)]
    Store(#[from] Error),
}

/// Also accepts upper case, and `-` instead of `_`.
impl FromStr for IncidentKind {
    type Err = IncidentError;

    fn from_str(text: &str) -> Result<Self, IncidentError> {
        let name = text.trim().to_ascii_lowercase().replace('-', "_");
        let found = Self::ALL.into_iter().find(|kind| kind.as_str() == name);
        found.ok_or(IncidentError::UnknownKind)
    }
}
