//! Entities in a `BTreeMap` or a `HashMap` are stored like those in a `Vec`.

mod values;

use std::collections::HashMap;

use outbox_runtime::prelude::*;
use outbox_runtime::{MappingProblem, entity};
use outbox_tests::{Fixture, RoundTrips, TestDatabase, on_each_database};
use sqlx::Postgres;

use crate::board::{
    AnyBoard, BoardId, FILE, TABLES, TaskId, Tasks, hashed, listed, record_writes, sorted,
    take_writes, wrapped,
};
use crate::statements::counted;
use crate::steps::{add, assert_tables_fit, begin, count, get, remove, save};

on_each_database!(
    #[ci(all)]
    a_map_writes_the_rows_that_a_list_writes,
    #[ci(all)]
    a_field_changes_between_a_list_and_a_map_on_stored_rows,
    #[ci(all)]
    equal_hash_maps_are_written_in_the_same_order,
    #[ci(all)]
    a_key_that_is_not_the_id_is_refused,
    #[ci(all)]
    a_wrong_key_in_an_entity_or_a_newtype_is_refused,
    #[ci(all)]
    two_rows_with_one_id_fail_the_load,
    #[ci(all)]
    a_key_can_be_a_composite_id_without_an_order,
);

trait Db:
    TestDatabase
    + Stores<listed::Board>
    + Stores<sorted::Board>
    + Stores<hashed::Board>
    + Stores<wrapped::Board>
{
}

impl<DB> Db for DB where
    DB: TestDatabase
        + Stores<listed::Board>
        + Stores<sorted::Board>
        + Stores<hashed::Board>
        + Stores<wrapped::Board>
{
}

/// The boards of all tenants have the same number, and their children have the same ids.
fn of_tenant(tenant: i64) -> BoardId {
    BoardId { tenant, number: 1 }
}

fn three_tasks() -> Tasks {
    Vec::from_iter((1..=3).map(|id| (id, "old".to_owned(), vec![10 * id, 10 * id + 1])))
}

type Change = fn(&mut Tasks);

/// Changes of [`three_tasks`], one after another, with their sorted writes.
const CHANGES: [(Change, &[&str]); 7] = [
    (|_| {}, &[]),
    (|tasks| tasks[1].1.push('!'), &["update task 2"]),
    (|tasks| tasks[0].2.push(12), &["insert note 12"]),
    (|tasks| tasks[1].2.truncate(1), &["delete note 21"]),
    (
        |tasks| tasks.push((4, "new".to_owned(), vec![40])),
        &["insert note 40", "insert task 4"],
    ),
    // The task is archived, and then restored.
    (|tasks| tasks.truncate(3), &["update task 4"]),
    (
        |tasks| tasks.push((4, "back".to_owned(), vec![41])),
        &["delete note 40", "insert note 41", "update task 4"],
    ),
];

/// Adds, changes and removes a board. Returns the writes of each step.
async fn writes_of<B: AnyBoard, DB: TestDatabase + Stores<B>>(
    fixture: &Fixture<DB>,
    tenant: i64,
) -> Vec<Vec<String>> {
    let (id, mut tasks) = (of_tenant(tenant), three_tasks());
    add(fixture, &mut B::new(id.clone(), &tasks)).await.unwrap();
    let mut all = vec![take_writes(fixture).await];
    let mut board: B = get(fixture, &id).await.unwrap();
    for (change, expected) in CHANGES {
        change(&mut tasks);
        board.set(&tasks);
        save(fixture, &mut board).await.unwrap();
        let mut writes = take_writes(fixture).await;
        all.push(writes.clone());
        writes.sort();
        assert_eq!(writes, expected, "{}", B::TYPE);
        board = get(fixture, &id).await.unwrap();
        assert_eq!(board.tasks(), tasks, "{}", B::TYPE);
    }
    remove(fixture, &mut board).await.unwrap();
    let mut writes = take_writes(fixture).await;
    // One statement deletes all rows of a table, in any order.
    writes.sort();
    all.push(writes);
    all
}

async fn a_map_writes_the_rows_that_a_list_writes<DB: Db>(fixture: Fixture<DB>) {
    fixture.run_sql(TABLES).await;
    assert_tables_fit(&fixture, FILE).await;
    let mut other = sorted::Board::new(of_tenant(9), &three_tasks());
    add(&fixture, &mut other).await.unwrap();
    record_writes(&fixture).await;
    let of_list = writes_of::<listed::Board, DB>(&fixture, 1).await;
    assert_eq!(writes_of::<sorted::Board, DB>(&fixture, 2).await, of_list);
    assert_eq!(writes_of::<hashed::Board, DB>(&fixture, 3).await, of_list);
    assert_eq!(writes_of::<wrapped::Board, DB>(&fixture, 4).await, of_list);
    let other: hashed::Board = get(&fixture, &of_tenant(9)).await.unwrap();
    assert_eq!(other.tasks(), three_tasks());
    assert_eq!(count(&fixture, "board_task").await, 3);
}

async fn a_field_changes_between_a_list_and_a_map_on_stored_rows<DB: Db>(fixture: Fixture<DB>) {
    let tables = fixture.outbox.table_sql::<listed::Board>();
    assert_eq!(fixture.outbox.table_sql::<hashed::Board>(), tables);
    fixture.run_sql(TABLES).await;
    let (id, mut tasks) = (of_tenant(1), three_tasks());
    tasks.reverse();
    let mut old = listed::Board::new(id.clone(), &tasks);
    add(&fixture, &mut old).await.unwrap();
    fixture.run_sql("UPDATE board_task SET points = id").await;
    record_writes(&fixture).await;

    let mut new: hashed::Board = get(&fixture, &id).await.unwrap();
    assert_eq!(new.tasks(), three_tasks());
    new.tasks.get_mut(&TaskId::from(2)).unwrap().title = "new".to_owned();
    save(&fixture, &mut new).await.unwrap();
    assert_eq!(take_writes(&fixture).await, ["update task 2"]);
    assert_eq!(count(&fixture, "board_task WHERE points = id").await, 3);

    let error = save(&fixture, &mut old).await.unwrap_err();
    assert!(matches!(error, Error::VersionConflict { .. }), "{error:?}");
    let old: listed::Board = get(&fixture, &id).await.unwrap();
    assert_eq!(old.tasks(), new.tasks());
}

async fn equal_hash_maps_are_written_in_the_same_order<DB: Db>(fixture: Fixture<DB>) {
    fixture.run_sql(TABLES).await;
    record_writes(&fixture).await;
    let task = |id| (100 * id, "new".to_owned(), Vec::from_iter(id..id + 4));
    let tasks = Vec::from_iter((0..20).map(task));
    let mut orders = Vec::new();
    for tenant in 0..2 {
        let mut board = hashed::Board::new(of_tenant(tenant), &tasks);
        add(&fixture, &mut board).await.unwrap();
        orders.push(take_writes(&fixture).await);
    }
    assert_eq!(orders[0].len(), 100);
    assert_eq!(orders[0], orders[1]);
}

/// Both `save` and `add` must refuse a board after this change, and leave the tables as they are.
async fn assert_refused<B: AnyBoard, DB: TestDatabase + Stores<B>>(
    fixture: &Fixture<DB>,
    map: &str,
    change: fn(&mut B),
) {
    let mut loaded: B = get(fixture, &of_tenant(1)).await.unwrap();
    let mut new = B::new(of_tenant(2), &three_tasks());
    for is_new in [false, true] {
        let mut uow = begin(fixture).await;
        let result = if is_new {
            change(&mut new);
            uow.add(&mut new).await
        } else {
            change(&mut loaded);
            uow.save(&mut loaded).await
        };
        let error = result.unwrap_err();
        let is_it = matches!(
            &error,
            Error::Mapping { problem: MappingProblem::WrongKey { field, .. }, .. } if *field == map
        );
        assert!(is_it, "{error:?}");
        assert_eq!(error.failure_kind(), FailureKind::Permanent);
        uow.commit().await.unwrap_err();
    }
    assert_eq!(take_writes(fixture).await, [""; 0]);
    assert_eq!(fixture.number("SELECT count(*) FROM board").await, 1);
    assert_eq!(fixture.number("SELECT version FROM board").await, 1);
}

async fn with_three_tasks<DB: Db>(fixture: &Fixture<DB>) {
    fixture.run_sql(TABLES).await;
    let mut board = listed::Board::new(of_tenant(1), &three_tasks());
    add(fixture, &mut board).await.unwrap();
    record_writes(fixture).await;
}

async fn a_key_that_is_not_the_id_is_refused<DB: Db>(fixture: Fixture<DB>) {
    with_three_tasks(&fixture).await;
    assert_refused(&fixture, "tasks", |board: &mut sorted::Board| {
        let task = board.tasks.remove(&TaskId::from(1)).unwrap();
        board.tasks.insert(TaskId::from(7), task);
    })
    .await;
    // Two tasks have the id 2, and a load would keep one of them.
    assert_refused(&fixture, "tasks", |board: &mut hashed::Board| {
        board.tasks.get_mut(&TaskId::from(1)).unwrap().id = TaskId::from(2);
    })
    .await;
}

async fn a_wrong_key_in_an_entity_or_a_newtype_is_refused<DB: Db>(fixture: Fixture<DB>) {
    with_three_tasks(&fixture).await;
    assert_refused(&fixture, "notes", |board: &mut sorted::Board| {
        let task = board.tasks.get_mut(&TaskId::from(3)).unwrap();
        task.notes.get_mut(&30).unwrap().id = 39;
    })
    .await;
    assert_refused(&fixture, "notes", |board: &mut wrapped::Board| {
        let task = board.tasks.get_mut(&TaskId::from(3)).unwrap();
        task.notes.0.get_mut(&30).unwrap().id = 39;
    })
    .await;
}

async fn two_rows_with_one_id_fail_the_load<DB: Db>(fixture: Fixture<DB>) {
    with_three_tasks(&fixture).await;
    let without_key = "
        DROP TABLE board_note;
        CREATE TABLE board_note (tenant bigint, board bigint, task bigint, id bigint, body text);
        INSERT INTO board_note VALUES (1, 1, 1, 10, 'first'), (1, 1, 1, 10, 'second')";
    fixture.run_sql(without_key).await;
    let error = get::<sorted::Board, DB>(&fixture, &of_tenant(1)).await;
    let text = format!("{:?}", error.unwrap_err());
    let expected = "the field `notes` is a map, but several rows of the table `board_note`";
    assert!(text.contains(expected), "{text}");
}

#[value_object(id)]
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
struct Place {
    aisle: i32,
    shelf: i32,
}

#[entity]
#[derive(Debug, PartialEq)]
struct Bin {
    #[entity(id, embed)]
    place: Place,
    items: i32,
}

#[aggregate(table = "map_stockroom")]
struct Stockroom {
    id: i64,
    #[aggregate(children = "map_bin")]
    bins: HashMap<Place, Bin>,
    root: AggregateRoot,
}

async fn a_key_can_be_a_composite_id_without_an_order<DB: TestDatabase + Stores<Stockroom>>(
    fixture: Fixture<DB>,
) {
    fixture
        .run_sql(&fixture.outbox.table_sql::<Stockroom>())
        .await;
    let bin = |(aisle, shelf)| {
        let place = Place { aisle, shelf };
        (place.clone(), Bin { place, items: 1 })
    };
    let mut stockroom = Stockroom {
        id: 1,
        bins: HashMap::from([(1, 1), (1, 2), (2, 1)].map(bin)),
        root: AggregateRoot::new(),
    };
    add(&fixture, &mut stockroom).await.unwrap();
    stockroom.bins.remove(&Place { aisle: 1, shelf: 2 });
    stockroom.bins.values_mut().for_each(|bin| bin.items += 1);
    save(&fixture, &mut stockroom).await.unwrap();
    let loaded: Stockroom = get(&fixture, &1).await.unwrap();
    assert_eq!(loaded.bins, stockroom.bins);
}

/// The round trips of the add, of each load and save, and of the removal.
async fn round_trips_of<B: AnyBoard>(fixture: &Fixture<Postgres>, trips: &RoundTrips) -> Vec<u64>
where
    Postgres: Stores<B>,
{
    let mut counts = Vec::new();
    // The first round prepares the statements.
    for _ in 0..2 {
        let (id, mut tasks) = (of_tenant(1), three_tasks());
        let mut board = B::new(id.clone(), &tasks);
        trips.take();
        add(fixture, &mut board).await.unwrap();
        counts = vec![trips.take()];
        for (change, _) in CHANGES {
            board = get(fixture, &id).await.unwrap();
            change(&mut tasks);
            board.set(&tasks);
            save(fixture, &mut board).await.unwrap();
            counts.push(trips.take());
        }
        remove(fixture, &mut board).await.unwrap();
        counts.push(trips.take());
    }
    counts
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_map_has_the_statements_of_a_list() {
    let (fixture, trips) = counted(&outbox_tests::postgres().await).await;
    fixture.run_sql(TABLES).await;
    let prepared = "pg_prepared_statements WHERE statement LIKE '%board_task%'";
    let of_list = round_trips_of::<listed::Board>(&fixture, &trips).await;
    // One statement loads the board, and one saves a changed task.
    assert_eq!(of_list[2], 2);
    let statements = count(&fixture, prepared).await;
    assert!(statements > 5, "{statements}");
    let of_maps = [
        round_trips_of::<sorted::Board>(&fixture, &trips).await,
        round_trips_of::<hashed::Board>(&fixture, &trips).await,
    ];
    assert_eq!(of_maps, [of_list.clone(), of_list]);
    assert_eq!(count(&fixture, prepared).await, statements);
}
