//! Encrypts the values of one subject.

use std::any::type_name;
use std::fmt;

use serde::Serialize;
use serde::de::DeserializeOwned;
use zeroize::Zeroizing;

use crate::cipher::{self, NONCE_BYTES};
use crate::format::{BLOCK_BYTES, Ciphertext, MAX_VALUE_BYTES};
use crate::personal::Content;
use crate::service::DataKey;
use crate::subject::Subject;
use crate::{Personal, PersonalDataError};

/// Returns the nonce for a key and a plaintext.
pub(crate) type NonceSource = fn(&DataKey, &[u8]) -> Result<[u8; NONCE_BYTES], PersonalDataError>;

pub(crate) const RANDOM_NONCES: NonceSource = |_, _| Ok(*cipher::random()?);

/// The key of one subject, from [`SubjectKeys::of`](crate::SubjectKeys::of).
///
/// It encrypts without I/O, so it can be passed to a method of an aggregate. It can't decrypt, so keeping it does not
/// delay an erasure.
#[derive(Clone)]
pub struct SubjectKey {
    pub(crate) subject: Subject,
    pub(crate) key: DataKey,
    pub(crate) nonces: NonceSource,
}

impl SubjectKey {
    /// Encrypts a value as JSON. A `&str` gives a `Personal<String>`.
    ///
    /// # Errors
    /// [`Encode`](PersonalDataError::Encode) if the JSON can't be written or read back, and
    /// [`TooLarge`](PersonalDataError::TooLarge) if it has more than 1 MiB.
    pub fn encrypt<T>(&self, value: &T) -> Result<Personal<T::Owned>, PersonalDataError>
    where
        T: Serialize + ToOwned + ?Sized,
        T::Owned: DeserializeOwned,
    {
        let json = serde_json::to_vec(value).ok().map(Zeroizing::new);
        self.encrypt_json(json.as_ref())
    }

    /// Encrypts a value from [`Personal::legacy`], so that it can be stored. Returns any other value unchanged.
    ///
    /// # Errors
    /// [`OtherSubject`](PersonalDataError::OtherSubject) if the legacy value belongs to another subject, and the errors
    /// of [`encrypt`](Self::encrypt).
    pub fn encrypt_legacy<T: DeserializeOwned>(
        &self,
        value: &Personal<T>,
    ) -> Result<Personal<T>, PersonalDataError> {
        match &value.content {
            Content::Encrypted(_) => Ok(value.clone()),
            Content::Legacy { subject, json } if subject == self.subject.id() => {
                self.encrypt_json(json.as_ref())
            }
            Content::Legacy { .. } => Err(PersonalDataError::OtherSubject {
                subject: self.subject.clone(),
            }),
        }
    }

    fn encrypt_json<T: DeserializeOwned>(
        &self,
        json: Option<&Zeroizing<Vec<u8>>>,
    ) -> Result<Personal<T>, PersonalDataError> {
        let type_name = type_name::<T>();
        let json = json.ok_or(PersonalDataError::Encode { type_name })?;
        if json.len() > MAX_VALUE_BYTES {
            return Err(PersonalDataError::TooLarge { bytes: json.len() });
        }
        // The runtime checks that payloads can be read back, but it can't see into this one. serde's error is left out,
        // because it quotes the value.
        serde_json::from_slice::<T>(json).map_err(|_| PersonalDataError::Encode { type_name })?;
        // Parsers of JSON skip the spaces, so readers need not remove them.
        let length = json.len().next_multiple_of(BLOCK_BYTES);
        let mut padded = Zeroizing::new(Vec::with_capacity(length));
        padded.extend_from_slice(json);
        padded.resize(length, b' ');

        let key_id = self.key.id;
        let nonce = (self.nonces)(&self.key, &padded)?;
        let body = self.key.secret.encrypt(&nonce, &key_id.header(), &padded)?;
        Ok(Personal::new(Content::Encrypted(Ciphertext {
            key_id,
            body,
        })))
    }
}

impl fmt::Debug for SubjectKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SubjectKey")
            .field("subject", &self.subject)
            .field("id", &self.key.id)
            .finish_non_exhaustive()
    }
}
