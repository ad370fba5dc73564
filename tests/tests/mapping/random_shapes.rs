//! Random changes to each kind of field, in tables with random indexes.
//!
//! Before each save, another program marks all rows. A load must return what was saved, and each row and column that was
//! not changed must keep its mark. A changed note must keep the mark that it had when it was loaded.

use std::collections::{BTreeMap, BTreeSet, HashSet, VecDeque};

use fastrand::Rng;
use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use serde::{Deserialize, Serialize};

use crate::steps::{
    add, assert_tables_fit, count, get, is_postgres, remove, save, with_one_connection,
};

on_each_database!(
    #[slow]
    a_load_returns_what_was_saved_and_the_rest_keeps_its_bytes
);

#[derive(Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Note {
    n: i64,
}

#[value_object]
#[derive(Debug, PartialEq)]
pub struct Reading {
    unit: Option<String>,
    #[value_object(json)]
    note: Note,
}

#[value_object]
#[derive(Debug, Default, PartialEq)]
pub enum Duty {
    #[default]
    Idle,
    Parked {
        dock: i64,
    },
    Booked {
        dock: Option<i64>,
        rider: String,
    },
}

#[entity]
#[derive(Debug, Default, PartialEq)]
pub struct Check {
    id: i64,
    #[entity(json)]
    note: Note,
    #[entity(children = "finding", column = "code", position = "place")]
    findings: Vec<i64>,
}

#[entity]
#[derive(Debug, Default, PartialEq)]
pub struct Van {
    id: i64,
    #[entity(json)]
    note: Note,
    #[entity(embed, prefix = "")]
    duty: Duty,
    #[entity(children = "checkup", position = "place")]
    checks: Vec<Check>,
    #[entity(children = "gauge")]
    gauge: Option<Reading>,
}

#[entity]
#[derive(Debug, Default, PartialEq)]
pub struct Bay {
    id: i64,
    #[entity(children = "tool", column = "code", parent = ["garage_id", "bay_id"], archive = "gone")]
    tools: HashSet<i64>,
    #[entity(
        children = "permit",
        column = "code",
        parent = "bay_row",
        references = "row_id",
        archive = "gone"
    )]
    permits: BTreeSet<i64>,
}

#[aggregate]
#[derive(Debug, Default)]
pub struct Garage {
    id: i64,
    #[aggregate(json)]
    note: Note,
    #[aggregate(children = "van", position = "place")]
    vans: Vec<Van>,
    #[aggregate(children = "bay", archive = "gone", unordered)]
    bays: Vec<Bay>,
    #[aggregate(children = "reading", unordered)]
    readings: Vec<Reading>,
    #[aggregate(
        children = "stop",
        column = "code",
        position = "place",
        first_position = 1
    )]
    stops: VecDeque<i64>,
    root: AggregateRoot,
}

/// Each table, what identifies a row, and whether its `note` is a column of an entity.
const TABLES: [(&str, &str, bool); 10] = [
    ("garage", "id", true),
    ("van", "id", true),
    ("checkup", "id", true),
    ("finding", "check_id || '/' || code", false),
    ("gauge", "van_id", true),
    ("bay", "garage_id || '/' || id", false),
    ("tool", "garage_id || '/' || bay_id || '/' || code", false),
    ("permit", "bay_row || '/' || code", false),
    (
        "reading",
        "garage_id || '/' || coalesce(unit, '-') || (note ->> 'n')",
        false,
    ),
    ("stop", "garage_id || '/' || code", false),
];

const INDEXES: [&str; 5] = [
    "van (garage_id, place)",
    "checkup (van_id, place)",
    "finding (check_id, place)",
    "stop (garage_id, place)",
    "permit (bay_row, code)",
];

fn edit<T>(rng: &mut Rng, list: &mut Vec<T>, new: T) {
    match rng.u8(0..7) {
        0 => rng.shuffle(list),
        1 | 2 if !list.is_empty() => drop(list.remove(rng.usize(..list.len()))),
        _ if list.len() > 4 => list.truncate(2),
        _ => list.insert(rng.usize(..=list.len()), new),
    }
}

impl Garage {
    /// Returns `None` if the chosen change needs a child that is missing.
    fn change(&mut self, rng: &mut Rng) -> Option<()> {
        let (id, n) = (rng.i64(1..i64::MAX), rng.i64(0..3));
        let reading = Reading {
            unit: rng.bool().then(|| "it's".to_owned()),
            note: Note { n: n % 2 },
        };
        match rng.u8(0..18) {
            0 => self.note.n = n,
            1 => edit(
                rng,
                &mut self.vans,
                Van {
                    id,
                    ..Van::default()
                },
            ),
            2 => rng.choice(&mut self.vans)?.note.n = n,
            3 => {
                let booked = Duty::Booked {
                    dock: rng.bool().then_some(n),
                    rider: n.to_string(),
                };
                rng.choice(&mut self.vans)?.duty =
                    rng.choice([Duty::Idle, Duty::Parked { dock: n }, booked])?;
            }
            4 => rng.choice(&mut self.vans)?.gauge = (n > 0).then_some(reading),
            5 | 6 => {
                let van = rng.choice(&mut self.vans)?;
                edit(
                    rng,
                    &mut van.checks,
                    Check {
                        id,
                        findings: vec![n, n],
                        ..Check::default()
                    },
                );
            }
            7 | 8 => {
                let van = rng.choice(&mut self.vans)?;
                let check = rng.choice(&mut van.checks)?;
                check.note.n = n;
                edit(rng, &mut check.findings, n);
            }
            9 => {
                let check = rng.choice(&mut self.vans)?.checks.pop()?;
                edit(
                    rng,
                    &mut self.vans,
                    Van {
                        id,
                        ..Van::default()
                    },
                );
                rng.choice(&mut self.vans)?.checks.insert(0, check);
            }
            10 => match self.bays.binary_search_by_key(&n, |bay| bay.id) {
                Ok(index) => drop(self.bays.remove(index)),
                Err(index) => self.bays.insert(
                    index,
                    Bay {
                        id: n,
                        ..Bay::default()
                    },
                ),
            },
            11 | 12 => {
                let bay = rng.choice(&mut self.bays)?;
                bay.tools = &bay.tools ^ &[n].into();
                bay.permits = &bay.permits ^ &[id % 3].into();
            }
            13..=15 => edit(rng, &mut self.readings, reading),
            _ => {
                let mut stops = self.stops.drain(..).collect();
                edit(rng, &mut stops, n);
                self.stops = stops.into();
            }
        }
        Some(())
    }

    fn contents(&mut self) -> impl PartialEq + std::fmt::Debug {
        self.readings.sort_by_key(|one| format!("{one:?}"));
        (
            &self.note,
            &self.vans,
            &self.bays,
            &self.readings,
            &self.stops,
            self.root.version(),
        )
    }
}

/// The rows that belong to a loaded aggregate.
fn live(table: &str) -> &'static str {
    match table {
        "bay" => "gone IS NULL",
        "tool" => {
            "gone IS NULL AND (garage_id, bay_id) IN (SELECT garage_id, id FROM bay WHERE gone IS NULL)"
        }
        "permit" => "gone IS NULL AND bay_row IN (SELECT row_id FROM bay WHERE gone IS NULL)",
        _ => "true",
    }
}

async fn mark<DB: TestDatabase>(fixture: &Fixture<DB>) {
    let extended = if is_postgres::<DB>() {
        r#", note = note || '{"x": 1}'"#
    } else {
        ", note = json_set(note, '$.x', 1)"
    };
    let updates = TABLES.map(|(table, key, has_note)| {
        format!(
            "UPDATE {table} SET mark = CASE WHEN {} THEN '' || {key} END {}",
            live(table),
            if has_note { extended } else { "" }
        )
    });
    fixture.run_sql(&updates.join(";")).await;
}

/// For each row and each note, how often it exists, and how often with a mark.
async fn marks<DB: TestDatabase>(fixture: &Fixture<DB>) -> BTreeMap<String, (usize, usize)> {
    let mut queries = Vec::new();
    for (table, key, has_note) in TABLES {
        queries.push(format!("SELECT '{table} ' || {key} || '=' || coalesce('{table} ' || mark, '') FROM {table} WHERE {}", live(table)));
        let note = format!("'note {table} ' || {key} || ' ' || (note ->> 'n')");
        queries.extend(has_note.then(|| format!("SELECT {note} || '=' || CASE WHEN note ->> 'x' IS NULL THEN '' ELSE {note} END FROM {table}")));
    }
    let mut all = BTreeMap::<_, (_, _)>::new();
    for row in fixture.texts(&queries.join(" UNION ALL ")).await {
        let (key, mark) = row.split_once('=').unwrap();
        assert!(
            mark.is_empty() || mark == key,
            "a row has passed to another value: {row}"
        );
        let counts = all.entry(key.to_owned()).or_default();
        *counts = (counts.0 + 1, counts.1 + usize::from(!mark.is_empty()));
    }
    all
}

/// The key of a note without its value. `None` for the key of a row.
fn note_of(key: &str) -> Option<&str> {
    Some(key.strip_prefix("note ")?.rsplit_once(' ')?.0)
}

async fn a_load_returns_what_was_saved_and_the_rest_keeps_its_bytes<
    DB: TestDatabase + Stores<Garage>,
>(
    fixture: Fixture<DB>,
) {
    // Other connections to SQLite would remember the dropped tables.
    let fixture = with_one_connection(&fixture).await;
    let mut rng = Rng::with_seed(outbox_test_support::seed());
    for _ in 0..3 {
        fixture.run_sql(&fixture.outbox.table_sql::<Garage>()).await;
        for (table, ..) in TABLES {
            fixture
                .run_sql(&format!("ALTER TABLE {table} ADD COLUMN mark text"))
                .await;
        }
        for (n, index) in INDEXES.iter().enumerate().filter(|_| rng.bool()) {
            fixture
                .run_sql(&format!("CREATE UNIQUE INDEX index{n} ON {index}"))
                .await;
        }
        assert_tables_fit(&fixture, file!()).await;
        let mut garages = [1, 2].map(|id| Garage {
            id,
            ..Garage::default()
        });
        for garage in &mut garages {
            for _ in 0..100 {
                garage.change(&mut rng);
            }
            add(&fixture, garage).await.unwrap();
        }
        let mut loaded_marks = BTreeMap::<i64, BTreeSet<String>>::new();
        for _ in 0..40 {
            mark(&fixture).await;
            let (before, garage) = (marks(&fixture).await, rng.choice(&mut garages).unwrap());
            for _ in 0..rng.u8(0..20) {
                garage.change(&mut rng);
            }
            save(&fixture, garage).await.unwrap();
            let (after, known) = (
                marks(&fixture).await,
                loaded_marks.entry(garage.id).or_default(),
            );
            for (key, &(all, marked)) in &after {
                let was_loaded = note_of(key).is_some_and(|note| known.contains(note));
                let kept = before.get(key).map_or(was_loaded.into(), |counts| counts.0);
                assert_eq!(marked, all.min(kept), "{key}");
            }
            let marked = after.iter().filter(|(_, counts)| counts.1 > 0);
            let marked =
                BTreeSet::from_iter(marked.filter_map(|(key, _)| note_of(key).map(str::to_owned)));
            known.retain(|note| marked.contains(note));
            let mut loaded = get::<Garage, DB>(&fixture, &garage.id).await.unwrap();
            assert_eq!(loaded.contents(), garage.contents());
            if rng.bool() {
                (*garage, *known) = (loaded, marked);
            }
        }
        for garage in &mut garages {
            assert_eq!(
                get::<Garage, DB>(&fixture, &garage.id)
                    .await
                    .unwrap()
                    .contents(),
                garage.contents()
            );
            remove(&fixture, garage).await.unwrap();
        }
        for (table, ..) in TABLES.into_iter().rev() {
            assert_eq!(count(&fixture, table).await, 0, "{table}");
            fixture.run_sql(&format!("DROP TABLE {table}")).await;
        }
    }
}
