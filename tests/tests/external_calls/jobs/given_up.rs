//! What was discarded or cancelled stays so, and affects nothing else.

use outbox_runtime::dead_letters::{Note, ParkedFilter};
use outbox_runtime::operations::Mode;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_tests::always_sharing;

use super::*;

on_each_database!(
    #[mysql]
    a_discarded_message_is_skipped_in_each_way,
    #[ci(all)]
    a_discard_concerns_only_its_message_and_its_consumer,
    #[ci(all)]
    a_discarded_copy_is_skipped_and_another_copy_runs,
    a_discard_lasts_as_long_as_a_key,
    #[ci(all)]
    a_discard_outlasts_its_payload_and_its_errors,
    #[ci(all)]
    a_cancellation_outlasts_a_change_of_the_key,
    #[ci(all)]
    a_cancellation_overtakes_no_job_of_a_new_handler,
    #[ci(all)]
    the_job_of_an_absent_consumer_is_unknown_and_not_cancelled,
);

/// The number of the jobs that are discarded.
const REJECTED: i64 = 1;
const DEAD: &str = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";
const KEYS: &str = "SELECT count(*) FROM inbox_message";

fn note() -> Note {
    Note::new("ada", "done by hand").unwrap()
}

async fn discard<DB: Backend>(outbox: &Outbox<DB>, filter: ParkedFilter) -> u64 {
    let run = outbox.dead_letters().discard(filter, note());
    run.finish().await.unwrap().done
}

/// Runs a worker until it has registered its consumer.
async fn register<DB: TestDatabase>(fixture: &Fixture<DB>, consumer: &'static [&str; 1]) {
    let worker = worker(fixture, consumer, &Jobs::new());
    (fixture.wait_for(
        "SELECT count(*) FROM inbox_consumer WHERE oldest_version > 0",
        1,
    ))
    .await;
    stop(fixture, worker).await;
}

async fn stop<DB: TestDatabase>(fixture: &Fixture<DB>, worker: RunningConsumer<DB>) {
    worker.crash().await;
    fixture.end_leases().await;
}

/// Delivers the first events again, with these headers.
async fn redeliver<DB: TestDatabase>(fixture: &Fixture<DB>, events: i64, headers: &str) {
    let columns = "shard, message_id, event_type, schema_version, aggregate_type, aggregate_id, sequence, payload";
    let copy = format!(
        "INSERT INTO outbox_message ({columns}, headers) \
         SELECT {columns}, '{headers}' FROM outbox_message WHERE id <= {events} ORDER BY id"
    );
    fixture.run_sql(&copy).await;
}

async fn a_discarded_message_is_skipped_in_each_way<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let consumers = &["job.light", "job.payment"];
    let first = worker(&fixture, consumers, &jobs);
    for of in ["0", "1", "2"] {
        enqueue(outbox, "job.light", (of, REJECTED), Step::Reject).await;
    }
    fixture.wait_for(DEAD, 6).await;
    assert_eq!(discard(outbox, ParkedFilter::new()).await, 6);
    stop(&fixture, first).await;

    let shared = options().timers(always_sharing(Timers::STOPPED));
    let mut handled = 0;
    for (options, is_paused) in [
        (options(), false),
        (shared, false),
        (options().batch_all(8), false),
        (options(), true),
    ] {
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        for of in 3..24 {
            handled += 1;
            let number = REJECTED + handled;
            let step = Step::Succeed;
            (uow.raise_for("Row", of, number, Wanted { number, step })).unwrap();
        }
        uow.commit().await.unwrap();
        redeliver(&fixture, 3, "{}").await;
        for of in ["0", "1", "2"] {
            handled += 1;
            enqueue(outbox, "job.light", (of, REJECTED + handled), Step::Succeed).await;
        }
        if is_paused {
            (outbox
                .pause_consumer("job.light", Mode::Apply(note()))
                .await)
                .unwrap();
        }
        let worker = worker_with(&fixture, consumers, &jobs, options);
        if is_paused {
            fixture.wait_for(KEYS, 2 * handled - 24).await;
            fixture.wait_for(PARKED, 24).await;
            (outbox
                .resume_consumer("job.light", Mode::Apply(note()))
                .await)
                .unwrap();
        }
        fixture.wait_for(KEYS, 2 * handled).await;
        fixture.wait_for(PARKED, 0).await;
        stop(&fixture, worker).await;
        let rejected = jobs
            .started()
            .into_iter()
            .filter(|&number| number == REJECTED);
        assert_eq!(rejected.count(), 6);
    }
}

async fn a_discard_concerns_only_its_message_and_its_consumer<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let first = worker(&fixture, &["job.keyed"], &jobs);
    enqueue(outbox, "job.keyed", ("a", 1), Step::Reject).await;
    fixture.wait_for(DEAD, 1).await;
    assert_eq!(discard(outbox, ParkedFilter::new()).await, 1);
    let corrected = enqueue(outbox, "job.keyed", ("b", 1), Step::Succeed).await;
    eventually!(state(outbox, &corrected).await == JobState::Done);
    assert_eq!(jobs.started(), [1, 1]);
    stop(&fixture, first).await;

    let _worker = worker(&fixture, &["job.keyed", "job.plain"], &jobs);
    redeliver(&fixture, 1, "{}").await;
    let last = enqueue(outbox, "job.keyed", ("a", 2), Step::Succeed).await;
    eventually!(state(outbox, &last).await == JobState::Done);
    fixture.wait_for(DEAD, 1).await;
    let dead = "SELECT consumer FROM outbox_parked WHERE state = 'dead'";
    assert_eq!(fixture.texts(dead).await, ["job.plain"]);
}

async fn a_discarded_copy_is_skipped_and_another_copy_runs<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let copy = |run| {
        format!(
            r#"{{"republishedfor":"job.plain","republishedgroup":"test","republishrun":"{run}","repeatedeffects":"allowed"}}"#
        )
    };
    let _worker = worker(&fixture, &["job.plain"], &jobs);
    enqueue(outbox, "job.plain", ("a", 1), Step::Reject).await;
    for run in ["first", "second"] {
        fixture.wait_for(DEAD, 1).await;
        assert_eq!(discard(outbox, ParkedFilter::new()).await, 1);
        redeliver(&fixture, 1, &copy(run)).await;
    }
    fixture.wait_for(DEAD, 1).await;
    assert_eq!(discard(outbox, ParkedFilter::new()).await, 1);
    redeliver(&fixture, 1, &copy("second")).await;
    let last = enqueue(outbox, "job.plain", ("a", 2), Step::Succeed).await;
    eventually!(state(outbox, &last).await == JobState::Done);
    assert_eq!(
        (jobs.started(), fixture.number(PARKED).await),
        (vec![1, 1, 1, 2], 0)
    );
}

async fn a_discard_lasts_as_long_as_a_key<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let _worker = worker(&fixture, &["job.finishing"], &jobs);
    let job = enqueue(outbox, "job.finishing", ("a", 1), Step::Reject).await;
    eventually!(state(outbox, &job).await == JobState::Failed);
    fixture
        .expire("outbox_parked_message", "discarded_at")
        .await;
    let clean = async |keys| {
        let retention = Retention::new().inbox(Keep::for_age(keys));
        let cleaner = Cleaner::new(
            outbox.clone(),
            retention.dead_letters(Keep::for_age(Duration::ZERO)),
        );
        cleaner.unwrap().clean_once().await.unwrap().discarded
    };
    assert_eq!(clean(1_000_000 * HOUR).await, 0);
    assert_eq!(state(outbox, &job).await, JobState::Failed);
    assert_eq!(clean(Duration::ZERO).await, 1);
}

async fn a_discard_outlasts_its_payload_and_its_errors<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let _worker = worker(&fixture, &["job.export"], &jobs);
    let job = enqueue(outbox, "job.export", ("a", 1), Step::Reject).await;
    fixture.wait_for(DEAD, 1).await;
    assert_eq!(discard(outbox, ParkedFilter::new()).await, 1);
    fixture.expire("outbox_parked_message", "occurred_at").await;
    // The event stays for its redelivery.
    let events = Keep::for_age(Duration::from_secs(30)).at_least(1);
    let cleaner = Cleaner::new(outbox.clone(), Retention::new().outbox(events));
    cleaner.unwrap().clean_once().await.unwrap();
    let stored =
        "SELECT payload FROM outbox_parked_message UNION ALL SELECT last_cause FROM inbox_call";
    assert_eq!(fixture.texts(stored).await, ["", "(removed by retention)"]);

    redeliver(&fixture, 1, "{}").await;
    let last = enqueue(outbox, "job.export", ("a", 2), Step::Succeed).await;
    eventually!(state(outbox, &last).await == JobState::Done);
    assert_eq!(jobs.started(), [1, 2]);
    let status = outbox.job_statuses([&job]).await.unwrap().remove(0);
    assert_eq!((status.state, status.attempts), (JobState::Failed, 1));
    assert_eq!(status.last_error.unwrap(), "(removed by retention)");
}

async fn a_cancellation_outlasts_a_change_of_the_key<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let job = enqueue(outbox, "job.plain", ("a", 1), Step::Succeed).await;
    assert_eq!(cancel(outbox, &job).await, CancelOutcome::Cancelled);
    // `job.keyed` stands for the next release of that consumer.
    let renames = "UPDATE inbox_cancellation SET consumer = 'job.keyed'; UPDATE inbox_message SET consumer = 'job.keyed'";
    fixture.run_sql(renames).await;
    let last = enqueue(outbox, "job.keyed", ("a", 2), Step::Succeed).await;
    let _worker = worker(&fixture, &["job.keyed"], &jobs);
    eventually!(state(outbox, &last).await == JobState::Done);
    assert_eq!(jobs.started(), [2]);
}

async fn a_cancellation_overtakes_no_job_of_a_new_handler<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let mut all = Vec::new();
    register(&fixture, &["job.keyed"]).await;
    fixture.expire("inbox_consumer", "registered_at").await;
    (outbox.announce_handlers(|name| name == "job.plain").await).unwrap();
    for number in 1..=3 {
        all.push(enqueue(outbox, "job.plain", ("a", number), Step::Succeed).await);
    }
    assert_eq!(cancel(outbox, &all[2]).await, CancelOutcome::Cancelled);
    let _worker = worker(&fixture, &["job.plain"], &jobs);
    eventually!(state(outbox, &all[1]).await == JobState::Done);
    assert_eq!(jobs.started(), [1, 2]);
}

async fn the_job_of_an_absent_consumer_is_unknown_and_not_cancelled<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let is_refused = async |job| {
        let error = try_cancel(outbox, job).await.unwrap_err();
        assert!(matches!(error, Error::CancelRefused(_)), "{error}");
        assert!(error.to_string().contains("does not have that consumer"));
        assert_eq!(state(outbox, job).await, JobState::Unknown);
    };
    register(&fixture, &["job.plain"]).await;
    let foreign = enqueue(outbox, "job.plain", ("a", 1), Step::Succeed).await;
    let cancelled = enqueue(outbox, "job.plain", ("b", 2), Step::Succeed).await;
    let other = foreign
        .to_string()
        .replace("job.plain", "job.export")
        .parse()
        .unwrap();
    is_refused(&other).await;

    // Both wait for a program with their consumer, which then ends.
    let _worker = worker(&fixture, &["job.light"], &jobs);
    fixture.wait_for(KEYS, 2).await;
    fixture.wait_for(PARKED, 2).await;
    assert_eq!(cancel(outbox, &cancelled).await, CancelOutcome::Cancelled);
    assert!(outbox.forget_consumer("job.plain", note()).await.unwrap());
    fixture.wait_for(PARKED, 1).await;
    fixture.wait_for(DEAD, 1).await;
    assert_eq!(discard(outbox, ParkedFilter::new()).await, 1);
    is_refused(&foreign).await;
    assert_eq!(cancel(outbox, &cancelled).await, CancelOutcome::Cancelled);
}
