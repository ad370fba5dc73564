//! Which stored subjects an id stands for, in a service with tenants.

use std::collections::BTreeSet;
use std::fmt::Display;
use std::sync::{Arc, Once};

use outbox_runtime::__private::has_tenants;

use crate::PersonalDataError;
use crate::subject::Subject;

#[derive(Clone)]
pub(crate) struct Scope {
    pub(crate) selection: Selection,
    /// The tenants that have used keys without a tenant. `None`: each may have.
    pub(crate) existing_tenants: Option<Arc<BTreeSet<String>>>,
    warning: Arc<Once>,
}

#[derive(Clone)]
pub(crate) enum Selection {
    Unspecified,
    UniqueAcrossTenants,
    Tenant(Option<String>),
}

/// The same id without a tenant. Its key can have encrypted older values of the tenant's subject.
pub(crate) struct OldSubject {
    pub(crate) subject: Subject,
    /// Whether another tenant may have used its key too.
    pub(crate) is_shared: bool,
}

impl Scope {
    pub(crate) fn new() -> Self {
        Self {
            selection: Selection::Unspecified,
            existing_tenants: None,
            warning: Arc::new(Once::new()),
        }
    }

    /// Returns the subject of new values, and that of older ones.
    pub(crate) fn resolve(
        &self,
        id: impl Display,
    ) -> Result<(Subject, Option<OldSubject>), PersonalDataError> {
        let subject = Subject::new(id)?;
        let existing = self.existing_tenants.as_deref();
        match &self.selection {
            Selection::Tenant(Some(tenant)) => {
                let own = subject.with_tenant(tenant)?;
                let is_existing = existing.is_none_or(|all| all.contains(tenant));
                let is_shared = existing.is_none_or(|all| all.len() > 1);
                let old = is_existing.then_some(OldSubject { subject, is_shared });
                Ok((own, old))
            }
            Selection::UniqueAcrossTenants => Ok((subject, None)),
            Selection::Unspecified if existing.is_none() => {
                self.warn_about_tenants();
                Ok((subject, None))
            }
            // With a list, a new tenant's value would get an old key, which that tenant's erasure ignores.
            Selection::Unspecified | Selection::Tenant(None) => {
                Err(PersonalDataError::MissingTenant { subject })
            }
        }
    }

    fn warn_about_tenants(&self) {
        if !self.warning.is_completed() && has_tenants() {
            self.warning.call_once(|| {
                tracing::warn!(
                    "a subject of personal data lacks the tenant, so erasing it erases the same id of all tenants; call \
                     `SubjectKeys::for_tenant`, or `SubjectKeys::unique_across_tenants` if no two tenants have the same id"
                );
            });
        }
    }
}
