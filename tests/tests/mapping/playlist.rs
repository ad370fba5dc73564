//! An aggregate with each kind of children, and what its tables contain.

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase};

use crate::steps::{add, get, run_one_of};

#[domain_event(version = 1, name = "playlist.revised")]
pub struct Revised {
    pub revision: i64,
}

#[entity]
#[derive(Debug)]
pub struct Track {
    pub id: i64,
    pub title: String,
}

/// Entities are equal by their ids, so the mapping can't use this to find changes.
impl PartialEq for Track {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

#[value_object]
#[derive(Debug)]
pub struct Tag {
    label: String,
}

#[entity]
#[derive(Debug)]
pub struct Cover {
    id: i64,
    url: String,
}

#[aggregate(table = "playlist", events(Revised), unique(name))]
#[derive(Debug)]
pub struct Playlist {
    id: i64,
    pub name: String,
    pub revision: i64,
    #[aggregate(children = "track", position = "position")]
    pub tracks: Vec<Track>,
    #[aggregate(children = "tag", position = "position")]
    tags: Vec<Tag>,
    #[aggregate(children = "cover")]
    cover: Option<Cover>,
    root: AggregateRoot,
}

/// The children of a playlist as plain values.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Contents {
    pub tracks: Vec<(i64, String)>,
    pub tags: Vec<String>,
    pub cover: Option<(i64, String)>,
}

impl Contents {
    /// Tracks with these ids and one title.
    pub fn of_tracks(ids: impl IntoIterator<Item = i64>, title: &str) -> Self {
        Self {
            tracks: ids.into_iter().map(|id| (id, title.to_owned())).collect(),
            ..Self::default()
        }
    }

    /// Each revision changes all tables and replaces the last track. Every second one reverses the other tracks.
    pub fn of_revision(revision: i64) -> Self {
        let text = format!("r{revision}");
        let mut ids = vec![1, 2, 3, 4];
        if revision / 2 % 2 == 1 {
            ids.reverse();
        }
        ids.push(100 + revision);
        Self {
            tags: (0..=revision % 3).map(|_| text.clone()).collect(),
            cover: (revision % 3 != 2).then(|| (1, text.clone())),
            ..Self::of_tracks(ids, &text)
        }
    }
}

impl Playlist {
    pub fn new(id: i64, contents: &Contents) -> Self {
        let mut playlist = Self {
            id,
            name: format!("list {id}"),
            revision: 0,
            tracks: Vec::new(),
            tags: Vec::new(),
            cover: None,
            root: AggregateRoot::new(),
        };
        playlist.set(contents);
        playlist
    }

    pub fn set(&mut self, contents: &Contents) {
        let Contents {
            tracks,
            tags,
            cover,
        } = contents.clone();
        let track = |(id, title)| Track { id, title };
        self.tracks = tracks.into_iter().map(track).collect();
        self.tags = tags.into_iter().map(|label| Tag { label }).collect();
        self.cover = cover.map(|(id, url)| Cover { id, url });
    }

    pub fn contents(&self) -> Contents {
        let track = |track: &Track| (track.id, track.title.clone());
        let cover = |cover: &Cover| (cover.id, cover.url.clone());
        Contents {
            tracks: self.tracks.iter().map(track).collect(),
            tags: self.tags.iter().map(|tag| tag.label.clone()).collect(),
            cover: self.cover.as_ref().map(cover),
        }
    }

    /// Increases the revision and raises an event. The children stay.
    pub fn announce(&mut self) {
        self.revision += 1;
        self.raise(Revised {
            revision: self.revision,
        });
    }

    /// Moves to the next revision and its children.
    pub fn advance(&mut self) {
        self.announce();
        self.set(&Contents::of_revision(self.revision));
    }

    /// Fails unless the version and the children belong to the revision.
    #[track_caller]
    pub fn assert_whole(&self) {
        assert_eq!(self.contents(), Contents::of_revision(self.revision));
        assert_eq!(self.root.version(), self.revision + 1);
    }
}

/// Where the startup check locates the problems of a playlist.
pub const FILE: &str = file!();

pub trait PlaylistDb: TestDatabase + Stores<Playlist> {}

impl<DB: TestDatabase + Stores<Playlist>> PlaylistDb for DB {}

/// No foreign key cascades, and no constraint is deferrable. `plays` has no field.
pub const TABLES: &str = "
    CREATE TABLE playlist (
        id bigint PRIMARY KEY, name text NOT NULL, revision bigint NOT NULL, version bigint NOT NULL,
        CONSTRAINT playlist_name UNIQUE (name));
    CREATE TABLE track (
        playlist_id bigint NOT NULL REFERENCES playlist, id bigint NOT NULL, title text NOT NULL,
        position integer NOT NULL, plays bigint NOT NULL DEFAULT 7,
        PRIMARY KEY (playlist_id, id), UNIQUE (playlist_id, position));
    CREATE TABLE tag (
        playlist_id bigint NOT NULL REFERENCES playlist, label text NOT NULL, position integer NOT NULL,
        UNIQUE (playlist_id, position));
    CREATE TABLE cover (
        playlist_id bigint NOT NULL REFERENCES playlist, id bigint NOT NULL, url text NOT NULL);
    CREATE UNIQUE INDEX one_cover ON cover (playlist_id)";

/// Creates the tables, and playlists with these ids at revision 0.
pub async fn create<DB: PlaylistDb>(fixture: &Fixture<DB>, ids: &[i64]) {
    fixture.run_sql(TABLES).await;
    for id in ids {
        let mut playlist = Playlist::new(*id, &Contents::of_revision(0));
        add(fixture, &mut playlist).await.unwrap();
    }
}

pub async fn load<DB: PlaylistDb>(fixture: &Fixture<DB>, id: i64) -> Playlist {
    get::<Playlist, DB>(fixture, &id).await.unwrap()
}

/// Reads the children with plain SQL.
pub async fn stored<DB: TestDatabase>(fixture: &Fixture<DB>, id: i64) -> Contents {
    let rows = format!("WHERE playlist_id = {id}");
    let tracks = format!("SELECT id || ' ' || title FROM track {rows} ORDER BY position");
    let tags = format!("SELECT label FROM tag {rows} ORDER BY position");
    let cover = format!("SELECT id || ' ' || url FROM cover {rows}");
    let pair = |row: &String| {
        let (id, text) = row.split_once(' ').unwrap();
        (id.parse::<i64>().unwrap(), text.to_owned())
    };
    Contents {
        tracks: fixture.texts(&tracks).await.iter().map(pair).collect(),
        tags: fixture.texts(&tags).await,
        cover: fixture.texts(&cover).await.first().map(pair),
    }
}

/// Adds triggers that record each written child, for [`take_writes`].
pub async fn record_writes<DB: TestDatabase>(fixture: &Fixture<DB>) {
    fixture.run_sql("CREATE TABLE written (entry text)").await;
    for (table, key) in [("track", "id"), ("tag", "label"), ("cover", "id")] {
        for (verb, row) in [("delete", "OLD"), ("insert", "NEW"), ("update", "NEW")] {
            let name = format!("{table}_{verb}");
            let trigger = format!("CREATE TRIGGER {name} AFTER {verb} ON {table} FOR EACH ROW");
            let record = format!("INSERT INTO written VALUES ('{verb} {table} ' || {row}.{key})");
            let postgres = format!(
                "CREATE FUNCTION {name}() RETURNS trigger LANGUAGE plpgsql
                 AS $$ BEGIN {record}; RETURN NULL; END $$;
                 {trigger} EXECUTE FUNCTION {name}()"
            );
            let sqlite = format!("{trigger} BEGIN {record}; END");
            run_one_of(fixture, &postgres, &sqlite, &format!("{trigger} {record}")).await;
        }
    }
}

/// The sorted writes since the last call, such as `update track 3`.
pub async fn take_writes<DB: TestDatabase>(fixture: &Fixture<DB>) -> Vec<String> {
    let mut writes = fixture.texts("SELECT entry FROM written").await;
    fixture.run_sql("DELETE FROM written").await;
    writes.sort();
    writes
}
