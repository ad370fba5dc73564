//! Paused relays, and shards that change their owner.

use std::time::Duration;

use crate::faults::{FaultDb, FaultRates, FaultRun};

/// One of three processes is paused until its lease has expired.
pub(super) async fn paused<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    run.broker.set_ack_timeout(Duration::from_millis(800));
    run.min_faults = run.min_faults.div_ceil(2);
    for _ in 0..3 {
        run.start_worker(run.plan());
    }
    while !run.is_done().await {
        run.sleep_between(200, 500).await;
        let number = run.rng.usize(0..3);
        run.workers[number].pause();
        tokio::time::sleep(run.plan().lease).await;
        run.sleep_between(300, 1200).await;
        run.workers[number].resume();
        run.faults_injected += 1;
    }
    run.finish().await;
}

/// Relays join, shut down and are killed during calls to the broker.
pub(super) async fn shards_move<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    run.broker.set_publish_delay(Duration::from_millis(80));
    run.start_worker(run.plan());
    let relays = [0; 2].map(|_| run.start_worker(run.plan().only_relays()));
    while !run.is_done().await {
        run.work_between(250, 700).await;
        let number = relays[run.rng.usize(0..2)];
        if run.rng.bool() {
            run.kill_worker(number);
            continue;
        }
        run.shut_down_worker(number).await;
        run.faults_injected += 1;
        run.restart_worker(number);
    }
    run.finish().await;
}

/// All events belong to one aggregate. Relays are killed, and the broker rejects messages and loses
/// answers.
pub(super) async fn one_aggregate<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    run.broker.set_ack_timeout(Duration::from_millis(700));
    run.broker.set_rates(FaultRates {
        rejected: 100,
        lost_answers: 60,
        lost_acks: 10,
    });
    run.start_worker(run.plan().only_writes());
    run.workers[0].options.plan.writers = 1;
    run.workers[0].options.plan.accounts = 1;
    run.restart_worker(0);
    for _ in 0..3 {
        run.start_worker(run.plan().without_writers());
    }
    while !run.is_done().await {
        run.work_between(300, 900).await;
        let number = run.rng.usize(1..4);
        run.kill_worker(number);
    }
    run.broker.end_faults();
    run.finish().await;
}
