use std::path::PathBuf;
use std::time::{Duration, Instant};

use fastrand::Rng;

use super::accounts::open_accounts;
use super::broker::Broker;
use super::counts::{self, Progress};
use super::database::FaultDb;
use super::logs::Logs;
use super::plan::{BrokerAddress, Commits, Plan, Sabotage, WAY_REACHED};
use super::run_result::RunResult;
use super::test_env::TestEnv;
use super::traffic_log::TrafficLog;
use super::worker::{LaunchOptions, Worker};

const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// Minimum number of effects between two kills.
const EFFECTS_PER_KILL: i64 = 10;
/// The number of events after which a way counts as unreachable.
const MAX_FOR_WAY: i64 = 20_000;
/// In the log of a worker that has separated a consumer.
const SEPARATED: &str = "the others pass it consumer=\"faults.audit\"";

#[derive(Debug, Clone)]
pub struct Settings {
    /// Path of the program `faults`.
    pub program: PathBuf,
    /// Minimum number of messages.
    pub messages: u32,
    /// Seed of the random number generator.
    pub seed: u64,
    /// The guarantee that the workers break.
    pub sabotage: Option<Sabotage>,
}

impl Settings {
    /// How long to wait without progress. It is short if the sabotage loses messages, which never
    /// arrive.
    pub fn progress_timeout(&self) -> Duration {
        let seconds = match self.sabotage {
            Some(
                Sabotage::DropsMessages | Sabotage::ConfirmsOnHope | Sabotage::AcksBeforeCommit,
            ) => 8,
            Some(Sabotage::ForgetsInboxRows | Sabotage::SwapsMessages | Sabotage::HalfCommits)
            | None => 60,
        };
        Duration::from_secs(seconds)
    }
}

/// Called with the current progress.
pub type OnProgress<'a> = dyn Fn(Progress) + Send + Sync + 'a;

/// A run of a fault: a database, a broker and worker processes.
pub struct FaultRun<'a, DB: FaultDb> {
    pub env: TestEnv<DB>,
    /// The harness's own broker. It is idle if the workers use a real one.
    pub broker: Broker,
    address: BrokerAddress,
    /// See [`Plan::has_slow_consumer`]. Faults count only after its separation.
    pub(super) has_slow_consumer: bool,
    pub workers: Vec<Worker>,
    pub rng: Rng,
    pub settings: Settings,
    /// How all workers commit. Default: the seed decides for each.
    pub commits: Option<Commits>,
    /// Number of times that the fault occurred.
    pub faults_injected: u64,
    /// Minimum number of times that the fault must occur.
    pub min_faults: u64,
    /// Errors that make the run fail.
    pub problems: Vec<String>,
    /// Additional figures for the output.
    pub remark: String,
    on_progress: &'a OnProgress<'a>,
    logs: Logs,
    peak_memory: u64,
    started: Instant,
}

impl<'a, DB: FaultDb> FaultRun<'a, DB> {
    /// Creates a run without workers.
    pub async fn new(
        env: TestEnv<DB>,
        settings: Settings,
        on_progress: &'a OnProgress<'a>,
    ) -> Self {
        open_accounts(&env.fixture.outbox).await;
        let broker = Broker::start().await;
        Self {
            address: BrokerAddress::Harness(broker.address()),
            broker,
            has_slow_consumer: false,
            workers: Vec::new(),
            rng: Rng::with_seed(settings.seed),
            env,
            commits: None,
            faults_injected: 0,
            min_faults: u64::from(settings.messages / 60).clamp(3, 20),
            problems: Vec::new(),
            remark: String::new(),
            on_progress,
            settings,
            logs: Logs::new(),
            peak_memory: 0,
            started: Instant::now(),
        }
    }

    /// Uses a real broker with a new namespace.
    #[must_use]
    pub fn with_broker(mut self, url: String) -> Self {
        self.address = BrokerAddress::Real {
            url,
            namespace: format!("f{}", uuid::Uuid::new_v4().simple()),
            member: Some(String::new()),
            traffic_log: self.logs.traffic_path(),
        };
        self
    }

    /// Uses `DatabaseBroker`.
    #[must_use]
    pub fn on_database(mut self) -> Self {
        self.address = BrokerAddress::Database;
        self
    }

    /// The plan of a worker with writers, a relay and consumers.
    pub fn plan(&self) -> Plan {
        let plan = Plan::all(&self.env.fixture.url, self.address.clone());
        Plan {
            sabotage: self.settings.sabotage,
            has_slow_consumer: self.has_slow_consumer,
            lease: plan.lease * DB::LEASE_FACTOR,
            ..plan
        }
    }

    /// Like [`plan`](Self::plan), for a fault in which no worker is killed or paused. Neither a lease nor the broker's
    /// ack timeout expires. On a slow machine, their redeliveries would take all of the time.
    pub fn plan_without_timeouts(&self) -> Plan {
        let lease = Duration::from_secs(60);
        self.broker.set_ack_timeout(lease * 10);
        Plan {
            lease,
            ..self.plan()
        }
    }

    /// Starts a worker and returns its number.
    pub fn start_worker(&mut self, options: impl Into<LaunchOptions>) -> usize {
        let number = self.workers.len();
        let worker = self.spawn(number, 0, options.into());
        self.workers.push(worker);
        number
    }

    /// Kills a worker and restarts it.
    pub fn kill_worker(&mut self, number: usize) {
        self.workers[number].kill();
        self.faults_injected += 1;
        self.restart_worker(number);
    }

    /// Starts a worker again with the same options. Kills it first if it still runs.
    pub fn restart_worker(&mut self, number: usize) {
        self.workers[number].kill();
        self.peak_memory = self.peak_memory.max(self.workers[number].peak_memory);
        let options = self.workers[number].options.clone();
        let restarts = self.workers[number].restarts + 1;
        self.workers[number] = self.spawn(number, restarts, options);
    }

    /// Whether enough messages were written and the fault occurred often enough.
    pub async fn is_done(&mut self) -> bool {
        if self.started.elapsed() > self.settings.progress_timeout() * 10 {
            let problem = format!(
                "timed out; the fault occurred only {} times",
                self.faults_injected
            );
            self.problems.push(problem + &self.logs.last_lines());
            return true;
        }
        if self.lacks_separation() {
            self.faults_injected = 0;
        }
        let progress = self.progress().await;
        let enough = i64::from(self.settings.messages);
        progress.is_some_and(|progress| progress.messages >= enough)
            && self.faults_injected >= self.min_faults
    }

    pub(super) fn lacks_separation(&self) -> bool {
        self.has_slow_consumer && self.count_in_logs(SEPARATED) == 0
    }

    /// Sleeps for a random time.
    pub async fn sleep_between(&mut self, min_millis: u64, max_millis: u64) {
        let millis = self.rng.u64(min_millis..=max_millis);
        tokio::time::sleep(Duration::from_millis(millis)).await;
    }

    /// Sleeps for a random time, and until there are new effects. On a slow machine, workers would otherwise be killed
    /// faster than they start.
    pub async fn work_between(&mut self, min_millis: u64, max_millis: u64) {
        let before = self.progress().await.unwrap_or_default().effects;
        self.sleep_between(min_millis, max_millis).await;
        self.wait_for_effects(before + EFFECTS_PER_KILL).await;
    }

    /// Waits until this number of events is committed.
    pub async fn wait_for_messages(&mut self, messages: i64) {
        self.wait_until("enough events are committed", |progress| {
            progress.messages >= messages
        })
        .await;
    }

    /// Waits until this number of effects is committed.
    pub async fn wait_for_effects(&mut self, effects: i64) {
        self.wait_until("enough events are handled", |progress| {
            progress.effects >= effects
        })
        .await;
    }

    /// Drains the outbox and shuts the workers down.
    pub async fn finish(&mut self) {
        self.drain().await;
        self.shut_down_workers().await;
    }

    /// Stops the writers and waits until all events are handled.
    pub async fn drain(&mut self) {
        self.stop_writers().await;
        // Transactions may still be open, so the counts must stay the same for a moment.
        let mut before = Progress::default();
        loop {
            self.wait_until("all events are handled", |progress| {
                progress.effects >= progress.messages
            })
            .await;
            let Some(now) = self.progress().await else {
                continue;
            };
            if now == before || !self.problems.is_empty() {
                break;
            }
            before = now;
            tokio::time::sleep(Duration::from_millis(300)).await;
        }
    }

    /// Shuts all workers down gracefully.
    pub async fn shut_down_workers(&mut self) {
        for number in 0..self.workers.len() {
            self.shut_down_worker(number).await;
            let peak_memory = self.workers[number].peak_memory;
            self.peak_memory = self.peak_memory.max(peak_memory);
        }
        self.workers.clear();
    }

    /// Shuts a worker down gracefully. A failure is a problem of the run.
    pub async fn shut_down_worker(&mut self, number: usize) {
        let worker = &mut self.workers[number];
        let problem = match worker.exit_status() {
            Some(status) => format!("a worker exited unexpectedly: {status}"),
            None if worker.shut_down().await => return,
            None => "a worker did not shut down gracefully".to_owned(),
        };
        self.problems.push(problem + &self.logs.last_lines());
    }

    pub async fn stop_writers(&mut self) {
        self.run_sql("UPDATE control SET writing = 0").await;
    }

    /// Runs SQL. Retries while the database is unavailable.
    pub async fn run_sql(&mut self, sql: &str) {
        let since = Instant::now();
        while let Err(error) = DB::try_run(&self.env.fixture.pool, sql).await {
            if since.elapsed() > self.settings.progress_timeout() {
                self.problems.push(format!("{sql}: {error}"));
                return;
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    /// Waits for a condition, until there is no progress for too long.
    pub async fn wait_until(&mut self, what: &str, condition: impl Fn(Progress) -> bool) {
        let (mut last, mut since) = (Progress::default(), Instant::now());
        loop {
            if let Some(progress) = self.progress().await {
                if condition(progress) {
                    return;
                }
                if progress != last {
                    (last, since) = (progress, Instant::now());
                }
            }
            if since.elapsed() > self.settings.progress_timeout() {
                let problem = format!("no progress while waiting until {what}: {last:?}");
                self.problems.push(problem + &self.logs.last_lines());
                return;
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    /// Waits until a query returns at least `min`, or the same number for too long. Returns the number.
    pub async fn wait_for_number(&mut self, sql: &str, min: i64) -> i64 {
        let (mut last, mut since) = (0, Instant::now());
        while since.elapsed() <= self.settings.progress_timeout() {
            match DB::try_number(&self.env.fixture.pool, sql).await {
                Ok(number) if number >= min => return number,
                Ok(number) if number != last => (last, since) = (number, Instant::now()),
                Ok(_) | Err(_) => {}
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        let problem = format!("`{sql}` stays at {last}, below {min}");
        self.problems.push(problem + &self.logs.last_lines());
        last
    }

    /// Number of log lines of the workers that contain the text.
    pub fn count_in_logs(&self, text: &str) -> u64 {
        self.logs.count(text)
    }

    /// The number of processes in which a message has taken this way.
    pub fn count_way(&self, way: &str) -> u64 {
        self.count_in_logs(&format!("{WAY_REACHED} `{way}`"))
    }

    /// Waits until a message has taken a way, while the writers commit up to `MAX_FOR_WAY` events.
    pub async fn wait_for_way(&mut self, way: &str) {
        while self.count_way(way) == 0 && self.problems.is_empty() {
            self.work_between(20, 50).await;
            if self
                .progress()
                .await
                .is_some_and(|now| now.messages > MAX_FOR_WAY)
            {
                let problem = format!("no worker has reached the way `{way}`");
                self.problems.push(problem + &self.logs.last_lines());
            }
        }
    }

    /// Reads the current progress; `None` if the database is unavailable.
    pub async fn progress(&mut self) -> Option<Progress> {
        let progress = counts::progress(&self.env.fixture.pool).await.ok()?;
        (self.on_progress)(progress);
        Some(progress)
    }

    /// Counts the effects. All workers must have ended.
    pub async fn into_result(mut self) -> RunResult {
        if self.faults_injected == 0 {
            self.problems.push("the fault never occurred".to_owned());
        }
        if self.lacks_separation() {
            self.problems
                .push("the slow consumer was never separated".to_owned());
        }
        if self.count_in_logs("handlers share no commits") > 0 {
            self.problems
                .push("a setting of the workers has ended shared commits".to_owned());
        }
        self.problems
            .extend(counts::dead_letters(&self.env.fixture).await);
        let repeats = match &self.address {
            BrokerAddress::Harness(_) => self.broker.repeats(),
            // Nothing sees its deliveries.
            BrokerAddress::Database => 0,
            BrokerAddress::Real { traffic_log, .. } => {
                let traffic = TrafficLog::new(traffic_log).read();
                let invented = counts::uncommitted(&self.env.fixture, &traffic.published).await;
                if invented > 0 {
                    let problem = format!("{invented} messages were published but never committed");
                    self.problems.push(problem);
                }
                traffic.republished + traffic.redelivered
            }
        };
        let counted = counts::count_effects(&self.env.fixture).await;
        RunResult {
            faults_injected: self.faults_injected,
            repeats,
            problems: self.problems,
            remark: self.remark,
            millis: u64::try_from(self.started.elapsed().as_millis()).unwrap_or(u64::MAX),
            peak_memory: self.peak_memory,
            ..counted
        }
    }

    /// The worker's choices don't come from `self.rng`, because the number of its earlier draws depends on timing.
    fn spawn(&self, number: usize, restarts: u64, mut options: LaunchOptions) -> Worker {
        let seed = self.settings.seed;
        options.plan.commits = self
            .commits
            .unwrap_or(Commits::choose(seed, number, restarts));
        let own_seed = Rng::with_seed(seed).u64(..) ^ ((number as u64) << 32) ^ restarts;
        if let BrokerAddress::Real { member, .. } = &mut options.plan.broker {
            *member = member.as_ref().map(|_| format!("worker-{number}"));
        }
        let log = self.logs.worker_path(number);
        let mut worker = Worker::spawn(&self.settings.program, options, own_seed, &log);
        worker.restarts = restarts;
        worker
    }
}
