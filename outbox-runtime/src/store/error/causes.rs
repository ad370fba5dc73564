//! Creates errors of the database, and answers questions about their causes.

use sqlx::error::DatabaseError;

use super::{Cause, Error, OnceError, classify};
use crate::error::error_text::duplicate_key;
use crate::store::driver::render::OBJECTS;

/// The start of the operation that has violated a declared key. Programs match the fields of [`Error::Database`], so it
/// can't get another one.
const WRITING_KEY: &str = "writing the unique key `";

/// The key and the aggregate's type in such an operation.
fn split_key(operation: &str) -> Option<(&str, &str)> {
    operation.strip_prefix(WRITING_KEY)?.split_once("` of ")
}

pub(super) fn describe_operation(operation: &str, source: &sqlx::Error) -> String {
    match split_key(operation) {
        Some((key, aggregate_type)) => format!(
            "the unique key `{key}` is taken by another {aggregate_type}; choose another value, or load that one with \
             `find_by`"
        ),
        None if lacks_outbox_table(source) => format!(
            "the outbox tables are missing or outdated (found while {operation}); run `Outbox::migrate` or `outbox \
             migrate`, or check the schema and the prefix"
        ),
        None if classify(source).cause == Cause::HiddenRows => format!(
            "work without a tenant has used a table with row-level security while {operation}; call `raise_for_tenant` for \
             each tenant, or `allow_hidden_rows` if it needs only shared rows"
        ),
        None => format!("the database failed while {operation}"),
    }
}

/// A process without an app has no startup check, so any statement can be the first to find that. The tables of the user
/// have another remedy, and no database reports the name apart from its message.
fn lacks_outbox_table(error: &sqlx::Error) -> bool {
    let is_ours =
        |error: &dyn DatabaseError| OBJECTS.iter().any(|name| error.message().contains(name));
    classify(error).cause == Cause::MissingTable && error.as_database_error().is_some_and(is_ours)
}

impl Error {
    pub(crate) fn check_range(
        parameter: &'static str,
        value: impl Into<u64>,
        max: impl Into<u64>,
    ) -> Result<(), Self> {
        let (value, max) = (value.into(), max.into());
        let error = Self::OutOfRange {
            parameter,
            value,
            max,
        };
        (1..=max).contains(&value).then_some(()).ok_or(error)
    }

    pub(in crate::store) fn writing_key(aggregate_type: &str, fields: &str) -> String {
        format!("{WRITING_KEY}{fields}` of {aggregate_type}")
    }

    /// The key whose values another aggregate has, as `unique(..)` lists it: `email`, or `id.tenant, email`.
    ///
    /// ```
    /// fn message(error: &outbox_runtime::Error) -> &str {
    ///     match error.taken_key() {
    ///         Some("email") => "This address is already registered.",
    ///         _ => "Please try again.",
    ///     }
    /// }
    /// ```
    pub fn taken_key(&self) -> Option<&'static str> {
        match self {
            Self::Database { operation, .. } => Some(split_key(operation)?.0),
            _ => None,
        }
    }

    pub(crate) fn database(operation: &'static str) -> impl Fn(sqlx::Error) -> Self + Copy {
        move |source| Self::Database { operation, source }
    }

    /// The error of a commit, or of a statement that commits on its own.
    pub(crate) fn committing(source: sqlx::Error) -> Self {
        if classify(&source).cause == Cause::ConnectionLost {
            return Self::CommitOutcomeUnknown { source };
        }
        Self::Database {
            operation: "committing",
            source,
        }
    }

    /// Whether another unit of work changed or added the aggregate first. A retry can succeed.
    pub fn is_version_conflict(&self) -> bool {
        matches!(
            self,
            Self::VersionConflict { .. } | Self::KeyConflict { .. }
        )
    }

    /// The constraint that a write has violated, such as a unique index.
    ///
    /// On PostgreSQL and MySQL this is its name. SQLite reports the columns of a unique index, such as `buyers.email`, and
    /// nothing about a foreign key.
    pub fn constraint(&self) -> Option<&str> {
        violated_constraint(self.of_client()?.as_database_error()?)
    }

    fn of_client(&self) -> Option<&sqlx::Error> {
        match self {
            Self::Database { source, .. } => Some(source),
            _ => None,
        }
    }

    pub(crate) fn has_cause(&self, cause: Cause) -> bool {
        self.of_client()
            .is_some_and(|error| classify(error).cause == cause)
    }

    /// Whether a statement took too long, or waited too long for a lock.
    pub(crate) fn is_timeout(&self) -> bool {
        matches!(self.of_client(), Some(sqlx::Error::Io(error)) if error.kind() == std::io::ErrorKind::TimedOut)
            || self.has_cause(Cause::LockTimeout)
    }

    pub(crate) fn is_read_only(&self) -> bool {
        matches!(self, Self::ReadOnly) || self.has_cause(Cause::ReadOnly)
    }

    /// Whether the database's role lacks a privilege.
    pub(crate) fn lacks_privilege(&self) -> bool {
        self.has_cause(Cause::NoPrivilege)
    }

    /// Whether a statement has found that the outbox does not match its [`Anchor`](crate::store::Anchor).
    pub(crate) fn is_log_changed(&self) -> bool {
        self.has_cause(Cause::LogChanged)
    }

    /// Whether a retry of the unit of work can succeed.
    pub fn is_transient(&self) -> bool {
        match self {
            Self::VersionConflict { .. }
            | Self::KeyConflict { .. }
            | Self::Busy { .. }
            | Self::Once(OnceError::InProgress { .. })
            | Self::DeferredTransaction { .. }
            | Self::ReadOnly => true,
            Self::Database { source, .. } => classify(source).is_transient,
            _ => false,
        }
    }
}

/// A database without the names of constraints has them in the text of the error.
pub(in crate::store) fn violated_constraint(error: &dyn DatabaseError) -> Option<&str> {
    let in_text = || constraint_in(error.message());
    match error.kind() {
        sqlx::error::ErrorKind::Other => error.constraint(),
        _ => error.constraint().or_else(in_text),
    }
}

fn constraint_in(message: &str) -> Option<&str> {
    if message.starts_with("Duplicate entry ") {
        // MySQL has the table before it, and MariaDB doesn't.
        return duplicate_key(message)?.rsplit('.').next();
    }
    let between = |start, end| Some(message.split_once(start)?.1.split_once(end)?.0);
    let columns = message
        .split_once(" constraint failed: ")
        .map(|(_, columns)| columns);
    columns
        .or_else(|| between("CONSTRAINT `", '`'))
        .or_else(|| between("Check constraint '", '\''))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_constraint_is_found_in_the_text_of_each_database() {
        for message in [
            "CHECK constraint failed: rule",
            "Duplicate entry 'a constraint failed: b' for key 'c' for key 'buyers.rule'",
            "Duplicate entry 'a.b' for key 'rule'",
            "Check constraint 'rule' is violated.",
            "CONSTRAINT `rule` failed for `shop`.`buyers`",
        ] {
            assert_eq!(constraint_in(message), Some("rule"), "{message}");
        }
    }
}
