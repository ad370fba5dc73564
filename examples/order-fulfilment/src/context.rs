use outbox_runtime::prelude::*;

use crate::inventory::StockReleased;
use crate::payment::PaymentRefunded;

/// A bounded context, for programs that run the contexts as separate services.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BoundedContext {
    Ordering,
    Inventory,
    Payment,
}

impl BoundedContext {
    /// All contexts.
    pub const ALL: [Self; 3] = [Self::Ordering, Self::Inventory, Self::Payment];

    /// Events without a handler in any context.
    pub const UNHANDLED_EVENTS: [&'static str; 2] = [StockReleased::NAME, PaymentRefunded::NAME];

    /// The name of the context.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Ordering => "ordering",
            Self::Inventory => "inventory",
            Self::Payment => "payment",
        }
    }

    /// Whether the consumer belongs to this context: its name begins with the context's name.
    pub fn has_consumer(self, consumer: &str) -> bool {
        consumer
            .strip_prefix(self.name())
            .is_some_and(|rest| rest.starts_with('.'))
    }

    /// The SQL that creates the context's table on PostgreSQL.
    pub const fn postgres_tables(self) -> &'static str {
        match self {
            Self::Ordering => include_str!("../sql/postgres/ordering.sql"),
            Self::Inventory => include_str!("../sql/postgres/inventory.sql"),
            Self::Payment => include_str!("../sql/postgres/payment.sql"),
        }
    }

    /// The SQL that creates the context's table on MySQL and MariaDB.
    #[cfg(feature = "mysql")]
    pub const fn mysql_tables(self) -> &'static str {
        match self {
            Self::Ordering => include_str!("../sql/mysql/ordering.sql"),
            Self::Inventory => include_str!("../sql/mysql/inventory.sql"),
            Self::Payment => include_str!("../sql/mysql/payment.sql"),
        }
    }

    /// The SQL that creates the context's table on SQLite.
    pub const fn sqlite_tables(self) -> &'static str {
        match self {
            Self::Ordering => include_str!("../sql/sqlite/ordering.sql"),
            Self::Inventory => include_str!("../sql/sqlite/inventory.sql"),
            Self::Payment => include_str!("../sql/sqlite/payment.sql"),
        }
    }
}
