//! The stored positions of single consumers, and their migration.

use outbox_tests::{on_database_servers, on_each_database};

use super::*;

on_each_database!(
    #[ci(all)]
    stored_positions_count_only_in_their_epoch_and_with_their_events,
    #[mysql]
    consumers_stay_together_without_the_migration,
);

mod migration {
    use super::*;

    on_database_servers!(
        #[ci(all)]
        an_interrupted_migration_can_be_repeated,
        #[ci(all)]
        a_service_starts_and_reads_during_a_backup,
    );
}

const WITHOUT_MIGRATION: &str = "ALTER TABLE outbox_subscription DROP COLUMN ahead; DELETE FROM outbox_migration WHERE version >= 23";

async fn stored_positions_count_only_in_their_epoch_and_with_their_events<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let mut shop = Shop::new(fixture);
    shop.options = consumer_options();
    shop.commit(1, 1).await;
    let instance = shop.start(&ALL);
    shop.finish().await;
    instance.stop().await.unwrap();
    // The offsets of the epoch, of the anchor's row, and of the consumer that is behind.
    for (round, offsets) in (1..).zip([[1, 0, 0], [0, -1, 0], [0, 0, 1], [0, 0, 0]]) {
        let last_id = "SELECT max(id) FROM outbox_message";
        let (start, epoch) = (shop.fixture.number(last_id).await, round * 100);
        let mut expected = shop.expected.clone();
        shop.commit(20, 20).await;
        let end = shop.fixture.number(last_id).await;
        let ahead = serde_json::json!({
            "epoch": epoch + offsets[0],
            "anchor": [end, end + offsets[1], null],
            "front": end,
            "behind": { IMPORTS: start + offsets[2] },
        });
        let row =
            format!("position = {start}, epoch = {epoch}, anchor_id = NULL, ahead = '{ahead}'");
        shop.fixture
            .run_sql(&format!("UPDATE outbox_subscription SET {row}"))
            .await;
        if offsets == [0; 3] {
            expected.extend(
                shop.expected
                    .clone()
                    .into_iter()
                    .filter(|one| one.0.0 == IMPORTS),
            );
            shop.expected = expected;
            shop.commit(20, 20).await;
        }
        let instance = shop.start(&ALL);
        shop.finish().await;
        instance.stop().await.unwrap();
    }
}

async fn consumers_stay_together_without_the_migration<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut shop = Shop::new(fixture);
    shop.fixture.run_sql(WITHOUT_MIGRATION).await;
    shop.options = separating_after(10);
    shop.commit(ROWS, 20).await;
    let instance = shop.start(&[IMPORTS, INVOICES]);
    eventually!(shop.lacking(IMPORTS).await < ROWS as usize - 40);
    assert_eq!(shop.lacking(INVOICES).await, 20);
    let status = shop.fixture.outbox.status().await.unwrap();
    let mut backlogs = status
        .consumers
        .iter()
        .filter_map(|one| one.backlog.as_ref());
    assert!(!backlogs.any(|one| one.is_separated));
    shop.expected.retain(|key, _| key.0 != TOTALS);

    // On SQLite, the running imports would keep the write lock from another pool until its timeout.
    let millis = shop.paces.millis[0].swap(0, SeqCst);
    shop.paces.imports.add_permits(ROWS as usize / 2);
    eventually!(shop.lacking(IMPORTS).await == 0);

    // The connections have prepared their statements for the former table.
    shop.fixture.outbox.migrate().await.unwrap();
    shop.fixture
        .run_sql("UPDATE outbox_subscription SET epoch = epoch + 1")
        .await;
    shop.paces.millis[0].store(millis, SeqCst);
    shop.commit(ROWS, 20).await;
    shop.expected.retain(|key, _| key.0 != TOTALS);
    shop.paces.imports.add_permits(ROWS as usize * 3 / 4);
    eventually!(shop.apart(IMPORTS).await > 0);
    shop.finish().await;
    instance.stop().await.unwrap();
}

async fn an_interrupted_migration_can_be_repeated<DB: TestDatabase>(fixture: Fixture<DB>) {
    fixture
        .run_sql("DELETE FROM outbox_migration WHERE version >= 23")
        .await;
    fixture.outbox.migrate().await.unwrap();
    assert_eq!(
        fixture
            .number("SELECT count(*) FROM outbox_migration WHERE version = 23")
            .await,
        1
    );
}

async fn a_service_starts_and_reads_during_a_backup<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut shop = Shop::new(fixture);
    shop.fixture.run_sql(WITHOUT_MIGRATION).await;
    let mut backup = shop.fixture.pool.begin().await.unwrap();
    DB::number_in(&mut backup, "SELECT count(*) FROM outbox_subscription").await;
    shop.fixture.outbox.migrate().await.unwrap();
    let instance = shop.start(&ALL);
    shop.commit(1, 1).await;
    shop.finish().await;
    let applied = "SELECT count(*) FROM outbox_migration WHERE version = 23";
    assert_eq!(shop.fixture.number(applied).await, 0);

    backup.commit().await.unwrap();
    eventually!(
        shop.fixture
            .outbox
            .operations()
            .try_migrate()
            .await
            .unwrap()
    );
    assert_eq!(shop.fixture.number(applied).await, 1);
    shop.commit(1, 1).await;
    shop.finish().await;
    instance.stop().await.unwrap();
}
