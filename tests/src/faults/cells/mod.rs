//! The cells of the fault matrix that use the harness's own broker.

mod broker;
mod database;
mod history;
pub(super) mod killed;
pub(super) mod load;
mod relays;
mod releases;

use outbox_runtime::fault::Point;

use super::NotExercised;
use super::broker::BrokerMode;
use super::database::FaultDb;
use super::plan::Commits;
use super::run::{FaultRun, OnProgress, Settings};
use super::run_result::RunResult;
use super::standby::Replication;
use super::test_env::Requirement;

/// A fault. `tests/FAULTS.md` describes it for each database.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "FAULTS.md describes each fault")]
pub enum Fault {
    KilledAtRandom,
    KilledAt(Point),
    KilledIn(Commits),
    StepsFail,
    DatabaseRestarted,
    /// With this number of instances.
    Failover(Replication, u8),
    Restore,
    ConnectionsCut,
    ListenerCut,
    BrokerRefuses,
    BrokerBlackHole,
    BrokerRestarted,
    BrokerDownAtStart,
    AnswersLost,
    SlowPublish,
    SlowHandler,
    ProcessClocks,
    DatabaseClock,
    Poison,
    RelayPaused,
    ShardsMove,
    ShutdownUnderLoad,
    RollingDeployment,
    Recovery,
    OneAggregate,
    Crowd,
    OldSnapshot,
}

impl Fault {
    pub fn all() -> Vec<Self> {
        let mut all = vec![Self::KilledAtRandom];
        all.extend(Point::ALL.map(Self::KilledAt));
        all.extend(Commits::ALL.map(Self::KilledIn));
        all.extend([
            Self::StepsFail,
            Self::DatabaseRestarted,
            Self::Failover(Replication::Synchronous, 1),
            Self::Failover(Replication::Synchronous, 3),
            Self::Failover(Replication::Asynchronous, 1),
            Self::Failover(Replication::Asynchronous, 3),
            Self::Restore,
            Self::ConnectionsCut,
            Self::ListenerCut,
            Self::BrokerRefuses,
            Self::BrokerBlackHole,
            Self::BrokerRestarted,
            Self::BrokerDownAtStart,
            Self::AnswersLost,
            Self::SlowPublish,
            Self::SlowHandler,
            Self::ProcessClocks,
            Self::DatabaseClock,
            Self::Poison,
            Self::RelayPaused,
            Self::ShardsMove,
            Self::ShutdownUnderLoad,
            Self::RollingDeployment,
            Self::Recovery,
            Self::OneAggregate,
            Self::Crowd,
            Self::OldSnapshot,
        ]);
        all
    }

    /// The name on the command line.
    pub fn name(self) -> String {
        match self {
            Self::KilledAtRandom => "killed-at-random",
            Self::KilledAt(point) => return format!("killed-{point}"),
            Self::KilledIn(commits) => return format!("killed-in-{commits:?}").to_lowercase(),
            Self::StepsFail => "steps-fail",
            Self::DatabaseRestarted => "database-restarted",
            Self::Failover(replication, instances) => {
                return format!("failover-{replication:?}-{instances}").to_lowercase();
            }
            Self::Restore => "restore",
            Self::ConnectionsCut => "connections-cut",
            Self::ListenerCut => "listener-cut",
            Self::BrokerRefuses => "broker-refuses",
            Self::BrokerBlackHole => "broker-black-hole",
            Self::BrokerRestarted => "broker-restarted",
            Self::BrokerDownAtStart => "broker-down-at-start",
            Self::AnswersLost => "answers-lost",
            Self::SlowPublish => "slow-publish",
            Self::SlowHandler => "slow-handler",
            Self::ProcessClocks => "process-clocks",
            Self::DatabaseClock => "database-clock",
            Self::Poison => "poison",
            Self::RelayPaused => "relay-paused",
            Self::ShardsMove => "shards-move",
            Self::ShutdownUnderLoad => "shutdown-under-load",
            Self::RollingDeployment => "rolling-deployment",
            Self::Recovery => "recovery-every-millisecond",
            Self::OneAggregate => "one-aggregate",
            Self::Crowd => "crowd",
            Self::OldSnapshot => "old-snapshot",
        }
        .to_owned()
    }

    /// Default number of messages in `cargo xtask faults`.
    pub fn messages(self) -> u32 {
        match self {
            Self::Poison => 10_000,
            Self::OneAggregate | Self::OldSnapshot | Self::Crowd => 2_000,
            _ => 1_000,
        }
    }

    /// Whether the fault exists only for a database with a server.
    pub fn needs_standby(self) -> bool {
        self.requirement() == Requirement::Standby
    }

    fn requirement(self) -> Requirement {
        match self {
            Self::DatabaseRestarted | Self::Restore => Requirement::Restart,
            Self::Failover(..) => Requirement::Standby,
            Self::DatabaseClock => Requirement::Clock,
            _ => Requirement::None,
        }
    }

    /// Runs the fault on a new database and counts the effects.
    ///
    /// # Errors
    /// [`NotExercised`] if this machine can't run it.
    pub async fn run<DB: FaultDb>(
        self,
        settings: Settings,
        on_progress: &OnProgress<'_>,
    ) -> Result<RunResult, NotExercised> {
        let env = DB::create_env(self.requirement()).await?;
        let mut run = FaultRun::new(env, settings, on_progress).await;
        self.inject(&mut run).await;
        Ok(run.into_result().await)
    }

    /// Like [`run`](Self::run), with `DatabaseBroker`. The fault must need no other broker.
    ///
    /// # Errors
    /// [`NotExercised`] if this machine can't run it.
    pub async fn run_on_database<DB: FaultDb>(
        self,
        settings: Settings,
        has_slow_consumer: bool,
    ) -> Result<RunResult, NotExercised> {
        let env = DB::create_env(self.requirement()).await?;
        let mut run = FaultRun::new(env, settings, &|_| {}).await.on_database();
        run.has_slow_consumer = has_slow_consumer;
        self.inject(&mut run).await;
        Ok(run.into_result().await)
    }

    async fn inject<DB: FaultDb>(self, run: &mut FaultRun<'_, DB>) {
        match self {
            Self::KilledAtRandom => killed::at_random(run).await,
            Self::KilledAt(point) => killed::at_point(run, run.plan(), point).await,
            Self::KilledIn(commits) => killed::in_way(run, commits).await,
            Self::StepsFail => database::steps_fail(run, &every_step()).await,
            Self::DatabaseRestarted => database::restarted(run).await,
            Self::Failover(replication, instances) => {
                history::failover(run, replication, instances).await;
            }
            Self::Restore => history::restore(run).await,
            Self::ConnectionsCut => database::cut(run).await,
            Self::ListenerCut => database::listener_cut(run).await,
            Self::BrokerRefuses => broker::unavailable(run, BrokerMode::Rejecting).await,
            Self::BrokerBlackHole => broker::unavailable(run, BrokerMode::BlackHole).await,
            Self::BrokerRestarted => broker::restarted(run).await,
            Self::BrokerDownAtStart => broker::down_at_the_start(run).await,
            Self::AnswersLost => broker::lossy(run).await,
            Self::SlowPublish => broker::slow(run).await,
            Self::SlowHandler => broker::slow_handler(run).await,
            Self::ProcessClocks => database::skew_process_clocks(run).await,
            Self::DatabaseClock => database::skew_database_clock(run).await,
            Self::Poison => load::poison(run).await,
            Self::RelayPaused => relays::paused(run).await,
            Self::ShardsMove => relays::shards_move(run).await,
            Self::ShutdownUnderLoad => killed::shut_down(run).await,
            Self::RollingDeployment => releases::rolling_deployment(run).await,
            Self::Recovery => load::recovery(run).await,
            Self::OneAggregate => relays::one_aggregate(run).await,
            Self::Crowd => load::crowd(run).await,
            Self::OldSnapshot => load::snapshot(run).await,
        }
    }
}

/// Fault points that fail at different intervals without a common divisor.
fn every_step() -> String {
    let every = [17, 19, 7, 5, 3, 11, 13, 23];
    let rules = Point::ALL
        .iter()
        .zip(every)
        .map(|(point, every)| format!("{point}:fail:every-{every}"));
    rules.collect::<Vec<_>>().join(",")
}
