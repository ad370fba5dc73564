//! What RabbitMQ says to a publisher.

use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::time::Duration;

use lapin::options::{
    BasicGetOptions, ConfirmSelectOptions, ExchangeDeleteOptions, QueueBindOptions,
    QueueDeclareOptions, QueueDeleteOptions,
};
use lapin::types::{AMQPValue, FieldTable};
use outbox_runtime::broker::{ContentMode, PublishError, Publisher, QueueType, RabbitMqBroker};
use outbox_runtime::dead_letters::Note;
use outbox_runtime::relay::Relay;
use outbox_servers::Setup;
use outbox_test_support::eventually;
use outbox_tests::brokers::RabbitMq;
use outbox_tests::brokers::suite::{BrokerEnv, Member, event};
use outbox_tests::{insert_events, quick, sqlite};

use super::{channel, exchange, publish, rabbit, read_all};

/// Many messages in one call, so that returns and confirmations come together. Each aggregate has events of both
/// types.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs RabbitMQ"]
async fn events_without_a_subscription_do_not_stop_their_aggregate() {
    let env = BrokerEnv::<RabbitMq>::shared();
    let broker = rabbit(&env).unroutable_after(Duration::ZERO);
    let mut reader = read_all(&broker, &["Read"]).await;
    let mut messages = Vec::new();
    for sequence in 1..=15_i64 {
        for aggregate in 0..60_i64 {
            let event_type = match (aggregate + sequence) % 3 {
                0 => "Unread",
                _ => "Read",
            };
            messages.push(event(event_type, &aggregate.to_string(), sequence));
        }
    }
    let mut unread = 0;
    while !messages.is_empty() {
        let mut results = broker.publish(&messages).await.into_iter();
        messages.retain(|message| {
            let event_type = message.metadata.event_type.as_str();
            match results.next().unwrap() {
                Ok(()) => assert_eq!(event_type, "Read"),
                Err(PublishError::NoSubscription) => {
                    assert_eq!(event_type, "Unread");
                    unread += 1;
                }
                Err(error) => {
                    assert!(error.is_withheld(), "{error}");
                    return true;
                }
            }
            false
        });
    }
    assert_eq!(unread, 300);
    let mut last = BTreeMap::new();
    for _ in 0..600 {
        let delivery = reader.next().await.unwrap().unwrap();
        let aggregate = delivery.message.metadata.aggregate.clone().unwrap();
        let last = last.entry(aggregate.aggregate_id).or_insert(0);
        assert!(
            aggregate.sequence > *last,
            "{} after {last}",
            aggregate.sequence
        );
        *last = aggregate.sequence;
        delivery.ack().await.unwrap();
    }
}

#[tokio::test]
#[ignore = "needs RabbitMQ"]
async fn events_that_may_have_no_consumer_are_not_reported() {
    let env = BrokerEnv::<RabbitMq>::shared();
    let broker = rabbit(&env);
    let _reader = read_all(&broker, &["Read"]).await;
    let messages = [event("Unread", "1", 1), event("Other", "2", 1)];
    let broker = broker
        .allow_unroutable(["Unread"])
        .unroutable_after(Duration::ZERO);
    let results = broker.publish(&messages).await;
    assert!(results[0].is_ok(), "{results:?}");
    assert!(has_no_subscription(&results[1]), "{results:?}");
}

fn has_no_subscription(result: &Result<(), PublishError>) -> bool {
    matches!(result, Err(PublishError::NoSubscription))
}

fn is_waiting(result: &Result<(), PublishError>) -> bool {
    let error = result.as_ref().unwrap_err();
    error.is_destination_missing()
}

/// Even if the exchange exists, consumers in other processes may be about to bind.
#[tokio::test]
#[ignore = "needs RabbitMQ"]
async fn queues_are_waited_for_behind_an_exchange_that_any_relay_declared() {
    let env = BrokerEnv::<RabbitMq>::shared();
    let relays = [rabbit(&env), rabbit(&env)];
    let message = event("Happened", "1", 1);
    for relay in &relays {
        let results = relay.publish(std::slice::from_ref(&message)).await;
        assert!(is_waiting(&results[0]), "{results:?}");
        let text = results[0].as_ref().unwrap_err().to_string();
        for part in ["Happened", &exchange(&env)] {
            assert!(text.contains(part), "{text}");
        }
        assert!(!text.contains(&message.payload), "{text}");
    }
    let mut reader = read_all(&rabbit(&env), &["Happened"]).await;
    for relay in &relays {
        publish(relay, std::slice::from_ref(&message)).await;
        let delivery = reader.next().await.unwrap().unwrap();
        assert_eq!(delivery.message, message);
        delivery.ack().await.unwrap();
    }
}

#[tokio::test]
#[ignore = "needs RabbitMQ"]
async fn an_event_without_a_queue_is_retried_for_a_time_that_starts_again_after_a_success() {
    let env = BrokerEnv::<RabbitMq>::shared();
    let broker = rabbit(&env).unroutable_after(Duration::from_millis(1_500));
    let is_retried = async |event_type: &str| {
        let results = broker.publish(&[event(event_type, "1", 1)]).await;
        assert!(is_waiting(&results[0]) || has_no_subscription(&results[0]));
        is_waiting(&results[0])
    };
    assert!(is_retried("Happened").await);
    eventually!(!is_retried("Happened").await, "the time is over");
    // Each event type has its own time.
    assert!(is_retried("Paid").await);
    drop(read_all(&broker, &["Happened"]).await);
    publish(&broker, &[event("Happened", "1", 1)]).await;
    let (_connection, channel) = channel(&env).await;
    for partition in 0..4 {
        let queue = format!("{}.group.{partition}", exchange(&env));
        let deleted = channel.queue_delete(queue.into(), QueueDeleteOptions::default());
        deleted.await.unwrap();
    }
    assert!(is_retried("Happened").await);
    // The group had no other queues, so its subscription has ended.
    eventually!(!is_retried("Happened").await, "the time is over");
}

/// The queues lose their bindings with the exchange, while no instance of the group is running.
#[tokio::test]
#[ignore = "needs RabbitMQ"]
async fn an_event_with_a_subscription_is_retried_until_its_queues_are_bound() {
    let env = BrokerEnv::<RabbitMq>::shared();
    let broker = rabbit(&env).unroutable_after(Duration::ZERO);
    drop(read_all(&broker, &["Happened"]).await);
    let (_connection, channel) = channel(&env).await;
    let deleted = channel.exchange_delete(exchange(&env).into(), ExchangeDeleteOptions::default());
    deleted.await.unwrap();
    let messages = [event("Happened", "1", 1), event("Unread", "2", 1)];
    for _ in 0..20 {
        let results = broker.publish(&messages).await;
        assert!(is_waiting(&results[0]), "{results:?}");
        assert!(has_no_subscription(&results[1]), "{results:?}");
    }
    let mut reader = read_all(&broker, &["Happened"]).await;
    publish(&broker, &messages[..1]).await;
    let delivery = reader.next().await.unwrap().unwrap();
    assert_eq!(delivery.message, messages[0]);
    delivery.ack().await.unwrap();
}

/// RabbitMQ has dropped them, because no group had subscribed.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs RabbitMQ"]
async fn a_later_group_gets_earlier_events_from_the_outbox() {
    let env = BrokerEnv::<RabbitMq>::shared();
    let fixture = sqlite().await;
    for aggregate in 0..10 {
        let events = insert_events(&format!("a{aggregate}"), 1..=5);
        fixture.run_sql(&events).await;
    }
    let broker = rabbit(&env).unroutable_after(Duration::ZERO);
    let relay = Relay::new(fixture.outbox.clone(), broker.clone());
    let relay = relay.with_options(quick()).unwrap();
    let health = relay.health();
    let relay = tokio::spawn(async move { relay.run_until(std::future::pending()).await });
    let position = "SELECT min(position) FROM outbox_shard";
    eventually!(
        fixture.number(position).await == 50,
        "all events count as published"
    );
    let parked = "SELECT count(*) FROM outbox_parked";
    assert_eq!(fixture.number(parked).await, 0);
    let health = health.get().to_string();
    assert!(health.contains("Happened"), "{health}");

    let mut reader = read_all(&broker, &["Happened"]).await;
    let republish = fixture.outbox.republish("later").of_other_service("other");
    let note = Note::new("ada", "a new consumer").unwrap();
    assert_eq!(republish.finish(&note).await.unwrap().events, 50);
    let mut last = BTreeMap::new();
    for _ in 0..50 {
        let delivery = reader.next().await.unwrap().unwrap();
        let aggregate = delivery.message.metadata.aggregate.clone().unwrap();
        let last = last.entry(aggregate.aggregate_id).or_insert(0);
        *last += 1;
        assert_eq!(aggregate.sequence, *last);
        delivery.ack().await.unwrap();
    }
    assert_eq!(last.len(), 10);
    relay.abort();
}

#[tokio::test]
#[ignore = "needs RabbitMQ"]
async fn names_and_headers_above_the_limits_of_amqp_fail_permanently() {
    let env = BrokerEnv::<RabbitMq>::shared();
    let broker = rabbit(&env);
    let mut reader = read_all(&broker, &["Happened"]).await;
    let mut heavy = event("Happened", "1", 1);
    let header = ("tenant".to_owned(), "x".repeat(200_000));
    heavy.metadata.headers = BTreeMap::from([header]);
    let messages = [
        heavy,
        event("Happened", "2", 1),
        event(&"long".repeat(70), "3", 1),
        event("Happened", "4", 1),
    ];
    let results = broker.publish(&messages).await;
    for (refused, says) in [(0, "frame_max"), (2, "255 bytes")] {
        let error = results[refused].as_ref().unwrap_err();
        assert!(!error.is_transient(), "{error}");
        assert!(error.to_string().contains(says), "{error}");
    }
    assert!(results[1].is_ok() && results[3].is_ok(), "{results:?}");
    // In the body there is room for it.
    let structured = env.options().content_mode(ContentMode::Structured);
    let structured = RabbitMqBroker::new(&env.url, structured).unwrap();
    for result in structured.publish(&messages[..1]).await {
        result.unwrap();
    }
    let mut arrived = Vec::new();
    for _ in 0..3 {
        arrived.push(reader.next().await.unwrap().unwrap());
    }
    let heavy = arrived.iter().find(|one| one.message == messages[0]);
    assert!(heavy.is_some());
}

#[tokio::test]
#[ignore = "needs RabbitMQ"]
async fn a_message_that_a_full_queue_rejects_can_be_retried() {
    let env = BrokerEnv::<RabbitMq>::shared();
    let broker = rabbit(&env);
    let _reader = read_all(&broker, &["Happened"]).await;
    let (_connection, channel) = channel(&env).await;
    let queue = || format!("{}.full", exchange(&env)).into();
    let mut arguments = FieldTable::default();
    arguments.insert("x-max-length".into(), AMQPValue::LongInt(1));
    let overflow = AMQPValue::LongString("reject-publish".into());
    arguments.insert("x-overflow".into(), overflow);
    let declared = channel.queue_declare(queue(), QueueDeclareOptions::durable(), arguments);
    declared.await.unwrap();
    let (options, none) = (QueueBindOptions::default(), FieldTable::default());
    let bound = channel.queue_bind(queue(), exchange(&env).into(), "#".into(), options, none);
    bound.await.unwrap();
    publish(&broker, &[event("Happened", "1", 1)]).await;
    let second = [event("Happened", "1", 2)];
    let error = broker.publish(&second).await.remove(0).unwrap_err();
    assert!(error.is_transient(), "{error}");
    assert!(error.to_string().contains("a queue rejected"), "{error}");
    let deleted = channel.queue_delete(queue(), QueueDeleteOptions::default());
    deleted.await.unwrap();
    publish(&broker, &second).await;
}

#[tokio::test]
#[ignore = "needs RabbitMQ"]
async fn messages_are_persistent_and_have_their_id_type_and_time() {
    let env = BrokerEnv::<RabbitMq>::shared();
    // A quorum queue with a single active consumer refuses `basic.get`.
    let broker = rabbit(&env).queue_type(QueueType::Classic);
    let reader = read_all(&broker, &["order.placed"]).await;
    let message = event("order.placed", "1", 1);
    for result in broker.publish(std::slice::from_ref(&message)).await {
        result.unwrap();
    }
    drop(reader);
    let (_connection, channel) = channel(&env).await;
    channel
        .confirm_select(ConfirmSelectOptions::default())
        .await
        .unwrap();
    let mut seen = Vec::new();
    for partition in 0..4 {
        let queue = format!("{}.group.{partition}", exchange(&env));
        let got = channel.basic_get(queue.into(), BasicGetOptions::default());
        if let Some(message) = got.await.unwrap() {
            seen.push((partition, message.delivery));
        }
    }
    assert_eq!(seen.len(), 1);
    let (partition, delivery) = &seen[0];
    assert_eq!(
        delivery.routing_key.as_str(),
        format!("{partition}.order.placed")
    );
    let properties = &delivery.properties;
    assert_eq!(*properties.delivery_mode(), Some(2));
    let id = message.metadata.message_id.to_string();
    assert_eq!(properties.message_id().as_ref().unwrap().as_str(), id);
    assert_eq!(properties.kind().as_ref().unwrap().as_str(), "order.placed");
    assert!(properties.timestamp().unwrap() > 1_700_000_000);
}

#[tokio::test]
#[ignore = "needs RabbitMQ"]
async fn the_next_host_of_a_cluster_is_tried() {
    let env = BrokerEnv::<RabbitMq>::shared();
    let url = env.url.replace("127.0.0.1:", "127.0.0.1:1,127.0.0.1:");
    let broker = outbox_runtime::broker::open(&url, env.options()).unwrap();
    let mut member = Member::join(&broker, "group", &["Happened"]).await;
    let message = event("Happened", "1", 1);
    for result in broker.publish(std::slice::from_ref(&message)).await {
        result.unwrap();
    }
    assert_eq!(member.take().await, message);
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs RabbitMQ"]
    async fn a_message_above_the_servers_limit_is_refused_alone() {
        let setup = Setup::default().setting("max_message_size = 10000");
        let setup = setup.setting("frame_max = 8192").setting("channel_max = 8");
        let mut env = BrokerEnv::<RabbitMq>::with(setup);
        env.has_outages = false;
        let broker = rabbit(&env);
        let mut reader = read_all(&broker, &["Happened"]).await;
        let messages: Vec<_> = (0..40)
            .map(|n| {
                let mut message = event("Happened", &n.to_string(), 1);
                if n % 4 == 0 {
                    message.payload = format!("\"{}\"", "x".repeat(20_000));
                } else if n % 4 == 1 {
                    // It needs two frames.
                    message.payload = format!("\"{}\"", "x".repeat(9_000));
                }
                message
            })
            .collect();
        let results = broker.publish(&messages).await;
        for (n, result) in results.iter().enumerate() {
            match result {
                Ok(()) => assert_ne!(n % 4, 0),
                Err(error) => {
                    assert_eq!(n % 4, 0, "{error}");
                    assert!(!error.is_transient(), "{error}");
                }
            }
        }
        for _ in 0..30 {
            let delivery = reader.next().await.unwrap().unwrap();
            assert!(messages.contains(&delivery.message));
            delivery.ack().await.unwrap();
        }
        let mut heavy = event("Happened", "1", 2);
        heavy.metadata.headers = BTreeMap::from([("tenant".to_owned(), "x".repeat(9_000))]);
        let error = broker.publish(&[heavy]).await.remove(0).unwrap_err();
        assert!(!error.is_transient(), "{error}");
        assert!(error.to_string().contains("frame_max"), "{error}");
    }

    #[tokio::test]
    #[ignore = "needs RabbitMQ"]
    async fn a_server_that_is_short_of_memory_is_reported_and_readers_continue() {
        // The server raises its limit when this file is deleted.
        let file = tempfile::NamedTempFile::new().unwrap();
        let path = file.path().display();
        let arguments = format!(
            "-eval \"spawn(fun Wait() -> case filelib:is_file('{path}') of true -> timer:sleep(50), Wait(); \
             false -> vm_memory_monitor:set_vm_memory_high_watermark(0.9) end end)\""
        );
        fs::write(&file, arguments).unwrap();
        // The server may run as another user.
        fs::set_permissions(&file, fs::Permissions::from_mode(0o644)).unwrap();
        let setup = Setup::default().environment(
            "RABBITMQ_SERVER_START_ARGS",
            format!("-rabbit vm_memory_high_watermark 0.0001 -args_file {path}"),
        );
        let env = BrokerEnv::<RabbitMq>::with(setup);
        let options = env.options().confirm_within(Duration::from_millis(300));
        let broker = RabbitMqBroker::new(&env.url, options).unwrap();
        let _reader = read_all(&broker, &["Happened"]).await;
        eventually!(
            {
                let results = broker.publish(&[event("Happened", "1", 1)]).await;
                match &results[0] {
                    // The alarm comes a moment after the start.
                    Ok(()) => false,
                    Err(error) => {
                        assert!(error.is_transient(), "{error}");
                        error.to_string().contains("memory or disk")
                    }
                }
            },
            "the server is short of memory"
        );
        let _another = read_all(&rabbit(&env), &["Happened"]).await;
        drop(file);
        eventually!(broker.publish(&[event("Happened", "1", 1)]).await[0].is_ok());
    }
}
