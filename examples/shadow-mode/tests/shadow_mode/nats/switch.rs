//! The switch and the way back, as billing sees them. The items of an order cost 1, 2, 3 and so on.

use std::cell::Cell;
use std::time::Duration;

use outbox_runtime::Outbox;
use outbox_runtime::app::RunningApp;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_servers::{Kind, Server};
use outbox_test_support::eventually;
use shadow_mode::billing;
use shadow_mode::shop::Mode::{self, Direct, Shadow};
use shadow_mode::shop::Shop;
use shadow_mode::streams::Source;

use crate::support::{TestDatabase, TestDb};

on_each_database!("needs NATS":
    the_switch_and_the_way_back_keep_one_effect_each_in_order,
    #[slow]
    a_way_back_without_waiting_loses_nothing_but_changes_the_order
);

const ORDERS: [&str; 3] = ["a", "b", "c"];

struct System<'a, DB: TestDb> {
    db: &'a TestDatabase<DB>,
    nats: Server,
    shop: Shop<DB>,
    items: Cell<i64>,
}

impl<'a, DB: TestDb> System<'a, DB> {
    async fn new(db: &'a TestDatabase<DB>) -> Self {
        let nats = Server::start(Kind::Nats).unwrap();
        let shop = Shop::open(db.pool.clone(), nats.url()).await.unwrap();
        let items = Cell::new(0);
        Self {
            db,
            nats,
            shop,
            items,
        }
    }

    async fn relay(&self) -> RunningApp {
        self.shop.relay().unwrap().start().await.unwrap()
    }

    async fn billing(&self, source: Source) -> RunningApp {
        let outbox = Outbox::builder("billing", self.db.pool.clone());
        let outbox = outbox.prefix("billing_").build().unwrap();
        outbox.migrate().await.unwrap();
        let app = billing::app(outbox, self.nats.url(), source).unwrap();
        // Instances share the partitions sooner.
        let options = ConsumerOptions::new().lease(Duration::from_secs(3));
        app.consumer_options(options).start().await.unwrap()
    }

    /// A rolling deployment of billing, during which the shop runs in shadow mode.
    async fn deploy_billing(&self, old: RunningApp, source: Source) -> RunningApp {
        let new = self.billing(source).await;
        self.add(&[Shadow, Shadow]).await;
        old.shutdown().await.unwrap();
        self.add(&[Shadow]).await;
        new
    }

    /// Instances with these modes add an item to each order, one after another.
    async fn add(&self, modes: &[Mode]) {
        for &mode in modes {
            self.items.set(self.items.get() + 1);
            for order in ORDERS {
                let added = self.shop.add_item(mode, order, self.items.get());
                added.await.unwrap();
            }
        }
    }

    async fn pending(&self) -> u64 {
        self.shop.outbox.status().await.unwrap().relay.pending
    }

    async fn expect_lines(&self, expected: &[i64]) {
        let total = i64::try_from(expected.len() * ORDERS.len()).unwrap();
        eventually!(self.db.count("invoice_lines").await >= total);
        for order in ORDERS {
            let sql = format!("SELECT cents FROM invoice_lines WHERE order_id = '{order}'");
            let lines = DB::numbers(&self.db.pool, &format!("{sql} ORDER BY line")).await;
            assert_eq!(lines, expected, "order {order}");
        }
    }

    async fn expect_all_lines(&self) {
        let all = Vec::from_iter(1..=self.items.get());
        self.expect_lines(&all).await;
    }
}

async fn the_switch_and_the_way_back_keep_one_effect_each_in_order<DB: TestDb>(
    db: &TestDatabase<DB>,
) {
    let system = System::new(db).await;
    let billing = system.billing(Source::Direct).await;
    let relay = system.relay().await;
    system.add(&[Direct, Shadow, Direct, Shadow]).await;

    // A faulty release writes a wrong event to the outbox. The purge keeps it from billing.
    system.shop.add_item(Mode::Outbox, "a", 999).await.unwrap();
    eventually!(system.pending().await == 0);
    let stream = system.shop.jetstream.get_stream("shop_events").await;
    stream.unwrap().purge().await.unwrap();

    // The switch.
    system.add(&[Shadow, Shadow]).await;
    system.expect_all_lines().await;
    let billing = system.deploy_billing(billing, Source::Both).await;
    let billing = system.deploy_billing(billing, Source::Outbox).await;
    // Billing would receive the direct copies first, if it still read them.
    relay.shutdown().await.unwrap();
    system.add(&[Mode::Outbox, Shadow, Mode::Outbox]).await;
    assert!(system.pending().await >= 9);
    let relay = system.relay().await;
    system.expect_all_lines().await;

    // The way back begins while events are in the outbox.
    relay.shutdown().await.unwrap();
    system.add(&[Mode::Outbox, Shadow, Mode::Outbox]).await;
    system.add(&[Shadow]).await;
    assert_eq!(system.pending().await, 12);
    let relay = system.relay().await;
    system.expect_all_lines().await;
    let billing = system.deploy_billing(billing, Source::Both).await;
    let billing = system.deploy_billing(billing, Source::Direct).await;
    // These follow all duplicates in the direct stream.
    system.add(&[Direct, Shadow, Direct]).await;
    system.expect_all_lines().await;

    eventually!(system.pending().await == 0);
    relay.shutdown().await.unwrap();
    billing.shutdown().await.unwrap();
    system.expect_all_lines().await;
}

async fn a_way_back_without_waiting_loses_nothing_but_changes_the_order<DB: TestDb>(
    db: &TestDatabase<DB>,
) {
    // No relay runs, so the first item of each order stays in the outbox.
    let system = System::new(db).await;
    system.add(&[Mode::Outbox, Shadow, Direct]).await;
    let billing = system.billing(Source::Both).await;
    system.expect_lines(&[2, 3]).await;
    assert_eq!(system.pending().await, 6);

    let relay = system.relay().await;
    // It follows the duplicate of the second item.
    system.add(&[Mode::Outbox]).await;
    system.expect_lines(&[2, 3, 1, 4]).await;
    relay.shutdown().await.unwrap();
    billing.shutdown().await.unwrap();
}
