//! Values that a type can't represent, replaced objects, and defaults.

use std::collections::HashSet;

use uuid::Uuid;

use super::*;

#[derive(Serialize, Deserialize, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[serde(rename_all = "lowercase")]
enum Plan {
    Free,
    Team,
    #[serde(other)]
    Unknown,
}

#[derive(Serialize, Deserialize)]
struct Seat {
    #[serde(alias = "tier")]
    plan: Plan,
    user: String,
    count: u8,
}

/// Replaces the value by the one in `new`, and compares the stored text.
#[track_caller]
fn assert_saved<T: Serialize + DeserializeOwned>([stored, new, expected]: [&str; 3]) {
    let saved = save::<T>(stored, |value| *value = serde_json::from_str(new).unwrap());
    assert_eq!(saved, expected);
}

#[test]
fn numbers_and_strings_keep_their_text() {
    assert_saved::<(f64, f64, f32, String, u8)>([
        r#"[0.10000000000000000001,123456789012345678901234567890,-0,"\u00fc",1]"#,
        r#"[0.1,123456789012345678901234567890,-0.0,"ü",2]"#,
        r#"[0.10000000000000000001,123456789012345678901234567890,-0,"\u00fc",2]"#,
    ]);
}

#[test]
fn unknown_variants_follow_their_elements() {
    let stored = r#"["gold","free","unknown","team","iron"]"#;
    let saved = |change: fn(&mut Vec<Plan>)| save(stored, change).replace('"', "");
    assert_eq!(saved(|all| _ = all.remove(0)), "[free,unknown,team,iron]");
    assert_eq!(saved(|all| all.truncate(2)), "[gold,free]");
    assert_eq!(saved(|all| all.swap(0, 1)), "[free,gold,unknown,team,iron]");
    assert_eq!(
        saved(|all| all[0] = Plan::Team),
        "[team,free,unknown,team,iron]"
    );
    assert_eq!(
        saved(|all| all.push(Plan::Unknown)),
        "[gold,free,unknown,team,iron,unknown]"
    );
}

#[test]
fn a_set_keeps_the_variants_that_it_has_joined() {
    let saved = |change: fn(&mut HashSet<Plan>)| {
        let saved = save(r#"["gold","free","iron"]"#, change);
        let mut all: Vec<String> = serde_json::from_str(&saved).unwrap();
        all.sort();
        all.join(" ")
    };
    assert_eq!(
        saved(|set| _ = set.insert(Plan::Team)),
        "free gold iron team"
    );
    assert_eq!(saved(|set| _ = set.remove(&Plan::Unknown)), "free");
}

#[test]
fn a_changed_element_keeps_an_unknown_variant_with_its_keys() {
    assert_saved::<Vec<Seat>>([
        r#"[{"plan":"iron","user":"a","count":1},{"plan":"gold","user":"b","count":1,"x":1},
            {"plan":"free","user":"c","count":1,"x":2}]"#,
        r#"[{"plan":"free","user":"c","count":2},{"plan":"unknown","user":"b","count":2}]"#,
        r#"[{"plan":"free","user":"c","count":2},{"plan":"gold","user":"b","count":2,"x":1}]"#,
    ]);
}

#[test]
fn an_untouched_value_keeps_its_key() {
    assert_saved::<Seat>([
        r#"{"tier":"gold","user":"a","count":1,"x":1}"#,
        r#"{"plan":"unknown","user":"a","count":2}"#,
        r#"{"user":"a","count":2,"tier":"gold","x":1}"#,
    ]);
    assert_saved::<BTreeMap<Plan, u8>>([
        r#"{"free":1,"gold":2}"#,
        r#"{"free":3,"unknown":2}"#,
        r#"{"free":3,"gold":2}"#,
    ]);
}

#[test]
fn a_replaced_object_inherits_nothing() {
    #[derive(Serialize, Deserialize)]
    struct Card {
        id: Option<u8>,
        number: u8,
        year: u8,
        is_locked: bool,
    }
    #[derive(Serialize, Deserialize)]
    #[serde(tag = "type")]
    enum Method {
        Card(Card),
    }
    // The stored id, the new values, and whether the token stays.
    for (former, id, number, year, stays) in [
        (Some(1), Some(2), 1, 1, false),
        (Some(1), Some(1), 2, 2, true),
        (None, Some(1), 1, 1, true),
        (None, None, 1, 2, true),
        (None, None, 2, 2, false),
    ] {
        let stored = json!({"type": "Card", "id": former, "number": 1, "year": 1, "is_locked": false, "token": 1});
        let card = || Card {
            id,
            number,
            year,
            is_locked: false,
        };
        let saved = [
            save(&stored.to_string(), |old: &mut Card| *old = card()),
            save(&stored.to_string(), |old| *old = Method::Card(card())),
        ];
        assert_eq!(
            saved.map(|text| text.contains("token")),
            [stays; 2],
            "{id:?} {number} {year}"
        );
    }
}

#[test]
fn only_defaults_with_a_value_need_a_write() {
    #[derive(Serialize, Deserialize)]
    struct Reader {
        plan: Plan,
        note: Option<String>,
        #[serde(default)]
        visits: u8,
        #[serde(default = "Uuid::now_v7")]
        code: Uuid,
    }
    let complete = |stored: Value, is_written| {
        let loaded: Reader = serde_json::from_value(stored.clone()).unwrap();
        let [stored, loaded] =
            [stored, json!(loaded)].map(|it| serde_json::value::to_raw_value(&it).unwrap());
        let (text, is_change) =
            JsonType::of::<Reader>().complete([&stored, &loaded], is_written, &|_| None);
        assert!(!is_change);
        let mut expected: Value = loaded.get().parse().unwrap();
        (expected["plan"], expected["x"]) = (json!("gold"), json!(1));
        text.inspect(|text| assert_eq!(text.get().parse::<Value>().unwrap(), expected))
            .is_some()
    };
    let code = Uuid::nil();
    for is_written in [false, true] {
        assert!(complete(
            json!({"plan": "gold", "x": 1, "visits": 2}),
            is_written
        ));
        let constant = json!({"plan": "gold", "x": 1, "code": code});
        assert_eq!(complete(constant, is_written), is_written);
        let empty = json!({"plan": "gold", "x": 1, "code": code, "visits": 2});
        assert!(!complete(empty, is_written));
    }
}
