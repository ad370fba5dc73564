use std::sync::Arc;

use outbox_runtime::Outbox;
use outbox_runtime::operations::Operations;

/// An outbox on any supported database, for [`Cli::run_with`](crate::Cli::run_with).
#[derive(Debug, Clone)]
#[non_exhaustive]
pub enum AnyOutbox {
    /// On SQLite.
    #[cfg(feature = "sqlite")]
    Sqlite(Outbox<sqlx::Sqlite>),
    /// On PostgreSQL.
    #[cfg(feature = "postgres")]
    Postgres(Outbox<sqlx::Postgres>),
    /// On any database, from [`Outbox::operations`].
    Operations(Arc<dyn Operations>),
    /// On MySQL or MariaDB.
    #[cfg(feature = "mysql")]
    MySql(Outbox<sqlx::MySql>),
}

impl AnyOutbox {
    pub(crate) fn into_operations(self) -> Arc<dyn Operations> {
        match self {
            #[cfg(feature = "sqlite")]
            Self::Sqlite(outbox) => outbox.operations(),
            #[cfg(feature = "postgres")]
            Self::Postgres(outbox) => outbox.operations(),
            #[cfg(feature = "mysql")]
            Self::MySql(outbox) => outbox.operations(),
            Self::Operations(operations) => operations,
        }
    }
}

#[cfg(feature = "sqlite")]
impl From<Outbox<sqlx::Sqlite>> for AnyOutbox {
    fn from(outbox: Outbox<sqlx::Sqlite>) -> Self {
        Self::Sqlite(outbox)
    }
}

#[cfg(feature = "postgres")]
impl From<Outbox<sqlx::Postgres>> for AnyOutbox {
    fn from(outbox: Outbox<sqlx::Postgres>) -> Self {
        Self::Postgres(outbox)
    }
}

#[cfg(feature = "mysql")]
impl From<Outbox<sqlx::MySql>> for AnyOutbox {
    fn from(outbox: Outbox<sqlx::MySql>) -> Self {
        Self::MySql(outbox)
    }
}

impl From<Arc<dyn Operations>> for AnyOutbox {
    fn from(operations: Arc<dyn Operations>) -> Self {
        Self::Operations(operations)
    }
}
