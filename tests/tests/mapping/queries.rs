//! `find_all`.

use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, cancel_after, on_each_database};

use crate::playlist::{Playlist, PlaylistDb, create};
use crate::steps::{begin, count, is_mysql, is_postgres, is_sqlite};

on_each_database!(
    a_query_sees_staged_changes_and_decides_the_order,
    an_aggregate_that_changes_before_its_load_is_returned_only_if_it_still_matches,
    each_form_of_a_query_selects_its_aggregates,
    a_query_that_writes_has_one_effect,
);

fn names(all: Result<Vec<Playlist>>) -> Vec<String> {
    all.unwrap().into_iter().map(|one| one.name).collect()
}

async fn a_query_sees_staged_changes_and_decides_the_order<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[1, 2, 3]).await;
    let mut uow = begin(&fixture).await;
    uow.update(&2, |one: &mut Playlist| one.name = "z".to_owned())
        .await
        .unwrap();
    let repeated = "SELECT playlist_id FROM track JOIN playlist ON playlist.id = playlist_id ORDER BY name DESC";
    assert_eq!(
        names(uow.find_all(sqlx::query(repeated)).await),
        ["z", "list 3", "list 1"]
    );
    assert_eq!(
        names(
            uow.find_all(sqlx::query("SELECT id + 2 FROM playlist"))
                .await
        ),
        ["list 3"]
    );
    assert!(
        uow.find_all::<Playlist>(sqlx::query("SELECT name FROM playlist"))
            .await
            .is_err()
    );
    assert!(matches!(uow.commit().await, Err(Error::MustRollBack)));
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn workers_skip_what_others_have_locked() {
    let fixture = outbox_tests::postgres().await;
    create(&fixture, &[1, 2, 3]).await;
    let next = || {
        sqlx::query_scalar("SELECT id FROM playlist ORDER BY id LIMIT $1 for update skip locked")
            .bind(2)
    };
    let (mut first, mut second) = (begin(&fixture).await, begin(&fixture).await);
    assert_eq!(names(first.find_all(next()).await), ["list 1", "list 2"]);
    let other = tokio::spawn(async move { names(second.find_all(next()).await) });
    assert_eq!(other.await.unwrap(), ["list 3"]);
}

async fn an_aggregate_that_changes_before_its_load_is_returned_only_if_it_still_matches<
    DB: PlaylistDb,
>(
    fixture: Fixture<DB>,
) {
    create(&fixture, &[1, 2, 3]).await;
    let change =
        "UPDATE playlist SET revision = CASE id WHEN 1 THEN 1 ELSE 0 END, version = version + 1";
    for (sql, fewest) in [
        ("SELECT id FROM playlist WHERE revision = 0;", 2),
        (
            "SELECT id FROM playlist WHERE revision = 0 AND name <> 'x' ORDER BY id LIMIT 1 -- one",
            1,
        ),
        (
            "WITH a AS (SELECT * FROM playlist) SELECT name, version, revision, id FROM a WHERE revision = 0",
            2,
        ),
        (
            "SELECT * FROM playlist JOIN track ON playlist_id = playlist.id WHERE revision = 0",
            2,
        ),
    ] {
        for in_transaction in [false, !is_sqlite::<DB>()] {
            for polls in 1.. {
                fixture.run_sql("UPDATE playlist SET revision = 0").await;
                let mut uow = begin(&fixture).await;
                if in_transaction {
                    uow.connection().await.unwrap();
                }
                let mut find = Box::pin(async {
                    let found = uow.find_all::<Playlist>(sqlx::query(sql)).await.unwrap();
                    assert!(
                        found.len() >= fewest && found.iter().all(|one| one.revision == 0),
                        "{sql}: {found:?}"
                    );
                    uow.raise(crate::playlist::Revised { revision: 0 }).unwrap();
                });
                if !cancel_after(polls, Box::pin(&mut find)).await {
                    break;
                }
                fixture.run_sql(change).await;
                find.await;
                uow.commit().await.unwrap();
            }
        }
    }
}

async fn each_form_of_a_query_selects_its_aggregates<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[1, 2, 3]).await;
    for sql in [
        "SELECT id, name FROM playlist WHERE id > 1 ORDER BY name DESC",
        "SELECT id, id FROM playlist ORDER BY name DESC LIMIT 2",
        "SELECT id + 1, id FROM playlist ORDER BY name DESC LIMIT 2 OFFSET 1",
        "SELECT version, name, id, revision FROM playlist WHERE id > 1 ORDER BY id DESC",
        "SELECT * FROM track JOIN playlist AS p ON playlist_id = p.id WHERE p.id > 1 ORDER BY p.id DESC",
        "SELECT DISTINCT playlist_id FROM track WHERE playlist_id > 1 ORDER BY 1 DESC",
        "SELECT id FROM playlist WHERE id = 2 UNION SELECT 3 ORDER BY id DESC",
        "WITH q AS (SELECT * FROM playlist) SELECT id FROM q WHERE id > 1 ORDER BY name DESC; ",
    ] {
        let mut uow = begin(&fixture).await;
        for _ in 0..2 {
            assert_eq!(
                names(uow.find_all(sqlx::query(sql)).await),
                ["list 3", "list 2"],
                "{sql}"
            );
            uow.connection().await.unwrap();
        }
    }
    let random = match is_mysql::<DB>() {
        true => "SELECT id FROM playlist ORDER BY rand() LIMIT 2",
        false => "SELECT id FROM playlist ORDER BY random() LIMIT 2",
    };
    for _ in 0..10 {
        let query = sqlx::query(random);
        assert_eq!(names(begin(&fixture).await.find_all(query).await).len(), 2);
    }
}

async fn a_query_that_writes_has_one_effect<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[1, 2]).await;
    let claim = "UPDATE playlist SET revision = revision + 1, version = version + 1 WHERE id = 2";
    let mut queries = Vec::new();
    if !is_mysql::<DB>() {
        queries.push(format!("{claim} RETURNING id"));
        queries.push(format!("{claim} RETURNING name, revision, id, version"));
    }
    if is_postgres::<DB>() {
        fixture
            .run_sql(&format!(
                "CREATE FUNCTION claim() RETURNS bigint LANGUAGE sql AS '{claim} RETURNING id'"
            ))
            .await;
        queries.push(format!("WITH c AS ({claim} RETURNING id) SELECT id FROM c"));
        queries.push("SELECT claim()".to_owned());
    }
    for (sql, runs) in queries.into_iter().zip(1..) {
        let mut uow = begin(&fixture).await;
        assert_eq!(
            names(uow.find_all(sqlx::query(sqlx::AssertSqlSafe(sql))).await),
            ["list 2"]
        );
        uow.commit().await.unwrap();
        assert_eq!(
            count(&fixture, &format!("playlist WHERE revision = {runs}")).await,
            1
        );
    }
}
