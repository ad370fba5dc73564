#![doc = include_str!("../README.md")]
//!
//! # Where to start
//!
//! | to | use |
//! |---|---|
//! | put a value into an event, a saga or an aggregate | [`Personal`] |
//! | encrypt, decrypt and erase | [`SubjectKeys`] |
//! | keep the subjects of tenants apart | [`SubjectKeys::for_tenant`] |
//! | store the keys, and rotate master keys | `KeyStore` and `MasterKeys`, with the feature `sqlx-sqlite`, `sqlx-postgres` or `sqlx-mysql` |
//! | keep the keys in a service of your own | [`service`] |
//! | test a service | `test_keys!`, with the feature `testing` |
//
// `format.rs` has the text form, and `cipher.rs` all calls of the cipher. `SubjectKeys` gets its keys through the trait
// `KeyService`, which `store/` and `testing.rs` implement.
#![cfg_attr(docsrs, feature(doc_cfg))]

mod cache;
mod cipher;
mod decrypted;
mod error;
mod format;
mod key;
mod keys;
mod personal;
mod scope;
pub mod service;
#[cfg(any(
    feature = "sqlx-sqlite",
    feature = "sqlx-postgres",
    feature = "sqlx-mysql"
))]
mod store;
mod subject;
#[cfg(feature = "testing")]
mod testing;

pub use decrypted::Decrypted;
pub use error::PersonalDataError;
pub use format::FormatError;
pub use key::SubjectKey;
pub use keys::SubjectKeys;
pub use personal::Personal;
pub use service::Erasure;
#[cfg(any(
    feature = "sqlx-sqlite",
    feature = "sqlx-postgres",
    feature = "sqlx-mysql"
))]
pub use store::{KeyStore, MasterKeyError, MasterKeyUsage, MasterKeys};
#[cfg(feature = "testing")]
pub use testing::TestKeys;
