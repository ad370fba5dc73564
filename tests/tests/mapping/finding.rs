//! Loads by a unique key, and what a violation of a unique index is reported as.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use futures_util::future::join_all;
use outbox_runtime::prelude::*;
use outbox_runtime::{MappingProblem, is_version_conflict};
use outbox_tests::{Fixture, on_each_database};
use tokio::sync::Barrier;

use crate::playlist::{Contents, Playlist, PlaylistDb, TABLES, create, load};
use crate::steps::{add, begin, count, is_sqlite, save};

on_each_database!(
    #[ci(all)]
    find_by_sees_staged_changes,
    #[ci(all)]
    ten_of_ten_races_to_find_or_create_succeed_under_retry,
    #[ci(all)]
    a_write_that_violates_a_missed_key_is_a_transient_conflict,
    #[ci(all)]
    other_violations_are_database_errors_that_name_their_constraint,
    #[ci(all)]
    a_key_that_matches_two_rows_is_an_error,
);

async fn id_of<DB: PlaylistDb>(uow: &mut UnitOfWork<'_, DB>, name: &str) -> Option<i64> {
    let found = uow.find_by(Playlist::by_name(name)).await.unwrap();
    found.map(|playlist| *playlist.id())
}

fn named(id: i64, name: &str) -> Playlist {
    let mut playlist = Playlist::new(id, &Contents::of_revision(0));
    name.clone_into(&mut playlist.name);
    playlist
}

async fn find_by_sees_staged_changes<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[1]).await;
    let mut uow = begin(&fixture).await;
    assert_eq!(id_of(&mut uow, "added").await, None);
    uow.add(&mut named(2, "added")).await.unwrap();
    assert_eq!(id_of(&mut uow, "added").await, Some(2));

    let found = uow.find_by(Playlist::by_name("list 1")).await.unwrap();
    let mut playlist = found.unwrap();
    playlist.assert_whole();
    playlist.name = "renamed".to_owned();
    playlist.advance();
    uow.save(&mut playlist).await.unwrap();
    assert_eq!(id_of(&mut uow, "list 1").await, None);
    assert_eq!(id_of(&mut uow, "renamed").await, Some(1));

    uow.remove(&mut playlist).await.unwrap();
    assert_eq!(id_of(&mut uow, "renamed").await, None);
    uow.commit().await.unwrap();
    assert_eq!(fixture.texts("SELECT name FROM playlist").await, ["added"]);
}

/// Two callers that look for one name.
struct Race {
    name: String,
    /// Both callers miss the name before one of them adds it.
    missed: Barrier,
    attempts: AtomicUsize,
}

async fn find_or_create<DB: PlaylistDb>(outbox: &Outbox<DB>, race: &Race, id: i64) -> Result<i64> {
    race.attempts.fetch_add(1, Ordering::Relaxed);
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let key = Playlist::by_name(&race.name);
    if let Some(playlist) = uow.find_by(key).await? {
        return Ok(*playlist.id());
    }
    race.missed.wait().await;
    let mut playlist = named(id, &race.name);
    playlist.announce();
    uow.add(&mut playlist).await?;
    uow.commit().await.map(|()| id)
}

async fn ten_of_ten_races_to_find_or_create_succeed_under_retry<DB: PlaylistDb>(
    fixture: Fixture<DB>,
) {
    create(&fixture, &[]).await;
    for round in 0..10_i64 {
        let race = Arc::new(Race {
            name: format!("race {round}"),
            missed: Barrier::new(2),
            attempts: AtomicUsize::new(0),
        });
        let callers = [2 * round, 2 * round + 1].map(|id| {
            let (outbox, race) = (fixture.outbox.clone(), Arc::clone(&race));
            tokio::spawn(async move {
                let found = outbox.retry(|| find_or_create(&outbox, &race, id)).await;
                found.unwrap()
            })
        });
        let ids = join_all(callers).await;
        let ids: Vec<i64> = ids.into_iter().map(Result::unwrap).collect();
        assert_eq!(ids[0], ids[1]);
        assert_eq!(race.attempts.load(Ordering::Relaxed), 3);
    }
    assert_eq!(count(&fixture, "playlist").await, 10);
    assert_eq!(count(&fixture, "track").await, 50);
    assert_eq!(fixture.events().await, 10);
}

async fn a_write_that_violates_a_missed_key_is_a_transient_conflict<DB: PlaylistDb>(
    fixture: Fixture<DB>,
) {
    create(&fixture, &[1]).await;
    for (winner, is_new, is_flushed) in [(2, true, false), (3, true, true), (4, false, false)] {
        let name = format!("wanted by {winner}");
        let mut uow = begin(&fixture).await;
        assert_eq!(id_of(&mut uow, &name).await, None);
        add(&fixture, &mut named(winner, &name)).await.unwrap();
        if is_new {
            uow.add(&mut named(9, &name)).await.unwrap();
        } else {
            let mut playlist = uow.get::<Playlist>(&1).await.unwrap();
            playlist.name = name;
            uow.save(&mut playlist).await.unwrap();
        }
        let error = match is_flushed {
            true => uow.connection().await.map(drop).unwrap_err(),
            false => uow.commit().await.unwrap_err(),
        };
        let is_it = matches!(
            error,
            Error::KeyConflict {
                aggregate_type: "Playlist",
                ..
            }
        );
        assert!(is_it, "{error:?}");
        assert!(error.is_version_conflict() && error.is_transient() && is_version_conflict(&error));
        assert_eq!(error.failure_kind(), FailureKind::Transient);
        let text = error.to_string();
        assert!(text.contains("name") && !text.contains("wanted"), "{text}");
    }
    assert_eq!(count(&fixture, "playlist WHERE version = 1").await, 4);
}

#[track_caller]
fn assert_violates(error: &Error, constraint: &str) {
    assert!(matches!(error, Error::Database { .. }), "{error:?}");
    assert!(!error.is_transient() && !is_version_conflict(error));
    assert_eq!(error.constraint(), Some(constraint));
}

async fn other_violations_are_database_errors_that_name_their_constraint<DB: PlaylistDb>(
    fixture: Fixture<DB>,
) {
    create(&fixture, &[1]).await;
    let [of_name, of_revision] = match is_sqlite::<DB>() {
        false => ["playlist_name", "revisions"],
        true => ["playlist.name", "playlist.revision"],
    };
    // The unit of work has not looked for the key.
    let error = add(&fixture, &mut named(2, "list 1")).await.unwrap_err();
    assert_violates(&error, of_name);

    // It has missed the key, and violates another index.
    let index = "CREATE UNIQUE INDEX revisions ON playlist (revision)";
    fixture.run_sql(index).await;
    let mut uow = begin(&fixture).await;
    assert_eq!(id_of(&mut uow, "free").await, None);
    uow.add(&mut named(2, "free")).await.unwrap();
    assert_violates(&uow.commit().await.unwrap_err(), of_revision);

    let mut stale = load(&fixture, 1).await;
    fixture.run_sql("UPDATE playlist SET version = 2").await;
    let error = save(&fixture, &mut stale).await.unwrap_err();
    assert_eq!(error.constraint(), None);
}

async fn a_key_that_matches_two_rows_is_an_error<DB: PlaylistDb>(fixture: Fixture<DB>) {
    let tables = TABLES.replace("UNIQUE (name)", "CHECK (name <> '')");
    let rows = "INSERT INTO playlist VALUES (1, 'equal', 0, 1), (2, 'equal', 0, 1)";
    fixture.run_sql(&format!("{tables}; {rows}")).await;
    let mut uow = begin(&fixture).await;
    let error = uow.find_by(Playlist::by_name("equal")).await.unwrap_err();
    let is_it = matches!(
        error,
        Error::Mapping {
            problem: MappingProblem::KeyNotUnique { .. },
            ..
        }
    );
    assert!(is_it, "{error:?}");
}
