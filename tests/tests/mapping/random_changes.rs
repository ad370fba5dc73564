//! Changes children at random, and compares loads, tables and written rows with a model.

use fastrand::Rng;
use outbox_runtime::prelude::*;
use outbox_test_support::rng;
use outbox_tests::{Fixture, on_each_database};

use crate::playlist::{
    Contents, Playlist, PlaylistDb, create, load, record_writes, stored, take_writes,
};
use crate::steps::{add, begin, count};

on_each_database!(
    #[slow]
    random_changes_of_children_match_a_model
);

const ROUNDS: usize = 140;
/// Few ids, so that they are used again and equal those of the other playlist.
const IDS: i64 = 12;

/// What the database must contain.
#[derive(Debug, Clone, Default)]
struct Model {
    id: i64,
    contents: Contents,
    version: i64,
    events: i64,
    /// The writes since the last check.
    writes: Vec<String>,
}

impl Model {
    /// Makes up to four changes to the model and the playlist, and expects one write of the playlist.
    fn change(&mut self, playlist: &mut Playlist, rng: &mut Rng) {
        let mut contents = self.contents.clone();
        for _ in 0..rng.usize(0..=4) {
            change_once(&mut contents, rng);
        }
        playlist.set(&contents);
        if rng.bool() {
            playlist.announce();
            self.events += 1;
        }
        self.expect(contents);
    }

    fn expect(&mut self, new: Contents) {
        let old = &self.contents;
        let writes = &mut self.writes;
        writes.extend(entity_writes("track", &old.tracks, &new.tracks));
        let covers = (old.cover.as_slice(), new.cover.as_slice());
        writes.extend(entity_writes("cover", covers.0, covers.1));
        let mut added = new.tags.clone();
        for label in &old.tags {
            match added.iter().position(|other| other == label) {
                Some(index) => drop(added.remove(index)),
                None => writes.push(format!("delete tag {label}")),
            }
        }
        writes.extend(added.iter().map(|label| format!("insert tag {label}")));
        self.contents = new;
        self.version += 1;
    }
}

fn entity_writes(table: &str, old: &[(i64, String)], new: &[(i64, String)]) -> Vec<String> {
    let index_of = |list: &[(i64, String)], id: i64| list.iter().position(|row| row.0 == id);
    let deleted = old.iter().filter(|row| index_of(new, row.0).is_none());
    let mut writes: Vec<_> = deleted
        .map(|(id, _)| format!("delete {table} {id}"))
        .collect();
    for (index, (id, text)) in new.iter().enumerate() {
        match index_of(old, *id) {
            None => writes.push(format!("insert {table} {id}")),
            Some(before) if before == index && old[before].1 == *text => {}
            Some(_) => writes.push(format!("update {table} {id}")),
        }
    }
    writes
}

fn change_once(contents: &mut Contents, rng: &mut Rng) {
    let Contents {
        tracks,
        tags,
        cover,
    } = contents;
    let text = ["a", "b", "c"][rng.usize(0..3)].to_owned();
    let unused: Vec<_> = (0..IDS)
        .filter(|id| tracks.iter().all(|track| track.0 != *id))
        .collect();
    let unused = rng.choice(unused);
    let (track, tag) = (rng.choice(0..tracks.len()), rng.choice(0..tags.len()));
    match (rng.u8(0..20), unused, track, tag) {
        (0..=5, Some(id), ..) => tracks.insert(rng.usize(0..=tracks.len()), (id, text)),
        (6, _, Some(track), _) => drop(tracks.remove(track)),
        (7 | 8, _, Some(track), _) => {
            let other = rng.usize(0..tracks.len());
            tracks.swap(track, other);
        }
        (9, ..) => tracks.reverse(),
        (10 | 11, _, Some(track), _) => tracks[track].1 = text,
        (12, Some(id), Some(track), _) => tracks[track].0 = id,
        (13 | 14, ..) => tags.insert(rng.usize(0..=tags.len()), text),
        (15, _, _, Some(tag)) => drop(tags.remove(tag)),
        (16, ..) => tags.reverse(),
        (17 | 18, ..) => *cover = rng.bool().then(|| (rng.i64(0..2), text)),
        (19, ..) if rng.bool() => tracks.clear(),
        _ => tags.truncate(rng.usize(0..4)),
    }
}

/// Sorts the writes, and counts the updates of a row once: a row that moves can be updated twice.
fn normalized(mut writes: Vec<String>) -> Vec<String> {
    // The model does not say which of two equal tags gets another position.
    writes.retain(|write| !write.starts_with("update tag"));
    writes.sort();
    writes.dedup_by(|a, b| a == b && a.starts_with("update"));
    writes
}

#[derive(Debug, Clone, Copy)]
enum Round {
    Save,
    /// Saves the object of the previous round.
    SaveWithoutLoad,
    SaveTwice,
    RollBackToSavepoint,
    Join,
    RollBackJoined,
    RemoveThenAddAndSave,
}

const KINDS: [Round; 7] = [
    Round::Save,
    Round::SaveWithoutLoad,
    Round::SaveTwice,
    Round::RollBackToSavepoint,
    Round::Join,
    Round::RollBackJoined,
    Round::RemoveThenAddAndSave,
];

/// Returns a playlist that can be saved again.
async fn play<DB: PlaylistDb>(
    fixture: &Fixture<DB>,
    round: Round,
    mut playlist: Playlist,
    model: &mut Model,
    rng: &mut Rng,
) -> Playlist {
    if !matches!(round, Round::SaveWithoutLoad) {
        playlist = load(fixture, model.id).await;
    }
    if matches!(round, Round::Join | Round::RollBackJoined) {
        let before = model.clone();
        let mut transaction = fixture.pool.begin().await.unwrap();
        for _ in 0..2 {
            let uow = fixture.outbox.join(&mut transaction, MessageContext::new());
            let mut uow = uow.await.unwrap();
            model.change(&mut playlist, rng);
            uow.save(&mut playlist).await.unwrap();
            uow.commit().await.unwrap();
        }
        if matches!(round, Round::Join) {
            fixture.outbox.commit(transaction).await.unwrap();
            return playlist;
        }
        transaction.rollback().await.unwrap();
        *model = before;
        return load(fixture, model.id).await;
    }

    let mut uow = begin(fixture).await;
    match round {
        Round::SaveTwice => {
            model.change(&mut playlist, rng);
            uow.save(&mut playlist).await.unwrap();
        }
        Round::RollBackToSavepoint => {
            model.change(&mut playlist, rng);
            uow.save(&mut playlist).await.unwrap();
            let savepoint = uow.savepoint().await.unwrap();
            model.clone().change(&mut playlist, rng);
            uow.save(&mut playlist).await.unwrap();
            if rng.bool() {
                uow.connection().await.unwrap();
            }
            uow.rollback_to(savepoint).await.unwrap();
            playlist = uow.get::<Playlist>(&model.id).await.unwrap();
            assert_eq!(playlist.contents(), model.contents);
        }
        Round::RemoveThenAddAndSave => {
            uow.remove(&mut playlist).await.unwrap();
            let contents = model.contents.clone();
            model.expect(Contents::default());
            (model.id, model.version) = (model.id + 1, 0);
            playlist = Playlist::new(model.id, &contents);
            uow.add(&mut playlist).await.unwrap();
            model.expect(contents);
        }
        _ => {}
    }
    model.change(&mut playlist, rng);
    uow.save(&mut playlist).await.unwrap();
    uow.commit().await.unwrap();
    playlist
}

async fn random_changes_of_children_match_a_model<DB: PlaylistDb>(fixture: Fixture<DB>) {
    let mut rng = rng();
    create(&fixture, &[]).await;
    let other = Contents {
        tracks: Contents::of_tracks(0..IDS, "other").tracks,
        ..Contents::of_revision(1)
    };
    add(&fixture, &mut Playlist::new(0, &other)).await.unwrap();
    let mut playlist = Playlist::new(1, &Contents::default());
    add(&fixture, &mut playlist).await.unwrap();
    record_writes(&fixture).await;
    let mut model = Model {
        id: 1,
        version: 1,
        ..Model::default()
    };
    let mut rounds = KINDS.repeat(ROUNDS / KINDS.len());
    rng.shuffle(&mut rounds);
    for (number, round) in rounds.into_iter().enumerate() {
        let step = format!("round {number}, {round:?}, after {:?}", model.contents);
        playlist = play(&fixture, round, playlist, &mut model, &mut rng).await;

        let loaded = load(&fixture, model.id).await;
        assert_eq!(loaded.contents(), model.contents, "{step}");
        assert_eq!(loaded.root().version(), model.version, "{step}");
        assert_eq!(stored(&fixture, model.id).await, model.contents, "{step}");
        let written = normalized(take_writes(&fixture).await);
        let expected = normalized(std::mem::take(&mut model.writes));
        assert_eq!(written, expected, "{step}");
        let (id, tracks) = (model.id, model.contents.tracks.len());
        let misplaced =
            format!("track WHERE playlist_id = {id} AND (position < 0 OR position >= {tracks})");
        assert_eq!(count(&fixture, &misplaced).await, 0, "{step}");
    }
    assert_eq!(stored(&fixture, 0).await, other);
    assert_eq!(count(&fixture, "playlist").await, 2);
    assert_eq!(fixture.events().await, model.events);
}
