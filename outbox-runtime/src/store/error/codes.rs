//! Classifies the errors of sqlx. Each dialect classifies those of its database.

use sqlx::error::DatabaseError;

use super::noticed::Noticed;
use crate::store::CLASSIFIERS;

const SQLSTATE_LENGTH: usize = 5;

/// What an error of a database means for the runtime.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ErrorClass {
    pub(crate) cause: Cause,
    /// Whether a retry can succeed.
    pub(crate) is_transient: bool,
}

/// The causes that the runtime treats in their own way.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(
    not(all(feature = "sqlx-postgres", feature = "sqlx-sqlite")),
    allow(dead_code, reason = "a database has only some")
)]
pub(crate) enum Cause {
    /// The last statement may have succeeded.
    ConnectionLost,
    /// The database has rolled the transaction back because of a serialization failure or a deadlock.
    SerializationFailure,
    /// A statement has waited too long for a lock.
    LockTimeout,
    /// Another connection holds the write lock of the whole database.
    WriteLock,
    /// The server is a standby, or the transaction is read-only.
    ReadOnly,
    /// The outbox does not match an [`Anchor`](crate::store::Anchor).
    LogChanged,
    /// A commit was refused, because a statement had ended its transaction, and may have committed a part of it.
    TransactionOver,
    DiskFull,
    /// The server, the database or the role allows no further connection.
    ConnectionLimit,
    /// The role lacks a privilege.
    NoPrivilege,
    /// Row-level security would hide rows from a transaction that has turned it off.
    HiddenRows,
    /// A statement names a table or a column that does not exist.
    MissingTable,
    Other,
}

/// Classifies a code of the SQL standard.
pub(in crate::store) fn of_sqlstate(code: &str) -> ErrorClass {
    let class = code.get(..2).unwrap_or_default();
    let cause = match (class, code) {
        ("08", _) => Cause::ConnectionLost,
        (_, "40001" | "40P01") => Cause::SerializationFailure,
        (_, "25006") => Cause::ReadOnly,
        _ => Cause::Other,
    };
    // Connection, transaction state (a new transaction can succeed), rollback, resources, object state, and operator
    // intervention.
    let is_transient = ["08", "25", "40", "53", "55", "57"].contains(&class);
    ErrorClass {
        cause,
        is_transient,
    }
}

/// [`Dialect::classify_error`](crate::store::Dialect::classify_error) of one database.
pub(in crate::store) type Classifier = fn(&(dyn DatabaseError + 'static)) -> Option<ErrorClass>;

pub(crate) fn classify(error: &sqlx::Error) -> ErrorClass {
    let (cause, is_transient) = match error {
        sqlx::Error::Database(error) => {
            if let Some(noticed) = error.try_downcast_ref::<Noticed>() {
                return noticed.class;
            }
            // A handler can also return the error of a driver that it uses itself.
            let of_other_driver = || {
                Some(of_sqlstate(
                    &error.code().filter(|code| code.len() == SQLSTATE_LENGTH)?,
                ))
            };
            let of_dialect = CLASSIFIERS.iter().find_map(|classify| classify(&**error));
            match of_dialect.or_else(of_other_driver) {
                Some(class) => return class,
                None => (Cause::Other, false),
            }
        }
        sqlx::Error::Io(_)
        | sqlx::Error::Tls(_)
        | sqlx::Error::Protocol(_)
        | sqlx::Error::WorkerCrashed => (Cause::ConnectionLost, true),
        sqlx::Error::PoolTimedOut | sqlx::Error::PoolClosed => (Cause::Other, true),
        _ => (Cause::Other, false),
    };
    ErrorClass {
        cause,
        is_transient,
    }
}

/// The result of a read that a role may do without. It is empty if the role lacks the privilege.
pub(crate) fn unless_denied<T: Default>(read: Result<T, sqlx::Error>) -> Result<T, sqlx::Error> {
    match read {
        Err(error) if classify(&error).cause == Cause::NoPrivilege => Ok(T::default()),
        read => read,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_standard_code_is_classified_by_its_first_two_characters() {
        for (code, cause, is_transient) in [
            ("08006", Cause::ConnectionLost, true),
            ("40P01", Cause::SerializationFailure, true),
            ("25006", Cause::ReadOnly, true),
            ("53300", Cause::Other, true),
            ("23505", Cause::Other, false),
            ("", Cause::Other, false),
        ] {
            assert_eq!(
                of_sqlstate(code),
                ErrorClass {
                    cause,
                    is_transient
                },
                "{code}"
            );
        }
    }
}
