//! A load returns the root and the children of one version.

use std::cell::Cell;
use std::collections::BTreeSet;

use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, on_each_database};

use crate::playlist::{Playlist, PlaylistDb, create, load};
use crate::steps::{begin, save};

on_each_database!(
    #[slow]
    loads_beside_a_writer_never_mix_versions
);

const LOADS: usize = 120;
/// Minimum number of different revisions that the loads must see.
const REVISIONS: usize = 20;

async fn loads_beside_a_writer_never_mix_versions<DB: PlaylistDb>(fixture: Fixture<DB>) {
    create(&fixture, &[1, 2]).await;
    for is_locked in [false, true] {
        let is_done = Cell::new(false);
        let writer = async {
            let mut playlist = load(&fixture, 1).await;
            while !is_done.get() {
                playlist.advance();
                save(&fixture, &mut playlist).await.unwrap();
            }
        };
        let reader = async {
            let (mut loads, mut revisions) = (0, BTreeSet::new());
            while loads < LOADS || revisions.len() < REVISIONS {
                loads += 1;
                let mut uow = begin(&fixture).await;
                let playlist: Option<Playlist> = match (is_locked, loads % 3) {
                    (true, _) => uow.find_for_update::<Playlist>(&1).await.unwrap(),
                    (false, 0) => uow.find::<Playlist>(&1).await.unwrap(),
                    (false, 1) => uow.find_by(Playlist::by_name("list 1")).await.unwrap(),
                    (false, _) => uow.get_many::<Playlist>(&[2, 1]).await.unwrap().pop(),
                };
                uow.rollback().await.unwrap();
                let playlist = playlist.unwrap();
                playlist.assert_whole();
                revisions.insert(playlist.revision);
            }
            is_done.set(true);
        };
        tokio::join!(Box::pin(writer), Box::pin(reader));
    }
}

/// The snapshot of the statement that waits for the lock is older than the root that it returns.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_load_that_waits_for_a_row_lock_returns_the_children_of_the_lock_holder() {
    let fixture = outbox_tests::postgres().await;
    create(&fixture, &[1]).await;
    let mut writer = begin(&fixture).await;
    let mut playlist = writer.get::<Playlist>(&1).await.unwrap();
    playlist.advance();
    writer.save(&mut playlist).await.unwrap();
    writer.connection().await.unwrap();

    let mut reader = begin(&fixture).await;
    let commit = async {
        let waiting = "SELECT count(*) FROM pg_stat_activity
                       WHERE datname = current_database() AND wait_event_type = 'Lock'";
        fixture.wait_for(waiting, 1).await;
        writer.commit().await.unwrap();
    };
    let (loaded, ()) = tokio::join!(reader.get_for_update::<Playlist>(&1), commit);
    let loaded = loaded.unwrap();
    assert_eq!(loaded.root().version(), 2);
    loaded.assert_whole();
}
