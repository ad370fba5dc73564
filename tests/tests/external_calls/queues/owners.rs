//! A service reads and changes the jobs of an owner, without a table of its own.

use outbox_runtime::jobs::{JobId, Jobs};
use outbox_runtime::retention::{Cleaner, Keep, Retention};

use super::*;

on_each_database!(
    #[ci(all)]
    an_owner_sees_the_progress_and_the_result,
    #[ci(all)]
    a_job_commits_with_the_transaction_of_the_user,
    no_job_of_another_owner_or_tenant_is_shown_or_changed,
    #[slow(mysql)]
    jobs_are_listed_and_counted_by_state_also_after_retention,
    #[slow(mysql)]
    cancel_all_stops_waiting_and_running_jobs,
    #[mysql]
    run_now_ends_a_delay_a_backoff_and_a_wait,
    a_requeued_job_continues_from_its_progress,
    bad_input_is_refused_with_its_limit,
);

fn of<DB: TestDatabase>(fixture: &Fixture<DB>, owner: i64) -> Jobs<'_, ranked, DB> {
    fixture.outbox.jobs(MessageContext::new(), owner).unwrap()
}

async fn state<DB: TestDatabase>(jobs: &Jobs<'_, ranked, DB>, id: JobId<ranked>) -> JobState {
    jobs.get(id).await.unwrap().unwrap().state
}

async fn later<DB: TestDatabase>(fixture: &Fixture<DB>, owner: i64, number: i64) -> JobId<ranked> {
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let id = uow
        .enqueue_after::<ranked>(owner, asked("a", number), HOUR)
        .await;
    uow.commit().await.unwrap();
    id.unwrap()
}

async fn an_owner_sees_the_progress_and_the_result<DB: TestDatabase>(fixture: Fixture<DB>) {
    let jobs = of(&fixture, 7);
    // More than a column of the type `TEXT` has on MySQL.
    let customer = "ü'".repeat(30_000);
    let id = jobs.enqueue(asked(&customer, 4)).await.unwrap();
    let waiting = jobs.get(id).await.unwrap().unwrap();
    assert_eq!((waiting.state, waiting.result), (JobState::Waiting, None));
    assert!(waiting.event.unwrap().customer == customer);

    let runs = Runs::new();
    let _worker = renewing_worker(&fixture.outbox, "queue.ranked", &runs);
    fixture
        .wait_for("SELECT count(progress) FROM inbox_call", 1)
        .await;
    let running = jobs.get(id).await.unwrap().unwrap();
    assert_eq!(
        (running.state, running.progress()),
        (JobState::Running, Some(1))
    );
    assert_eq!(running.progress::<String>(), None);

    runs.finish_all();
    fixture.wait_for(HANDLED, 1).await;
    let done = jobs
        .get(id.to_string().parse().unwrap())
        .await
        .unwrap()
        .unwrap();
    let mut json = serde_json::to_value(&done).unwrap();
    assert!(json["enqueued_at"].take().is_string());
    let expected = serde_json::json!({
        "id": id, "state": "done", "attempts": 0, "enqueued_at": null, "progress": null, "result": 40,
    });
    assert_eq!(json, expected);
}

async fn a_job_commits_with_the_transaction_of_the_user<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    for commits in [false, true] {
        let mut tx = fixture.pool.begin().await.unwrap();
        let id = outbox.enqueue_in::<ranked>(&mut tx, MessageContext::new(), 7, asked("a", 1));
        let id = id.await.unwrap();
        match commits {
            true => outbox.commit(tx).await.unwrap(),
            false => tx.rollback().await.unwrap(),
        }
        assert_eq!(of(&fixture, 7).get(id).await.unwrap().is_some(), commits);
        assert_eq!(fixture.events().await, i64::from(commits));
    }
}

async fn no_job_of_another_owner_or_tenant_is_shown_or_changed<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let outbox = with_tenants(&fixture);
    let jobs = |tenant, owner| outbox.jobs::<ranked>(of_tenant(tenant), owner).unwrap();
    let others = [
        jobs("blue", "8"),
        jobs("green", "7"),
        jobs("blue/7", ""),
        jobs("blue", "7 "),
    ];
    let mut uow = outbox.begin(of_tenant("green")).await.unwrap();
    let older = uow.enqueue::<ranked>("7", asked("a", 0)).await.unwrap();
    uow.commit().await.unwrap();
    let id = jobs("blue", "7").enqueue(asked("a", 1)).await.unwrap();
    for other in others {
        assert!(other.get(id).await.unwrap().is_none());
        assert_eq!(other.cancel(id).await.unwrap(), None);
        assert!(!other.run_now(id).await.unwrap());
        assert!(
            other
                .list(&[], None, 50)
                .await
                .unwrap()
                .iter()
                .all(|job| job.id == older)
        );
        other.cancel_all().await.unwrap();
    }
    let other_function = outbox.jobs::<fair>(of_tenant("blue"), "7").unwrap();
    assert!(
        other_function
            .get(id.as_uuid().into())
            .await
            .unwrap()
            .is_none()
    );
    assert_eq!(state(&jobs("blue", "7"), id).await, JobState::Waiting);
    assert!(matches!(
        outbox.jobs::<ranked>(MessageContext::new(), "7"),
        Err(Error::Context(_))
    ));
}

async fn jobs_are_listed_and_counted_by_state_also_after_retention<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    use JobState::{Cancelled, Done, Retrying, Scheduled};
    let jobs = of(&fixture, 7);
    let runs = Runs::new();
    runs.finish_all();
    let _worker = worker(&fixture.outbox, "queue.ranked", &runs);
    jobs.enqueue(asked(BROKEN, 0)).await.unwrap();
    let cancelled = later(&fixture, 7, 1).await;
    later(&fixture, 7, 2).await;
    later(&fixture, 8, 0).await;
    for number in 3..15 {
        jobs.enqueue(asked("a", number)).await.unwrap();
    }
    fixture.wait_for(HANDLED, 12).await;
    fixture
        .wait_for(
            "SELECT count(*) FROM outbox_parked_lane WHERE attempts = 1",
            1,
        )
        .await;
    assert_eq!(
        jobs.cancel(cancelled).await.unwrap(),
        Some(CancelOutcome::Cancelled)
    );

    let numbers = async |states: &[JobState], before, limit| {
        let page = jobs.list(states, before, limit).await.unwrap();
        Vec::from_iter(page.into_iter().map(|job| job.event.unwrap().number))
    };
    let clean = async |age| {
        let retention = Retention::new().inbox(Keep::for_age(age));
        Cleaner::new(fixture.outbox.clone(), retention)
            .unwrap()
            .clean_once()
            .await
            .unwrap();
    };
    for closed in [0, 13] {
        assert_eq!(
            fixture
                .number("SELECT count(closed_at) FROM outbox_job")
                .await,
            closed
        );
        let counts = [(Scheduled, 1), (Retrying, 1), (Done, 12), (Cancelled, 1)];
        assert_eq!(jobs.count().await.unwrap(), BTreeMap::from(counts));
        assert_eq!(numbers(JobState::ACTIVE, None, 50).await, [2, 0]);
        assert_eq!(numbers(&[Retrying], None, 1).await, [0]);
        assert_eq!(numbers(&[Cancelled, Scheduled], None, 1).await, [2]);
        assert_eq!(numbers(&[Done], None, 3).await, [14, 13, 12]);
        assert_eq!(numbers(&[], Some(cancelled), 3).await, [0]);
        clean(24 * HOUR).await;
    }
    let long_ago = if DB::NAME == "SQLite" {
        "0"
    } else {
        "'2001-01-01'"
    };
    fixture
        .run_sql(&format!(
            "UPDATE outbox_job SET enqueued_at = {long_ago};
             UPDATE outbox_job SET closed_at = {long_ago} WHERE outcome <> 'open'"
        ))
        .await;
    clean(24 * HOUR).await;
    assert_eq!(numbers(&[], None, 50).await, [2, 0]);
}

async fn cancel_all_stops_waiting_and_running_jobs<DB: TestDatabase>(fixture: Fixture<DB>) {
    let jobs = of(&fixture, 7);
    let runs = Runs::new();
    let _worker = renewing_worker(&fixture.outbox, "queue.ranked", &runs);
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    for number in 0..110 {
        uow.enqueue::<ranked>(7, asked("a", number)).await.unwrap();
    }
    uow.commit().await.unwrap();
    later(&fixture, 7, 0).await;
    runs.wait_for_starts(1).await;
    let other = of(&fixture, 8).enqueue(asked("b", -1)).await.unwrap();
    fixture.wait_for(PARKED, 111).await;

    assert_eq!(jobs.cancel_all().await.unwrap(), 111);
    assert_eq!(jobs.cancel_all().await.unwrap(), 0);
    assert_eq!(
        jobs.count().await.unwrap(),
        BTreeMap::from([(JobState::Cancelled, 111)])
    );
    runs.wait_for_starts(2).await;
    runs.finish_all();
    fixture.wait_for(PARKED, 0).await;
    assert_eq!(runs.numbers()[1..], [-1]);
    assert_eq!(state(&of(&fixture, 8), other).await, JobState::Done);
}

async fn run_now_ends_a_delay_a_backoff_and_a_wait<DB: TestDatabase>(fixture: Fixture<DB>) {
    let jobs = of(&fixture, 7);
    let runs = Runs::new();
    let _worker = worker(&fixture.outbox, "queue.ranked", &runs);
    let broken = jobs.enqueue(asked(BROKEN, 0)).await.unwrap();
    let failures = "SELECT count(*) FROM outbox_parked_attempt";
    fixture.wait_for(failures, 1).await;
    assert!(jobs.run_now(broken).await.unwrap());
    fixture.wait_for(failures, 2).await;

    let first = jobs.enqueue(asked("a", 1)).await.unwrap();
    runs.wait_for_starts(3).await;
    assert!(!jobs.run_now(first).await.unwrap());
    jobs.enqueue(Asked {
        urgency: 255,
        ..asked("a", 2)
    })
    .await
    .unwrap();
    let last = jobs.enqueue(asked("a", 3)).await.unwrap();
    fixture.wait_for(PARKED, 4).await;
    assert!(jobs.run_now(last).await.unwrap());
    runs.finish_all();
    fixture.wait_for(HANDLED, 3).await;

    let _relay = outbox_tests::RunningRelay::start(
        &fixture.outbox,
        &outbox_tests::RecordingPublisher::default(),
    );
    assert!(jobs.run_now(later(&fixture, 7, 4).await).await.unwrap());
    fixture.wait_for(HANDLED, 4).await;
    assert_eq!(runs.numbers(), [0, 0, 1, 3, 2, 4]);
    // A failed attempt has stored its progress.
    assert_eq!(runs.seen.lock().unwrap().resumed[..2], [None, Some(1)]);
}

async fn bad_input_is_refused_with_its_limit<DB: TestDatabase>(fixture: Fixture<DB>) {
    for limit in [0, 1_001] {
        let error = of(&fixture, 7).list(&[], None, limit).await.unwrap_err();
        assert!(
            error
                .to_string()
                .ends_with(&format!("between 1 and 1,000, got {limit}")),
            "{error}"
        );
    }
    assert!("7".parse::<JobId<ranked>>().is_err());
    let owner = "\0'é".repeat(1_000);
    let jobs = fixture
        .outbox
        .jobs::<ranked>(MessageContext::new(), &owner)
        .unwrap();
    let id = jobs.enqueue(asked("a", 1)).await.unwrap();
    assert_eq!(state(&jobs, id).await, JobState::Waiting);
    let longer = fixture
        .outbox
        .jobs::<ranked>(MessageContext::new(), owner + "x")
        .unwrap();
    assert!(longer.get(id).await.unwrap().is_none());
}

async fn a_requeued_job_continues_from_its_progress<DB: TestDatabase>(fixture: Fixture<DB>) {
    let jobs = of(&fixture, 7);
    let runs = Runs::new();
    let once = options().retry(RetryPolicy::new().max_attempts(1));
    let _worker =
        RunningConsumer::start(consumer(&fixture.outbox, "queue.ranked", &runs).with_options(once));
    let id = jobs.enqueue(asked(BROKEN, 0)).await.unwrap();
    eventually!(state(&jobs, id).await == JobState::Failed);
    assert!(!jobs.run_now(id).await.unwrap());
    assert!(!of(&fixture, 8).requeue(id).await.unwrap());
    assert!(jobs.requeue(id).await.unwrap());
    runs.wait_for_starts(2).await;
    assert_eq!(runs.seen.lock().unwrap().resumed, [None, Some(1)]);
    assert!(!jobs.requeue(later(&fixture, 7, 1).await).await.unwrap());
}
