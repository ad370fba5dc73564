//! How the event of a job is found before a worker has received it, and how many rows that reads.

use outbox_tests::{RecordingPublisher, RunningRelay};

use super::*;
use crate::counted::Counted;

on_each_database!(
    #[mysql]
    a_job_reads_as_many_rows_in_a_large_transaction_as_in_a_small_one,
    #[slow(mysql)]
    a_job_reads_as_many_rows_among_100_000_jobs,
    #[slow(mysql)]
    one_call_returns_the_states_of_40_000_jobs,
    #[ci(all)]
    a_job_is_found_after_its_event_has_become_due,
    #[ci(all)]
    a_handle_without_the_key_of_its_event_finds_it,
    a_nul_in_one_handle_does_not_fail_the_others,
    a_duplicate_event_is_reported_without_the_keys_of_jobs,
);

#[domain_event(version = 1, name = "job.reminded", key = "{number}")]
struct Reminded {
    number: i64,
}

#[idempotent_handler(consumer = "job.reminder", key = "{message_id}")]
async fn remind<DB: Backend>(_: &Reminded, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

/// Enqueues jobs in one transaction. They take turns: due, scheduled, and both with a business key.
async fn enqueue_all<DB: Backend>(
    outbox: &Outbox<DB>,
    numbers: std::ops::Range<i64>,
) -> Vec<JobHandle> {
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    let mut jobs = Vec::new();
    for number in numbers {
        let wanted = Wanted {
            number,
            step: Step::Succeed,
        };
        let job = match number % 4 {
            0 => uow.raise(wanted).and_then(|()| uow.job_for("job.plain")),
            1 => uow
                .raise_after(wanted, HOUR)
                .and_then(|()| uow.job_for("job.plain")),
            2 => uow
                .raise(Reminded { number })
                .and_then(|()| uow.job_for("job.reminder")),
            _ => uow
                .raise_after(Reminded { number }, HOUR)
                .and_then(|()| uow.job_for("job.reminder")),
        };
        jobs.push(job.unwrap().to_string().parse().unwrap());
    }
    uow.commit().await.unwrap();
    jobs
}

/// The states of four jobs of [`enqueue_all`].
const ENQUEUED: [JobState; 4] = [
    JobState::Waiting,
    JobState::Scheduled,
    JobState::Waiting,
    JobState::Scheduled,
];

async fn states<DB: Backend>(outbox: &Outbox<DB>, jobs: &[JobHandle]) -> Vec<JobState> {
    let statuses = outbox.job_statuses(jobs).await.unwrap();
    Vec::from_iter(statuses.iter().map(|status| status.state))
}

/// Replaces a field in the text of a handle, or removes it.
fn edited(job: &JobHandle, field: &str, value: Option<&str>) -> JobHandle {
    let mut json = serde_json::to_value(job).unwrap();
    let fields = json.as_object_mut().unwrap();
    match value {
        Some(value) => fields.insert(field.to_owned(), value.into()),
        None => fields.remove(field),
    };
    json.to_string().parse().unwrap()
}

fn as_in_version_0_1_28(job: &JobHandle) -> JobHandle {
    edited(job, "event_key", None)
}

impl<DB: TestDatabase> Counted<DB> {
    /// The reads for the state and the cancellation of each job. The cancellations are rolled back.
    async fn reads_for(&self, jobs: &[JobHandle]) -> i64 {
        let before = self.reads().await;
        for (job, expected) in jobs.iter().zip(ENQUEUED) {
            assert_eq!(state(&self.outbox, job).await, expected);
            let mut uow = self.outbox.begin(MessageContext::new()).await.unwrap();
            assert_eq!(uow.cancel_job(job).await.unwrap(), CancelOutcome::Cancelled);
            uow.rollback().await.unwrap();
        }
        self.reads().await - before
    }
}

async fn assert_fixed_reads<DB: TestDatabase>(fixture: Fixture<DB>, total: i64) {
    let counted = Counted::new(&fixture, "^outbox_(message|scheduled)$").await;
    let small = enqueue_all(&counted.outbox, 0..12).await;
    // The statements are first used while the tables are almost empty, so a kept plan would scan them.
    for _ in 0..2 {
        counted.reads_for(&small[..4]).await;
    }
    let large = enqueue_all(&counted.outbox, 12..12 + total).await;
    let in_small = counted.reads_for(&small[4..8]).await;
    let in_large = counted.reads_for(&large[large.len() / 2..][..4]).await;
    println!("{in_small} reads among 12 jobs, {in_large} among {total}");
    match DB::NAME {
        // MySQL 8.4 reads a little less in the large transaction.
        "MySQL" => assert!(in_large <= in_small, "{in_large} > {in_small}"),
        _ => assert_eq!(in_large, in_small),
    }
    // A scan of a whole table, or of all events of a type, would be equal too.
    let limit = if DB::NAME == "SQLite" { 10_000 } else { 500 };
    assert!(in_large < limit, "{in_large} reads");
}

async fn a_job_reads_as_many_rows_in_a_large_transaction_as_in_a_small_one<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    assert_fixed_reads(fixture, 2_000).await;
}

async fn a_job_reads_as_many_rows_among_100_000_jobs<DB: TestDatabase>(fixture: Fixture<DB>) {
    assert_fixed_reads(fixture, 100_000).await;
}

/// MySQL allows 65,535 placeholders in a statement.
async fn one_call_returns_the_states_of_40_000_jobs<DB: TestDatabase>(fixture: Fixture<DB>) {
    let jobs = enqueue_all(&fixture.outbox, 0..40_000).await;
    let old = Vec::from_iter(jobs.iter().map(as_in_version_0_1_28));
    for jobs in [jobs, old] {
        assert!(states(&fixture.outbox, &jobs).await == ENQUEUED.repeat(10_000));
    }
}

/// An event that is rescheduled after it was published gets another key, and loses it when it becomes due.
async fn a_job_is_found_after_its_event_has_become_due<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    let mut jobs = enqueue_all(outbox, 0..4).await;
    // The event 2 is in the outbox, and the event 3 is scheduled.
    for number in [2, 3] {
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        uow.reschedule_after(Reminded { number }, HOUR)
            .await
            .unwrap();
        jobs.push(uow.job_for("job.reminder").unwrap());
        uow.commit().await.unwrap();
    }
    use JobState::{Scheduled, Unknown, Waiting};
    assert_eq!(
        states(outbox, &jobs).await,
        [Waiting, Scheduled, Waiting, Unknown, Scheduled, Scheduled]
    );

    fixture.expire("outbox_scheduled", "due_at").await;
    let relay = RunningRelay::start(outbox, &RecordingPublisher::new());
    fixture
        .wait_for("SELECT count(*) FROM outbox_message", 5)
        .await;
    relay.stop().await;
    assert_eq!(
        states(outbox, &jobs).await,
        [Waiting, Waiting, Waiting, Unknown, Waiting, Waiting]
    );
}

async fn a_handle_without_the_key_of_its_event_finds_it<DB: TestDatabase>(fixture: Fixture<DB>) {
    let jobs = enqueue_all(&fixture.outbox, 0..4).await;
    let jobs = Vec::from_iter(jobs.iter().map(as_in_version_0_1_28));
    assert_eq!(states(&fixture.outbox, &jobs).await, ENQUEUED);
    for job in &jobs {
        assert_eq!(cancel(&fixture.outbox, job).await, CancelOutcome::Cancelled);
    }
}

async fn a_nul_in_one_handle_does_not_fail_the_others<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut jobs = enqueue_all(&fixture.outbox, 0..4).await;
    for job in [jobs[0].clone(), as_in_version_0_1_28(&jobs[0])] {
        for field in ["consumer", "event", "key", "process", "event_key"] {
            jobs.push(edited(&job, field, Some("a\0b")));
        }
    }
    assert_eq!(states(&fixture.outbox, &jobs).await[..4], ENQUEUED);
}

async fn a_duplicate_event_is_reported_without_the_keys_of_jobs<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    enqueue_all(&fixture.outbox, 2..3).await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise(Wanted {
        number: 1,
        step: Step::Succeed,
    })
    .unwrap();
    uow.job_for("job.plain").unwrap();
    uow.raise(Reminded { number: 2 }).unwrap();
    let Err(Error::DuplicateEvent { keys, .. }) = uow.commit().await else {
        panic!("the commit must refuse the duplicate");
    };
    assert_eq!(keys, [("job.reminded".to_owned(), "2".to_owned())]);
}
