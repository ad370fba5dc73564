//! What a long job means for operators, and for the other messages.

use outbox_runtime::dead_letters::Note;
use outbox_runtime::inspect::Status;
use outbox_runtime::operations::Mode;
use outbox_test_support::eventually;
use outbox_tests::on_each_database;

use super::*;
use outbox_tests::raise;

on_each_database!(
    #[slow(mysql)]
    a_running_call_is_listed_and_not_late,
    a_mail_is_parked_before_a_slow_handler_of_its_event_runs,
    #[slow]
    calls_behind_a_long_one_name_its_concurrency,
);

/// On SQLite, a long handler holds the only write lock.
macro_rules! on_servers {
    ($($test:ident,)*) => {
        mod on_postgres {$(
            #[tokio::test]
            #[ignore = "needs PostgreSQL"]
            async fn $test() {
                super::$test(outbox_tests::postgres().await).await;
            }
        )*}

        #[cfg(feature = "mysql")]
        mod on_mysql {$(
            #[tokio::test]
            #[ignore = "needs MySQL"]
            async fn $test() {
                super::$test(outbox_tests::mysql().await).await;
            }
        )*}
    };
}

mod handlers {
    use super::*;

    on_servers!(
        a_handler_is_not_late_within_the_timeout_that_it_has_set,
        a_second_worker_takes_over_beside_long_handlers,
        only_other_consumers_are_late_behind_a_job,
        jobs_behind_long_handlers_wait_for_a_slot,
        the_next_worker_takes_over_while_a_shutdown_waits_for_a_job,
    );
}

const MAX_AGE: Duration = Duration::from_secs(1);

fn options() -> ConsumerOptions {
    with_claim(Duration::from_hours(1)).lease(Duration::from_secs(1))
}

async fn status<DB: TestDatabase>(fixture: &Fixture<DB>) -> (Status, Vec<String>) {
    let status = fixture.outbox.status().await.unwrap();
    let codes = status.findings(MAX_AGE).into_iter().map(|one| one.code);
    (status, codes.collect())
}

/// Waits until this number of jobs are listed, and the status has these findings.
async fn wait_for_status<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    running: usize,
    findings: &[&str],
) {
    eventually!(
        {
            let (status, codes) = status(fixture).await;
            status.running.len() == running && codes == findings
        },
        "{:#?}",
        status(fixture).await
    );
}

/// Makes the parked messages, and this column, 20 minutes older.
async fn age<DB: TestDatabase>(fixture: &Fixture<DB>, table: &str, column: &str) {
    fixture.age_parked(Duration::from_mins(20)).await;
    let age = match DB::NAME {
        "SQLite" => "1200000",
        _ => "1200000 * interval '1 millisecond'",
    };
    fixture
        .run_sql(&format!("UPDATE {table} SET {column} = {column} - {age}"))
        .await;
}

async fn start<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    consumers: &'static [&str],
    jobs: &Arc<Jobs>,
) -> outbox_runtime::app::RunningApp {
    let outbox = process(fixture, 12);
    let app = App::new(outbox.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(|name| consumers.contains(&name))
        .broker(DatabaseBroker::new(&outbox))
        .relay_options(outbox_tests::quick())
        .consumer_options(options())
        .state(Arc::clone(jobs));
    let running = app.start().await.unwrap();
    running.started().await;
    running
}

async fn a_running_call_is_listed_and_not_late<DB: TestDatabase>(fixture: Fixture<DB>) {
    let jobs = Jobs::new();
    let gate = jobs.gate.write().await;
    let app = start(&fixture, &["long.repeat"], &jobs).await;
    raise(&fixture.outbox, Wanted {}).await;
    eventually!(jobs.starts() == 1);
    age(&fixture, "inbox_call", "first_sent_at").await;
    wait_for_status(&fixture, 1, &[]).await;
    let job = status(&fixture).await.0.running.remove(0);
    assert_eq!(
        (&*job.consumer, &*job.event_type),
        ("long.repeat", "Wanted")
    );
    assert_eq!(
        (job.call.as_deref(), job.is_on_time),
        (Some("long.repeat"), true)
    );
    assert!(
        job.running_for >= Duration::from_secs(5) && !job.process.is_empty(),
        "{job:?}"
    );
    assert_eq!(app.health().get().to_string(), "healthy");
    drop(gate);
    fixture
        .wait_for("SELECT count(*) FROM inbox_running", 0)
        .await;
}

async fn a_handler_is_not_late_within_the_timeout_that_it_has_set<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let jobs = Jobs::new();
    let gate = jobs.gate.write().await;
    let app = start(&fixture, &["long.import"], &jobs).await;
    // One message runs from the broker, and the other one after it was parked.
    raise(&fixture.outbox, Wanted {}).await;
    eventually!(jobs.starts() == 1);
    let note = || Note::new("ada", "test").unwrap();
    let mode = || Mode::Apply(note());
    wait_for_status(&fixture, 1, &[]).await;
    drop(gate);
    fixture.wait_for(HANDLED, 1).await;
    let gate = jobs.gate.write().await;
    fixture
        .outbox
        .pause_consumer("long.import", mode())
        .await
        .unwrap();
    eventually!(
        status(&fixture).await.0.consumers[0]
            .paused
            .as_ref()
            .unwrap()
            .unconfirmed
            .is_empty()
    );
    raise(&fixture.outbox, Wanted {}).await;
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked_message", 1)
        .await;
    fixture
        .outbox
        .resume_consumer("long.import", mode())
        .await
        .unwrap();
    eventually!(jobs.starts() == 2);
    wait_for_status(&fixture, 1, &[]).await;
    drop(gate);
    fixture.wait_for(HANDLED, 2).await;
    app.shutdown().await.unwrap();

    fixture.forget_unannounced().await;

    // The default timeout says nothing about how long a handler should take.
    fixture
        .outbox
        .forget_consumer("long.import", note())
        .await
        .unwrap();
    let _gate = jobs.gate.write().await;
    let _app = start(&fixture, &["long.hanging"], &jobs).await;
    raise(&fixture.outbox, Wanted {}).await;
    wait_for_status(
        &fixture,
        1,
        &["old_backlog", "late_consumer", "late_reader"],
    )
    .await;
}

async fn a_second_worker_takes_over_beside_long_handlers<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (jobs, consumers) = (Jobs::new(), &["long.import", "long.quick"]);
    let gate = jobs.gate.write().await;
    let _first = start(&fixture, consumers, &jobs).await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    (0..4)
        .try_for_each(|id| uow.raise_for("Import", id, 1, Wanted {}))
        .unwrap();
    uow.commit().await.unwrap();
    eventually!(jobs.starts() == 4);

    // Its claims of these messages time out again and again.
    let limit = match DB::NAME {
        "MySQL" => "SET innodb_lock_wait_timeout = 1",
        _ => "SET lock_timeout = '1s'",
    };
    let pool = fixture.pool.options().clone().max_connections(12);
    let pool = pool.after_connect(move |connection, _| DB::run(connection, limit.to_owned()));
    let outbox = Outbox::new(
        "test",
        pool.connect_lazy_with((*fixture.pool.connect_options()).clone()),
    );
    let _second = worker(outbox, consumers, &jobs, options());
    eventually!({
        let instances = status(&fixture).await.0.instances;
        let shares = Vec::from_iter(
            instances
                .iter()
                .map(|one| one.partitions)
                .filter(|&share| share > 0),
        );
        matches!(*shares, [first, second] if first == second)
    });
    for _ in 0..60 {
        raise(&fixture.outbox, Quick {}).await;
    }
    fixture.wait_for(HANDLED, 60).await;
    // Until the jobs are listed, a cancelled claim is an ordinary failure.
    wait_for_status(&fixture, 4, &[]).await;
    if DB::NAME != "MySQL" {
        // A statement timeout has the same error.
        let cancel = "SELECT pg_cancel_backend(pid) FROM pg_stat_activity \
                      WHERE datname = current_database() AND wait_event = 'transactionid' AND query LIKE '%inbox_message%'";
        fixture.run_sql(cancel).await;
    }
    fixture.wait_for_renewals(9).await;
    wait_for_status(&fixture, 4, &[]).await;
    assert_eq!(fixture.number(FAILED_ATTEMPTS).await, 0);
    drop(gate);
    fixture.wait_for(HANDLED, 64).await;
    wait_for_status(&fixture, 0, &[]).await;
}

async fn the_next_worker_takes_over_while_a_shutdown_waits_for_a_job<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (hour, mut handled) = (Duration::from_hours(1), 0);
    for consumers in [
        &["long.repeat", "long.quick"],
        &["long.import", "long.quick"],
    ] {
        let jobs = Jobs::new();
        let gate = jobs.gate.write().await;
        // Neither the lease nor the shutdown ends in time.
        let options = || with_claim(hour).shutdown_deadline(hour);
        let old = worker(process(&fixture, 12), consumers, &jobs, options());
        raise(&fixture.outbox, Wanted {}).await;
        eventually!(jobs.starts() == 1);
        let take_over = async {
            let new = worker(process(&fixture, 12), consumers, &jobs, options());
            for _ in 0..60 {
                raise(&fixture.outbox, Quick {}).await;
            }
            fixture.wait_for(HANDLED, handled + 60).await;
            drop(gate);
            new
        };
        let (stopped, new) = tokio::join!(old.stop(), take_over);
        stopped.unwrap();
        handled += 61;
        fixture.wait_for(HANDLED, handled).await;
        new.stop().await.unwrap();
        assert_eq!(
            (jobs.starts(), fixture.number(FAILED_ATTEMPTS).await),
            (1, 0)
        );
        let note = Note::new("ada", "the next round").unwrap();
        fixture
            .outbox
            .forget_consumer(consumers[0], note)
            .await
            .unwrap();
    }
}

async fn calls_behind_a_long_one_name_its_concurrency<DB: TestDatabase>(fixture: Fixture<DB>) {
    let jobs = Jobs::new();
    let _gate = jobs.gate.write().await;
    let _app = start(&fixture, &["long.single"], &jobs).await;
    for _ in 0..3 {
        raise(&fixture.outbox, Wanted {}).await;
    }
    fixture
        .wait_for("SELECT count(*) FROM inbox_running", 1)
        .await;
    age(&fixture, "outbox_parked_lane", "next_attempt_at").await;
    let findings = status(&fixture).await.0.findings(Duration::from_mins(5));
    let codes = Vec::from_iter(findings.iter().map(|one| &*one.code));
    assert_eq!(codes, ["late_consumer", "stalled"], "{findings:#?}");
    let remedy = "increase the `concurrency` of the call long.single if that many jobs run";
    assert!(
        findings.iter().all(|one| one.remedy.contains(remedy)),
        "{findings:#?}"
    );
}

async fn jobs_behind_long_handlers_wait_for_a_slot<DB: TestDatabase>(fixture: Fixture<DB>) {
    let jobs = Jobs::new();
    let _gate = jobs.gate.write().await;
    let _app = start(&fixture, &["long.import"], &jobs).await;
    for _ in 0..20 {
        raise(&fixture.outbox, Wanted {}).await;
    }
    let queue = async || {
        let queue = status(&fixture).await.0.consumers.remove(0).job_queue?;
        let jobs = queue.running + queue.waiting;
        Some((queue.call, jobs, queue.catches_up_in))
    };
    eventually!(
        queue().await == Some((None, 20, None)),
        "{:#?}",
        status(&fixture).await
    );
}

async fn only_other_consumers_are_late_behind_a_job<DB: TestDatabase>(fixture: Fixture<DB>) {
    let jobs = Jobs::new();
    let _gate = jobs.gate.write().await;
    let _app = start(&fixture, &["long.import", "long.quick"], &jobs).await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise_for("Import", 1, 1, Wanted {}).unwrap();
    uow.raise_for("Import", 1, 2, Wanted {}).unwrap();
    uow.raise_for("Import", 1, 3, Quick {}).unwrap();
    uow.commit().await.unwrap();
    let late = async || {
        let status = status(&fixture).await.0;
        let findings = status.findings(MAX_AGE).into_iter().map(|one| one.problem);
        (status.running.len(), Vec::from_iter(findings))
    };
    eventually!(
        matches!(late().await, (1, all) if all.len() == 1 && all[0].contains("long.quick")),
        "{:?}",
        late().await
    );
}

async fn a_mail_is_parked_before_a_slow_handler_of_its_event_runs<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let jobs = Jobs::new();
    let _gate = jobs.gate.write().await;
    raise(&fixture.outbox, Wanted {}).await;
    let _worker = worker(
        process(&fixture, 8),
        &["long.hanging", "long.repeat"],
        &jobs,
        options(),
    );
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked_message", 1)
        .await;
    // On SQLite, the handler holds the write lock.
    eventually!(jobs.starts() == 2 || DB::NAME == "SQLite");
}
