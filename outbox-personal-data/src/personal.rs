//! The type of a field with personal data, and its forms in JSON and in a column.

use std::fmt::{self, Display};
use std::marker::PhantomData;
use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de, ser};
use sqlx::encode::IsNull;
use sqlx::error::BoxDynError;
use sqlx::{Database, Decode, Encode, Type};
use zeroize::Zeroizing;

use crate::format::{Ciphertext, FormatError};

const LEGACY_IS_PLAIN: &str =
    "a legacy value is not encrypted and can't be stored; call `SubjectKey::encrypt_legacy` first";

/// A value of type `T`, encrypted with the key of its subject.
///
/// [`SubjectKey::encrypt`](crate::SubjectKey::encrypt) creates it, and
/// [`SubjectKeys::decrypt`](crate::SubjectKeys::decrypt) reads it. In JSON and in a column it is one string, so it can be
/// a field of an event, a saga, an answer or an aggregate. Copying it needs no key.
///
/// `==` compares the ciphertext: a copy is equal, and a second encryption of the same value is not. There is no
/// `Display`, so it can't be part of an idempotency key.
pub struct Personal<T> {
    pub(crate) content: Content,
    value: PhantomData<fn() -> T>,
}

#[derive(Clone, PartialEq, Eq)]
pub(crate) enum Content {
    Encrypted(Ciphertext),
    /// Upcasting can't fail, so the subject and the JSON are checked when they are used.
    Legacy {
        subject: String,
        json: Option<Zeroizing<Vec<u8>>>,
    },
}

impl<T> Personal<T> {
    pub(crate) const fn new(content: Content) -> Self {
        let value = PhantomData;
        Self { content, value }
    }

    /// Wraps the plain value of an older event version, for upcasting. It needs no key.
    ///
    /// It decrypts to `value`, or to `None` if `subject` is erased. It can't be serialized or stored until
    /// [`SubjectKey::encrypt_legacy`](crate::SubjectKey::encrypt_legacy) has encrypted it.
    ///
    /// Its tenant is that of the [keys](crate::SubjectKeys::for_tenant) that decrypt or encrypt it.
    pub fn legacy(subject: impl Display, value: T) -> Self
    where
        T: Serialize,
    {
        Self::new(Content::Legacy {
            subject: subject.to_string(),
            json: serde_json::to_vec(&value).ok().map(Zeroizing::new),
        })
    }

    fn to_text(&self) -> Result<String, &'static str> {
        match &self.content {
            Content::Encrypted(ciphertext) => Ok(ciphertext.to_string()),
            Content::Legacy { .. } => Err(LEGACY_IS_PLAIN),
        }
    }
}

impl<T> Clone for Personal<T> {
    fn clone(&self) -> Self {
        Self::new(self.content.clone())
    }
}

impl<T> PartialEq for Personal<T> {
    fn eq(&self, other: &Self) -> bool {
        self.content == other.content
    }
}

impl<T> Eq for Personal<T> {}

impl<T> fmt::Debug for Personal<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Personal(..)")
    }
}

/// Reads the stored form, which begins with `pd1.`.
impl<T> FromStr for Personal<T> {
    type Err = FormatError;

    fn from_str(text: &str) -> Result<Self, FormatError> {
        Ok(Self::new(Content::Encrypted(text.parse()?)))
    }
}

impl<T> Serialize for Personal<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.to_text().map_err(ser::Error::custom)?)
    }
}

impl<'de, T> Deserialize<'de> for Personal<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        // serde's own error would quote a plain number.
        let text = String::deserialize(deserializer).map_err(|_| FormatError::NotEncrypted);
        (text.and_then(|text| text.parse())).map_err(de::Error::custom)
    }
}

impl<T, DB: Database> Type<DB> for Personal<T>
where
    String: Type<DB>,
{
    fn type_info() -> DB::TypeInfo {
        <String as Type<DB>>::type_info()
    }

    fn compatible(sql_type: &DB::TypeInfo) -> bool {
        <String as Type<DB>>::compatible(sql_type)
    }
}

impl<'q, T, DB: Database> Encode<'q, DB> for Personal<T>
where
    String: Encode<'q, DB>,
{
    fn encode_by_ref(&self, buffer: &mut DB::ArgumentBuffer) -> Result<IsNull, BoxDynError> {
        <String as Encode<'q, DB>>::encode(self.to_text()?, buffer)
    }
}

impl<'r, T, DB: Database> Decode<'r, DB> for Personal<T>
where
    String: Decode<'r, DB>,
{
    fn decode(value: DB::ValueRef<'r>) -> Result<Self, BoxDynError> {
        Ok(<String as Decode<'r, DB>>::decode(value)?.parse()?)
    }
}

#[cfg(feature = "sqlx-postgres")]
impl<T> sqlx::postgres::PgHasArrayType for Personal<T> {
    fn array_type_info() -> sqlx::postgres::PgTypeInfo {
        <String as sqlx::postgres::PgHasArrayType>::array_type_info()
    }

    fn array_compatible(sql_type: &sqlx::postgres::PgTypeInfo) -> bool {
        <String as sqlx::postgres::PgHasArrayType>::array_compatible(sql_type)
    }
}

/// A string with the format `personal-data`. Its definition `plaintext` is the schema of `T`.
#[cfg(feature = "schemars")]
impl<T: schemars::JsonSchema> schemars::JsonSchema for Personal<T> {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> std::borrow::Cow<'static, str> {
        format!("Personal_{}", T::schema_name()).into()
    }

    fn schema_id() -> std::borrow::Cow<'static, str> {
        format!("outbox_personal_data::Personal<{}>", T::schema_id()).into()
    }

    fn json_schema(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
        // The transforms of schemars reach definitions, but not the content of other keywords.
        schemars::json_schema!({
            "type": "string",
            "format": "personal-data",
            "definitions": { "plaintext": generator.subschema_for::<T>() },
        })
    }
}
