//! The statements and connections of waiting requests.

use std::time::Instant;

use futures_util::future::join_all;
use outbox_runtime::inbox::WaitOutcome::Handled;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Log, RoundTrips, postgres};

use super::list::{LIST, place};
use super::{SHORT, is_pending, wait};
use crate::program::SHOP;
use crate::settings::app;
use crate::site::{Site, start};

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_thousand_waiters_share_one_statement_and_hold_no_connection_on_postgres() {
    let site = Site::new(postgres().await).await;
    let (outbox, trips) = (&site.operator[SHOP], RoundTrips::count(&site.fixture).await);
    let web = &Outbox::new("shop", trips.pool.clone());
    let worker = start(app(outbox, &[LIST])).await;
    let handled = place(outbox, 1).await;
    assert_eq!(wait(web, &handled).await, Handled);
    worker.shutdown().await.unwrap();
    let pending = place(outbox, 2).await;

    for waiters in [10, 1_000] {
        trips.take();
        let outcomes = join_all((0..waiters).map(|_| wait(web, &handled))).await;
        assert_eq!((outcomes, trips.take()), (vec![Handled; waiters], 1));
    }

    let (start, mut statements) = (Instant::now(), 0);
    let other_request = async {
        eventually!({
            statements += trips.take();
            statements >= 5
        });
        assert!(u128::from(statements) <= 1 + start.elapsed().as_millis() / 20);
        // The pool has only this connection.
        drop(trips.pool.acquire().await.unwrap());
    };
    tokio::select! {
        _ = join_all((0..1_000).map(|_| wait(web, &pending))) => panic!("no worker runs"),
        () = other_request => {}
    }

    // After this answer, no query for the cancelled waiters is running.
    assert_eq!(wait(web, &handled).await, Handled);
    trips.take();
    tokio::time::sleep(SHORT).await;
    assert_eq!(trips.take(), 0);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_wait_outlasts_errors_and_times_out_while_the_database_hangs_on_postgres() {
    let (log, _guard) = Log::record();
    let site = Site::new(postgres().await).await;
    let (web, fixture) = (&site.operator[SHOP], &site.fixture);
    let worker = start(app(web, &[LIST])).await;
    let events = place(web, 1).await;
    assert_eq!(wait(web, &events).await, Handled);
    worker.shutdown().await.unwrap();

    fixture
        .run_sql("ALTER TABLE inbox_message RENAME TO moved")
        .await;
    let repair = async {
        eventually!(
            log.text()
                .contains("can't check whether events are handled")
        );
        fixture
            .run_sql("ALTER TABLE moved RENAME TO inbox_message")
            .await;
    };
    assert_eq!(tokio::join!(wait(web, &events), repair).0, Handled);

    let lock = fixture
        .pool
        .begin_with("BEGIN; LOCK TABLE inbox_message")
        .await
        .unwrap();
    assert!(is_pending(web, &events).await);
    lock.rollback().await.unwrap();
    assert_eq!(wait(web, &events).await, Handled);
}
