use std::fmt;
use std::time::Duration;

use serde::Serialize;
use sha2::{Digest, Sha256};
use uuid::Uuid;

use crate::domain::{MessageContext, Tenants};
use crate::store::{Error, OnceError, RequestRow};

const MAX_OPERATION_BYTES: usize = 255;
const MAX_CALLER_BYTES: usize = 1_024;
const DEFAULT_WAIT: Duration = Duration::from_secs(10);
const MAX_WAIT: Duration = Duration::from_secs(3_600);

/// The key that a client sends with a request, and with each repetition of it.
///
/// With the feature `axum`, it is an extractor for the header `Idempotency-Key`. `Debug` does not print it.
///
/// ```
/// use outbox_runtime::IdempotencyKey;
///
/// assert!(IdempotencyKey::new("8e03978e-40d5-43e8-bc93-6894a57f9324").is_ok());
/// assert!(IdempotencyKey::new("").is_err());
/// ```
#[derive(Clone, PartialEq, Eq)]
pub struct IdempotencyKey(String);

impl IdempotencyKey {
    pub(crate) const MAX_BYTES: usize = 255;

    /// Creates a key of 1 to 255 bytes.
    ///
    /// # Errors
    /// [`OnceError::InvalidLength`] if it is empty or too long.
    pub fn new(key: impl Into<String>) -> Result<Self, Error> {
        let key = key.into();
        check_length("idempotency key", &key, Self::MAX_BYTES)?;
        Ok(Self(key))
    }
}

impl fmt::Debug for IdempotencyKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("IdempotencyKey").finish_non_exhaustive()
    }
}

/// Identifies a request for [`begin_once`](crate::Outbox::begin_once), which has an example.
///
/// It contains only hashes of the caller, the key and the body.
#[derive(Clone)]
pub struct OnceRequest {
    /// `None` without a key.
    row: Option<RequestRow>,
    is_unique_across_tenants: bool,
    pub(super) max_wait: Duration,
}

impl OnceRequest {
    /// Creates a request. Two requests are the same if they have the same operation, caller and key.
    ///
    /// - `operation` is a name of 1 to 255 bytes that never changes, such as `orders.place`.
    /// - `caller` is the authenticated user or client, in 1 to 1,024 bytes. It keeps callers from receiving each
    ///   other's answers.
    /// - `key` is a `&IdempotencyKey` or an `Option` of it. With `None`, each request is executed, and no answer is
    ///   stored.
    /// - `body` is all input of the operation, including ids from the path. It is compared as JSON, in which the order
    ///   of fields and map entries has no effect. That of lists has, so don't use a `HashSet`.
    ///
    /// # Errors
    /// [`OnceError::InvalidLength`] for the operation or the caller, [`OnceError::Encode`] for the body.
    pub fn new<'k>(
        operation: &'static str,
        caller: impl fmt::Display,
        key: impl Into<Option<&'k IdempotencyKey>>,
        body: &(impl Serialize + ?Sized),
    ) -> Result<Self, Error> {
        let caller = caller.to_string();
        check_length("operation", operation, MAX_OPERATION_BYTES)?;
        check_length("caller", &caller, MAX_CALLER_BYTES)?;
        let row = match key.into() {
            Some(IdempotencyKey(key)) => {
                // The error of a `Serialize` can contain values.
                let part = "body";
                let mut body = serde_json::to_value(body)
                    .map_err(|_| OnceError::Encode { operation, part })?;
                body.sort_all_objects();
                Some(RequestRow {
                    id: hash(&[operation, &caller, key]),
                    // With the key in it, a reader of the table can't guess a short body.
                    fingerprint: hash(&[operation, &caller, key, &body.to_string()]),
                    operation,
                })
            }
            None => None,
        };
        Ok(Self {
            row,
            is_unique_across_tenants: false,
            max_wait: DEFAULT_WAIT,
        })
    }

    /// Sets how long the request waits for a running one with the same key. On SQLite, it waits for all other writers.
    /// The error can come up to two seconds later. Default: 10 s. Maximum: 1 hour.
    #[must_use]
    pub fn max_wait(mut self, wait: Duration) -> Self {
        self.max_wait = wait.min(MAX_WAIT);
        self
    }

    /// Declares that no two [tenants](crate::Tenants) have the same caller, so that the key needs no tenant.
    #[must_use]
    pub const fn unique_across_tenants(mut self) -> Self {
        self.is_unique_across_tenants = true;
        self
    }

    /// The row for the tenant of a context.
    pub(super) fn row_for(
        &self,
        tenants: Option<&Tenants>,
        context: &MessageContext,
    ) -> Option<RequestRow> {
        let mut row = self.row?;
        if let Some(tenants) = tenants.filter(|_| !self.is_unique_across_tenants) {
            let scope = tenants.scope(tenants.named_in(&context.headers));
            if !scope.is_empty() {
                row.id = hash(&[scope.as_str(), &row.id.to_string()]);
            }
        }
        Some(row)
    }
}

impl fmt::Debug for OnceRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("OnceRequest")
            .field("operation", &self.row.map(|row| row.operation))
            .field("max_wait", &self.max_wait)
            .finish_non_exhaustive()
    }
}

fn check_length(field: &'static str, value: &str, limit: usize) -> Result<(), OnceError> {
    match value.len() {
        bytes if (1..=limit).contains(&bytes) => Ok(()),
        bytes => Err(OnceError::InvalidLength {
            field,
            bytes,
            limit,
        }),
    }
}

/// The first 128 bits of the SHA-256 of the parts, each after its length. Stored rows depend on it.
fn hash(parts: &[&str]) -> Uuid {
    let mut hasher = Sha256::new();
    for part in parts {
        hasher.update((part.len() as u64).to_be_bytes());
        hasher.update(part.as_bytes());
    }
    let mut bytes = [0; 16];
    for (byte, hashed) in bytes.iter_mut().zip(hasher.finalize()) {
        *byte = hashed;
    }
    Uuid::from_bytes(bytes)
}
