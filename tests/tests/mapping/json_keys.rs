//! A changed JSON field keeps the keys that its type lacks, and loses those that the type reads but does not write.

use std::mem::take;

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::steps::{get, is_sqlite, save};

on_each_database!(
    #[ci(all)]
    roots_value_objects_and_entities_keep_their_unknown_keys,
    #[ci(all)]
    a_retired_key_is_applied_once
);

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Look {
    #[serde(alias = "colour")]
    color: String,
}

#[value_object]
pub struct Cover {
    pages: i64,
    #[value_object(json)]
    look: Look,
}

#[entity]
pub struct Chapter {
    id: i64,
    #[entity(json)]
    look: Option<Look>,
    title: String,
}

#[aggregate]
pub struct Album {
    id: i64,
    #[aggregate(json)]
    look: Look,
    #[aggregate(embed)]
    cover: Cover,
    #[aggregate(children = "chapter", unordered)]
    chapters: Vec<Chapter>,
    root: AggregateRoot,
}

async fn roots_value_objects_and_entities_keep_their_unknown_keys<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Album>,
{
    let [binary, text] = match is_sqlite::<DB>() {
        false => ["jsonb", "json"],
        true => ["text"; 2],
    };
    let tables = format!(
        r#"CREATE TABLE album (id bigint PRIMARY KEY, look {binary}, cover_pages bigint, cover_look {text}, version bigint);
        CREATE TABLE chapter (id bigint PRIMARY KEY, album_id bigint, look {binary}, title text);
        INSERT INTO album VALUES (1, '{{"colour": "a", "n": 1}}', 2, '{{"color": "a", "n": 2}}', 1);
        INSERT INTO chapter VALUES (1, 1, '{{"color": "a", "n": 0}}', ''), (2, 1, '{{"color": "a", "n": 3}}', ''),
            (3, 1, NULL, '')"#
    );
    fixture.run_sql(&tables).await;
    let stored = "SELECT CAST(look AS text) FROM (
        SELECT 0 AS n, CAST(look AS text) AS look FROM album UNION ALL SELECT 1, CAST(cover_look AS text) FROM album
        UNION ALL SELECT id, CAST(look AS text) FROM chapter) AS looks ORDER BY n";
    let mut album = get::<Album, DB>(&fixture, &1).await.unwrap();
    album.chapters.remove(0);
    // The second save has no load before it.
    for color in ["b", "c"] {
        let look = Look {
            color: color.to_owned(),
        };
        (album.look, album.cover.look) = (look.clone(), look.clone());
        for chapter in &mut album.chapters {
            chapter.look = Some(look.clone());
        }
        save(&fixture, &mut album).await.unwrap();
        let found = fixture.texts(stored).await;
        let found = Vec::from_iter(found.iter().map(|text| text.parse::<Value>().unwrap()));
        let mut expected = Vec::from_iter((1..=3).map(|n| json!({"color": color, "n": n})));
        expected.push(json!({"color": color}));
        assert_eq!(found, expected);
    }
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Funds {
    cents: i64,
    #[serde(default, skip_serializing)]
    voucher: i64,
}

/// Without `PartialEq`, a save can't know whether the voucher was taken.
#[derive(Serialize, Deserialize)]
pub struct Savings(Funds);

#[entity]
pub struct Pocket {
    id: i64,
    visits: i64,
    #[entity(json)]
    funds: Funds,
}

#[aggregate]
pub struct Purse {
    id: i64,
    credited: i64,
    #[aggregate(json)]
    funds: Funds,
    #[aggregate(json)]
    savings: Savings,
    #[aggregate(children = "pocket", unordered)]
    pockets: Vec<Pocket>,
    root: AggregateRoot,
}

async fn a_retired_key_is_applied_once<DB: TestDatabase + Stores<Purse>>(fixture: Fixture<DB>) {
    let json = if is_sqlite::<DB>() { "text" } else { "jsonb" };
    let old = json!({"cents": 100, "voucher": 500, "note": "a"});
    let tables = format!(
        "CREATE TABLE purse (id bigint PRIMARY KEY, credited bigint, funds {json}, savings {json}, version bigint);
        CREATE TABLE pocket (id bigint PRIMARY KEY, purse_id bigint, visits bigint, funds {json});
        INSERT INTO purse VALUES (1, 0, '{old}', '{old}', 1);
        INSERT INTO pocket VALUES (2, 1, 0, '{old}'), (3, 1, 0, '{old}')"
    );
    fixture.run_sql(&tables).await;
    for _ in 0..3 {
        let mut purse = get::<Purse, DB>(&fixture, &1).await.unwrap();
        purse.funds.cents += 1 + take(&mut purse.funds.voucher);
        // The JSON of these fields stays the same. Nothing takes the voucher of the last pocket.
        purse.credited += take(&mut purse.savings.0.voucher);
        purse.credited += take(&mut purse.pockets[0].funds.voucher);
        purse.pockets[1].visits += 1;
        save(&fixture, &mut purse).await.unwrap();
    }
    assert_eq!(fixture.number("SELECT credited FROM purse").await, 1000);
    let stored = "SELECT funds FROM (
        SELECT 0 AS n, CAST(funds AS text) AS funds FROM purse UNION ALL SELECT 1, CAST(savings AS text) FROM purse
        UNION ALL SELECT id, CAST(funds AS text) FROM pocket) AS all_funds ORDER BY n";
    let found = fixture.texts(stored).await;
    let found = Vec::from_iter(found.iter().map(|text| text.parse::<Value>().unwrap()));
    let new = |cents: i64| json!({"cents": cents, "note": "a"});
    assert_eq!(found, [new(603), new(100), new(100), old]);
}
