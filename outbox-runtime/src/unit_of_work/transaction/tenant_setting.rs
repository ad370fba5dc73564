//! Gives a transaction its tenant, and takes it out of the user's transaction again.
//!
//! A unit of work can be dropped at any time, and then runs no statement. So in a joined transaction, each operation on the
//! user's tables ends with [`TenantSetting::restore`].

use crate::domain::{Settings, Tenants};
use crate::service::Service;
use crate::store::{Backend, EarlierSettings, Error};

const SETTING: &str = "setting the tenant";

/// The settings of a unit of work, and whether its transaction has them.
pub(in crate::unit_of_work) struct TenantSetting {
    tenants: &'static Tenants,
    wanted: Settings,
    is_set: bool,
    /// What the user's transaction had, while it has other settings.
    earlier: Option<EarlierSettings>,
}

impl TenantSetting {
    /// Returns `None` if the database does not separate the tenants.
    pub(super) fn new(tenants: &'static Tenants, tenant: Option<&str>) -> Option<Self> {
        Some(Self {
            tenants,
            wanted: tenants.settings(tenant)?,
            is_set: false,
            earlier: None,
        })
    }

    pub(super) const fn is_set(&self) -> bool {
        self.is_set
    }

    /// Replaces the settings, from the next statement on.
    pub(super) fn change_to(&mut self, other: Self) {
        self.wanted = other.wanted;
        self.is_set = false;
    }

    pub(in crate::unit_of_work) fn allow_hidden_rows(&mut self) {
        if self.wanted.row_security == Some(false) {
            self.wanted.row_security = Some(true);
            self.is_set = false;
        }
    }

    /// Notes a rollback to a savepoint, which was created while the user's transaction had its own settings.
    pub(super) fn rolled_back(&mut self) {
        self.is_set = false;
        self.earlier = None;
    }

    /// Whether the user's transaction had another tenant.
    pub(in crate::unit_of_work) fn replaces_tenant(&self, own: Option<&str>) -> bool {
        self.earlier.as_ref().is_some_and(|earlier| {
            let tenant = self
                .tenants
                .tenant_in(earlier.value.as_deref(), earlier.schema.as_deref());
            tenant.is_some_and(|tenant| Some(tenant) != own)
        })
    }

    /// Sets the tenant. It fails if a policy does not apply to the role.
    pub(super) async fn apply<DB: Backend>(
        &mut self,
        service: &Service,
        connection: &mut DB::Connection,
        is_joined: bool,
    ) -> Result<(), Error> {
        let earlier = service.set_tenant::<DB>(connection, &self.wanted).await?;
        let checked = earlier.require_policies();
        let is_same = earlier.value == self.wanted.value
            && self
                .wanted
                .row_security
                .is_none_or(|own| own == earlier.row_security);
        if is_joined && (!is_same || service.test_role.get().is_some()) {
            self.earlier.get_or_insert(earlier);
        }
        self.is_set = checked.is_ok();
        checked
    }

    pub(super) const fn needs_restore(&self) -> bool {
        self.earlier.is_some()
    }

    /// Gives the user's transaction its own settings back.
    pub(super) async fn restore<DB: Backend>(
        &mut self,
        service: &Service,
        connection: &mut DB::Connection,
    ) -> Result<(), Error> {
        let Some(earlier) = self.earlier.take() else {
            return Ok(());
        };
        self.is_set = false;
        let settings = Settings {
            name: self.wanted.name,
            value: earlier.value,
            row_security: Some(earlier.row_security),
            needs_policies: false,
        };
        let restored = DB::set_tenant(connection, &settings).await;
        restored.map_err(Error::database(SETTING))?;
        if service.test_role.get().is_some() {
            let switched = DB::set_local(connection, "role", None).await;
            switched.map_err(Error::database(SETTING))?;
        }
        Ok(())
    }
}

impl Service {
    /// Changes the settings of a transaction, and in tests also its role.
    pub(crate) async fn set_tenant<DB: Backend>(
        &self,
        connection: &mut DB::Connection,
        settings: &Settings,
    ) -> Result<EarlierSettings, Error> {
        if let Some(role) = self.test_role.get() {
            let switched = DB::set_local(connection, "role", Some(role)).await;
            switched.map_err(Error::database(SETTING))?;
        }
        let earlier = DB::set_tenant(connection, settings).await;
        earlier.map_err(Error::database(SETTING))
    }
}
