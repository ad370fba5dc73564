//! Repairs that concern the order of events.

use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::command::{CONFIRMED, outbox, outbox_with_input};

on_each_database!(
    #[slow]
    the_proposed_repair_keeps_the_order_and_warns_about_passed_events
);

async fn the_proposed_repair_keeps_the_order_and_warns_about_passed_events<DB: TestDatabase>(
    shop: Fixture<DB>,
) {
    let depot = outbox_tests::sqlite().await;
    let consumers = "INSERT INTO inbox_group (only_row, consumer_group) VALUES (1, 'depot');
        INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version, registered_at)
        VALUES ('bill', 'Placed', 1, 1, 0), ('bill', 'Cancelled', 1, 1, 0)";
    depot.run_sql(consumers).await;
    let lost = "INSERT INTO outbox_message (event_type, aggregate_type, aggregate_id, correlation_id, payload)
        VALUES ('Placed', 'Order', '1', 'c', '{}'), ('Cancelled', 'Order', '1', 'c', '{}'),
            ('Placed', 'Order', '2', 'c', '{}'), ('Cancelled', 'Order', '2', 'c', '{}');
        UPDATE outbox_shard SET position = 4";
    shop.run_sql(lost).await;
    let id = match DB::NAME {
        "SQLite" => "hex(message_id)",
        _ => "replace(message_id::text, '-', '')",
    };
    let ids = shop
        .texts(&format!("SELECT {id} FROM outbox_message WHERE id = 4"))
        .await;
    let handled = format!(
        "INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type)
         VALUES ('bill', '4', x'{}', 'Cancelled')",
        ids[0]
    );
    depot.run_sql(&handled).await;

    let all = &format!("shop={} depot={}", shop.url, depot.url);
    let repair = "republish bill --service shop --group depot --event-type Cancelled --event-type Placed --from 1 --to 3";
    let proposal = format!("outbox {repair} --dry-run");
    let report = outbox(all, "reconcile --grace 0s").await;
    let printed = report
        .check(1, &[&proposal])
        .stdout
        .matches("outbox republish");
    assert_eq!(printed.count(), 1);
    let trace = outbox(all, "trace c --grace 0s").await;
    assert_eq!(trace.stdout.matches(&proposal).count(), 3);

    let warning = "1 event(s) arrive out of order: the consumer has received later events";
    let dry_run = format!("{repair} --dry-run");
    outbox(all, &dry_run)
        .await
        .check(0, &[warning, "--skip-passed"]);
    outbox(&format!("shop={}", shop.url), &dry_run).await.check(
        0,
        &[
            "2 event(s) arrive out of order",
            "may have received",
            "--database",
        ],
    );
    outbox_with_input(all, &format!("{repair} --by ada --reason lost"), "n\n")
        .await
        .check(2, &[warning, "nothing was changed"]);
    let done = outbox(all, &format!("{repair} --skip-passed {CONFIRMED}")).await;
    assert!(
        done.check(0, &["republished 2"])
            .stdout
            .contains("1 skipped")
    );
    let copies = "SELECT event_type || aggregate_id FROM outbox_message WHERE id > 4 ORDER BY id";
    assert_eq!(shop.texts(copies).await, ["Placed1", "Cancelled1"]);
    let done = outbox(all, &format!("{repair} {CONFIRMED}")).await;
    assert!(done.check(0, &[]).stdout.contains(warning));
}
