//! Each cell of the fault matrix as a test, with fewer messages than in `cargo xtask faults`.
//! `tests/FAULTS.md` describes each cell.

#[cfg(feature = "all-tests")]
mod broken_on_purpose;
#[cfg(feature = "all-tests")]
mod on_database;
mod run;

use std::time::Duration;

use outbox_runtime::fault::Point;
use outbox_tests::faults::{Commits, Fault, FaultDb, Replication, soak};
use run::{assert_clean, check_fault, settings};

/// Creates a test for each database from a generic function.
macro_rules! on_both {
    ($($(#$mark:tt)? $name:ident),+ $(,)?) => {
        mod on_sqlite {
            outbox_tests::by_tier! { sqlite: $(
                ($(#$mark)?)
                #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
                async fn $name() {
                    super::$name::<sqlx::Sqlite>().await;
                }
            )+ }
        }

        mod on_postgres {
            outbox_tests::by_tier! { postgres: $(
                ($(#$mark)?)
                #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
                #[ignore = "needs PostgreSQL"]
                async fn $name() {
                    super::$name::<sqlx::Postgres>().await;
                }
            )+ }
        }

        #[cfg(feature = "mysql")]
        mod on_mysql {
            outbox_tests::by_tier! { mysql: $(
                ($(#$mark)?)
                #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
                #[ignore = "needs MySQL"]
                async fn $name() {
                    super::$name::<sqlx::MySql>().await;
                }
            )+ }
        }
    };
}
pub(crate) use on_both;

on_both!(
    #[mysql]
    killed_at_random,
    #[slow]
    killed_before_commit,
    killed_after_commit,
    #[slow]
    killed_before_publish,
    #[slow]
    killed_after_publish,
    #[slow]
    killed_before_settle,
    #[slow]
    killed_before_park,
    #[slow]
    killed_before_handle,
    #[slow]
    killed_before_ack,
    #[slow]
    killed_in_batches,
    #[slow]
    killed_in_single,
    killed_in_shared,
    #[slow]
    steps_fail,
    #[slow(mysql)]
    database_restarted,
    #[slow(mysql)]
    restore,
    #[slow(mysql)]
    connections_cut,
    #[slow]
    listener_cut,
    #[slow]
    broker_refuses,
    #[slow]
    broker_black_hole,
    #[slow]
    broker_restarted,
    #[slow]
    broker_down_at_start,
    #[slow]
    answers_lost,
    #[slow]
    slow_publish,
    #[slow]
    slow_handler,
    #[mysql]
    process_clocks,
    #[slow]
    poison,
    #[slow]
    relay_paused,
    shards_move,
    #[slow]
    shutdown_under_load,
    #[slow]
    rolling_deployment,
    #[slow]
    recovery_every_millisecond,
    #[slow]
    one_aggregate,
    #[slow]
    crowd,
    #[slow(mysql)]
    old_snapshot,
    #[slow]
    a_short_soak,
);

#[cfg(feature = "all-tests")]
#[path = ""]
mod slow {
    use super::*;

    #[cfg(feature = "brokers")]
    mod on_brokers;

    mod with_standby {
        #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
        #[ignore = "needs PostgreSQL"]
        async fn failover_synchronous_1() {
            super::failover_synchronous_1::<sqlx::Postgres>().await;
        }

        #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
        #[ignore = "needs PostgreSQL"]
        async fn failover_synchronous_3() {
            super::failover_synchronous_3::<sqlx::Postgres>().await;
        }

        #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
        #[ignore = "needs PostgreSQL"]
        async fn failover_asynchronous_1() {
            super::failover_asynchronous_1::<sqlx::Postgres>().await;
        }

        #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
        #[ignore = "needs PostgreSQL"]
        async fn failover_asynchronous_3() {
            super::failover_asynchronous_3::<sqlx::Postgres>().await;
        }
    }

    #[cfg(feature = "mysql")]
    mod with_replica_on_mysql {
        #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
        #[ignore = "needs MySQL"]
        async fn failover_synchronous_3() {
            super::failover_synchronous_3::<sqlx::MySql>().await;
        }

        #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
        #[ignore = "needs MySQL"]
        async fn failover_asynchronous_1() {
            super::failover_asynchronous_1::<sqlx::MySql>().await;
        }

        #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
        #[ignore = "needs MySQL"]
        async fn failover_asynchronous_3() {
            super::failover_asynchronous_3::<sqlx::MySql>().await;
        }
    }
}

#[cfg(feature = "all-tests")]
mod with_libfaketime {
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs libfaketime and PostgreSQL"]
    async fn database_clock_on_postgres() {
        super::database_clock::<sqlx::Postgres>().await;
    }

    mod slow {
        #[cfg(feature = "mysql")]
        #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
        #[ignore = "needs libfaketime and MySQL"]
        async fn database_clock_on_mysql() {
            crate::matrix::database_clock::<sqlx::MySql>().await;
        }

        #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
        #[ignore = "needs libfaketime"]
        async fn database_clock_on_sqlite() {
            crate::matrix::database_clock::<sqlx::Sqlite>().await;
        }
    }
}

async fn killed_at_random<DB: FaultDb>() {
    check_fault::<DB>(Fault::KilledAtRandom, 200).await;
}

async fn killed_before_commit<DB: FaultDb>() {
    check_fault::<DB>(Fault::KilledAt(Point::BeforeCommit), 100).await;
}

async fn killed_after_commit<DB: FaultDb>() {
    check_fault::<DB>(Fault::KilledAt(Point::AfterCommit), 100).await;
}

async fn killed_before_publish<DB: FaultDb>() {
    check_fault::<DB>(Fault::KilledAt(Point::BeforePublish), 200).await;
}

async fn killed_after_publish<DB: FaultDb>() {
    check_fault::<DB>(Fault::KilledAt(Point::AfterPublish), 200).await;
}

async fn killed_before_settle<DB: FaultDb>() {
    check_fault::<DB>(Fault::KilledAt(Point::BeforeSettle), 200).await;
}

async fn killed_before_park<DB: FaultDb>() {
    check_fault::<DB>(Fault::KilledAt(Point::BeforePark), 200).await;
}

async fn killed_before_handle<DB: FaultDb>() {
    check_fault::<DB>(Fault::KilledAt(Point::BeforeHandle), 100).await;
}

async fn killed_before_ack<DB: FaultDb>() {
    check_fault::<DB>(Fault::KilledAt(Point::BeforeAck), 100).await;
}

async fn killed_in_batches<DB: FaultDb>() {
    check_fault::<DB>(Fault::KilledIn(Commits::Batches), 200).await;
}

async fn killed_in_single<DB: FaultDb>() {
    check_fault::<DB>(Fault::KilledIn(Commits::Single), 200).await;
}

async fn killed_in_shared<DB: FaultDb>() {
    check_fault::<DB>(Fault::KilledIn(Commits::Shared), 200).await;
}

async fn steps_fail<DB: FaultDb>() {
    check_fault::<DB>(Fault::StepsFail, 300).await;
}

async fn database_restarted<DB: FaultDb>() {
    check_fault::<DB>(Fault::DatabaseRestarted, 200).await;
}

async fn failover_synchronous_1<DB: FaultDb>() {
    check_fault::<DB>(Fault::Failover(Replication::Synchronous, 1), 300).await;
}

async fn failover_synchronous_3<DB: FaultDb>() {
    check_fault::<DB>(Fault::Failover(Replication::Synchronous, 3), 300).await;
}

async fn failover_asynchronous_1<DB: FaultDb>() {
    check_fault::<DB>(Fault::Failover(Replication::Asynchronous, 1), 300).await;
}

async fn failover_asynchronous_3<DB: FaultDb>() {
    check_fault::<DB>(Fault::Failover(Replication::Asynchronous, 3), 100).await;
}

async fn restore<DB: FaultDb>() {
    check_fault::<DB>(Fault::Restore, 300).await;
}

async fn connections_cut<DB: FaultDb>() {
    check_fault::<DB>(Fault::ConnectionsCut, 200).await;
}

async fn listener_cut<DB: FaultDb>() {
    check_fault::<DB>(Fault::ListenerCut, 200).await;
}

async fn broker_refuses<DB: FaultDb>() {
    check_fault::<DB>(Fault::BrokerRefuses, 200).await;
}

async fn broker_black_hole<DB: FaultDb>() {
    check_fault::<DB>(Fault::BrokerBlackHole, 200).await;
}

async fn broker_restarted<DB: FaultDb>() {
    check_fault::<DB>(Fault::BrokerRestarted, 200).await;
}

async fn broker_down_at_start<DB: FaultDb>() {
    check_fault::<DB>(Fault::BrokerDownAtStart, 300).await;
}

async fn answers_lost<DB: FaultDb>() {
    check_fault::<DB>(Fault::AnswersLost, 300).await;
}

async fn slow_publish<DB: FaultDb>() {
    check_fault::<DB>(Fault::SlowPublish, 200).await;
}

async fn slow_handler<DB: FaultDb>() {
    check_fault::<DB>(Fault::SlowHandler, 200).await;
}

async fn process_clocks<DB: FaultDb>() {
    check_fault::<DB>(Fault::ProcessClocks, 200).await;
}

async fn database_clock<DB: FaultDb>() {
    check_fault::<DB>(Fault::DatabaseClock, 200).await;
}

async fn poison<DB: FaultDb>() {
    check_fault::<DB>(Fault::Poison, 1_000).await;
}

async fn relay_paused<DB: FaultDb>() {
    check_fault::<DB>(Fault::RelayPaused, 200).await;
}

async fn shards_move<DB: FaultDb>() {
    check_fault::<DB>(Fault::ShardsMove, 200).await;
}

async fn shutdown_under_load<DB: FaultDb>() {
    check_fault::<DB>(Fault::ShutdownUnderLoad, 200).await;
}

async fn rolling_deployment<DB: FaultDb>() {
    check_fault::<DB>(Fault::RollingDeployment, 200).await;
}

async fn recovery_every_millisecond<DB: FaultDb>() {
    check_fault::<DB>(Fault::Recovery, 300).await;
}

/// A thousand events of the writers, and one of the ledger for each.
async fn one_aggregate<DB: FaultDb>() {
    check_fault::<DB>(Fault::OneAggregate, 2_000).await;
}

async fn crowd<DB: FaultDb>() {
    check_fault::<DB>(Fault::Crowd, 300).await;
}

async fn old_snapshot<DB: FaultDb>() {
    check_fault::<DB>(Fault::OldSnapshot, 600).await;
}

async fn a_short_soak<DB: FaultDb>() {
    let result = soak::<DB>(settings(300), Duration::from_secs(20), &|_| {});
    assert_clean("soak", result.await);
}

/// Each cell of the matrix needs a test here.
#[test]
fn each_fault_has_its_test() {
    let source = include_str!("mod.rs");
    for fault in Fault::all() {
        let name = fault.name().replace('-', "_");
        assert!(source.contains(&format!("async fn {name}<")), "{name}");
    }
}
