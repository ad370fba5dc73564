//! Each tick of a schedule is raised once.

use std::collections::BTreeMap;
use std::time::Duration;

use outbox_runtime::app::RunningApp;
use outbox_runtime::dead_letters::Note;
use outbox_runtime::operations::Mode;
use outbox_runtime::operations::OperationError;
use outbox_runtime::prelude::*;
use outbox_runtime::recurring::Cron;
use outbox_runtime::schedules::ScheduleState;
use outbox_runtime::testing::TestApp;
use outbox_test_support::{eventually, rng};
use outbox_tests::{Fixture, Log, TestDatabase, on_each_database};
use time::OffsetDateTime;

use crate::{DAY, app, at, cron, latest};

on_each_database!(
    #[ci(all)]
    ticks_follow_the_calendar_across_a_change_of_the_clocks,
    #[ci(all)]
    a_schedule_is_committed_replaced_and_cancelled,
    #[ci(all)]
    after_a_downtime_each_tick_is_raised_or_the_latest,
    #[slow]
    instances_that_crash_raise_each_tick_once_and_in_order,
    #[ci(all)]
    a_definition_changes_when_its_last_instance_has_gone,
    #[ci(all)]
    an_invalid_row_delays_no_other_and_is_reported,
    #[ci(all)]
    an_operator_raises_a_tick_with_a_note,
    #[ci(all)]
    mistakes_are_refused,
);

#[domain_event(version = 1, key = "{customer}")]
pub struct ReportDue {
    pub customer: String,
}

#[domain_event(version = 1)]
struct Reported {
    customer: String,
    second: i64,
}

/// The key is the same for all ticks of a schedule.
#[idempotent_handler(consumer = "report", key = "{event.customer}")]
async fn report<DB: Backend>(
    event: Envelope<ReportDue>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    let customer = event.customer.clone();
    let second = event.metadata.occurred_at.unix_timestamp();
    uow.raise(Reported { customer, second })
}

pub fn due(customer: &str) -> ReportDue {
    let customer = customer.to_owned();
    ReportDue { customer }
}

pub async fn put<DB: Backend>(outbox: &Outbox<DB>, customer: &str, cron: Cron) {
    let mut uow = outbox
        .begin(MessageContext::new().header("user", "ada"))
        .await
        .unwrap();
    uow.raise_every(due(customer), cron).await.unwrap();
    uow.commit().await.unwrap();
}

fn reported<DB: Backend>(app: &TestApp<DB>, customer: &str) -> Vec<OffsetDateTime> {
    let all = app.published::<Reported>().unwrap().into_iter();
    let own = all.filter(|event| event.customer == customer);
    own.map(|event| OffsetDateTime::from_unix_timestamp(event.second).unwrap())
        .collect()
}

/// An instance without a relay, whose ticks stay in the outbox.
pub async fn instance<DB: Backend>(app: App<DB>) -> RunningApp {
    app.without_relay()
        .without_consumers()
        .start()
        .await
        .unwrap()
}

/// Sets a column of all schedules to a Unix second.
async fn set_time<DB: TestDatabase>(fixture: &Fixture<DB>, column: &str, second: i64) {
    let time = match DB::NAME {
        "SQLite" => format!("{second}000"),
        _ => format!("to_timestamp({second})"),
    };
    fixture
        .run_sql(&format!("UPDATE outbox_recurring SET {column} = {time}"))
        .await;
}

async fn ticks_follow_the_calendar_across_a_change_of_the_clocks<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let declared = app(&fixture.outbox, "report").recurring(
        "nightly",
        cron("30 2 * * *", "Europe/Berlin"),
        due("all"),
    );
    let app = TestApp::start_at(declared, at("2021-03-26T12:00:00Z"))
        .await
        .unwrap();
    app.handle_all().await.unwrap();
    assert_eq!(reported(&app, "all").len(), 0);
    app.advance(3 * DAY).await.unwrap();
    let expected = [
        "2021-03-27T02:30:00+01:00",
        "2021-03-28T03:00:00+02:00",
        "2021-03-29T02:30:00+02:00",
    ];
    assert_eq!(reported(&app, "all"), expected.map(at));
    for tick in app.published::<ReportDue>().unwrap() {
        assert_eq!(
            tick.metadata.correlation_id,
            tick.metadata.message_id.to_string()
        );
        app.deliver(&tick).await.unwrap();
    }
    app.handle_all().await.unwrap();
    assert_eq!(reported(&app, "all").len(), 3);
}

async fn a_schedule_is_committed_replaced_and_cancelled<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    let app = TestApp::start_at(app(outbox, "report"), at("2040-01-01T00:00:30Z"))
        .await
        .unwrap();
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise_every(due("rolled back"), cron("@daily", "UTC"))
        .await
        .unwrap();
    uow.rollback().await.unwrap();
    put(outbox, "a/b", cron("0 8 * * *", "UTC")).await;
    app.advance(DAY).await.unwrap();
    put(outbox, "a/b", cron("0 9 * * *", "Asia/Tokyo")).await;
    app.advance(DAY).await.unwrap();
    let listed = outbox.operations().list_schedules("", 10).await.unwrap();
    assert_eq!(
        Vec::from_iter(listed.iter().map(|one| &*one.name)),
        ["ReportDue/a%2Fb"]
    );
    for existed in [true, false] {
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        assert_eq!(uow.cancel_recurring(&due("a/b")).await.unwrap(), existed);
        uow.commit().await.unwrap();
    }
    app.advance(2 * DAY).await.unwrap();
    assert_eq!(
        reported(&app, "a/b"),
        ["2040-01-01T08:00:00Z", "2040-01-03T00:00:00Z"].map(at)
    );
    let ticks = app.published::<ReportDue>().unwrap();
    assert_eq!(
        (ticks.len(), &*ticks[0].metadata.headers["user"]),
        (2, "ada")
    );
}

async fn after_a_downtime_each_tick_is_raised_or_the_latest<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let start = async |now| {
        let app = app(&fixture.outbox, "report")
            .recurring("latest", latest("@daily"), due("latest"))
            .recurring("all", cron("@daily", "UTC"), due("all"));
        let app = TestApp::start_at(app, at(now)).await.unwrap();
        app.handle_all().await.unwrap();
        app
    };
    start("2030-01-01T12:00:00Z")
        .await
        .shutdown()
        .await
        .unwrap();
    let app = start("2030-01-04T12:00:00Z").await;
    let days = |customer| Vec::from_iter(reported(&app, customer).iter().map(|time| time.day()));
    assert_eq!((days("latest"), days("all")), (vec![4], vec![2, 3, 4]));
}

async fn instances_that_crash_raise_each_tick_once_and_in_order<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    // No further tick is due while the test runs.
    let now = fixture.outbox.now() - Duration::from_secs(3_600);
    let hour = now.hour();
    let last = now.unix_timestamp() / 3_600 * 3_600;
    for customer in ["a", "b", "c"] {
        let daily = cron(&format!("0 {hour} * * *"), "UTC");
        put(&fixture.outbox, customer, daily).await;
    }
    let first = last - 2_999 * 86_400;
    set_time(&fixture, "next_at", first).await;
    let mut random = rng();
    let mut running = Vec::new();
    while fixture.events().await < 9_000 {
        let outbox = Outbox::new("test", fixture.pool.clone());
        running.push(instance(app(&outbox, "none")).await);
        tokio::time::sleep(Duration::from_millis(random.u64(0..40))).await;
        if running.len() > 3 {
            drop(running.swap_remove(random.usize(0..running.len())));
        }
    }
    let expected = Vec::from_iter(
        (first..=last)
            .step_by(86_400)
            .map(|second| second.to_string()),
    );
    for name in ["a", "b", "c"] {
        let sql = format!(
            "SELECT CAST(sequence AS text) FROM outbox_message WHERE aggregate_id = 'ReportDue/{name}' ORDER BY id"
        );
        assert_eq!(fixture.texts(&sql).await, expected);
    }

    // A restore has lost the last tick, which gets the same id again.
    for app in running {
        app.shutdown().await.unwrap();
    }
    set_time(&fixture, "last_at", last - 86_400).await;
    set_time(&fixture, "next_at", last).await;
    let _running = instance(app(&fixture.outbox, "none")).await;
    fixture
        .wait_for("SELECT count(*) FROM outbox_message", 9_003)
        .await;
    assert_eq!(
        fixture
            .number("SELECT count(DISTINCT message_id) FROM outbox_message")
            .await,
        9_000
    );
}

async fn a_definition_changes_when_its_last_instance_has_gone<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let outbox = &fixture.outbox;
    let release = |expression, customer| {
        app(outbox, "none").recurring("job", cron(expression, "UTC"), due(customer))
    };
    let stored = async || {
        outbox
            .operations()
            .list_schedules("", 1)
            .await
            .unwrap()
            .remove(0)
    };
    let old = instance(release("0 0 29 2 *", "old")).await;
    let new = instance(release("0 1 29 2 *", "new")).await;
    assert_eq!(stored().await.expression, "0 0 29 2 *");
    for app in [old, new] {
        app.shutdown().await.unwrap();
    }

    let missed = at("2024-02-29T00:00:00Z").unix_timestamp();
    set_time(&fixture, "next_at", missed).await;
    set_time(&fixture, "declared_until", missed).await;
    assert_eq!(stored().await.state, ScheduleState::Stopped);
    let _new = instance(release("0 1 29 2 *", "new")).await;
    let _restarted = instance(release("0 0 29 2 *", "old")).await;
    let schedule = stored().await;
    assert_eq!(
        (&*schedule.expression, schedule.next_at.hour()),
        ("0 1 29 2 *", 1)
    );
    assert!(schedule.next_at > outbox.now());
    let payloads = fixture
        .texts("SELECT CAST(payload AS text) FROM outbox_message")
        .await;
    assert_eq!(payloads, [r#"{"customer":"old"}"#]);
}

async fn an_invalid_row_delays_no_other_and_is_reported<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    for customer in ["a", "b"] {
        put(outbox, customer, latest("@yearly")).await;
    }
    set_time(
        &fixture,
        "next_at",
        at("2020-01-01T00:00:00Z").unix_timestamp(),
    )
    .await;
    assert_eq!(outbox.status().await.unwrap().overdue_schedules, 2);
    fixture
        .run_sql(
            "UPDATE outbox_recurring SET time_zone = 'Mars/Olympus' WHERE name = 'ReportDue/a'",
        )
        .await;
    let running = instance(app(outbox, "none")).await;
    eventually!(
        running
            .health()
            .get()
            .to_string()
            .contains("a schedule can't be evaluated")
    );
    assert_eq!(
        fixture
            .texts("SELECT aggregate_id FROM outbox_message")
            .await,
        ["ReportDue/b"]
    );
    let invalid = outbox
        .operations()
        .list_schedules("", 1)
        .await
        .unwrap()
        .remove(0);
    assert!(
        invalid
            .problem
            .unwrap()
            .contains("unknown time zone \"Mars/Olympus\"")
    );
    let findings = outbox.status().await.unwrap().findings(DAY);
    assert!(
        findings
            .iter()
            .any(|finding| finding.code == "overdue_schedules")
    );

    put(outbox, "a", latest("@yearly")).await;
    let _next = instance(app(outbox, "none")).await;
    fixture
        .wait_for("SELECT count(*) FROM outbox_message", 2)
        .await;
    assert_eq!(outbox.status().await.unwrap().overdue_schedules, 0);
}

async fn an_operator_raises_a_tick_with_a_note<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    let note = Note::new("ada", "the report was wrong").unwrap();
    let declared = app(outbox, "report").recurring("nightly", cron("@daily", "UTC"), due("all"));
    let app = TestApp::start_at(declared, at("2030-01-01T12:00:00Z"))
        .await
        .unwrap();
    outbox
        .raise_schedule("nightly", Mode::DryRun)
        .await
        .unwrap();
    assert_eq!(fixture.events().await, 0);
    for _ in 0..2 {
        outbox
            .raise_schedule("nightly", Mode::Apply(note.clone()))
            .await
            .unwrap();
    }
    app.advance(DAY).await.unwrap();
    let ticks = reported(&app, "all");
    assert!(ticks.is_sorted() && ticks[0] != ticks[1], "{ticks:?}");
    assert_eq!(ticks[2..], [at("2030-01-02T00:00:00Z")]);
    let audit = outbox
        .operations()
        .audit(OffsetDateTime::UNIX_EPOCH, None, 10)
        .await
        .unwrap();
    assert_eq!((audit.len(), &*audit[0].action), (2, "raise_schedule"));
    let unknown = outbox.raise_schedule("night", Mode::DryRun).await;
    assert!(matches!(unknown, Err(OperationError::NotFound(_))));

    app.shutdown().await.unwrap();
    set_time(&fixture, "next_at", 0).await;
    let early = outbox.raise_schedule("nightly", Mode::Apply(note)).await;
    assert!(matches!(early, Err(OperationError::Refused(_))));
}

async fn mistakes_are_refused<DB: TestDatabase>(fixture: Fixture<DB>) {
    let daily = || cron("@daily", "UTC");
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let without_key = uow
        .raise_every(crate::clock::Night { number: 0 }, daily())
        .await;
    assert!(matches!(without_key, Err(Error::NoBusinessKey { .. })));
    drop(uow);

    let mut declared = app(&fixture.outbox, "none").without_relay();
    for name in ["a", "a", "a/b"] {
        declared = declared.recurring(name, daily(), due("a"));
    }
    let error = declared.start().await.unwrap_err().to_string();
    for part in [
        "2 problems",
        "ticks.rs",
        "another one has its name",
        "\"a/b\": its name must",
    ] {
        assert!(error.contains(part), "{error}");
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn many_schedules_cost_no_more_statements_than_one() {
    let fixture = outbox_tests::postgres().await;
    put(&fixture.outbox, "a", cron("0 0 29 2 *", "UTC")).await;
    let statements = async || {
        let log = Log::default();
        let writer = log.clone();
        let subscriber = tracing_subscriber::fmt().with_max_level(tracing::Level::DEBUG);
        let _guard = tracing::subscriber::set_default(
            subscriber.with_writer(move || writer.clone()).finish(),
        );
        let running = instance(app(&fixture.outbox, "none").metrics_interval(None)).await;
        // The first query leads to the maintenance, and the second one to the wait.
        let count = |part: &str| {
            log.text()
                .lines()
                .filter(|line| line.contains(part))
                .count()
        };
        eventually!(count("whether a schedule is invalid") == 2);
        running.shutdown().await.unwrap();
        count("outbox_recurring")
    };
    // The first start also compares the names of the stored events.
    assert_eq!(statements().await, 6);
    let of_one = statements().await;
    let copy = "INSERT INTO outbox_recurring
        SELECT name || n, expression, time_zone, raises_missed, event_type, schema_version, payload, headers, producer, next_at
        FROM outbox_recurring, generate_series(2, 100000) AS n";
    fixture.run_sql(copy).await;
    assert_eq!((of_one, statements().await), (5, 5));
}

mod slow {
    use super::*;

    on_each_database!(a_year_in_three_zones_with_restarts_has_each_tick_once);

    async fn a_year_in_three_zones_with_restarts_has_each_tick_once<DB: TestDatabase>(
        fixture: Fixture<DB>,
    ) {
        const ZONES: [&str; 3] = ["Europe/Berlin", "America/New_York", "Australia/Sydney"];
        let mut now = at("2027-01-01T12:00:00Z");
        let mut random = rng();
        let (end, mut ticks) = (now + 365 * DAY, BTreeMap::<_, Vec<_>>::new());
        let nightly = |zone| cron("30 2 * * *", zone);
        loop {
            let mut declared = app(&Outbox::new("test", fixture.pool.clone()), "report");
            for zone in ZONES {
                declared = declared.recurring(zone.replace('/', "."), nightly(zone), due(zone));
            }
            let app = TestApp::start_at(declared, now).await.unwrap();
            let uptime = (DAY * random.u32(1..30)).min((end - now).try_into().unwrap());
            app.advance(uptime).await.unwrap();
            for zone in ZONES {
                ticks.entry(zone).or_default().extend(reported(&app, zone));
            }
            app.shutdown().await.unwrap();
            if now + uptime == end {
                break;
            }
            now = end.min(now + uptime + DAY * random.u32(0..3));
        }
        for (zone, ticks) in ticks {
            assert_eq!(ticks.len(), 365, "{zone}");
            let mut hours = ticks
                .windows(2)
                .map(|pair| (pair[1] - pair[0]).whole_hours());
            assert!(
                hours.all(|hours| (23..=25).contains(&hours)),
                "{zone}: {ticks:?}"
            );
        }
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_tick_is_raised_while_the_cleanup_of_schedules_is_blocked() {
    let fixture = outbox_tests::postgres().await;
    put(&fixture.outbox, "a", latest("@yearly")).await;
    put(&fixture.outbox, "b", latest("@yearly")).await;
    set_time(&fixture, "next_at", 0).await;
    let invalid = "UPDATE outbox_recurring SET problem = 'invalid' WHERE name = (SELECT min(name) FROM outbox_recurring)";
    fixture.run_sql(invalid).await;
    let mut lock = fixture.pool.begin().await.unwrap();
    sqlx::query(invalid).execute(&mut *lock).await.unwrap();
    let (log, _guard) = Log::record();
    let running = instance(app(&fixture.outbox, "report")).await;
    eventually!(fixture.events().await == 1);
    assert!(
        log.text().contains("cleaning up the schedules"),
        "{}",
        log.text()
    );
    running.shutdown().await.unwrap();
}
