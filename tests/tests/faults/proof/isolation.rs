use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use outbox_runtime::{MessageContext, Outbox};
use sqlx::Postgres;
use sqlx::postgres::PgPoolOptions;
use tokio::sync::Barrier;

use crate::proof::shop::{self, LOAD};
use crate::proof::writers::{Load, deposit, name, open_accounts};

/// Tests databases with a stricter default isolation level.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn stricter_isolation_costs_attempts_and_no_effect() {
    for level in ["repeatable read", "serializable"] {
        let fixture = outbox_tests::postgres().await;
        let mut rng = outbox_test_support::rng();
        let load = Load {
            events: 600,
            accounts: 15,
            open_for: Duration::from_millis(100),
            may_fail: true,
            ..LOAD
        };
        let set = "DO $$ BEGIN EXECUTE format(\
             'ALTER DATABASE %I SET default_transaction_isolation = %L', current_database(), 'LEVEL'); END $$";
        fixture.run_sql(&set.replace("LEVEL", level)).await;
        let options = PgPoolOptions::new().max_connections(20);
        let pool = options.connect(&fixture.url).await.unwrap();
        let outbox = Outbox::new("test", pool);
        open_accounts(&outbox, load.accounts).await;
        shop::create_tables(&outbox).await;
        let app = shop::start_app(&outbox).await;
        deposits_are_retried(&outbox).await;
        let counts = load.run(&outbox, &mut rng).await;
        shop::wait_for_all_effects(&fixture).await;
        app.shutdown().await.unwrap();
        shop::assert_exact_effects(&fixture).await;
        println!(
            "{level}: {} failed, {} conflicts",
            counts.failed.load(Ordering::SeqCst),
            counts.conflicts.load(Ordering::SeqCst)
        );
    }
}

/// The database detects the conflict before the version check does. `Outbox::retry` must also retry
/// after this error.
async fn deposits_are_retried(outbox: &Outbox<Postgres>) {
    for _ in 0..10 {
        let attempts = AtomicU32::new(0);
        // Both snapshots exist before the first commit, so one of the first two attempts fails.
        let both_began = Barrier::new(2);
        let deposit_once = || async {
            let is_first_attempt = attempts.fetch_add(1, Ordering::SeqCst) < 2;
            let mut uow = outbox.begin(MessageContext::new()).await?;
            let connection = uow.connection().await?;
            sqlx::query("SELECT 1").execute(connection).await.unwrap();
            if is_first_attempt {
                both_began.wait().await;
            }
            deposit(&mut uow, &name(0), 1).await?;
            uow.commit().await
        };
        let (one, other) = tokio::join!(outbox.retry(deposit_once), outbox.retry(deposit_once));
        one.unwrap();
        other.unwrap();
        assert!(attempts.into_inner() > 2);
    }
}
