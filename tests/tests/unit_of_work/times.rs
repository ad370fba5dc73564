//! A time from the outbox equals itself after a load.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use outbox_runtime::prelude::*;
use outbox_runtime::{Clock, testing};
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use time::OffsetDateTime;

on_each_database!(
    #[ci(all)]
    the_current_time_survives_a_load,
);

#[aggregate(table = "booking")]
struct Booking {
    id: i64,
    remind_at: OffsetDateTime,
    root: AggregateRoot,
}

async fn the_current_time_survives_a_load<DB: TestDatabase + Stores<Booking>>(
    fixture: Fixture<DB>,
) {
    let column = match DB::NAME {
        "SQLite" => "DATETIME",
        _ => "timestamptz",
    };
    let table = format!(
        "CREATE TABLE booking (id bigint PRIMARY KEY, remind_at {column} NOT NULL, version bigint NOT NULL)"
    );
    fixture.run_sql(&table).await;
    let clock = Clock::new(|| UNIX_EPOCH + Duration::new(1_800_000_000, 123_456_789));
    let outbox = Outbox::builder("test", fixture.pool.clone()).clock(clock);
    let outbox = outbox.build().unwrap();

    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    let (id, remind_at, root) = (1, uow.now(), AggregateRoot::new());
    let mut booking = Booking {
        id,
        remind_at,
        root,
    };
    uow.add(&mut booking).await.unwrap();
    uow.commit().await.unwrap();

    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    let loaded = uow.get::<Booking>(&id).await.unwrap().remind_at;
    assert_eq!((loaded, loaded.nanosecond()), (remind_at, 123_456_000));
    let loaded = SystemTime::from(loaded);
    assert_eq!(
        uow.now_as::<chrono::DateTime<chrono::Utc>>().unwrap(),
        chrono::DateTime::<chrono::Utc>::from(loaded)
    );
    assert_eq!(
        outbox.now_as::<jiff::Timestamp>().unwrap(),
        jiff::Timestamp::try_from(loaded).unwrap()
    );
}

#[tokio::test]
async fn the_system_clock_and_the_test_kit_have_whole_microseconds() {
    let outbox = outbox_tests::sqlite().await.outbox;
    for times in 0..20 {
        let envelope = testing::envelope(outbox_tests::bank::BellRang { times });
        assert_eq!(envelope.metadata.occurred_at.nanosecond() % 1_000, 0);
        assert_eq!(outbox.now().nanosecond() % 1_000, 0);
    }
}
