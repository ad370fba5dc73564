//! A derive that a macro also adds is not a conflict.

use outbox_runtime::prelude::*;
use outbox_runtime::typed_id;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sqlx::{Postgres, Sqlite, Type};

#[derive(Debug, Clone, Serialize, Deserialize)]
/// A comment; with an é and a }
#[serde(rename_all = "camelCase")]
#[domain_event(version = 1)]
struct BothAbove {
    order_id: i64,
}

#[derive(serde::Serialize)]
#[serde(rename_all = "camelCase")]
#[domain_event(version = 1)]
struct OneAbove {
    order_id: i64,
}

mod nested {
    #[allow(clippy::wildcard_imports)]
    use super::*;

    #[derive(Deserialize)]
    #[domain_event(version = 1)]
    pub(super) enum InModule {
        Paid,
    }
}

fn assert_round_trip<E: DomainEvent + Serialize>(payload: &str) {
    assert_eq!(json!(E::decode(1, payload).unwrap()).to_string(), payload);
}

#[test]
fn serde_can_be_derived_above_an_event() {
    #[derive(Serialize, Deserialize)]
    #[domain_event(version = 1)]
    struct InFunction;

    assert_round_trip::<BothAbove>(r#"{"orderId":7}"#);
    assert_round_trip::<OneAbove>(r#"{"orderId":7}"#);
    assert_round_trip::<nested::InModule>(r#""Paid""#);
    assert_round_trip::<InFunction>("null");
}

typed_id! {
    /// An id.
    #[derive(Debug, Clone, Copy, PartialEq, Serialize, sqlx::Type)]
    struct OrderId(i64);

    #[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, std::hash::Hash)]
    #[derive(Serialize, Deserialize, Type)]
    #[serde(transparent)]
    #[sqlx(transparent)]
    struct Sku(String);
}

#[test]
fn an_id_with_derives_is_stored_as_its_inner_value() {
    assert_eq!(json!((OrderId(7), Sku("a".into()))), json!([7, "a"]));
    assert_eq!(serde_json::from_str::<OrderId>("7").unwrap(), OrderId(7));
    assert_eq!(<OrderId as Type<Postgres>>::type_info().to_string(), "INT8");
    assert_eq!(<Sku as Type<Sqlite>>::type_info().to_string(), "TEXT");
}

#[test]
fn another_derive_with_the_same_name_replaces_nothing() {
    use std::default::Default as Serialize;
    use std::marker::Copy as Type;

    #[derive(Serialize)]
    #[domain_event(version = 1)]
    struct SameName {}

    typed_id! {
        #[derive(Serialize, Type)]
        struct Id(i64);
    }

    assert_round_trip::<SameName>("{}");
    assert_eq!(json!(Id::default()), json!(0));
    assert_eq!(
        <Id as sqlx::Type<Postgres>>::type_info().to_string(),
        "INT8"
    );
}
