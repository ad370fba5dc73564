//! Newtypes with `stored_as`, in each place where a column can be.

use std::fmt;
use std::time::Duration;

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use serde::{Deserialize, Serialize};

use crate::steps::{add, assert_tables_fit, begin, count, get, is_mysql, is_sqlite, remove, save};

on_each_database!(
    #[ci(all)]
    converted_values_are_stored_in_each_place,
    converted_values_are_keys_and_arguments,
    a_refused_row_is_named_without_its_value,
    an_unchanged_value_keeps_its_stored_form,
    a_value_that_a_load_would_refuse_is_not_saved,
    a_converted_nan_does_not_become_null,
    an_id_in_another_form_loses_no_change,
);

#[value_object(stored_as = i32)]
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Hours(u16);

impl TryFrom<i32> for Hours {
    type Error = std::num::TryFromIntError;

    fn try_from(hours: i32) -> Result<Self, Self::Error> {
        hours.try_into().map(Self)
    }
}

impl From<Hours> for i32 {
    fn from(hours: Hours) -> Self {
        hours.0.into()
    }
}

/// Whole seconds, and at least one.
#[value_object(stored_as = i64)]
#[derive(Debug, Clone, PartialEq)]
pub struct Pause {
    length: Duration,
}

impl TryFrom<i64> for Pause {
    type Error = ();

    fn try_from(seconds: i64) -> Result<Self, ()> {
        let seconds = u64::try_from(seconds).ok().filter(|seconds| *seconds > 0);
        let length = Duration::from_secs(seconds.ok_or(())?);
        Ok(Self { length })
    }
}

impl From<Pause> for i64 {
    fn from(pause: Pause) -> Self {
        pause.length.as_secs().try_into().unwrap_or(Self::MAX)
    }
}

/// Letters in lower case. A load also accepts capitals, and the error quotes the value.
#[value_object(stored_as = String)]
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(try_from = "String")]
pub struct Code(String);

impl TryFrom<String> for Code {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        match text.chars().all(char::is_alphabetic) {
            true => Ok(Self(text.to_lowercase())),
            false => Err(format!("invalid code {text}")),
        }
    }
}

impl From<Code> for String {
    fn from(code: Code) -> Self {
        code.0
    }
}

impl fmt::Display for Code {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// Its conversion from the column can't fail.
#[value_object(stored_as = f64)]
#[derive(Debug, Clone, PartialEq)]
pub struct Load(f64);

impl From<f64> for Load {
    fn from(share: f64) -> Self {
        Self(share * 100.0)
    }
}

impl From<Load> for f64 {
    fn from(percent: Load) -> Self {
        percent.0 / 100.0
    }
}

#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub enum Staffing {
    Open,
    Taken { team: Code, hours: Hours },
}

#[value_object(id)]
#[derive(Debug, Clone, PartialEq)]
pub struct DutyId {
    area: Code,
    number: i64,
}

#[entity]
#[derive(Debug, Clone, PartialEq)]
pub struct Duty {
    #[entity(id, embed)]
    id: DutyId,
    tool: Code,
    hours: Hours,
}

#[aggregate(unique(name))]
#[derive(Debug)]
pub struct Shift {
    id: Code,
    name: Code,
    hours: Hours,
    pause: Option<Pause>,
    workload: Option<Load>,
    #[aggregate(embed)]
    deputy: Option<Code>,
    #[aggregate(embed)]
    staffing: Staffing,
    #[aggregate(children = "shift_duty", position = "place")]
    duties: Vec<Duty>,
    #[aggregate(children = "shift_skill", column = "skill", position = "place")]
    skills: Vec<Code>,
    #[aggregate(children = "shift_slot", position = "place")]
    slots: Vec<Hours>,
    root: AggregateRoot,
}

#[domain_event(version = 1)]
#[derive(Debug)]
struct ShiftNamed {
    name: Code,
}

type Change = fn(&mut Shift);

fn code(text: &str) -> Code {
    text.to_owned().try_into().unwrap()
}

fn shift() -> Shift {
    Shift {
        id: code("early"),
        name: code("dawn"),
        hours: Hours(40_000),
        pause: Some(90.try_into().unwrap()),
        workload: Some(Load(50.0)),
        deputy: Some(code("ada")),
        staffing: Staffing::Taken {
            team: code("blue"),
            hours: Hours(2),
        },
        duties: vec![Duty {
            id: DutyId {
                area: code("yard"),
                number: 1,
            },
            tool: code("broom"),
            hours: Hours(3),
        }],
        skills: vec![code("weld"), code("lift")],
        slots: vec![Hours(4)],
        root: AggregateRoot::new(),
    }
}

async fn create<DB: TestDatabase + Stores<Shift>>(fixture: &Fixture<DB>) {
    fixture.run_sql(&fixture.outbox.table_sql::<Shift>()).await;
    add(fixture, &mut shift()).await.unwrap();
}

async fn load<DB: TestDatabase + Stores<Shift>>(fixture: &Fixture<DB>) -> Result<Shift> {
    get(fixture, &code("early")).await
}

#[track_caller]
fn assert_same_fields(a: &Shift, b: &Shift) {
    assert_eq!((&a.id, &a.name, a.hours), (&b.id, &b.name, b.hours));
    assert_eq!((&a.pause, &a.workload), (&b.pause, &b.workload));
    assert_eq!((&a.deputy, &a.staffing), (&b.deputy, &b.staffing));
    assert_eq!((&a.duties, &a.skills), (&b.duties, &b.skills));
    assert_eq!(a.slots, b.slots);
}

async fn converted_values_are_stored_in_each_place<DB: TestDatabase + Stores<Shift>>(
    fixture: Fixture<DB>,
) {
    create(&fixture).await;
    assert_tables_fit(&fixture, file!()).await;
    let stored = "shift WHERE hours = 40000 AND pause = 90 AND workload = 0.5 AND deputy = 'ada'";
    assert_eq!(count(&fixture, stored).await, 1);
    assert_eq!(count(&fixture, "shift_slot WHERE hours = 4").await, 1);
    let mut loaded = load(&fixture).await.unwrap();
    assert_same_fields(&loaded, &shift());

    (loaded.pause, loaded.deputy, loaded.staffing) = (None, None, Staffing::Open);
    loaded.duties[0].hours = Hours(5);
    loaded.skills.remove(0);
    loaded.slots.push(Hours(6));
    save(&fixture, &mut loaded).await.unwrap();
    assert_same_fields(&load(&fixture).await.unwrap(), &loaded);
    remove(&fixture, &mut loaded).await.unwrap();
    assert_eq!(count(&fixture, "shift_duty").await, 0);
}

async fn converted_values_are_keys_and_arguments<DB: TestDatabase + Stores<Shift>>(
    fixture: Fixture<DB>,
) where
    Hours: sqlx::Type<DB> + for<'q> sqlx::Encode<'q, DB>,
{
    create(&fixture).await;
    let mut uow = begin(&fixture).await;
    let found = uow.find_by(Shift::by_name(&code("Dawn"))).await.unwrap();
    assert_eq!(found.unwrap().id, code("early"));
    let sql = match is_mysql::<DB>() {
        true => "SELECT id FROM shift WHERE hours = ?",
        false => "SELECT id FROM shift WHERE hours = $1",
    };
    for (hours, expected) in [(40_000, 1), (1, 0)] {
        let found = uow.find_all::<Shift>(sqlx::query(sql).bind(Hours(hours)));
        assert_eq!(found.await.unwrap().len(), expected);
    }
}

async fn a_refused_row_is_named_without_its_value<DB: TestDatabase + Stores<Shift>>(
    fixture: Fixture<DB>,
) {
    create(&fixture).await;
    for (table, column) in [
        ("shift", "name"),
        ("shift", "deputy"),
        ("shift", "staffing_team"),
        ("shift_duty", "area"),
        ("shift_duty", "tool"),
        ("shift_skill", "skill"),
    ] {
        let set = |value| format!("UPDATE {table} SET {column} = '{value}'");
        fixture.run_sql(&set("top-secret")).await;
        let error = load(&fixture).await.unwrap_err();
        let causes =
            std::iter::successors(Some(&error as &dyn std::error::Error), |one| one.source());
        let text = Vec::from_iter(causes.map(ToString::to_string)).join(": ");
        let reason =
            format!("the `TryFrom` of `Code` refuses the value (Shift early, table `{table}`)");
        assert!(
            text.contains(&reason) && text.contains(column),
            "{column}: {text}"
        );
        assert!(!format!("{text} {error:?}").contains("secret"), "{error:?}");
        fixture.run_sql(&set("valid")).await;
    }
    load(&fixture).await.unwrap();
}

async fn an_unchanged_value_keeps_its_stored_form<DB: TestDatabase + Stores<Shift>>(
    fixture: Fixture<DB>,
) {
    create(&fixture).await;
    let capitals = "UPDATE shift SET name = 'Dawn', deputy = 'Ada', staffing_team = 'Blue';
        UPDATE shift_duty SET tool = 'Broom';
        UPDATE shift_skill SET skill = upper(skill)";
    fixture.run_sql(capitals).await;
    let mut loaded = load(&fixture).await.unwrap();
    assert_same_fields(&loaded, &shift());
    (loaded.hours, loaded.duties[0].hours) = (Hours(1), Hours(1));
    loaded.deputy = Some(code("Grace"));
    loaded.skills.remove(0);
    save(&fixture, &mut loaded).await.unwrap();
    for (column, expected) in [
        ("name FROM shift", "Dawn"),
        ("staffing_team FROM shift", "Blue"),
        ("deputy FROM shift", "grace"),
        ("tool FROM shift_duty", "Broom"),
        ("skill FROM shift_skill", "LIFT"),
    ] {
        assert_eq!(fixture.texts(&format!("SELECT {column}")).await, [expected]);
    }
}

async fn a_value_that_a_load_would_refuse_is_not_saved<DB: TestDatabase + Stores<Shift>>(
    fixture: Fixture<DB>,
) {
    create(&fixture).await;
    let changes: [(&str, Change); 3] = [
        ("Pause", |shift| {
            let length = Duration::from_millis(500);
            shift.pause = Some(Pause { length });
        }),
        ("Code", |shift| shift.duties[0].tool.0 = "top-secret".into()),
        ("Code", |shift| shift.skills.push(Code("top-secret".into()))),
    ];
    for (name, change) in changes {
        let mut loaded = load(&fixture).await.unwrap();
        change(&mut loaded);
        let error = save(&fixture, &mut loaded).await.unwrap_err();
        assert!(matches!(error, Error::Unstorable(_)), "{error:?}");
        let text = format!("{error} {error:?}");
        let subject = format!("the value object `{name}` of Shift");
        assert!(
            text.contains(&subject) && !text.contains("secret"),
            "{text}"
        );
    }
    assert_same_fields(&load(&fixture).await.unwrap(), &shift());
}

async fn a_converted_nan_does_not_become_null<DB: TestDatabase + Stores<Shift>>(
    fixture: Fixture<DB>,
) {
    create(&fixture).await;
    let mut loaded = load(&fixture).await.unwrap();
    loaded.workload = Some(Load(f64::NAN));
    let result = save(&fixture, &mut loaded).await;
    if is_sqlite::<DB>() {
        assert!(matches!(result, Err(Error::Unstorable(_))), "{result:?}");
    }
    assert_eq!(count(&fixture, "shift WHERE workload IS NULL").await, 0);
}

async fn an_id_in_another_form_loses_no_change<DB: TestDatabase + Stores<Shift>>(
    fixture: Fixture<DB>,
) {
    create(&fixture).await;
    fixture.run_sql("UPDATE shift_duty SET area = 'Yard'").await;
    let changes: [Change; 2] = [
        |shift| shift.duties[0].hours = Hours(1),
        |shift| shift.duties.clear(),
    ];
    for change in changes {
        let mut changed = load(&fixture).await.unwrap();
        let before = changed.duties.clone();
        change(&mut changed);
        // The save finds the row only if the column's collation ignores the case.
        let expected = match save(&fixture, &mut changed).await {
            Ok(()) => changed.duties,
            Err(_) => before,
        };
        assert_eq!(load(&fixture).await.unwrap().duties, expected);
    }
}

#[test]
fn an_event_asks_the_type_through_serde() {
    let event = ShiftNamed::decode(1, r#"{"name":"Dawn"}"#).unwrap();
    assert_eq!(event.name, code("dawn"));
    let error = ShiftNamed::decode(1, r#"{"name":"top-secret"}"#).unwrap_err();
    assert!(!format!("{error:?}").contains("secret"), "{error:?}");
}
