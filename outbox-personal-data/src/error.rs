//! The error of this crate, and what it means for a handler.

use std::error::Error as StdError;
use std::time::Duration;

use outbox_runtime::{Classify, FailureKind, HandlerError};

use crate::format::{KeyId, MAX_VALUE_BYTES};
use crate::subject::Subject;

type BoxError = Box<dyn StdError + Send + Sync>;

/// An operation on personal data or its keys has failed. The error contains no value, no key and no URL.
///
/// It implements [`Classify`], and converts to a [`HandlerError`] of the same kind. Errors of the key store and of the
/// configuration are transient, so messages are retried until the cause is fixed.
///
/// It does not convert to `CallError`, because only the caller knows whether the request was sent. Use
/// `CallError::not_sent` before the request, and `CallError::unknown` after it.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum PersonalDataError {
    /// The subject is erased, and never gets another key. Permanent.
    #[error("the subject `{subject}` is erased; use a new id if the person returns")]
    #[non_exhaustive]
    Erased {
        /// The subject.
        subject: Subject,
    },
    /// The subject of a strict erasure has no key, so nothing was erased. Permanent.
    #[error(
        "the key store has no key of `{subject}`, so nothing was erased; check the id and the key store's URL"
    )]
    #[non_exhaustive]
    NothingErased {
        /// The subject.
        subject: Subject,
    },
    /// The id of a subject is invalid. Permanent.
    #[error("the id of a subject {problem}; use an opaque id, such as `customer-17`")]
    #[non_exhaustive]
    InvalidSubject {
        /// The broken rule.
        problem: &'static str,
    },
    /// A legacy value belongs to another subject than the key. Permanent.
    #[error(
        "the legacy value belongs to another subject than `{subject}`; use the key of its subject"
    )]
    #[non_exhaustive]
    OtherSubject {
        /// The subject of the key.
        subject: Subject,
    },
    /// A value can't be written as JSON, or can't be read back. Permanent.
    #[error(
        "a value of type `{type_name}` can't be written as JSON and read back; check for NaN, and for map keys that are not strings"
    )]
    #[non_exhaustive]
    Encode {
        /// The type of the value.
        type_name: &'static str,
    },
    /// A value is too large. Permanent.
    #[error("a personal value must have at most {MAX_VALUE_BYTES} bytes as JSON, got {bytes}")]
    #[non_exhaustive]
    TooLarge {
        /// The size of the value as JSON.
        bytes: usize,
    },
    /// The decrypted JSON does not match the type. Permanent.
    #[error("the decrypted value is not a valid `{type_name}`; use the type that was encrypted")]
    #[non_exhaustive]
    Decode {
        /// The expected type.
        type_name: &'static str,
    },
    /// The value does not match its authentication tag. Permanent.
    #[error("a value of the key {key_id} was changed after its encryption; republish the original")]
    #[non_exhaustive]
    DamagedValue {
        /// The key that the value names.
        key_id: KeyId,
    },
    /// The key store has no such key. This is not an erasure. Transient.
    #[error(
        "the key store has no key {key_id}; check that its URL is the right one, and that it is not a lagging replica or an old backup"
    )]
    #[non_exhaustive]
    MissingKey {
        /// The key that the value names.
        key_id: KeyId,
    },
    /// The row of a key does not match its authentication tag. Transient.
    #[error(
        "the stored key {key_id:?} is damaged; restore its row of `personal_key` from a backup"
    )]
    #[non_exhaustive]
    DamagedKey {
        /// The column `key_id`.
        key_id: String,
    },
    /// The key store uses a master key that this program lacks. Transient.
    #[error(
        "the key store uses the master key {master_id:?}, but this program has only {known:?}; add it to the master keys"
    )]
    #[non_exhaustive]
    UnknownMasterKey {
        /// The id of the missing master key.
        master_id: String,
        /// The ids of this program's master keys.
        known: Vec<String>,
    },
    /// The database has no key store. Transient.
    #[error("the database has no key store; check the URL, or create it with `KeyStore::migrate`")]
    NotMigrated,
    /// A later release has changed the key store in a way that this one can't use. Transient.
    #[error(
        "the key store requires a program that knows its migration {required}; update `outbox-personal-data`"
    )]
    #[non_exhaustive]
    MigrationTooNew {
        /// The oldest migration that a program must know.
        required: i64,
    },
    /// The URL or the file of the key store can't be used, or an option is invalid. Transient.
    #[error("{problem}")]
    #[non_exhaustive]
    Configuration {
        /// What is wrong, and what to do.
        problem: String,
    },
    /// The role or the connection may not do this. Transient.
    #[error(
        "{action} is not permitted in the key store; use a role with this right, on the primary"
    )]
    #[non_exhaustive]
    NotPermitted {
        /// What failed, such as "creating a key".
        action: &'static str,
        /// The error of the database.
        source: BoxError,
    },
    /// The key store has not answered in time. A change may have been committed. Transient.
    #[error("{action} timed out after {timeout:?}; check that the key store is reachable")]
    #[non_exhaustive]
    Timeout {
        /// What failed.
        action: &'static str,
        /// The timeout.
        timeout: Duration,
    },
    /// The key store has failed. A change may have been committed. Transient.
    #[error("{action} failed in the key store")]
    #[non_exhaustive]
    Store {
        /// What failed.
        action: &'static str,
        /// The error of the database or of the key service.
        source: BoxError,
    },
    /// The operating system has no random numbers. Transient.
    #[error("can't get random numbers from the operating system")]
    Random(#[source] BoxError),
    /// The call names no tenant, but the subject needs one. Transient, so that an updated instance can retry it.
    #[error(
        "the subject `{subject}` needs a tenant; pass one to `SubjectKeys::for_tenant`, or use \
         `SubjectKeys::unique_across_tenants` with an id that no tenant has"
    )]
    #[non_exhaustive]
    MissingTenant {
        /// The subject.
        subject: Subject,
    },
    /// The id also has a key without a tenant, which several tenants may have used. Nothing was erased. Permanent.
    #[error(
        "`{subject}` was not erased, because its id has an old key that other tenants may share; encrypt their values \
         again, then name the key's only tenant with `SubjectKeys::existing_tenants`"
    )]
    #[non_exhaustive]
    SharedKey {
        /// The subject, with its tenant.
        subject: Subject,
    },
}

impl PersonalDataError {
    /// Creates the error of a [`KeyService`](crate::service::KeyService). `action` is what failed, such as "reading a
    /// key".
    pub fn store(action: &'static str, source: impl Into<BoxError>) -> Self {
        let source = source.into();
        Self::Store { action, source }
    }

    pub(crate) fn configuration(problem: impl Into<String>) -> Self {
        let problem = problem.into();
        Self::Configuration { problem }
    }
}

impl Classify for PersonalDataError {
    fn failure_kind(&self) -> FailureKind {
        match self {
            Self::Erased { .. }
            | Self::NothingErased { .. }
            | Self::SharedKey { .. }
            | Self::InvalidSubject { .. }
            | Self::OtherSubject { .. }
            | Self::Encode { .. }
            | Self::TooLarge { .. }
            | Self::Decode { .. }
            | Self::DamagedValue { .. } => FailureKind::Permanent,
            Self::MissingKey { .. }
            | Self::MissingTenant { .. }
            | Self::DamagedKey { .. }
            | Self::UnknownMasterKey { .. }
            | Self::NotMigrated
            | Self::MigrationTooNew { .. }
            | Self::Configuration { .. }
            | Self::NotPermitted { .. }
            | Self::Timeout { .. }
            | Self::Store { .. }
            | Self::Random(_) => FailureKind::Transient,
        }
    }
}

impl From<PersonalDataError> for HandlerError {
    fn from(error: PersonalDataError) -> Self {
        match error.failure_kind() {
            FailureKind::Permanent => Self::permanent(error),
            _ => Self::transient(error),
        }
    }
}
