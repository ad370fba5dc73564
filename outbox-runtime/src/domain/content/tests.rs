use time::OffsetDateTime;
use uuid::Uuid;

use super::*;
use crate::domain::{MessageId, Metadata};

fn event(version: u32, payload: &str) -> Message {
    Message {
        metadata: Metadata {
            message_id: MessageId::from_uuid(Uuid::nil()),
            event_type: "Refunded".to_owned(),
            schema_version: version,
            aggregate: None,
            correlation_id: "c".to_owned(),
            causation_id: None,
            producer: "tests".to_owned(),
            occurred_at: OffsetDateTime::UNIX_EPOCH,
            traceparent: None,
            tracestate: None,
            headers: BTreeMap::new(),
        },
        payload: payload.to_owned(),
    }
}

fn differ(one: &Message, other: &Message) -> bool {
    let (one, other) = (Content::of(one), Content::of(other));
    assert_eq!(one.differs_from(&other), other.differs_from(&one));
    one.differs_from(&other)
}

fn encrypted(body: &str) -> String {
    format!("\"pd1.{}.{body}\"", "0f".repeat(16))
}

/// Python's `hashlib` has computed the hashes.
#[test]
fn the_stored_text_never_changes() {
    let content = Content::of(&event(
        2,
        r#"{"order": 7, "lines": [{"sku": "a", "cents": 1.5}]}"#,
    ));
    assert_eq!(
        content.0,
        "2 117f6a7cf0 - 5ea44coc8632c2a6a 3eeb7en7902699be4"
    );
    assert_eq!(content.own_key("7"), "7:2c4a7b890eaec9295e7fbb0fb679f757");
}

#[test]
fn duplicates_are_equal_in_each_spelling() {
    let with_secret = |body| format!(r#"{{"a":{0},"b":[{{"c":{0}}}]}}"#, encrypted(body));
    for (one, other) in [
        (
            r#"{"a":1,"b":{"c":2,"d":3}}"#,
            r#" { "b": {"d": 3, "c": 2}, "a": 1 }"#,
        ),
        (r#"{"a":100,"b":[1.50]}"#, r#"{"a":1e2,"b":[1.5]}"#),
        (r#"{"a":"ä/"}"#, r#"{"\u0061":"\u00e4\/"}"#),
        (r#"{"a":1,"removed":2}"#, r#"{"a":1,"added":3}"#),
        ("{}", r#"{"added":3}"#),
        (&with_secret("one"), &with_secret("other")),
        ("no JSON", "no JSON"),
    ] {
        assert!(!differ(&event(1, one), &event(1, other)), "{one} {other}");
    }
}

#[test]
fn each_other_value_is_another_event() {
    let deep = |value| format!("{}{value}{}", "[".repeat(10_000), "]".repeat(10_000));
    for (one, other) in [
        (r#"{"a":1,"b":100}"#, r#"{"a":1,"b":250}"#),
        (r#"{"a":1,"b":null}"#, r#"{"a":1,"b":0}"#),
        (r#"{"a":1}"#, r#"{"a":"1"}"#),
        (r#"{"a":9007199254740993}"#, r#"{"a":9007199254740992}"#),
        (r#"{"a":[1]}"#, r#"{"a":[1,2]}"#),
        (r#"{"a":["1,2"]}"#, r#"{"a":["1","2"]}"#),
        (r#"{"a":{"x":1}}"#, r#"{"a":{"x":1,"y":2}}"#),
        (r#"{"a":{"Card":{}}}"#, r#"{"a":{"Bank":{}}}"#),
        (r#"{"Paid":{"a":1}}"#, r#"{"Refunded":{"a":1}}"#),
        (r#""Paid""#, r#"{"Refunded":{"a":1}}"#),
        (r#"{"a":"pd1.x.1"}"#, r#"{"a":"pd1.x.2"}"#),
        (&deep(1), &deep(2)),
    ] {
        assert!(differ(&event(1, one), &event(1, other)), "{one} {other}");
    }
}

#[test]
fn between_versions_only_scalars_of_one_type_count() {
    let old = event(1, r#"{"order":1,"price":"1.50","to":{"city":"Ulm"}}"#);
    let new = |order| format!(r#"{{"order":{order},"price":150,"to":{{"town":"Ulm"}}}}"#);
    assert!(!differ(&old, &event(2, &new(1))));
    assert!(!differ(&old, &event(2, r#"{"renamed":1}"#)));
    assert!(differ(&old, &event(2, &new(2))));
}

#[test]
fn the_type_and_the_day_of_the_tick_count() {
    let on = |day: &str| {
        let mut event = event(1, "{}");
        let headers = &mut event.metadata.headers;
        headers.insert(TICK_DAY_HEADER.to_owned(), day.to_owned());
        event
    };
    assert!(differ(&on("2027-03-28"), &on("2027-03-29")));
    assert!(!differ(&on("2027-03-28"), &on("2027-03-28")));
    assert!(!differ(&on("2027-03-28"), &event(1, "{}")));
    let mut other = event(2, "{}");
    other.metadata.event_type = "Paid".to_owned();
    assert!(differ(&event(1, "{}"), &other));
}

#[test]
fn a_changed_field_is_found_in_any_order_and_the_size_is_limited() {
    let mut random = fastrand::Rng::with_seed(1);
    for _ in 0..200 {
        let count = random.usize(1..2 * MAX_FIELDS);
        let mut fields = Vec::from_iter((0..count).map(|name| (name, random.i32(..))));
        let of = |fields: &[(usize, i32)]| {
            let texts = fields
                .iter()
                .map(|(name, value)| format!("\"f{name}\":{value}"));
            event(1, &format!("{{{}}}", Vec::from_iter(texts).join(",")))
        };
        let first = of(&fields);
        assert!(Content::of(&first).0.len() <= 1_200);
        random.shuffle(&mut fields);
        assert!(!differ(&first, &of(&fields)));
        fields[0].1 ^= 1;
        assert!(differ(&first, &of(&fields)));
    }
}
