//! A saga gets its answers in another order, or crashes.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};

use outbox_runtime::testing::{SagaTest, arrives, envelope, event};

use super::*;

macro_rules! events {
    ($($name:ident),*) => { $(#[domain_event(version = 1)] struct $name { trip: i64 })* };
}
events!(Planned, RoomWanted, RoomReady, CarWanted, CarReady);

#[domain_event(version = 1)]
struct Confirmed {
    answers: i64,
}

/// How the saga is written.
#[derive(Clone)]
enum Design {
    /// It takes the answer about the car for the last one.
    ExpectsOrder,
    /// It counts the answers in its field.
    Records,
    /// It asks for the car after the answer about the room.
    OneByOne,
    CountsInMemory(Arc<AtomicI64>),
}

#[saga(id = i64, events(RoomWanted, CarWanted, Confirmed))]
struct Trip {
    answers: i64,
}

#[saga(consumer = "trip.saga", correlate = trip, after_end = ignore)]
impl Trip {
    fn planned(_: &Planned, saga: &mut SagaContext<Self>, design: State<Design>) -> Self {
        saga.raise(RoomWanted { trip: saga.id() });
        if !matches!(*design, Design::OneByOne) {
            saga.raise(CarWanted { trip: saga.id() });
        }
        Self { answers: 0 }
    }

    fn room(&mut self, _: &RoomReady, saga: &mut SagaContext<Self>, design: State<Design>) -> Next {
        if matches!(*design, Design::OneByOne) {
            saga.raise(CarWanted { trip: saga.id() });
        }
        self.count(saga, &design, false)
    }

    fn car(&mut self, _: &CarReady, saga: &mut SagaContext<Self>, design: State<Design>) -> Next {
        self.count(saga, &design, true)
    }
}

impl Trip {
    fn count(&mut self, saga: &mut SagaContext<Self>, design: &Design, is_car: bool) -> Next {
        self.answers += 1;
        let (answers, is_last) = match design {
            Design::ExpectsOrder | Design::OneByOne => (self.answers, is_car),
            Design::Records => (self.answers, self.answers == 2),
            Design::CountsInMemory(count) => {
                (count.fetch_add(1, Ordering::SeqCst) + 1, self.answers == 2)
            }
        };
        if !is_last {
            return Next::Wait;
        }
        saga.raise(Confirmed { answers });
        Next::Complete
    }
}

#[idempotent_handler(consumer = "trip.room", key = "{message_id}")]
async fn reserve_room(event: &RoomWanted, uow: &mut Uow<'_>) -> Result<()> {
    uow.raise(RoomReady { trip: event.trip })
}

#[idempotent_handler(consumer = "trip.car", key = "{message_id}")]
async fn reserve_car(event: &CarWanted, uow: &mut Uow<'_>) -> Result<()> {
    uow.raise(CarReady { trip: event.trip })
}

/// It runs early too, and its event has the same ordering key as the requests.
#[idempotent_handler(consumer = "trip.log", key = "{message_id}")]
async fn log(event: &Confirmed, uow: &mut Uow<'_>) -> Result<()> {
    note(uow, event.answers).await
}

fn explore(design: fn() -> Design) -> Exploration<'static> {
    TestApp::<Sqlite>::explore(async move || {
        let app = TestApp::start(with_notes("trip").await.state(design())).await?;
        app.deliver(&envelope(Planned { trip: 1 })).await?;
        app.handle_all().await?;
        observe_notes(app).await
    })
}

#[tokio::test]
async fn a_saga_is_not_advised_to_order_its_requests() {
    let advice = "if the saga `trip.saga` expects its events in one order, record in its fields";
    let error = advises(explore(|| Design::ExpectsOrder), advice).await;
    assert!(!error.contains("one consumer name"), "{error}");
}

/// It does not rely on the exploration, which can't reorder the events inside of one consumer.
#[test]
fn a_saga_that_records_its_answers_accepts_each_order() {
    let (mut test, trip) = (SagaTest::<Trip>::new().app_state(Design::Records), 1);
    test.deliver(Planned { trip });
    for end in test.in_any_order([arrives(RoomReady { trip }), arrives(CarReady { trip })]) {
        assert!(end.raised().contains(&event(Confirmed { answers: 2 })));
    }
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn a_saga_needs_its_answers_in_fields_or_one_request_at_a_time() {
        passes(explore(|| Design::Records)).await;
        passes(explore(|| Design::OneByOne)).await;
    }

    /// `Design::Records` follows this advice.
    #[tokio::test]
    async fn a_value_of_a_saga_needs_a_field() {
        let in_memory = explore(|| Design::CountsInMemory(Arc::default()));
        let error = advises(in_memory, "keep that value in its fields").await;
        assert!(!error.contains("`uow`"), "{error}");
    }
}
