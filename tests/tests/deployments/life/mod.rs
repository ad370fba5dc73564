//! Plays the life of a service from a seed.
//!
//! The rule: each committed event has had its effects once and in order, or the status names the consumer that lacks
//! them. After the repairs, all effects exist. A life without a fault raises no alarm.
//!
//! To add a feature, give it a consumer in `program.rs`, or a step in `steps.rs`.
//!
//! The lives in `shapes` also take the consumers of their service from the seed. `crowd/` has their program and rules.

mod jobs;
mod old_worker;
mod payouts;
mod queues;
mod steps;

use std::path::Path;
use std::sync::Arc;

use outbox_runtime::broker::Broker;
use outbox_runtime::prelude::*;
use outbox_tests::Fixture;

use self::old_worker::OldWorker;
use self::steps::Life;
use crate::site::{Site, SiteDb};

/// Opens the broker of a process. `None` is the database broker.
type Brokers = Box<dyn Fn() -> Option<Arc<dyn Broker>>>;

fn database() -> Brokers {
    Box::new(|| None)
}

fn in_process() -> Brokers {
    Box::new(|| Some(Arc::new(InProcessBroker::new())))
}

#[cfg(feature = "brokers")]
fn real<B: outbox_tests::brokers::TestBroker + 'static>() -> Brokers {
    let env = outbox_tests::brokers::suite::BrokerEnv::<B>::shared();
    Box::new(move || Some(env.broker()))
}

fn seed_of(life: u64) -> u64 {
    outbox_test_support::seed()
        .wrapping_mul(1_000)
        .wrapping_add(life)
}

/// Each third life has no fault. On the database broker, a backlog and a long job each last through a deployment. The program `old` or a
/// worker of this release continues the job, and stays until the end. The last release gives up on some payouts.
async fn play<DB: SiteDb>(fixture: Fixture<DB>, brokers: Brokers, number: u64, old: Option<&Path>) {
    let seed = seed_of(number);
    println!("life {number}");
    let url = fixture.url.clone();
    let has_jobs = brokers().is_none();
    let mut successor = None;
    let mut old_process = None;
    let mut life = Life::new(
        Site::new(fixture).await,
        brokers,
        seed,
        !number.is_multiple_of(3),
    )
    .await;
    for release in 0..3 {
        let job = match has_jobs && release == 1 {
            true => Some(jobs::begin(&life.site).await),
            false => None,
        };
        life.deploy(release).await;
        if let Some(job) = job {
            old_process = old.map(|program| OldWorker::start(program, &url));
            successor = old
                .is_none()
                .then(|| jobs::worker(&life.site, &Arc::default()));
            jobs::deploy(&life.site, job).await;
        }
        if has_jobs && release == 0 {
            life.work_off_backlog().await;
        }
        if has_jobs && release == 2 {
            Box::pin(payouts::play(&mut life, seed)).await;
        }
        life.run_without_broker().await;
        for _ in 0..4 {
            life.step().await;
        }
    }
    life.settle().await;
    if has_jobs {
        jobs::check(&life.site).await;
    }
    old_process.into_iter().for_each(OldWorker::stop);
    if let Some(successor) = successor {
        successor.crash().await;
    }
    life.end().await;
}

macro_rules! lives {
    ($($(#[$attribute:meta])* $name:ident: $database:ident, $brokers:expr, $numbers:expr;)*) => {$(
        $(#[$attribute])*
        #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
        async fn $name() {
            for number in $numbers {
                Box::pin(play(outbox_tests::$database().await, $brokers, number, None)).await;
            }
        }
    )*};
}

lives! {
    on_sqlite: sqlite, in_process(), 1..2;
    #[ignore = "needs PostgreSQL"]
    on_postgres: postgres, in_process(), 2..4;
    database_on_sqlite: sqlite, database(), 4..5;
    #[ignore = "needs PostgreSQL"]
    database_on_postgres: postgres, database(), 5..6;
    #[cfg(feature = "mysql")]
    #[ignore = "needs MySQL"]
    on_mysql: mysql, in_process(), 8..9;
    #[cfg(feature = "mysql")]
    #[ignore = "needs MySQL"]
    database_on_mysql: mysql, database(), 9..10;
    #[cfg(feature = "nats")]
    #[ignore = "needs PostgreSQL and NATS"]
    on_nats: postgres, real::<outbox_tests::brokers::Nats>(), 7..8;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn database_on_postgres_behind_pooler() {
    outbox_tests::behind_pooler(async |fixture| Box::pin(play(fixture, database(), 6, None)).await)
        .await;
}

mod shapes {
    use fastrand::Rng;

    use crate::crowd::{Shape, play};

    macro_rules! lives {
        ($($(#[$attribute:meta])* $name:ident: $database:ident, $number:literal;)*) => {$(
            $(#[$attribute])*
            #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            async fn $name() {
                let shape = Shape::random(&mut Rng::with_seed(super::seed_of($number)));
                Box::pin(play(outbox_tests::$database().await, shape)).await;
            }
        )*};
    }

    lives! {
        #[ignore = "needs PostgreSQL"]
        first_on_postgres: postgres, 1;
        #[ignore = "needs PostgreSQL"]
        second_on_postgres: postgres, 2;
        #[ignore = "needs PostgreSQL"]
        third_on_postgres: postgres, 3;
        #[ignore = "needs PostgreSQL"]
        fourth_on_postgres: postgres, 4;
        #[ignore = "slow"]
        on_sqlite: sqlite, 5;
        #[cfg(feature = "mysql")]
        #[ignore = "needs MySQL"]
        on_mysql: mysql, 6;
    }
}

mod more {
    use super::*;

    #[ignore = "needs PostgreSQL"]
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn beside_version_0_1_28_on_postgres() {
        let old = old_worker::build();
        for number in 110..112 {
            Box::pin(play(
                outbox_tests::postgres().await,
                database(),
                number,
                Some(&old),
            ))
            .await;
        }
    }

    lives! {
        #[ignore = "slow"]
        on_sqlite: sqlite, in_process(), 10..16;
        #[ignore = "needs PostgreSQL"]
        on_postgres: postgres, in_process(), 20..29;
        #[ignore = "slow"]
        database_on_sqlite: sqlite, database(), 70..73;
        #[ignore = "needs PostgreSQL"]
        database_on_postgres: postgres, database(), 80..86;
        #[cfg(feature = "mysql")]
        #[ignore = "needs MySQL"]
        on_mariadb: mysql, in_process(), 90..96;
        #[cfg(feature = "mysql")]
        #[ignore = "needs MySQL"]
        database_on_mariadb: mysql, database(), 100..103;
        #[cfg(feature = "nats")]
        #[ignore = "needs PostgreSQL and NATS"]
        on_nats: postgres, real::<outbox_tests::brokers::Nats>(), 40..46;
        #[cfg(feature = "redis")]
        #[ignore = "needs PostgreSQL and Redis"]
        on_redis: postgres, real::<outbox_tests::brokers::Redis>(), 50..53;
        #[cfg(feature = "kafka")]
        #[ignore = "needs PostgreSQL and Kafka"]
        on_kafka: postgres, real::<outbox_tests::brokers::Kafka>(), 60..62;
    }
}
