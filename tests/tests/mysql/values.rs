//! Keys, payloads and times that the server's defaults would change.

use std::collections::BTreeSet;

use outbox_runtime::broker::PublishError;
use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::inbox::Consumer;
use outbox_runtime::prelude::*;
use outbox_tests::bank::{BellRang, Opened, id};
use outbox_tests::{
    DeliveryOutcome, Fixture, MockSubscriber, RecordingPublisher, RunningConsumer, RunningRelay,
    TestDatabase, consumer_options, message, mysql,
};
use sqlx::{MySql, MySqlPool};
use time::{Duration, OffsetDateTime};

use crate::{begin, connect_options};

const KEYS: [&str; 9] = ["a", "A", "á", "a\u{301}", "a ", "ss", "ß", "😀", "😁"];
const DEAD: &str = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";

#[domain_event(version = 1, key = "{name}")]
struct Named {
    name: String,
}

fn named(name: &str) -> Named {
    Named {
        name: name.to_owned(),
    }
}

#[idempotent_handler(consumer = "names", key = "{event.name}")]
async fn open<DB: Backend>(
    event: Envelope<Named>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<(), HandlerError> {
    if event.name == "poison" {
        return Err(HandlerError::permanent("refused"));
    }
    uow.raise(Opened {
        account_id: id(&event.name),
    })
    .unwrap();
    Ok(())
}

/// A database whose default ignores case, accents and trailing spaces, and lacks most characters.
async fn with_latin1() -> Fixture<MySql> {
    let (pool, url) = MySql::create().await;
    MySql::run_sql(&pool, "ALTER DATABASE COLLATE latin1_swedish_ci").await;
    let outbox = Outbox::new("test", pool.clone());
    outbox.migrate().await.unwrap();
    Fixture { pool, outbox, url }
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn similar_business_keys_stay_different() {
    let fixture = with_latin1().await;
    for round in 0..2 {
        for (n, key) in KEYS.into_iter().enumerate() {
            let mut uow = begin(&fixture.outbox).await;
            match (n + round) % 2 {
                0 => uow.raise(named(key)).unwrap(),
                _ => uow
                    .raise_after(named(key), std::time::Duration::ZERO)
                    .unwrap(),
            }
            let result = uow.commit().await;
            assert!(
                matches!(
                    (round, &result),
                    (0, Ok(())) | (1, Err(Error::DuplicateEvent { .. }))
                ),
                "{key:?}: {result:?}"
            );
        }
    }
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    publisher.wait_for(KEYS.len()).await;
    relay.stop().await;
    let names = publisher
        .taken()
        .into_iter()
        .map(|one| Named::decode(1, &one.payload).unwrap().name);
    assert_eq!(
        BTreeSet::from_iter(names),
        BTreeSet::from(KEYS.map(str::to_owned))
    );
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn similar_idempotency_keys_and_lanes_stay_different() {
    for batch in [1, 32] {
        let fixture = with_latin1().await;
        let subscriber = MockSubscriber::new();
        let consumer = Consumer::new(fixture.outbox.clone(), subscriber.clone())
            .with_options(consumer_options().batch_all(batch));
        let running = RunningConsumer::start(consumer.select_consumers(|name| name == "names"));
        subscriber
            .deliver(&message(&named("poison"), "A ", 1))
            .await
            .unwrap();
        fixture.wait_for(DEAD, 1).await;
        for sequence in [2, 3] {
            for outcome in KEYS.map(|key| subscriber.deliver(&message(&named(key), key, sequence)))
            {
                assert_eq!(outcome.await.unwrap(), DeliveryOutcome::Acknowledged);
            }
        }
        running.wait_for_handled(9).await;
        running.stop().await.unwrap();
        assert_eq!(fixture.events().await, 9);
        assert_eq!(
            fixture.number("SELECT count(*) FROM outbox_parked").await,
            1
        );
    }
}

#[domain_event(version = 1)]
struct Measured {
    zeta: u128,
    nested: serde_json::Value,
    alpha: (f64, String),
}

/// A `JSON` column would round numbers and sort keys on MySQL, and refuse 40 levels on MariaDB.
#[tokio::test]
#[ignore = "needs MySQL"]
async fn payloads_keep_their_bytes_when_they_are_scheduled_or_parked() {
    let fixture = with_latin1().await;
    let event = || Measured {
        zeta: u128::MAX,
        nested: (0..40).fold(serde_json::Value::Null, |inner, _| vec![inner].into()),
        alpha: (1e23, "\0\\'?😀 ".to_owned()),
    };
    let mut uow = begin(&fixture.outbox).await;
    uow.raise(event()).unwrap();
    uow.raise_after(event(), std::time::Duration::ZERO).unwrap();
    uow.commit().await.unwrap();
    let publisher = RecordingPublisher::new();
    publisher.respond_with(|_| Err(PublishError::permanent("refused")));
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    fixture.wait_for(DEAD, 2).await;
    publisher.accept();
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 2);
    publisher.wait_for(2).await;
    relay.stop().await;
    for message in publisher.taken() {
        assert_eq!(message.payload, event().encode().unwrap());
    }
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn times_keep_their_microseconds_in_any_time_zone() {
    let fixture = mysql().await;
    // `None` is the time zone of the server.
    let [writer, reader] = [None, Some("-08:00".to_owned())].map(|zone| {
        Outbox::new(
            "test",
            MySqlPool::connect_lazy_with(connect_options(&fixture).timezone(zone)),
        )
    });
    let far = OffsetDateTime::from_unix_timestamp_nanos(4_102_444_800_123_456_000).unwrap();
    let before = OffsetDateTime::now_utc() - Duration::MICROSECOND;
    let mut uow = begin(&writer).await;
    uow.raise(BellRang { times: 1 }).unwrap();
    uow.raise_after(BellRang { times: 2 }, std::time::Duration::ZERO)
        .unwrap();
    uow.raise_at(BellRang { times: 3 }, far).unwrap();
    uow.commit().await.unwrap();
    let foreign = "INSERT INTO outbox_message (event_type, occurred_at, payload) VALUES ('Far', '2100-01-01 00:00:00.123456', '{}')";
    fixture.run_sql(foreign).await;

    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&reader, &publisher);
    publisher.wait_for(3).await;
    relay.stop().await;
    for metadata in publisher.taken().into_iter().map(|one| one.metadata) {
        match &*metadata.event_type {
            "Far" => assert_eq!(metadata.occurred_at, far),
            _ => assert!(
                (before..OffsetDateTime::now_utc()).contains(&metadata.occurred_at),
                "{metadata:?}"
            ),
        }
    }
    assert_eq!(
        fixture.texts("SELECT due_at FROM outbox_scheduled").await,
        ["2100-01-01 00:00:00.123456"]
    );
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn neighbouring_keys_are_rescheduled_without_a_deadlock() {
    let fixture = mysql().await;
    let postpone = async |writer: usize| {
        for round in 0..20 {
            let mut uow = begin(&fixture.outbox).await;
            let hour = Duration::HOUR.unsigned_abs();
            uow.reschedule_after(named(KEYS[(writer + round) % 4]), hour)
                .await
                .unwrap();
            uow.commit().await.unwrap();
        }
    };
    futures_util::future::join_all((0..8).map(&postpone)).await;
    assert_eq!(
        fixture
            .number("SELECT count(*) FROM outbox_scheduled")
            .await,
        4
    );
}

mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "needs MySQL"]
    async fn an_event_above_max_allowed_packet_is_refused_with_the_limit() {
        let fixture = mysql().await;
        let packet = usize::try_from(fixture.number("SELECT @@max_allowed_packet").await).unwrap();
        let commit = async |bytes| {
            let mut uow = begin(&fixture.outbox).await;
            uow.raise(Opened {
                account_id: id(&"x".repeat(bytes)),
            })
            .unwrap();
            uow.commit().await
        };
        let Err(Error::EventTooLarge { size, limit, .. }) = commit(packet).await else {
            panic!("the event was not refused")
        };
        commit(packet - (size - limit)).await.unwrap();
        assert_eq!(
            fixture
                .texts("SELECT length(payload) FROM outbox_message")
                .await,
            [limit.to_string()]
        );
    }
}
