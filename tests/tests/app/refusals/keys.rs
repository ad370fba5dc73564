//! Handlers of a consumer with one key template.

use std::convert::identity;

use outbox_runtime::prelude::*;
use outbox_runtime::recurring::Cron;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use super::{app, assert_problems, handled, handlers};

on_each_database!(a_new_key_for_the_later_event_keeps_the_stored_keys);

#[domain_event(version = 1, name = "keys.lent")]
struct Lent {
    book: i64,
}

#[domain_event(version = 2, name = "keys.lent", upcast_from = Lent)]
struct LentV2 {
    book: i64,
}

impl From<Lent> for LentV2 {
    fn from(Lent { book }: Lent) -> Self {
        Self { book }
    }
}

#[domain_event(version = 1, name = "keys.returned")]
struct Returned {
    book: i64,
}

#[domain_event(version = 1, name = "keys.joined")]
struct Joined {}

#[aggregate(persistence = custom, events(LentV2, Returned))]
struct Book {
    id: i64,
    root: AggregateRoot,
}

#[aggregate(persistence = custom, events(Joined))]
struct Reader {
    id: i64,
    root: AggregateRoot,
}

handlers! {
    lend(LentV2, consumer = "keys.same", key = "{event.book}");
    take_back(Returned, consumer = "keys.same", key = "{event.book}");
    with_word(LentV2, consumer = "keys.half", key = "{event.book}", shared_key);
    without_word(Returned, consumer = "keys.half", key = "{event.book}");
    lend_typed(LentV2, consumer = "keys.one-type", key = "{aggregate_type}:{aggregate_id}");
    take_back_typed(Returned, consumer = "keys.one-type", key = "{aggregate_type}:{aggregate_id}");

    lend_by_id(LentV2, consumer = "keys.id", key = "{message_id}");
    take_back_by_id(Returned, consumer = "keys.id", key = "{message_id}");
    lend_by_name(LentV2, consumer = "keys.name", key = "{event.book}:{event_type}");
    take_back_by_name(Returned, consumer = "keys.name", key = "{event.book}:{event_type}");
    lend_v1(Lent, consumer = "keys.versions", key = "{event.book}");
    lend_v2(LentV2, consumer = "keys.versions", key = "{event.book}", versions = 2..=2);
    of_book(LentV2, consumer = "keys.types", key = "{aggregate_type}:{aggregate_id}");
    of_reader(Joined, consumer = "keys.types", key = "{aggregate_type}:{aggregate_id}");
    lend_first(LentV2, consumer = "keys.shared", key = "{event.book}", shared_key);
    take_back_first(Returned, consumer = "keys.shared", key = "{event.book}", shared_key);

    lend_again(LentV2, consumer = "keys.apart", renamed_from = "keys.shared", key = "{event.book}");
    take_back_apart(Returned, consumer = "keys.apart", key = "{event.book}:returned");
}

#[tokio::test]
async fn one_key_for_two_event_types_stops_the_app() {
    let expected = [
        "`keys.same` have the same key `{event.book}`, so only the first of keys.lent and keys.returned",
        "`keys.half` have the same key",
        "`keys.one-type` have the same key",
    ];
    let consumers = &["keys.same", "keys.half", "keys.one-type"];
    assert_problems(consumers, identity, &expected).await;
}

#[tokio::test]
async fn keys_that_differ_or_are_meant_to_be_equal_are_valid() {
    let consumers = &[
        "keys.id",
        "keys.name",
        "keys.versions",
        "keys.types",
        "keys.shared",
    ];
    assert_problems(consumers, identity, &[]).await;
    let nightly = || Cron::new("30 2 * * *", "UTC").unwrap();
    let with_ticks = |app: App<_>| app.recurring("return", nightly(), Returned { book: 1 });
    assert_problems(&["keys.same"], with_ticks, &[]).await;
}

/// `keys.shared` stands for the release that has dropped the second event.
async fn a_new_key_for_the_later_event_keeps_the_stored_keys<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (lent, returned) = (envelope(LentV2 { book: 1 }), envelope(Returned { book: 1 }));
    for (release, expected) in [(&["keys.shared"], (1, 0)), (&["keys.apart"], (1, 1))] {
        let app = TestApp::start(app(&fixture, release)).await.unwrap();
        app.deliver(&lent).await.unwrap();
        app.deliver(&returned).await.unwrap();
        app.handle_all().await.unwrap();
        app.shutdown().await.unwrap();
        let loans = handled(&fixture, Lent::NAME).await;
        assert_eq!((loans, handled(&fixture, Returned::NAME).await), expected);
    }
}
