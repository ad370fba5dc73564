//! What can't work is refused at startup, with its remedy.

use outbox_runtime::broker::{DatabaseBroker, Publisher};
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, on_each_database};

use crate::program::{BILLING, SHOP, selection};
use crate::site::{Site, SiteDb, start, stop};

on_each_database!(
    #[slow]
    the_outbox_of_another_service_needs_only_the_migrations_of_readers,
    #[slow]
    parked_events_of_the_relay_prevent_the_switch,
);

async fn refusal<DB: Backend>(app: App<DB>) -> String {
    app.start().await.unwrap_err().to_string()
}

/// The module `billing` reads this outbox.
fn reading<DB: SiteDb>(site: &Site<DB>, source: &Outbox<DB>) -> App<DB> {
    let own = &site.operator[BILLING];
    let app = App::new(own.clone()).select_consumers(selection(BILLING, 0));
    app.broker(DatabaseBroker::new(own).reading(source))
}

async fn the_outbox_of_another_service_needs_only_the_migrations_of_readers<DB: SiteDb>(
    fixture: Fixture<DB>,
) {
    let mut site = Site::new(fixture).await;
    let misspelt = Outbox::builder("shop", site.fixture.pool.clone()).prefix("shob_");
    let error = refusal(reading(&site, &misspelt.build().unwrap())).await;
    assert!(
        error.contains("`shop`: its tables are missing; check the schema and the prefix"),
        "{error}"
    );

    site.fixture
        .run_sql("DELETE FROM outbox_migration WHERE version = 23")
        .await;
    let error = refusal(reading(&site, &site.operator[SHOP])).await;
    let expected = "`shop`: its tables are at migration 22, but readers need 23; run `outbox migrate` for that service";
    assert!(error.contains(expected), "{error}");

    let older = "INSERT INTO outbox_migration (version, name, compatible_from) VALUES (23, 'backlogs', 1);
        DROP TABLE inbox_cancellation; DROP TABLE inbox_handler; DELETE FROM outbox_migration WHERE version > 23";
    site.fixture.run_sql(older).await;
    let process = site.on_database(0);
    let error = refusal(process.web(SHOP)).await;
    assert!(
        error.contains("at migration 23, but this program needs"),
        "{error}"
    );
    let _billing = start(process.worker(BILLING)).await;
    site.commit(&process, 0, 0..3).await;
    let handled = "SELECT count(DISTINCT message_id) FROM billing_inbox_message";
    eventually!(site.fixture.number(handled).await >= 3);
}

async fn parked_events_of_the_relay_prevent_the_switch<DB: SiteDb>(fixture: Fixture<DB>) {
    let mut site = Site::new(fixture).await;
    let process = site.process(0);
    let [shop, billing] = process.workers().await;
    eventually!(
        site.operator[SHOP]
            .status()
            .await
            .unwrap()
            .subscribers
            .len()
            == 1
    );
    billing.shutdown().await.unwrap();
    site.commit(&process, 0, 0..3).await;
    eventually!(
        site.operator[SHOP]
            .status()
            .await
            .unwrap()
            .relay
            .parked
            .total
            == 3
    );
    let next = site.on_database(0);
    for app in [next.web(SHOP), next.worker(BILLING)] {
        let error = refusal(app).await;
        assert!(
            error.contains("`shop`: its relay has parked events"),
            "{error}"
        );
    }
    let billing = start(process.worker(BILLING)).await;
    site.settle().await;
    eventually!(
        site.operator[SHOP]
            .status()
            .await
            .unwrap()
            .relay
            .parked
            .total
            == 0
    );
    stop([shop, billing]).await;
    let _workers = next.workers().await;
    site.commit(&next, 0, 0..3).await;
    site.settle().await;
}

#[tokio::test]
async fn a_direct_call_publishes_nothing() {
    let fixture = outbox_tests::sqlite().await;
    let message = outbox_tests::message(
        &crate::program::Effect {
            consumer: String::new(),
            order: 1,
            sequence: 1,
        },
        "a",
        1,
    );
    let results = DatabaseBroker::new(&fixture.outbox)
        .publish(&[message])
        .await;
    assert!(matches!(&results[..], [Err(error)] if !error.is_transient()));
}

#[cfg(feature = "brokers")]
#[test]
fn an_invalid_url_is_refused_without_its_text() {
    use outbox_runtime::broker::{BrokerOptions, open};
    for url in [
        "database://",
        " database://?schema=a&prefix=b_&prefix= ",
        "in-process://",
    ] {
        assert!(open(url, BrokerOptions::new()).is_ok(), "{url}");
    }
    for (url, reason) in [
        ("database://ada:secret@host/shop", "a host is not allowed"),
        (
            "database://?password=secret",
            "unknown parameter `password`",
        ),
        ("database://?schema=a-b", "invalid schema"),
        (
            "in-process://secret",
            "must be database:// or in-process://",
        ),
    ] {
        let error = open(url, BrokerOptions::new()).err().unwrap().to_string();
        assert!(
            error.contains(reason) && !error.contains("secret"),
            "{error}"
        );
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_role_gets_the_grants_that_it_lacks_and_a_standby_is_refused_on_postgres() {
    let site = Site::new(outbox_tests::postgres().await).await;
    let (pool, role) = (
        &site.fixture.pool,
        format!("reader_{}", uuid::Uuid::new_v4().simple()),
    );
    site.fixture
        .run_sql(&format!("CREATE ROLE {role} LOGIN"))
        .await;
    let outbox = |pool| {
        Outbox::builder("ordering", pool)
            .schema("ordering")
            .build()
            .unwrap()
    };
    let (own, options) = (outbox(pool.clone()), (*pool.connect_options()).clone());
    own.migrate().await.unwrap();

    let read_only = options
        .clone()
        .options([("default_transaction_read_only", "on")]);
    let error = refusal(reading(
        &site,
        &outbox(sqlx::PgPool::connect_lazy_with(read_only)),
    ))
    .await;
    assert!(
        error.contains("`ordering`: the database is a standby or read-only"),
        "{error}"
    );

    let source = outbox(sqlx::PgPool::connect_lazy_with(options.username(&role)));
    let error = refusal(reading(&site, &source)).await;
    let (_, grants) = error
        .split_once("the role lacks a privilege; run ")
        .expect(&error);
    site.fixture.run_sql(&grants.replace("<role>", &role)).await;
    let billing = start(reading(&site, &source)).await;
    let mut uow = own.begin(MessageContext::new()).await.unwrap();
    crate::program::raise(&mut uow, 0, 1, 1).unwrap();
    uow.commit().await.unwrap();
    eventually!(
        billing.counts().consumers.handled == 1,
        "{}",
        billing.health().get()
    );
    eventually!(super::readers(&own).await[0].behind == 0);
    billing.shutdown().await.unwrap();
    site.fixture
        .run_sql(&format!("DROP OWNED BY {role}; DROP ROLE {role}"))
        .await;
}
