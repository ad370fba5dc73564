//! A save leaves alone what the program has not changed.

use std::collections::BTreeSet;

use outbox_runtime::inbox::Consumer;
use outbox_runtime::prelude::*;
use outbox_runtime::{MappingProblem, entity};
use outbox_tests::{
    DeliveryOutcome, Fixture, MockSubscriber, RunningConsumer, TestDatabase, consumer_options,
    message, on_each_database,
};
use time::OffsetDateTime;

use crate::statements::counted;
use crate::steps::{begin, count, get, is_sqlite, save};

on_each_database!(
    #[ci(all)]
    unchanged_columns_keep_their_spelling_and_the_changes_of_others,
    #[ci(all)]
    values_are_found_in_any_spelling_and_with_duplicates,
    #[ci(all)]
    a_counter_keeps_the_order_of_values,
    #[ci(all)]
    a_long_list_with_missing_positions_is_shifted,
    #[ci(all)]
    equal_positions_are_numbered_and_a_limit_on_them_holds,
    #[ci(all)]
    rounded_values_keep_their_rows,
    #[ci(all)]
    a_move_between_aggregates_is_refused_if_it_loses_data,
    #[ci(all)]
    a_handler_keeps_the_other_rows,
);

#[entity]
pub struct Badge {
    id: i64,
}

#[aggregate]
pub struct Member {
    id: i64,
    city: String,
    story: String,
    since: OffsetDateTime,
    #[aggregate(json)]
    refunds: Option<Vec<i64>>,
    #[aggregate(children = "visit", column = "at")]
    visits: BTreeSet<OffsetDateTime>,
    #[aggregate(children = "wish", column = "item", order_by = "id")]
    wishes: Vec<String>,
    #[aggregate(children = "score", column = "points", position = "place")]
    scores: Vec<i64>,
    #[aggregate(children = "badge", unordered)]
    badges: Vec<Badge>,
    root: AggregateRoot,
}

trait Db: TestDatabase + Stores<Member> {}
impl<DB: TestDatabase + Stores<Member>> Db for DB {}

async fn create<DB: Db>(fixture: &Fixture<DB>, more: &str) -> Member {
    let (time, json, counter) = if is_sqlite::<DB>() {
        ("text", "text", "integer")
    } else {
        ("timestamptz(0)", "json", "serial")
    };
    let tables = format!(
        "CREATE TABLE member (id bigint PRIMARY KEY, city text, story text, since {time}, refunds {json}, version bigint);
         CREATE TABLE visit (member_id bigint, at {time}, host text);
         CREATE TABLE wish (id {counter} PRIMARY KEY, member_id bigint, item text);
         CREATE TABLE score (member_id bigint, points bigint, place int, judge text);
         CREATE TABLE badge (id bigint PRIMARY KEY, member_id bigint);
         INSERT INTO member VALUES (1, 'a', '', '2026-03-01 09:00', NULL, 1), (2, 'a', '', '2026-03-01 09:00', NULL, 1);
         INSERT INTO visit VALUES (1, '2026-03-01 09:00', 'a'), (1, '2026-03-01 09:00', 'b'), (1, '2026-03-02 09:00', 'c');
         INSERT INTO badge VALUES (7, 1);
         {more}"
    );
    fixture.run_sql(&tables).await;
    get::<Member, DB>(fixture, &1).await.unwrap()
}

async fn hosts<DB: Db>(fixture: &Fixture<DB>) -> String {
    fixture
        .texts("SELECT coalesce(host, 'n') FROM visit ORDER BY 1")
        .await
        .concat()
}

async fn unchanged_columns_keep_their_spelling_and_the_changes_of_others<DB: Db>(
    fixture: Fixture<DB>,
) {
    let mut member = create(&fixture, "").await;
    fixture.run_sql("UPDATE member SET story = 'blocked'").await;
    for city in ["b", "a"] {
        member.city = city.to_owned();
        save(&fixture, &mut member).await.unwrap();
        let row = format!(
            "member WHERE id = 1 AND city = '{city}' AND story = 'blocked' AND refunds IS NULL AND since = '2026-03-01 09:00'"
        );
        assert_eq!(count(&fixture, &row).await, 1);
    }
}

async fn values_are_found_in_any_spelling_and_with_duplicates<DB: Db>(fixture: Fixture<DB>) {
    let mut member = create(&fixture, "").await;
    // The save cuts it.
    member
        .visits
        .insert(member.since + time::Duration::milliseconds(999_999_999));
    save(&fixture, &mut member).await.unwrap();
    assert_eq!(hosts(&fixture).await, "abcn");
    member.visits.pop_last();
    save(&fixture, &mut member).await.unwrap();
    assert_eq!(hosts(&fixture).await, "abc");
    member.visits.pop_first();
    save(&fixture, &mut member).await.unwrap();
    assert_eq!(hosts(&fixture).await, "c");

    fixture
        .run_sql("UPDATE visit SET at = '2026-04-01 09:00'")
        .await;
    member.visits.clear();
    assert!(
        save(&fixture, &mut member)
            .await
            .unwrap_err()
            .is_version_conflict()
    );
    assert_eq!(hosts(&fixture).await, "c");
}

async fn a_counter_keeps_the_order_of_values<DB: Db>(fixture: Fixture<DB>) {
    let mut member = create(&fixture, "").await;
    for wishes in ["abab", "aab", "acab", "abca"] {
        member.wishes = wishes.chars().map(String::from).collect();
        save(&fixture, &mut member).await.unwrap();
        assert_eq!(
            get::<Member, DB>(&fixture, &1)
                .await
                .unwrap()
                .wishes
                .concat(),
            wishes
        );
        assert_eq!(count(&fixture, "wish WHERE id = 1").await, 1);
    }
}

async fn a_long_list_with_missing_positions_is_shifted<DB: Db>(fixture: Fixture<DB>) {
    let mut member = create(
        &fixture,
        "INSERT INTO score VALUES (1, 8, NULL, 'ada'), (1, 9, NULL, 'ada')",
    )
    .await;
    member.scores.extend((0..600).map(|n| n / 300));
    save(&fixture, &mut member).await.unwrap();
    member.scores.insert(0, 5);
    save(&fixture, &mut member).await.unwrap();
    assert_eq!(
        get::<Member, DB>(&fixture, &1).await.unwrap().scores,
        member.scores
    );
    assert_eq!(
        count(&fixture, "score WHERE judge = 'ada' AND points > 7").await,
        2
    );
    assert_eq!(
        fixture
            .number("SELECT count(DISTINCT place) FROM score")
            .await,
        603
    );
}

async fn equal_positions_are_numbered_and_a_limit_on_them_holds<DB: Db>(fixture: Fixture<DB>) {
    let table = "DROP TABLE score;
        CREATE TABLE score (member_id bigint, points bigint, place int CHECK (place BETWEEN 0 AND 2), UNIQUE (points, place));
        INSERT INTO score VALUES (1, 7, 0), (1, 8, 0)";
    let mut member = create(&fixture, table).await;
    for (scores, stored) in [([7, 8, 9], "70 81 92"), ([9, 8, 7], "72 81 90")] {
        member.scores = scores.into();
        save(&fixture, &mut member).await.unwrap();
        assert_eq!(
            fixture
                .texts("SELECT points || '' || place FROM score ORDER BY 1")
                .await
                .join(" "),
            stored
        );
    }
}

async fn rounded_values_keep_their_rows<DB: Db>(fixture: Fixture<DB>) {
    let mut member = create(&fixture, "").await;
    member
        .visits
        .extend([5_100, 6_100].map(|millis| member.since + time::Duration::milliseconds(millis)));
    save(&fixture, &mut member).await.unwrap();
    fixture
        .run_sql("UPDATE visit SET host = 'x' WHERE host IS NULL")
        .await;
    member.visits.pop_first();
    save(&fixture, &mut member).await.unwrap();
    assert_eq!(hosts(&fixture).await, "cxx");
}

async fn a_move_between_aggregates_is_refused_if_it_loses_data<DB: Db>(fixture: Fixture<DB>) {
    create(&fixture, "").await;
    let move_badge = async |from, to, removes| {
        let outbox = Outbox::new("test", fixture.pool.clone());
        let mut uow = outbox.begin(MessageContext::new()).await?;
        let (mut from, mut to) = (
            uow.get::<Member>(&from).await?,
            uow.get::<Member>(&to).await?,
        );
        to.badges.append(&mut from.badges);
        if removes {
            uow.remove(&mut from).await?
        } else {
            uow.save(&mut from).await?
        }
        uow.connection().await?;
        let saved = uow.save(&mut to).await;
        saved.and(uow.commit().await)
    };
    move_badge(1, 2, false).await.unwrap();
    for (change, name) in [
        ("ALTER TABLE badge ADD COLUMN author text", "`author`"),
        (
            "CREATE TABLE remark (badge_id bigint REFERENCES badge ON DELETE CASCADE)",
            "`remark`",
        ),
    ] {
        fixture.run_sql(change).await;
        for removes in [false, true] {
            let error = move_badge(2, 1, removes).await.unwrap_err();
            assert!(
                matches!(&error, Error::Mapping { problem: MappingProblem::MovedChild { lost, .. }, .. } if lost.contains(name)),
                "{error}"
            );
            assert_eq!(count(&fixture, "badge WHERE member_id = 2").await, 1);
        }
    }
}

#[domain_event(version = 1)]
struct Visited {
    days: i64,
}

#[idempotent_handler(consumer = "members.visit", key = "{message_id}")]
async fn visit<DB: Stores<Member>>(
    event: Envelope<Visited>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    let mut member = uow.get::<Member>(&1).await?;
    member
        .visits
        .extend([event.days, 99].map(|days| member.since + time::Duration::days(days)));
    uow.save(&mut member).await?;
    member.visits.pop_last();
    uow.save(&mut member).await
}

async fn a_handler_keeps_the_other_rows<DB: Db>(fixture: Fixture<DB>) {
    create(&fixture, "").await;
    let subscriber = MockSubscriber::new();
    let consumer =
        Consumer::new(fixture.outbox.clone(), subscriber.clone()).with_options(consumer_options());
    let running = RunningConsumer::start(consumer.select_consumers(|name| name == "members.visit"));
    for outcome in
        [2, 3, 4].map(|days| subscriber.deliver(&message(&Visited { days }, "sender", days)))
    {
        assert_eq!(outcome.await.unwrap(), DeliveryOutcome::Acknowledged);
    }
    running.stop().await.unwrap();
    assert_eq!(hosts(&fixture).await, "abcnnn");
    assert_eq!(count(&fixture, "member WHERE refunds IS NULL").await, 2);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_small_change_is_one_round_trip_and_leaves_a_long_text_in_place() {
    let (fixture, trips) = counted(&outbox_tests::postgres().await).await;
    create(&fixture, "UPDATE member SET story = (SELECT string_agg(md5(n::text), '') FROM generate_series(1, 6250) n)").await;
    let toast = fixture
        .texts("SELECT reltoastrelid::regclass::text FROM pg_class WHERE oid = 'member'::regclass")
        .await;
    let chunks = format!("SELECT max(chunk_id::bigint) FROM {}", toast[0]);
    let (before, mut counts) = (fixture.number(&chunks).await, Vec::new());
    for _ in 0..2 {
        trips.take();
        let mut uow = begin(&fixture).await;
        let mut member = uow.get::<Member>(&1).await.unwrap();
        member.city.push('!');
        member.visits.pop_first();
        uow.save(&mut member).await.unwrap();
        uow.commit().await.unwrap();
        counts.push(trips.take());
    }
    assert_eq!((counts[1], fixture.number(&chunks).await), (2, before));
}
