//! TLS and ways to sign in, and errors that name the cause.

use outbox_runtime::broker::{BrokerOptions, KafkaBroker, Publisher, Subscriber, Subscription};
use outbox_servers::Setup;
use outbox_test_support::eventually;
use outbox_tests::brokers::Kafka;
use outbox_tests::brokers::suite::{BrokerEnv, event};

async fn error_of(url: &str, options: BrokerOptions) -> String {
    let broker = KafkaBroker::new(url, options).unwrap();
    let results = broker.publish(&[event("Happened", "1", 1)]).await;
    let published = results[0].as_ref().unwrap_err().to_string();
    let subscribing = broker.subscribe(Subscription::new("group", ["Happened"]));
    let Err(subscribed) = subscribing.await else {
        panic!("nobody is let in");
    };
    let text = format!("{published}\n{subscribed}");
    println!("{text}");
    assert!(
        !text.contains("wr0ng") && !text.contains("s3cret"),
        "{text}"
    );
    text
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Kafka"]
async fn errors_name_what_is_wrong_with_the_connection() {
    let setup = Setup::default().credentials("shop", "s3cret").tls(true);
    let env = BrokerEnv::<Kafka>::with(setup);
    let server = env.server.as_ref().unwrap();
    let port = server.port();
    let trusting = env.options().root_certificate(server.ca().unwrap());
    for (user, mechanism) in [("shop", "PLAIN"), ("shop", "SCRAM-SHA-256")] {
        let url = format!("kafkas://{user}:s3cret@127.0.0.1:{port}?sasl.mechanism={mechanism}");
        let broker = KafkaBroker::new(&url, trusting.clone()).unwrap();
        let message = event("Happened", "1", 1);
        eventually!(
            broker.publish(std::slice::from_ref(&message)).await[0].is_ok(),
            "{mechanism}"
        );
    }
    for (user, scheme, options, cause) in [
        ("shop:wr0ng@", "kafkas", &trusting, "Authentication failed"),
        ("", "kafkas", &trusting, "requires credentials"),
        ("shop:s3cret@", "kafkas", &env.options(), "certificate"),
        ("shop:s3cret@", "kafka", &trusting, "or TLS"),
    ] {
        let url = format!("{scheme}://{user}127.0.0.1:{port}");
        let text = error_of(&url, options.clone()).await;
        assert!(text.matches(cause).count() >= 2, "{cause}: {text}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Kafka"]
async fn tls_to_a_server_without_it_is_named() {
    let env = BrokerEnv::<Kafka>::shared();
    let url = env.url.replace("kafka://", "kafkas://");
    let text = error_of(&url, env.options()).await;
    assert!(
        text.matches("SSL connection closed by peer").count() >= 2,
        "{text}"
    );
}
