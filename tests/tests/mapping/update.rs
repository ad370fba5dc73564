//! `UnitOfWork::update` loads an aggregate, calls a function and saves.

use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, on_each_database};

use crate::playlist::{Playlist, PlaylistDb, create, load};
use crate::steps::begin;

on_each_database!(
    update_saves_and_returns_the_result_of_the_function,
    update_saves_nothing_after_an_error_and_the_unit_of_work_continues,
);

#[derive(Debug, PartialEq)]
struct Refused;

async fn update_saves_and_returns_the_result_of_the_function<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[1]).await;
    let mut uow = begin(&fixture).await;
    uow.update(&1, Playlist::advance).await.unwrap();
    let revision = uow.update(&1, |playlist: &mut Playlist| {
        playlist.advance();
        Ok::<_, Refused>(playlist.revision)
    });
    assert_eq!(revision.await.unwrap(), Ok(2));
    uow.commit().await.unwrap();
    let playlist = load(&fixture, 1).await;
    playlist.assert_whole();
    assert_eq!((playlist.revision, fixture.events().await), (2, 2));
}

async fn update_saves_nothing_after_an_error_and_the_unit_of_work_continues<DB: PlaylistDb>(
    fixture: Fixture<DB>,
) {
    create(&fixture, &[1, 2]).await;
    let mut uow = begin(&fixture).await;
    uow.update(&2, Playlist::advance).await.unwrap();
    // The function has changed the aggregate and raised an event before it fails.
    for id in [1, 2] {
        let refused = uow.update(&id, |playlist: &mut Playlist| {
            playlist.advance();
            Err::<(), _>(Refused)
        });
        assert_eq!(refused.await.unwrap(), Err(Refused));
    }
    let error = uow.update(&3, Playlist::advance).await.unwrap_err();
    assert!(matches!(error, Error::NotFound { .. }), "{error:?}");
    uow.commit().await.unwrap();
    for (id, revision) in [(1, 0), (2, 1)] {
        let playlist = load(&fixture, id).await;
        playlist.assert_whole();
        assert_eq!(playlist.revision, revision);
    }
    assert_eq!(fixture.events().await, 1);
}
