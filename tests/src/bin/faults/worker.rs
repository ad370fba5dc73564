use std::env;
use std::io::Read;
use std::process::ExitCode;
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use outbox_runtime::app::{App, AppError, RunningApp};
use outbox_runtime::backoff::Backoff;
use outbox_runtime::broker::{Broker, DatabaseBroker};
use outbox_runtime::health::{HealthHandle, Readiness};
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::relay::RelayOptions;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_runtime::{Clock, Outbox, fault};
use outbox_tests::faults::{BrokerAddress, BrokerClient, Commits, PLAN, Plan, TrafficLog};
use tokio::signal::unix::{SignalKind, signal};
use tokio::task::JoinSet;
use tracing::Level;
use tracing_subscriber::filter::Targets;
use tracing_subscriber::prelude::*;

use crate::handlers::{HandlerFaults, WorkerDb};
use crate::publisher::TestPublisher;
use crate::subscriber::TestSubscriber;
use crate::ways::WayLog;
use crate::writers::write;

/// Runs a worker until SIGTERM.
pub(crate) async fn run() -> ExitCode {
    end_with_parent();
    tracing_subscriber::fmt()
        .with_writer(std::io::stderr)
        .with_ansi(false)
        .finish()
        .with(
            Targets::new()
                .with_default(Level::WARN)
                .with_target("outbox_runtime::database_broker", Level::INFO),
        )
        .init();
    metrics::set_global_recorder(WayLog::default()).expect("the first recorder");
    fault::install_from_env().expect("valid fault points");
    let plan = env::var(PLAN).expect("a plan");
    let plan: Plan = serde_json::from_str(&plan).expect("a plan");
    #[cfg(feature = "mysql")]
    if plan.url.starts_with("mysql") {
        return work::<sqlx::MySql>(plan).await;
    }
    if plan.url.starts_with("postgres") {
        work::<sqlx::Postgres>(plan).await
    } else {
        work::<sqlx::Sqlite>(plan).await
    }
}

/// Exits when the parent process ends.
fn end_with_parent() {
    std::thread::spawn(|| {
        let mut nothing = [0];
        while matches!(std::io::stdin().read(&mut nothing), Ok(1..)) {}
        std::process::abort();
    });
}

async fn work<DB: WorkerDb>(plan: Plan) -> ExitCode {
    let mut terminated = signal(SignalKind::terminate()).expect("a signal handler");
    let starting = async {
        loop {
            // The database may be unavailable.
            match start::<DB>(&plan).await {
                Ok(started) => return started,
                Err(error) => tracing::warn!(%error, "the start failed and is retried"),
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    };
    let (outbox, app) = tokio::select! {
        started = starting => started,
        _ = terminated.recv() => return ExitCode::SUCCESS,
    };
    let mut writing = JoinSet::new();
    writing.spawn(log_health(app.health()));
    if plan.cleans {
        writing.spawn(clean(outbox.clone()));
    }
    for number in 0..plan.writers {
        writing.spawn(write(outbox.clone(), plan.clone(), number));
    }
    terminated.recv().await;
    writing.shutdown().await;
    match app.shutdown().await {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            tracing::error!(%error, "the shutdown failed");
            ExitCode::from(3)
        }
    }
}

/// Logs each change of the health.
async fn log_health(health: HealthHandle) {
    let word = |readiness: &Readiness| match readiness {
        Readiness::Ready => "ready",
        Readiness::Degraded { .. } => "degraded",
        _ => "not ready",
    };
    let mut last = "";
    loop {
        let readiness = health.wait_for_readiness(|now| word(now) != last).await;
        last = word(&readiness);
        tracing::warn!("the app is {readiness}");
    }
}

/// Removes finished rows continuously.
async fn clean<DB: WorkerDb>(outbox: Outbox<DB>) {
    let keep = Keep::for_age(Duration::ZERO);
    let retention = Retention::new()
        .outbox(keep)
        .journal(keep)
        .chunk(500)
        .pause(Duration::from_millis(1))
        .archive();
    let cleaner = Cleaner::new(outbox, retention).expect("valid retention options");
    loop {
        if let Err(error) = cleaner.clean_once().await {
            let cause = std::error::Error::source(&error).map(ToString::to_string);
            let cause = cause.unwrap_or_default();
            // Another process held SQLite's lock for too long. The next round continues here.
            match cause.contains("database is locked") {
                true => tracing::warn!(cause, "retention could not lock the database"),
                false => tracing::warn!(%error, cause, "a retention round failed"),
            }
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

async fn start<DB: WorkerDb>(plan: &Plan) -> Result<(Outbox<DB>, RunningApp), AppError> {
    let pool = DB::open(&plan.url).await;
    let pool = pool.map_err(|source| {
        AppError::Database(outbox_runtime::Error::Database {
            operation: "connecting",
            source,
        })
    })?;
    let offset = Duration::from_secs(plan.clock_offset.unsigned_abs());
    let is_ahead = plan.clock_offset >= 0;
    let clock = Clock::new(move || match is_ahead {
        true => SystemTime::now() + offset,
        false => SystemTime::now() - offset,
    });
    let outbox = Outbox::builder("faults", pool).clock(clock).build();
    let outbox = outbox.expect("valid names");
    let faults = HandlerFaults::new(plan);
    let backoff = Backoff::new(Duration::from_millis(2), Duration::from_millis(100));
    let relay = RelayOptions::default()
        .lease(plan.lease)
        .publish_timeout(plan.publish_timeout)
        .poll_interval(plan.poll / 10, plan.poll)
        .batch_size(20)
        .backoff(backoff);
    let mut timers = fault::Timers::default();
    let mut consumer = ConsumerOptions::new();
    let mut batch = 8;
    if plan.has_slow_consumer {
        timers.separate_after = Duration::from_millis(100);
        // The slow consumer then handles at most ten messages a second, so it falls behind even slow writers.
        // Its batches take less than the second after which it would count as stalled.
        (consumer, batch) = (consumer.concurrency(3), 4);
    }
    let consumer = consumer.timers(timers);
    let consumer = match plan.commits {
        Commits::Batches => consumer.batch_all(batch),
        Commits::Single => consumer.batch_all(1),
        Commits::Shared => consumer.timers(outbox_tests::always_sharing(timers)),
    };
    let consumer = consumer
        .poll_interval(plan.poll)
        .lease(plan.lease)
        .broker_timeout(plan.publish_timeout)
        .backoff(backoff);
    let app = App::new(outbox.clone());
    let app = match connect(plan) {
        None => app.broker(DatabaseBroker::new(&outbox)),
        Some((broker, traffic_log)) => app
            .publisher(TestPublisher {
                broker: Arc::clone(&broker),
                traffic_log: traffic_log.clone(),
                sabotage: plan.sabotage,
            })
            .subscriber(TestSubscriber {
                broker,
                traffic_log,
                sabotage: plan.sabotage,
            }),
    };
    let mut app = app
        .state(faults)
        .relay_options(relay)
        .consumer_options(consumer)
        .shutdown_deadline(Duration::from_secs(20));
    if !plan.relays {
        app = app.without_relay();
    }
    if !plan.consumes {
        app = app.without_consumers();
    }
    if plan.is_old_release {
        app = app.select_consumers(|consumer| consumer != "faults.audit");
    }
    Ok((outbox, app.start().await?))
}

/// A broker, with a traffic log if it is a real one.
type Connected = (Arc<dyn Broker>, Option<Arc<TrafficLog>>);

/// Connects to the broker. `None` for the database.
fn connect(plan: &Plan) -> Option<Connected> {
    Some(match &plan.broker {
        BrokerAddress::Database => return None,
        BrokerAddress::Harness(address) => (Arc::new(BrokerClient::new(address)), None),
        #[cfg(feature = "brokers")]
        BrokerAddress::Real {
            url,
            namespace,
            member,
            traffic_log,
        } => {
            // Shorter than the relay's own timeout.
            let confirm_within = plan.publish_timeout * 2 / 3;
            let broker = outbox_tests::faults::real::open_broker(
                url,
                namespace,
                member.as_deref(),
                confirm_within,
            );
            let broker = broker.expect("a valid broker URL");
            (broker, Some(Arc::new(TrafficLog::new(traffic_log))))
        }
        #[cfg(not(feature = "brokers"))]
        BrokerAddress::Real { .. } => panic!("built without brokers"),
    })
}
