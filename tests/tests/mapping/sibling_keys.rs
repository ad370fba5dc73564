//! Foreign keys between the children of one aggregate.

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_test_support::rng;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::steps::{add, count, get, remove, save};

on_each_database!(
    #[slow]
    random_changes_satisfy_the_keys_between_children,
    a_new_child_takes_the_unique_value_of_a_removed_one
);

#[entity]
#[derive(Debug, Clone, PartialEq)]
pub struct Task {
    id: i64,
    code: i64,
    after_id: Option<i64>,
}

#[entity]
#[derive(Debug, Clone, PartialEq)]
pub struct Effort {
    id: i64,
    task_id: i64,
}

#[entity]
#[derive(Debug, Clone, PartialEq)]
pub struct Sprint {
    id: i64,
    #[entity(children = "effort", unordered)]
    efforts: Vec<Effort>,
}

/// A field before the tasks refers to them, and so do the tasks themselves and a field after them.
#[aggregate]
pub struct Roadmap {
    id: i64,
    #[aggregate(children = "sprint", unordered)]
    sprints: Vec<Sprint>,
    #[aggregate(children = "task", position = "place")]
    tasks: Vec<Task>,
    #[aggregate(children = "pin", column = "task_id")]
    pinned: Option<i64>,
    root: AggregateRoot,
}

async fn create<DB: TestDatabase>(fixture: &Fixture<DB>, action: &str, constraint: &str) {
    let task = format!("bigint REFERENCES task {action}");
    let tables = format!(
        "CREATE TABLE roadmap (id bigint PRIMARY KEY, version bigint);
        CREATE TABLE task (id bigint PRIMARY KEY, roadmap_id bigint REFERENCES roadmap, code bigint UNIQUE,
            place integer, after_id {task}{constraint});
        CREATE TABLE sprint (id bigint PRIMARY KEY, roadmap_id bigint REFERENCES roadmap);
        CREATE TABLE effort (id bigint PRIMARY KEY, sprint_id bigint REFERENCES sprint, task_id {task});
        CREATE TABLE pin (roadmap_id bigint PRIMARY KEY, task_id {task})"
    );
    fixture.run_sql(&tables).await;
}

fn roadmap() -> Roadmap {
    Roadmap {
        id: 1,
        sprints: Vec::new(),
        tasks: Vec::new(),
        pinned: None,
        root: AggregateRoot::new(),
    }
}

fn task(id: i64) -> Task {
    Task {
        id,
        code: id,
        after_id: None,
    }
}

/// Removes and adds children. Half of the changes keep all references that are still valid.
fn change(roadmap: &mut Roadmap, round: i64, rng: &mut fastrand::Rng) {
    let Roadmap { tasks, sprints, .. } = roadmap;
    let (new_ids, keeps) = (3 * round..3 * round + 3, rng.bool());
    tasks.retain(|_| rng.u8(..3) > 0);
    tasks.extend(new_ids.clone().map(task));
    // References to earlier tasks in a fixed order form no cycle.
    tasks.sort_by_key(|task| task.id * 37 % 101);
    let ids = Vec::from_iter(tasks.iter().map(|task| task.id));
    for (index, task) in tasks.iter_mut().enumerate() {
        let kept = task.after_id.filter(|id| keeps && ids.contains(id));
        task.after_id = kept.or(rng.choice(&ids[..index]).copied());
    }
    rng.shuffle(tasks);
    let mut efforts = Vec::from_iter(sprints.iter_mut().flat_map(|one| one.efforts.drain(..)));
    efforts.retain(|effort| {
        if keeps {
            ids.contains(&effort.task_id)
        } else {
            rng.bool()
        }
    });
    efforts.extend(new_ids.map(|id| Effort { id, task_id: -1 }));
    efforts.sort_by_key(|effort| effort.id);
    sprints.retain(|_| rng.bool());
    sprints.push(Sprint {
        id: round,
        efforts: Vec::new(),
    });
    for mut effort in efforts {
        if !ids.contains(&effort.task_id) {
            effort.task_id = *rng.choice(&ids).unwrap();
        }
        rng.choice(sprints.iter_mut()).unwrap().efforts.push(effort);
    }
    roadmap.pinned = rng.choice(ids).filter(|_| !keeps);
}

async fn random_changes_satisfy_the_keys_between_children<DB: TestDatabase + Stores<Roadmap>>(
    mut fixture: Fixture<DB>,
) {
    let mut rng = rng();
    // With unique positions, a save has several statements on PostgreSQL too.
    for constraint in ["", ", UNIQUE (roadmap_id, place)"] {
        for action in ["", "ON DELETE CASCADE", "ON DELETE RESTRICT"] {
            create(&fixture, action, constraint).await;
            fixture.outbox = Outbox::new("test", fixture.pool.clone());
            let mut roadmap = roadmap();
            for round in 0..20 {
                change(&mut roadmap, round, &mut rng);
                let written = match round {
                    0 => add(&fixture, &mut roadmap).await,
                    _ => save(&fixture, &mut roadmap).await,
                };
                assert!(written.is_ok(), "{action}{constraint} {round}: {written:?}");
                let loaded: Roadmap = get(&fixture, &1).await.unwrap();
                assert_eq!(loaded.tasks, roadmap.tasks);
                assert_eq!(loaded.sprints, roadmap.sprints);
                assert_eq!(loaded.pinned, roadmap.pinned);
            }
            remove(&fixture, &mut roadmap).await.unwrap();
            for table in ["pin", "effort", "sprint", "task", "roadmap"] {
                assert_eq!(count(&fixture, table).await, 0);
                fixture.run_sql(&format!("DROP TABLE {table}")).await;
            }
        }
    }
}

async fn a_new_child_takes_the_unique_value_of_a_removed_one<DB: TestDatabase + Stores<Roadmap>>(
    fixture: Fixture<DB>,
) {
    create(&fixture, "", "").await;
    let mut roadmap = roadmap();
    (roadmap.tasks, roadmap.pinned) = (vec![task(1), task(2)], Some(1));
    add(&fixture, &mut roadmap).await.unwrap();
    // Task 2 must be deleted before the insert, and task 1 after it.
    (roadmap.tasks, roadmap.pinned) = (vec![Task { id: 3, ..task(2) }], Some(3));
    save(&fixture, &mut roadmap).await.unwrap();
    assert_eq!(count(&fixture, "task").await, 1);
}
