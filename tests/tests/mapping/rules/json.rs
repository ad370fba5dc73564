//! The JSON of value objects with a rule, for each way to get serde's traits.

use std::fmt::Debug;
use std::time::Duration;

use outbox_runtime::DecodeError;
use outbox_runtime::prelude::*;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::{Excess, Grace, Holder, TreatyRenewed, VALID};

/// Defines the conversions of a duration of at least one second.
macro_rules! in_seconds {
    ($($name:ident)*) => {$(
        impl TryFrom<i64> for $name {
            type Error = ();

            fn try_from(seconds: i64) -> Result<Self, ()> {
                let seconds = u64::try_from(seconds).ok().filter(|seconds| *seconds > 0);
                Ok(Self(Duration::from_secs(seconds.ok_or(())?)))
            }
        }

        impl From<$name> for i64 {
            fn from(value: $name) -> Self {
                value.0.as_secs().try_into().unwrap()
            }
        }
    )*};
}

in_seconds!(Plain Derived ByHand Unchecked);

#[value_object(stored_as = i64)]
#[derive(Debug, Clone, PartialEq)]
struct Plain(Duration);

#[value_object(stored_as = i64)]
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
struct Derived(Duration);

#[value_object(stored_as = i64, serde = custom)]
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
struct Unchecked(Duration);

#[value_object(stored_as = i64)]
#[derive(Debug, Clone, PartialEq)]
struct ByHand(Duration);

impl Serialize for ByHand {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.0.as_secs_f64().serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for ByHand {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        f64::deserialize(deserializer).map(|seconds| Self(Duration::from_secs_f64(seconds)))
    }
}

#[value_object(stored_as = String)]
#[derive(Debug, Clone, PartialEq, Deserialize)]
#[serde(transparent)]
struct Lowercase {
    text: String,
}

impl From<String> for Lowercase {
    fn from(text: String) -> Self {
        let text = text.to_lowercase();
        Self { text }
    }
}

impl From<Lowercase> for String {
    fn from(value: Lowercase) -> Self {
        value.text
    }
}

#[value_object(check = Self::check)]
#[derive(Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Seats {
    at_least: i64,
    #[serde(alias = "max")]
    at_most: i64,
}

impl Seats {
    fn check(&self) -> Result<(), ()> {
        (self.at_least <= self.at_most).ok_or(())
    }
}

/// It compiles although `Grace` lacks serde's traits.
#[value_object(check = Self::check)]
#[allow(dead_code)]
struct Extension {
    #[value_object(embed)]
    grace: Grace,
}

#[allow(dead_code)]
impl Extension {
    fn check(&self) -> Result<(), ()> {
        (self.grace.days.since > 0).ok_or(())
    }
}

#[track_caller]
fn assert_json<T: Serialize + DeserializeOwned + PartialEq + Debug>(value: &T, json: &str) {
    assert_eq!(serde_json::to_string(value).unwrap(), json);
    assert_eq!(&serde_json::from_str::<T>(json).unwrap(), value);
}

#[track_caller]
fn assert_refused<T: DeserializeOwned + Debug>(name: &str, json: &str) {
    let error = serde_json::from_str::<T>(json).unwrap_err().to_string();
    let expected = format!("invalid value: refused, expected a `{name}` that follows its rule");
    assert_eq!(error, expected);
}

#[test]
fn a_type_without_a_derive_has_json_with_its_rule() {
    assert_json(&Plain(Duration::from_secs(90)), "90");
    assert_refused::<Plain>("Plain", "0");
    assert_json(&Holder("Ada".into()), r#""Ada""#);
    assert_refused::<Holder>("Holder", r#""4""#);
    assert_json(&Excess::Share { percent: 5 }, r#"{"Share":{"percent":5}}"#);
    assert_refused::<Excess>("Excess", r#"{"Share":{"percent":101}}"#);
}

#[test]
fn a_derive_keeps_its_json_and_applies_the_rule() {
    let json = r#"{"secs":1,"nanos":500000000}"#;
    assert_json(&Derived(Duration::from_millis(1500)), json);
    assert_refused::<Derived>("Derived", r#"{"secs":0,"nanos":0}"#);
    assert_json(&Seats::default(), r#"{"atLeast":0,"atMost":0}"#);
    assert_refused::<Seats>("Seats", r#"{"max":-1}"#);
    let text: Lowercase = serde_json::from_str(r#""Ada""#).unwrap();
    assert_eq!(text.text, "ada");
}

#[test]
fn the_serde_of_the_user_is_unchanged() {
    assert_json(&ByHand(Duration::from_millis(500)), "0.5");
    assert_json(&Unchecked(Duration::ZERO), r#"{"secs":0,"nanos":0}"#);
}

#[test]
fn an_event_with_a_broken_rule_is_not_decoded() {
    let event = TreatyRenewed::decode(1, r#"{"term":{"since":1,"until":2}}"#);
    assert_eq!(event.unwrap(), TreatyRenewed { term: VALID });
    let error = TreatyRenewed::decode(1, r#"{"term":{"since":2,"until":1}}"#).unwrap_err();
    let DecodeError::Payload { source, .. } = error else {
        panic!("{error:?}");
    };
    let reason = "invalid value at `term`: expected a `Period` that follows its rule";
    assert_eq!(source.to_string(), reason);
}
