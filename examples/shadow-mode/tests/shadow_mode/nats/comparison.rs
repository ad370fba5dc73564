//! The shop, its relay and the recorder's process, with a real broker.

use futures_util::TryStreamExt;
use outbox_runtime::MessageContext;
use outbox_servers::Server;
use outbox_test_support::eventually;
use shadow_mode::compare::{Kind, Report, ReportOptions};
use shadow_mode::demo::{begin_shadow_mode, publish_with_differences};
use shadow_mode::shop::{DIRECT_SUBJECT, ItemAdded, Mode, Shop};
use shadow_mode::streams::DIRECT_STREAM;

use crate::support::{TestDatabase, TestDb};

on_each_database!("needs NATS":
    #[slow]
    planted_differences_are_found_despite_kills_and_redelivery,
    #[slow]
    unreadable_messages_do_not_stop_the_comparison
);

fn nats() -> Server {
    Server::start(outbox_servers::Kind::Nats).unwrap()
}

/// Publishes to both streams, with 50 events in each transaction.
async fn publish_equal_events<DB: TestDb>(shop: &Shop<DB>, events: u32) {
    for _ in 0..events / 50 {
        let mut uow = shop.outbox.begin(MessageContext::new()).await.unwrap();
        let mut bodies = Vec::new();
        for order in (0..50).map(|number| format!("order-{number}")) {
            let version = DB::add_to_order(uow.connection().await.unwrap(), &order, 1).await;
            let event = ItemAdded::new(&order, 1);
            bodies.push(event.direct_message().to_string());
            uow.raise_for("Order", order, version.unwrap(), event)
                .unwrap();
        }
        uow.commit().await.unwrap();
        let mut confirmations = Vec::new();
        for body in bodies {
            confirmations.push(shop.jetstream.publish(DIRECT_SUBJECT, body.into()).await);
        }
        for confirmation in confirmations {
            confirmation.unwrap().await.unwrap();
        }
    }
}

/// Waits in steps, so that only a recorder without progress times out.
async fn wait_for_messages<DB: TestDb>(db: &TestDatabase<DB>, total: u32) {
    for messages in (0..total).step_by(500).chain([total]) {
        eventually!(db.count("shadow_message").await >= i64::from(messages));
    }
}

/// Waits until `compared` events are in both streams, and no other is in flight.
async fn complete<DB: TestDb>(
    db: &TestDatabase<DB>,
    options: &ReportOptions,
    compared: u32,
) -> Report {
    let mut report;
    eventually!(
        {
            report = Report::read(&db.pool, options).await.unwrap();
            report.compared >= compared.into() && report.in_flight == 0
        },
        "{report}"
    );
    assert_eq!(report.compared, u64::from(compared));
    report
}

async fn planted_differences_are_found_despite_kills_and_redelivery<DB: TestDb>(
    db: &TestDatabase<DB>,
) {
    find_planted_differences(db, 100, 2).await;
}

async fn find_planted_differences<DB: TestDb>(db: &TestDatabase<DB>, events: u32, kills: u32) {
    let nats = nats();
    let shop = Shop::open(db.pool.clone(), nats.url()).await.unwrap();
    let relay = shop.relay().unwrap().start().await.unwrap();
    let options = begin_shadow_mode(&shop).await.unwrap();
    let recording = async {
        for kill in 1..=kills {
            let _recorder = db.start_recorder(nats.url());
            wait_for_messages(db, 2 * events * kill / (kills + 1)).await;
        }
        db.start_recorder(nats.url())
    };
    let publishing = async {
        publish_equal_events(&shop, (events - 100) / 2).await;
        let planted = publish_with_differences(&shop).await.unwrap();
        publish_equal_events(&shop, (events - 100) / 2).await;
        planted
    };
    let (planted, recorder) = tokio::join!(publishing, recording);

    wait_for_messages(db, 2 * events).await;
    let report = complete(db, &options, events - 2).await;
    let findings = report.findings.iter();
    let found: Vec<_> = findings.map(|it| (it.kind, it.key.clone())).collect();
    assert_eq!(found, planted);
    assert_eq!(Vec::from_iter(report.counts.values()), [&1; 6]);
    assert_eq!(report.findings[2].detail, "item.cents");
    assert_eq!(report.findings[4].detail, "direct stream: item.cents");
    assert_eq!(report.earlier, 20);

    if events == 100 {
        // Without its consumers, the broker redelivers everything. An event of each order marks the end.
        drop(recorder);
        for name in [DIRECT_STREAM, "shop_events"] {
            let stream = shop.jetstream.get_stream(name).await.unwrap();
            let consumers: Vec<String> = stream.consumer_names().try_collect().await.unwrap();
            assert!(!consumers.is_empty());
            for consumer in consumers {
                stream.delete_consumer(&consumer).await.unwrap();
            }
        }
        let before = db.count("shadow_message").await;
        for order in 0..10 {
            let order = format!("order-{order}");
            shop.add_item(Mode::Shadow, &order, 1).await.unwrap();
        }
        let _recorder = db.start_recorder(nats.url());
        eventually!(db.count("shadow_message").await >= before + 20);
        let again = complete(db, &options, events + 8).await;
        assert_eq!(again.findings, report.findings);
        assert_eq!(db.count("shadow_message").await, before + 20);
    }
    relay.shutdown().await.unwrap();
}

async fn unreadable_messages_do_not_stop_the_comparison<DB: TestDb>(db: &TestDatabase<DB>) {
    let nats = nats();
    let shop = Shop::open(db.pool.clone(), nats.url()).await.unwrap();
    let relay = shop.relay().unwrap().start().await.unwrap();
    let _recorder = db.start_recorder(nats.url());
    let bodies: [&[u8]; 7] = [
        b"",
        b"\xff\0MARKER",
        br#""MARKER""#,
        br#"{"type":"item_added","orderId":"MARKER"}"#,
        br#"{"type":"item_added","orderId":"1","eventId":""}"#,
        br#"{"type":"item_added","orderId":"1","eventId":"MARKER\u0000"}"#,
        br#"{"type":"item_added","orderId":"MARKER\u0000","eventId":"a"}"#,
    ];
    for body in bodies {
        shop.publish(body).await.unwrap();
    }
    // Readable: a byte order mark, NUL in a value, and a type that the outbox does not have.
    let unknown = r#"{"type":"renamed","orderId":"1","eventId":"b","name":"MARKER\u0000"}"#;
    shop.publish(format!("\u{feff}{unknown}")).await.unwrap();
    shop.add_item(Mode::Shadow, "1", 1).await.unwrap();
    eventually!(db.count("shadow_message").await == 10);
    let sent = shop.jetstream.publish("shop.events.0.x.y", "MARKER".into());
    sent.await.unwrap().await.unwrap();
    eventually!(db.count("shadow_message").await == 11);

    let options = ReportOptions {
        since: 0,
        grace: 0,
        ignore: vec!["at".to_owned()],
    };
    let report = complete(db, &options, 1).await;
    let text = report.to_string();
    let counts = Vec::from_iter(report.counts);
    assert_eq!(counts, [(Kind::Missing, 1), (Kind::Unreadable, 8)]);
    assert_eq!(text.matches("outbox stream: ").count(), 1, "{text}");
    assert!(text.contains("`eventId` is missing"), "{text}");
    assert!(!text.contains("MARKER"), "{text}");
    relay.shutdown().await.unwrap();
}

mod slow {
    use super::*;

    on_each_database!("needs NATS": ten_thousand_events, ten_thousand_events_with_kills);

    async fn ten_thousand_events<DB: TestDb>(db: &TestDatabase<DB>) {
        find_planted_differences(db, 10_000, 0).await;
    }

    async fn ten_thousand_events_with_kills<DB: TestDb>(db: &TestDatabase<DB>) {
        find_planted_differences(db, 10_000, 10).await;
    }

    #[tokio::test]
    #[ignore = "needs NATS"]
    async fn the_demo_and_the_report_command_agree() {
        let db = TestDatabase::<sqlx::Sqlite>::new().await;
        let nats = nats();
        let (code, output) = db.run(&["demo", "--broker", nats.url()]);
        assert_eq!(code, 0, "{output}");
        assert_eq!(output.matches(": 1\n").count(), 6, "{output}");
        let (_, rest) = output.split_once("shadow mode began at ").unwrap();
        let (since, expected) = rest.split_once('\n').unwrap();

        let mut args = vec!["report", "--since", since, "--grace", "0"];
        let (_, with_times) = db.run(&args);
        assert!(with_times.contains("  at, item.cents\n"), "{with_times}");
        args.extend(["--ignore", "note, at"]);
        let (code, report) = db.run(&args);
        assert!(code == 1 && expected.starts_with(&report), "{report}");
    }
}
