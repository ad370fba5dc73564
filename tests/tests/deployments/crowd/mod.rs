//! A bad night of a service with many consumers: bursts, an import, long jobs, deployments and kills.
//!
//! Mechanisms that are right alone can collide only in a service of ordinary size. So the [`Shape`] of the service varies
//! too, and `life/` chooses it from a seed. The rules:
//!
//! - Each consumer has each effect once, and in the order of each aggregate.
//! - After each step, a fast consumer gets new events while the import and the long jobs are still running.
//! - No message is suspected of a crash before the first kill.

mod program;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::Ordering::SeqCst;
use std::time::Duration;

use fastrand::Rng;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::fault::Timers;
use outbox_runtime::inbox::{Consumer, States};
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, RunningConsumer, TestDatabase, consumer_options};

use self::program::{ADDED, BURSTS, COPIES, Controls, EXPORT, IMPORT, MAIL, QUICK, REPORT, raise};
use crate::program::Effect;

const ACCOUNTS: i64 = 50;
/// A consumer has a backlog above 64 events.
const BURST: usize = 70;
/// Before each check, the import lacks at least this number of events. They last for more than half a minute.
const IMPORT_ROWS: usize = 600;

/// The consumers beside `quick` and `import`, and what happens to the service.
#[derive(Debug)]
pub struct Shape {
    bursts: usize,
    copies: usize,
    /// Those of [`MAIL`], [`EXPORT`], [`REPORT`] and [`ADDED`] that the service has in the end.
    others: Vec<&'static str>,
    steps: Vec<Step>,
}

#[derive(Debug, Clone, Copy, PartialEq)]
enum Step {
    /// Short bursts, before more rows of the import.
    Bursts,
    Mails,
    /// A new worker replaces the others. The first time, it adds a consumer.
    Deploy,
    AddWorker,
    /// All workers are killed, and one starts again.
    Kill,
}

impl Shape {
    pub fn random(rng: &mut Rng) -> Self {
        let mut others = vec![MAIL, EXPORT, REPORT, ADDED];
        others.retain(|_| rng.u8(0..4) > 0);
        let mut steps = vec![Step::Deploy, Step::Mails, Step::Mails, Step::AddWorker];
        // With one more kill, a long job would become a dead letter.
        steps.extend([Step::Kill].repeat(rng.usize(0..=3)));
        rng.shuffle(&mut steps);
        steps.insert(rng.usize(0..=steps.len()), Step::Bursts);
        Self {
            bursts: rng.usize(0..=BURSTS.len()),
            copies: rng.usize(0..=COPIES.len()),
            others,
            steps,
        }
    }
}

struct Service<DB: TestDatabase> {
    fixture: Fixture<DB>,
    controls: Arc<Controls>,
    consumers: Vec<&'static str>,
    /// The oldest first, each with its outbox.
    workers: Vec<(RunningConsumer<DB>, Outbox<DB>)>,
    /// The sequences for each consumer and aggregate.
    expected: BTreeMap<(String, u32), Vec<i64>>,
    events: i64,
}

pub async fn play<DB: TestDatabase>(fixture: Fixture<DB>, mut shape: Shape) {
    println!("{shape:?}");
    // On SQLite, each handler holds the only write lock.
    let is_sqlite = DB::NAME == "SQLite";
    shape.others.retain(|&one| one != REPORT || !is_sqlite);
    let (bursts, copies) = (&BURSTS[..shape.bursts], &COPIES[..shape.copies]);
    let mut service = Service {
        controls: Arc::default(),
        consumers: [&[QUICK, IMPORT], bursts, copies, &shape.others].concat(),
        workers: Vec::new(),
        expected: BTreeMap::new(),
        events: 0,
        fixture,
    };
    service.consumers.retain(|&one| one != ADDED);
    service.fixture.record_suspects().await;
    let controls = Arc::clone(&service.controls);
    let millis = if is_sqlite { 100 } else { 500 };
    controls.import_millis.store(millis, SeqCst);
    let gate = controls.gate.write().await;

    service.start_worker().await;
    service.commit(&[(EXPORT, 1), (REPORT, 1)]).await;
    let mut starts = service.wait_for_jobs([0, 0], 0).await;
    let mut kills = 0;
    for step in shape.steps {
        println!("{step:?}");
        match step {
            Step::Bursts => {
                let mut events = Vec::from_iter(bursts.iter().map(|&one| (one, BURST)));
                events.push((IMPORT, IMPORT_ROWS));
                service.commit(&events).await;
            }
            Step::Mails => service.commit(&[(MAIL, 20)]).await,
            Step::AddWorker => service.start_worker().await,
            Step::Deploy => {
                service.deploy(shape.others.contains(&ADDED)).await;
                starts = service.wait_for_jobs(starts, kills).await;
            }
            Step::Kill => {
                kills += 1;
                service.kill().await;
                starts = service.wait_for_jobs(starts, kills).await;
            }
        }
        service.check_that_orders_pass().await;
        assert!(kills > 0 || service.fixture.suspects().await == 0);
    }

    controls.import_millis.store(0, SeqCst);
    drop(gate);
    service.finish().await;
    assert!(kills > 0 || service.fixture.suspects().await == 0);
}

impl<DB: TestDatabase> Service<DB> {
    async fn start_worker(&mut self) {
        let pool = &self.fixture.pool;
        let options = pool.options().clone().max_connections(10);
        let pool = options.connect_lazy_with((*pool.connect_options()).clone());
        let (outbox, mut states) = (Outbox::new("test", pool), States::default());
        states.insert(Arc::clone(&self.controls));
        let mut timers = Timers::STOPPED;
        timers.separate_after = Duration::from_millis(100);
        timers.stalled_after = Timers::default().stalled_after;
        let options = consumer_options()
            .lease(Duration::from_secs(5))
            .timers(timers)
            .shutdown_deadline(Duration::from_millis(100));
        let consumers = self.consumers.clone();
        let consumer = Consumer::new(outbox.clone(), DatabaseBroker::new(&outbox))
            .select_consumers(move |name| consumers.contains(&name))
            .with_states(states)
            .with_options(options);
        self.workers
            .push((RunningConsumer::start(consumer), outbox));
        let readers = "SELECT count(DISTINCT owner) FROM inbox_partition";
        let workers = self.workers.len() as i64;
        self.fixture.wait_for(readers, workers).await;
    }

    async fn deploy(&mut self, adds_consumer: bool) {
        self.consumers.extend(adds_consumer.then_some(ADDED));
        let old = self.workers.len();
        self.start_worker().await;
        for (worker, outbox) in self.workers.drain(..old) {
            // It fails if its deadline cancels a handler.
            let _ = worker.stop().await;
            outbox.pool().close().await;
        }
    }

    async fn kill(&mut self) {
        for (worker, outbox) in self.workers.drain(..) {
            worker.crash().await;
            outbox.pool().close().await;
        }
        // Leases and claims don't expire in tests.
        self.fixture.expire("outbox_lease", "ends_at").await;
        self.fixture.expire("inbox_call", "lease_until").await;
        self.fixture.expire("inbox_attempt", "started_at").await;
        self.fixture.make_due().await;
        self.start_worker().await;
    }

    /// Waits until each long job has begun once more. Returns how often they have. After several kills, they run one at a
    /// time, so one is enough.
    async fn wait_for_jobs(&self, before: [usize; 2], kills: usize) -> [usize; 2] {
        let starts =
            || [&self.controls.exports, &self.controls.reports].map(|one| one.load(SeqCst));
        let jobs = [EXPORT, REPORT].map(|job| self.consumers.contains(&job));
        let jobs = jobs.into_iter().filter(|&has_job| has_job).count();
        let wanted = if kills > 1 { jobs.min(1) } else { jobs };
        eventually!((0..2).filter(|&job| starts()[job] > before[job]).count() >= wanted);
        starts()
    }

    /// Commits a number of events for each of these consumers, if the service has it.
    async fn commit(&mut self, events: &[(&str, usize)]) {
        // On SQLite, only the writers of one outbox queue for the write lock.
        let (_, outbox) = self.workers.last().unwrap();
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        for &(consumer, count) in events.iter().filter(|one| self.consumers.contains(&one.0)) {
            let receivers = self.consumers.iter().filter(|&&one| match consumer {
                QUICK => one == QUICK || one == ADDED,
                IMPORT => one == IMPORT || COPIES.contains(&one),
                _ => one == consumer,
            });
            for _ in 0..count {
                self.events += 1;
                let account = (self.events % ACCOUNTS) as u32;
                raise(&mut uow, consumer, account, self.events).unwrap();
                for &receiver in receivers.clone() {
                    let key = (receiver.to_owned(), account);
                    self.expected.entry(key).or_default().push(self.events);
                }
            }
        }
        uow.commit().await.unwrap();
    }

    /// The number of effects that each consumer lacks. Panics if one has skipped, repeated or reordered an event.
    async fn lacking(&self) -> BTreeMap<&str, usize> {
        let sql = "SELECT CAST(payload AS text) FROM outbox_message WHERE event_type = 'Effect' ORDER BY id";
        let mut found = BTreeMap::<_, Vec<_>>::new();
        for payload in self.fixture.texts(sql).await {
            let effect = Effect::decode(1, &payload).unwrap();
            let key = (effect.consumer, effect.order);
            found.entry(key).or_default().push(effect.sequence);
        }
        for (key, found) in &mut found {
            assert!(found.is_sorted_by(|a, b| a < b), "{key:?} has {found:?}");
            let expected = self.expected.get(key).map_or(&[][..], Vec::as_slice);
            // The new consumer may also get events from before its start.
            found
                .retain(|one| key.0 != ADDED || expected.first().is_some_and(|first| one >= first));
            assert!(expected.starts_with(found), "{key:?} has {found:?}");
        }
        let mut lacking = BTreeMap::from_iter(self.consumers.iter().map(|&one| (one, 0)));
        for (key, all) in &self.expected {
            *lacking.get_mut(&*key.0).unwrap() += all.len() - found.get(key).map_or(0, Vec::len);
        }
        lacking
    }

    async fn check_that_orders_pass(&mut self) {
        let rows = IMPORT_ROWS.saturating_sub(self.lacking().await[IMPORT]);
        self.commit(&[(IMPORT, rows), (QUICK, 10)]).await;
        self.wait_for_effects(QUICK).await;
        let lacking = self.lacking().await;
        assert!(
            lacking[IMPORT] > IMPORT_ROWS / 10,
            "the orders have waited for the import: {lacking:?}"
        );
    }

    async fn wait_for_effects(&self, consumer: &str) {
        let own = self.expected.iter().filter(|(key, _)| key.0 == consumer);
        let expected = own.map(|(_, all)| all.len() as i64).sum();
        let effects = format!(
            "SELECT count(*) FROM outbox_message WHERE event_type = 'Effect' AND CAST(payload AS text) LIKE '%{consumer}%'"
        );
        self.fixture.wait_for(&effects, expected).await;
    }

    async fn finish(&mut self) {
        for consumer in self.consumers.iter().filter(|&&one| one != ADDED) {
            self.wait_for_effects(consumer).await;
        }
        eventually!(
            self.lacking().await.values().all(|&events| events == 0),
            "{:?}",
            self.lacking().await
        );
        let apart = "SELECT count(*) FROM outbox_subscription WHERE ahead LIKE '%crowd%'";
        eventually!(self.fixture.number(apart).await == 0);
        for (worker, outbox) in self.workers.drain(..) {
            let health = worker.consumer.health();
            eventually!(health.get().is_healthy(), "{}", health.get());
            worker.crash().await;
            outbox.pool().close().await;
        }
    }
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn orders_pass_the_backlogs_of_twenty_consumers() {
        let shape = Shape {
            bursts: BURSTS.len(),
            copies: 0,
            others: Vec::new(),
            steps: vec![Step::Bursts],
        };
        Box::pin(play(outbox_tests::postgres().await, shape)).await;
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn orders_pass_long_jobs_after_a_deployment_and_kills() {
        let shape = Shape {
            bursts: 0,
            copies: 0,
            others: vec![MAIL, EXPORT, REPORT, ADDED],
            steps: vec![Step::Mails, Step::Deploy, Step::Kill, Step::Kill],
        };
        Box::pin(play(outbox_tests::postgres().await, shape)).await;
    }
}
