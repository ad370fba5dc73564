//! The stored positions of single consumers.

use outbox_tests::on_each_database;

use super::*;

on_each_database!(
    #[ci(all)]
    stored_positions_count_only_in_their_epoch_and_with_their_events,
);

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
