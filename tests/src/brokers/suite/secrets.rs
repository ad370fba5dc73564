//! Passwords and certificates.

use std::error::Error;
use std::sync::Arc;

use outbox_runtime::broker::{Broker, Publisher, Subscriber, Subscription, open};
use outbox_servers::{Kind, Server, Setup};

use super::delivering::publish;
use super::{BrokerEnv, Member, event};
use crate::brokers::TestBroker;

const PASSWORD: &str = "se:cr/et %@";

/// The password is part of the URL or of the options. Neither errors nor `Debug` contain it.
pub async fn a_password_is_needed_and_never_logged<B: TestBroker>() {
    let setup = Setup::default().credentials("shop", PASSWORD);
    let mut env = BrokerEnv::<B>::with(setup);
    let scheme = env.url.split("://").next().unwrap().to_owned();
    let rest = env.url.rsplit('@').next().unwrap();
    let host = rest
        .strip_prefix(&format!("{scheme}://"))
        .unwrap_or(rest)
        .to_owned();
    env.url = format!("{scheme}://shop:se%3Acr%2Fet%20%25%40@{host}");
    // Only a refused client waits for the short timeout.
    let options = env.options();
    env.has_outages = false;
    works(&env.broker()).await;
    let broker = open(
        &format!("{scheme}://{host}"),
        env.options().credentials("shop", PASSWORD),
    );
    works(&broker.unwrap()).await;

    let shown = format!("{:?}", options.clone().credentials("shop", PASSWORD));
    assert!(!shown.contains("se:cr"), "{shown}");
    for wrong in [
        open(
            &format!("{scheme}://shop:wr0ng%3Apass@{host}"),
            options.clone(),
        ),
        open(&env.url, options.credentials("shop", "wr0ng:pass")),
    ] {
        refuses(&wrong.unwrap()).await;
    }
}

/// The server's certificate is signed by a private authority.
pub async fn a_custom_certificate_is_trusted_if_configured<B: TestBroker>() {
    let env = BrokerEnv::<B>::with(Setup::default().tls(true));
    let server = env.server.as_ref().unwrap();
    let authority = server.ca().expect("a server with TLS").to_owned();
    works(&env.broker_with(env.options().root_certificate(authority))).await;
    refuses(&env.broker()).await;
}

/// The files first have the certificates of another authority.
pub async fn a_custom_certificate_can_be_renewed<B: TestBroker>() {
    let setup = Setup::default().client_certificate();
    let other = Server::start_with(Kind::Postgres, setup.clone()).unwrap();
    let env = BrokerEnv::<B>::with(setup);
    let files = |server: &Server| {
        let (certificate, key) = server.client_certificate().unwrap();
        [server.ca().unwrap(), certificate, key].map(ToOwned::to_owned)
    };
    let [root, certificate, key] = files(&other);
    let broker = env.broker_with(
        env.options()
            .root_certificate(root)
            .client_certificate(certificate, key),
    );
    refuses(&broker).await;
    for (new, old) in files(env.server.as_ref().unwrap())
        .iter()
        .zip(files(&other))
    {
        std::fs::copy(new, old).unwrap();
    }
    works(&broker).await;
}

async fn works(broker: &Arc<dyn Broker>) {
    let mut member = Member::join(broker, "group", &["Happened"]).await;
    let message = event("Happened", "1", 1);
    publish(broker, std::slice::from_ref(&message)).await;
    assert_eq!(member.take().await, message);
    member.leave().await;
}

async fn refuses(broker: &Arc<dyn Broker>) {
    let results = broker.publish(&[event("Happened", "1", 1)]).await;
    let error = results[0].as_ref().unwrap_err();
    assert!(error.is_transient(), "{error}");
    assert_no_password(error);
    let subscription = Subscription::new("group", ["Happened"]).of_partition(0);
    if let Err(error) = broker.subscribe(subscription).await {
        assert_no_password(&error);
    }
}

fn assert_no_password(error: &(dyn Error + 'static)) {
    let mut error = Some(error);
    while let Some(one) = error {
        let text = format!("{one} {one:?}");
        for secret in ["se:cr", "se%3Acr", "wr0ng"] {
            assert!(!text.contains(secret), "{text}");
        }
        error = one.source();
    }
}
