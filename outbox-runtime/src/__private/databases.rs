//! The databases for generated code, which can't see the features of this crate.
//!
//! Each has a type, and a macro that replaces a handler's entry with `()` if the database's feature is disabled.

/// The entries of a handler that is generic over its database: each kind of entry for SQLite and PostgreSQL, and the
/// `other` ones: those for MySQL, and the check of its messages.
#[doc(hidden)]
#[macro_export]
macro_rules! __handler_entries {
    ($($entry:ident = $call:ident),+ $(; $other:expr)*) => {
        &[
            $(
                $crate::__with_sqlite!(&$crate::__private::$entry::<$crate::__private::MaybeSqlite> {
                    call: $call::<$crate::__private::MaybeSqlite>,
                }),
                $crate::__with_postgres!(&$crate::__private::$entry::<$crate::__private::MaybePostgres> {
                    call: $call::<$crate::__private::MaybePostgres>,
                }),
            )+
            $($other,)*
        ]
    };
}

#[cfg(feature = "sqlx-sqlite")]
pub use sqlx::Sqlite as MaybeSqlite;

/// The placeholder without the feature `sqlx-sqlite`.
#[cfg(not(feature = "sqlx-sqlite"))]
pub struct MaybeSqlite;

#[cfg(feature = "sqlx-sqlite")]
#[doc(hidden)]
#[macro_export]
macro_rules! __with_sqlite {
    ($entry:expr) => {
        $entry
    };
}

#[cfg(not(feature = "sqlx-sqlite"))]
#[doc(hidden)]
#[macro_export]
macro_rules! __with_sqlite {
    ($entry:expr) => {
        &()
    };
}

#[cfg(feature = "sqlx-postgres")]
pub use sqlx::Postgres as MaybePostgres;

/// The placeholder without the feature `sqlx-postgres`.
#[cfg(not(feature = "sqlx-postgres"))]
pub struct MaybePostgres;

#[cfg(feature = "sqlx-postgres")]
#[doc(hidden)]
#[macro_export]
macro_rules! __with_postgres {
    ($entry:expr) => {
        $entry
    };
}

#[cfg(not(feature = "sqlx-postgres"))]
#[doc(hidden)]
#[macro_export]
macro_rules! __with_postgres {
    ($entry:expr) => {
        &()
    };
}

#[cfg(feature = "sqlx-mysql")]
pub use sqlx::MySql as MaybeMySql;

/// The placeholder without the feature `sqlx-mysql`.
#[cfg(not(feature = "sqlx-mysql"))]
pub struct MaybeMySql;

#[cfg(feature = "sqlx-mysql")]
#[doc(hidden)]
#[macro_export]
macro_rules! __with_mysql {
    ($entry:expr) => {
        $entry
    };
}

#[cfg(not(feature = "sqlx-mysql"))]
#[doc(hidden)]
#[macro_export]
macro_rules! __with_mysql {
    ($entry:expr) => {
        &()
    };
}
