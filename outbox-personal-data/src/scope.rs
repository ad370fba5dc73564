//! Which stored subjects an id stands for, in a service with tenants.

use std::collections::BTreeSet;
use std::fmt::Display;
use std::sync::Arc;

use outbox_runtime::__private::has_tenants;

use crate::PersonalDataError;
use crate::subject::Subject;

#[derive(Clone)]
pub(crate) struct Scope {
    pub(crate) selection: Selection,
    /// The tenants that have used keys without a tenant. `None`: each may have.
    pub(crate) existing_tenants: Option<Arc<BTreeSet<String>>>,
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
    pub(crate) const fn new() -> Self {
        Self {
            selection: Selection::Unspecified,
            existing_tenants: None,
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
            Selection::Unspecified if existing.is_none() && !has_tenants() => Ok((subject, None)),
            // Its erasure would erase the same id of all tenants. With a list, a new tenant's value would get an old
            // key, which that tenant's erasure ignores.
            Selection::Unspecified | Selection::Tenant(None) => {
                Err(PersonalDataError::MissingTenant { subject })
            }
        }
    }
}
