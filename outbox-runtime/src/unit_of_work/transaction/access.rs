use super::tenant_setting::TenantSetting;
use crate::domain::Tenants;
use crate::service::{Connection, WriteTransaction};
use crate::store::{Backend, Begin, Error};
use crate::unit_of_work::forgotten::{check_own_transaction, note_connection};
use crate::unit_of_work::group::{Member, USES_CONNECTION};
use crate::unit_of_work::outbox::Outbox;

/// The access of a unit of work to the database.
pub(crate) struct Access<'a, DB: Backend> {
    pub(in crate::unit_of_work) link: Link<'a, DB>,
    /// `None` if the database does not separate tenants, or if the host of its group has set the tenant.
    pub(in crate::unit_of_work) setting: Option<TenantSetting>,
    /// Whether the unit of work has asked for the connection.
    pub(in crate::unit_of_work) is_used: bool,
    /// The first thing that it has needed, and that a group can't do for its members.
    pub(in crate::unit_of_work) exclusive: Option<&'static str>,
    has_left: bool,
    /// The kind of transaction that it begins.
    pub(in crate::unit_of_work) begin: Begin,
}

/// The connection of a unit of work.
pub(crate) enum Link<'a, DB: Backend> {
    /// No connection.
    Idle,
    /// A connection for reading, without a transaction.
    Reading(Connection),
    /// The unit of work's own transaction.
    Transaction(WriteTransaction),
    /// The user's transaction, which the unit of work has joined.
    Joined(&'a mut DB::Connection),
    /// No connection: a group runs its statements.
    Group(Member<DB>),
}

impl<'a, DB: Backend> Access<'a, DB> {
    pub(in crate::unit_of_work) const fn new(link: Link<'a, DB>) -> Self {
        Self {
            link,
            setting: None,
            is_used: false,
            exclusive: None,
            has_left: false,
            begin: Begin::Work,
        }
    }

    /// Sets the tenant before the next statement. Without one, it removes that of the connection or of an earlier unit of work.
    pub(in crate::unit_of_work) fn use_tenant(
        &mut self,
        tenants: &'static Tenants,
        tenant: Option<&str>,
    ) {
        match (&mut self.setting, TenantSetting::new(tenants, tenant)) {
            (Some(setting), Some(new)) => setting.change_to(new),
            (setting, new) => *setting = new,
        }
    }

    /// Its group, unless it needs other settings than the host.
    pub(in crate::unit_of_work) const fn member(&self) -> Option<&Member<DB>> {
        match (&self.link, &self.setting) {
            (Link::Group(member), None) => Some(member),
            _ => None,
        }
    }

    /// Records that a group could have answered its last query. `before` is the value of `exclusive` before it.
    pub(in crate::unit_of_work) const fn could_share(&mut self, before: Option<&'static str>) {
        if !self.has_left {
            self.exclusive = before;
        }
    }

    /// A connection for reading.
    pub(crate) async fn reader(
        &mut self,
        outbox: &Outbox<DB>,
    ) -> Result<&mut DB::Connection, Error> {
        if self.setting.is_some() || self.member().is_some() {
            return Box::pin(self.writer(outbox)).await;
        }
        if let Link::Idle = self.link {
            self.link = Link::Reading(outbox.inner.acquire().await?);
        }
        self.connection()
    }

    /// The connection of the transaction. It begins the transaction if necessary.
    pub(crate) async fn writer(
        &mut self,
        outbox: &Outbox<DB>,
    ) -> Result<&mut DB::Connection, Error> {
        if let Link::Group(member) = &mut self.link {
            self.link = Link::Transaction(member.leave().await?);
            self.has_left = true;
            note_connection(std::ptr::from_mut(self.connection()?).addr());
        }
        if let Link::Idle | Link::Reading(_) = self.link {
            if DB::CAPABILITIES.has_single_writer {
                // It would wait for the transaction of its handler.
                check_own_transaction(None)?;
            }
            // Return the connection before the transaction acquires one, so that a pool with one
            // connection is enough.
            self.link = Link::Idle;
            self.link = Link::Transaction(outbox.inner.begin_with(self.begin).await?);
        }
        if let Some(setting) = self.setting.as_mut().filter(|setting| !setting.is_set()) {
            let is_joined = matches!(self.link, Link::Joined(_));
            let connection = self.link.connection()?;
            Box::pin(setting.apply::<DB>(&outbox.inner, connection, is_joined)).await?;
        }
        self.connection()
    }

    /// Like [`writer`](Self::writer), for statements that use no table of the user. A joined transaction keeps its tenant.
    pub(crate) async fn outbox_writer(
        &mut self,
        outbox: &Outbox<DB>,
    ) -> Result<&mut DB::Connection, Error> {
        match self.link {
            Link::Joined(_) => self.connection(),
            _ => self.writer(outbox).await,
        }
    }

    /// Ends an operation that has used `reader` or `writer`: a joined transaction gets its own tenant back.
    ///
    /// If the operation has aborted the transaction, the rollback does that.
    pub(in crate::unit_of_work) async fn restore<T>(
        &mut self,
        outbox: &Outbox<DB>,
        result: Result<T, Error>,
    ) -> Result<T, Error> {
        let Some(setting) = self
            .setting
            .as_mut()
            .filter(|setting| setting.needs_restore())
        else {
            return result;
        };
        let restored =
            Box::pin(setting.restore::<DB>(&outbox.inner, self.link.connection()?)).await;
        result.and_then(|value| restored.map(|()| value))
    }

    /// Waits until the connection that it has or acquires next is found dead.
    pub(in crate::unit_of_work) fn lost<'o>(
        &self,
        outbox: &'o Outbox<DB>,
    ) -> impl Future<Output = ()> + use<'o, DB> {
        let pool = &outbox.inner.pool_state;
        pool.lost(match &self.link {
            Link::Reading(connection) => connection.generation,
            Link::Transaction(transaction) => transaction.generation(),
            Link::Idle | Link::Joined(_) | Link::Group(_) => pool.generation(),
        })
    }

    /// Whether its statements run in a transaction. A setting needs one.
    pub(crate) fn in_transaction(&self) -> bool {
        self.setting.is_some() || !matches!(self.link, Link::Idle | Link::Reading(_))
    }

    fn connection(&mut self) -> Result<&mut DB::Connection, Error> {
        (self.is_used, self.exclusive) = (true, self.exclusive.or(Some(USES_CONNECTION)));
        self.link.connection()
    }
}

impl<DB: Backend> Link<'_, DB> {
    fn connection(&mut self) -> Result<&mut DB::Connection, Error> {
        match self {
            Self::Idle | Self::Group(_) => Err(Error::MustRollBack),
            Self::Reading(connection) => Ok(connection.typed::<DB>()?),
            Self::Transaction(transaction) => Ok(transaction.connection().typed::<DB>()?),
            Self::Joined(connection) => Ok(connection),
        }
    }
}
