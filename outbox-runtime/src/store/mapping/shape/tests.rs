#![allow(dead_code, reason = "the types are only traced")]

use std::collections::HashMap;

use serde::de::DeserializeOwned;

use super::*;
use crate::store::trace::trace;

/// The paths that `New` lacks, with `>` and the successor.
fn lost<Old: DeserializeOwned, New: DeserializeOwned>() -> Vec<String> {
    let (old, new) = (Shape::of_type(trace::<Old>), Shape::of_type(trace::<New>));
    let text = |one: Lost<'_>| format!("{}>{}", one.path, one.successor.unwrap_or_default());
    old.lost_in(&new).into_iter().map(text).collect()
}

#[derive(Deserialize)]
struct Old {
    id: i64,
    discount: Option<i64>,
}

#[derive(Deserialize)]
struct Renamed {
    id: i64,
    percent: Option<i64>,
}

#[derive(Deserialize)]
struct Around<T> {
    inner: T,
    next: Option<Box<Around<T>>>,
}

#[derive(Deserialize)]
enum Variant<T> {
    Empty,
    Full(T),
}

#[derive(Deserialize)]
#[serde(tag = "type")]
enum Tagged<T> {
    Empty,
    Full(T),
}

#[derive(Deserialize)]
#[serde(tag = "type", content = "data")]
enum Adjacent<T> {
    Empty,
    Full(T),
}

#[test]
fn a_renamed_key_is_found_at_each_depth() {
    macro_rules! check {
        ($($outer:ident $(<$key:ty>)? => $path:literal,)*) => {$(
            let expected = [concat!($path, "discount>percent")];
            assert_eq!(lost::<$outer<$($key,)? Old>, $outer<$($key,)? Renamed>>(), expected);
        )*};
    }
    check! {
        Option => "",
        Vec => "*.",
        HashMap<String> => "*.",
        HashMap<u32> => "*.",
        Around => "inner.",
        Variant => "Full.",
        Tagged => "type.Full.",
        Adjacent => "data.Full.",
    }
}

#[test]
fn an_added_or_removed_key_and_an_alias_lose_nothing() {
    #[derive(Deserialize)]
    struct Fewer {
        id: i64,
    }
    #[derive(Deserialize)]
    struct Aliased {
        id: i64,
        #[serde(alias = "discount")]
        percent: Option<i64>,
    }
    assert_eq!(lost::<Old, Fewer>(), [""; 0]);
    assert_eq!(lost::<Fewer, Old>(), [""; 0]);
    assert_eq!(lost::<Old, Aliased>(), [""; 0]);
    assert_eq!(lost::<Old, Value>(), [""; 0]);
    assert_eq!(lost::<Value, Old>(), [""; 0]);
}

#[test]
fn a_renamed_tag_and_a_moved_key_are_lost() {
    #[derive(Deserialize)]
    #[serde(tag = "kind")]
    enum Retagged {
        Empty,
        Full(Old),
    }
    #[derive(Deserialize)]
    struct Inner {
        id: i64,
    }
    #[derive(Deserialize)]
    struct Before {
        inner: Inner,
        discount: Option<i64>,
    }
    #[derive(Deserialize)]
    struct After {
        inner: Old,
    }
    assert_eq!(lost::<Tagged<Old>, Retagged>(), ["type>kind"]);
    assert_eq!(lost::<Before, After>(), ["discount>discount"]);
    assert_eq!(lost::<After, Before>(), ["inner.discount>discount"]);
}

#[test]
fn the_most_similar_variant_is_the_successor() {
    let old = Shape::of_labels(&["active", "wintering"]);
    let new = Shape::of_labels(&["Active", "Wintering"]);
    let successors = old.lost_in(&new).into_iter().map(|one| one.successor);
    assert!(successors.eq([Some("Active"), Some("Wintering")]));
}

#[test]
fn a_removed_variant_is_lost() {
    #[derive(Deserialize)]
    enum Fewer {
        Empty,
    }
    assert_eq!(lost::<Variant<Old>, Fewer>(), ["Full>"]);
    assert_eq!(lost::<Fewer, Variant<Old>>(), [""; 0]);
}

#[test]
fn a_stored_value_is_compared_like_a_type() {
    let new = Shape::of_type(trace::<Vec<Renamed>>);
    for (stored, count) in [
        (json!([{ "id": 1, "discount": 5 }]), 1),
        (json!([{ "id": 1, "discount": 5, "percent": null }]), 0),
        (json!([{ "id": 1 }]), 0),
    ] {
        assert_eq!(Shape::of_value(&stored).lost_in(&new).len(), count);
    }
}
