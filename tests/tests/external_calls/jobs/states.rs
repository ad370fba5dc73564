//! The state of a job, from its enqueueing until retention has removed it.

use outbox_runtime::dead_letters::ParkReason;
use outbox_runtime::retention::{Cleaner, Retention};
use outbox_tests::{RoundTrips, postgres};

use super::*;

on_each_database!(
    #[ci(all)]
    a_job_shows_each_state_with_its_attempts_and_its_error,
    #[ci(all)]
    a_duplicate_has_the_state_of_the_owner_of_its_key,
    #[ci(all)]
    after_retention_a_job_is_unknown,
    a_handle_is_that_of_the_last_event_for_its_consumer,
    a_consumer_keeps_its_jobs_when_it_is_renamed,
);
outbox_tests::behind_pooler!(a_job_shows_each_state_with_its_attempts_and_its_error);

async fn a_job_shows_each_state_with_its_attempts_and_its_error<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let consumer = "job.finishing";
    let gate = jobs.gate.write().await;
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    let number = 0;
    let step = Step::Succeed;
    uow.raise_after(Wanted { number, step }, HOUR).unwrap();
    let mut all = vec![uow.job_for(consumer).unwrap()];
    uow.commit().await.unwrap();
    for (place, step) in [
        (("a", 1), Step::Succeed),
        (("b", 2), Step::Hang),
        (("c", 3), Step::Fail),
        (("c", 4), Step::Succeed),
        (("d", 5), Step::Reject),
    ] {
        all.push(enqueue(outbox, consumer, place, step).await);
    }
    let page = async || {
        let statuses = outbox.job_statuses(&all).await.unwrap().into_iter();
        Vec::from_iter(statuses.map(|one| format!("{} {}", one.state, one.attempts))).join(", ")
    };
    let waiting = "scheduled 0, waiting 0, waiting 0, waiting 0, waiting 0, waiting 0";
    assert_eq!(page().await, waiting);

    let _worker = worker_with(
        &fixture,
        &["job.finishing"],
        &jobs,
        options().timers(Timers::STOPPED),
    );
    let started = "scheduled 0, done 0, running 0, retrying 1, waiting 0, failed 1";
    eventually!(page().await == started, "{}", page().await);
    let statuses = outbox.job_statuses(&all).await.unwrap();
    let error = |index: usize| statuses[index].last_error.clone().unwrap_or_default();
    assert!(error(3).contains("storage is down") && !error(3).contains("hunter"));
    assert!(error(5).contains("no such file") && error(4).is_empty());
    let reasons = [1, 4].map(|index| statuses[index].park_reason);
    assert_eq!(reasons, [None, Some(ParkReason::NeedsCall)]);

    drop(gate);
    let ended = "scheduled 0, done 0, done 0, failed 3, done 0, failed 1";
    eventually!({
        fixture.make_due().await;
        page().await == ended
    });
    let starts = jobs.starts.lock().unwrap().clone();
    let attempts = starts.iter().filter(|start| start.0 == 3);
    assert_eq!(Vec::from_iter(attempts.map(|start| start.1)), [1, 2, 3]);
}

async fn a_duplicate_has_the_state_of_the_owner_of_its_key<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let _worker = worker(&fixture, &["job.keyed"], &jobs);
    let first = enqueue(outbox, "job.keyed", ("a", 1), Step::Succeed).await;
    eventually!(state(outbox, &first).await == JobState::Done);
    let second = enqueue(outbox, "job.keyed", ("b", 1), Step::Succeed).await;
    assert_eq!(state(outbox, &second).await, JobState::Done);
    let other = enqueue(outbox, "job.keyed", ("d", 1), Step::Fail).await;
    assert_ne!(state(outbox, &other).await, JobState::Done);
    eventually!(state(outbox, &other).await == JobState::Failed);
    let dead = enqueue(outbox, "job.keyed", ("c", 2), Step::Reject).await;
    eventually!(state(outbox, &dead).await == JobState::Failed);
    assert_eq!(jobs.started(), [1, 2]);
}

async fn after_retention_a_job_is_unknown<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let old = enqueue(outbox, "job.export", ("a", 1), Step::Succeed).await;
    let worker = worker(&fixture, &["job.export"], &jobs);
    eventually!(state(outbox, &old).await == JobState::Done);
    worker.crash().await;
    fixture.expire("outbox_message", "occurred_at").await;
    fixture.expire("inbox_message", "processed_at").await;
    let new = enqueue(outbox, "job.export", ("a", 2), Step::Succeed).await;
    let keep = outbox_runtime::retention::Keep::for_age(Duration::from_secs(50));
    let cleaner = Cleaner::new(outbox.clone(), Retention::new().inbox(keep)).unwrap();
    assert_eq!(cleaner.clean_once().await.unwrap().inbox, 1);
    fixture.run_sql("DELETE FROM inbox_call").await;

    // Its event is still stored, and must not look as if it were waiting.
    assert_eq!(state(outbox, &old).await, JobState::Unknown);
    let error = try_cancel(outbox, &old).await.unwrap_err().to_string();
    assert!(error.contains("its state is unknown"), "{error}");
    assert_eq!(state(outbox, &new).await, JobState::Waiting);
}

async fn a_handle_is_that_of_the_last_event_for_its_consumer<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let outbox = &fixture.outbox;
    let step = Step::Succeed;
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    let error = |result: Result<JobHandle>| result.unwrap_err().to_string();
    assert!(error(uow.job_for("job.plain")).contains("directly after raising"));
    uow.raise(Wanted { number: 1, step }).unwrap();
    let now = uow.job_for("job.plain").unwrap();
    uow.raise(Failed {}).unwrap();
    assert_eq!(uow.job_for("job.plain").unwrap(), now);
    assert!(error(uow.job_for("job.other")).contains("check the name"));
    uow.raise_after(Wanted { number: 2, step }, HOUR).unwrap();
    let later = uow.job_for("job.plain").unwrap();
    // This writes the scheduled event, but not the first one.
    uow.connection().await.unwrap();
    assert!(error(uow.job_for("job.plain")).contains("directly after raising"));
    uow.commit().await.unwrap();

    let statement = outbox.statement(MessageContext::new());
    let mut unwritten = statement.raise(Wanted { number: 3, step });
    let unwritten = unwritten.job_for("job.plain").unwrap();
    let statuses = outbox.job_statuses([&later, &unwritten, &now]).await;
    assert_eq!(
        Vec::from_iter(statuses.unwrap().iter().map(|one| one.state)),
        [JobState::Scheduled, JobState::Unknown, JobState::Waiting]
    );
}

async fn a_consumer_keeps_its_jobs_when_it_is_renamed<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let new = enqueue(outbox, "job.renamed", ("a", 1), Step::Succeed).await;
    let old = enqueue(outbox, "job.renamed", ("a", 2), Step::Succeed).await;
    let old = old.to_string().replace("job.renamed", "job.former");
    for job in [&new, &old.parse().unwrap()] {
        assert_eq!(cancel(outbox, job).await, CancelOutcome::Cancelled);
    }
    let last = enqueue(outbox, "job.renamed", ("a", 3), Step::Succeed).await;
    let _worker = worker(&fixture, &["job.renamed"], &jobs);
    eventually!(state(outbox, &last).await == JobState::Done);
    assert_eq!(jobs.started(), [3]);
}

#[test]
fn a_stored_handle_stays_readable() {
    let text = r#"{"consumer":"export","event":"ExportRequested","id":"0193f5a4-7c00-7000-8000-000000000007","key":"ada","process":"p-1"}"#;
    let job: JobHandle = format!(" {text}\r\n").parse().unwrap();
    assert_eq!(job.to_string(), text);
    assert!(!format!("{job:?}").contains("ada"));
    for end in 0..text.len() {
        let error = text[..end].parse::<JobHandle>().unwrap_err().to_string();
        assert!(error.starts_with("invalid job handle") && !error.contains("ada"));
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_page_needs_as_many_round_trips_as_one_job_on_postgres() {
    let fixture = postgres().await;
    let mut all = Vec::new();
    for number in 1..=50 {
        all.push(enqueue(&fixture.outbox, "job.export", ("a", number), Step::Succeed).await);
    }
    let trips = RoundTrips::count(&fixture).await;
    let outbox = Outbox::new("test", trips.pool.clone());
    let mut counts = Vec::new();
    for jobs in [1, 1, 50] {
        assert_eq!(outbox.job_statuses(&all[..jobs]).await.unwrap().len(), jobs);
        // The pool pings a connection before it takes it back.
        eventually!(trips.pool.num_idle() == 1);
        counts.push(trips.take());
    }
    assert_eq!(counts[1], counts[2]);
}

mod slow {
    use super::*;

    on_each_database!(
        #[mysql]
        a_long_handler_shows_as_running
    );

    async fn a_long_handler_shows_as_running<DB: TestDatabase>(fixture: Fixture<DB>) {
        let outbox = &fixture.outbox;
        let jobs = Jobs::new();
        let gate = jobs.gate.write().await;
        let job = enqueue(outbox, "job.plain", ("a", 1), Step::Hang).await;
        let _worker = worker(&fixture, &["job.plain"], &jobs);
        // On SQLite, the handler has the only write lock, so nothing can be stored about it.
        match DB::NAME {
            "SQLite" => eventually!(jobs.running() == 1),
            _ => eventually!(state(outbox, &job).await == JobState::Running),
        }
        drop(gate);
        eventually!(state(outbox, &job).await == JobState::Done);
    }
}
