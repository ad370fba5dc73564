//! Queues that others have made, and limits of the connection.

use lapin::ExchangeKind;
use lapin::options::{ExchangeDeclareOptions, ExchangeDeleteOptions};
use lapin::types::FieldTable;
use outbox_runtime::broker::{RabbitMqBroker, Subscriber, Subscription};
use outbox_test_support::eventually;
use outbox_tests::brokers::RabbitMq;
use outbox_tests::brokers::suite::{BrokerEnv, Member, event};

use super::{channel, declare_queue, exchange, publish, rabbit, read_all};

#[tokio::test]
#[ignore = "needs RabbitMQ"]
async fn new_queues_are_quorum_queues_and_existing_ones_keep_their_type() {
    let env = BrokerEnv::<RabbitMq>::shared();
    // The server refuses other arguments than those of an existing queue.
    let declare = async |partition, queue_type, more: &[(&str, i32)]| {
        let declared = declare_queue(&env, ("group", partition), queue_type, more);
        declared.await.unwrap();
    };
    declare(0, "classic", &[]).await;
    declare(1, "quorum", &[]).await;
    let broker = rabbit(&env);
    drop(read_all(&broker, &["Happened"]).await);
    let mut reader = read_all(&broker, &["Happened"]).await;
    let messages = Vec::from_iter((0..40).map(|n| event("Happened", &n.to_string(), 1)));
    publish(&broker, &messages).await;
    for _ in &messages {
        reader.next().await.unwrap().unwrap().ack().await.unwrap();
    }
    declare(0, "classic", &[]).await;
    declare(1, "quorum", &[]).await;
    declare(2, "quorum", &[("x-delivery-limit", i32::MAX)]).await;
}

#[tokio::test]
#[ignore = "needs RabbitMQ"]
async fn a_queue_that_drops_messages_is_refused() {
    let env = BrokerEnv::<RabbitMq>::shared();
    let declared = declare_queue(&env, ("group", 0), "classic", &[("x-max-length", 5)]);
    declared.await.unwrap();
    let subscription = Subscription::new("group", ["Happened"]);
    let error = rabbit(&env).subscribe(subscription).await.err().unwrap();
    assert!(error.to_string().contains("x-max-length"), "{error}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs RabbitMQ"]
async fn two_channels_for_each_connection_are_enough() {
    let mut env = BrokerEnv::<RabbitMq>::shared();
    // The server closes a channel for this queue, and its number is used again.
    let declared = declare_queue(&env, ("group", 0), "classic", &[]);
    declared.await.unwrap();
    env.url += "?channel_max=2";
    let mut member = Member::join(&env.broker(), "group", &["Happened"]).await;
    let messages = Vec::from_iter((0..40).map(|n| event("Happened", &n.to_string(), 1)));
    publish(&rabbit(&env), &messages).await;
    assert_eq!(member.take_distinct(40).await.len(), 40);
}

#[tokio::test]
#[ignore = "needs RabbitMQ"]
async fn a_silent_host_does_not_delay_the_next_one_until_its_timeout() {
    let env = BrokerEnv::<RabbitMq>::shared();
    let silent = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let hosts = format!("{},127.0.0.1:", silent.local_addr().unwrap());
    let url = env.url.replace("127.0.0.1:", &hosts) + "?connection_timeout=600000";
    let broker = RabbitMqBroker::new(&url, env.options()).unwrap();
    let broker = broker.allow_unroutable(["Happened"]);
    publish(&broker, &[event("Happened", "1", 1)]).await;
}

mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "needs RabbitMQ"]
    async fn a_repeated_failure_to_restore_the_bindings_is_reported() {
        let env = BrokerEnv::<RabbitMq>::shared();
        let reader = read_all(&rabbit(&env), &["Happened"]).await;
        let (_connection, channel) = channel(&env).await;
        let name = exchange(&env);
        let delete =
            || channel.exchange_delete(name.as_str().into(), ExchangeDeleteOptions::default());
        delete().await.unwrap();
        let options = ExchangeDeclareOptions {
            durable: true,
            ..ExchangeDeclareOptions::default()
        };
        let (kind, arguments) = (ExchangeKind::Fanout, FieldTable::default());
        let declared = channel.exchange_declare(name.as_str().into(), kind, options, arguments);
        declared.await.unwrap();
        eventually!(reader.problem().is_some());
        let problem = reader.problem().unwrap();
        assert!(problem.contains(&format!("{name} exists with other settings")));
        delete().await.unwrap();
        eventually!(reader.problem().is_none());
    }
}
