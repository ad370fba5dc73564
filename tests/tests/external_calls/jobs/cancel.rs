//! The three answers of a cancellation, its refusals, and the discard of a running job.

use CancelOutcome::{Cancelled, Stopping, TooLate};
use outbox_runtime::dead_letters::{Note, ParkedFilter, ParkedId, ParkedState};
use outbox_runtime::retention::{Cleaner, Keep, Retention};

use super::*;

on_each_database!(
    #[ci(all)]
    a_failing_job_ends_at_once_and_frees_its_aggregate,
    #[ci(all)]
    a_running_job_stops_and_a_payment_does_not,
    #[ci(all)]
    a_cancellation_outlasts_the_retention_of_keys,
    #[ci(all)]
    it_is_refused_beside_an_instance_that_might_run_the_job,
    #[ci(all)]
    a_discard_stops_a_job_but_no_payment,
    a_rollback_cancels_nothing,
    an_interrupted_cancellation_commits_all_or_nothing,
    a_payment_can_be_cancelled_until_it_may_have_happened,
    the_next_job_does_not_wait_for_the_claim_of_a_stopped_one,
    it_is_refused_if_it_could_stop_another_job,
    a_cancelled_job_leaves_the_queue_of_its_rate_limit,
);
outbox_tests::behind_pooler!(a_running_job_stops_and_a_payment_does_not);

async fn a_failing_job_ends_at_once_and_frees_its_aggregate<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let consumers = &["job.plain", "job.export"];
    let _worker = worker(&fixture, consumers, &jobs);
    for (of, step) in [("a", Step::Fail), ("b", Step::Lose), ("c", Step::Reject)] {
        jobs.starts.lock().unwrap().clear();
        let job = enqueue(outbox, "job.plain", (of, 1), step).await;
        let call = job.to_string().replace("job.plain", "job.export");
        let call: JobHandle = call.parse().unwrap();
        let next = enqueue(outbox, "job.plain", (of, 2), Step::Succeed).await;
        fixture.wait_for(PARKED, 4).await;
        let statuses = async || outbox.job_statuses([&job, &call]).await.unwrap();
        eventually!(statuses().await.iter().all(|one| one.attempts == 1));
        assert_eq!(cancel(outbox, &job).await, Cancelled);
        for _click in 0..2 {
            assert_eq!(cancel(outbox, &call).await, Stopping);
        }
        fixture.wait_for(PARKED, 0).await;
        assert_eq!(state(outbox, &next).await, JobState::Done);
        assert_eq!(jobs.started(), [1, 1, 2, 2]);
    }
    let unsettled = outbox.external_calls().list(None, 10).await.unwrap();
    assert_eq!(unsettled.len(), 0);
}

async fn a_running_job_stops_and_a_payment_does_not<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let gate = jobs.gate.write().await;
    let job = enqueue(outbox, "job.export", ("a", 1), Step::Hang).await;
    let payment = job.to_string().replace("job.export", "job.payment");
    let payment: JobHandle = payment.parse().unwrap();
    let next = enqueue(outbox, "job.export", ("a", 2), Step::Succeed).await;
    let worker = worker(&fixture, &["job.export", "job.payment"], &jobs);
    eventually!(jobs.running() == 2);
    assert_eq!(cancel(outbox, &payment).await, TooLate);
    assert_eq!(cancel(outbox, &job).await, Stopping);
    eventually!(state(outbox, &next).await == JobState::Done);
    assert_eq!((jobs.running(), jobs.started()), (1, vec![1, 1, 2]));
    drop(gate);
    fixture.wait_for(PARKED, 0).await;
    assert_eq!(state(outbox, &payment).await, JobState::Done);
    assert_eq!(state(outbox, &job).await, JobState::Cancelled);
    assert_eq!(jobs.started(), [1, 1, 2, 2]);
    assert_eq!(worker.consumer.health().get().to_string(), "healthy");
}

async fn a_cancellation_outlasts_the_retention_of_keys<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let step = Step::Succeed;
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    (uow.raise_after(Wanted { number: 1, step }, 2 * 366 * 24 * HOUR)).unwrap();
    let scheduled = uow.job_for("job.export").unwrap();
    uow.commit().await.unwrap();
    let waiting = enqueue(outbox, "job.export", ("a", 2), step).await;
    for job in [&scheduled, &waiting] {
        assert_eq!(cancel(outbox, job).await, Cancelled);
    }
    let after_due =
        "SELECT count(*) FROM inbox_cancellation, outbox_scheduled WHERE keep_until > due_at";
    assert_eq!(fixture.number(after_due).await, 1);

    let retention = Retention::new().inbox(Keep::for_age(Duration::from_secs(50)));
    let cleaner = Cleaner::new(outbox.clone(), retention).unwrap();
    fixture.expire("inbox_message", "processed_at").await;
    assert_eq!(cleaner.clean_once().await.unwrap().inbox, 0);
    let last = enqueue(outbox, "job.export", ("a", 3), step).await;
    let _worker = worker(&fixture, &["job.export"], &jobs);
    eventually!(state(outbox, &last).await == JobState::Done);
    assert_eq!(jobs.started(), [3]);

    fixture.expire("inbox_cancellation", "keep_until").await;
    assert_eq!(cleaner.clean_once().await.unwrap().inbox, 2);
    let left = "SELECT count(*) FROM inbox_cancellation";
    assert_eq!(fixture.number(left).await, 0);
}

async fn it_is_refused_beside_an_instance_that_might_run_the_job<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let job = enqueue(outbox, "job.export", ("a", 1), Step::Fail).await;
    let worker = worker(&fixture, &["job.export"], &jobs);
    eventually!(state(outbox, &job).await == JobState::Retrying);
    for other_release in [
        "UPDATE inbox_handler SET can_cancel = false",
        "UPDATE inbox_handler SET can_cancel = true, call_name = 'other'",
        "UPDATE inbox_handler SET call_name = 'job.export', consumer = 'other'",
        "DELETE FROM inbox_handler",
    ] {
        fixture.run_sql(other_release).await;
        let error = try_cancel(outbox, &job).await.unwrap_err();
        assert!(matches!(error, Error::CancelRefused(_)), "{error}");
        assert!(error.to_string().contains("try again after the deployment"));
    }
    // That instance does not have this consumer.
    let announced = outbox.announce_handlers(|name| name == "job.plain");
    announced.await.unwrap();
    let other = enqueue(outbox, "job.plain", ("a", 2), Step::Succeed).await;
    assert_eq!(cancel(outbox, &other).await, Cancelled);
    worker.crash().await;
    fixture.end_leases().await;
    assert_eq!(cancel(outbox, &job).await, Stopping);
}

async fn a_discard_stops_a_job_but_no_payment<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let gate = jobs.gate.write().await;
    let job = enqueue(outbox, "job.export", ("a", 1), Step::Hang).await;
    let next = enqueue(outbox, "job.export", ("a", 2), Step::Succeed).await;
    let _worker = worker(&fixture, &["job.export", "job.payment"], &jobs);
    let linked = "SELECT count(*) FROM outbox_parked_message WHERE call_id IS NOT NULL";
    fixture.wait_for(linked, 2).await;
    eventually!(jobs.running() == 2);
    let first = "SELECT CAST(id AS text) FROM outbox_parked_message WHERE sequence = 1";
    let ids = fixture.texts(first).await;
    let discard = async || {
        let ids = ids.iter().map(|id| id.parse::<ParkedId>().unwrap());
        let ids = outbox_runtime::dead_letters::Selection::from_iter(ids);
        let note = Note::new("test", "a mistake").unwrap();
        let run = outbox.dead_letters().discard(ids, note);
        run.finish().await.unwrap().done
    };
    fixture
        .run_sql("UPDATE inbox_handler SET instance = instance, may_repeat = false")
        .await;
    assert_eq!(discard().await, 0);
    (fixture.run_sql("UPDATE inbox_handler SET may_repeat = true WHERE consumer = 'job.export'"))
        .await;
    // A renewal locks the lane for a moment.
    eventually!(discard().await == 1);
    eventually!(state(outbox, &next).await == JobState::Done);
    assert_eq!((jobs.running(), jobs.started()), (1, vec![1, 1, 2]));
    assert_eq!(state(outbox, &job).await, JobState::Cancelled);
    assert_eq!(cancel(outbox, &job).await, TooLate);
    drop(gate);
    fixture.wait_for(PARKED, 0).await;
    let discarded = ParkedFilter::new().states([ParkedState::Discarded]);
    let discarded = outbox.dead_letters().list(&discarded, None, 10).await;
    assert_eq!(
        (discarded.unwrap().messages.len(), jobs.started().len()),
        (1, 4)
    );
}

async fn a_rollback_cancels_nothing<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let job = enqueue(outbox, "job.export", ("a", 1), Step::Succeed).await;
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    assert_eq!(uow.cancel_job(&job).await.unwrap(), Cancelled);
    uow.rollback().await.unwrap();
    let _worker = worker(&fixture, &["job.export"], &jobs);
    eventually!(state(outbox, &job).await == JobState::Done);
    assert_eq!(jobs.started(), [1]);
}

#[tokio::test]
async fn a_forgotten_commit_is_reported_on_sqlite() {
    let fixture = outbox_tests::sqlite().await;
    let job = enqueue(&fixture.outbox, "job.export", ("a", 1), Step::Succeed).await;
    let forget = async || {
        let mut uow = fixture.outbox.begin(MessageContext::new()).await?;
        uow.cancel_job(&job).await
    };
    let error = fixture.outbox.retry(forget).await.unwrap_err();
    assert!(
        error
            .to_string()
            .contains("(a cancelled job) are not stored")
    );
    assert_eq!(state(&fixture.outbox, &job).await, JobState::Waiting);
}

async fn an_interrupted_cancellation_commits_all_or_nothing<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let job = enqueue(&fixture.outbox, "job.export", ("a", 1), Step::Succeed).await;
    let rows = "SELECT (SELECT count(*) FROM inbox_cancellation) + (SELECT count(*) FROM inbox_call) + count(*) FROM inbox_message";
    for polls in 1.. {
        let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
        outbox_tests::cancel_after(polls, uow.cancel_job(&job)).await;
        drop(uow.commit().await);
        match fixture.number(rows).await {
            0 => {}
            rows => return assert_eq!(rows, 3, "after {polls} polls"),
        }
    }
}

async fn a_payment_can_be_cancelled_until_it_may_have_happened<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let _worker = worker(&fixture, &["job.payment"], &jobs);
    for (of, step, outcome) in [("a", Step::Fail, Cancelled), ("b", Step::Lose, TooLate)] {
        let job = enqueue(outbox, "job.payment", (of, 1), step).await;
        eventually!(outbox.job_statuses([&job]).await.unwrap()[0].attempts == 1);
        assert_eq!(cancel(outbox, &job).await, outcome);
    }
    fixture.wait_for(PARKED, 1).await;
}

async fn the_next_job_does_not_wait_for_the_claim_of_a_stopped_one<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let gate = jobs.gate.write().await;
    let job = enqueue(outbox, "job.export", ("a", 1), Step::Hang).await;
    let next = enqueue(outbox, "job.export", ("a", 2), Step::Succeed).await;
    let mut timers = Timers::STOPPED;
    timers.call_claim = HOUR;
    let _worker = worker_with(&fixture, &["job.export"], &jobs, options().timers(timers));
    fixture.wait_for(PARKED, 2).await;
    eventually!(jobs.running() == 1);
    assert_eq!(cancel(outbox, &job).await, Stopping);
    assert_eq!(state(outbox, &next).await, JobState::Waiting);
    drop(gate);
    eventually!(state(outbox, &next).await == JobState::Done);
    assert_eq!(state(outbox, &job).await, JobState::Cancelled);
}

async fn it_is_refused_if_it_could_stop_another_job<DB: TestDatabase>(fixture: Fixture<DB>) {
    for (number, (consumer, remedy)) in (1..).zip([
        ("job.keyed", "give its handler the key \"{message_id}\""),
        ("job.prefixed", "give its handler the key \"{message_id}\""),
        ("job.stream", "no `sequence`"),
        ("job.first", "give each consumer its own call"),
    ]) {
        let job = enqueue(&fixture.outbox, consumer, ("a", number), Step::Succeed).await;
        let error = try_cancel(&fixture.outbox, &job).await.unwrap_err();
        let is_refused = matches!(error, Error::CancelRefused(_));
        let text = error.to_string();
        assert!(is_refused && text.contains(remedy) && text.contains(consumer));
        assert_eq!(state(&fixture.outbox, &job).await, JobState::Waiting);
    }
}

async fn a_cancelled_job_leaves_the_queue_of_its_rate_limit<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let outbox = &fixture.outbox;
    let jobs = Jobs::new();
    let first = enqueue(outbox, "job.limited", ("a", 1), Step::Succeed).await;
    let _worker = worker(&fixture, &["job.limited"], &jobs);
    eventually!(state(outbox, &first).await == JobState::Done);
    let second = enqueue(outbox, "job.limited", ("b", 2), Step::Succeed).await;
    (fixture.wait_for("SELECT count(*) FROM inbox_rate_turn", 1)).await;
    assert_eq!(state(outbox, &second).await, JobState::Waiting);
    assert_eq!(cancel(outbox, &second).await, Cancelled);
    fixture.wait_for(PARKED, 0).await;
    assert_eq!(jobs.started(), [1]);
}

/// SQLite has one writer, so these races can't happen there.
mod in_own_transactions {
    use super::*;

    macro_rules! on_servers {
        ($($test:ident),* $(,)?) => {$(
            mod $test {
                #[tokio::test]
                #[ignore = "needs PostgreSQL"]
                async fn on_postgres() {
                    super::$test(outbox_tests::postgres().await).await;
                }

                #[cfg(feature = "mysql")]
                #[tokio::test]
                #[ignore = "needs MySQL"]
                async fn on_mysql() {
                    super::$test(outbox_tests::mysql().await).await;
                }
            }
        )*};
    }

    on_servers!(
        a_running_handler_is_too_late_and_the_transaction_continues,
        a_worker_waits_for_an_open_cancellation,
        an_open_cancellation_delays_no_other_claim,
        a_failure_beside_a_cancellation_blocks_no_aggregate,
    );

    /// The handler fails while the cancellation waits for its key: in its first attempt, and in a retry.
    async fn a_failure_beside_a_cancellation_blocks_no_aggregate<DB: TestDatabase>(
        fixture: Fixture<DB>,
    ) {
        let outbox = &fixture.outbox;
        let jobs = Jobs::new();
        let _worker = worker(&fixture, &["job.plain"], &jobs);
        let waiting = match DB::NAME {
            "MySQL" => {
                "SELECT count(*) FROM information_schema.processlist WHERE db = database() AND id <> connection_id() AND info LIKE '%INSERT INTO %inbox_cancellation%'"
            }
            _ => {
                "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'transactionid'"
            }
        };
        for (number, is_retry) in [(1, false), (3, true)] {
            let mut gate = jobs.gate.write().await;
            let job = enqueue(outbox, "job.plain", ("a", number), Step::FailLater).await;
            let next = enqueue(outbox, "job.plain", ("a", number + 1), Step::Succeed).await;
            if is_retry {
                drop(gate);
                fixture.wait_for(PARKED, 2).await;
                gate = jobs.gate.write().await;
                fixture.make_due().await;
            }
            eventually!(jobs.running() == 1);
            // The first write of `cancel_job` comes ahead of the call, whose wait for the handler has a time limit.
            let begin = format!(
                "INSERT INTO inbox_cancellation (consumer, message_id, keep_until) \
                 SELECT 'job.plain', message_id, occurred_at FROM outbox_message WHERE id = {number}"
            );
            let mut transaction = fixture.pool.begin().await.unwrap();
            DB::run(&mut transaction, begin).await.unwrap();
            drop(gate);
            fixture.wait_for(waiting, 1).await;
            let joined = outbox.join(&mut transaction, MessageContext::new()).await;
            let mut uow = joined.unwrap();
            assert_eq!(uow.cancel_job(&job).await.unwrap(), Cancelled);
            uow.commit().await.unwrap();
            outbox.commit(transaction).await.unwrap();
            eventually!(state(outbox, &next).await == JobState::Done);
            fixture.wait_for(PARKED, 0).await;
        }
        assert_eq!(jobs.started(), [1, 2, 3, 3, 4]);
    }

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn a_locked_table_is_a_transient_error_on_postgres() {
        let fixture = outbox_tests::postgres().await;
        let job = enqueue(&fixture.outbox, "job.plain", ("a", 1), Step::Succeed).await;
        for build in [
            "CREATE INDEX ON inbox_message (event_type)",
            "CREATE INDEX ON outbox_parked_lane (attempts)",
        ] {
            let mut transaction = fixture.pool.begin().await.unwrap();
            sqlx::raw_sql(build)
                .execute(&mut *transaction)
                .await
                .unwrap();
            let error = try_cancel(&fixture.outbox, &job).await.unwrap_err();
            assert!(error.is_transient(), "{error}");
            transaction.rollback().await.unwrap();
        }
        assert_eq!(cancel(&fixture.outbox, &job).await, Cancelled);
    }

    async fn a_running_handler_is_too_late_and_the_transaction_continues<DB: TestDatabase>(
        fixture: Fixture<DB>,
    ) {
        let outbox = &fixture.outbox;
        let jobs = Jobs::new();
        let gate = jobs.gate.write().await;
        let job = enqueue(outbox, "job.plain", ("a", 1), Step::Hang).await;
        let next = enqueue(outbox, "job.plain", ("a", 2), Step::Succeed).await;
        let _worker = worker(&fixture, &["job.plain"], &jobs);
        eventually!(jobs.running() == 1);
        let limit = match DB::NAME {
            "MySQL" => "SELECT @@innodb_lock_wait_timeout DIV 1",
            _ => "SELECT CAST(setting AS bigint) FROM pg_settings WHERE name = 'lock_timeout'",
        };
        let mut transaction = fixture.pool.begin().await.unwrap();
        let before = DB::number_in(&mut transaction, limit).await;
        let joined = outbox.join(&mut transaction, MessageContext::new()).await;
        let mut uow = joined.unwrap();
        assert_eq!(uow.cancel_job(&job).await.unwrap(), TooLate);
        assert_eq!(uow.cancel_job(&next).await.unwrap(), Cancelled);
        uow.commit().await.unwrap();
        assert_eq!(DB::number_in(&mut transaction, limit).await, before);
        outbox.commit(transaction).await.unwrap();
        drop(gate);
        let last = enqueue(outbox, "job.plain", ("a", 3), Step::Succeed).await;
        eventually!(state(outbox, &last).await == JobState::Done);
        assert_eq!(state(outbox, &job).await, JobState::Done);
        assert_eq!(jobs.started(), [1, 3]);
    }

    /// MySQL rolls back one transaction, with its savepoint. The limit belongs to the connection.
    #[cfg(feature = "mysql")]
    #[tokio::test]
    #[ignore = "needs MySQL"]
    async fn a_deadlock_leaves_the_lock_timeout_on_mysql() {
        let fixture = outbox_tests::mysql().await;
        let outbox = &fixture.outbox;
        let first = enqueue(outbox, "job.plain", ("a", 1), Step::Succeed).await;
        let second = enqueue(outbox, "job.plain", ("b", 1), Step::Succeed).await;
        let both = tokio::sync::Barrier::new(2);
        let cancel_both = async |[own, other]: [&JobHandle; 2]| {
            let limit = "SELECT @@innodb_lock_wait_timeout DIV 1";
            let mut transaction = fixture.pool.begin().await.unwrap();
            let before = sqlx::MySql::number_in(&mut transaction, limit).await;
            let joined = outbox.join(&mut transaction, MessageContext::new()).await;
            let mut uow = joined.unwrap();
            assert_eq!(uow.cancel_job(own).await.unwrap(), Cancelled);
            both.wait().await;
            let has_failed = uow.cancel_job(other).await.is_err();
            uow.rollback().await.unwrap();
            assert_eq!(
                sqlx::MySql::number_in(&mut transaction, limit).await,
                before
            );
            transaction.rollback().await.unwrap();
            has_failed
        };
        let failed = tokio::join!(
            cancel_both([&first, &second]),
            cancel_both([&second, &first])
        );
        assert!(failed.0 || failed.1);
    }

    /// The worker does not see the key, and must not send the request.
    async fn a_worker_waits_for_an_open_cancellation<DB: TestDatabase>(fixture: Fixture<DB>) {
        let outbox = &fixture.outbox;
        let jobs = Jobs::new();
        let job = enqueue(outbox, "job.payment", ("a", 1), Step::Succeed).await;
        let next = enqueue(outbox, "job.payment", ("a", 2), Step::Succeed).await;
        let mut transaction = fixture.pool.begin().await.unwrap();
        let joined = outbox.join(&mut transaction, MessageContext::new()).await;
        let mut uow = joined.unwrap();
        assert_eq!(uow.cancel_job(&job).await.unwrap(), Cancelled);
        uow.commit().await.unwrap();
        let _worker = worker(&fixture, &["job.payment"], &jobs);
        let claims = match DB::NAME {
            "MySQL" => {
                "SELECT count(*) FROM information_schema.processlist WHERE db = database() AND id <> connection_id() AND info LIKE '%INSERT INTO %inbox_call%'"
            }
            _ => {
                "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'transactionid' AND query NOT LIKE '%lock_timeout%'"
            }
        };
        fixture.wait_for(claims, 1).await;
        outbox.commit(transaction).await.unwrap();
        eventually!(state(outbox, &next).await == JobState::Done);
        assert_eq!(jobs.started(), [2]);
    }

    async fn an_open_cancellation_delays_no_other_claim<DB: TestDatabase>(fixture: Fixture<DB>) {
        let outbox = &fixture.outbox;
        let jobs = Jobs::new();
        let _gate = jobs.gate.write().await;
        let job = enqueue(outbox, "job.export", ("a", 1), Step::Hang).await;
        enqueue(outbox, "job.export", ("b", 2), Step::Hang).await;
        let mut timers = Timers::STOPPED;
        timers.call_claim = Duration::from_secs(5);
        let _worker = worker_with(&fixture, &["job.export"], &jobs, options().timers(timers));
        eventually!(jobs.running() == 2);
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        assert_eq!(uow.cancel_job(&job).await.unwrap(), Stopping);
        // The locked claim runs out, and the other one is renewed beyond it.
        eventually!(jobs.running() == 1);
        let valid = "SELECT count(*) FROM inbox_call WHERE lease_until > now()";
        fixture.wait_for(valid, 1).await;
        assert_eq!((jobs.running(), jobs.started().len()), (1, 2));
        uow.commit().await.unwrap();
    }
}
