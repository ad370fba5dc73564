//! Partitions that change their reader while a worker is busy.

use outbox_test_support::eventually;
use outbox_tests::{on_database_servers, raise};
use tokio::time::sleep;

use super::*;

on_database_servers!(
    #[slow]
    an_added_worker_takes_jobs_that_the_first_one_has_prefetched,
    #[slow]
    the_jobs_of_the_first_worker_do_not_use_up_the_permits_of_the_second,
    #[slow]
    a_worker_that_regains_its_lease_keeps_the_order_behind_a_job,
);

#[domain_event(version = 1)]
struct PhotoAdded {}

/// Too short for a long run.
#[idempotent_handler(consumer = "long.photo", key = "{message_id}")]
async fn resize<DB: Backend>(
    _: Envelope<PhotoAdded>,
    _: &mut UnitOfWork<'_, DB>,
    jobs: State<Arc<Jobs>>,
) -> Result<()> {
    jobs.starts.fetch_add(1, SeqCst);
    sleep(Duration::from_secs(2)).await;
    Ok(())
}

fn options() -> ConsumerOptions {
    with_claim(Duration::from_hours(1)).lease(Duration::from_secs(1))
}

async fn an_added_worker_takes_jobs_that_the_first_one_has_prefetched<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (first, second, consumers) = (Jobs::new(), Jobs::new(), &["long.photo"]);
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    (0..240).try_for_each(|_| uow.raise(PhotoAdded {})).unwrap();
    uow.commit().await.unwrap();
    let _first = worker(process(&fixture, 10), consumers, &first, options());
    eventually!(first.starts() > 0);
    let _second = worker(process(&fixture, 10), consumers, &second, options());
    eventually!(second.starts() >= 10 || first.starts() >= 120);
    assert!(second.starts() >= 10, "{}", second.starts());
}

/// The second worker receives the messages of running jobs, and waits for their transactions.
async fn the_jobs_of_the_first_worker_do_not_use_up_the_permits_of_the_second<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (jobs, consumers) = (Jobs::new(), &["long.import", "long.hanging", "long.quick"]);
    let gate = jobs.gate.write().await;
    let mut timers = Timers::STOPPED;
    timers.stalled_after = Timers::default().stalled_after;
    let options = |concurrency| options().timers(timers).concurrency(concurrency);
    let _first = worker(process(&fixture, 20), consumers, &jobs, options(16));
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    (0..12)
        .try_for_each(|id| uow.raise_for("Import", id, 1, Wanted {}))
        .unwrap();
    uow.commit().await.unwrap();
    eventually!(jobs.starts() == 12);
    let _second = worker(process(&fixture, 10), consumers, &jobs, options(2));
    let owners = "SELECT count(DISTINCT owner) FROM inbox_partition";
    fixture.wait_for(owners, 2).await;
    for _ in 0..60 {
        raise(&fixture.outbox, Quick {}).await;
    }
    fixture.wait_for(HANDLED, 60).await;
    drop(gate);
    fixture.wait_for(HANDLED, 84).await;
}

#[domain_event(version = 1)]
struct Step {
    number: usize,
}

/// A step that runs out of order counts as an overlap.
#[idempotent_handler(consumer = "long.step", key = "{message_id}", timeout = "1h")]
async fn step<DB: Backend>(
    step: Envelope<Step>,
    _: &mut UnitOfWork<'_, DB>,
    jobs: State<Arc<Jobs>>,
) -> Result<()> {
    let is_early = step.number != jobs.starts();
    jobs.overlaps.fetch_add(is_early.into(), SeqCst);
    jobs.run().await.unwrap();
    Ok(())
}

/// The former reader of a partition withdraws its messages after 5 s, when the next one has already received them again.
async fn a_worker_that_regains_its_lease_keeps_the_order_behind_a_job<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let commit = async |number: usize| {
        let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
        let raised = uow.raise_for("Import", 1, number as i64 + 1, Step { number });
        raised.unwrap();
        uow.commit().await.unwrap();
    };
    let jobs = Jobs::new();
    let gate = jobs.gate.write().await;
    commit(0).await;
    commit(1).await;
    let mut timers = Timers::STOPPED;
    timers.lease_margin = Duration::ZERO;
    let options = options().timers(timers).lease(Duration::from_secs(3));
    let _worker = worker(process(&fixture, 10), &["long.step"], &jobs, options);
    eventually!(jobs.starts() == 1);

    let mut outage = fixture.pool.begin().await.unwrap();
    let lock = "SELECT 1 FROM outbox_lease FOR UPDATE".to_owned();
    DB::run(&mut outage, lock).await.unwrap();
    sleep(Duration::from_secs(4)).await;
    outage.rollback().await.unwrap();
    commit(2).await;
    sleep(Duration::from_secs(6)).await;
    drop(gate);
    fixture.wait_for(HANDLED, 3).await;
    assert_eq!((jobs.starts(), jobs.overlaps.load(SeqCst)), (3, 0));
}
