//! Reports of rows that the tests record themselves.

use shadow_mode::compare::{Kind, Recorded, Report, ReportOptions, SECOND, now};

use crate::support::{TestDatabase, TestDb, run};

on_each_database!(
    an_event_is_in_flight_until_the_recorder_has_passed_its_grace,
    only_a_current_comparison_with_events_succeeds,
    order_counts_within_an_aggregate_and_for_first_copies,
    findings_name_fields_and_no_values,
    the_list_of_findings_is_limited
);

const SINCE: i64 = 1_000;
const GRACE: i64 = 60;

fn copy(stream: &str, key: &str) -> Recorded {
    Recorded {
        id: uuid::Uuid::now_v7().to_string(),
        stream: stream.to_owned(),
        event_key: key.to_owned(),
        event_type: "ItemAdded v1".to_owned(),
        ordering_key: "Order/1".to_owned(),
        payload: "{}".to_owned(),
        problem: None,
        published_at: SINCE,
    }
}

fn with(mut message: Recorded, change: impl FnOnce(&mut Recorded)) -> Recorded {
    change(&mut message);
    message
}

async fn report<DB: TestDb>(db: &TestDatabase<DB>, new: &[Recorded], read_until: i64) -> Report {
    DB::record_messages(&db.pool, new).await.unwrap();
    DB::set_read_until(&db.pool, read_until).await.unwrap();
    let options = ReportOptions {
        since: SINCE,
        grace: GRACE,
        ignore: vec!["at".to_owned()],
    };
    Report::read(&db.pool, &options).await.unwrap()
}

fn keys(report: &Report) -> Vec<(Kind, &str)> {
    let findings = report.findings.iter();
    findings.map(|it| (it.kind, it.key.as_str())).collect()
}

async fn an_event_is_in_flight_until_the_recorder_has_passed_its_grace<DB: TestDb>(
    db: &TestDatabase<DB>,
) {
    let early = |message| with(message, |it| it.published_at = SINCE - 1);
    let messages = [
        early(copy("direct", "old")),
        early(with(copy("direct", "?"), |it| {
            it.problem = Some("x".into())
        })),
        copy("outbox", "at the start"),
        early(copy("direct", "at the start")),
        copy("direct", "a"),
        copy("outbox", "b"),
    ];
    let waiting = report(db, &messages, SINCE + GRACE).await;
    assert_eq!(keys(&waiting), []);
    assert_eq!((waiting.in_flight, waiting.earlier), (2, 2));

    let overdue = report(db, &[], SINCE + GRACE + 1).await;
    assert_eq!(keys(&overdue), [(Kind::Missing, "a"), (Kind::Extra, "b")]);
    assert_eq!(overdue.in_flight, 0);

    let late = report(db, &[copy("outbox", "a")], now()).await;
    assert_eq!((keys(&late), late.compared), (vec![(Kind::Extra, "b")], 1));
}

async fn only_a_current_comparison_with_events_succeeds<DB: TestDb>(db: &TestDatabase<DB>) {
    let expect = |since: &str, code: i32, verdict: &str| {
        let (actual, output) = db.run(&["report", "--since", since]);
        assert!(actual == code && output.contains(verdict), "{output}");
    };
    let (start, future) = ("1970-01-01T00:00:00Z", "2999-01-01T00:00:00+02:00");
    expect(start, 1, "Nothing was compared");
    let pair = [copy("direct", "a"), copy("outbox", "a")];
    report(db, &pair, now() - 600 * SECOND).await;
    expect(start, 1, "The recorder is stopped");
    report(db, &[], now()).await;
    expect(start, 0, "The streams are equal");
    expect(future, 1, "Nothing was compared");
    report(db, &[copy("direct", "b")], now()).await;
    expect(start, 1, "The streams differ");
}

async fn order_counts_within_an_aggregate_and_for_first_copies<DB: TestDb>(db: &TestDatabase<DB>) {
    // The letter of a key is its aggregate. `n` has none.
    let direct = "a1 a2 a3 a4 a1 b1 b2 b3 b4 c1 c2 n1 n2".split(' ');
    let outbox = "n2 n1 c1 c2 c1 b2 b3 b4 b1 a1 a3 a9 a4".split(' ');
    let direct = direct.map(|key| copy("direct", key));
    let mut messages: Vec<_> = direct
        .chain(outbox.map(|key| copy("outbox", key)))
        .collect();
    for message in &mut messages {
        message.ordering_key = message.event_key[..1].replace('n', "");
    }
    let expected = [
        (Kind::Missing, "a2"),
        (Kind::Extra, "a9"),
        (Kind::OutOfOrder, "b1"),
    ];
    assert_eq!(keys(&report(db, &messages, now()).await), expected);
}

async fn findings_name_fields_and_no_values<DB: TestDb>(db: &TestDatabase<DB>) {
    let json = |stream, key, json: &str| with(copy(stream, key), |it| it.payload = json.into());
    let messages = [
        json("direct", "equal", r#"{"a":1,"b":2,"at":1}"#),
        json("direct", "equal", r#"{"a":1,"b":2,"at":2}"#),
        json("outbox", "equal", "{ \"b\": 2,\r\n \"a\": 1 }"),
        json("direct", "card\u{1b}", r#"{"card":"MARKER"}"#),
        json("outbox", "card\u{1b}", r#"{"card":"other"}"#),
        copy("direct", "twice"),
        json("outbox", "twice", r#"{"card":"MARKER"}"#),
        copy("outbox", "twice"),
        copy("direct", "moved"),
        with(copy("outbox", "moved"), |it| {
            (it.event_type, it.ordering_key) = ("ItemAdded v2".into(), "order/1".into());
        }),
    ];
    let expected = "4 events compared, 0 in flight, 0 from before shadow mode
different: 2
  card\\u{1b}  Order/1  card
  moved  Order/1  (aggregate), (type or version)
conflicting: 1
  twice  Order/1  outbox stream: card
The streams differ.";
    assert_eq!(report(db, &messages, now()).await.to_string(), expected);
}

async fn the_list_of_findings_is_limited<DB: TestDb>(db: &TestDatabase<DB>) {
    let mut messages: Vec<_> = (0..130).map(|n| copy("direct", &n.to_string())).collect();
    messages.push(copy("outbox", "z"));
    let report = report(db, &messages, now()).await;
    assert_eq!(report.findings.len(), 101);
    let text = report.to_string();
    assert!(text.contains("missing: 130\n") && text.contains("and 30 more\nextra: 1\n  z"));
}

#[test]
fn bad_arguments_name_the_remedy_and_no_password() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("typo.db");
    let path = file.to_str().unwrap();
    let time = "2026-03-01T09:00:00Z";
    for (database, since, remedy) in [
        (path, time, "check the path"),
        (path, "2026-03-01 09:00", "with its zone"),
        ("mysql://a:SECRET@b/c", time, "or a postgres:// URL"),
        ("postgres://a:SECRET@b:port/c", time, "postgres://USER"),
    ] {
        let (code, output) = run(database, &["report", "--since", since]);
        assert!(code == 2 && output.contains(remedy), "{output}");
        assert!(!output.contains("SECRET"), "{output}");
    }
    assert!(!file.exists());
}
