//! The membership card is a unique job.

use anyhow::Result;
use layered::unique::add_points;
use outbox_test_support::eventually;
use sqlx::PgPool;

use crate::fake::{FakeStore, club, start};

#[sqlx::test]
async fn changes_during_a_run_cause_one_more_run(pool: PgPool) -> Result<()> {
    let outbox = club(pool).await?;
    let store = FakeStore::new();
    let app = start(&outbox, &store).await?;
    add_points(&outbox, 1, 1).await?;
    store.wait_for_start(1).await;
    for _ in 0..5 {
        add_points(&outbox, 1, 1).await?;
    }
    let parked = "SELECT count(*) = 6 FROM outbox_parked_message";
    eventually!(sqlx::query_scalar(parked).fetch_one(outbox.pool()).await?);

    store.open();
    app.handle_all().await?;
    let cards = ["card-1.txt: 1 points", "card-1.txt: 6 points"];
    assert_eq!(store.uploads(), cards);
    Ok(app.shutdown().await?)
}
