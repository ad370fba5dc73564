//! `find_all`.

use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, on_both_databases};

use crate::playlist::{Playlist, PlaylistDb, create};
use crate::steps::begin;

on_both_databases!(a_query_sees_staged_changes_and_decides_the_order);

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
