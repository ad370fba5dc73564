use outbox_runtime::broker::PublishError;
use outbox_runtime::prelude::*;
use outbox_tests::{
    Fixture, MockSubscriber, RecordingPublisher, RunningRelay, message, on_each_database,
};

use super::recorder::{install, text};
use super::shop::{Billing, Failing, ShopDb, app, open_shop, place, placed, relay_options, stop};

on_each_database!(
    #[mysql]
    no_payload_is_logged_by_the_relay,
    #[mysql]
    no_payload_is_logged_by_a_consumer,
    a_timeout_is_logged_with_its_handler_and_message,
);

const SECRET: &str = "card-4711-0815";

async fn no_payload_is_logged_by_the_relay<DB: ShopDb>(fixture: Fixture<DB>) {
    install();
    open_shop(&fixture).await;
    let publisher = RecordingPublisher::new();
    let quoting = |permanent: bool| {
        move |message: &outbox_runtime::Message| {
            let text = format!("can't send {} anywhere", message.payload);
            Err(match permanent {
                true => PublishError::permanent(text),
                false => PublishError::transient(text),
            })
        }
    };
    publisher.respond_with(quoting(false));
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, relay_options());
    place(&fixture, MessageContext::new(), "o-1", SECRET).await;
    relay.health.wait_for(|health| !health.is_healthy()).await;
    let mut said = relay.health.get().to_string();
    publisher.respond_with(quoting(true));
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked_attempt", 1)
        .await;
    relay
        .health
        .wait_for(|health| health.to_string().contains("parked"))
        .await;
    said += &relay.health.get().to_string();
    relay.stop().await;
    said += &fixture
        .texts("SELECT cause FROM outbox_parked_attempt")
        .await
        .concat();
    assert_reported_without_secret(&said);
}

async fn no_payload_is_logged_by_a_consumer<DB: ShopDb>(fixture: Fixture<DB>) {
    install();
    open_shop(&fixture).await;
    let (billing, subscriber) = (Billing::default(), MockSubscriber::new());
    let app = app(&fixture, &billing).subscriber(subscriber.clone());
    let running = app.without_relay().start().await.unwrap();
    billing.fail(Failing::QuotingThePayload);
    subscriber
        .deliver(&message(&placed("o-1", SECRET), "o-1", 1))
        .await
        .unwrap();
    let mut unreadable = message(&placed("o-2", SECRET), "o-2", 1);
    unreadable.payload = format!(r#"{{"order":"o-2","note":["{SECRET}"]}}"#);
    subscriber.deliver(&unreadable).await.unwrap();
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked_attempt", 2)
        .await;
    stop(running).await;
    let causes = fixture
        .texts("SELECT cause FROM outbox_parked_attempt ORDER BY cause")
        .await;
    assert!(
        causes
            .iter()
            .any(|cause| cause == "no paper: for (payload)"),
        "{causes:?}"
    );
    assert_reported_without_secret(&causes.concat());
}

async fn a_timeout_is_logged_with_its_handler_and_message<DB: ShopDb>(fixture: Fixture<DB>) {
    install();
    open_shop(&fixture).await;
    let (billing, subscriber) = (Billing::default(), MockSubscriber::new());
    let app = app(&fixture, &billing).subscriber(subscriber.clone());
    let running = app.without_relay().start().await.unwrap();
    billing.fail(Failing::Hanging);
    let message = message(&placed("o-1", SECRET), "o-1", 1);
    subscriber.deliver(&message).await.unwrap();
    stop(running).await;
    let id = message.metadata.message_id.to_string();
    let text = text();
    let is_logged = |line: &str| {
        let expected = [
            "a handler timed out",
            "shop::invoice",
            "billing.invoice",
            &id,
        ];
        expected.iter().all(|part| line.contains(part))
    };
    assert!(text.lines().any(is_logged), "{text}");
    assert!(!text.contains(SECRET));
}

/// Texts reported elsewhere, and all spans and events of this program, of all tests so far.
fn assert_reported_without_secret(elsewhere: &str) {
    let text = text() + elsewhere;
    assert!(text.contains("(payload)"), "the failure was reported");
    for line in text.lines() {
        assert!(!line.contains(SECRET), "{line}");
    }
}
