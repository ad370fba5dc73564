use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use outbox_runtime::Outbox;
use outbox_tests::Fixture;
use sqlx::pool::PoolOptions;
use tokio_util::sync::CancellationToken;

use crate::proof::assertions::{
    assert_events_match_state, assert_exact_delivery, wait_for_all_messages, watch_positions,
};
use crate::proof::recorder::{Faults, Recorder};
use crate::proof::relays::{RestartingRelays, RunningRelay};
use crate::proof::writers::{Load, ProofDb, open_accounts};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn ten_thousand_events_of_32_writers_on_postgres() {
    none_is_lost_or_out_of_order(outbox_tests::postgres().await, of_32_writers(10_000)).await;
}

fn of_32_writers(events: u64) -> Load {
    Load {
        events,
        writers: 32,
        accounts: 800,
        wait: 20_000,
        open_for: Duration::from_secs(3),
        pause: Duration::from_secs(1),
        may_fail: false,
    }
}

async fn none_is_lost_or_out_of_order<DB: ProofDb>(fixture: Fixture<DB>, load: Load) {
    let mut rng = outbox_test_support::rng();
    let began = Instant::now();
    open_accounts(&fixture.outbox, load.accounts).await;
    let opened = fixture.events().await;
    let faults = Faults {
        refused: 3,
        lost_answers: 20,
    };
    let recorder = Recorder::new(rng.fork(), faults);
    // One relay shares the outbox of the writers. The others have their own, as in another process.
    let outboxes = vec![
        fixture.outbox.clone(),
        separate_outbox(&fixture).await,
        separate_outbox(&fixture).await,
    ];
    let relays = RestartingRelays::start(outboxes, 50..1500, recorder.clone(), &mut rng);
    let watch_ends = CancellationToken::new();
    let watching = tokio::spawn(watch_positions(
        fixture.outbox.clone(),
        recorder.clone(),
        watch_ends.clone(),
    ));
    let counts = load.run(&fixture.outbox, &mut rng).await;
    let written = began.elapsed();
    let stops = relays.finish().await;
    let relay = RunningRelay::start(&fixture.outbox, recorder.clone());
    wait_for_all_messages(&fixture, &recorder).await;
    relay.stop().await;
    watch_ends.cancel();
    let checks = watching.await.unwrap();

    let committed = i64::try_from(counts.events.load(Ordering::SeqCst)).unwrap();
    assert_eq!(fixture.events().await, committed + opened);
    assert_events_match_state(&fixture).await;
    let overtook_slow = assert_exact_delivery(&fixture, &recorder).await;
    assert_eq!(
        recorder.overlaps(),
        0,
        "an aggregate was in two calls at the same time"
    );
    assert!(counts.rolled_back.load(Ordering::SeqCst) > 100);
    assert!(counts.long.load(Ordering::SeqCst) > 0);
    assert!(recorder.repetitions() > 0, "no message was published again");
    if DB::WRITERS_OVERLAP {
        assert!(
            overtook_slow > 100,
            "an open transaction blocked other events"
        );
    }
    println!("{counts:?}, {checks} checks of the positions");
    println!(
        "{} arrived, {} repetitions, {overtook_slow} overtook an open transaction, {stops} relays \
         stopped; written after {written:?}, all after {:?}",
        recorder.distinct(),
        recorder.repetitions(),
        began.elapsed()
    );
}

/// Creates an outbox with its own connections, as in another process.
async fn separate_outbox<DB: ProofDb>(fixture: &Fixture<DB>) -> Outbox<DB> {
    let options = (*fixture.pool.connect_options()).clone();
    let pool = PoolOptions::new()
        .max_connections(4)
        .connect_with(options)
        .await
        .unwrap();
    Outbox::new("test", pool)
}

#[cfg(feature = "all-tests")]
mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn fifty_thousand_events_of_32_writers_on_postgres() {
        none_is_lost_or_out_of_order(outbox_tests::postgres().await, of_32_writers(50_000)).await;
    }

    #[cfg(feature = "mysql")]
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs MySQL"]
    async fn ten_thousand_events_of_32_writers_on_mysql() {
        none_is_lost_or_out_of_order(outbox_tests::mysql().await, of_32_writers(10_000)).await;
    }

    #[cfg(feature = "mysql")]
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs MySQL"]
    async fn fifty_thousand_events_of_32_writers_on_mariadb() {
        none_is_lost_or_out_of_order(outbox_tests::mysql().await, of_32_writers(50_000)).await;
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn fifty_thousand_events_of_one_writer_at_a_time_on_sqlite() {
        let load = Load {
            events: 50_000,
            writers: 8,
            accounts: 800,
            wait: 500,
            open_for: Duration::from_secs(2),
            pause: Duration::from_secs(8),
            may_fail: false,
        };
        none_is_lost_or_out_of_order(outbox_tests::sqlite().await, load).await;
    }
}
