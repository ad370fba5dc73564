use std::collections::{BTreeMap, BTreeSet};

use serde_json::json;

use super::*;

mod untouched;

#[derive(Serialize, Deserialize, Default, Clone, PartialEq, Eq, PartialOrd, Ord)]
#[serde(default)]
struct Item {
    #[serde(skip_serializing_if = "Option::is_none")]
    id: Option<u8>,
    #[serde(alias = "title")]
    name: String,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    parts: Vec<Item>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    by_name: BTreeMap<String, Item>,
}

/// The text that a save writes.
fn save<T: Serialize + DeserializeOwned>(stored: &str, change: impl FnOnce(&mut T)) -> String {
    let mut value = serde_json::from_str(stored).unwrap();
    let loaded = serde_json::value::to_raw_value(&value).unwrap();
    change(&mut value);
    let new = serde_json::value::to_raw_value(&value).unwrap();
    let texts = [serde_json::from_str(stored).unwrap(), &*loaded, &*new];
    JsonType::of::<T>()
        .merge(texts, Identity::InPlace)
        .to_string()
}

#[test]
fn unknown_keys_keep_their_bytes_and_an_alias_is_replaced() {
    let stored = r#"{"title": "a", "rate": 0.10000000000000000001, "\"": [1e2]}"#;
    assert_eq!(
        save(stored, |item: &mut Item| item.name = "b".to_owned()),
        r#"{"name":"b","rate":0.10000000000000000001,"\"":[1e2]}"#
    );
}

#[test]
fn removed_keys_stay_removed() {
    let stored = r#"{"id": 1, "by_name": {"a": {"x": 1}, "b": {"x": 2}}}"#;
    let saved = save(stored, |item: &mut Item| {
        item.id = None;
        item.by_name.remove("a");
    });
    assert_eq!(saved, r#"{"name":"","by_name":{"b":{"x": 2}}}"#);
}

#[test]
fn a_set_in_another_order_loses_the_right_element() {
    let stored = r#"[{"name": "b", "x": 1}, {"name": "a", "x": 2}]"#;
    let saved = save(stored, |set: &mut BTreeSet<Item>| drop(set.pop_first()));
    assert_eq!(saved, r#"[{"name": "b", "x": 1}]"#);
}

#[test]
fn keys_follow_their_elements_through_random_changes() {
    for seed in 0..300 {
        let mut rng = fastrand::Rng::with_seed(seed);
        let parts = Vec::from_iter((0..rng.u8(..6)).map(|n| match rng.bool() {
            true => json!({"id": n, "name": n.to_string(), "of": n}),
            false => json!({"name": n.to_string(), "of": n}),
        }));
        let mut expected = Vec::new();
        let stored = json!({"parts": parts, "extra": seed}).to_string();
        let saved = save(&stored, |item: &mut Item| {
            item.parts.retain(|_| rng.u8(..4) > 0);
            item.parts.push(Item::default());
            rng.shuffle(&mut item.parts);
            for part in &mut item.parts {
                let (number, changes) = (part.name.parse::<u8>().ok(), rng.bool());
                part.name.extend(changes.then_some('!'));
                let mut json = json!(part);
                if let Some(number) = number.filter(|_| !changes || part.id.is_some()) {
                    json["of"] = number.into();
                }
                expected.push(json);
            }
        });
        let saved: Value = serde_json::from_str(&saved).unwrap();
        assert_eq!(saved, json!({"name": "", "parts": expected, "extra": seed}));
    }
}

#[derive(Serialize, Deserialize)]
struct Funds {
    cents: i64,
    #[serde(default, skip_serializing, alias = "coupon")]
    #[allow(dead_code)]
    voucher: Value,
}

/// `wrap` puts the JSON of funds into that of a `T`.
#[track_caller]
fn assert_only_the_voucher_goes<T: Serialize + DeserializeOwned>(wrap: fn(&str) -> String) {
    let expected: Value = wrap(r#""cents": 1, "note": "ü""#).parse().unwrap();
    for voucher in [r#""voucher": 5"#, r#""coupon": {"a": [5]}"#] {
        let stored = wrap(&format!(r#"{voucher}, "cents": 1, "note": "ü""#));
        assert_eq!(
            save::<T>(&stored, |_| {}).parse::<Value>().unwrap(),
            expected
        );
    }
}

#[test]
fn a_retired_key_goes_in_each_representation() {
    #[derive(Serialize, Deserialize)]
    struct Flat {
        #[serde(flatten)]
        funds: Funds,
    }
    #[derive(Serialize, Deserialize)]
    #[serde(tag = "type")]
    enum Tagged {
        Open(Funds),
    }
    #[derive(Serialize, Deserialize)]
    #[serde(untagged)]
    enum Untagged {
        Open(Funds),
    }
    let object = |keys: &str| format!("{{{keys}}}");
    assert_only_the_voucher_goes::<Option<Funds>>(object);
    assert_only_the_voucher_goes::<Flat>(object);
    assert_only_the_voucher_goes::<Untagged>(object);
    assert_only_the_voucher_goes::<Tagged>(|keys| format!(r#"{{"type": "Open", {keys}}}"#));
    assert_only_the_voucher_goes::<Result<Funds, ()>>(|keys| format!(r#"{{"Ok": {{{keys}}}}}"#));
    assert_only_the_voucher_goes::<BTreeMap<u8, Funds>>(|keys| format!(r#"{{"1": {{{keys}}}}}"#));
    assert_only_the_voucher_goes::<(u8, Vec<Funds>)>(|keys| format!("[1, [{{{keys}}}]]"));
}

#[test]
fn a_key_that_is_read_by_hand_goes() {
    #[derive(Serialize, Deserialize)]
    #[serde(from = "Value")]
    struct ByHand {
        #[serde(skip)]
        _voucher: Option<i64>,
    }
    impl From<Value> for ByHand {
        fn from(value: Value) -> Self {
            let _voucher = value.get("voucher").map(|cents| cents.as_i64().unwrap());
            Self { _voucher }
        }
    }
    let saved = save::<ByHand>(r#"{"voucher": 5, "note": 1}"#, |_| {});
    assert_eq!(saved, r#"{"note":1}"#);
}

#[test]
fn a_default_that_differs_each_time_hides_no_retired_key() {
    #[derive(Serialize, Deserialize)]
    struct Stamped {
        #[serde(default = "uuid::Uuid::now_v7")]
        stamp: uuid::Uuid,
        funds: Vec<Funds>,
    }
    let stored = r#"{"funds": [{"cents": 1, "voucher": 5, "note": 1}]}"#;
    let saved: Value = save::<Stamped>(stored, |_| {}).parse().unwrap();
    assert_eq!(saved["funds"], json!([{"cents": 1, "note": 1}]));
}

#[test]
fn an_unchanged_value_keeps_the_old_key_of_a_written_field() {
    #[derive(Deserialize)]
    struct Stored {
        cents: Option<i64>,
        amount: Option<i64>,
    }
    #[derive(Serialize, Deserialize)]
    #[serde(from = "Stored")]
    struct Price {
        cents: Option<i64>,
    }
    impl From<Stored> for Price {
        fn from(stored: Stored) -> Self {
            let cents = stored.cents.or(stored.amount);
            Self { cents }
        }
    }
    let price = r#"{"amount":5,"note":1}"#;
    assert_eq!(save::<Price>(price, |_| {}), price);
    let changed = save::<Price>(price, |price| price.cents = Some(6));
    assert_eq!(changed, r#"{"cents":6,"note":1}"#);
    let list = format!("[{price}]");
    assert_eq!(save::<Vec<Price>>(&list, |_| {}), list);
}

#[test]
fn the_same_key_goes_only_where_it_is_read() {
    #[derive(Serialize, Deserialize)]
    #[serde(tag = "type")]
    enum Account {
        Open(Funds),
        Closed { cents: i64 },
    }
    for seed in 0..100 {
        let mut rng = fastrand::Rng::with_seed(seed);
        let count = if seed == 0 { 500 } else { rng.u16(..8) };
        let mut accounts = Vec::from_iter((0..count).map(|cents| {
            let mut account = json!({"type": rng.choice(["Open", "Closed"]), "cents": cents});
            for key in ["voucher", "note"].into_iter().filter(|_| rng.bool()) {
                account[key] = cents.into();
            }
            account
        }));
        let saved = save::<Vec<Account>>(&json!(accounts).to_string(), |all| all.reverse());
        for open in accounts.iter_mut().filter(|one| one["type"] == "Open") {
            open.as_object_mut().unwrap().remove("voucher");
        }
        accounts.reverse();
        assert_eq!(saved.parse::<Value>().unwrap(), json!(accounts), "{seed}");
    }
}
