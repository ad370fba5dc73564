use std::collections::{BTreeMap, HashMap, HashSet};

use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::*;
use crate::domain::InvalidValue;

fn loss<T: Serialize + DeserializeOwned>(value: &T) -> Option<Loss> {
    let read: Read<T> = |json| InvalidValue::read_json(json).map_err(|error| error.to_string());
    Loss::find(
        value,
        &serde_json::to_string(value).unwrap(),
        read,
        &|_, _| CopyComparison::Unknown,
    )
}

#[derive(Default, Serialize, Deserialize)]
struct Outer {
    items: Vec<Option<f32>>,
    nested: Option<Option<u8>>,
    any: Value,
    #[serde(flatten)]
    inner: Inner,
    #[serde(flatten)]
    by_user: HashMap<String, f64>,
}

#[derive(Default, Serialize, Deserialize)]
struct Inner {
    ratio: f64,
    shelves: BTreeMap<u32, u32>,
    wei: Option<u128>,
}

fn loss_after(change: impl FnOnce(&mut Outer)) -> Option<Loss> {
    let mut value = Outer::default();
    change(&mut value);
    loss(&value)
}

fn nested(levels: usize) -> Value {
    (0..levels).fold(json!(1), |inner, _| json!([inner]))
}

#[test]
fn numbers_that_json_lacks_are_named_without_the_keys_of_maps() {
    let at = |path: &str| Some(Loss::NotFinite(path.to_owned()));
    assert_eq!(loss_after(|_| {}), None);
    assert_eq!(
        loss_after(|value| value.inner.ratio = f64::NAN),
        at("`ratio`")
    );
    assert_eq!(
        loss_after(|value| value.items = vec![None, Some(f32::INFINITY)]),
        at("`items[1]`")
    );
    let secret = HashMap::from([("secret".to_owned(), f64::NAN)]);
    assert_eq!(loss(&secret), at("`[..]`"));
    assert_eq!(loss_after(|value| value.by_user = secret), at("`[..]`"));
    assert_eq!(loss(&f64::NEG_INFINITY), at("the value"));
}

#[test]
fn unreadable_values_are_named() {
    for (loss, text) in [
        (
            loss_after(|value| value.inner.shelves = [(7777, 1)].into()),
            "check `shelves`:",
        ),
        (
            loss_after(|value| value.inner.wei = Some(7777)),
            "check `wei`:",
        ),
    ] {
        let Some(Loss::Unreadable(reason)) = loss else {
            panic!("{text}: {loss:?}");
        };
        assert!(
            reason.contains(text) && !reason.contains("7777"),
            "{reason}"
        );
    }
    let too_deep = Loss::TooDeep("`any[0][0][0] ... [0][0][0][0]`".to_owned());
    assert_eq!(loss_after(|value| value.any = nested(127)), Some(too_deep));
    assert_eq!(loss_after(|value| value.any = nested(126)), None);
}

#[test]
fn changed_values_are_named() {
    #[derive(Serialize, Deserialize)]
    #[serde(untagged)]
    enum Refund {
        Full { order: i64 },
        Declined { order: i64 },
        Partial { order: i64, cents: i64 },
    }
    let at = |path: &str| Some(Loss::Changed(path.to_owned()));
    assert_eq!(loss(&Refund::Full { order: 1 }), None);
    assert_eq!(loss(&Refund::Declined { order: 1 }), at("the value"));
    assert_eq!(
        loss(&[Refund::Partial { order: 1, cents: 5 }]),
        at("`[0].cents`")
    );
    assert_eq!(
        loss_after(|value| value.nested = Some(None)),
        at("`nested`")
    );
}

#[test]
fn an_equality_of_ids_hides_no_nested_option() {
    let read: Read<Option<Option<u8>>> = |json| Ok(serde_json::from_str(json).unwrap());
    let loss = Loss::find(&Some(None), "null", read, &|_, _| CopyComparison::Equal);
    assert_eq!(loss, Some(Loss::Changed("the value".to_owned())));
}

#[test]
fn the_order_of_maps_and_sets_is_ignored() {
    let set: HashSet<_> = (0..50).collect();
    let map: HashMap<_, _> = (0..50_u128).map(|key| (key, set.clone())).collect();
    assert_eq!(loss(&map), None);
}
