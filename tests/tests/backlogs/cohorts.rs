//! Consumers that have a backlog at the same time.

use outbox_tests::{on_each_database, postgres};

use super::*;

on_each_database!(
    #[ci(all)]
    the_status_counts_the_backlog_of_each_consumer,
    #[slow]
    withdrawn_messages_wait_for_no_permit,
    an_invalid_row_in_a_backlog_is_one_dead_letter,
);

/// The positions of `imports` and `totals` in the partitions in which both are behind.
async fn positions<DB: TestDatabase>(shop: &Shop<DB>) -> Vec<(i64, i64)> {
    let both = |text: String| {
        let ahead: serde_json::Value = serde_json::from_str(&text).ok()?;
        let position = |consumer| ahead["behind"][consumer].as_i64();
        position(IMPORTS).zip(position(TOTALS))
    };
    shop.stored().await.into_iter().filter_map(both).collect()
}

async fn the_status_counts_the_backlog_of_each_consumer<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut shop = Shop::new(fixture);
    let instance = shop.start(&ALL);
    shop.commit(1, 1).await;
    shop.finish().await;
    instance.stop().await.unwrap();
    let mut ids = Vec::new();
    for _ in 0..3 {
        let last_id = "SELECT max(id) FROM outbox_message";
        ids.push(shop.fixture.number(last_id).await);
        shop.commit(30, 7).await;
    }
    let ahead = serde_json::json!({
        "epoch": 100,
        "anchor": [ids[2], ids[2], null],
        "front": ids[2],
        "behind": { IMPORTS: ids[0], TOTALS: ids[2], INVOICES: ids[1] },
    });
    let row = format!("position = {}, epoch = 100, ahead = '{ahead}'", ids[0]);
    shop.fixture
        .run_sql(&format!("UPDATE outbox_subscription SET {row}"))
        .await;
    let consumers = shop.fixture.outbox.status().await.unwrap().consumers;
    let backlogs = consumers
        .iter()
        .map(|one| (&*one.name, one.backlog.as_ref().unwrap().events));
    assert_eq!(
        BTreeMap::from_iter(backlogs),
        [(IMPORTS, 90), (TOTALS, 30), (INVOICES, 14)].into()
    );
}

/// When the consumers part, each lane has a withdrawn message, which the next delivery of `totals` must wait for.
async fn withdrawn_messages_wait_for_no_permit<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut shop = Shop::new(fixture);
    shop.options = shop.options.concurrency(1);
    shop.accounts = 200;
    shop.paces.imports.close();
    shop.commit(3 * ROWS, 20).await;
    let instance = shop.start(&ALL);
    eventually!(shop.lacking(INVOICES).await + shop.lacking(TOTALS).await == 0);
    assert!(shop.lacking(IMPORTS).await > ROWS as usize);
    shop.finish().await;
    instance.stop().await.unwrap();
}

/// The front does not need the row's type, because both of its consumers are behind in all partitions.
async fn an_invalid_row_in_a_backlog_is_one_dead_letter<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut shop = Shop::new(fixture);
    shop.options = shop.options.without_shared_commits().batch_size(1);
    shop.accounts = 200;
    shop.paces.millis[1].store(200, SeqCst);
    shop.commit(ROWS, 20).await;
    let instance = shop.start(&ALL);
    eventually!(shop.lacking(INVOICES).await == 0);
    eventually!(shop.apart(IMPORTS).await + shop.apart(TOTALS).await == 2 * 16);
    let (lenient, time) = match DB::NAME {
        "SQLite" => ("", "9000000000000000"),
        "MySQL" => ("IGNORE", "'0000-00-00'"),
        _ => ("", "'infinity'"),
    };
    let writer = shop.writer.lock().unwrap().clone();
    let writer = writer.unwrap_or_else(|| shop.source.clone());
    let mut uow = writer.begin(MessageContext::new()).await.unwrap();
    let invalid = format!(
        "INSERT {lenient} INTO outbox_message (event_type, aggregate_type, aggregate_id, sequence, occurred_at, payload) \
         VALUES ('Imported', 'Account', '1', 1000000, {time}, '{{}}')"
    );
    let connection = uow.connection().await.unwrap();
    DB::run(connection, invalid).await.unwrap();
    uow.commit().await.unwrap();
    shop.commit(20, 20).await;
    eventually!(shop.lacking(INVOICES).await == 0);
    shop.finish().await;
    instance.stop().await.unwrap();
    let dead = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";
    assert_eq!(shop.fixture.number(dead).await, 1);
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn equally_slow_consumers_read_together_until_one_is_faster() {
        let mut shop = Shop::new(postgres().await);
        shop.options = shop.options.without_shared_commits().batch_size(1);
        shop.paces.imports.close();
        shop.paces.millis[0].store(200, SeqCst);
        shop.paces.millis[1].store(200, SeqCst);
        shop.commit(2 * ROWS, 20).await;
        let instance = shop.start(&ALL);
        eventually!(shop.lacking(INVOICES).await == 0);
        eventually!(shop.lacking(IMPORTS).await < 2 * ROWS as usize - 40);
        let together = positions(&shop).await;
        assert!(!together.is_empty());
        assert!(together.iter().all(|(one, other)| one == other));

        // The import becomes even slower, so that the test does not depend on how many events the means have seen.
        shop.paces.millis[0].store(500, SeqCst);
        shop.paces.millis[1].store(0, SeqCst);
        // With a common reader, `totals` leads by at most one event of each account. The import leaves it only one slot, so
        // its whole backlog would take minutes on a busy machine.
        let lead = 3 * ACCOUNTS as usize;
        eventually!(shop.lacking(TOTALS).await + lead < shop.lacking(IMPORTS).await);
        shop.finish().await;
        instance.stop().await.unwrap();
    }
}
