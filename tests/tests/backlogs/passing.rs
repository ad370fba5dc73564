//! The others pass a backlog, and operators see it.

use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_test_support::rng;
use outbox_tests::{on_database_servers, on_each_database};

use super::*;

on_each_database!(
    #[ci(all)]
    others_pass_a_backlog_also_after_a_restart,
    others_pass_a_backlog_in_the_outbox_of_another_service,
    #[ci(sqlite, postgres)]
    an_event_waits_for_few_calls_if_handlers_run_one_by_one,
    consumers_move_apart_and_together_with_crashes,
);

mod beside_jobs {
    use super::*;

    on_database_servers!(a_long_job_does_not_take_back_a_consumer_that_has_passed_it);
}

/// Commits a backlog for `imports` alone, in which each row has its own account.
async fn commit_single_rows<DB: TestDatabase>(shop: &mut Shop<DB>) {
    let mut uow = shop.source.begin(MessageContext::new()).await.unwrap();
    for account in 100..100 + ROWS {
        uow.raise_for("Account", account, 1, Imported {}).unwrap();
        shop.expected
            .insert((IMPORTS.to_owned(), account.to_string()), vec![1]);
    }
    uow.commit().await.unwrap();
}

async fn others_pass_a_backlog_also_after_a_restart<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut shop = Shop::new(fixture);
    shop.commit(ROWS, 20).await;
    let first = shop.start(&ALL);
    shop.wait_for_others().await;

    let outbox = shop.fixture.outbox.clone();
    let behind = async || {
        let mut all = outbox.status().await.unwrap().consumers;
        all.retain(|one| one.backlog.is_some() || !one.delay.is_zero());
        all
    };
    eventually!(
        matches!(&behind().await[..], [one] if !one.delay.is_zero()),
        "{:#?}",
        behind().await
    );
    let late = behind().await.remove(0);
    let backlog = late.backlog.unwrap();
    assert_eq!((&*late.name, backlog.is_separated), (IMPORTS, true));
    assert!(
        (ROWS / 2..=ROWS).contains(&backlog.events.cast_signed()),
        "{backlog}"
    );
    assert!(backlog.catches_up_in.is_some());
    let findings = outbox
        .status()
        .await
        .unwrap()
        .findings(Duration::from_secs(1));
    let late = findings.iter().filter(|one| one.code == "late_consumer");
    let late = Vec::from_iter(late.map(|one| &one.problem));
    assert!(
        matches!(late[..], [one] if one.contains("; it is about ")),
        "{late:?}"
    );

    // Without their keys, the others would repeat an effect after a redelivery.
    shop.paces.imports.add_permits(20);
    first.stop().await.unwrap();
    shop.commit(20, 0).await;
    let forget = "DELETE FROM inbox_message WHERE consumer = 'backlog.invoices'";
    shop.fixture.run_sql(forget).await;
    let retention = Retention::new().outbox(Keep::for_age(Duration::ZERO));
    let relay_passed =
        "UPDATE outbox_shard SET position = (SELECT min(position) FROM outbox_subscription)";
    shop.fixture.run_sql(relay_passed).await;
    let cleaner = Cleaner::new(outbox, retention).unwrap();
    cleaner.clean_once().await.unwrap();
    let second = shop.start(&ALL);
    shop.commit(0, 20).await;
    shop.wait_for_others().await;

    shop.finish().await;
    eventually!(
        shop.apart("backlog").await == 0,
        "{:?}",
        shop.stored().await
    );
    shop.commit(20, 20).await;
    shop.finish().await;
    second.stop().await.unwrap();
}

async fn others_pass_a_backlog_in_the_outbox_of_another_service<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let other = Outbox::builder("other", fixture.pool.clone()).prefix("other_");
    let mut shop = Shop::new(fixture);
    shop.source = other.build().unwrap();
    shop.source.migrate().await.unwrap();
    shop.commit(ROWS, 20).await;
    let instance = shop.start(&ALL);
    shop.wait_for_others().await;
    shop.finish().await;
    instance.stop().await.unwrap();
}

async fn an_event_waits_for_few_calls_if_handlers_run_one_by_one<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let mut shop = Shop::new(fixture);
    shop.options = shop.options.concurrency(1);
    commit_single_rows(&mut shop).await;
    let instance = shop.start(&[IMPORTS, INVOICES]);
    eventually!(shop.apart(IMPORTS).await == 16);
    shop.commit(0, 1).await;
    shop.wait_for_others().await;
    // The backlog has 192 lanes open.
    shop.commit(0, 1).await;
    shop.wait_for_others().await;
    let between = "SELECT count(*) FROM outbox_message
        WHERE id > (SELECT max(id) FROM outbox_message WHERE event_type = 'Ordered')
            AND id < (SELECT max(id) FROM outbox_message WHERE CAST(payload AS text) LIKE '%invoices%')";
    assert!(shop.fixture.number(between).await < 64);
    shop.finish().await;
    instance.stop().await.unwrap();
}

async fn a_long_job_does_not_take_back_a_consumer_that_has_passed_it<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let mut shop = Shop::new(fixture);
    let paces = Arc::clone(&shop.paces);
    let gate = paces.export.write().await;
    let mut uow = shop.source.begin(MessageContext::new()).await.unwrap();
    uow.raise_for("Account", 0, 1_000, Exported {}).unwrap();
    uow.commit().await.unwrap();
    commit_single_rows(&mut shop).await;
    let instance = shop.start(&[IMPORTS, "backlog.exports"]);
    eventually!(shop.apart(IMPORTS).await == 16);
    shop.finish().await;
    eventually!(shop.apart(IMPORTS).await == 1);
    let duplicates = instance.consumer.counts().duplicates;
    shop.fixture.wait_for_renewals(10).await;
    assert_eq!(shop.apart(IMPORTS).await, 1);
    assert_eq!(instance.consumer.counts().duplicates, duplicates);
    drop(gate);
    eventually!(shop.apart(IMPORTS).await == 0);
    instance.stop().await.unwrap();
}

/// Each round has another slow consumer, and replaces the instances while it is apart.
async fn consumers_move_apart_and_together_with_crashes<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (mut shop, mut rng) = (Shop::new(fixture), rng());
    shop.options = separating_after(20);
    shop.paces.imports.close();
    for _ in 0..5 {
        let slow = rng.usize(0..ALL.len());
        for (consumer, millis) in shop.paces.millis.iter().enumerate() {
            millis.store(if consumer == slow { 30 } else { rng.u64(0..3) }, SeqCst);
        }
        let mut instances = vec![shop.start(&ALL)];
        eventually!({
            if shop.lacking(ALL[slow]).await < 150 {
                let (many, few) = (rng.i64(150..250), rng.i64(0..40));
                let (rows, orders) = if slow < 2 { (many, few) } else { (few, many) };
                shop.commit(rows, orders).await;
            }
            shop.apart(ALL[slow]).await > 0
        });
        for _ in 0..rng.u8(1..4) {
            match rng.u8(0..5) {
                0 => instances.push(shop.start(&ALL)),
                1 => shop.commit(rng.i64(0..40), rng.i64(1..40)).await,
                2 => shop.paces.millis[slow].store(0, SeqCst),
                3 => {
                    instances.push(shop.start(&ALL));
                    instances.remove(0).stop().await.unwrap();
                }
                // As after the claim of a release that does not know the column.
                _ => {
                    shop.fixture
                        .run_sql("UPDATE outbox_subscription SET epoch = epoch + 1")
                        .await
                }
            }
            tokio::time::sleep(Duration::from_millis(rng.u64(0..400))).await;
        }
        if rng.bool() {
            shop.finish().await;
        }
        for instance in instances {
            instance.crash().await;
        }
        shop.fixture.end_leases().await;
    }
    let last = shop.start(&ALL);
    shop.finish().await;
    let is_apart = async || {
        let all = shop.fixture.outbox.status().await.unwrap();
        all.readers[0].behind > 0
    };
    eventually!(!is_apart().await);
    last.stop().await.unwrap();
    assert_eq!(shop.lacking(IMPORTS).await, 0);
}
