//! Times count unless they depend on a clock.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::{Duration, SystemTime};

use outbox_runtime::prelude::*;
use outbox_runtime::testing::{Exploration, TestApp};
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use serde_json::json;
use sqlx::{AssertSqlSafe, Executor, Sqlite};
use time::OffsetDateTime;
use uuid::Uuid;

use crate::hotel::*;

on_each_database!(
    #[slow(mysql)]
    a_licence_that_is_extended_twice_is_found,
    #[slow(mysql)]
    coarse_times_of_the_database_are_no_difference,
);

/// What the time of a licence can depend on.
#[derive(Clone, Copy)]
struct Moment {
    /// The runs before this one.
    run: i64,
    /// The attempts of the handler that have crashed in this run.
    crashes: i64,
    now: OffsetDateTime,
}

#[derive(Clone)]
struct Licence {
    run: i64,
    attempts: Arc<AtomicI64>,
    /// Returns an SQL expression.
    until: fn(Moment) -> String,
}

#[idempotent_handler(consumer = "licence", key = "{event.payment}")]
async fn extend<DB: Backend>(
    _: Envelope<Paid>,
    uow: &mut UnitOfWork<'_, DB>,
    State(licence): State<Licence>,
) -> Result<()>
where
    for<'c> &'c mut DB::Connection: Executor<'c, Database = DB>,
{
    let until = (licence.until)(Moment {
        run: licence.run,
        crashes: licence.attempts.fetch_add(1, Ordering::SeqCst),
        now: uow.now(),
    });
    let sql = format!("INSERT INTO licences VALUES ({until}, CURRENT_TIMESTAMP)");
    uow.connection().await?.execute(AssertSqlSafe(sql)).await?;
    Ok(())
}

/// Midnight of 2031-01-01, plus this number of days.
fn day(days: i64) -> OffsetDateTime {
    OffsetDateTime::from_unix_timestamp(1_924_992_000 + days * 86_400).unwrap()
}

/// A literal without the fraction of a second.
fn literal(time: OffsetDateTime) -> String {
    let (date, (hour, minute, second)) = (time.date(), time.to_hms());
    format!("'{date} {hour:02}:{minute:02}:{second:02}'")
}

/// It has four faults: a delay, a duplicate and two crashes.
fn explore<DB: HotelDb + TestDatabase>(until: fn(Moment) -> String) -> Exploration<'static> {
    let runs = AtomicI64::new(0);
    TestApp::explore(async move || {
        let outbox = new_outbox::<DB>().await;
        let table = "CREATE TABLE licences (paid_until timestamptz(0), paid_at timestamptz(0))";
        DB::run_sql(outbox.pool(), table).await;
        let app = app(outbox, "licence").state(Licence {
            run: runs.fetch_add(1, Ordering::SeqCst),
            attempts: Arc::default(),
            until,
        });
        pay(TestApp::start_at(app, day(-100)).await?).await
    })
}

const CRASH: &str = "if `licence` crashes after step 1 of `Paid`";

/// The column beside it depends on the clock.
async fn a_licence_that_is_extended_twice_is_found<DB: HotelDb + TestDatabase>(_: Fixture<DB>) {
    let exploration = explore::<DB>(|at| literal(day(30 + 30 * at.crashes)));
    let error = exploration.await.unwrap_err().to_string();
    let story = format!("{CRASH}, `licences.paid_until` has 2031-03-02 00:00");
    assert!(error.starts_with(&story), "{error}");
    assert!(error.contains(" instead of 2031-01-31 00:00"), "{error}");
    assert!(error.ends_with("`ignore(\"licences.paid_until\")`"));
}

async fn coarse_times_of_the_database_are_no_difference<DB: HotelDb + TestDatabase>(
    _: Fixture<DB>,
) {
    let in_30_days = |_| match DB::NAME {
        "SQLite" => "datetime('now', 'start of day', '+30 days')".to_owned(),
        _ => "CURRENT_DATE + INTERVAL '30' DAY".to_owned(),
    };
    assert_eq!(explore::<DB>(in_30_days).await.unwrap(), 4);
}

async fn passes(until: fn(Moment) -> String) {
    assert_eq!(explore::<Sqlite>(until).await.unwrap(), 4);
}

mod slow {
    use super::*;

    /// A handler can subtract the seconds between two of its times from a fixed one.
    #[tokio::test]
    async fn the_time_that_a_fault_takes_is_no_difference() {
        passes(|at| literal(day(0) - time::Duration::seconds(at.crashes))).await;
    }

    /// It is equal by chance in all runs without a fault.
    #[tokio::test]
    async fn a_random_time_is_no_difference() {
        passes(|at| literal(day(at.crashes * at.run))).await;
    }

    #[tokio::test]
    async fn an_ignored_time_is_no_difference() {
        let exploration = explore::<Sqlite>(|at| literal(day(at.crashes)));
        assert_eq!(exploration.ignore("licences.paid_until").await.unwrap(), 4);
    }

    /// The same value has a random id, and a time of the clock.
    #[tokio::test]
    async fn a_time_in_json_is_found_in_each_format() {
        type Format = fn(Moment) -> String;
        fn stored(until: impl serde::Serialize, at: Moment) -> String {
            let (id, now) = (Uuid::new_v4(), SystemTime::now());
            let json = json!({ "id": id, "at": at.now, "seen": now, "term": { "until": until } });
            format!("'{json}'")
        }
        let formats: [(Format, _); 3] = [
            (|at| stored(day(at.crashes), at), "[2031,2,0,"),
            (
                |at| stored(format!("{}T00:00:00Z", day(at.crashes).date()), at),
                "2031-01-02T00:00:00Z instead of 2031-01-01T00:00:00Z",
            ),
            (
                |at| {
                    let until = serde_json::to_string(&SystemTime::from(day(at.crashes)));
                    format!("'{}'", until.unwrap())
                },
                "{\"secs_since_epoch\":1925078400,",
            ),
        ];
        for (until, new) in formats {
            let story = format!("{CRASH}, `licences.paid_until` has {new}");
            fails_with(explore::<Sqlite>(until), &story).await;
        }
    }

    #[tokio::test]
    async fn an_observed_time_is_found() {
        let exploration = TestApp::<Sqlite>::explore(async || {
            let mails = Mails::default();
            let app = app(new_outbox().await, "mail").state(mails.clone());
            let app = pay(TestApp::start(app).await?).await?;
            let sent = u32::try_from(mails.0.load(Ordering::SeqCst))?;
            let next = day(0) + sent * Duration::from_secs(3600);
            app.observe("reminder", next);
            Ok(app)
        });
        let story = "if `mail` crashes after step 1 of `Paid`, `reminder` has 2031-01-01 2:00";
        fails_with(exploration, story).await;
    }

    /// After a crash, the handler reads the clock an hour later, as if its retry had waited for `advance`.
    #[tokio::test]
    async fn a_coarse_time_of_the_tests_clock_is_no_difference() {
        passes(|at| {
            let later = at.now + time::Duration::hours(at.crashes);
            literal(later.replace_second(0).unwrap())
        })
        .await;
    }

    /// The number of the run stands for the real clock, so the day ends after the two runs without a fault.
    #[tokio::test]
    async fn midnight_during_an_exploration_is_no_difference() {
        passes(|at| literal(day(30 + i64::from(at.run >= 2)))).await;
    }
}
