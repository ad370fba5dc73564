//! What a service calls: get a key, decrypt, erase.

use std::any::type_name;
use std::fmt::{self, Display};
use std::sync::Arc;
use std::time::Duration;

use outbox_runtime::dead_letters::Note;
use serde::de::DeserializeOwned;

use crate::cache::{Cache, Lookup};
use crate::format::Ciphertext;
use crate::key::{NonceSource, RANDOM_NONCES};
use crate::personal::Content;
use crate::scope::{OldSubject, Scope, Selection};
use crate::service::{KeyService, KeyState, Subject};
use crate::{Decrypted, Erasure, Personal, PersonalDataError, SubjectKey};

const DEFAULT_CAPACITY: usize = 10_000;
/// The time after which an erasure is complete in all processes, whatever their options.
const MAX_LIFETIME: Duration = Duration::from_secs(60);

/// The keys of all subjects, with a cache. Pass it to `App::state`; clones share the cache.
///
/// A subject is the opaque id of a person, such as `customer-17`. It has 1 to 200 bytes, and no `@`, whitespace or
/// control characters.
///
/// A service with tenants calls [`for_tenant`](Self::for_tenant) or [`unique_across_tenants`](Self::unique_across_tenants).
/// Otherwise, each use of a subject fails with [`MissingTenant`](PersonalDataError::MissingTenant).
#[derive(Clone)]
pub struct SubjectKeys {
    service: Arc<dyn KeyService>,
    cache: Arc<Cache>,
    pub(crate) nonces: NonceSource,
    pub(crate) scope: Scope,
    /// Test keys decrypt the values of subjects that they have not seen, so they can erase these too.
    pub(crate) has_every_key: bool,
}

/// What the key service has for a subject.
#[derive(PartialEq, Eq)]
enum Stored {
    Key,
    Erasure,
    Nothing,
}

impl SubjectKeys {
    /// Uses the keys of a `KeyStore` or of another service. Caches 10,000 keys, each for one minute.
    pub fn new(service: impl KeyService) -> Self {
        Self {
            service: Arc::new(service),
            cache: Arc::new(Cache::new(DEFAULT_CAPACITY, MAX_LIFETIME)),
            nonces: RANDOM_NONCES,
            scope: Scope::new(),
            has_every_key: false,
        }
    }

    /// Like [`new`](Self::new), but caches `capacity` keys, each for `lifetime`. Zero turns the cache off.
    ///
    /// # Errors
    /// [`Configuration`](PersonalDataError::Configuration) if `lifetime` is longer than one minute.
    pub fn with_cache(
        service: impl KeyService,
        capacity: usize,
        lifetime: Duration,
    ) -> Result<Self, PersonalDataError> {
        if lifetime > MAX_LIFETIME {
            return Err(PersonalDataError::configuration(format!(
                "the cache's `lifetime` must be at most {MAX_LIFETIME:?}, because it delays erasures; got {lifetime:?}"
            )));
        }
        Ok(Self {
            cache: Arc::new(Cache::new(capacity, lifetime)),
            ..Self::new(service)
        })
    }

    /// Returns the keys of one tenant, so that its erasures don't affect equal ids of other tenants. They share this cache.
    ///
    /// `tenant` is a `&str`, or the result of `uow.tenant()`. An encrypted value names its key, so it decrypts with any
    /// tenant or none. If the store has keys without a tenant, also call [`existing_tenants`](Self::existing_tenants).
    ///
    /// If `tenant` is `None`, each use of a subject fails with [`MissingTenant`](PersonalDataError::MissingTenant). Once a
    /// tenant has used an id, calls without `for_tenant` get that error too, if they create its key, erase it or check
    /// its erasure.
    #[must_use]
    pub fn for_tenant<'a>(&self, tenant: impl Into<Option<&'a str>>) -> Self {
        let mut keys = self.clone();
        keys.scope.selection = Selection::Tenant(tenant.into().map(str::to_owned));
        keys
    }

    /// Returns keys whose subjects have no tenant. They share this cache.
    ///
    /// Use it if no two tenants have the same id, as with UUIDs, and for people who belong to no tenant.
    #[must_use]
    pub fn unique_across_tenants(&self) -> Self {
        let mut keys = self.clone();
        keys.scope.selection = Selection::UniqueAcrossTenants;
        keys
    }

    /// Names the tenants whose values were encrypted without [`for_tenant`](Self::for_tenant). Default: any tenant.
    ///
    /// The list decides what a tenant's erasure does if the id has such an old key:
    ///
    /// | the tenant is | the erasure |
    /// |---|---|
    /// | the only one in the list | destroys the old key too |
    /// | not in the list | keeps the old key |
    /// | one of several | fails with [`SharedKey`](PersonalDataError::SharedKey) |
    ///
    /// **The list must be complete.** The old values of a missing tenant survive its own erasure, and another tenant's
    /// erasure can destroy them. So the returned keys require `for_tenant` or
    /// [`unique_across_tenants`](Self::unique_across_tenants).
    #[must_use]
    pub fn existing_tenants<T: Into<String>>(&self, tenants: impl IntoIterator<Item = T>) -> Self {
        let mut keys = self.clone();
        keys.scope.existing_tenants = Some(Arc::new(tenants.into_iter().map(Into::into).collect()));
        keys
    }

    /// Returns the key of a subject. If it has none, a key is created and committed first.
    ///
    /// # Errors
    /// [`Erased`](PersonalDataError::Erased), [`InvalidSubject`](PersonalDataError::InvalidSubject),
    /// [`MissingTenant`](PersonalDataError::MissingTenant), and the errors of the key store.
    ///
    /// # Cancel safety
    /// The key may have been created. The next call returns it.
    pub async fn of(&self, subject: impl Display) -> Result<SubjectKey, PersonalDataError> {
        let (subject, old) = self.scope.resolve(subject)?;
        let lookup = Lookup::Subject(subject.clone());
        let mut state = self.find_with_old(lookup.clone(), old).await?;
        if matches!(state, KeyState::Missing) {
            self.check_tenant(&subject).await?;
            let request = self.cache.start_request();
            state = self.service.create(&subject).await?;
            self.cache.insert(request, lookup, &state);
        }
        match state {
            KeyState::Active(key) => Ok(SubjectKey {
                subject,
                key,
                nonces: self.nonces,
            }),
            KeyState::Erased => Err(PersonalDataError::Erased { subject }),
            KeyState::Missing => Err(PersonalDataError::store(
                "creating a key",
                "the key is missing after its creation",
            )),
        }
    }

    /// Decrypts a value. Returns `None` only if the key store has recorded the erasure of its subject.
    ///
    /// # Errors
    /// [`MissingKey`](PersonalDataError::MissingKey) if the key store does not know the key,
    /// [`DamagedValue`](PersonalDataError::DamagedValue), [`Decode`](PersonalDataError::Decode), and the errors of the
    /// key store. A legacy value has those of [`is_erased`](Self::is_erased).
    ///
    /// # Cancel safety
    /// It changes nothing.
    pub async fn decrypt<T: DeserializeOwned>(
        &self,
        value: &Personal<T>,
    ) -> Result<Option<Decrypted<T>>, PersonalDataError> {
        let type_name = type_name::<T>();
        let json = match &value.content {
            Content::Encrypted(Ciphertext { key_id, body }) => {
                let key_id = *key_id;
                match self.find(Lookup::Id(key_id)).await? {
                    KeyState::Active(key) => (key.secret.decrypt(&key_id.header(), body))
                        .ok_or(PersonalDataError::DamagedValue { key_id })?,
                    KeyState::Erased => return Ok(None),
                    KeyState::Missing => return Err(PersonalDataError::MissingKey { key_id }),
                }
            }
            Content::Legacy { subject, json } => {
                if self.is_erased(subject).await? {
                    return Ok(None);
                }
                (json.clone()).ok_or(PersonalDataError::Encode { type_name })?
            }
        };
        // serde's error would quote the value.
        match serde_json::from_slice(&json) {
            Ok(value) => Ok(Some(Decrypted(value))),
            Err(_) => Err(PersonalDataError::Decode { type_name }),
        }
    }

    /// Destroys the key of a subject, and prevents that it gets another. This can't be undone. Repeating it has no
    /// effect.
    ///
    /// A subject without a key is erased too, with the result [`Erasure::NoKey`] and a warning in the log. A wrong id
    /// has the same result, so prefer [`erase_existing`](Self::erase_existing).
    ///
    /// It empties this cache. Other processes can decrypt until their cached key expires, for at most one minute. The
    /// erasure commits in the key store, whatever happens to the caller's transaction.
    ///
    /// # Errors
    /// [`InvalidSubject`](PersonalDataError::InvalidSubject), [`MissingTenant`](PersonalDataError::MissingTenant),
    /// [`SharedKey`](PersonalDataError::SharedKey), and the errors of the key store.
    ///
    /// # Cancel safety
    /// The subject may be erased. Call it again.
    pub async fn erase(
        &self,
        subject: impl Display,
        note: Note,
    ) -> Result<Erasure, PersonalDataError> {
        let (subject, old) = self.scope.resolve(subject)?;
        self.check_tenant(&subject).await?;
        self.erase_with_old(subject, old, &note).await
    }

    /// Like [`erase`](Self::erase), but fails if the key store has neither a key nor an erasure of the subject.
    ///
    /// # Errors
    /// [`NothingErased`](PersonalDataError::NothingErased), without a change to the store, so that a retry fails too.
    /// The errors of [`erase`](Self::erase).
    ///
    /// # Cancel safety
    /// The subject may be erased. Call it again.
    pub async fn erase_existing(
        &self,
        subject: impl Display,
        note: Note,
    ) -> Result<Erasure, PersonalDataError> {
        let (subject, old) = self.scope.resolve(subject)?;
        self.check_tenant(&subject).await?;
        let mut exists = self.has_every_key || self.stored(&subject).await? != Stored::Nothing;
        if let (false, Some(old)) = (exists, &old) {
            exists = self.stored(&old.subject).await? != Stored::Nothing;
        }
        if !exists {
            return Err(PersonalDataError::NothingErased { subject });
        }
        self.erase_with_old(subject, old, &note).await
    }

    /// Whether the key store has recorded the erasure of a subject. The answer can be from the cache.
    ///
    /// # Errors
    /// [`InvalidSubject`](PersonalDataError::InvalidSubject), [`MissingTenant`](PersonalDataError::MissingTenant), and
    /// the errors of the key store.
    ///
    /// # Cancel safety
    /// It changes nothing.
    pub async fn is_erased(&self, subject: impl Display) -> Result<bool, PersonalDataError> {
        let (subject, old) = self.scope.resolve(subject)?;
        let lookup = match subject.has_tenant() {
            true => Lookup::Subject(subject),
            false => Lookup::WithoutTenant(subject),
        };
        let state = self.find_with_old(lookup, old).await?;
        Ok(matches!(state, KeyState::Erased))
    }

    /// Refuses a subject without a tenant if a tenant has its id, because the call would miss that key or erasure.
    async fn check_tenant(&self, subject: &Subject) -> Result<(), PersonalDataError> {
        if !subject.has_tenant() && self.service.is_used_by_tenant(subject).await? {
            let subject = subject.clone();
            return Err(PersonalDataError::MissingTenant { subject });
        }
        Ok(())
    }

    async fn erase_with_old(
        &self,
        subject: Subject,
        old: Option<OldSubject>,
        note: &Note,
    ) -> Result<Erasure, PersonalDataError> {
        let of_old = match old {
            None => Erasure::NoKey,
            Some(old) if old.is_shared => match self.stored(&old.subject).await? {
                Stored::Key => return Err(PersonalDataError::SharedKey { subject }),
                Stored::Erasure => Erasure::AlreadyErased,
                Stored::Nothing => Erasure::NoKey,
            },
            Some(old) => self.destroy(&old.subject, note).await?,
        };
        let erasure = match (self.destroy(&subject, note).await?, of_old) {
            (Erasure::NoKey, _) | (_, Erasure::KeyDestroyed) => of_old,
            (own, _) => own,
        };
        if erasure == Erasure::NoKey {
            tracing::warn!(%subject, "an erasure destroyed no key; if the subject has values, check its id and the key store's URL");
        }
        Ok(erasure)
    }

    async fn destroy(&self, subject: &Subject, note: &Note) -> Result<Erasure, PersonalDataError> {
        let result = self.service.erase(subject, note).await;
        // Also after an error, because the erasure may have been committed.
        self.cache.clear();
        result
    }

    /// Reads without the cache, because an erasure depends on the answer.
    async fn stored(&self, subject: &Subject) -> Result<Stored, PersonalDataError> {
        match self.service.find_by_subject(subject).await {
            Ok(KeyState::Missing) => Ok(Stored::Nothing),
            Ok(KeyState::Erased) => Ok(Stored::Erasure),
            // A key that can't be unwrapped can still be destroyed.
            Ok(KeyState::Active(_))
            | Err(
                PersonalDataError::DamagedKey { .. } | PersonalDataError::UnknownMasterKey { .. },
            ) => Ok(Stored::Key),
            Err(error) => Err(error),
        }
    }

    /// Like `find`, but a person who was erased without a tenant stays erased.
    async fn find_with_old(
        &self,
        lookup: Lookup,
        old: Option<OldSubject>,
    ) -> Result<KeyState, PersonalDataError> {
        let state = self.find(lookup).await?;
        let (KeyState::Missing, Some(old)) = (&state, old) else {
            return Ok(state);
        };
        Ok(match self.stored(&old.subject).await? {
            Stored::Erasure => KeyState::Erased,
            Stored::Key | Stored::Nothing => state,
        })
    }

    async fn find(&self, lookup: Lookup) -> Result<KeyState, PersonalDataError> {
        if let Some(state) = self.cache.get(&lookup) {
            return Ok(state);
        }
        let request = self.cache.start_request();
        let state = match &lookup {
            Lookup::Id(id) => self.service.find_by_id(*id).await?,
            Lookup::Subject(subject) => self.service.find_by_subject(subject).await?,
            Lookup::WithoutTenant(subject) => {
                self.check_tenant(subject).await?;
                self.service.find_by_subject(subject).await?
            }
        };
        self.cache.insert(request, lookup, &state);
        Ok(state)
    }
}

impl fmt::Debug for SubjectKeys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SubjectKeys").finish_non_exhaustive()
    }
}
