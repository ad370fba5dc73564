//! Which rows of children a save writes, and what a load returns.

use outbox_runtime::MappingProblem;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, on_each_database};

use crate::playlist::{
    Contents, Playlist, PlaylistDb, create, load, record_writes, stored, take_writes,
};
use crate::steps::{add, assert_tables_fit, begin, count, get, remove, save};

on_each_database!(
    #[ci(all)]
    only_changed_rows_are_written,
    #[ci(all)]
    a_change_of_children_alone_increases_the_version,
    #[ci(all)]
    a_new_child_can_take_the_unique_value_of_a_deleted_or_changed_one,
    #[ci(all)]
    a_unique_value_moves_between_children_in_two_saves,
    #[ci(all)]
    reordered_entities_keep_their_rows,
    #[ci(all)]
    positions_with_gaps_stay_if_a_child_is_appended,
    #[ci(all)]
    two_children_with_one_id_are_refused,
    #[ci(all)]
    two_rows_for_an_option_fail_the_load,
    #[ci(all)]
    a_root_that_was_not_loaded_can_not_be_saved,
    #[ci(all)]
    remove_deletes_only_its_own_children,
    #[ci(all)]
    loads_see_staged_children,
    #[ci(all)]
    a_rollback_to_a_savepoint_invalidates_the_saved_children,
    #[ci(all)]
    get_many_gives_each_aggregate_its_children,
    three_thousand_children_are_added_changed_reversed_and_removed,
);

async fn only_changed_rows_are_written<DB: PlaylistDb>(fixture: Fixture<DB>) {
    type Change = fn(&mut Contents);
    let changes: [(Change, &[&str]); 9] = [
        (|_| {}, &[]),
        (|new| new.tracks[1].1.push('!'), &["update track 2"]),
        (
            |new| new.tracks.push((5, "new".to_owned())),
            &["insert track 5"],
        ),
        (|new| new.tracks.truncate(5), &["delete track 5"]),
        (
            |new| new.tracks[2].0 = 9,
            &["delete track 3", "insert track 9"],
        ),
        (|new| new.tags.push("r0".to_owned()), &["insert tag r0"]),
        (
            |new| new.cover = Some((1, "other".to_owned())),
            &["update cover 1"],
        ),
        (
            |new| new.cover = Some((2, "other".to_owned())),
            &["delete cover 1", "insert cover 2"],
        ),
        (|new| new.cover = None, &["delete cover 2"]),
    ];
    // The children of both playlists have the same ids.
    create(&fixture, &[1, 2]).await;
    assert_tables_fit(&fixture, crate::playlist::FILE).await;
    record_writes(&fixture).await;
    let mut contents = Contents::of_revision(0);
    for (change, writes) in changes {
        change(&mut contents);
        let mut playlist = load(&fixture, 1).await;
        playlist.set(&contents);
        save(&fixture, &mut playlist).await.unwrap();
        assert_eq!(take_writes(&fixture).await, writes);
        assert_eq!(stored(&fixture, 1).await, contents);
    }
    load(&fixture, 2).await.assert_whole();
}

async fn a_change_of_children_alone_increases_the_version<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[1]).await;
    let mut playlist = load(&fixture, 1).await;
    playlist.tracks[0].title.push('!');
    for version in [2, 3] {
        save(&fixture, &mut playlist).await.unwrap();
        let stored = fixture.number("SELECT version FROM playlist").await;
        assert_eq!((stored, playlist.root().version()), (version, version));
    }
}

/// Adds a playlist whose tracks 1 and 2 have the unique titles `a` and `b`.
async fn with_unique_titles<DB: PlaylistDb>(fixture: &Fixture<DB>) -> Playlist {
    create(fixture, &[]).await;
    let index = "CREATE UNIQUE INDEX titles ON track (playlist_id, title)";
    fixture.run_sql(index).await;
    let mut playlist = Playlist::new(1, &titled(&[(1, "a"), (2, "b")]));
    add(fixture, &mut playlist).await.unwrap();
    playlist
}

fn titled(tracks: &[(i64, &str)]) -> Contents {
    let owned = |&(id, title): &(i64, &str)| (id, title.to_owned());
    Contents {
        tracks: tracks.iter().map(owned).collect(),
        ..Contents::default()
    }
}

async fn a_new_child_can_take_the_unique_value_of_a_deleted_or_changed_one<DB: PlaylistDb>(
    fixture: Fixture<DB>,
) {
    let mut playlist = with_unique_titles(&fixture).await;
    // Only this order works: delete 2, update 1, insert 3.
    let contents = titled(&[(1, "b"), (3, "a")]);
    playlist.set(&contents);
    save(&fixture, &mut playlist).await.unwrap();
    assert_eq!(stored(&fixture, 1).await, contents);
}

async fn a_unique_value_moves_between_children_in_two_saves<DB: PlaylistDb>(fixture: Fixture<DB>) {
    let mut playlist = with_unique_titles(&fixture).await;
    let mut uow = begin(&fixture).await;
    for tracks in [[(1, "a"), (2, "c")], [(1, "b"), (2, "c")]] {
        playlist.set(&titled(&tracks));
        uow.save(&mut playlist).await.unwrap();
    }
    uow.commit().await.unwrap();
    assert_eq!(stored(&fixture, 1).await, titled(&[(1, "b"), (2, "c")]));
}

const POSITIONS: &str = "SELECT id || '@' || position FROM track ORDER BY position";

async fn reordered_entities_keep_their_rows<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[1]).await;
    assert_eq!(count(&fixture, "track WHERE plays = 7").await, 5);
    let references = "
        UPDATE track SET plays = id;
        CREATE TABLE favourite (playlist_id bigint, track_id bigint,
            FOREIGN KEY (playlist_id, track_id) REFERENCES track (playlist_id, id) ON DELETE CASCADE);
        INSERT INTO favourite SELECT playlist_id, id FROM track";
    fixture.run_sql(references).await;
    let mut playlist = load(&fixture, 1).await;
    playlist.tracks.swap(0, 1);
    playlist.tracks[2..].rotate_left(1);
    save(&fixture, &mut playlist).await.unwrap();
    let positions = ["2@0", "1@1", "4@2", "100@3", "3@4"];
    assert_eq!(fixture.texts(POSITIONS).await, positions);
    assert_eq!(count(&fixture, "track WHERE plays = id").await, 5);
    assert_eq!(count(&fixture, "favourite").await, 5);
}

async fn positions_with_gaps_stay_if_a_child_is_appended<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[]).await;
    let rows = "
        INSERT INTO playlist VALUES (1, 'list', 0, 1);
        INSERT INTO track (playlist_id, id, title, position) VALUES (1, 7, 'a', 1), (1, 5, 'b', 2), (1, 6, 'c', 30)";
    fixture.run_sql(rows).await;
    let mut playlist = load(&fixture, 1).await;
    playlist.tracks[1].title.push('!');
    save(&fixture, &mut playlist).await.unwrap();
    assert_eq!(fixture.texts(POSITIONS).await, ["7@1", "5@2", "6@30"]);

    playlist.set(&titled(&[(7, "a"), (5, "b!"), (6, "c"), (8, "d")]));
    save(&fixture, &mut playlist).await.unwrap();
    assert_eq!(
        fixture.texts(POSITIONS).await,
        ["7@1", "5@2", "6@30", "8@31"]
    );
}

async fn two_children_with_one_id_are_refused<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[1]).await;
    let contents = Contents::of_tracks([1, 2, 3, 2], "twice");
    let mut loaded = load(&fixture, 1).await;
    loaded.set(&contents);
    let mut new = Playlist::new(2, &contents);
    let saved = begin(&fixture).await.save(&mut loaded).await;
    let added = begin(&fixture).await.add(&mut new).await;
    for error in [saved.unwrap_err(), added.unwrap_err()] {
        let is_it = matches!(
            &error,
            Error::Mapping {
                aggregate_type: "Playlist",
                problem: MappingProblem::DuplicateChild { field, first: 1, second: 3, .. },
                ..
            } if *field == "tracks"
        );
        assert!(is_it && !error.is_transient(), "{error:?}");
        assert_eq!(error.failure_kind(), FailureKind::Permanent);
    }
    load(&fixture, 1).await.assert_whole();
}

async fn two_rows_for_an_option_fail_the_load<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[1, 2]).await;
    // On MySQL, the foreign key needs an index.
    fixture
        .run_sql("CREATE INDEX covers ON cover (playlist_id, id)")
        .await;
    fixture.drop_index("one_cover", "cover").await;
    let second = "INSERT INTO cover VALUES (1, 2, 'second')";
    fixture.run_sql(second).await;
    let error = get::<Playlist, DB>(&fixture, &1).await.unwrap_err();
    assert!(matches!(error, Error::Database { .. }), "{error:?}");
    assert!(format!("{error:?}").contains("cover"), "{error:?}");
    load(&fixture, 2).await.assert_whole();
}

async fn a_root_that_was_not_loaded_can_not_be_saved<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[1]).await;
    let mut playlist = Playlist::new(1, &Contents::default());
    *playlist.root_mut() = AggregateRoot::at_version(1);
    let error = save(&fixture, &mut playlist).await.unwrap_err();
    let is_it = matches!(
        error,
        Error::Mapping {
            problem: MappingProblem::ChildrenNotLoaded,
            ..
        }
    );
    assert!(is_it, "{error:?}");
    load(&fixture, 1).await.assert_whole();
}

async fn remove_deletes_only_its_own_children<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[1, 2]).await;
    let mut playlist = load(&fixture, 1).await;
    // The stored children count, not those in memory.
    playlist.set(&Contents::of_tracks([50], "never stored"));
    playlist.announce();
    remove(&fixture, &mut playlist).await.unwrap();
    assert_eq!(stored(&fixture, 1).await, Contents::default());
    assert_eq!(count(&fixture, "playlist").await, 1);
    assert_eq!(fixture.events().await, 1);
    load(&fixture, 2).await.assert_whole();
}

async fn loads_see_staged_children<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[]).await;
    let mut uow = begin(&fixture).await;
    let mut playlist = Playlist::new(1, &Contents::of_revision(0));
    uow.add(&mut playlist).await.unwrap();
    for revision in 0..3 {
        let mut playlist = uow.get::<Playlist>(&1).await.unwrap();
        assert_eq!(playlist.contents(), Contents::of_revision(revision));
        playlist.advance();
        uow.save(&mut playlist).await.unwrap();
    }
    assert_eq!(count(&fixture, "track").await, 0);
    uow.commit().await.unwrap();
    assert_eq!(stored(&fixture, 1).await, Contents::of_revision(3));
}

async fn a_rollback_to_a_savepoint_invalidates_the_saved_children<DB: PlaylistDb>(
    fixture: Fixture<DB>,
) {
    create(&fixture, &[1]).await;
    let mut uow = begin(&fixture).await;
    let mut playlist = uow.get::<Playlist>(&1).await.unwrap();
    let savepoint = uow.savepoint().await.unwrap();
    playlist.advance();
    uow.save(&mut playlist).await.unwrap();
    uow.connection().await.unwrap();
    uow.rollback_to(savepoint).await.unwrap();
    let error = uow.save(&mut playlist).await.unwrap_err();
    assert!(matches!(error, Error::NotCommitted { .. }), "{error:?}");
    uow.commit().await.unwrap();
    assert_eq!(stored(&fixture, 1).await, Contents::of_revision(0));
}

async fn get_many_gives_each_aggregate_its_children<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[]).await;
    let contents = |id: i64| match id % 4 {
        0 => Contents::default(),
        _ => Contents::of_revision(id),
    };
    let ids: Vec<i64> = (1..=12).rev().collect();
    let mut uow = begin(&fixture).await;
    for id in &ids {
        let mut playlist = Playlist::new(*id, &contents(*id));
        uow.add(&mut playlist).await.unwrap();
    }
    uow.commit().await.unwrap();
    let mut uow = begin(&fixture).await;
    let found = uow.get_many::<Playlist>(&ids).await.unwrap();
    let found: Vec<_> = found.iter().map(Playlist::contents).collect();
    assert_eq!(found, ids.into_iter().map(contents).collect::<Vec<_>>());
}

async fn three_thousand_children_are_added_changed_reversed_and_removed<DB: PlaylistDb>(
    fixture: Fixture<DB>,
) {
    create(&fixture, &[]).await;
    let mut contents = Contents::of_tracks(0..3_000, "first");
    contents.tags = vec!["equal".to_owned(); 3_000];
    let mut playlist = Playlist::new(1, &contents);
    add(&fixture, &mut playlist).await.unwrap();
    for next in [
        Contents::of_tracks(0..3_000, "second"),
        Contents::of_tracks((300..3_300).rev(), "second"),
    ] {
        playlist = load(&fixture, 1).await;
        assert_eq!(playlist.contents(), contents);
        contents = next;
        playlist.set(&contents);
        playlist.announce();
        save(&fixture, &mut playlist).await.unwrap();
    }
    assert_eq!(stored(&fixture, 1).await, contents);
    assert_eq!(fixture.events().await, 2);
    remove(&fixture, &mut playlist).await.unwrap();
    assert_eq!(count(&fixture, "track").await, 0);
}
