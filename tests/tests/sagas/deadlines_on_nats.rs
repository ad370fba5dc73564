//! Replies behind a backlog at a broker whose partitions the instances lease.

use std::num::NonZeroU16;
use std::time::Duration;

use outbox_runtime::broker::{BrokerOptions, NatsBroker, Publisher, Topics};
use outbox_runtime::inbox::Consumer;

use crate::deadlines::{Printed, paid_in_time, place};
use crate::service::*;
use crate::shop::*;

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL and NATS"]
async fn replies_behind_a_backlog_win_with_two_instances_and_steady_traffic() {
    let fixture = outbox_tests::postgres().await;
    place(&fixture, 11).await;
    fixture
        .outbox
        .forget_consumer("poll", note())
        .await
        .unwrap();
    let url = std::env::var("OUTBOX_TEST_NATS_URL").unwrap();
    let broker_options = BrokerOptions::new()
        .topics(Topics::new(format!("t{}", uuid::Uuid::new_v4().simple())).unwrap())
        .partitions(NonZeroU16::new(2).unwrap())
        .prefetch(2);
    let broker = || NatsBroker::new(&url, broker_options.clone()).unwrap();
    // The broker holds the replies back while the slow messages are not acknowledged.
    let slow = (0..10).map(|_| unordered(Printed { millis: 800 }));
    let backlog: Vec<_> = slow.chain((1..=10).map(paid_in_time)).collect();
    let publisher = broker();
    for message in backlog {
        assert!(publisher.publish(&[message]).await[0].is_ok());
    }
    advance(&fixture, HOUR).await;

    let run = async || {
        let consumer = Consumer::new(fixture.outbox.clone(), broker());
        let consumer = consumer.with_options(options().max_timeout_delay(HOUR));
        let consumer = consumer.select_consumers(|name| name == "order" || name == "printer");
        consumer.run_until(std::future::pending()).await.unwrap();
    };
    let traffic = async {
        loop {
            publisher.publish(&[unordered(Printed { millis: 0 })]).await;
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    };
    tokio::select! {
        _ = async { tokio::join!(run(), run(), traffic) } => unreachable!(),
        () = fixture.wait_for(ENDED, 11) => {}
    }
    let compensated = "SELECT id FROM inbox_saga WHERE status = 'compensated'";
    assert_eq!(fixture.texts(compensated).await, ["11"]);
}
