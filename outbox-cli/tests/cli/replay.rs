//! The decision about a replay.

use outbox_runtime::inbox::Consumer;
use outbox_tests::{
    Fixture, MockSubscriber, RunningConsumer, TestDatabase, consumer_options, message,
    on_each_database,
};
use time::OffsetDateTime;

use crate::command::{CONFIRMED, outbox};
use crate::flow::KiteOrdered;

on_each_database!(an_operator_decides_about_a_replay);

async fn an_operator_decides_about_a_replay<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (subscriber, url) = (MockSubscriber::new(), &fixture.url);
    let consumer = Consumer::new(fixture.outbox.clone(), subscriber.clone())
        .with_options(consumer_options())
        .select_consumers(|name| name == "kite.pack");
    let running = RunningConsumer::start(consumer);
    let kite = "red".to_owned();
    let (event, at) = (
        message(&KiteOrdered { kite }, "1", 1),
        OffsetDateTime::now_utc(),
    );
    subscriber.deliver_stored(&event, at, 1).await.unwrap();
    // The consumer records its progress only after the broker has the acknowledgement.
    let progress = "SELECT count(*) FROM outbox_incident WHERE kind LIKE 'stream %'";
    fixture.wait_for(progress, 1).await;
    let forget = "INSERT INTO inbox_retention (only_row, removed_until) SELECT true, processed_at FROM inbox_message;
                  DELETE FROM inbox_message";
    fixture.run_sql(forget).await;
    for (action, effect) in [("drop", "without an effect"), ("handle", "a second effect")] {
        subscriber.deliver_stored(&event, at, 1).await.unwrap();
        let command = format!("incidents {action} replay");
        outbox(url, "status")
            .await
            .check(2, &["lost or rewound", &command]);
        outbox(url, &format!("{command} {CONFIRMED}"))
            .await
            .check(0, &[effect, "Done", "1 message(s)"]);
        fixture
            .wait_for("SELECT count(*) FROM outbox_parked_lane", 0)
            .await;
    }
    running.wait_for_handled(2).await;
    running.stop().await.unwrap();
    outbox(url, "incidents drop lost_commits --dry-run")
        .await
        .check(2, &["does not resolve"]);
    outbox(url, "audit").await.check(0, &["drop", "handle"]);
}
