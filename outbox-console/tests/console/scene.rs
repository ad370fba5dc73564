//! A service with a dead letter, a saga and an unknown call.

use std::time::Duration;

use outbox_console::Console;
use outbox_runtime::dead_letters::Note;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::operations::Mode;
use outbox_runtime::prelude::*;
use outbox_runtime::saga::SagaAction;
use outbox_runtime::testing::TestApp;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase};

use crate::site::Site;

/// It would leave an attribute or an element, add an element, and reverse the text after it.
pub const MARKUP: &str = "\"'></title></textarea><i class=injected>&lt;\u{202e}x";
/// How a page must show it.
pub const ESCAPED: &str =
    "&quot;'&gt;&lt;/title&gt;&lt;/textarea&gt;&lt;i class=injected&gt;&amp;lt;\\u202ex";
/// A part of each payload, and of the state of each saga.
pub const SECRET: &str = "card-4711";
const RESULTS: &str = "SELECT (SELECT count(*) FROM outbox_parked WHERE state = 'dead') + (SELECT count(*) FROM inbox_saga)";

#[domain_event(version = 1)]
pub struct TripBooked {
    trip: String,
    card: String,
}

#[domain_event(version = 1)]
pub struct TripCancelled {
    pub trip: String,
}

#[idempotent_handler(consumer = "trip.tickets", key = "{event.trip}")]
async fn print_ticket<DB: Backend>(
    event: Envelope<TripBooked>,
    _: &mut UnitOfWork<'_, DB>,
) -> Result<(), HandlerError> {
    let error = format!("the printer has no paper for {}", event.trip);
    Err(HandlerError::permanent(error))
}

#[external_call(name = "hotel.book", timeout = "1h", on_unknown = operator)]
async fn book_hotel(event: &TripBooked, _: &Call) -> Result<String, CallError> {
    let error = format!("connection reset while booking {}", event.trip);
    Err(CallError::unknown(error))
}

#[idempotent_handler(consumer = "trip.hotel", key = "{event.trip}", after = book_hotel)]
async fn hotel_booked<DB: Backend>(
    _: Envelope<TripBooked>,
    uow: &mut UnitOfWork<'_, DB>,
    Answer(trip): Answer<String>,
) -> Result<()> {
    uow.raise(TripCancelled { trip })
}

#[saga(id = String, events(TripCancelled))]
struct Trip {
    card: String,
}

#[saga(consumer = "trip.saga", correlate = trip)]
impl Trip {
    fn booked(event: &TripBooked, saga: &mut SagaContext<Self>) -> Self {
        saga.on_compensate(TripCancelled { trip: saga.id() });
        saga.schedule(Self::OVER, Duration::from_secs(3600));
        let card = event.card.clone();
        Self { card }
    }

    #[timeout]
    fn over(&mut self, _: &mut SagaContext<Self>) -> Next {
        Next::Complete
    }
}

pub struct Scene<DB: TestDatabase> {
    pub fixture: Fixture<DB>,
    pub app: TestApp<DB>,
    pub site: Site,
    consumers: i64,
}

#[domain_event(version = 1, key = "{customer}")]
struct OffersDue {
    customer: i64,
}

impl<DB: TestDatabase> Scene<DB> {
    /// Runs the consumers whose names begin with `prefix`: one, or all three with `trip.`.
    pub async fn start(fixture: Fixture<DB>, prefix: &'static str) -> Self {
        let app = App::new(fixture.outbox.clone())
            .select_consumers(move |name| name.starts_with(prefix))
            .consumer_options(ConsumerOptions::new().poll_interval(Duration::from_millis(100)))
            .without_table_check::<outbox_tests::bank::Account>();
        Self {
            app: TestApp::start(app).await.unwrap(),
            site: Site::start(Console::new(&fixture.outbox)).await,
            consumers: if prefix == "trip." { 3 } else { 1 },
            fixture,
        }
    }

    /// [`MARKUP`] is in each kind of stored text.
    pub async fn with_markup(fixture: Fixture<DB>) -> Self {
        let scene = Self::start(fixture, "trip.").await;
        scene.book(MARKUP).await;
        let outbox = scene.fixture.outbox.operations();
        let note = Note::new(MARKUP, MARKUP);
        let note = note.unwrap();
        let action = SagaAction::Complete;
        scene.book(&format!("{MARKUP}2")).await;
        let mode = Mode::Apply(note.clone());
        let done = outbox.change_saga("trip.saga", MARKUP, &action, mode).await;
        done.unwrap();
        let paused = outbox.pause_consumer("trip.saga", Mode::Apply(note)).await;
        paused.unwrap();
        scene.schedule().await;
        let text = MARKUP.replace('\'', "''");
        let sql = format!(
            "UPDATE outbox_parked_message SET event_type = '{text}', aggregate_type = '{text}', aggregate_id = '{text}', \
             producer = '{text}' WHERE id = 1;
             UPDATE outbox_message SET event_type = '{text}', aggregate_type = '{text}', aggregate_id = '{text}' WHERE id = 1;
             UPDATE outbox_parked_attempt SET cause = '{text}';
             UPDATE inbox_call SET name = '{text}' WHERE id = 1;
             UPDATE outbox_recurring SET name = '{text}', event_type = '{text}';
             UPDATE outbox_lease SET process = '{text}'"
        );
        scene.fixture.run_sql(&sql).await;
        scene
    }

    /// Commits a trip, and waits for its dead letters and its saga.
    pub async fn book(&self, trip: &str) {
        let before = self.fixture.number(RESULTS).await;
        self.commit(trip).await;
        let after = before + self.consumers;
        self.wait_for_results(after).await;
    }

    /// Waits until each consumer has a dead letter or a saga for each trip.
    pub async fn wait_for_trips(&self, trips: i64) {
        self.wait_for_results(trips * self.consumers).await;
    }

    /// The message of an unknown call becomes a dead letter when the call's lease ends, so this ends those leases.
    async fn wait_for_results(&self, results: i64) {
        let long_ago = match DB::NAME {
            "SQLite" => "0",
            _ => "'2000-01-01'",
        };
        let leased = format!(
            "SELECT coalesce(min(id), 0) FROM inbox_call WHERE state = 'unknown' AND lease_until > {long_ago}"
        );
        eventually!({
            while let id @ 1.. = self.fixture.number(&leased).await {
                let end = format!("UPDATE inbox_call SET lease_until = {long_ago} WHERE id = {id}");
                self.fixture.run_sql(&end).await;
                self.fixture.make_due().await;
            }
            self.fixture.number(RESULTS).await == results
        });
    }

    /// The trip is also the correlation id.
    pub async fn commit(&self, trip: &str) {
        let context = MessageContext::new().correlation_id(trip);
        let mut uow = self.fixture.outbox.begin(context).await.unwrap();
        let trip = trip.to_owned();
        let card = SECRET.to_owned();
        uow.raise(TripBooked { trip, card }).unwrap();
        uow.commit().await.unwrap();
    }

    /// Commits a schedule that ticks once in four years.
    pub async fn schedule(&self) {
        let mut uow = self
            .fixture
            .outbox
            .begin(MessageContext::new())
            .await
            .unwrap();
        let cron = outbox_runtime::recurring::Cron::new("0 8 29 2 *", "Europe/Berlin").unwrap();
        uow.raise_every(OffersDue { customer: 1 }, cron)
            .await
            .unwrap();
        uow.commit().await.unwrap();
    }

    /// The link to a change of this service.
    pub fn change(&self, query: &str) -> String {
        format!("change?service={}&{query}", self.fixture.outbox.service())
    }

    pub async fn notes(&self) -> i64 {
        let sql = "SELECT count(*) FROM outbox_operator_note";
        self.fixture.number(sql).await
    }
}
