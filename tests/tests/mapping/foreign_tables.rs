//! Habits of tables that other frameworks have created.

use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, Log, TestDatabase, on_each_database};

use crate::steps::{add, assert_tables_fit, begin, count, get, run_one_of, save};

on_each_database!(
    a_key_is_compared_by_the_rules_of_its_column,
    ids_come_from_the_sequence_in_the_default,
    a_null_version_is_version_zero,
    a_repeated_id_and_an_id_of_zero_are_explained,
);

#[aggregate(table = "member", unique(email), unique(country, nickname))]
pub struct Member {
    #[aggregate(generated)]
    id: i64,
    email: String,
    country: String,
    nickname: Option<String>,
    root: AggregateRoot,
}

const ON_POSTGRES: &str = "
    CREATE EXTENSION IF NOT EXISTS citext;
    CREATE SEQUENCE all_ids START 40;
    CREATE TABLE member (
        id bigint PRIMARY KEY DEFAULT nextval('all_ids'), email citext NOT NULL UNIQUE, country char(3) NOT NULL,
        nickname varchar(3), version bigint, UNIQUE (country, nickname));
    INSERT INTO member VALUES (39, 'Ada@example.com', 'uk', 'ada', 1)";

const ON_MYSQL: &str = "
    CREATE TABLE member (
        id bigint AUTO_INCREMENT PRIMARY KEY, email varchar(99) COLLATE utf8mb4_general_ci NOT NULL UNIQUE,
        country char(3) NOT NULL, nickname varchar(3), version bigint, UNIQUE (country, nickname));
    INSERT INTO member VALUES (39, 'Ada@example.com', 'uk', 'ada', 1)";

const ON_SQLITE: &str = "
    CREATE TABLE member (
        id integer PRIMARY KEY, email text NOT NULL COLLATE NOCASE UNIQUE, country text NOT NULL,
        nickname text, version bigint, UNIQUE (country, nickname));
    INSERT INTO member VALUES (39, 'Ada@example.com', 'uk', 'ada', 1)";

async fn a_key_is_compared_by_the_rules_of_its_column<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Member>,
{
    run_one_of(&fixture, ON_POSTGRES, ON_SQLITE, ON_MYSQL).await;
    let mut uow = begin(&fixture).await;
    for (key, id) in [
        (Member::by_email("ada@EXAMPLE.com"), Some(39)),
        (Member::by_email("eve@example.com"), None),
        (Member::by_country_and_nickname("uk", "ada"), Some(39)),
        (Member::by_country_and_nickname("uk", "Ada"), None),
        // A key that is too long for its column is not truncated.
        (Member::by_country_and_nickname("uk", "adam"), None),
    ] {
        let found = uow.find_by(key).await.unwrap();
        assert_eq!(found.map(|member| member.id), id);
    }
}

async fn ids_come_from_the_sequence_in_the_default<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + outbox_runtime::Generates<Member>,
{
    run_one_of(&fixture, ON_POSTGRES, ON_SQLITE, ON_MYSQL).await;
    assert_tables_fit(&fixture, file!()).await;
    let ids = begin(&fixture).await.next_ids::<Member>(2).await;
    assert_eq!(ids.unwrap(), [40, 41]);
}

async fn a_repeated_id_and_an_id_of_zero_are_explained<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Member>,
{
    run_one_of(&fixture, ON_POSTGRES, ON_SQLITE, ON_MYSQL).await;
    let found = begin(&fixture).await.get_many::<Member>(&[39, 39]).await;
    assert!(matches!(found, Err(Error::RepeatedId { .. })));

    let (log, _guard) = Log::record();
    let mut member = Member {
        id: 0,
        email: "eve@example.com".to_owned(),
        country: "fr".to_owned(),
        nickname: None,
        root: AggregateRoot::new(),
    };
    // MySQL would store another id.
    let added = add(&fixture, &mut member).await;
    assert_eq!(added.is_err(), DB::NAME == "MySQL", "{added:?}");
    let text = log.text();
    assert_eq!(text.matches("from `next_id`").count(), 1, "{text}");
}

async fn a_null_version_is_version_zero<DB: TestDatabase + Stores<Member>>(fixture: Fixture<DB>) {
    run_one_of(&fixture, ON_POSTGRES, ON_SQLITE, ON_MYSQL).await;
    fixture.run_sql("UPDATE member SET version = NULL").await;
    let mut first = get::<Member, _>(&fixture, &39).await.unwrap();
    let mut second = get::<Member, _>(&fixture, &39).await.unwrap();
    save(&fixture, &mut first).await.unwrap();
    let error = save(&fixture, &mut second).await.unwrap_err();
    assert!(matches!(error, Error::VersionConflict { .. }), "{error:?}");
    assert_eq!(count(&fixture, "member WHERE version = 1").await, 1);
}
