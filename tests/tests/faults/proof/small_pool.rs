use std::time::Duration;

use outbox_runtime::Outbox;
use outbox_tests::Fixture;
use sqlx::pool::PoolOptions;

use crate::proof::shop::{self, LOAD, ShopDb};
use crate::proof::writers::{Load, open_accounts};

outbox_tests::on_each_database!(
    #[slow]
    one_connection_is_enough_for_all
);

/// Writers, relay and handlers share one connection without a deadlock.
async fn one_connection_is_enough_for_all<DB: ShopDb>(fixture: Fixture<DB>) {
    let mut rng = outbox_test_support::rng();
    let load = Load {
        events: 300,
        open_for: Duration::from_millis(20),
        ..LOAD
    };
    let pool = PoolOptions::new()
        .max_connections(1)
        .acquire_timeout(Duration::from_secs(60))
        .connect_with((*fixture.pool.connect_options()).clone())
        .await
        .unwrap();
    let outbox = Outbox::<DB>::new("test", pool);
    open_accounts(&outbox, load.accounts).await;
    shop::create_tables(&outbox).await;
    let app = shop::start_app(&outbox).await;
    let writing = tokio::time::timeout(Duration::from_secs(120), load.run(&outbox, &mut rng));
    writing.await.expect("the writers time out");
    shop::wait_for_all_effects(&fixture).await;
    app.shutdown().await.unwrap();
    shop::assert_exact_effects(&fixture).await;
}
