//! XChaCha20-Poly1305, for values and for stored keys. The output is the nonce, the ciphertext and the tag.

use chacha20poly1305::aead::{Aead, Payload};
use chacha20poly1305::{KeyInit, XChaCha20Poly1305};
use zeroize::Zeroizing;

use crate::PersonalDataError;

pub(crate) const KEY_BYTES: usize = 32;
pub(crate) const NONCE_BYTES: usize = 24;
pub(crate) const TAG_BYTES: usize = 16;

/// A key. It is on the heap, so that moves leave no copies, and it is overwritten when it is dropped.
pub(crate) struct Secret(Box<Zeroizing<[u8; KEY_BYTES]>>);

impl Secret {
    pub(crate) fn new(bytes: &[u8; KEY_BYTES]) -> Self {
        let mut secret = Self(Box::default());
        secret.0.copy_from_slice(bytes);
        secret
    }

    pub(crate) fn bytes(&self) -> &[u8; KEY_BYTES] {
        &self.0
    }

    pub(crate) fn encrypt(
        &self,
        nonce: &[u8; NONCE_BYTES],
        associated: &str,
        plaintext: &[u8],
    ) -> Result<Vec<u8>, PersonalDataError> {
        let payload = Payload {
            msg: plaintext,
            aad: associated.as_bytes(),
        };
        // The cipher refuses only messages that are too long.
        let bytes = plaintext.len();
        let ciphertext = (self.cipher().encrypt(nonce.into(), payload))
            .map_err(|_| PersonalDataError::TooLarge { bytes })?;
        Ok([nonce.as_slice(), &ciphertext].concat())
    }

    /// Returns `None` if the key, the associated data or any byte differs from those of the encryption.
    pub(crate) fn decrypt(&self, associated: &str, encrypted: &[u8]) -> Option<Zeroizing<Vec<u8>>> {
        let (nonce, ciphertext) = encrypted.split_first_chunk::<NONCE_BYTES>()?;
        let payload = Payload {
            msg: ciphertext,
            aad: associated.as_bytes(),
        };
        let plaintext = self.cipher().decrypt(nonce.into(), payload).ok()?;
        Some(Zeroizing::new(plaintext))
    }

    fn cipher(&self) -> XChaCha20Poly1305 {
        XChaCha20Poly1305::new(self.bytes().into())
    }
}

/// Random bytes from the operating system.
pub(crate) fn random<const N: usize>() -> Result<Zeroizing<[u8; N]>, PersonalDataError> {
    let mut bytes = Zeroizing::new([0; N]);
    getrandom::fill(bytes.as_mut_slice())
        .map_err(|source| PersonalDataError::Random(source.to_string().into()))?;
    Ok(bytes)
}
