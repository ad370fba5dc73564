//! `cargo xtask demo`: runs the example order-fulfilment-distributed on a real broker, kills its
//! processes and the broker, and checks that the databases of all services are consistent.

mod example;

use std::fmt::Write;
use std::path::PathBuf;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Result, anyhow, bail, ensure};
use outbox_servers::{Kind, Server, Setup};

use super::outcome_of;
use crate::cli::{DemoOptions, Policy};
use crate::process::{Interrupted, check_interrupted};
use crate::report::{Outcome, Report};
use crate::servers::Servers;
use crate::workspace::Workspace;
use example::Example;

const PROGRAM: &str = "order-fulfilment-distributed";
/// The average time between two kills. Orders are placed until the last kill.
const KILL_INTERVAL: Duration = Duration::from_millis(1_600);
/// How long a killed process or broker stays down, in milliseconds.
const DOWNTIME: std::ops::Range<u64> = 100..1_500;

/// The parameters of a run.
#[derive(Debug)]
struct Plan {
    /// PostgreSQL stands for the database broker.
    broker: Kind,
    orders: u32,
    /// How often a process is killed.
    kills: u32,
    kills_broker: bool,
    seed: u64,
    logs: Option<PathBuf>,
}

/// Runs the task; returns whether the databases are consistent and every process worked.
pub(crate) fn run(workspace: &Workspace, options: &DemoOptions) -> Result<bool> {
    let policy = Policy {
        require_all: true,
        no_install: options.no_install,
    };
    let plan = Plan {
        broker: options.broker,
        orders: options.orders,
        kills: if options.no_kill { 0 } else { options.kills },
        kills_broker: !options.no_kill,
        seed: options.seed.unwrap_or_else(|| fastrand::u64(..)),
        logs: options.logs.clone(),
    };
    let mut report = Report::new(policy.require_all);
    super::test::needs::find_build_libraries(policy, &mut report)?;
    report.step("build the example", || {
        outcome_of(
            workspace
                .cargo()
                .args(["build", "--quiet", "--package", PROGRAM]),
        )
    })?;
    if report.has_passed() {
        step(workspace, policy, &plan, &mut report)?;
    }
    Ok(report.finish())
}

/// A short run on each of the brokers. Cargo has built the program together with its tests.
pub(super) fn steps(
    workspace: &Workspace,
    policy: Policy,
    brokers: &[Kind],
    seed: u64,
    report: &mut Report,
) -> Result<()> {
    for &broker in brokers {
        let plan = Plan {
            broker,
            orders: 150,
            kills: 6,
            kills_broker: true,
            seed,
            logs: None,
        };
        step(workspace, policy, &plan, report)?;
    }
    Ok(())
}

fn step(workspace: &Workspace, policy: Policy, plan: &Plan, report: &mut Report) -> Result<()> {
    let mut kinds = vec![Kind::Postgres, plan.broker];
    kinds.dedup();
    let servers = Servers::start(&kinds, Setup::default(), workspace, policy, report)?;
    report.step(&format!("demo on {}", plan.broker), || {
        let mut running = servers.running;
        let is_complete = running.len() == kinds.len();
        let Some((postgres, brokers)) = running.split_first_mut().filter(|_| is_complete) else {
            return Ok(Outcome::NotExercised("a server is missing".to_owned()));
        };
        let mut rng = fastrand::Rng::with_seed(plan.seed);
        let orders = orders(plan.orders, &mut rng);
        let addresses = [
            postgres.url(),
            brokers.first().map_or("database://", Server::url),
        ];
        let mut example = Example::new(workspace, plan, addresses, &orders)?;
        let started = Instant::now();
        match run_scenario(&mut example, brokers.first_mut(), plan, &mut rng) {
            Ok(()) => {}
            Err(error) if error.is::<Interrupted>() => return Err(error),
            Err(error) => bail!(
                "{error:#} (repeat with --seed {}){}",
                plan.seed,
                example.logs()
            ),
        }
        let (orders, seconds) = (plan.orders, started.elapsed().as_secs());
        Ok(Outcome::Passed(format!(
            "{orders} orders in {seconds} s, all databases are consistent"
        )))
    })?;
    Ok(())
}

/// Places orders, kills processes and the broker, and checks the databases.
fn run_scenario(
    example: &mut Example,
    broker: Option<&mut Server>,
    plan: &Plan,
    rng: &mut fastrand::Rng,
) -> Result<()> {
    println!(
        "{} orders, {} kills, seed {}",
        plan.orders, plan.kills, plan.seed
    );
    example.start_all()?;
    let broker_downtime = Duration::from_millis(rng.u64(DOWNTIME));
    thread::scope(|scope| {
        // In parallel, because RabbitMQ takes seconds to restart.
        let broker = broker.filter(|_| plan.kills_broker).map(|broker| {
            scope.spawn(move || -> Result<()> {
                sleep(KILL_INTERVAL * plan.kills / 2)?;
                println!("killed {} for {broker_downtime:?}", broker.kind());
                broker.kill();
                sleep(broker_downtime)?;
                Ok(broker.run()?)
            })
        });
        for _ in 0..plan.kills {
            let downtime = Duration::from_millis(rng.u64(DOWNTIME));
            let before = KILL_INTERVAL
                .mul_f64(0.5 + rng.f64())
                .saturating_sub(downtime);
            example.run_for(before)?;
            example.kill_one(rng, downtime)?;
        }
        let restarted = broker.map_or(Ok(Ok(())), thread::ScopedJoinHandle::join);
        restarted.map_err(|_| anyhow!("the restart of the broker panicked"))?
    })?;
    example.wait_until_done()?;
    let (summary, is_consistent) = example.reconcile()?;
    println!("{summary}");
    example.stop()?;
    ensure!(
        is_consistent,
        "the databases of the services are inconsistent"
    );
    Ok(())
}

/// Sleeps, and returns an error as soon as the task is interrupted.
fn sleep(time: Duration) -> Result<()> {
    let started = Instant::now();
    while started.elapsed() < time {
        check_interrupted()?;
        thread::sleep(Duration::from_millis(20));
    }
    Ok(())
}

/// A CSV file with random orders.
///
/// The numbers of articles and customers grow with the orders, so that some orders always exceed the
/// stock or the credit.
fn orders(orders: u32, rng: &mut fastrand::Rng) -> String {
    let (articles, customers) = ((orders / 12).max(1), (orders / 6).max(1));
    let mut text = "order_id,customer_id,sku,quantity,unit_price_cents\n".to_owned();
    for order in 1..=orders {
        let (customer, article) = (rng.u32(1..=customers), rng.u32(1..=articles));
        let (quantity, price) = (rng.u32(1..=9), rng.u32(500..=25_000));
        let _infallible = writeln!(
            text,
            "order-{order:06},C-{customer:05},SKU-{article:05},{quantity},{price}"
        );
    }
    text
}
