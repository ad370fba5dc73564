//! A write that is refused leaves the root, the children and the outbox as they were.

use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, on_each_database};

use crate::playlist::{
    Contents, Playlist, PlaylistDb, create, load, record_writes, stored, take_writes,
};
use crate::steps::{add, begin, count, remove, save};

on_each_database!(
    #[ci(all)]
    a_conflict_writes_no_child,
    #[ci(all)]
    a_conflict_of_one_aggregate_writes_no_child_of_another,
    #[ci(all)]
    adding_an_existing_id_writes_no_child,
    #[ci(all)]
    a_child_that_is_gone_is_a_conflict,
    #[ci(all)]
    a_delete_that_misses_its_child_is_a_conflict,
    #[ci(all)]
    a_refused_child_rolls_back_the_root,
    #[ci(all)]
    two_saved_copies_are_reported_as_loaded_twice,
);

/// Saves or removes in a joined transaction, and commits that transaction although the write fails.
async fn fail_and_commit<DB: PlaylistDb>(
    fixture: &Fixture<DB>,
    playlist: &mut Playlist,
    is_removed: bool,
) -> Error {
    let mut transaction = fixture.pool.begin().await.unwrap();
    let uow = fixture.outbox.join(&mut transaction, MessageContext::new());
    let mut uow = uow.await.unwrap();
    match is_removed {
        true => uow.remove(playlist).await.unwrap(),
        false => uow.save(playlist).await.unwrap(),
    }
    let error = uow.commit().await.unwrap_err();
    transaction.commit().await.unwrap();
    error
}

#[track_caller]
fn assert_conflict(error: &Error, id: &str) {
    let is_it = matches!(error, Error::VersionConflict { aggregate_id, .. } if aggregate_id == id);
    assert!(is_it, "{error:?}");
}

async fn a_conflict_writes_no_child<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[1]).await;
    record_writes(&fixture).await;
    // The positions stay, the positions collide, the list is long, and the playlist is removed.
    let changes = [
        Some(Contents::of_revision(1)),
        Some(Contents::of_revision(2)),
        Some(Contents::of_tracks(0..300, "long")),
        None,
    ];
    for change in &changes {
        for (is_joined, has_event) in [(false, false), (false, true), (true, false), (true, true)] {
            let mut stale = load(&fixture, 1).await;
            let other_writer = "UPDATE playlist SET version = version + 1";
            fixture.run_sql(other_writer).await;
            if let Some(contents) = change {
                stale.set(contents);
            }
            if has_event {
                stale.announce();
            }
            let error = match (is_joined, change.is_none()) {
                (true, is_removed) => fail_and_commit(&fixture, &mut stale, is_removed).await,
                (false, true) => remove(&fixture, &mut stale).await.unwrap_err(),
                (false, false) => save(&fixture, &mut stale).await.unwrap_err(),
            };
            assert_conflict(&error, "1");
            let writes = take_writes(&fixture).await;
            assert!(writes.is_empty(), "joined: {is_joined}, {writes:?}");
        }
    }
    assert_eq!(fixture.events().await, 0);
}

async fn a_conflict_of_one_aggregate_writes_no_child_of_another<DB: PlaylistDb>(
    fixture: Fixture<DB>,
) {
    create(&fixture, &[1, 2]).await;
    for (ids, loser) in [([1, 2], 1), ([1, 2], 2), ([2, 1], 1), ([2, 1], 2)] {
        for revision in [1, 2] {
            let mut uow = begin(&fixture).await;
            let playlists = uow.get_many::<Playlist>(&ids).await.unwrap();
            let sql = format!("UPDATE playlist SET version = version + 1 WHERE id = {loser}");
            fixture.run_sql(&sql).await;
            for mut playlist in playlists {
                playlist.set(&Contents::of_revision(revision));
                playlist.announce();
                uow.save(&mut playlist).await.unwrap();
            }
            assert_conflict(&uow.commit().await.unwrap_err(), &loser.to_string());
        }
    }
    for id in [1, 2] {
        assert_eq!(stored(&fixture, id).await, Contents::of_revision(0));
    }
    assert_eq!(fixture.events().await, 0);
}

async fn adding_an_existing_id_writes_no_child<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[]).await;
    let mut empty = Playlist::new(1, &Contents::default());
    add(&fixture, &mut empty).await.unwrap();
    let mut second = Playlist::new(1, &Contents::of_revision(0));
    second.name = "second".to_owned();
    let error = add(&fixture, &mut second).await.unwrap_err();
    assert!(matches!(error, Error::AlreadyExists { .. }), "{error:?}");
    assert_eq!(stored(&fixture, 1).await, Contents::default());
}

async fn a_child_that_is_gone_is_a_conflict<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[1, 2, 3, 4]).await;
    for (id, revision, is_joined) in [(1, 1, false), (2, 2, false), (3, 1, true), (4, 2, true)] {
        let mut playlist = load(&fixture, id).await;
        let delete = format!("DELETE FROM track WHERE playlist_id = {id} AND id = 2");
        fixture.run_sql(&delete).await;
        let before = stored(&fixture, id).await;
        playlist.set(&Contents::of_revision(revision));
        playlist.announce();
        let error = match is_joined {
            true => fail_and_commit(&fixture, &mut playlist, false).await,
            false => save(&fixture, &mut playlist).await.unwrap_err(),
        };
        assert_conflict(&error, &id.to_string());
        assert_eq!(stored(&fixture, id).await, before, "playlist {id}");
    }
    assert_eq!(count(&fixture, "playlist WHERE version = 1").await, 4);
    assert_eq!(fixture.events().await, 0);
}

async fn a_delete_that_misses_its_child_is_a_conflict<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[1]).await;
    let mut playlist = load(&fixture, 1).await;
    fixture.run_sql("UPDATE cover SET id = 7").await;
    let mut contents = Contents::of_revision(0);
    contents.cover = None;
    playlist.set(&contents);
    playlist.announce();
    let error = save(&fixture, &mut playlist).await.unwrap_err();
    assert_conflict(&error, "1");
    assert_eq!(fixture.events().await, 0);
}

async fn a_refused_child_rolls_back_the_root<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[1]).await;
    let index = "CREATE UNIQUE INDEX labels ON tag (label)";
    fixture.run_sql(index).await;
    // Both revisions have equal tags.
    for (revision, is_joined) in [(1, false), (2, false), (1, true), (2, true)] {
        let mut playlist = load(&fixture, 1).await;
        playlist.set(&Contents::of_revision(revision));
        playlist.announce();
        let error = match is_joined {
            true => fail_and_commit(&fixture, &mut playlist, false).await,
            false => save(&fixture, &mut playlist).await.unwrap_err(),
        };
        assert!(matches!(error, Error::Database { .. }), "{error:?}");
        let playlist = load(&fixture, 1).await;
        assert_eq!(playlist.revision, 0, "joined: {is_joined}");
        playlist.assert_whole();
    }
    assert_eq!(fixture.events().await, 0);
}

async fn two_saved_copies_are_reported_as_loaded_twice<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[1]).await;
    for is_flushed in [false, true] {
        let mut uow = begin(&fixture).await;
        let first = uow.get::<Playlist>(&1).await.unwrap();
        let second = uow.get::<Playlist>(&1).await.unwrap();
        for mut copy in [first, second] {
            copy.advance();
            uow.save(&mut copy).await.unwrap();
        }
        let error = match is_flushed {
            true => uow.connection().await.map(drop).unwrap_err(),
            false => uow.commit().await.unwrap_err(),
        };
        let is_it = matches!(
            &error,
            Error::LoadedTwice { aggregate_type: "Playlist", aggregate_id, .. } if aggregate_id == "1"
        );
        assert!(is_it, "{error:?}");
        assert!(!error.is_transient() && !error.is_version_conflict());
        assert!(!outbox_runtime::is_version_conflict(&error));
        assert_eq!(error.failure_kind(), FailureKind::Permanent);
    }
    assert_eq!(stored(&fixture, 1).await, Contents::of_revision(0));
    assert_eq!(fixture.events().await, 0);
}
