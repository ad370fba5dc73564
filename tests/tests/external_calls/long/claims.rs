//! The claim of a long call in deployments, crashes and outages.

use std::collections::BTreeSet;

use outbox_test_support::eventually;
use outbox_tests::on_each_database;

use super::*;
use outbox_tests::raise;

on_each_database!(
    #[ci(all)]
    a_shutdown_releases_the_calls_that_may_be_sent_again,
    #[ci(all)]
    a_short_claim_is_renewed_and_ends_after_a_crash,
    #[ci(all)]
    calls_that_take_the_pool_keep_their_claims,
    a_job_that_is_suspected_again_is_named,
    a_timeout_names_its_argument,
    an_interrupted_call_goes_before_the_queue_of_its_rate,
);

const HOUR: Duration = Duration::from_hours(1);
const SHORT: Duration = Duration::from_secs(2);
const REPEAT: &[&str] = &["long.repeat"];

/// Waits until one claim has had three ends.
async fn wait_for_renewals<DB: TestDatabase>(fixture: &Fixture<DB>) {
    let mut ends = BTreeSet::new();
    let claim = "SELECT CAST(attempts AS text) || ' ' || CAST(lease_until AS text) FROM inbox_call WHERE state = 'running'";
    let claim = match DB::NAME {
        "MySQL" => {
            "SELECT concat(attempts, ' ', lease_until) FROM inbox_call WHERE state = 'running'"
        }
        _ => claim,
    };
    eventually!({
        ends.extend(fixture.texts(claim).await);
        let attempts = Vec::from_iter(ends.iter().map(|end| end.split(' ').next()));
        attempts.chunk_by(PartialEq::eq).any(|ends| ends.len() >= 3)
    });
}

async fn a_shutdown_releases_the_calls_that_may_be_sent_again<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (jobs, consumers) = (Jobs::new(), &["long.repeat", "long.retry", "long.operator"]);
    let gate = jobs.gate.write().await;
    raise(&fixture.outbox, Wanted {}).await;
    // More deployments than crashes are tolerated.
    for deployment in 0..7 {
        let old = worker(process(&fixture, 5), consumers, &jobs, with_claim(HOUR));
        eventually!(jobs.starts() == 3 + 2 * deployment);
        assert_eq!(old.consumer.health().get().to_string(), "healthy");
        // Not all of the cancelled calls are jobs.
        old.stop().await.unwrap_err();
        assert_eq!(jobs.running(), 0);
    }
    drop(gate);
    let _new = worker(process(&fixture, 5), consumers, &jobs, with_claim(HOUR));
    fixture.wait_for(HANDLED, 2).await;
    assert_eq!(
        (jobs.starts(), fixture.number(FAILED_ATTEMPTS).await),
        (17, 0)
    );
    let calls = fixture
        .outbox
        .external_calls()
        .list(None, 10)
        .await
        .unwrap();
    let left = Vec::from_iter(
        calls
            .iter()
            .map(|call| (&*call.name, call.is_running, call.attempts)),
    );
    assert_eq!(left, [("long.operator", true, 1)]);
}

async fn a_short_claim_is_renewed_and_ends_after_a_crash<DB: TestDatabase>(fixture: Fixture<DB>) {
    let jobs = Jobs::new();
    let gate = jobs.gate.write().await;
    raise(&fixture.outbox, Wanted {}).await;
    let workers = [(); 2].map(|()| worker(process(&fixture, 5), REPEAT, &jobs, with_claim(SHORT)));
    wait_for_renewals(&fixture).await;
    for worker in workers {
        worker.crash().await;
    }
    fixture.end_leases().await;
    eventually!(jobs.running() == 0);
    let starts = jobs.starts();
    drop(gate);
    let _new = worker(process(&fixture, 5), REPEAT, &jobs, with_claim(HOUR));
    fixture.wait_for(HANDLED, 1).await;
    assert_eq!((jobs.starts(), jobs.overlaps.load(SeqCst)), (starts + 1, 0));
}

async fn calls_that_take_the_pool_keep_their_claims<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (jobs, outbox) = (Jobs::new(), process(&fixture, 2));
    let gate = jobs.gate.write().await;
    raise(&fixture.outbox, Wanted {}).await;
    let mut timers = Timers::default();
    timers.call_claim = 3 * SHORT;
    let options = with_claim(SHORT).timers(timers).lease(SHORT);
    let worker = worker(outbox.clone(), REPEAT, &jobs, options);
    eventually!(jobs.starts() > 0);
    let taken = tokio::try_join!(outbox.pool().acquire(), outbox.pool().acquire()).unwrap();
    wait_for_renewals(&fixture).await;
    let health = || worker.consumer.health().get().to_string();
    let reason =
        "all 2 connections of the pool are in use while external calls run (long.repeat); increase";
    eventually!(
        health().contains(reason) && !health().contains("timed out"),
        "{}",
        health()
    );
    drop((taken, gate));
    fixture.wait_for(HANDLED, 1).await;
}

async fn a_job_that_is_suspected_again_is_named<DB: TestDatabase>(fixture: Fixture<DB>) {
    let jobs = Jobs::new();
    let gate = jobs.gate.write().await;
    raise(&fixture.outbox, Wanted {}).await;
    let options = || with_claim(HOUR).lease(Duration::from_secs(1));
    for kill in 1..=3 {
        let worker = worker(process(&fixture, 5), REPEAT, &jobs, options());
        eventually!(jobs.starts() == kill);
        worker.crash().await;
        eventually!(jobs.running() == 0);
        fixture.end_leases().await;
        fixture
            .run_sql("UPDATE inbox_call SET lease_until = NULL")
            .await;
        fixture.make_due().await;
    }
    let _worker = worker(process(&fixture, 5), REPEAT, &jobs, options());
    let id = fixture.outbox.external_calls().list(None, 1).await.unwrap()[0].message_id;
    let is_named = async || {
        let findings = fixture.outbox.status().await.unwrap().findings(HOUR);
        let problem = format!("message {id} of call long.repeat was running");
        findings.iter().any(|one| one.problem.contains(&problem))
    };
    eventually!(is_named().await);
    drop(gate);
    eventually!(!is_named().await);
}

async fn an_interrupted_call_goes_before_the_queue_of_its_rate<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (jobs, consumers) = (Jobs::new(), &["long.limited"]);
    let gate = jobs.gate.write().await;
    for _ in 0..4 {
        raise(&fixture.outbox, Wanted {}).await;
    }
    let old = worker(process(&fixture, 5), consumers, &jobs, with_claim(HOUR));
    fixture
        .wait_for("SELECT count(*) FROM inbox_rate_turn", 3)
        .await;
    eventually!(jobs.starts() == 1);
    drop(old.stop().await);
    drop(gate);
    let _new = worker(process(&fixture, 5), consumers, &jobs, with_claim(HOUR));
    fixture.wait_for(HANDLED, 1).await;
    assert_eq!(jobs.starts(), 2);
}

async fn a_timeout_names_its_argument<DB: TestDatabase>(fixture: Fixture<DB>) {
    let jobs = Jobs::new();
    let _gate = jobs.gate.write().await;
    raise(&fixture.outbox, Wanted {}).await;
    let _worker = worker(
        process(&fixture, 5),
        &["long.hasty"],
        &jobs,
        with_claim(HOUR),
    );
    let remedy = "timed out after 50ms; if it needs more time, increase its `timeout`";
    let causes = async || {
        fixture
            .texts("SELECT cause FROM outbox_parked_attempt")
            .await
    };
    eventually!(causes().await.iter().any(|cause| cause.contains(remedy)));
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_request_is_cancelled_before_its_claim_ends_on_postgres() {
    let (fixture, jobs) = (outbox_tests::postgres().await, Jobs::new());
    let gate = jobs.gate.write().await;
    raise(&fixture.outbox, Wanted {}).await;
    let _workers = [(); 2].map(|()| worker(process(&fixture, 5), REPEAT, &jobs, with_claim(SHORT)));
    eventually!(jobs.starts() > 0);
    let mut lock = fixture.pool.begin().await.unwrap();
    sqlx::query("SELECT FROM inbox_call FOR UPDATE")
        .execute(&mut *lock)
        .await
        .unwrap();
    eventually!(jobs.running() == 0);
    let starts = jobs.starts();
    lock.rollback().await.unwrap();
    eventually!(jobs.starts() > starts);
    drop(gate);
    fixture.wait_for(HANDLED, 1).await;
    assert_eq!(jobs.overlaps.load(SeqCst), 0);
}

#[tokio::test]
async fn a_job_may_hold_the_write_lock_of_its_only_instance_on_sqlite() {
    let (fixture, jobs) = (outbox_tests::sqlite().await, Jobs::new());
    let gate = jobs.gate.write().await;
    raise(&fixture.outbox, Wanted {}).await;
    let (log, _recording) = outbox_tests::Log::record();
    let _worker = worker(process(&fixture, 5), REPEAT, &jobs, with_claim(2 * SHORT));
    eventually!(jobs.starts() == 1);
    let lock = fixture.pool.begin_with("BEGIN IMMEDIATE").await.unwrap();
    let expired = "SELECT count(*) FROM inbox_call WHERE lease_until < unixepoch('subsec') * 1000";
    fixture.wait_for(expired, 1).await;
    assert!(log.text().contains("renewing the claims"), "{}", log.text());
    lock.rollback().await.unwrap();
    drop(gate);
    fixture.wait_for(HANDLED, 1).await;
    assert_eq!(jobs.starts(), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn the_claim_of_a_job_that_ignores_its_timeout_ends_on_sqlite() {
    let (fixture, jobs) = (outbox_tests::sqlite().await, Jobs::new());
    let gate = jobs.gate.write().await;
    raise(&fixture.outbox, Wanted {}).await;
    let consumers = &["long.blocking"];
    let _workers =
        [(); 2].map(|()| worker(process(&fixture, 5), consumers, &jobs, with_claim(SHORT)));
    eventually!(jobs.starts() == 2);
    drop(gate);
    fixture.wait_for(HANDLED, 1).await;
}
