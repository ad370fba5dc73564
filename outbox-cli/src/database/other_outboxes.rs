//! What the command says if its URL may have the wrong schema or prefix.
//!
//! The advice `outbox migrate` would then create a second, empty outbox, in which `status` never finds a problem.

use outbox_runtime::inspect::Finding;
use outbox_runtime::operations::Operations;
use tokio::time::timeout;

use super::CONNECT_TIMEOUT;

/// The codes of [`Operations::other_outboxes`] for the tables of this service, and for those of an unknown one.
pub(crate) const OWN: &str = "other_schema";
const UNKNOWN: &str = "unknown_outbox";
/// Maximum number of outboxes that a text names.
const MAX_NAMED: usize = 3;

/// The other outboxes of a database. The lists are empty if a service has used the outbox that the URL selects.
#[derive(Default)]
pub(crate) struct OtherOutboxes {
    /// Those of this service.
    pub(crate) own: Vec<Finding>,
    /// Those that may be this service's. It is empty if `own` is not.
    pub(crate) unknown: Vec<Finding>,
    foreign: Vec<Finding>,
}

impl OtherOutboxes {
    /// No command fails because of this search. Its own queries report a failing database.
    pub(crate) async fn find(outbox: &Operations) -> Self {
        let mut others = Self::default();
        let found = timeout(CONNECT_TIMEOUT, outbox.other_outboxes()).await;
        for finding in found.into_iter().flatten().flatten() {
            let list = match finding.code.as_str() {
                OWN => &mut others.own,
                UNKNOWN => &mut others.unknown,
                _ => &mut others.foreign,
            };
            if list.len() < MAX_NAMED {
                list.push(finding);
            }
        }
        if !others.own.is_empty() {
            others.unknown.clear();
        }
        others
    }

    /// Describes those that the URL was probably meant to select.
    pub(crate) fn likely(&self) -> Option<String> {
        describe(self.own.iter().chain(&self.unknown))
    }

    /// What to do if the tables of the URL are missing. `None` if the database has no other outbox.
    pub(crate) fn remedy_for_missing_tables(&self) -> Option<String> {
        self.likely().or_else(|| {
            let foreign = describe(&self.foreign)?;
            Some(format!(
                "{foreign}; for a new service, run `outbox migrate`"
            ))
        })
    }
}

/// The problems with their remedies. `None` without findings.
pub(crate) fn describe<'a>(findings: impl IntoIterator<Item = &'a Finding>) -> Option<String> {
    let sentence = |one: &Finding| format!("{}; {}", one.problem, one.remedy);
    let sentences = Vec::from_iter(findings.into_iter().map(sentence));
    (!sentences.is_empty()).then(|| sentences.join("; "))
}
