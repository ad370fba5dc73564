//! Keys for tests. They are derived from the subject's id, so they protect nothing.

use std::collections::HashSet;
use std::fmt::Display;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use async_trait::async_trait;
use outbox_runtime::dead_letters::Note;
use sha2::{Digest, Sha256};

use crate::key::NonceSource;
use crate::scope::Selection;
use crate::service::{DataKey, KeyId, KeyService, KeyState, Subject};
use crate::{Erasure, PersonalDataError, SubjectKey, SubjectKeys};

/// Creates [`TestKeys`]. It compiles only in tests, where `cfg(test)` is set.
///
/// ```compile_fail
/// // This is not compiled with `cfg(test)`.
/// let keys = outbox_personal_data::test_keys!();
/// ```
#[macro_export]
macro_rules! test_keys {
    () => {{
        #[cfg(not(test))]
        ::core::compile_error!(
            "test keys protect nothing, so `test_keys!` compiles only in tests; use `SubjectKeys::new` with a `KeyStore`"
        );
        $crate::TestKeys::__insecure_new()
    }};
}

/// Keys in memory, for tests. [`test_keys!`](crate::test_keys) creates them.
///
/// The same subject and value always give the same ciphertext, also in another process. So tests can compare events.
/// A real key store does not know these keys, and fails to decrypt their values.
#[derive(Debug, Clone)]
pub struct TestKeys(Parts);

#[derive(Debug, Clone)]
struct Parts {
    keys: SubjectKeys,
    service: DerivedKeys,
}

impl TestKeys {
    /// Not public API. Use `test_keys!`.
    #[doc(hidden)]
    pub fn __insecure_new() -> Self {
        let service = DerivedKeys::default();
        let mut keys = SubjectKeys::new(service.clone());
        keys.nonces = REPEATABLE_NONCES;
        keys.has_every_key = true;
        Self(Parts { keys, service })
    }

    /// The test keys of one tenant, like [`SubjectKeys::for_tenant`].
    #[must_use]
    pub fn for_tenant(&self, tenant: &str) -> Self {
        let (keys, service) = (self.0.keys.for_tenant(tenant), self.0.service.clone());
        Self(Parts { keys, service })
    }

    /// The keys for `App::state`, and for decrypting and erasing.
    pub fn subject_keys(&self) -> SubjectKeys {
        self.0.keys.clone()
    }

    /// The key of a subject, without `async` and even after its erasure. Use it to write inputs and expected events.
    ///
    /// # Errors
    /// [`PersonalDataError::InvalidSubject`] if the id is invalid.
    pub fn of(&self, subject: impl Display) -> Result<SubjectKey, PersonalDataError> {
        let mut subject = Subject::new(subject)?;
        if let Selection::Tenant(Some(tenant)) = &self.0.keys.scope.selection {
            subject = subject.with_tenant(tenant)?;
        }
        self.0.service.used().insert(subject.clone());
        Ok(SubjectKey {
            key: key_with(id_of(&subject)),
            subject,
            nonces: REPEATABLE_NONCES,
        })
    }
}

const REPEATABLE_NONCES: NonceSource = |key, plaintext| Ok(derive(key.expose(), plaintext));

fn id_of(subject: &Subject) -> KeyId {
    KeyId::new(derive(b"test key id", subject.as_str().as_bytes()))
}

fn key_with(id: KeyId) -> DataKey {
    DataKey::new(id, &derive(b"test key", id.to_string().as_bytes()))
}

fn derive<const N: usize>(purpose: &[u8], input: &[u8]) -> [u8; N] {
    let hash = Sha256::new().chain_update(purpose).chain_update(input);
    let mut hash = hash.finalize().into_iter();
    std::array::from_fn(|_| hash.next().unwrap_or_default())
}

/// Has a key for every id, so that it also decrypts the values in a test's files.
#[derive(Debug, Clone, Default)]
struct DerivedKeys {
    erased: Arc<Mutex<HashSet<KeyId>>>,
    /// The subjects that would have a row in a key store.
    used: Arc<Mutex<HashSet<Subject>>>,
}

impl DerivedKeys {
    fn used(&self) -> MutexGuard<'_, HashSet<Subject>> {
        self.used.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn erased(&self) -> MutexGuard<'_, HashSet<KeyId>> {
        self.erased.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[async_trait]
impl KeyService for DerivedKeys {
    async fn find_by_id(&self, id: KeyId) -> Result<KeyState, PersonalDataError> {
        Ok(match self.erased().contains(&id) {
            true => KeyState::Erased,
            false => KeyState::Active(key_with(id)),
        })
    }

    async fn find_by_subject(&self, subject: &Subject) -> Result<KeyState, PersonalDataError> {
        if !self.used().contains(subject) {
            return Ok(KeyState::Missing);
        }
        self.find_by_id(id_of(subject)).await
    }

    async fn is_used_by_tenant(&self, subject: &Subject) -> Result<bool, PersonalDataError> {
        let has_id = |used: &Subject| used.has_tenant() && used.id() == subject.id();
        Ok(self.used().iter().any(has_id))
    }

    async fn create(&self, subject: &Subject) -> Result<KeyState, PersonalDataError> {
        self.used().insert(subject.clone());
        self.find_by_subject(subject).await
    }

    async fn erase(&self, subject: &Subject, _: &Note) -> Result<Erasure, PersonalDataError> {
        self.used().insert(subject.clone());
        Ok(match self.erased().insert(id_of(subject)) {
            true => Erasure::KeyDestroyed,
            false => Erasure::AlreadyErased,
        })
    }
}
