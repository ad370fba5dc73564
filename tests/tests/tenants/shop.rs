//! An order process that identifies everything by the order's number.

use std::time::Duration;

use outbox_runtime::prelude::*;
use outbox_runtime::recurring::Cron;
use outbox_runtime::testing::TestApp;
use outbox_runtime::{IdempotencyKey, Once, OnceRequest, Tenants};
use outbox_tests::bank::Account;
use outbox_tests::{Fixture, TestDatabase};

use crate::isolation::Stock;
use crate::policies::{Memo, Plan};
use crate::seeded::Cart;

pub const DAY: Duration = Duration::from_secs(86_400);

#[domain_event(version = 1, key = "{order}")]
pub struct Placed {
    pub order: i64,
}

#[domain_event(version = 1, key = "{order}")]
pub struct PaymentWanted {
    order: i64,
}

#[domain_event(version = 1)]
pub struct Paid {
    pub order: i64,
}

#[domain_event(version = 1, key = "{order}")]
pub struct Refunded {
    order: i64,
}

#[domain_event(version = 1, key = "{order}")]
pub struct ReminderDue {
    pub order: i64,
}

#[domain_event(version = 1, key = "{order}")]
pub struct ReportDue {
    pub order: i64,
}

#[domain_event(version = 1, key = "{code}", unique_across_tenants)]
pub struct VoucherUsed {
    pub code: i64,
}

/// An effect.
#[domain_event(version = 1)]
pub struct Done {
    pub what: String,
}

pub fn done<DB: Backend>(uow: &mut UnitOfWork<'_, DB>, what: &str) -> Result<()> {
    let what = what.to_owned();
    uow.raise(Done { what })
}

#[saga(id = i64, events(PaymentWanted, Refunded))]
struct Fulfilment {}

#[saga(consumer = "shop.saga", correlate = order, unordered)]
impl Fulfilment {
    fn placed(_: &Placed, saga: &mut SagaContext<Self>) -> Self {
        let order = saga.id();
        saga.raise_with_undo(PaymentWanted { order }, Refunded { order });
        saga.schedule(Self::NOT_SHIPPED, 2 * DAY);
        Self {}
    }

    fn paid(&mut self, _: &Paid, _: &mut SagaContext<Self>) -> Next {
        Next::Wait
    }

    #[timeout]
    fn not_shipped(&mut self, saga: &mut SagaContext<Self>) -> Next {
        saga.compensate();
        Next::Complete
    }
}

#[external_call(name = "shop.charge", on_unknown = repeat)]
async fn charge(_: &PaymentWanted, call: &Call) -> Result<String, CallError> {
    Ok(call
        .metadata()
        .headers
        .get("tenant")
        .cloned()
        .unwrap_or_default())
}

#[idempotent_handler(consumer = "shop.payment", key = "{event.order}", after = charge)]
async fn charged<DB: Backend>(
    event: Envelope<PaymentWanted>,
    uow: &mut UnitOfWork<'_, DB>,
    Answer(tenant): Answer<String>,
) -> Result<()> {
    assert_eq!(uow.tenant().unwrap_or_default(), tenant);
    done(uow, "charged")?;
    uow.raise(Paid { order: event.order })
}

#[idempotent_handler(
    consumer = "shop.ledger",
    key = "{message_id}",
    sequence(of = "{event_type}", number = event.order, late = skip)
)]
async fn book<DB: Backend>(_: Envelope<Paid>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    done(uow, "booked")
}

#[idempotent_handler(consumer = "shop.invoice", key = "{event.order}")]
async fn invoice<DB: Backend>(_: Envelope<Placed>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    done(uow, "invoiced")
}

#[idempotent_handler(consumer = "shop.reminder", key = "{event.order}")]
async fn remind<DB: Backend>(_: Envelope<ReminderDue>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    done(uow, "reminded")
}

#[idempotent_handler(consumer = "shop.refund", key = "{event.order}")]
async fn refund<DB: Backend>(_: Envelope<Refunded>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    done(uow, "refunded")
}

#[idempotent_handler(consumer = "shop.report", key = "{event.order}")]
async fn report<DB: Backend>(_: Envelope<ReportDue>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    done(uow, "reported")
}

#[idempotent_handler(consumer = "shop.voucher", key = "{event.code}", unique_across_tenants)]
async fn redeem<DB: Backend>(_: Envelope<VoucherUsed>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    done(uow, "redeemed")
}

pub fn tenants() -> Tenants {
    Tenants::header("tenant")
}

pub fn nobody() -> MessageContext {
    MessageContext::new().without_tenant()
}

pub fn of(tenant: &str) -> MessageContext {
    MessageContext::new().header("tenant", tenant)
}

pub fn outbox<DB: TestDatabase>(fixture: &Fixture<DB>, tenants: Tenants) -> Outbox<DB> {
    Outbox::builder("test", fixture.pool.clone())
        .tenants(tenants)
        .build()
        .unwrap()
}

pub fn app<DB: Backend>(outbox: &Outbox<DB>) -> App<DB> {
    app_without_tables(outbox, "shop.").without_table_check::<Stock>()
}

/// An app that needs only the table of `Stock`.
pub fn app_without_tables<DB: Backend>(outbox: &Outbox<DB>, prefix: &'static str) -> App<DB> {
    App::new(outbox.clone())
        .select_consumers(move |name| name.starts_with(prefix))
        .without_table_check::<Account>()
        .without_table_check::<Cart>()
        .without_table_check::<Memo>()
        .without_table_check::<Plan>()
}

pub async fn start<DB: Backend>(outbox: &Outbox<DB>) -> TestApp<DB> {
    TestApp::start(app(outbox)).await.unwrap()
}

/// Places an order with a request that is the same for all tenants. Returns its answer: the tenant that has executed it.
pub async fn place<DB: Backend>(
    outbox: &Outbox<DB>,
    context: MessageContext,
    order: i64,
) -> Result<String> {
    let request = OnceRequest::new(
        "place",
        "admin",
        &IdempotencyKey::new(order.to_string())?,
        &order,
    )?;
    let mut uow = match outbox.begin_once(context, &request).await? {
        Once::Done(answer) => return Ok(answer),
        Once::New(uow) => uow,
    };
    uow.raise(Placed { order })?;
    uow.raise_after(ReminderDue { order }, DAY)?;
    uow.raise_every(ReportDue { order }, Cron::new("0 0 29 2 *", "UTC").unwrap())
        .await?;
    let answer = uow.tenant().unwrap_or_default().to_owned();
    uow.commit(answer).await
}

/// The effects of a tenant, sorted.
pub fn effects<DB: Backend>(app: &TestApp<DB>, tenant: &str) -> String {
    let mut all = app.published::<Done>().unwrap();
    all.retain(|done| {
        done.metadata
            .headers
            .get("tenant")
            .map_or("", String::as_str)
            == tenant
    });
    let mut all = Vec::from_iter(all.iter().map(|done| &*done.what));
    all.sort_unstable();
    all.join(" ")
}
