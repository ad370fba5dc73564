//! The list has each new order after the wait, wherever its worker runs.

use std::env;

use futures_util::future::join_all;
use outbox_runtime::prelude::*;
use outbox_test_support::PATIENCE;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use tokio::process::Command;

use super::list::{LIST, lines, post};
use crate::program::SHOP;
use crate::settings::app;
use crate::site::{Site, SiteDb, start};

on_each_database!(the_worker_is_another_process);

/// The variable with the database of [`child_process`].
const URL: &str = "OUTBOX_OWN_WRITES_URL";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "another test starts it as a process"]
async fn child_process() {
    match &env::var(URL).unwrap() {
        #[cfg(feature = "mysql")]
        url if url.starts_with("mysql") => work::<sqlx::MySql>(url).await,
        url if url.starts_with("postgres") => work::<sqlx::Postgres>(url).await,
        url => work::<sqlx::Sqlite>(url).await,
    }
}

async fn work<DB: Backend>(url: &str) {
    let outbox = Outbox::<DB>::new("shop", sqlx::Pool::connect_lazy(url).unwrap());
    let _worker = start(app(&outbox, &[LIST])).await;
    tokio::time::sleep(PATIENCE).await;
}

/// Each order is placed twice, so half of the events are duplicates.
async fn place_and_read<DB: TestDatabase>(web: &Outbox<DB>) {
    let requests = (0..20).chain(0..20).map(|order| async move {
        let status = post(web, order, PATIENCE).await.unwrap();
        assert_eq!((status, lines(web, order).await), (201, 1));
    });
    join_all(requests).await;
}

async fn the_worker_is_another_process<DB: SiteDb>(fixture: Fixture<DB>) {
    let site = Site::new(fixture).await;
    let mut worker = Command::new(env::current_exe().unwrap())
        .args([
            "--ignored",
            "--exact",
            "own_writes::processes::child_process",
        ])
        .env(URL, &site.fixture.url)
        .kill_on_drop(true)
        .spawn()
        .unwrap();
    place_and_read(&site.operator[SHOP]).await;
    worker.kill().await.unwrap();
}

/// The lives of a service cover the in-process broker, and NATS in CI.
#[cfg(feature = "brokers")]
mod slow {
    use outbox_tests::brokers::suite::BrokerEnv;

    use super::*;

    macro_rules! on_brokers {
        ($($name:ident: $feature:literal, $broker:ident;)*) => {$(
            #[cfg(feature = $feature)]
            #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            #[ignore = "needs PostgreSQL and the broker"]
            async fn $name() {
                let env = BrokerEnv::<outbox_tests::brokers::$broker>::shared();
                let site = Site::new(outbox_tests::postgres().await).await;
                let worker = site.process_on(0, env.broker()).plain_app(SHOP);
                let worker = start(worker.select_consumers(|name| name == LIST)).await;
                place_and_read(&site.operator[SHOP]).await;
                worker.shutdown().await.unwrap();
            }
        )*};
    }

    on_brokers! {
        on_nats: "nats", Nats;
        on_kafka: "kafka", Kafka;
        on_rabbitmq: "rabbitmq", RabbitMq;
        on_redis: "redis", Redis;
    }
}
