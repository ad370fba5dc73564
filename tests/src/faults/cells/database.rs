//! Database outages and clock changes.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use crate::faults::{FaultDb, FaultRun, LaunchOptions};

const TEN_MINUTES: i64 = 600;
/// Offset of the database's clock, in seconds.
const JUMP: i64 = 20;
/// A larger difference means that the clock was changed.
const OFF: i64 = TEN_MINUTES / 2;

/// The database is unavailable for a moment, repeatedly.
pub(super) async fn restarted<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    run.min_faults = run.min_faults.div_ceil(2);
    for _ in 0..2 {
        run.start_worker(run.plan());
    }
    while !run.is_done().await {
        run.sleep_between(400, 1200).await;
        DB::cause_outage(&mut run.env).await;
        run.faults_injected += 1;
    }
    run.finish().await;
}

/// Connections are cut. On SQLite, statements fail at fault points instead.
pub(super) async fn cut<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    if DB::SIMULATES_LOST_ANSWERS {
        let faults = "before-commit:fail:every-13,after-commit:fail:every-11,\
                      before-handle:fail:every-17,before-settle:fail:every-3";
        return steps_fail(run, faults).await;
    }
    for _ in 0..2 {
        run.start_worker(run.plan());
    }
    while !run.is_done().await {
        run.sleep_between(100, 500).await;
        run.faults_injected += u64::from(DB::cut_connections(&run.env).await > 0);
    }
    run.finish().await;
}

/// The named steps fail repeatedly.
pub(super) async fn steps_fail<DB: FaultDb>(run: &mut FaultRun<'_, DB>, faults: &str) {
    for _ in 0..2 {
        run.start_worker(LaunchOptions {
            faults: faults.to_owned(),
            ..run.plan().into()
        });
    }
    while !run.is_done().await {
        run.sleep_between(50, 100).await;
        run.faults_injected = run.count_in_logs("injected ");
    }
    run.finish().await;
}

/// Writers and relay run in different processes, and the relay's `LISTEN` connection is cut.
pub(super) async fn listener_cut<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    run.start_worker(run.plan().only_writes());
    run.start_worker(run.plan().without_writers());
    while !run.is_done().await {
        run.sleep_between(50, 300).await;
        match DB::HAS_LISTENER {
            true => run.faults_injected += u64::from(DB::cut_listeners(&run.env).await > 0),
            // Without a listener, the relay only polls.
            false => run.faults_injected += 1,
        }
    }
    run.finish().await;
}

/// The wall clocks of two processes are wrong by ten minutes, one ahead and one behind.
pub(super) async fn skew_process_clocks<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    for offset in [TEN_MINUTES, -TEN_MINUTES] {
        let mut plan = run.plan_without_timeouts();
        plan.clock_offset = offset;
        run.start_worker(plan);
    }
    run.min_faults = 0;
    while !run.is_done().await {
        run.sleep_between(50, 100).await;
    }
    run.finish().await;
    // A message id starts with the milliseconds since 1970, as 12 hexadecimal digits.
    let ids = format!("SELECT {} FROM outbox_message", DB::MESSAGE_ID);
    let now = seconds_now();
    let times: Vec<_> = run
        .env
        .fixture
        .texts(&ids)
        .await
        .iter()
        .filter_map(|id| i64::from_str_radix(id.get(..12)?, 16).ok())
        .map(|millis| millis / 1000 - now)
        .collect();
    let ahead = times.iter().filter(|&&off| off > OFF).count();
    let behind = times.iter().filter(|&&off| off < -OFF).count();
    run.faults_injected = ahead.min(behind) as u64;
    run.remark = format!("{ahead} ids from the clock ahead, {behind} from the one behind");
}

/// The database's clock jumps ahead and back by 20 seconds, which is many times the lease. A retry
/// that was scheduled while it was ahead is late.
pub(super) async fn skew_database_clock<DB: FaultDb>(run: &mut FaultRun<'_, DB>) {
    let environment = DB::worker_environment(&run.env);
    for _ in 0..2 {
        run.start_worker(LaunchOptions {
            environment: environment.clone(),
            ..run.plan().into()
        });
    }
    run.min_faults = 4;
    while !run.is_done().await {
        for offset in [JUMP, 0, -JUMP, 0] {
            run.sleep_between(700, 1200).await;
            let clock = run.env.clock.as_ref().expect("the run has a fake clock");
            clock.set_offset(offset);
            if has_offset(run, offset).await {
                run.faults_injected += 1;
            }
        }
    }
    run.finish().await;
}

/// Waits until the newest event has a time with this offset.
async fn has_offset<DB: FaultDb>(run: &mut FaultRun<'_, DB>, offset: i64) -> bool {
    for _ in 0..200 {
        let newest = DB::try_number(&run.env.fixture.pool, DB::NEWEST_EVENT_TIME).await;
        if newest.is_ok_and(|newest| (newest - seconds_now() - offset).abs() < JUMP / 2) {
            return true;
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    run.problems
        .push(format!("no event has a time with an offset of {offset} s"));
    false
}

fn seconds_now() -> i64 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH);
    i64::try_from(since.unwrap_or_default().as_secs()).unwrap_or(i64::MAX)
}
