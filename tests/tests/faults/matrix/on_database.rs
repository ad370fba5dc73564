//! The cells that need no other broker, with `DatabaseBroker`.

use outbox_runtime::fault::Point;
use outbox_tests::faults::{Fault, FaultDb, Replication};

use super::run::{assert_clean, settings};

async fn check<DB: FaultDb>(fault: Fault, messages: u32) {
    assert_clean(
        &fault.name(),
        fault.run_on_database::<DB>(settings(messages), false).await,
    );
}

macro_rules! cells {
    ($($(#$mark:tt)? $name:ident: $fault:expr, $messages:literal;)*) => {
        super::on_both!($($(#$mark)? $name),*);

        $(async fn $name<DB: FaultDb>() {
            check::<DB>($fault, $messages).await;
        })*
    };
}

cells! {
    #[mysql]
    killed_at_random: Fault::KilledAtRandom, 200;
    #[slow]
    killed_before_settle: Fault::KilledAt(Point::BeforeSettle), 100;
    #[slow]
    killed_before_handle: Fault::KilledAt(Point::BeforeHandle), 100;
    #[slow]
    killed_before_ack: Fault::KilledAt(Point::BeforeAck), 100;
    #[slow]
    steps_fail: Fault::StepsFail, 200;
    #[slow]
    database_restarted: Fault::DatabaseRestarted, 200;
    #[slow]
    restore: Fault::Restore, 200;
    #[slow]
    connections_cut: Fault::ConnectionsCut, 200;
    #[slow]
    poison: Fault::Poison, 500;
    #[slow]
    shutdown_under_load: Fault::ShutdownUnderLoad, 200;
    #[slow]
    rolling_deployment: Fault::RollingDeployment, 200;
    #[slow]
    crowd: Fault::Crowd, 300;
}

mod slow {
    use super::*;

    /// On SQLite, a slow handler stops the writers, so no backlog forms.
    macro_rules! during_a_backlog {
        ($($(#[$attribute:meta])* $name:ident: $database:ident, $fault:expr;)*) => {$(
            $(#[$attribute])*
            #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            async fn $name() {
                let ended = $fault.run_on_database::<sqlx::$database>(settings(200), true);
                assert_clean(stringify!($name), ended.await);
            }
        )*};
    }

    during_a_backlog! {
        #[ignore = "needs PostgreSQL"]
        killed_in_backlog_on_postgres: Postgres, Fault::KilledAtRandom;
        #[ignore = "needs PostgreSQL"]
        steps_fail_in_backlog_on_postgres: Postgres, Fault::StepsFail;
        #[ignore = "needs PostgreSQL"]
        restore_in_backlog_on_postgres: Postgres, Fault::Restore;
        #[ignore = "needs PostgreSQL"]
        failover_in_backlog_on_postgres: Postgres, Fault::Failover(Replication::Asynchronous, 3);
        #[cfg(feature = "mysql")]
        #[ignore = "needs MySQL"]
        killed_in_backlog_on_mysql: MySql, Fault::KilledAtRandom;
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn failover_synchronous_on_postgres() {
        check::<sqlx::Postgres>(Fault::Failover(Replication::Synchronous, 3), 200).await;
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn failover_asynchronous_on_postgres() {
        check::<sqlx::Postgres>(Fault::Failover(Replication::Asynchronous, 3), 200).await;
    }

    #[cfg(feature = "mysql")]
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs MySQL"]
    async fn failover_asynchronous_on_mysql() {
        check::<sqlx::MySql>(Fault::Failover(Replication::Asynchronous, 3), 200).await;
    }
}
