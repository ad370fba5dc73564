//! What waits for days is checked at startup, and no time is too far away.

use outbox_runtime::prelude::*;
use outbox_runtime::recurring::Cron;
use outbox_runtime::testing::TestApp;
use outbox_tests::{Fixture, Log, TestDatabase, on_each_database};
use time::{OffsetDateTime, PrimitiveDateTime, UtcOffset};

use crate::clock::{Issued, Night};
use crate::{DAY, app, raise, ticks};

on_each_database!(
    #[ci(all)]
    a_changed_type_is_reported_at_startup,
    #[ci(all)]
    any_time_can_be_scheduled
);

#[aggregate(table = "licences")]
pub struct Licence {
    id: i64,
    ends_at: Option<OffsetDateTime>,
    root: AggregateRoot,
}

fn extremes() -> [OffsetDateTime; 4] {
    let hours = |hours| UtcOffset::from_hms(hours, 0, 0).unwrap();
    let (first, last) = (PrimitiveDateTime::MIN, PrimitiveDateTime::MAX);
    [
        last.assume_offset(hours(-8)),
        last.assume_utc(),
        first.assume_offset(hours(8)),
        first.assume_utc(),
    ]
}

async fn a_changed_type_is_reported_at_startup<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    let first = TestApp::start(app(outbox, "dunning")).await.unwrap();
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    for number in 0..50 {
        uow.raise_after(Night { number }, DAY).unwrap();
    }
    uow.commit().await.unwrap();
    raise(outbox, Issued { invoice: 1 }).await;
    ticks::put(outbox, "a", Cron::new("0 0 29 2 *", "UTC").unwrap()).await;
    first.handle_all().await.unwrap();
    first.shutdown().await.unwrap();

    let warnings = async || {
        let (log, _guard) = Log::record();
        let running = app(outbox, "none").without_relay().start().await.unwrap();
        running.shutdown().await.unwrap();
        let text = log.text();
        Vec::from_iter(
            text.lines()
                .filter(|line| line.contains("can't read"))
                .map(str::to_owned),
        )
    };
    assert_eq!(warnings().await, [""; 0]);
    let change = r#"UPDATE inbox_saga SET state = '{"reminders":"hunter"}';
        UPDATE outbox_scheduled SET payload = '{"number":"hunter"}' WHERE id <= 10;
        UPDATE outbox_recurring SET schema_version = 2"#;
    fixture.run_sql(change).await;
    let lines = warnings().await;
    let expected = [
        ["recurring events", "ReportDue", "this version"],
        ["running sagas", "dunning", "reminders"],
        ["scheduled events", "Night", "number"],
    ];
    assert_eq!(lines.len(), 3, "{lines:?}");
    for (line, parts) in lines.iter().zip(expected) {
        assert!(
            parts.iter().all(|part| line.contains(part)) && !line.contains("hunter"),
            "{line}"
        );
    }
}

async fn any_time_can_be_scheduled<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = TestApp::start(app(&fixture.outbox, "none")).await.unwrap();
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    for (number, time) in (0..).zip(extremes()) {
        uow.raise_at(Night { number }, time).unwrap();
    }
    uow.commit().await.unwrap();
    app.handle_all().await.unwrap();
    let published = app.published::<Night>().unwrap();
    assert_eq!(
        Vec::from_iter(published.iter().map(|night| night.number)),
        [2, 3]
    );
    assert_eq!(
        fixture
            .number("SELECT count(*) FROM outbox_scheduled")
            .await,
        2
    );
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_field_without_a_time_in_utc_is_an_error() {
    let fixture = outbox_tests::postgres().await;
    fixture
        .run_sql(&fixture.outbox.table_sql::<Licence>())
        .await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let mut licence = Licence {
        id: 1,
        ends_at: Some(extremes()[0]),
        root: AggregateRoot::new(),
    };
    let error = uow.add(&mut licence).await.unwrap_err();
    assert!(
        format!("{error:?}").contains("`ends_at` is beyond the year 9999"),
        "{error:?}"
    );
}
