//! Where the keys come from. Implement [`KeyService`] to keep them in a service of your own.

use std::fmt;
use std::sync::Arc;

use async_trait::async_trait;
use outbox_runtime::dead_letters::Note;

use crate::PersonalDataError;
use crate::cipher::{self, Secret};
pub use crate::format::KeyId;
pub use crate::subject::Subject;

/// Stores one key for each subject. `KeyStore` implements it for each supported database.
///
/// Each method must have a timeout and be cancel-safe. Report failures with [`PersonalDataError::store`].
#[async_trait]
pub trait KeyService: Send + Sync + 'static {
    /// Finds the key with this id.
    async fn find_by_id(&self, id: KeyId) -> Result<KeyState, PersonalDataError>;

    /// Finds the key of a subject.
    async fn find_by_subject(&self, subject: &Subject) -> Result<KeyState, PersonalDataError>;

    /// Whether a stored subject, erased or not, begins with this subject and `@`. Default: `false`.
    ///
    /// Implement it if you have tenants. Otherwise, an erasure that forgets
    /// [`for_tenant`](crate::SubjectKeys::for_tenant) can succeed while the values stay readable.
    async fn is_used_by_tenant(&self, _subject: &Subject) -> Result<bool, PersonalDataError> {
        Ok(false)
    }

    /// Stores a key for the subject, unless it has one or is erased. Returns what is stored afterwards.
    ///
    /// The key must be durable before this returns, and concurrent calls must return the same key.
    async fn create(&self, subject: &Subject) -> Result<KeyState, PersonalDataError>;

    /// Destroys the key of a subject, and remembers its id and the subject as erased, forever. A subject without a key
    /// is remembered too.
    async fn erase(&self, subject: &Subject, note: &Note) -> Result<Erasure, PersonalDataError>;
}

/// What a [`KeyService`] has for a key id or a subject.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub enum KeyState {
    /// The key.
    Active(DataKey),
    /// An erasure is recorded. Never return this for a key that is only unknown.
    Erased,
    /// Neither a key nor an erasure.
    Missing,
}

/// The result of [`SubjectKeys::erase`](crate::SubjectKeys::erase). In each case, the subject is erased.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Erasure {
    /// The key was destroyed.
    KeyDestroyed,
    /// The subject had no key, and will never get one. If you expected a key, check the id and the key store's URL.
    NoKey,
    /// The subject was erased before. The first note is kept.
    AlreadyErased,
}

/// The key that encrypts the values of a subject, with its id. `Debug` shows only the id.
#[derive(Clone)]
pub struct DataKey {
    pub(crate) id: KeyId,
    pub(crate) secret: Arc<Secret>,
}

impl DataKey {
    /// Creates a key from its stored parts.
    pub fn new(id: KeyId, bytes: &[u8; 32]) -> Self {
        let secret = Arc::new(Secret::new(bytes));
        Self { id, secret }
    }

    /// Creates a random key with a random id.
    ///
    /// # Errors
    /// [`PersonalDataError::Random`] if the operating system has no random numbers.
    pub fn generate() -> Result<Self, PersonalDataError> {
        let (id, bytes) = (cipher::random()?, cipher::random()?);
        Ok(Self::new(KeyId::new(*id), &bytes))
    }

    /// The id.
    pub const fn id(&self) -> KeyId {
        self.id
    }

    /// The secret bytes, for storing them.
    pub fn expose(&self) -> &[u8; 32] {
        self.secret.bytes()
    }
}

impl fmt::Debug for DataKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("DataKey")
            .field("id", &self.id)
            .finish_non_exhaustive()
    }
}
