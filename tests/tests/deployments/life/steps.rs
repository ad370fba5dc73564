//! What happens in the life of a service.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use fastrand::Rng;
use outbox_runtime::app::{App, RunningApp};
use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::operations::Mode;
use outbox_runtime::retention::{Keep, Retention};
use outbox_test_support::eventually;
use tokio::task::JoinSet;
use uuid::Uuid;

use super::Brokers;
use super::queues::{JOBS, Queues};
use crate::own_writes::list::{LIST, place, read_own_write};
use crate::program::{BILLING, CONSUMERS, SHOP, selection};
use crate::site::{PREFIXES, Process, Site, SiteDb, note, start, stop};

#[derive(Debug, Clone, Copy, PartialEq)]
enum Role {
    Web,
    Worker,
    /// Its second module starts after the grace period of the first.
    SlowWorker,
}

struct Instance<DB: SiteDb> {
    role: Role,
    process: Process<DB>,
    apps: [RunningApp; 2],
    leases: BTreeSet<Uuid>,
}

pub struct Life<DB: SiteDb> {
    pub site: Site<DB>,
    brokers: Brokers,
    seed: u64,
    rng: Rng,
    has_faults: bool,
    release: u8,
    /// Oldest first. Between steps, there is a worker.
    instances: Vec<Instance<DB>>,
    paused: BTreeSet<(&'static str, usize)>,
    /// Requests that wait for the list of orders while the life continues.
    requests: JoinSet<()>,
    queues: Queues,
}

impl<DB: SiteDb> Life<DB> {
    pub async fn new(site: Site<DB>, brokers: Brokers, seed: u64, has_faults: bool) -> Self {
        let rng = Rng::with_seed(seed);
        Self {
            queues: Queues::new(&site).await,
            site,
            brokers,
            seed,
            rng,
            has_faults,
            release: 0,
            instances: Vec::new(),
            paused: BTreeSet::new(),
            requests: JoinSet::new(),
        }
    }

    /// Replaces all instances. Each new process commits the newest events at once.
    pub async fn deploy(&mut self, release: u8) {
        self.release = release;
        if self.has_faults && self.rng.u8(0..4) == 0 {
            self.stop_all().await;
        }
        let old = self.instances.len();
        // A wait for the new events would let the old workers finish a backlog.
        let waits = old > 0 && self.site.trouble.slow.lock().unwrap().is_empty();
        // Only the first process must announce the handlers, so the roles take turns.
        let mut roles = [Some(Role::Web), Some(Role::Worker), None];
        roles.rotate_left(((self.seed % 3) as usize + usize::from(release)) % 3);
        self.rng.shuffle(&mut roles[1..]);
        for role in roles {
            match role {
                Some(role) => self.start(role).await,
                None => self.run_job().await,
            }
            if waits && role == roles[0] {
                // The old workers get the new events.
                eventually!(
                    self.site.operator[SHOP]
                        .status()
                        .await
                        .unwrap()
                        .relay
                        .pending
                        == 0
                );
            }
        }
        self.stop_oldest(old).await;
    }

    /// Makes a consumer slow until it reads on its own, which needs the database broker.
    pub async fn fall_behind(&mut self, consumer: &'static str) {
        println!("{consumer} has a backlog");
        *self.site.trouble.slow.lock().unwrap() = consumer;
        self.burst(0, 150).await;
        let apart =
            format!("SELECT count(*) FROM outbox_subscription WHERE ahead LIKE '%{consumer}%'");
        eventually!(self.site.fixture.number(&apart).await > 0);
    }

    /// Replaces the worker during a backlog.
    pub async fn work_off_backlog(&mut self) {
        self.fall_behind("orders").await;
        self.deploy(self.release).await;
        *self.site.trouble.slow.lock().unwrap() = "";
        self.site.wait_for_effects().await;
    }

    pub async fn step(&mut self) {
        let chosen = self.rng.usize(0..self.instances.len());
        let role = self.instances[chosen].role;
        self.place_and_wait(chosen).await;
        let outbox = &self.instances[chosen].process.outboxes[SHOP];
        self.queues.add_jobs(outbox).await;
        match self.rng.u8(0..if self.has_faults { 10 } else { 4 }) {
            0 => self.burst(chosen, 20).await,
            1 => self.run_job().await,
            2 if self.instances.len() < 3 => self.start(role).await,
            2 | 3 => {
                self.start(role).await;
                self.stop(chosen).await;
            }
            4 => {
                self.burst(chosen, 6).await;
                self.crash(chosen).await;
                self.start(role).await;
            }
            5 => {
                self.stop_all().await;
                self.run_job().await;
                self.start(Role::SlowWorker).await;
            }
            6 => self.deploy(self.release.saturating_sub(1)).await,
            7 => {
                println!("a handler fails");
                self.site.trouble.has_bug.store(true, Ordering::SeqCst);
                self.site.trouble.fails_once.store(true, Ordering::SeqCst);
                self.burst(chosen, 3).await;
            }
            8 => self.pause().await,
            _ => self.repair().await,
        }
    }

    /// Repairs all faults, and waits until all effects exist.
    pub async fn settle(&mut self) {
        eventually!(
            self.unreported().await.is_empty(),
            "the status does not name {:?}:\n{}",
            self.unreported().await,
            self.site.findings().await
        );
        if self.release < 2 {
            self.deploy(2).await;
        }
        // A handler that ran during a repair can leave one more dead letter.
        eventually!({
            self.repair().await;
            !self.site.behind().await.contains("orders")
        });
        std::mem::take(&mut self.requests).join_all().await;
        self.queues.check(&self.site).await;
        self.site.settle().await;
        for app in self.instances.iter().flat_map(|one| &one.apps) {
            eventually!(app.health().get().is_healthy(), "{}", app.health().get());
        }
    }

    pub async fn end(mut self) {
        self.stop_all().await;
        assert_eq!(self.site.behind().await, BTreeSet::new());
        let removals = "SELECT count(*) FROM inbox_retention";
        assert_eq!(self.site.fixture.number(removals).await, 0);
        self.site.fixture.pool.close().await;
    }

    async fn unreported(&self) -> BTreeSet<&str> {
        let (mut behind, findings) = (self.site.behind().await, self.site.findings().await);
        if behind.contains("publish") {
            behind.remove("board");
        }
        behind.retain(|consumer| !self.has_faults || !findings.contains(consumer));
        behind
    }

    async fn start(&mut self, role: Role) {
        println!("{role:?} of release {} starts", self.release);
        let before = self.leases().await;
        let mut process = match (self.brokers)() {
            Some(broker) => self.site.process_on(self.release, broker),
            None => self.site.on_database(self.release),
        };
        process.separate_after = Duration::from_millis(100);
        let apps = match role {
            Role::Web => [
                start(self.web_with_other_retention(&process).await).await,
                start(process.web(BILLING)).await,
            ],
            Role::Worker => tokio::join!(
                start(self.shop_worker(&process)),
                start(process.worker(BILLING))
            )
            .into(),
            Role::SlowWorker => {
                let shop = start(self.shop_worker(&process)).await;
                tokio::time::sleep(Duration::from_millis(1_200)).await;
                [shop, start(process.worker(BILLING)).await]
            }
        };
        self.site.commit(&process, self.release, 0..3).await;
        let leases = &self.leases().await - &before;
        self.instances.push(Instance {
            role,
            process,
            apps,
            leases,
        });
    }

    /// A worker that also fills the list of orders, and runs the queued and the unique jobs.
    fn shop_worker(&self, process: &Process<DB>) -> App<DB> {
        let of_release = selection(SHOP, process.release);
        process
            .plain_app(SHOP)
            .select_consumers(move |name| name == LIST || JOBS.contains(&name) || of_release(name))
            .state(Arc::clone(&self.queues.runs))
            .state(Arc::clone(&self.site.trouble))
    }

    async fn place_and_wait(&mut self, instance: usize) {
        let order = self.requests.len() as i64;
        let events = place(&self.instances[instance].process.outboxes[SHOP], order).await;
        self.requests.spawn(read_own_write(
            self.site.operator[SHOP].clone(),
            events,
            order,
        ));
    }

    /// The workers say nothing about retention, and each web process would remove all keys at once. A process that has
    /// run only once keeps them.
    async fn web_with_other_retention(&self, process: &Process<DB>) -> App<DB> {
        if self.release == 0 {
            let keeper = process.web(SHOP).without_relay().keep_everything();
            start(keeper).await.shutdown().await.unwrap();
        }
        let retention = Retention::new().inbox(Keep::for_age(Duration::ZERO));
        process
            .web(SHOP)
            .retention(retention.interval(Duration::from_millis(500)))
    }

    /// Runs a web process that lacks the URL of the service's broker, if there is one.
    pub async fn run_without_broker(&mut self) {
        if (self.brokers)().is_none_or(|broker| broker.routing().is_none()) {
            return;
        }
        println!("a web process without the broker runs");
        let process = self.site.on_database(self.release);
        let web = start(process.web(SHOP)).await;
        self.site.fixture.wait_for_renewals(2).await;
        self.site.commit(&process, self.release, 0..20).await;
        assert!(web.health().get().to_string().contains("changed_broker"));
        web.shutdown().await.unwrap();
        process.outboxes[SHOP].pool().close().await;
    }

    /// Runs a process without an app.
    async fn run_job(&mut self) {
        println!("a job of release {} runs", self.release);
        let process = self.site.process(self.release);
        for (module, outbox) in process.outboxes.iter().enumerate() {
            outbox
                .announce_handlers(selection(module, self.release))
                .await
                .unwrap();
        }
        for release in 0..=self.release {
            self.site.commit(&process, release, 0..3).await;
        }
        process.outboxes[SHOP].pool().close().await;
    }

    async fn burst(&mut self, instance: usize, orders: u32) {
        println!("instance {instance} changes {orders} orders");
        let process = &self.instances[instance].process;
        for release in 0..=process.release {
            self.site.commit(process, release, 0..orders).await;
        }
    }

    pub async fn stop_all(&mut self) {
        self.stop_oldest(self.instances.len()).await;
    }

    async fn stop_oldest(&mut self, count: usize) {
        for left in (1..=count).rev() {
            let chosen = self.rng.usize(0..left);
            self.stop(chosen).await;
        }
    }

    async fn stop(&mut self, instance: usize) {
        println!("instance {instance} stops");
        let instance = self.instances.remove(instance);
        for app in instance.apps.iter().filter(|_| !self.has_faults) {
            let (relay, dead) = (app.counts().relay, app.counts().consumers.dead);
            assert_eq!(
                (relay.parked, relay.circuit_opened, dead),
                (0, 0, 0),
                "a false alarm"
            );
        }
        stop(instance.apps).await;
        instance.process.outboxes[SHOP].pool().close().await;
    }

    async fn crash(&mut self, instance: usize) {
        println!("instance {instance} crashes");
        let instance = self.instances.remove(instance);
        drop(instance.apps);
        instance.process.outboxes[SHOP].pool().close().await;
        // Leases don't expire in tests.
        for owner in instance.leases.iter().map(|owner| owner.simple()) {
            let blob = if DB::NAME == "PostgreSQL" { "" } else { "x" };
            for prefix in PREFIXES {
                let sql = format!(
                    "UPDATE {prefix}outbox_lease SET ends_at = started_at WHERE owner = {blob}'{owner}'"
                );
                self.site.fixture.run_sql(&sql).await;
            }
        }
    }

    async fn leases(&self) -> BTreeSet<Uuid> {
        let mut owners = BTreeSet::new();
        for outbox in &self.site.operator {
            owners.extend(
                outbox
                    .status()
                    .await
                    .unwrap()
                    .instances
                    .iter()
                    .map(|one| one.owner),
            );
        }
        owners
    }

    async fn pause(&mut self) {
        let (consumer, module, release) = self.rng.choice(CONSUMERS).unwrap();
        if release <= self.release && self.paused.insert((consumer, module)) {
            println!("{consumer} is paused");
            self.site.operator[module]
                .pause_consumer(consumer, Mode::Apply(note()))
                .await
                .unwrap();
        }
    }

    async fn repair(&mut self) {
        if self.site.trouble.has_bug.swap(false, Ordering::SeqCst) {
            println!("the bug is fixed");
        }
        for (consumer, module) in std::mem::take(&mut self.paused) {
            println!("{consumer} is resumed");
            self.site.operator[module]
                .resume_consumer(consumer, Mode::Apply(note()))
                .await
                .unwrap();
        }
        self.site
            .fixture
            .requeue(ParkedFilter::new().consumer("orders"))
            .await;
    }
}
