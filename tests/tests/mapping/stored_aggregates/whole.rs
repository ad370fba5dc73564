//! `check_stored` finds all types of this program. Most of them have no tables in these tests.

use outbox_runtime::prelude::*;
use outbox_runtime::{CheckReport, entity};
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use super::{Row, adds_up, create};
use crate::steps::{is_postgres, is_sqlite};

on_each_database!(
    #[ci(all)]
    each_type_is_checked_or_fails_the_report,
    #[ci(all)]
    sagas_and_events_are_decoded_by_their_readers,
);

/// Only PostgreSQL has arrays.
#[value_object]
pub struct Sizes {
    widths: Vec<i64>,
}

#[entity]
pub struct Hanger {
    id: i64,
    #[entity(embed)]
    sizes: Sizes,
}

#[aggregate(table = "wardrobe")]
pub struct Wardrobe {
    id: i64,
    #[aggregate(children = "hanger")]
    hanger: Option<Hanger>,
    root: AggregateRoot,
}

#[domain_event(version = 1, name = "row.booked")]
struct Booked {
    row: Row,
}

#[domain_event(version = 1, name = "row.freed")]
struct Freed {
    seats: Vec<u32>,
}

#[saga(id = Row, events(Freed))]
struct Booking {
    seats: u32,
}

#[saga(consumer = "rows.booking", correlate = row)]
impl Booking {
    fn booked(_: &Booked, _: &mut SagaContext<Self>) -> Self {
        Self { seats: 0 }
    }
}

#[external_call(name = "rows.free", on_unknown = repeat, handler)]
async fn free(_: &Freed) -> Result<(), CallError> {
    panic!("the check must not send a call")
}

/// The summary and the causes of each section that begins with `start`.
pub(super) fn sections(report: &CheckReport, start: &str) -> String {
    let (text, mut is_wanted) = (report.to_string(), false);
    let lines = text.lines().filter(|line| {
        if !line.starts_with(['-', ' ']) {
            is_wanted = line.starts_with(start);
        }
        is_wanted
    });
    Vec::from_iter(lines).join("\n")
}

async fn each_type_is_checked_or_fails_the_report<DB: TestDatabase>(fixture: Fixture<DB>) {
    create(&fixture, 10).await;
    fixture
        .run_sql("UPDATE claim SET cents = 4 WHERE id = 7")
        .await;
    let report = fixture.outbox.check_stored().rule(adds_up).await.unwrap();
    assert_eq!(
        sections(&report, "Claim:"),
        "Claim: 1 of 10 stored aggregates failed the check\n- the rule failed: wrong total\n  count: 1; first ids: 7"
    );
    for (start, reason) in [
        ("Hall:", "migrate its tables"),
        ("ByHand:", "persistence is custom"),
    ] {
        let text = sections(&report, start);
        assert!(
            text.starts_with(&format!("{start} not checked\n")) && text.contains(reason),
            "{text}"
        );
    }
    assert_eq!(
        sections(&report, "Wardrobe:").is_empty(),
        !is_postgres::<DB>()
    );

    let text = report.to_string();
    let unchecked = text
        .lines()
        .filter_map(|line| line.strip_suffix(": not checked"));
    let check = unchecked.fold(fixture.outbox.check_stored(), |check, name| {
        check.ignore(name)
    });
    let report = check.await.unwrap();
    assert_eq!((report.is_ok(), report.checked()), (true, 10), "{report}");
}

async fn sagas_and_events_are_decoded_by_their_readers<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (now, uuid) = match is_sqlite::<DB>() {
        true => ("0", "randomblob(16)"),
        false => ("now()", "gen_random_uuid()"),
    };
    // MySQL reads a backslash in a literal as an escape, so `~` stands for it.
    let backslash = if is_postgres::<DB>() {
        "chr(92)"
    } else {
        "char(92)"
    };
    let saga = |name: &str, id: &str, status: &str, version: u32, state: &str, more: &str| {
        let progress = format!(r#"replace('{{"id":"~"{id}~""{more}}}', '~', {backslash})"#);
        format!(
            "('{name}/{id}', '{name}', '{id}', '{status}', {version}, '{state}', {progress}, {now})"
        )
    };
    let running =
        |id: &str, version, state, more| saga("rows.booking", id, "running", version, state, more);
    let valid = r#"{"seats":1}"#;
    let mut sagas = Vec::from_iter((0..150).map(|n| running(&format!("a{n}"), 1, valid, "")));
    sagas.extend([
        running("state", 1, r#"{"seats":"secret"}"#, ""),
        running("version", 2, valid, ""),
        running("Upper", 1, valid, ""),
        running(
            "timeout",
            1,
            valid,
            r#","timeouts":[{"name":"late","after":1}]"#,
        ),
        running(
            "undo",
            1,
            valid,
            r#","undos":[{"event_type":"row.freed","schema_version":1,"payload":"{}"}]"#,
        ),
        saga("rows.booking", "ended", "completed", 2, "secret", ""),
        saga("rows.gone", "gone", "running", 1, valid, ""),
        saga("rows.foreign", "foreign", "running", 1, valid, ""),
    ]);
    let scheduled = vec![format!(r#"({now}, 'row.freed', 1, '{{"seats":[]}}')"#); 250];
    let rows = format!(
        r#"INSERT INTO inbox_saga ("key", saga, id, status, state_version, state, progress, started_at) VALUES {};
        INSERT INTO outbox_scheduled (due_at, event_type, schema_version, payload) VALUES
            ({now}, 'row.freed', 1, '{{"seats":["secret"]}}'), ({now}, 'row.freed', 1, '{{"seats":[1,"secret"]}}'),
            ({now}, 'row.gone', 1, '"secret"'), ({now}, 'row.foreign', 1, '"secret"'), {};
        INSERT INTO outbox_parked_lane (consumer, lane, waits_for) VALUES ('rows.booking', 'a', 'operator');
        INSERT INTO outbox_parked_message
            (consumer, lane, discarded_at, message_id, occurred_at, event_type, schema_version, payload) VALUES
            ('rows.booking', 'a', NULL, {uuid}, {now}, 'row.booked', 1, '{{"secret":1}}'),
            ('rows.booking', 'a', NULL, {uuid}, {now}, 'row.booked', 1, '{{"row":"secret"}}'),
            ('rows.booking', NULL, {now}, {uuid}, {now}, 'row.booked', 1, 'secret')"#,
        sagas.join(", "),
        scheduled.join(", ")
    );
    fixture.run_sql(&rows).await;

    let check = fixture.outbox.check_stored().ignore("rows.foreign");
    let report = check.ignore("row.foreign").await.unwrap();
    let text = [sections(&report, "inbox_"), sections(&report, "outbox_")].join("\n");
    // Without the remedies.
    let lines = text.lines().map(|line| match line.starts_with('-') {
        true => line.split(';').next().unwrap(),
        false => line,
    });
    let expected = "inbox_saga: 6 of 156 running sagas failed the check
- rows.booking: the compensation row.freed v1: missing field `seats`
  count: 1; first ids: undo
- rows.booking: the id is not normalized, so events miss the saga
  count: 1; first ids: Upper
- rows.booking: the state can't be decoded: invalid type at `seats`: expected u32
  count: 1; first ids: state
- rows.booking: this program has no timeout `late`
  count: 1; first ids: timeout
- rows.booking: this program has no type for the state v2
  count: 1; first ids: version
- rows.gone: this program has no such saga
  count: 1; first ids: gone
outbox_recurring: 0 of 0 recurring events failed the check
outbox_scheduled: 3 of 253 scheduled events failed the check
- row.freed v1: invalid type at `seats[..]`: expected u32
  count: 2; first ids: 2, 1
- row.gone v1: this program has no event of this name
  count: 1; first ids: 3
outbox_parked_message: 1 of 2 parked messages failed the check
- row.booked v1: missing field `row`
  count: 1; first ids: 1";
    assert_eq!(Vec::from_iter(lines).join("\n"), expected);
    assert!(!format!("{report:?}").contains("secret"));
}
