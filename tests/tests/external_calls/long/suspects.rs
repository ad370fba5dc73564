//! Which message is blamed for a crash while long jobs run.
//!
//! A poisoned message asks the test to kill its worker, and then hangs.

use std::collections::BTreeSet;
use std::future::pending;
use std::sync::Mutex;

use outbox_runtime::dead_letters::Note;
use outbox_runtime::operations::Mode;
use outbox_test_support::eventually;
use outbox_tests::{on_database_servers, on_each_database, raise};
use tokio::sync::Notify;
use tokio::time::sleep;

use super::*;

on_each_database!(
    #[slow(mysql)]
    poisoned_messages_become_dead_letters_and_the_job_beside_them_does_not,
    #[slow(mysql)]
    a_long_poisoned_job_becomes_a_dead_letter_and_the_job_beside_it_does_not,
);

mod handlers {
    use super::*;

    on_database_servers!(
        #[slow]
        a_handler_that_another_worker_still_runs_is_not_suspected,
        #[slow]
        a_suspect_that_waits_for_a_long_one_keeps_no_permit,
        #[slow]
        a_suspect_that_is_parked_while_it_waits_stays_watched,
        a_waiting_suspect_does_not_wait_for_its_own_row,
    );
}

const DEAD: &str = "SELECT consumer FROM outbox_parked WHERE state = 'dead'";
/// Longer than the time for which a suspect runs alone.
const LONG: Duration = Duration::from_secs(3);

#[domain_event(version = 1)]
struct Task {
    number: u32,
    /// After this time, it crashes its process. Without it, it runs until the gate opens.
    crashes_after: Option<Duration>,
}

#[derive(Default)]
struct Tasks {
    gate: RwLock<()>,
    /// Replaced for each worker.
    crash: Mutex<Arc<Notify>>,
    /// Those that have begun in the current worker.
    begun: Mutex<BTreeSet<u32>>,
}

impl Tasks {
    async fn run(&self, task: &Task) {
        let crash = Arc::clone(&self.crash.lock().unwrap());
        self.begun.lock().unwrap().insert(task.number);
        let Some(time) = task.crashes_after else {
            return drop(self.gate.read().await);
        };
        sleep(time).await;
        crash.notify_one();
        pending().await
    }

    fn has_begun(&self, number: u32) -> bool {
        self.begun.lock().unwrap().contains(&number)
    }
}

#[external_call(name = "suspect.task", on_unknown = repeat, timeout = "1h", handler(key = "{event.number}"))]
async fn task(task: &Task, _: &Call, tasks: State<Arc<Tasks>>) -> Result<(), CallError> {
    tasks.run(task).await;
    Ok(())
}

fn start<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    tasks: &Arc<Tasks>,
) -> (RunningConsumer<DB>, Outbox<DB>) {
    let (outbox, mut states) = (process(fixture, 10), States::default());
    states.insert(Arc::clone(tasks));
    *tasks.crash.lock().unwrap() = Arc::default();
    tasks.begun.lock().unwrap().clear();
    let consumer = Consumer::new(outbox.clone(), DatabaseBroker::new(&outbox))
        .select_consumers(|name| ["suspect.task", "long.quick"].contains(&name))
        .with_states(states)
        .with_options(with_claim(Duration::from_hours(1)).lease(Duration::from_secs(1)));
    (RunningConsumer::start(consumer), outbox)
}

/// Restarts the worker after each crash, until `is_done`.
async fn supervise<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    tasks: &Arc<Tasks>,
    worker: &mut Option<(RunningConsumer<DB>, Outbox<DB>)>,
    is_done: impl AsyncFn() -> bool,
) {
    for _ in 0..12 {
        worker.get_or_insert_with(|| start(fixture, tasks));
        let crash = Arc::clone(&tasks.crash.lock().unwrap());
        tokio::select! {
            () = crash.notified() => {}
            () = async { eventually!(is_done().await) } => return,
        }
        let (consumer, outbox) = worker.take().unwrap();
        consumer.crash().await;
        outbox.pool().close().await;
        fixture.expire("outbox_lease", "ends_at").await;
        fixture.expire("inbox_call", "lease_until").await;
        fixture.expire("inbox_attempt", "started_at").await;
        fixture.make_due().await;
    }
    panic!("the worker never stays up");
}

async fn add<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    number: u32,
    crashes_after: Option<Duration>,
) {
    let task = Task {
        number,
        crashes_after,
    };
    raise(&fixture.outbox, task).await;
}

async fn poisoned_messages_become_dead_letters_and_the_job_beside_them_does_not<
    DB: TestDatabase,
>(
    fixture: Fixture<DB>,
) {
    let (tasks, mut worker) = (Arc::new(Tasks::default()), None);
    let gate = tasks.gate.write().await;
    add(&fixture, 0, None).await;
    supervise(&fixture, &tasks, &mut worker, async || tasks.has_begun(0)).await;
    for poisoned in 1..=4 {
        add(&fixture, poisoned, Some(Duration::ZERO)).await;
        let is_dead =
            async || fixture.texts(DEAD).await.len() == poisoned as usize && tasks.has_begun(0);
        supervise(&fixture, &tasks, &mut worker, is_dead).await;
        raise(&fixture.outbox, Quick {}).await;
        fixture.wait_for(HANDLED, poisoned.into()).await;
    }
    drop(gate);
    fixture.wait_for(HANDLED, 5).await;
    assert_eq!(fixture.texts(DEAD).await.len(), 4);
}

async fn a_long_poisoned_job_becomes_a_dead_letter_and_the_job_beside_it_does_not<
    DB: TestDatabase,
>(
    fixture: Fixture<DB>,
) {
    let (tasks, mut worker) = (Arc::new(Tasks::default()), None);
    let gate = tasks.gate.write().await;
    add(&fixture, 0, None).await;
    add(&fixture, 1, Some(3 * LONG)).await;
    // The jobs run one at a time in the end, so the innocent one can keep the other from starting.
    let has_turn = async || {
        let alone = "SELECT count(*) FROM inbox_attempt WHERE runs_alone < -1";
        tasks.has_begun(0) && !tasks.has_begun(1) && fixture.number(alone).await > 0
    };
    supervise(&fixture, &tasks, &mut worker, has_turn).await;
    raise(&fixture.outbox, Quick {}).await;
    fixture.wait_for(HANDLED, 1).await;
    assert!(!tasks.has_begun(1));
    drop(gate);
    fixture.wait_for(HANDLED, 2).await;
    let is_dead = async || fixture.texts(DEAD).await.len() == 1;
    supervise(&fixture, &tasks, &mut worker, is_dead).await;
}

/// Both workers watch their attempts, and the second one receives messages that the first one is handling.
async fn a_handler_that_another_worker_still_runs_is_not_suspected<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    fixture.record_suspects().await;
    let (jobs, consumers) = (Jobs::new(), &["long.import", "long.quick"]);
    let gate = jobs.gate.write().await;
    // The worker that removes an expired lease watches its attempts.
    let watching_worker = async || {
        fixture.add_lease("consumer", Duration::ZERO).await;
        let options = with_claim(Duration::from_hours(1));
        worker(process(&fixture, 12), consumers, &jobs, options)
    };
    let _first = watching_worker().await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    (0..4)
        .try_for_each(|id| uow.raise_for("Import", id, 1, Wanted {}))
        .unwrap();
    uow.commit().await.unwrap();
    let listed = "SELECT count(*) FROM inbox_running";
    fixture.wait_for(listed, 4).await;
    fixture.expire("inbox_attempt", "started_at").await;
    let _second = watching_worker().await;
    let owners = "SELECT count(DISTINCT owner) FROM inbox_partition";
    fixture.wait_for(owners, 2).await;
    for _ in 0..60 {
        raise(&fixture.outbox, Quick {}).await;
    }
    fixture.wait_for(HANDLED, 60).await;
    assert_eq!(fixture.suspects().await, 0);
    drop(gate);
    fixture.wait_for(HANDLED, 64).await;
    assert_eq!((jobs.starts(), fixture.suspects().await), (4, 0));
}

#[domain_event(version = 1)]
struct Archived {}

#[idempotent_handler(consumer = "long.archive", key = "{message_id}", timeout = "1h")]
async fn archive<DB: Backend>(_: Envelope<Archived>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

const ARCHIVE_IS_FOUND: &str =
    "SELECT count(*) FROM inbox_attempt WHERE consumer = 'long.archive' AND has_crashed";

/// Marks the message of an event as a long suspect of the last crash.
fn suspect(consumer: &str, event: &str) -> String {
    format!(
        "INSERT INTO inbox_attempt (consumer, message_id, runs_alone, started_at) \
         SELECT '{consumer}', message_id, -1, '2000-01-01' FROM outbox_message WHERE event_type = '{event}'"
    )
}

/// Starts a worker with one permit. A job runs there as a long suspect, and the handler `archive` waits for its end.
async fn waiting_suspect<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    jobs: &Arc<Jobs>,
) -> RunningConsumer<DB> {
    let consumers = &["long.repeat", "long.archive", "long.quick"];
    let options = || {
        let options = with_claim(Duration::from_hours(1));
        options.lease(Duration::from_secs(1)).concurrency(1)
    };
    let first = worker(process(fixture, 10), consumers, jobs, options());
    raise(&fixture.outbox, Wanted {}).await;
    eventually!(jobs.starts() == 1);
    drop(first.stop().await);
    fixture
        .run_sql(&suspect("@call long.repeat", "Wanted"))
        .await;
    let second = worker(process(fixture, 10), consumers, jobs, options());
    eventually!(jobs.starts() == 2);

    let mut transaction = fixture.pool.begin().await.unwrap();
    let raised = fixture
        .outbox
        .raise_in(&mut transaction, MessageContext::new(), Archived {});
    raised.await.unwrap();
    let row = DB::run(&mut transaction, suspect("long.archive", "Archived"));
    row.await.unwrap();
    transaction.commit().await.unwrap();
    fixture.wait_for(ARCHIVE_IS_FOUND, 1).await;
    second
}

async fn a_suspect_that_waits_for_a_long_one_keeps_no_permit<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let jobs = Jobs::new();
    let gate = jobs.gate.write().await;
    let _worker = waiting_suspect(&fixture, &jobs).await;
    raise(&fixture.outbox, Quick {}).await;
    fixture.wait_for(HANDLED, 1).await;
    let handled = fixture.texts("SELECT consumer FROM inbox_message").await;
    assert_eq!(handled, ["long.quick"]);
    drop(gate);
    fixture.wait_for(HANDLED, 3).await;
}

/// Its turn comes when the worker watches no other attempt. An unwatched run would leave its row, and count no crash.
async fn a_suspect_that_is_parked_while_it_waits_stays_watched<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (jobs, outbox) = (Jobs::new(), &fixture.outbox);
    let gate = jobs.gate.write().await;
    let _worker = waiting_suspect(&fixture, &jobs).await;
    let mode = || Mode::Apply(Note::new("test", "test").unwrap());
    let paused = outbox.pause_consumer("long.archive", mode());
    paused.await.unwrap();
    let parked = "SELECT count(*) FROM outbox_parked WHERE consumer = 'long.archive'";
    fixture.wait_for(parked, 1).await;
    drop(gate);
    fixture.wait_for(HANDLED, 1).await;
    let rows = "SELECT count(*) FROM inbox_attempt";
    fixture.wait_for(rows, 1).await;
    let resumed = outbox.resume_consumer("long.archive", mode());
    resumed.await.unwrap();
    fixture.wait_for(HANDLED, 2).await;
    raise(outbox, Quick {}).await;
    fixture.wait_for(HANDLED, 3).await;
    fixture.wait_for(rows, 0).await;
}

/// Each question of a waiting suspect renews its row, which keeps other instances away. Here, it could not ask again
/// for ten seconds if its own instance took that row for the attempt of another one.
async fn a_waiting_suspect_does_not_wait_for_its_own_row<DB: TestDatabase>(fixture: Fixture<DB>) {
    raise(&fixture.outbox, Archived {}).await;
    fixture.run_sql(&suspect("long.archive", "Archived")).await;
    fixture.add_lease("consumer", Duration::ZERO).await;
    let options = with_claim(Duration::from_hours(1)).lease(Duration::from_secs(10));
    let _worker = worker(
        process(&fixture, 10),
        &["long.archive"],
        &Jobs::new(),
        options,
    );
    let renewal = "SELECT CAST(started_at AS char(40)) FROM inbox_attempt WHERE has_crashed";
    let mut renewals = BTreeSet::new();
    // It begins after two leases, so the ten seconds would allow three renewals.
    eventually!({
        renewals.extend(fixture.texts(renewal).await);
        renewals.len() > 4 || fixture.number(HANDLED).await > 0
    });
    assert_eq!(fixture.number(HANDLED).await, 0);
}
