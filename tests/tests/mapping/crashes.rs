//! A commit that is cancelled or killed stores the root, the children and the events, or none of them.

use std::env;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use outbox_runtime::prelude::*;
use outbox_test_support::{eventually, rng};
use outbox_tests::{Fixture, cancel_after, on_each_database};
use sqlx::{PgPool, SqlitePool};

use crate::playlist::{Playlist, PlaylistDb, create, stored};
use crate::steps::{begin, save};

on_each_database!(
    a_commit_that_is_cancelled_at_any_await_stores_all_or_nothing,
    a_process_that_is_killed_while_it_reorders_children_stores_all_or_nothing,
);

/// The URL of the database for [`child_process`].
const DATABASE: &str = "OUTBOX_MAPPING_DATABASE";

/// Loads the playlist and compares it with its events. The row lock excludes a commit that the server still runs.
async fn load_and_check<DB: PlaylistDb>(fixture: &Fixture<DB>) -> Playlist {
    let mut uow = begin(fixture).await;
    let playlist = uow.get_for_update::<Playlist>(&1).await.unwrap();
    playlist.assert_whole();
    assert_eq!(stored(fixture, 1).await, playlist.contents());
    assert_eq!(fixture.events().await, playlist.revision);
    uow.commit().await.unwrap();
    playlist
}

async fn a_commit_that_is_cancelled_at_any_await_stores_all_or_nothing<DB: PlaylistDb>(
    fixture: Fixture<DB>,
) {
    create(&fixture, &[1]).await;
    let mut cancelled = 0;
    for _ in 0..4 {
        for polls in 1.. {
            let mut playlist = load_and_check(&fixture).await;
            playlist.advance();
            let commit = async {
                // A cancelled commit can still succeed before this one.
                if let Err(error) = save(&fixture, &mut playlist).await {
                    assert!(error.is_version_conflict(), "{error:?}");
                }
            };
            if !cancel_after(polls, commit).await {
                break;
            }
            cancelled += 1;
        }
    }
    assert!(cancelled > 0, "none was cancelled");
    assert!(load_and_check(&fixture).await.revision >= 4);
}

/// The process that the test starts and kills.
#[tokio::test]
#[ignore = "another test starts it as a process"]
async fn child_process() {
    let url = env::var(DATABASE).unwrap();
    #[cfg(feature = "mysql")]
    if url.starts_with("mysql") {
        let pool = sqlx::MySqlPool::connect(&url).await.unwrap();
        return advance_forever(Outbox::new("test", pool)).await;
    }
    if url.starts_with("postgres") {
        let pool = PgPool::connect(&url).await.unwrap();
        advance_forever(Outbox::new("test", pool)).await;
    } else {
        let pool = SqlitePool::connect(&url).await.unwrap();
        advance_forever(Outbox::new("test", pool)).await;
    }
}

async fn advance_forever<DB: PlaylistDb>(outbox: Outbox<DB>) {
    loop {
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        uow.update(&1, Playlist::advance).await.unwrap();
        if let Err(error) = uow.commit().await {
            assert!(error.is_version_conflict(), "{error:?}");
        }
    }
}

/// A child process, which is killed when dropped.
struct Writer(Child);

impl Drop for Writer {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

async fn a_process_that_is_killed_while_it_reorders_children_stores_all_or_nothing<
    DB: PlaylistDb,
>(
    fixture: Fixture<DB>,
) {
    let mut rng = rng();
    create(&fixture, &[1]).await;
    let mut revision = 0;
    for _ in 0..10 {
        let child = Command::new(env::current_exe().unwrap())
            .args(["--ignored", "--exact", "crashes::child_process"])
            .env(DATABASE, &fixture.url)
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .spawn();
        let mut writer = Writer(child.unwrap());
        eventually!(fixture.events().await >= revision + 2);
        tokio::time::sleep(Duration::from_micros(rng.u64(0..10_000))).await;
        assert_eq!(writer.0.try_wait().unwrap(), None, "the process exited");
        drop(writer);
        revision = load_and_check(&fixture).await.revision;
    }
}
