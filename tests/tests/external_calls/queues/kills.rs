//! Queued and unique jobs run in three processes, while those are killed and jobs are cancelled.
//!
//! All processes append to one file, so its lines have the order in which things have happened.

use std::cell::Cell;
use std::env;
use std::fs::{self, File};
use std::io::Write;
use std::ops::Range;
use std::path::PathBuf;
use std::process::Stdio;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Instant;

use fastrand::Rng;
use futures_util::future::{BoxFuture, join3};
use outbox_test_support::next_rng;
use serde::{Deserialize, Serialize};
use sqlx::Pool;
use tokio::process::{Child, Command};
use tokio::time::sleep;

use super::*;

on_each_database!(
    #[slow]
    the_limits_hold_and_no_change_is_missed_beside_kills_and_cancellations
);

const URL: &str = "QUEUES_DATABASE_URL";
const JOURNAL: &str = "QUEUES_JOURNAL";
const WORKER: &str = "QUEUES_WORKER";
const JOBS: usize = 120;
/// How often the counter of each member is increased.
const CHANGES: i64 = 5;
const CLAIM: Duration = Duration::from_secs(3);

#[domain_event(version = 1, name = "killed.ordered")]
struct Ordered {
    customer: i64,
    number: i64,
    millis: u64,
}

#[domain_event(version = 1, name = "killed.changed")]
struct Changed {
    member: i64,
}

#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
enum Kind {
    Queued,
    Unique,
}

#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
struct Run {
    worker: usize,
    /// Distinguishes the runs of a worker.
    serial: u64,
    kind: Kind,
    /// The customer or the member.
    key: i64,
    /// The number of a queued job, or the counter that a unique job has read.
    value: i64,
}

#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
enum Line {
    Started(Run),
    Ended(Run),
    /// The run has ended so late that it may have lost its claim before.
    Froze(Run),
    Killed(usize),
}

struct Journal(PathBuf);

impl Journal {
    fn add(&self, line: Line) {
        let text = serde_json::to_string(&line).unwrap() + "\n";
        let mut file = File::options().append(true).open(&self.0).unwrap();
        file.write_all(text.as_bytes()).unwrap();
    }

    /// Returns each run in the order of the starts, with the lines during which it certainly had its claim.
    fn runs(&self, kind: Kind) -> Vec<(Run, Range<usize>)> {
        let text = fs::read_to_string(&self.0).unwrap();
        let complete = text.split_inclusive('\n').filter(|one| one.ends_with('\n'));
        let lines: Vec<Line> = complete
            .map(|one| serde_json::from_str(one).unwrap())
            .collect();
        let mut runs = Vec::new();
        for (start, line) in lines.iter().enumerate() {
            if let Line::Started(run) = *line
                && run.kind == kind
            {
                let end = lines
                    .iter()
                    .enumerate()
                    .find_map(|(index, one)| match *one {
                        Line::Ended(other) if other == run => Some(index),
                        Line::Froze(other) if other == run => Some(start),
                        Line::Killed(worker) if worker == run.worker => Some(index),
                        _ => None,
                    });
                runs.push((run, start..end.unwrap_or(lines.len())));
            }
        }
        runs
    }

    /// The highest number of simultaneous runs: with one key, and with any.
    fn most_at_once(&self, kind: Kind) -> (usize, usize) {
        let (runs, mut most) = (self.runs(kind), (0, 0));
        for (run, lines) in runs.iter().filter(|one| !one.1.is_empty()) {
            let beside = || runs.iter().filter(|one| one.1.contains(&lines.start));
            most.0 = beside()
                .filter(|one| one.0.key == run.key)
                .count()
                .max(most.0);
            most.1 = beside().count().max(most.1);
        }
        most
    }
}

/// The state of a worker.
struct Process {
    worker: usize,
    journal: Journal,
    serial: AtomicU64,
    /// Runs a query that returns one number.
    query: Box<dyn Fn(String) -> BoxFuture<'static, i64> + Send + Sync>,
}

impl Process {
    async fn work(&self, kind: Kind, key: i64, value: i64, millis: u64) {
        let run = Run {
            worker: self.worker,
            serial: self.serial.fetch_add(1, Ordering::Relaxed),
            kind,
            key,
            value,
        };
        let _running = DropGuard::new(Instant::now(), |start| {
            self.journal.add(match start.elapsed() < CLAIM / 3 {
                true => Line::Ended(run),
                false => Line::Froze(run),
            });
        });
        self.journal.add(Line::Started(run));
        sleep(Duration::from_millis(millis)).await;
    }
}

#[job(
    name = "killed.order",
    timeout = "1m",
    concurrency = 2,
    queue(per = "{event.customer}", each = 2, total = 4)
)]
async fn order(event: &Ordered, process: State<Arc<Process>>) -> Result<i64> {
    process
        .work(Kind::Queued, event.customer, event.number, event.millis)
        .await;
    Ok(event.number)
}

#[job(name = "killed.refresh", timeout = "1m", unique = "{event.member}")]
async fn refresh(event: &Changed, process: State<Arc<Process>>) -> Result<()> {
    let member = event.member;
    let count = format!("SELECT count(*) FROM member_change WHERE member_id = {member}");
    let counter = (process.query)(count).await;
    process.work(Kind::Unique, member, counter, 100).await;
    Ok(())
}

#[tokio::test]
#[ignore = "the other tests start it as a process"]
async fn child_process() {
    async fn run<DB: TestDatabase>(url: &str) {
        let pool = Pool::<DB>::connect(url).await.unwrap();
        let outbox = Outbox::new("test", pool.clone());
        let mut states = States::default();
        states.insert(Arc::new(Process {
            worker: env::var(WORKER).unwrap().parse().unwrap(),
            journal: Journal(env::var(JOURNAL).unwrap().into()),
            serial: AtomicU64::new(0),
            query: Box::new(move |sql| {
                let pool = pool.clone();
                Box::pin(async move { DB::number(&pool, &sql).await })
            }),
        }));
        let mut timers = Timers::default();
        timers.call_claim = CLAIM;
        let options = consumer_options().lease(Duration::from_secs(1));
        let consumer = Consumer::new(outbox.clone(), DatabaseBroker::new(&outbox))
            .select_consumers(|name| name.starts_with("killed."))
            .with_states(states)
            .with_options(options.timers(timers));
        consumer.run_until(std::future::pending()).await.unwrap();
    }
    let url = env::var(URL).unwrap();
    match url.starts_with("sqlite") {
        true => run::<sqlx::Sqlite>(&url).await,
        #[cfg(feature = "mysql")]
        false if url.starts_with("mysql") => run::<sqlx::MySql>(&url).await,
        false => run::<sqlx::Postgres>(&url).await,
    }
}

fn start(url: &str, journal: &Journal, worker: usize) -> Child {
    let mut command = Command::new(env::current_exe().unwrap());
    command.args([
        "--ignored",
        "--nocapture",
        "--exact",
        "queues::kills::child_process",
    ]);
    command.env(URL, url).env(JOURNAL, &journal.0);
    command
        .env(WORKER, worker.to_string())
        .stdout(Stdio::null());
    command.kill_on_drop(true).spawn().unwrap()
}

/// Increases a member's counter several times, each with an event.
async fn change<DB: TestDatabase>(outbox: &Outbox<DB>, member: i64, rng: &mut Rng) {
    let insert = format!("INSERT INTO member_change VALUES ({member})");
    for _ in 0..CHANGES {
        sleep(Duration::from_millis(rng.u64(0..120))).await;
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        DB::run_untranslated(uow.connection().await.unwrap(), &insert).await;
        uow.raise(Changed { member }).unwrap();
        uow.commit().await.unwrap();
    }
}

async fn the_limits_hold_and_no_change_is_missed_beside_kills_and_cancellations<
    DB: TestDatabase,
>(
    fixture: Fixture<DB>,
) {
    let (outbox, url) = (&fixture.outbox, &fixture.url);
    let table = "CREATE TABLE member_change (member_id bigint NOT NULL)";
    fixture.run_sql(table).await;
    let file = tempfile::NamedTempFile::new().unwrap();
    let journal = Journal(file.path().to_owned());
    let mut workers = Vec::from_iter((0..3).map(|worker| Some(start(url, &journal, worker))));
    (fixture.wait_for("SELECT count(*) FROM outbox_lease", 3)).await;

    let (mut rng, mut ids) = (next_rng(), Vec::new());
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    for number in 0..JOBS as i64 {
        // Three customers reach `total`. The last one is left with a backlog, which reaches `each`.
        let (customer, millis) = (rng.i64(0..5).min(2), rng.u64(50..150));
        let event = Ordered {
            customer,
            number,
            millis,
        };
        ids.push(uow.enqueue::<order>(7, event).await.unwrap());
    }
    uow.commit().await.unwrap();

    let jobs = outbox.jobs::<order>(MessageContext::new(), 7).unwrap();
    let (members, has_ended) = (Cell::new(0_i64), Cell::new(false));
    let mut answers = BTreeMap::new();
    let faults = async {
        for step in 1..=30_usize {
            eventually!(journal.runs(Kind::Queued).len() >= 2 * step);
            let runs = journal.runs(Kind::Queued);
            let (newest, _) = *runs.last().unwrap();
            if step.is_multiple_of(8) && workers[newest.worker].is_some() {
                journal.add(Line::Killed(newest.worker));
                // Dropping a worker kills it.
                workers[newest.worker] = None;
                let successor = start(url, &journal, workers.len());
                workers.push(Some(successor));
                continue;
            }
            let number = match rng.bool() {
                true => usize::try_from(newest.value).unwrap(),
                false => rng.usize(0..JOBS),
            };
            match jobs.cancel(ids[number]).await {
                Ok(answer) => _ = answers.insert(number, answer.unwrap()),
                // A slow machine can keep a lock for too long.
                Err(error) => assert!(error.is_transient(), "{error:?}"),
            }
        }
        has_ended.set(true);
    };
    let writer = async |mut rng: Rng| {
        while !has_ended.get() {
            change(outbox, members.replace(members.get() + 1), &mut rng).await;
        }
    };
    join3(faults, writer(next_rng()), writer(next_rng())).await;
    (fixture.wait_for(HANDLED, JOBS as i64 + members.get() * CHANGES)).await;
    fixture.wait_for(PARKED, 0).await;

    let runs = journal.runs(Kind::Queued);
    for (number, id) in ids.into_iter().enumerate() {
        let job = jobs.get(id).await.unwrap().unwrap();
        let (answer, number) = (answers.get(&number), number as i64);
        let count = runs.iter().filter(|one| one.0.value == number).count();
        let is_right = match (answer, job.state) {
            (Some(CancelOutcome::Cancelled), JobState::Cancelled) => count == 0,
            (Some(CancelOutcome::Stopping), JobState::Cancelled) => true,
            (Some(CancelOutcome::TooLate) | None, JobState::Done) => {
                count > 0 && job.result == Some(number)
            }
            _ => false,
        };
        assert!(is_right, "{number}: {answer:?}, {job:?}, {count} runs");
    }
    let (of_customer, of_all) = journal.most_at_once(Kind::Queued);
    let (of_member, _) = journal.most_at_once(Kind::Unique);
    assert!(
        of_customer <= 2 && of_all <= 4 && of_member <= 1,
        "simultaneous runs: {of_customer} of a customer, {of_all} of the queue, {of_member} of a member"
    );
    // A later run replaces the value of an earlier one.
    let seen = journal.runs(Kind::Unique).into_iter();
    let seen: BTreeMap<_, _> = seen.map(|(run, _)| (run.key, run.value)).collect();
    let last = (0..members.get()).map(|member| (member, CHANGES));
    assert_eq!(seen, BTreeMap::from_iter(last));
}
