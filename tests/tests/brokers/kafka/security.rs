//! TLS and ways to sign in, and errors that name the cause.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use outbox_runtime::broker::{
    Broker, BrokerOptions, KafkaBroker, KafkaToken, Publisher, Subscriber, Subscription,
};
use outbox_servers::Setup;
use outbox_test_support::eventually;
use outbox_tests::brokers::Kafka;
use outbox_tests::brokers::suite::{BrokerEnv, Member, event};

use super::plain;

async fn error_of(url: &str, options: BrokerOptions) -> String {
    error_of_broker(&KafkaBroker::new(url, options).unwrap()).await
}

async fn error_of_broker(broker: &KafkaBroker) -> String {
    let mut published;
    // A call can run out of time before it sends anything. The relay then calls again.
    eventually!({
        let mut results = broker.publish(&[event("Happened", "1", 1)]).await;
        published = results.remove(0).unwrap_err();
        !matches!(published, outbox_runtime::broker::PublishError::Withheld)
    });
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

/// An unsigned JSON Web Token, which Kafka accepts by default.
fn jwt(expires_at: SystemTime) -> String {
    let base64 = |text: &str| -> String {
        let digits = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
        let bits = text
            .bytes()
            .flat_map(|byte| (0..8).rev().map(move |bit| (byte >> bit) & 1));
        let bits: Vec<u8> = bits.collect();
        let digit = |bits: &[u8]| bits.iter().fold(0, |sum, bit| sum * 2 + bit) << (6 - bits.len());
        bits.chunks(6)
            .map(|bits| char::from(digits[usize::from(digit(bits))]))
            .collect()
    };
    let seconds = expires_at.duration_since(UNIX_EPOCH).unwrap().as_secs();
    let claims = format!(r#"{{"sub":"shop","exp":{seconds}}}"#);
    format!("{}.{}.", base64(r#"{"alg":"none"}"#), base64(&claims))
}

/// Publishes an event, and receives it.
async fn round_trip(broker: &Arc<dyn Broker>, member: &mut Member, sequence: i64) {
    let message = [event("Happened", "1", sequence)];
    eventually!(
        broker.publish(&message).await[0].is_ok(),
        "{sequence} is published"
    );
    // Earlier ones may be redelivered.
    while member.take().await != message[0] {}
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Kafka"]
async fn a_server_can_require_a_client_certificate_and_oauth_tokens() {
    let setup = Setup::default()
        .client_certificate()
        .setting(
            "listener.security.protocol.map=CLIENT:SASL_SSL,BROKER:PLAINTEXT,CONTROLLER:PLAINTEXT",
        )
        .setting("sasl.enabled.mechanisms=OAUTHBEARER")
        .setting(
            "listener.name.client.oauthbearer.sasl.jaas.config=\
             org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required \
             unsecuredLoginStringClaim_sub=\"broker\";",
        )
        // With this, a connection ends with its token.
        .setting("connections.max.reauth.ms=3600000");
    let env = BrokerEnv::<Kafka>::with(setup);
    let server = env.server.as_ref().unwrap();
    let (certificate, key) = server.client_certificate().unwrap();
    let anonymous = env.options().root_certificate(server.ca().unwrap());
    let options = anonymous.clone().client_certificate(certificate, key);
    let open = |url: &str| KafkaBroker::new(url, options.clone()).unwrap();

    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("token");
    let with_file = format!("{}?oauth_token_file={}", env.url, file.display());
    let text = error_of(&with_file, options.clone()).await;
    assert!(text.contains("can't read the token file"), "{text}");
    std::fs::write(
        &file,
        jwt(SystemTime::now() + Duration::from_secs(3600)) + "\n",
    )
    .unwrap();
    let text = error_of(&with_file, anonymous).await;
    assert!(text.contains("certificate"), "{text}");
    let no_topic = async || error_of(&with_file, options.clone()).await;
    eventually!(
        no_topic()
            .await
            .contains("the adapter can't with an OAuth token")
    );

    // librdkafka's own tokens for tests work with the admin client, which creates the topic.
    let unsecured = open(&format!(
        "{}?sasl.mechanism=OAUTHBEARER&enable.sasl.oauthbearer.unsecure.jwt=true\
         &sasl.oauthbearer.config=principal=shop",
        env.url
    ));
    let first = [event("Happened", "1", 1)];
    eventually!(unsecured.publish(&first).await[0].is_ok());

    let broker: Arc<dyn Broker> = Arc::new(open(&with_file));
    let mut member = Member::join(&broker, "file", &["Happened"]).await;
    round_trip(&broker, &mut member, 2).await;
    let subscription = Subscription::new("file", ["Happened"]);
    eventually!(broker.unread(&subscription).await.ok() == Some(Some(0)));
    let unreadable = format!("can't read the settings of {}", plain::events(&env.topics));
    eventually!(
        (broker.check().await)
            .is_ok_and(|check| check.findings.iter().any(|it| it.problem == unreadable))
    );
    member.leave().await;

    let in_an_hour = SystemTime::now() + Duration::from_secs(3600);
    for (token, cause) in [
        (Err("no identity"), "the token callback failed: no identity"),
        (Ok(KafkaToken::new("wr0ng", in_an_hour)), "invalid_token"),
        (
            Ok(KafkaToken::new("wr0ng\u{1}", in_an_hour)),
            "visible ASCII",
        ),
        (Ok(KafkaToken::new("wr0ng", UNIX_EPOCH)), "has expired"),
    ] {
        assert!(!format!("{token:?}").contains("wr0ng"));
        let callback = move || std::future::ready(token.clone().map_err(Into::into));
        let text = error_of_broker(&open(&env.url).oauth_token(callback).unwrap()).await;
        assert!(text.contains(cause), "{cause}: {text}");
    }

    // The broker rejects the first token, and the others expire soon.
    let calls = Arc::new(AtomicUsize::new(0));
    let counter = Arc::clone(&calls);
    let broker = open(&env.url).oauth_token(move || {
        let is_first = counter.fetch_add(1, Ordering::Relaxed) == 0;
        async move {
            tokio::time::sleep(Duration::from_millis(1)).await;
            let soon = SystemTime::now() + Duration::from_secs(10);
            Ok(match is_first {
                true => KafkaToken::new("wr0ng", in_an_hour),
                false => KafkaToken::new(jwt(soon), soon),
            })
        }
    });
    let broker: Arc<dyn Broker> = Arc::new(broker.unwrap());
    let mut member = Member::join(&broker, "callback", &["Happened"]).await;
    round_trip(&broker, &mut member, 3).await;
    let so_far = calls.load(Ordering::Relaxed);
    eventually!(
        calls.load(Ordering::Relaxed) >= so_far + 3,
        "tokens are refreshed"
    );
    round_trip(&broker, &mut member, 4).await;
}
