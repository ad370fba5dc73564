//! Faults under special load.

use std::time::{Duration, Instant};

use crate::faults::{FAILURE_INJECTED, FaultDb, FaultRates, FaultRun, account};

/// Handlers fail for the messages of one aggregate. All others must be handled without delay.
pub(in crate::faults) async fn poison<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    let poisoned = account(0);
    let of_others = format!(
        "SELECT (SELECT count(*) FROM outbox_message WHERE event_type IN
            ('account.deposited', 'ledger.entered') AND aggregate_id <> '{poisoned}')
            - (SELECT count(*) FROM effect WHERE aggregate_id <> '{poisoned}')"
    );
    let of_poisoned = format!("SELECT count(*) FROM effect WHERE aggregate_id = '{poisoned}'");
    run.run_sql(&format!("INSERT INTO poison VALUES ('{poisoned}')"))
        .await;
    // The messages of the poisoned account accumulate.
    run.run_sql("UPDATE control SET most_behind = 2000").await;
    for _ in 0..2 {
        let mut plan = run.plan_without_timeouts();
        plan.checks_poison = true;
        plan.max_pause = Duration::from_millis(3);
        run.start_worker(plan);
    }
    run.min_faults = 0;
    while !run.is_done().await {
        run.sleep_between(50, 100).await;
    }
    run.stop_writers().await;
    let fixture = &run.env.fixture;
    let since = Instant::now();
    while fixture.number(&of_others).await > 0 {
        if since.elapsed() > run.settings.progress_timeout() * 3 {
            run.problems
                .push("messages of other aggregates wait".to_owned());
            break;
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    if fixture.number(&of_poisoned).await > 0 {
        run.problems
            .push("a message of the poisoned account was handled".to_owned());
    }
    let parked = fixture.number("SELECT count(*) FROM outbox_parked").await;
    run.faults_injected = parked.unsigned_abs();
    run.remark = format!("{parked} messages waited until the account was repaired");
    run.run_sql("DELETE FROM poison").await;
    run.finish().await;
}

/// Relay and consumers poll every millisecond, while attempts fail and messages are redelivered.
pub(super) async fn recovery<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    run.broker.set_ack_timeout(Duration::from_millis(400));
    run.broker.set_rates(FaultRates {
        rejected: 50,
        lost_answers: 50,
        lost_acks: 50,
    });
    for _ in 0..2 {
        let mut plan = run.plan();
        plan.poll = Duration::from_millis(1);
        plan.lease = Duration::from_millis(300) * DB::LEASE_FACTOR;
        plan.failures_per_mille = 200;
        run.start_worker(plan);
    }
    while !run.is_done().await {
        run.sleep_between(50, 100).await;
        run.faults_injected = run.count_in_logs(FAILURE_INJECTED);
    }
    run.broker.end_faults();
    run.finish().await;
}

/// Several retention tasks, relays and writers share an outbox that is full of old rows.
pub(super) async fn crowd<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    let old = i64::from(run.settings.messages) * 100;
    DB::insert_old_rows(&run.env.fixture, old).await;
    for _ in 0..3 {
        let mut plan = run.plan_without_timeouts();
        plan.cleans = true;
        run.start_worker(plan);
    }
    run.min_faults = 1;
    let archived = "SELECT count(*) FROM outbox_message_archive";
    let archived_old = "SELECT count(*) FROM outbox_message_archive WHERE event_type = 'bell.rang'";
    while !run.is_done().await {
        run.sleep_between(50, 100).await;
        let gone = DB::try_number(&run.env.fixture.pool, archived).await;
        run.faults_injected = u64::from(gone.is_ok_and(|gone| gone > old / 2));
    }
    run.drain().await;
    let fixture = &run.env.fixture;
    let since = Instant::now();
    while fixture.number(archived_old).await < old
        && since.elapsed() < run.settings.progress_timeout() * 3
    {
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    let archived_old = fixture.number(archived_old).await;
    if archived_old != old {
        let problem = format!("{archived_old} of {old} old rows were archived");
        run.problems.push(problem);
    }
    let too_early = "SELECT count(*) FROM outbox_message_archive
        WHERE id > (SELECT min(position) FROM outbox_shard)";
    let too_early = fixture.number(too_early).await;
    if too_early > 0 {
        run.problems.push(format!(
            "{too_early} rows were archived before they were published"
        ));
    }
    run.shut_down_workers().await;
    let failed = run.count_in_logs("a retention round failed");
    if failed > 0 {
        run.problems
            .push(format!("{failed} retention rounds failed"));
    }
    run.remark = format!("{old} old rows");
}

/// Another session holds an old snapshot. The change of the rate is printed, but does not fail the
/// run.
pub(super) async fn snapshot<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    for _ in 0..2 {
        let mut plan = run.plan_without_timeouts();
        plan.max_pause = Duration::ZERO;
        run.start_worker(plan);
    }
    let half = i64::from(run.settings.messages) / 2;
    // Waits until all workers have started.
    run.wait_for_effects(half / 2).await;
    let without = rate(run, half + half / 2).await;
    let pool = run.env.fixture.pool.clone();
    let mut holder = pool.acquire().await.expect("a connection");
    DB::hold_snapshot(&mut holder).await.expect("a snapshot");
    let with = rate(run, half * 5 / 2).await;
    run.faults_injected = 1;
    run.remark = format!(
        "{without:.0} messages/s without the snapshot, {with:.0} with it: ratio {:.2}",
        with / without
    );
    run.finish().await;
    drop(holder.close().await);
}

/// Effects per second until this number of effects is reached.
async fn rate<DB: FaultDb>(run: &mut FaultRun<'_, DB>, effects: i64) -> f64 {
    let before = run.progress().await.unwrap_or_default().effects;
    let since = Instant::now();
    run.wait_for_effects(effects).await;
    let after = run.progress().await.unwrap_or_default().effects;
    (after - before) as f64 / since.elapsed().as_secs_f64()
}
