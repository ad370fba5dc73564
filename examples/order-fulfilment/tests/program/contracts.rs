//! The descriptions, contracts and map of the three contexts. After a harmless change, `OUTBOX_CONTRACTS=write` updates them.

use std::time::Duration;

use order_fulfilment::inventory::{StockRejected, StockReleased, StockReserved};
use order_fulfilment::ordering::{
    CancelReason, OrderCancelled, OrderConfirmed, OrderPlaced, PaymentWanted, RefundWanted,
    StockReturnWanted, StockWanted,
};
use order_fulfilment::payment::{PaymentCaptured, PaymentDeclined, PaymentRefunded};
use order_fulfilment::{CustomerId, OrderId, Sku};
use outbox_contracts::{ContractError, Contracts, Description, ServiceMap};
use outbox_runtime::prelude::{App, Outbox};
use sqlx::SqlitePool;

/// Each `consumers/` has links to the `needs.json` of the other contexts. Services in other repositories copy it.
#[tokio::test]
async fn no_change_breaks_an_event() -> Result<(), ContractError> {
    // With `OUTBOX_CONTRACTS=write`, one context reads what another writes. So they share a test.
    [ordering(), inventory(), payment()]
        .map(Contracts::check)
        .into_iter()
        .collect::<Result<(), _>>()?;
    // ANCHOR: map
    let folders = ["ordering", "inventory", "payment"].map(|name| format!("contracts/{name}"));
    ServiceMap::in_file("README.md", folders).check()
    // ANCHOR_END: map
}

fn context(name: &str) -> Description {
    let pool = SqlitePool::connect_lazy("sqlite::memory:").unwrap();
    let app = App::new(Outbox::new(name, pool));
    Description::in_folder(&app, format!("contracts/{name}"))
        .in_module(format!("order_fulfilment::{name}"))
}

fn ordering() -> Contracts {
    Contracts::of(context("ordering"))
        .publishes(OrderPlaced {
            order_id: order(),
            customer_id: customer(),
            sku: sku(),
            quantity: 2,
            total_cents: 4_900,
            pay_within: Duration::from_secs(60),
        })
        .publishes(StockWanted {
            order_id: order(),
            sku: sku(),
            quantity: 2,
        })
        .publishes(StockReturnWanted {
            order_id: order(),
            sku: sku(),
        })
        .publishes(PaymentWanted {
            order_id: order(),
            customer_id: customer(),
            total_cents: 4_900,
        })
        .publishes(RefundWanted {
            order_id: order(),
            customer_id: customer(),
            total_cents: 4_900,
        })
        .publishes(OrderConfirmed { order_id: order() })
        .publishes(OrderCancelled {
            order_id: order(),
            reason: CancelReason::Declined,
        })
        .handles::<StockReserved>()
        .handles::<StockRejected>()
        .handles::<PaymentCaptured>()
        .handles::<PaymentDeclined>()
}

fn inventory() -> Contracts {
    let description = context("inventory")
        .consumer_raises::<StockReserved>("inventory.stock")
        .consumer_raises::<StockRejected>("inventory.stock")
        .consumer_raises::<StockReleased>("inventory.stock");
    Contracts::of(description)
        .publishes(StockReserved {
            order_id: order(),
            sku: sku(),
            quantity: 2,
        })
        .publishes(StockRejected {
            order_id: order(),
            sku: sku(),
            quantity: 2,
            on_hand: 1,
        })
        .publishes(StockReleased {
            order_id: order(),
            sku: sku(),
            quantity: 2,
        })
        .handles::<StockWanted>()
        .handles::<StockReturnWanted>()
}

fn payment() -> Contracts {
    let description = context("payment")
        .consumer_raises::<PaymentCaptured>("payment.account")
        .consumer_raises::<PaymentDeclined>("payment.account")
        .consumer_raises::<PaymentRefunded>("payment.account");
    Contracts::of(description)
        .publishes(PaymentCaptured {
            order_id: order(),
            customer_id: customer(),
            amount_cents: 4_900,
        })
        .publishes(PaymentDeclined {
            order_id: order(),
            customer_id: customer(),
            amount_cents: 4_900,
        })
        .publishes(PaymentRefunded {
            order_id: order(),
            customer_id: customer(),
            amount_cents: 4_900,
        })
        .handles::<PaymentWanted>()
        .handles::<RefundWanted>()
}

fn order() -> OrderId {
    "order-17".to_owned().into()
}

fn customer() -> CustomerId {
    "customer-4".to_owned().into()
}

fn sku() -> Sku {
    "kite".to_owned().into()
}
