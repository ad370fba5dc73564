//! Queued and unique jobs, which each step adds before it changes the instances.
//!
//! A worker of version 0.1.28 runs them too, as plain calls. It is another process, so the limits are checked without it.

use std::collections::BTreeMap;
use std::mem::DropGuard;
use std::ops::Range;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use futures_util::future::BoxFuture;
use outbox_runtime::jobs::JobState;
use outbox_runtime::prelude::*;
use tokio::time::sleep;

use crate::program::SHOP;
use crate::site::{Site, SiteDb};

pub const JOBS: [&str; 2] = ["resize", "badge"];

const OWNER: &str = "ada";
/// The customer of each queued job of a step.
const CUSTOMERS: [i64; 5] = [0, 0, 0, 1, 2];
/// How often a step changes its member.
const CHANGES: i64 = 3;
const DURATION: Duration = Duration::from_millis(20);
/// A claim outlasts the start of its job by at least the job's timeout. A frozen run can lose its place after that.
const TIMEOUT: Duration = Duration::from_secs(2);

#[domain_event(version = 1)]
struct ResizeWanted {
    customer: i64,
    number: i64,
}

#[domain_event(version = 1)]
struct Resized {
    number: i64,
}

#[domain_event(version = 1)]
struct BadgeOutdated {
    member: i64,
}

#[domain_event(version = 1)]
struct BadgePrinted {
    member: i64,
    changes: i64,
}

struct Run {
    job: &'static str,
    key: i64,
    time: Range<Instant>,
}

/// What the jobs of all instances share.
pub struct Runs {
    /// Runs a query that returns one number.
    query: Box<dyn Fn(String) -> BoxFuture<'static, i64> + Send + Sync>,
    ended: Mutex<Vec<Run>>,
}

impl Runs {
    /// Records a run, also if a crash cancels it.
    async fn work(&self, job: &'static str, key: i64) {
        let _running = DropGuard::new(Instant::now(), |start| {
            let time = start..Instant::now();
            self.ended.lock().unwrap().push(Run { job, key, time });
        });
        sleep(DURATION).await;
    }

    /// The highest number of simultaneous runs of a job: with one key, and with any.
    fn most_at_once(&self, job: &str) -> (usize, usize) {
        let ended = self.ended.lock().unwrap();
        let counts = |run: &&Run| run.job == job && run.time.end - run.time.start < TIMEOUT;
        let runs = Vec::from_iter(ended.iter().filter(counts));
        let mut most = (0, 0);
        for run in &runs {
            let beside = || runs.iter().filter(|one| one.time.contains(&run.time.start));
            most.0 = beside()
                .filter(|one| one.key == run.key)
                .count()
                .max(most.0);
            most.1 = beside().count().max(most.1);
        }
        most
    }
}

#[job(
    name = "resize",
    timeout = "2s",
    own_handler,
    queue(per = "{event.customer}", each = 1, total = 2)
)]
async fn resize_photo(event: &ResizeWanted, runs: State<Arc<Runs>>) -> Result<()> {
    runs.work("resize", event.customer).await;
    Ok(())
}

#[idempotent_handler(key = "{message_id}", after = resize_photo)]
async fn resize<DB: Backend>(
    event: Envelope<ResizeWanted>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    let number = event.number;
    uow.raise(Resized { number })
}

#[job(name = "badge", timeout = "2s", own_handler, unique = "{event.member}")]
async fn print_badge(event: &BadgeOutdated, runs: State<Arc<Runs>>) -> Result<i64> {
    let member = event.member;
    let count = format!("SELECT count(*) FROM member_change WHERE member_id = {member}");
    let changes = (runs.query)(count).await;
    runs.work("badge", member).await;
    Ok(changes)
}

#[idempotent_handler(key = "{message_id}", after = print_badge)]
async fn badge<DB: Backend>(
    event: Envelope<BadgeOutdated>,
    uow: &mut UnitOfWork<'_, DB>,
    Answer(changes): Answer<i64>,
) -> Result<()> {
    let member = event.member;
    uow.raise(BadgePrinted { member, changes })
}

pub struct Queues {
    pub runs: Arc<Runs>,
    steps: i64,
    queued: i64,
}

impl Queues {
    pub async fn new<DB: SiteDb>(site: &Site<DB>) -> Self {
        let table = "CREATE TABLE member_change (member_id bigint NOT NULL)";
        site.fixture.run_sql(table).await;
        let pool = site.fixture.pool.clone();
        let runs = Runs {
            query: Box::new(move |sql| {
                let pool = pool.clone();
                Box::pin(async move { DB::number(&pool, &sql).await })
            }),
            ended: Mutex::default(),
        };
        Self {
            runs: Arc::new(runs),
            steps: 0,
            queued: 0,
        }
    }

    /// Each step has its own member, so that no later run can hide a lost one.
    pub async fn add_jobs<DB: SiteDb>(&mut self, outbox: &Outbox<DB>) {
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        for customer in CUSTOMERS {
            let number = self.queued;
            let event = ResizeWanted { customer, number };
            uow.enqueue::<resize_photo>(OWNER, event).await.unwrap();
            self.queued += 1;
        }
        uow.commit().await.unwrap();
        let member = self.steps;
        let change = format!("INSERT INTO member_change VALUES ({member})");
        for _ in 0..CHANGES {
            let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
            DB::run_untranslated(uow.connection().await.unwrap(), &change).await;
            uow.raise(BadgeOutdated { member }).unwrap();
            uow.commit().await.unwrap();
        }
        self.steps += 1;
    }

    /// Waits until all jobs are done, and checks their effects and their limits.
    pub async fn check<DB: SiteDb>(&self, site: &Site<DB>) {
        let handled = "SELECT count(*) FROM inbox_message WHERE consumer IN ('resize', 'badge')";
        let expected = self.queued + self.steps * CHANGES;
        site.fixture.wait_for(handled, expected).await;

        let resized = events::<Resized, DB>(site, "Resized").await;
        let mut numbers = Vec::from_iter(resized.iter().map(|one| one.number));
        numbers.sort_unstable();
        assert_eq!(numbers, Vec::from_iter(0..self.queued));
        let jobs = site.operator[SHOP].jobs::<resize_photo>(MessageContext::new(), OWNER);
        let done = BTreeMap::from([(JobState::Done, self.queued.unsigned_abs())]);
        assert_eq!(jobs.unwrap().count().await.unwrap(), done);

        // Beside version 0.1.28, the last run to begin need not be the last to end.
        let mut seen = BTreeMap::new();
        for printed in events::<BadgePrinted, DB>(site, "BadgePrinted").await {
            let newest = seen.entry(printed.member).or_insert(0);
            *newest = printed.changes.max(*newest);
        }
        let last = (0..self.steps).map(|member| (member, CHANGES));
        assert_eq!(seen, BTreeMap::from_iter(last));

        let (of_customer, of_all) = self.runs.most_at_once("resize");
        let (of_member, _) = self.runs.most_at_once("badge");
        assert!(
            of_customer <= 1 && of_all <= 2 && of_member <= 1,
            "simultaneous runs: {of_customer} of a customer, {of_all} of the queue, {of_member} of a member"
        );
    }
}

async fn events<E: DomainEvent, DB: SiteDb>(site: &Site<DB>, name: &str) -> Vec<E> {
    let sql =
        format!("SELECT CAST(payload AS text) FROM outbox_message WHERE event_type = '{name}'");
    let payloads = site.fixture.texts(&sql).await;
    Vec::from_iter(payloads.iter().map(|one| E::decode(1, one).unwrap()))
}
