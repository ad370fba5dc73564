//! Some cells for each real broker, and tests that the counts detect a broken guarantee. `cargo
//! xtask faults` runs all cells.

use outbox_runtime::fault::Point;
use outbox_tests::faults::real::{BrokerFault, BrokerServer};

use crate::matrix::run::{assert_clean, settings};

/// Creates a test for each broker from a function that takes its name.
macro_rules! on_each_broker {
    ($($name:ident),+ $(,)?) => {
        on_each_broker!(@of nats "nats" $($name)+);
        on_each_broker!(@of kafka "kafka" $($name)+);
        on_each_broker!(@of rabbitmq "rabbitmq" $($name)+);
        on_each_broker!(@of redis "redis" $($name)+);
    };
    (@of $broker:ident $feature:literal $($name:ident)+) => {
        #[cfg(feature = $feature)]
        mod $broker {
            $(#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            #[ignore = "needs a broker and PostgreSQL"]
            async fn $name() {
                super::$name($feature).await;
            })+
        }
    };
}

on_each_broker!(
    a_killed_broker_loses_and_repeats_nothing,
    a_killed_handler_leaves_no_partial_effect,
    a_rejected_message_blocks_no_other_aggregate,
);

async fn a_killed_broker_loses_and_repeats_nothing(broker: &str) {
    check_fault(broker, BrokerFault::BrokerKilled, 200).await;
}

async fn a_killed_handler_leaves_no_partial_effect(broker: &str) {
    check_fault(broker, BrokerFault::KilledAt(Point::BeforeHandle), 100).await;
}

async fn a_rejected_message_blocks_no_other_aggregate(broker: &str) {
    check_fault(broker, BrokerFault::BrokerRefusesSome, 200).await;
}

async fn check_fault(broker: &str, fault: BrokerFault, messages: u32) {
    let name = format!("{broker}: {}", fault.name());
    let ended = match BrokerServer::start(broker) {
        Ok(mut server) => fault.run(&mut server, settings(messages), &|_| {}).await,
        Err(why) => Err(why),
    };
    assert_clean(&name, ended);
}

/// What counts the messages is the same for each broker, so one broker is enough.
#[cfg(feature = "nats")]
mod sabotage_on_nats {
    use outbox_tests::faults::{RunResult, Sabotage};

    use super::*;
    use crate::matrix::run::assert_not_clean;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs NATS and PostgreSQL"]
    async fn a_message_confirmed_before_it_is_stored_counts_as_lost() {
        let fault = BrokerFault::BrokerKilled;
        let result = run_sabotaged(fault, Sabotage::ConfirmsOnHope).await;
        assert!(result.lost > 0, "{result:#?}");
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs NATS and PostgreSQL"]
    async fn a_message_acknowledged_before_the_commit_counts_as_lost() {
        let fault = BrokerFault::KilledAt(Point::BeforeHandle);
        let result = run_sabotaged(fault, Sabotage::AcksBeforeCommit).await;
        // The relay may publish a message again after the kill. Then it is late instead of lost.
        assert!(result.lost + result.out_of_order > 0, "{result:#?}");
        assert_eq!((result.duplicated, result.torn), (0, 0), "{result:#?}");
    }

    async fn run_sabotaged(fault: BrokerFault, sabotage: Sabotage) -> RunResult {
        let mut settings = settings(200);
        settings.sabotage = Some(sabotage);
        let ended = match BrokerServer::start("nats") {
            Ok(mut server) => fault.run(&mut server, settings, &|_| {}).await,
            Err(why) => Err(why),
        };
        assert_not_clean("nats", ended)
    }
}
