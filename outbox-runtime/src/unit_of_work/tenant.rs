use std::sync::Mutex;

use super::outbox::Outbox;
use super::work::UnitOfWork;
use crate::domain::{ContextError, EventSet, Isolation, KeyScope, MessageContext, Tenants};
use crate::lock::lock;
use crate::store::{AggregateKind, Backend, Error};

/// Tenants.
impl<DB: Backend> UnitOfWork<'_, DB> {
    /// The tenant. It is `None` if the service has no [`Tenants`], or if this unit of work needs none.
    pub fn tenant(&self) -> Option<&str> {
        self.outbox.inner.tenants?.named_in(&self.context.headers)
    }

    /// Raises an event without an aggregate for another tenant. So a job can start work for each tenant.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[domain_event(version = 1)] pub struct DayEnded {}
    /// # #[domain_event(version = 1)] pub struct ClosingDue {}
    /// #[idempotent_handler(consumer = "days.end", key = "{message_id}", without_tenant)]
    /// async fn end_day<DB: Backend>(_: Envelope<DayEnded>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    ///     for tenant in ["blue", "green"] {
    ///         uow.raise_for_tenant(tenant, ClosingDue {})?;
    ///     }
    ///     Ok(())
    /// }
    /// ```
    ///
    /// # Errors
    /// [`Error::Context`] if the tenant is invalid or the service has no [`Tenants`], and the errors of
    /// [`raise`](Self::raise).
    pub fn raise_for_tenant<E: EventSet>(&mut self, tenant: &str, event: E) -> Result<(), Error> {
        self.step.begin()?;
        let tenants = self
            .outbox
            .inner
            .tenants
            .ok_or(ContextError::InvalidTenant {
                reason: "needs a declaration; call `OutboxBuilder::tenants`",
            })?;
        tenants.check_tenant(tenant)?;
        self.stage
            .event_of_tenant(event.__inner(), tenants, tenant)?;
        self.step.tracker.changed(event.__inner().event_type());
        self.step.finish();
        Ok(())
    }

    /// Lets work without a tenant use tables with row-level security, such as the shared rows of a price list.
    ///
    /// By default, PostgreSQL refuses such a query, because a job that sees no rows would do nothing and succeed. After this
    /// call, the policies apply with an empty tenant. It has no effect on work with a tenant.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[aggregate] pub struct Plan { id: i64, root: AggregateRoot }
    /// async fn public_plan<DB: Stores<Plan>>(outbox: &Outbox<DB>, id: i64) -> Result<Plan> {
    ///     let mut uow = outbox.begin(MessageContext::new().without_tenant()).await?;
    ///     uow.allow_hidden_rows();
    ///     uow.get(&id).await
    /// }
    /// ```
    pub fn allow_hidden_rows(&mut self) {
        if let (Some(tenants), None) = (self.outbox.inner.tenants, self.tenant()) {
            // A member of a group has no setting of its own.
            self.access.use_tenant(tenants, None);
            if let Some(setting) = &mut self.access.setting {
                setting.allow_hidden_rows();
            }
        }
    }

    /// Sets its tenant in a joined transaction, for the user's SQL. A drop can't undo that, so it replaces no other tenant.
    pub(super) async fn take_over_tenant(&mut self) -> Result<(), Error> {
        let mut result = self.access.writer(&self.outbox).await.map(drop);
        let setting = self.access.setting.as_ref();
        if setting.is_some_and(|setting| setting.replaces_tenant(self.tenant())) {
            result = Err(Error::foreign_connection());
        }
        match result {
            Ok(()) => Ok(()),
            refused => self.access.restore(&self.outbox, refused).await,
        }
    }

    /// Fails if a tenant would use an aggregate whose tables have no policy.
    pub(super) async fn require_policies(&mut self, kind: &AggregateKind<DB>) -> Result<(), Error> {
        let tenants = self.outbox.inner.tenants;
        let is_needed = tenants.is_some_and(Tenants::has_policies) && !kind.is_without_tenant;
        let Some(table) = kind
            .table()
            .filter(|_| is_needed && self.tenant().is_some())
        else {
            return Ok(());
        };
        let facts = self.facts(table).await?;
        self.step.begin()?;
        facts.require_policies(kind.name)?;
        self.step.finish();
        Ok(())
    }

    /// The scope of the keys of its tenant.
    pub(crate) const fn key_scope(&self) -> &KeyScope {
        &self.stage.scope
    }

    /// Prepares a change of a header, which can be that of the tenant.
    pub(super) fn change_tenant(&mut self, header: &str, value: &str) -> Result<(), ContextError> {
        let Some(tenants) = self
            .outbox
            .inner
            .tenants
            .filter(|tenants| tenants.header == header)
        else {
            return Ok(());
        };
        tenants.check_tenant(value)?;
        if self.access.is_used && self.tenant().is_some() || self.stage.has_rows() {
            return Err(ContextError::TenantTooLate);
        }
        self.stage.scope = tenants.scope(Some(value));
        self.access.use_tenant(tenants, Some(value));
        Ok(())
    }
}

impl<DB: Backend> Outbox<DB> {
    /// Checks the context of a request, and adds the default tenant.
    pub(crate) fn complete(&self, mut context: MessageContext) -> Result<MessageContext, Error> {
        context.check()?;
        if let Some(tenants) = self.inner.tenants {
            tenants.complete(&mut context)?;
        }
        Ok(context)
    }
}

static DECLARED: Mutex<Vec<&'static Tenants>> = Mutex::new(Vec::new());

impl Tenants {
    pub(crate) fn is_any_declared() -> bool {
        !lock(&DECLARED).is_empty()
    }
}

/// Checks a declaration. Like the mappings of aggregates, each different one lives as long as the process.
pub(super) fn declare<DB: Backend>(
    tenants: Tenants,
    has_schema: bool,
) -> Result<&'static Tenants, Error> {
    let invalid = |reason| Error::InvalidTenants { reason };
    tenants.check().map_err(invalid)?;
    match tenants.isolation {
        Some(_) if !DB::CAPABILITIES.has_settings => {
            return Err(invalid(format!(
                "{} has neither settings nor schemas; remove `setting` or `schemas`, and put the tenant into your ids",
                DB::NAME
            )));
        }
        Some(Isolation::Schemas { .. }) if !has_schema => {
            return Err(invalid(
                "with `schemas`, the outbox tables would not be found; set their schema with `OutboxBuilder::schema`".to_owned(),
            ));
        }
        _ => {}
    }
    let mut declared = lock(&DECLARED);
    if let Some(known) = declared.iter().find(|known| ***known == tenants) {
        return Ok(known);
    }
    let new = Box::leak(Box::new(tenants));
    declared.push(new);
    Ok(new)
}
