//! A service with correct and wrong consumers. A test selects them by the start of their names.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use outbox_runtime::prelude::*;
use outbox_runtime::testing::{Exploration, TestApp, envelope};
use outbox_runtime::{Generates, entity};
use outbox_tests::TestDatabase;
use time::OffsetDateTime;
use uuid::Uuid;

pub type Started<DB> = Result<TestApp<DB>, Box<dyn std::error::Error>>;

pub trait HotelDb:
    Stores<Booking> + Stores<Card> + Stores<Charge> + Stores<Receipt> + Generates<Receipt>
{
}
impl<DB: Stores<Booking> + Stores<Card> + Stores<Charge> + Stores<Receipt> + Generates<Receipt>>
    HotelDb for DB
{
}

#[domain_event(version = 1)]
pub struct Booked {
    pub booking: i64,
}

#[domain_event(version = 1)]
pub struct Cancelled {
    pub booking: i64,
}

#[domain_event(version = 1)]
pub struct Paid {
    pub payment: i64,
    pub sent_at: OffsetDateTime,
}

#[aggregate(table = "bookings", events(Booked, Cancelled))]
pub struct Booking {
    pub id: i64,
    pub root: AggregateRoot,
}

impl Booking {
    pub fn raise_cancelled(&mut self, booking: i64) {
        self.raise(Cancelled { booking });
    }
}

#[aggregate(table = "cards")]
pub struct Card {
    id: i64,
    root: AggregateRoot,
}

#[aggregate(table = "charges")]
pub struct Charge {
    pub id: i64,
    pub cents: i64,
    pub root: AggregateRoot,
}

#[aggregate(table = "receipts")]
pub struct Receipt {
    #[aggregate(generated)]
    id: i64,
    token: Uuid,
    issued_at: OffsetDateTime,
    note: Option<String>,
    #[aggregate(children = "receipt_lines", unordered)]
    lines: Vec<Line>,
    root: AggregateRoot,
}

#[entity]
pub struct Line {
    id: Uuid,
    cents: i64,
}

#[derive(Clone, Default)]
pub struct Mails(pub Arc<AtomicUsize>);

#[idempotent_handler(consumer = "one", key = "{event.booking}:charge")]
async fn charge<DB: HotelDb>(event: Envelope<Booked>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    uow.get::<Card>(&1).await?;
    let (id, cents, root) = (event.booking, 900, AggregateRoot::new());
    uow.add(&mut Charge { id, cents, root }).await
}

#[idempotent_handler(consumer = "one", key = "{event.booking}:refund")]
async fn refund<DB: HotelDb>(
    event: Envelope<Cancelled>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    let Some(mut charge) = uow.find::<Charge>(&event.booking).await? else {
        return Ok(());
    };
    charge.cents = 0;
    uow.save(&mut charge).await
}

#[idempotent_handler(
    consumer = "two.charge",
    renamed_from = "charge",
    key = "{event.booking}"
)]
async fn charge_alone<DB: HotelDb>(
    event: Envelope<Booked>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    charge(event, uow).await
}

#[idempotent_handler(consumer = "two.refund", key = "{event.booking}")]
async fn refund_alone<DB: HotelDb>(
    event: Envelope<Cancelled>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    refund(event, uow).await
}

#[idempotent_handler(consumer = "receipt", key = "{event.payment}")]
async fn by_payment<DB: HotelDb>(_: Envelope<Paid>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    issue(uow, 900).await
}

#[idempotent_handler(
    consumer = "time",
    key = "{event.payment}:{event.sent_at}",
    offset_in_key
)]
async fn by_time<DB: HotelDb>(_: Envelope<Paid>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    issue(uow, 900).await
}

#[idempotent_handler(consumer = "random", key = "{message_id}")]
async fn at_random<DB: HotelDb>(_: Envelope<Paid>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    issue(uow, outbox_test_support::next_rng().i64(..0)).await
}

#[idempotent_handler(consumer = "mail", key = "{message_id}")]
async fn mail<DB: Backend>(
    _: Envelope<Paid>,
    _: &mut UnitOfWork<'_, DB>,
    State(mails): State<Mails>,
) -> Result<()> {
    mails.0.fetch_add(1, Ordering::SeqCst);
    Ok(())
}

#[external_call(name = "repeated", on_unknown = repeat, handler(key = "{event.payment}"))]
async fn mail_repeatedly(_: &Paid, _: &Call, State(mails): State<Mails>) -> Result<(), CallError> {
    mails.0.fetch_add(1, Ordering::SeqCst);
    Ok(())
}

#[external_call(name = "careful", on_unknown = operator, handler(key = "{event.payment}"))]
async fn mail_once(_: &Paid, _: &Call, State(mails): State<Mails>) -> Result<(), CallError> {
    mails.0.fetch_add(1, Ordering::SeqCst);
    Ok(())
}

async fn issue<DB: HotelDb>(uow: &mut UnitOfWork<'_, DB>, cents: i64) -> Result<()> {
    let mut receipt = Receipt {
        id: uow.next_id::<Receipt>().await?,
        token: Uuid::new_v4(),
        issued_at: uow.now(),
        note: None,
        lines: vec![Line {
            id: Uuid::new_v4(),
            cents,
        }],
        root: AggregateRoot::new(),
    };
    uow.add(&mut receipt).await
}

pub fn tables<DB: HotelDb>(outbox: &Outbox<DB>) -> String {
    [
        outbox.table_sql::<Booking>(),
        outbox.table_sql::<Card>(),
        outbox.table_sql::<Charge>(),
        outbox.table_sql::<Receipt>(),
    ]
    .concat()
}

pub async fn new_outbox<DB: HotelDb + TestDatabase>() -> Outbox<DB> {
    let outbox = Outbox::new("hotel", DB::create().await.0);
    DB::run_sql(outbox.pool(), &tables(&outbox)).await;
    outbox
}

pub fn app<DB: Backend>(outbox: Outbox<DB>, prefix: &'static str) -> App<DB> {
    App::new(outbox)
        .select_consumers(move |name| name.starts_with(prefix))
        .without_table_check::<outbox_tests::bank::Account>()
        .state(Mails::default())
}

pub async fn start<DB: HotelDb + TestDatabase>(prefix: &'static str) -> Started<DB> {
    Ok(TestApp::start(app(new_outbox().await, prefix)).await?)
}

async fn begin<DB: Backend>(outbox: &Outbox<DB>) -> Result<UnitOfWork<'static, DB>> {
    outbox
        .begin(MessageContext::new().header("tenant", "blue"))
        .await
}

pub async fn add_card<DB: HotelDb>(outbox: &Outbox<DB>) -> Result<()> {
    let (mut uow, root) = (begin(outbox).await?, AggregateRoot::new());
    uow.add(&mut Card { id: 1, root }).await?;
    uow.commit().await
}

pub async fn book<DB: HotelDb>(outbox: &Outbox<DB>) -> Result<()> {
    let (mut uow, root) = (begin(outbox).await?, AggregateRoot::new());
    let mut booking = Booking { id: 1, root };
    booking.raise(Booked { booking: 1 });
    uow.add(&mut booking).await?;
    uow.commit().await
}

pub async fn cancel<DB: HotelDb>(outbox: &Outbox<DB>) -> Result<()> {
    let mut uow = begin(outbox).await?;
    let mut booking = uow.get::<Booking>(&1).await?;
    booking.raise_cancelled(1);
    uow.save(&mut booking).await?;
    uow.commit().await
}

pub async fn book_and_cancel<DB: HotelDb>(app: TestApp<DB>) -> Started<DB> {
    add_card(app.outbox()).await?;
    book(app.outbox()).await?;
    app.handle_all().await?;
    cancel(app.outbox()).await?;
    app.handle_all().await?;
    Ok(app)
}

pub async fn pay<DB: Backend>(app: TestApp<DB>) -> Started<DB> {
    let (payment, sent_at) = (1, app.outbox().now());
    app.deliver(&envelope(Paid { payment, sent_at })).await?;
    app.handle_all().await?;
    Ok(app)
}

pub fn payment<DB: HotelDb + TestDatabase>(prefix: &'static str) -> Exploration<'static> {
    TestApp::explore(async move || pay(start::<DB>(prefix).await?).await)
}

pub const OVERTAKES: &str =
    "if `two.refund` runs before `two.charge`, `charges.cents` is 900 instead of 0";

pub async fn fails_with(exploration: Exploration<'_>, start: &str) {
    let error = exploration.await.unwrap_err().to_string();
    assert!(error.starts_with(start), "{error}");
}
