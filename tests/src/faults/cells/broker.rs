//! Broker failures.

use std::time::Duration;

use crate::faults::{BrokerMode, FaultDb, FaultRates, FaultRun};

/// The broker rejects or ignores all requests for up to a second, repeatedly.
pub(super) async fn unavailable<DB: FaultDb>(run: &mut FaultRun<'_, DB>, mode: BrokerMode) {
    run.broker.set_ack_timeout(Duration::from_millis(1500));
    for _ in 0..2 {
        let mut plan = run.plan();
        plan.publish_timeout = Duration::from_millis(300);
        run.start_worker(plan);
    }
    while !run.is_done().await {
        run.sleep_between(200, 800).await;
        let before = run.broker.failed_publishes();
        run.broker.set_mode(mode);
        run.sleep_between(300, 900).await;
        run.broker.set_mode(BrokerMode::Normal);
        run.faults_injected += u64::from(run.broker.failed_publishes() > before);
    }
    run.finish().await;
}

/// The broker restarts with its messages.
pub(super) async fn restarted<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    for _ in 0..2 {
        run.start_worker(run.plan());
    }
    while !run.is_done().await {
        run.sleep_between(200, 800).await;
        run.broker.stop();
        run.sleep_between(200, 900).await;
        run.broker.restart().await;
        run.faults_injected += 1;
    }
    run.finish().await;
}

/// The broker starts after half of the messages were written.
pub(super) async fn down_at_the_start<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    run.broker.stop();
    // Writers must not wait for the backlog.
    run.run_sql("UPDATE control SET most_behind = 1000000")
        .await;
    for _ in 0..2 {
        run.start_worker(run.plan());
    }
    run.wait_for_messages(i64::from(run.settings.messages / 2))
        .await;
    if run
        .progress()
        .await
        .is_none_or(|progress| progress.effects > 0)
    {
        run.problems
            .push("a message was handled while the broker was down".to_owned());
    }
    run.broker.restart().await;
    run.faults_injected = 1;
    run.min_faults = 1;
    while !run.is_done().await {
        run.sleep_between(50, 100).await;
    }
    run.finish().await;
}

/// The broker loses answers and acknowledgements, and rejects some messages.
pub(super) async fn lossy<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    run.broker.set_ack_timeout(Duration::from_millis(700));
    run.broker.set_rates(FaultRates {
        rejected: 30,
        lost_answers: 80,
        lost_acks: 20,
    });
    for _ in 0..2 {
        run.start_worker(run.plan());
    }
    while !run.is_done().await {
        run.sleep_between(50, 100).await;
        run.faults_injected = run.broker.failed_publishes();
    }
    run.broker.end_faults();
    run.finish().await;
}

/// A publish takes longer than the relay's lease.
pub(super) async fn slow<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    run.broker
        .set_publish_delay(Duration::from_millis(900) * DB::LEASE_FACTOR);
    for _ in 0..2 {
        let mut plan = run.plan();
        plan.lease = Duration::from_millis(400) * DB::LEASE_FACTOR;
        plan.publish_timeout = Duration::from_secs(5);
        run.start_worker(plan);
    }
    while !run.is_done().await {
        run.sleep_between(50, 100).await;
        run.faults_injected = run.broker.slow_publishes();
    }
    run.finish().await;
}

/// A handler takes longer than the broker's ack timeout, so another process gets the message too.
pub(super) async fn slow_handler<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    run.broker.set_ack_timeout(Duration::from_millis(250));
    for _ in 0..2 {
        let mut plan = run.plan();
        plan.lease = Duration::from_millis(400) * DB::LEASE_FACTOR;
        plan.handler_delay = Duration::from_millis(700);
        plan.slow_per_mille = 40;
        run.start_worker(plan);
    }
    while !run.is_done().await {
        run.sleep_between(50, 100).await;
        run.faults_injected = run.broker.repeats();
    }
    run.finish().await;
}
