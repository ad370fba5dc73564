//! One aggregate of a tenant on the same tables, with its tasks and their notes in lists and in each kind of map.

use std::collections::{BTreeMap, HashMap};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher, Hash};

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase};

use crate::steps::run_one_of;

#[value_object(id)]
#[derive(Debug, Clone)]
pub struct BoardId {
    pub tenant: i64,
    pub number: i64,
}

typed_id! {
    #[derive(Copy)]
    pub struct TaskId(i64);
}

#[entity]
#[derive(Debug)]
pub struct Note {
    pub id: i64,
    pub body: String,
}

/// The id and the title of each task, and the ids of its notes. All are sorted by id.
pub type Tasks = Vec<(i64, String, Vec<i64>)>;

pub trait AnyBoard: Aggregate<Id = BoardId> {
    fn new(id: BoardId, tasks: &Tasks) -> Self;
    fn set(&mut self, tasks: &Tasks);
    fn tasks(&self) -> Tasks;
}

/// A list or a map.
trait Entities<K, C> {
    fn of(all: impl Iterator<Item = (K, C)>) -> Self;
    fn all(&self) -> Vec<&C>;
}

impl<K, C> Entities<K, C> for Vec<C> {
    fn of(all: impl Iterator<Item = (K, C)>) -> Self {
        all.map(|(_, entity)| entity).collect()
    }

    fn all(&self) -> Vec<&C> {
        self.iter().collect()
    }
}

impl<K: Ord, C> Entities<K, C> for BTreeMap<K, C> {
    fn of(all: impl Iterator<Item = (K, C)>) -> Self {
        all.collect()
    }

    fn all(&self) -> Vec<&C> {
        self.values().collect()
    }
}

impl<K: Ord + Hash, C, S: BuildHasher + Default> Entities<K, C> for HashMap<K, C, S> {
    fn of(all: impl Iterator<Item = (K, C)>) -> Self {
        all.collect()
    }

    fn all(&self) -> Vec<&C> {
        BTreeMap::from_iter(self).into_values().collect()
    }
}

macro_rules! board {
    ($module:ident, $name:literal, $tasks:ty, $notes:ty) => {
        pub mod $module {
            use super::*;

            #[entity]
            #[derive(Debug)]
            pub struct Task {
                pub id: TaskId,
                pub title: String,
                #[entity(children = "board_note", parent = ["tenant", "board", "task"], unordered)]
                pub notes: $notes,
            }

            #[aggregate(table = "board", type_name = $name)]
            #[derive(Debug)]
            pub struct Board {
                #[aggregate(id, embed)]
                id: BoardId,
                #[aggregate(children = "board_task", parent = ["tenant", "board"])]
                #[aggregate(archive = "deleted_at", unordered)]
                pub tasks: $tasks,
                root: AggregateRoot,
            }

            impl AnyBoard for Board {
                fn new(id: BoardId, tasks: &Tasks) -> Self {
                    let mut board = Self {
                        id,
                        tasks: Default::default(),
                        root: AggregateRoot::new(),
                    };
                    board.set(tasks);
                    board
                }

                fn set(&mut self, tasks: &Tasks) {
                    self.tasks = Entities::of(tasks.iter().cloned().map(|(id, title, notes)| {
                        let body = || "note".to_owned();
                        let notes = notes.into_iter().map(|id| (id, Note { id, body: body() }));
                        let (id, notes) = (TaskId::from(id), Entities::of(notes));
                        (id, Task { id, title, notes })
                    }));
                }

                fn tasks(&self) -> Tasks {
                    let tasks = Entities::<TaskId, Task>::all(&self.tasks).into_iter();
                    Vec::from_iter(tasks.map(|task| {
                        let notes = Entities::<i64, Note>::all(&task.notes).into_iter();
                        let id = task.id.to_string().parse().unwrap();
                        (id, task.title.clone(), notes.map(|note| note.id).collect())
                    }))
                }
            }
        }
    };
}

type OtherHasher = BuildHasherDefault<DefaultHasher>;

#[value_object(children)]
#[derive(Debug)]
pub struct Notes(pub HashMap<i64, Note>);

impl Entities<i64, Note> for Notes {
    fn of(all: impl Iterator<Item = (i64, Note)>) -> Self {
        Self(all.collect())
    }

    fn all(&self) -> Vec<&Note> {
        self.0.all()
    }
}

board!(listed, "ListedBoard", Vec<Task>, Vec<Note>);
board!(sorted, "SortedBoard", BTreeMap<TaskId, Task>, BTreeMap<i64, Note>);
board!(hashed, "HashedBoard", HashMap<TaskId, Task>, HashMap<i64, Note>);
board!(wrapped, "WrappedBoard", HashMap<TaskId, Task, OtherHasher>, Notes);

/// Where the startup check locates the problems of a board.
pub const FILE: &str = file!();

/// `points` has no field.
pub const TABLES: &str = "
    CREATE TABLE board (
        tenant bigint NOT NULL, number bigint NOT NULL, version bigint NOT NULL, PRIMARY KEY (tenant, number));
    CREATE TABLE board_task (
        tenant bigint NOT NULL, board bigint NOT NULL, id bigint NOT NULL, title text NOT NULL,
        points bigint NOT NULL DEFAULT 7, deleted_at timestamptz,
        PRIMARY KEY (tenant, board, id), FOREIGN KEY (tenant, board) REFERENCES board (tenant, number));
    CREATE TABLE board_note (
        tenant bigint NOT NULL, board bigint NOT NULL, task bigint NOT NULL, id bigint NOT NULL, body text NOT NULL,
        PRIMARY KEY (tenant, board, task, id),
        FOREIGN KEY (tenant, board, task) REFERENCES board_task (tenant, board, id))";

/// Adds triggers that record each written child, for [`take_writes`].
pub async fn record_writes<DB: TestDatabase>(fixture: &Fixture<DB>) {
    let table = "CREATE TABLE written (number bigint NOT NULL, entry text)";
    fixture.run_sql(table).await;
    for table in ["task", "note"] {
        for (verb, row) in [("delete", "OLD"), ("insert", "NEW"), ("update", "NEW")] {
            let name = format!("{table}_{verb}");
            let trigger =
                format!("CREATE TRIGGER {name} AFTER {verb} ON board_{table} FOR EACH ROW");
            let record = format!(
                "INSERT INTO written SELECT count(*), '{verb} {table} ' || {row}.id FROM written"
            );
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

/// The writes since the last call in their order, such as `update task 3`.
pub async fn take_writes<DB: TestDatabase>(fixture: &Fixture<DB>) -> Vec<String> {
    let writes = fixture.texts("SELECT entry FROM written ORDER BY number");
    let writes = writes.await;
    fixture.run_sql("DELETE FROM written").await;
    writes
}
