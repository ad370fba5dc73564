//! Killed and stopped processes.

use std::time::Duration;

use outbox_runtime::fault::Point;

use crate::faults::{Commits, FaultDb, FaultRun, LaunchOptions, Plan};

/// Sends SIGKILL at random moments.
pub(in crate::faults) async fn at_random<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    for _ in 0..2 {
        run.start_worker(run.plan());
    }
    // On a slow machine, no worker would live long enough to find the backlog.
    while run.lacks_separation() && !run.is_done().await {
        run.sleep_between(50, 100).await;
    }
    while !run.is_done().await {
        run.sleep_between(150, 700).await;
        let number = run.rng.usize(0..2);
        run.kill_worker(number);
    }
    run.finish().await;
}

/// Kills a worker whose messages certainly take the ways of `commits`. In other cells, few may do so, because the
/// attempts after a crash run one by one.
pub(in crate::faults) async fn in_way<DB: FaultDb>(run: &mut FaultRun<'_, DB>, commits: Commits) {
    let [reached, avoided] = commits.ways(run.env.fixture.url.starts_with("postgres"));
    run.commits = Some(commits);
    let worker = run.start_worker(run.plan());
    for way in reached {
        run.wait_for_way(way).await;
    }
    run.wait_for_messages(run.settings.messages.into()).await;
    run.work_between(0, 100).await;
    run.kill_worker(worker);
    run.finish().await;
    for way in avoided {
        if run.count_way(way) > 0 {
            run.problems
                .push(format!("a message has taken the way `{way}`"));
        }
    }
}

/// Kills the process at this fault point, repeatedly.
pub(in crate::faults) async fn at_point<DB: FaultDb>(
    run: &mut FaultRun<'_, DB>,
    mut plan: Plan,
    point: Point,
) {
    if point == Point::BeforePark {
        // Only failed messages are parked.
        plan.failures_per_mille = 200;
    }
    // These points are reached once per message, so a later arrival is possible.
    let latest = match point {
        Point::BeforeCommit | Point::AfterCommit | Point::BeforeHandle | Point::BeforeAck => {
            u64::from(run.settings.messages / 10).max(20)
        }
        _ => 20,
    };
    let first = killed_at_arrival(run.rng.u64(1..=latest), plan, point);
    let number = run.start_worker(first);
    while !run.is_done().await {
        if run.workers[number].exit_status().is_some() {
            run.faults_injected += 1;
            let plan = run.workers[number].options.plan.clone();
            // A third kill while one message runs alone would make it a dead letter, by design.
            let twice = "SELECT count(*) FROM inbox_attempt WHERE abs(runs_alone) > 1";
            let arrival = match run.wait_for_number(twice, 0).await {
                0 => run.rng.u64(1..=latest),
                _ => latest * 10,
            };
            let next = killed_at_arrival(arrival, plan, point);
            run.workers[number].options = next;
            run.restart_worker(number);
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    run.workers[number].options.faults.clear();
    run.restart_worker(number);
    run.finish().await;
}

fn killed_at_arrival(arrival: u64, plan: Plan, point: Point) -> LaunchOptions {
    LaunchOptions {
        faults: format!("{point}:kill:{arrival}"),
        ..plan.into()
    }
}

/// A worker must shut down gracefully under load.
pub(super) async fn shut_down<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    for _ in 0..2 {
        run.start_worker(run.plan());
    }
    while !run.is_done().await {
        run.sleep_between(200, 700).await;
        let number = run.rng.usize(0..2);
        run.shut_down_worker(number).await;
        run.faults_injected += 1;
        run.restart_worker(number);
    }
    run.finish().await;
}
