//! Moves that would repeat an effect or skip an event.

use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::operations::Mode;
use outbox_runtime::operations::OperationError;
use outbox_runtime::prelude::*;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_tests::{Fixture, TestDatabase, on_each_database, postgres};

use super::program::{KEYS, Services};
use crate::settings::{DAY, age};
use crate::site::{note, start};

on_each_database!(
    a_wrong_name_or_outbox_is_refused,
    a_consumer_that_runs_or_is_paused_is_refused,
    #[mysql]
    an_unsettled_call_is_refused,
    #[slow(mysql)]
    events_that_have_outlived_their_keys_are_refused,
    #[slow(mysql)]
    events_from_before_the_consumer_are_refused,
);

async fn a_wrong_name_or_outbox_is_refused<DB: TestDatabase>(shop: Fixture<DB>) {
    let both = Services::new(shop).await;
    both.buy(0..1).await;
    both.run_old("move.letter").await;
    let refusal = both.refusal("move.leter").await;
    assert!(refusal.ends_with("use one of move.letter"), "{refusal}");

    let same = Outbox::new("mailer", both.shop.pool.clone());
    let moved = (both.shop.outbox).move_consumer("move.letter", &same, Mode::DryRun);
    assert!(matches!(moved.await, Err(OperationError::Invalid(_))));

    let empty = Outbox::new("mailer", DB::create().await.0);
    let moved = (both.shop.outbox).move_consumer("move.letter", &empty, Mode::DryRun);
    assert!(matches!(
        moved.await,
        Err(OperationError::Store(Error::NotMigrated { .. }))
    ));
}

async fn a_consumer_that_runs_or_is_paused_is_refused<DB: TestDatabase>(shop: Fixture<DB>) {
    let both = Services::new(shop).await;
    for (app, service) in [
        (both.old("move.letter"), "`test`"),
        (both.unmoved("move.letter"), "`mailer`"),
    ] {
        let app = start(app).await;
        let refusal = both.refusal("move.letter").await;
        assert!(refusal.contains(&format!("runs in {service}")), "{refusal}");
        app.shutdown().await.unwrap();
    }
    let paused = (both.shop.outbox).pause_consumer("move.letter", Mode::Apply(note()));
    paused.await.unwrap();
    assert!(matches!(
        both.step("move.letter").await,
        Err(OperationError::Refused(_))
    ));
}

async fn an_unsettled_call_is_refused<DB: TestDatabase>(shop: Fixture<DB>) {
    let both = Services::new(shop).await;
    both.buy(0..1).await;
    both.run_old("move.book").await;
    let unknown = "UPDATE inbox_call SET state = 'unknown', answer = NULL";
    both.shop.run_sql(unknown).await;
    let refusal = both.refusal("move.book").await;
    assert!(refusal.contains("1 unsettled call(s)"), "{refusal}");
}

/// Removes the events of the shop that are older than a day.
async fn purge<DB: TestDatabase>(both: &Services<DB>) -> u64 {
    let shop = start(both.old("move.visits")).await;
    outbox_test_support::eventually!(both.shop.outbox.status().await.unwrap().relay.pending == 0);
    let passed =
        "SELECT count(*) FROM outbox_message WHERE id > (SELECT min(position) FROM outbox_shard)";
    both.shop.wait_for(passed, 0).await;
    shop.shutdown().await.unwrap();
    let events = Retention::new().outbox(Keep::for_age(DAY));
    let cleaner = Cleaner::new(both.shop.outbox.clone(), events).unwrap();
    cleaner.clean_once().await.unwrap().outbox
}

async fn events_that_have_outlived_their_keys_are_refused<DB: TestDatabase>(shop: Fixture<DB>) {
    let both = Services::new(shop).await;
    both.buy(0..2).await;
    both.run_old("move.letter").await;
    age(&both.shop, "outbox_message", "occurred_at", 4 * DAY).await;
    age(&both.shop, "inbox_message", "processed_at", 3 * DAY).await;
    let keys = Retention::new().inbox(Keep::for_age(2 * DAY));
    let cleaner = Cleaner::new(both.shop.outbox.clone(), keys).unwrap();
    assert_eq!(cleaner.clean_once().await.unwrap().inbox, 2);
    let refusal = both.refusal("move.letter").await;
    assert!(refusal.contains("`outbox purge"), "{refusal}");

    assert_eq!(purge(&both).await, 2);
    both.step("move.letter").await.unwrap();
    both.buy(2..3).await;
    assert_eq!(both.run_moved("move.letter").await, [2]);
}

async fn events_from_before_the_consumer_are_refused<DB: TestDatabase>(shop: Fixture<DB>) {
    let both = Services::new(shop).await;
    both.buy(0..2).await;
    both.run_old("move.visits").await;
    age(&both.shop, "inbox_consumer", "registered_at", 9 * DAY).await;
    age(&both.shop, "outbox_message", "occurred_at", 4 * DAY).await;
    both.buy(2..3).await;
    assert_eq!(both.run_old("move.letter").await, [2]);
    let moved = both.step("move.letter").await;
    assert!(matches!(moved, Err(OperationError::Refused(_))));

    assert_eq!(purge(&both).await, 2);
    both.step("move.letter").await.unwrap();
    assert_eq!(both.run_moved("move.letter").await, [0; 0]);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_reader_starts_without_a_privilege_on_the_other_list() {
    let both = Services::new(postgres().await).await;
    both.run_old("move.letter").await;
    let role = format!("reader_{}", uuid::Uuid::now_v7().simple());
    let grants = format!(
        "CREATE ROLE {role}; GRANT ALL ON ALL TABLES IN SCHEMA public TO {role}; \
         GRANT ALL ON ALL SEQUENCES IN SCHEMA public TO {role}; REVOKE ALL ON inbox_consumer FROM {role}"
    );
    both.shop.run_sql(&grants).await;
    let options = (*both.shop.pool.connect_options()).clone();
    let pool = sqlx::postgres::PgPoolOptions::new();
    let pool = pool.connect_lazy_with(options.options([("role", role.as_str())]));
    let denied = sqlx::raw_sql("SELECT 1 FROM inbox_consumer").execute(&pool);
    denied.await.unwrap_err();

    let broker = DatabaseBroker::new(&both.mailer.outbox).reading(&Outbox::new("test", pool));
    both.buy(0..1).await;
    let mailer = both.moved("move.letter").broker(broker);
    assert_eq!(both.run(mailer, &both.mailer).await, [0]);
}

mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn a_message_that_is_handled_during_the_move_fails_it() {
        let both = Services::new(postgres().await).await;
        both.buy(0..1).await;
        both.run_old("move.letter").await;
        let mut lock = both.mailer.pool.begin().await.unwrap();
        let locked = sqlx::raw_sql("LOCK TABLE inbox_saga").execute(&mut *lock);
        locked.await.unwrap();
        let rollback = async {
            both.mailer.wait_for(KEYS, 1).await;
            both.buy(1..2).await;
            assert_eq!(both.run_old("move.letter").await, [1]);
            lock.rollback().await.unwrap();
        };
        let (moved, ()) = tokio::join!(both.step("move.letter"), rollback);
        assert!(
            matches!(moved, Err(OperationError::Refused(_))),
            "{moved:?}"
        );
        both.step("move.letter").await.unwrap();
        assert_eq!(both.run_moved("move.letter").await, [0; 0]);
    }
}
