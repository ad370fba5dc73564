use outbox_runtime::fault::Point;
use sqlx::Postgres;

use super::server::BrokerServer;
use super::{consumers, outages, publishing};
use crate::faults::cells::{killed, load};
use crate::faults::test_env::Requirement;
use crate::faults::{FaultDb, FaultRun, NotExercised, OnProgress, RunResult, Settings};

/// A fault with a real broker. `tests/FAULTS.md` describes it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "FAULTS.md describes each fault")]
pub enum BrokerFault {
    KilledAtRandom,
    KilledAt(Point),
    BrokerKilled,
    BrokerFrozen,
    BrokerDownAtStart,
    BrokerRefusesSome,
    ShardsMove,
    ConsumersMove,
    OneAggregate,
    Poison,
    HandlersPanic,
}

impl BrokerFault {
    pub const ALL: [Self; 14] = [
        Self::KilledAtRandom,
        Self::KilledAt(Point::AfterCommit),
        Self::KilledAt(Point::AfterPublish),
        Self::KilledAt(Point::BeforeHandle),
        Self::KilledAt(Point::BeforeAck),
        Self::BrokerKilled,
        Self::BrokerFrozen,
        Self::BrokerDownAtStart,
        Self::BrokerRefusesSome,
        Self::ShardsMove,
        Self::ConsumersMove,
        Self::OneAggregate,
        Self::Poison,
        Self::HandlersPanic,
    ];

    /// The name on the command line.
    pub fn name(self) -> String {
        match self {
            Self::KilledAtRandom => "killed-at-random",
            Self::KilledAt(point) => return format!("killed-{point}"),
            Self::BrokerKilled => "broker-killed",
            Self::BrokerFrozen => "broker-frozen",
            Self::BrokerDownAtStart => "broker-down-at-start",
            Self::BrokerRefusesSome => "broker-refuses-some",
            Self::ShardsMove => "shards-move",
            Self::ConsumersMove => "consumers-move",
            Self::OneAggregate => "one-aggregate",
            Self::Poison => "poison",
            Self::HandlersPanic => "handlers-panic",
        }
        .to_owned()
    }

    /// Default number of messages in `cargo xtask faults`.
    pub fn messages(self) -> u32 {
        match self {
            // A thousand events of the writers, and one of the ledger for each.
            Self::OneAggregate => 2_000,
            Self::Poison => 1_000,
            Self::KilledAt(_) => 200,
            _ => 400,
        }
    }

    /// Runs the fault on a new database and a running broker, and counts the effects.
    ///
    /// # Errors
    /// [`NotExercised`] if this machine can't run it.
    pub async fn run(
        self,
        server: &mut BrokerServer,
        settings: Settings,
        on_progress: &OnProgress<'_>,
    ) -> Result<RunResult, NotExercised> {
        let env = Postgres::create_env(Requirement::None).await?;
        let run = FaultRun::new(env, settings, on_progress).await;
        let mut run = run.with_broker(server.url());
        if server.requires_consumer_first() && self != Self::BrokerDownAtStart {
            create_consumer_group(&mut run).await;
        }
        self.inject(&mut run, server).await;
        server.ensure_running();
        Ok(run.into_result().await)
    }

    async fn inject(self, run: &mut FaultRun<'_, Postgres>, server: &mut BrokerServer) {
        match self {
            Self::KilledAtRandom => killed::at_random(run).await,
            Self::KilledAt(point @ (Point::BeforeHandle | Point::BeforeAck)) => {
                // A killed relay would publish again what was acknowledged too early, and hide the
                // loss.
                let consumer = run.plan().only_consumes();
                let mut others = run.plan();
                others.consumes = false;
                run.start_worker(others);
                killed::at_point(run, consumer, point).await;
            }
            Self::KilledAt(point) => killed::at_point(run, run.plan(), point).await,
            Self::BrokerKilled => outages::killed(run, server).await,
            Self::BrokerFrozen => outages::frozen(run, server).await,
            Self::BrokerDownAtStart => outages::down_at_the_start(run, server).await,
            Self::BrokerRefusesSome => publishing::refused(run).await,
            Self::ShardsMove => publishing::shards_move(run).await,
            Self::OneAggregate => publishing::one_aggregate(run, server).await,
            Self::ConsumersMove => consumers::moved(run).await,
            Self::Poison => load::poison(run).await,
            Self::HandlersPanic => consumers::panicking(run).await,
        }
    }
}

/// Starts a consumer first, because RabbitMQ keeps no messages for a group that does not exist yet.
async fn create_consumer_group(run: &mut FaultRun<'_, Postgres>) {
    let consumer = run.plan().only_consumes();
    run.start_worker(consumer);
    outages::wait_for_health(run, "the app is ready", 1).await;
    run.shut_down_workers().await;
}
