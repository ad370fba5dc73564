//! The round trips and prepared statements that children cost on PostgreSQL.

use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, RoundTrips};
use sqlx::Postgres;

use crate::playlist::{Contents, Playlist, create, load};
use crate::steps::{add, begin, count, remove, save, with_one_connection};

/// Returns a fixture whose round trips are counted.
///
/// The first use of a statement prepares it, which is another round trip. So the tests count the second use.
pub async fn counted(fixture: &Fixture<Postgres>) -> (Fixture<Postgres>, RoundTrips) {
    let trips = RoundTrips::count(fixture).await;
    let outbox = Outbox::builder("test", trips.pool.clone()).notify(false);
    let counted = Fixture {
        pool: trips.pool.clone(),
        outbox: outbox.build().unwrap(),
        url: fixture.url.clone(),
    };
    (counted, trips)
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_load_is_one_statement_and_two_with_a_row_lock() {
    let (fixture, trips) = counted(&outbox_tests::postgres().await).await;
    create(&fixture, &[1]).await;
    let rows = "
        INSERT INTO playlist SELECT n, 'list ' || n, 0, 1 FROM generate_series(2, 1001) n;
        INSERT INTO track SELECT n, 1, 'only', 0 FROM generate_series(2, 1001) n;
        ANALYZE";
    fixture.run_sql(rows).await;
    let ids: Vec<i64> = (1..=1_001).collect();
    let mut counts = Vec::new();
    for _ in 0..2 {
        counts.clear();
        let mut uow = begin(&fixture).await;
        trips.take();
        uow.get::<Playlist>(&1).await.unwrap();
        counts.push(trips.take());
        uow.find_by(Playlist::by_name("list 1")).await.unwrap();
        counts.push(trips.take());
        for length in [100, 1_000, 1_001] {
            uow.get_many::<Playlist>(&ids[..length]).await.unwrap();
            counts.push(trips.take());
        }
        uow.get_for_update::<Playlist>(&1).await.unwrap();
        counts.push(trips.take());
        uow.rollback().await.unwrap();
    }
    // The last number includes BEGIN.
    assert_eq!(counts, [1, 1, 1, 1, 2, 3]);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_commit_is_one_statement_unless_positions_collide_or_a_list_is_long() {
    let (fixture, trips) = counted(&outbox_tests::postgres().await).await;
    create(&fixture, &[]).await;
    let tracks = |length: i64| Contents::of_tracks(0..length, "old");
    let reversed = |length: i64| Contents::of_tracks((0..length).rev(), "old");
    let mut one_changed = tracks(10);
    one_changed.tracks[4].1.push('!');
    let revision = Contents::of_revision;
    let mut id = 0;
    for (change, old, new, is_one) in [
        ("nothing", tracks(10), tracks(10), true),
        ("one of ten", tracks(10), one_changed, true),
        ("all tables", revision(0), revision(1), true),
        ("256 inserts", tracks(0), tracks(256), true),
        ("257 inserts", tracks(0), tracks(257), false),
        ("positions", tracks(10), reversed(10), false),
    ] {
        let mut counts = [0; 3];
        for _ in 0..2 {
            id += 1;
            let mut playlist = Playlist::new(id, &old);
            trips.take();
            add(&fixture, &mut playlist).await.unwrap();
            counts[0] = trips.take();
            playlist.set(&new);
            playlist.announce();
            save(&fixture, &mut playlist).await.unwrap();
            counts[1] = trips.take();
            remove(&fixture, &mut playlist).await.unwrap();
            counts[2] = trips.take();
        }
        let [added, saved, removed] = counts;
        assert_eq!((added, removed), (1, 1), "{change}");
        // A transaction: BEGIN, COMMIT, and a few statements for all rows.
        let expected = if is_one { 1..=1 } else { 4..=6 };
        assert!(expected.contains(&saved), "{change}: {saved}");
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn update_has_the_round_trips_of_get_and_save() {
    let (fixture, trips) = counted(&outbox_tests::postgres().await).await;
    create(&fixture, &[1]).await;
    let change = |playlist: &mut Playlist| {
        playlist.tracks[0].title.push('!');
        playlist.announce();
    };
    let mut counts = Vec::new();
    // The first round prepares the statements.
    for is_update in [false, false, true] {
        trips.take();
        let mut uow = begin(&fixture).await;
        if is_update {
            uow.update(&1, change).await.unwrap();
        } else {
            let mut playlist = uow.get::<Playlist>(&1).await.unwrap();
            change(&mut playlist);
            uow.save(&mut playlist).await.unwrap();
        }
        uow.commit().await.unwrap();
        counts.push(trips.take());
    }
    assert_eq!(counts[1..], [2, 2]);
    assert_eq!(load(&fixture, 1).await.tracks[0].title, "r0!!!");
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn saves_in_descending_order_of_ids_are_one_statement() {
    let (fixture, trips) = counted(&outbox_tests::postgres().await).await;
    create(&fixture, &[1, 2]).await;
    for _ in 0..2 {
        let mut uow = begin(&fixture).await;
        let playlists = uow.get_many::<Playlist>(&[2, 1]).await.unwrap();
        trips.take();
        for mut playlist in playlists {
            playlist.tracks[0].title.push('!');
            playlist.announce();
            uow.save(&mut playlist).await.unwrap();
        }
        uow.commit().await.unwrap();
    }
    assert_eq!(trips.take(), 1);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn lists_of_many_lengths_share_few_prepared_statements() {
    let fixture = with_one_connection(&outbox_tests::postgres().await).await;
    create(&fixture, &[]).await;
    for length in 1..=64 {
        let mut playlist = Playlist::new(length, &Contents::of_tracks(0..length, "old"));
        add(&fixture, &mut playlist).await.unwrap();
        for contents in [Contents::of_tracks(0..length, "new"), Contents::default()] {
            let mut playlist = load(&fixture, length).await;
            playlist.set(&contents);
            save(&fixture, &mut playlist).await.unwrap();
        }
    }
    let of_tracks = "pg_prepared_statements WHERE statement LIKE '%track%'";
    let prepared = count(&fixture, of_tracks).await;
    // Insert, update and delete for each of seven powers of two, the load, and this query.
    assert!((5..=3 * 7 + 2).contains(&prepared), "{prepared}");
}
