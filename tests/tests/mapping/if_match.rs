//! `get_if_match` demands the version that a client has seen.

use std::sync::atomic::{AtomicUsize, Ordering};

use futures_util::future::join_all;
use outbox_runtime::{Error, IfMatch};
use outbox_tests::{Fixture, on_each_database};

use crate::playlist::{Playlist, PlaylistDb, create, load};
use crate::steps::begin;

on_each_database!(
    #[ci(all)]
    of_fifty_edits_of_one_version_one_wins_and_none_is_retried,
    a_weak_tag_is_named_as_the_cause_unless_it_is_accepted,
);

async fn of_fifty_edits_of_one_version_one_wins_and_none_is_retried<DB: PlaylistDb>(
    fixture: Fixture<DB>,
) {
    create(&fixture, &[1]).await;
    let attempts = AtomicUsize::new(0);
    let edit = || async {
        attempts.fetch_add(1, Ordering::Relaxed);
        let mut uow = begin(&fixture).await;
        let mut playlist = uow.get_if_match::<Playlist>(&1, 1).await?;
        playlist.advance();
        uow.save(&mut playlist).await?;
        uow.commit().await
    };
    let results = join_all((0..50).map(|_| fixture.outbox.retry(edit))).await;
    let errors = Vec::from_iter(results.into_iter().filter_map(Result::err));
    assert_eq!((errors.len(), attempts.into_inner()), (49, 50));
    for error in errors {
        assert!(
            matches!(error, Error::VersionMismatch { version: 2, .. }),
            "{error:?}"
        );
        assert!(!error.is_transient());
    }
    let playlist = load(&fixture, 1).await;
    playlist.assert_whole();
    assert_eq!((playlist.revision, fixture.events().await), (1, 1));
}

async fn a_weak_tag_is_named_as_the_cause_unless_it_is_accepted<DB: PlaylistDb>(
    fixture: Fixture<DB>,
) {
    create(&fixture, &[1]).await;
    let load = async |seen: IfMatch| {
        let result = begin(&fixture)
            .await
            .get_if_match::<Playlist>(&1, seen)
            .await;
        result.err().map(|error| {
            (
                error.http_status(),
                error.to_string().contains("accept_weak"),
            )
        })
    };
    let [current, other] = [r#"W/"1""#, r#"W/"2""#].map(|tag| IfMatch::parse(tag).unwrap());
    assert_eq!(load(current.clone()).await, Some((412, true)));
    assert_eq!(load(current.accept_weak()).await, None);
    assert_eq!(load(other.clone()).await, Some((412, false)));
    assert_eq!(load(other.accept_weak()).await, Some((412, false)));
}
