//! Saves are written in the order of calls, and lock their rows in the order of ids.

use futures_util::future::join_all;
use outbox_runtime::prelude::*;
use outbox_tests::bank::{Account, id};
use outbox_tests::{Fixture, on_each_database};

use crate::playlist::{Contents, Playlist, PlaylistDb, create, load};
use crate::steps::{begin, count};

on_each_database!(
    a_unique_value_moves_between_aggregates_in_both_directions,
    a_new_aggregate_takes_the_unique_value_of_a_removed_one,
    opposite_transfers_never_deadlock,
    opposite_transfers_with_reordered_children_never_deadlock,
);

async fn a_unique_value_moves_between_aggregates_in_both_directions<DB: PlaylistDb>(
    fixture: Fixture<DB>,
) {
    create(&fixture, &[1, 2]).await;
    for in_transaction in [false, true] {
        for (from, to) in [(1, 2), (2, 1)] {
            let mut uow = begin(&fixture).await;
            if in_transaction {
                uow.connection().await.unwrap();
            }
            for (id, name) in [(from, format!("former {from}")), (to, "list 1".to_owned())] {
                let mut playlist = uow.get::<Playlist>(&id).await.unwrap();
                playlist.name = name;
                playlist.advance();
                uow.save(&mut playlist).await.unwrap();
            }
            uow.commit().await.unwrap();
            let owner = "SELECT id FROM playlist WHERE name = 'list 1'";
            assert_eq!(fixture.number(owner).await, to);
        }
    }
}

async fn a_new_aggregate_takes_the_unique_value_of_a_removed_one<DB: PlaylistDb>(
    fixture: Fixture<DB>,
) {
    create(&fixture, &[5]).await;
    for (from, to) in [(5, 1), (1, 9)] {
        let mut uow = begin(&fixture).await;
        let mut old = uow.get::<Playlist>(&from).await.unwrap();
        let mut new = Playlist::new(to, &old.contents());
        new.name.clone_from(&old.name);
        uow.remove(&mut old).await.unwrap();
        uow.add(&mut new).await.unwrap();
        uow.commit().await.unwrap();
        let rows = "SELECT id || ': ' || name FROM playlist";
        assert_eq!(fixture.texts(rows).await, [format!("{to}: list 5")]);
    }
}

async fn transfer<DB: PlaylistDb>(
    outbox: &Outbox<DB>,
    ids: [i64; 2],
    change: fn(&mut Playlist),
) -> Result<()> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    for mut playlist in uow.get_many::<Playlist>(&ids).await? {
        change(&mut playlist);
        uow.save(&mut playlist).await?;
    }
    uow.commit().await
}

/// Runs transfers in both directions at once. A deadlock would be an `Error::Database`.
async fn assert_no_deadlock<DB: PlaylistDb>(fixture: &Fixture<DB>, change: fn(&mut Playlist)) {
    create(fixture, &[1, 2]).await;
    let tasks = [[1, 2], [2, 1], [1, 2], [2, 1]].map(|ids| {
        let outbox = fixture.outbox.clone();
        tokio::spawn(async move {
            let mut done = 0;
            for _ in 0..25 {
                match transfer(&outbox, ids, change).await {
                    Ok(()) => done += 1,
                    Err(Error::VersionConflict { .. }) => {}
                    Err(error) => panic!("{error:?}"),
                }
            }
            done
        })
    });
    let done: i64 = join_all(tasks).await.into_iter().map(Result::unwrap).sum();
    // A commit causes at most one conflict in each other task.
    assert!(done >= 25, "{done}");
    assert_eq!(fixture.events().await, 2 * done);
    let current = format!("playlist WHERE revision = {done}");
    assert_eq!(count(fixture, &current).await, 2);
}

async fn opposite_transfers_never_deadlock<DB: PlaylistDb>(fixture: Fixture<DB>) {
    assert_no_deadlock(&fixture, Playlist::announce).await;
}

async fn opposite_transfers_with_reordered_children_never_deadlock<DB: PlaylistDb>(
    fixture: Fixture<DB>,
) {
    assert_no_deadlock(&fixture, Playlist::advance).await;
    load(&fixture, 1).await.assert_whole();
    load(&fixture, 2).await.assert_whole();
}

/// Otherwise, two commits that add the same ids could deadlock.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn consecutive_adds_are_written_in_the_order_of_their_ids() {
    let fixture = outbox_tests::postgres().await;
    create(&fixture, &[]).await;
    let mut uow = begin(&fixture).await;
    for id in [3, 1, 2] {
        let mut playlist = Playlist::new(id, &Contents::of_revision(0));
        uow.add(&mut playlist).await.unwrap();
    }
    uow.commit().await.unwrap();
    let as_inserted = "SELECT id::text FROM playlist ORDER BY ctid";
    assert_eq!(fixture.texts(as_inserted).await, ["1", "2", "3"]);
}

const VIEW: &str = "
    CREATE TABLE head (id text PRIMARY KEY, version bigint NOT NULL);
    CREATE TABLE ledger (id text NOT NULL REFERENCES head, cents bigint NOT NULL);
    INSERT INTO head VALUES ('a', 1), ('b', 1);
    INSERT INTO ledger VALUES ('a', 10), ('b', 20);
    CREATE VIEW account AS
        SELECT id, sum(cents)::bigint AS cents, version FROM head JOIN ledger USING (id) GROUP BY id, version;
    CREATE FUNCTION book() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN
        UPDATE head SET version = NEW.version WHERE id = OLD.id;
        INSERT INTO ledger VALUES (OLD.id, NEW.cents - OLD.cents);
        RETURN NEW;
    END $$;
    CREATE TRIGGER book INSTEAD OF UPDATE ON account FOR EACH ROW EXECUTE FUNCTION book()";

/// `SELECT .. FOR UPDATE` fails on such a view.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn saves_in_descending_order_work_on_a_view_that_can_not_be_locked() {
    let fixture = outbox_tests::postgres().await;
    fixture.run_sql(VIEW).await;
    let mut uow = begin(&fixture).await;
    for name in ["b", "a"] {
        let mut account = uow.get::<Account>(&id(name)).await.unwrap();
        account.deposit(1);
        uow.save(&mut account).await.unwrap();
    }
    uow.commit().await.unwrap();
    let rows = "SELECT id || ' ' || cents || ' v' || version FROM account ORDER BY id";
    assert_eq!(fixture.texts(rows).await, ["a 11 v2", "b 21 v2"]);
    assert_eq!(fixture.events().await, 2);
}
