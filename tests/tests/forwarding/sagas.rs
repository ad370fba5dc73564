//! The headers of a saga's events.

use outbox_runtime::prelude::*;
use outbox_runtime::saga::SagaAction;
use outbox_runtime::testing::envelope;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::service::{HOUR, headers, note, of_tenant, propagating, start};

on_each_database!(
    steps_timeouts_and_compensations_have_the_headers_of_the_start,
    operators_need_no_setting,
    a_missing_header_comes_from_the_first_reply_that_has_it,
);

macro_rules! events {
    ($($name:ident)*) => {$(
        #[domain_event(version = 1)]
        struct $name { trip: i64 }
    )*};
}

events!(Booked Replied SeatWanted SeatReturned Noted TimedOut);

#[saga(id = i64, events(SeatWanted, SeatReturned, Noted, TimedOut))]
struct Trip {}

#[saga(consumer = "trip", correlate = trip, restartable = true)]
impl Trip {
    fn booked(_: &Booked, saga: &mut SagaContext<Self>) -> Self {
        let trip = saga.id();
        saga.raise_with_undo(SeatWanted { trip }, SeatReturned { trip });
        saga.schedule(Self::EXPIRED, HOUR);
        Self {}
    }

    fn replied(&mut self, _: &Replied, saga: &mut SagaContext<Self>) -> Next {
        saga.raise(Noted { trip: saga.id() });
        Next::Wait
    }

    #[timeout]
    fn expired(&mut self, saga: &mut SagaContext<Self>) -> Next {
        saga.raise(TimedOut { trip: saga.id() });
        saga.compensate();
        Next::Complete
    }
}

async fn steps_timeouts_and_compensations_have_the_headers_of_the_start<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (app, trip) = (start(propagating(&fixture), "trip").await, 1);
    let early = of_tenant("early", Replied { trip });
    app.deliver(&early).await.unwrap();
    app.deliver(&of_tenant("blue", Booked { trip }))
        .await
        .unwrap();
    app.deliver(&envelope(Replied { trip })).await.unwrap();
    app.deliver(&of_tenant("other", Replied { trip }))
        .await
        .unwrap();
    app.handle_all().await.unwrap();
    app.advance(HOUR).await.unwrap();
    app.handle_all().await.unwrap();
    assert_eq!(headers::<Noted, _>(&app), ["tenant=blue"; 3]);
    assert_eq!(headers::<TimedOut, _>(&app), ["tenant=blue"]);
    assert_eq!(headers::<SeatReturned, _>(&app), ["tenant=blue"]);

    // The next run has its own headers.
    app.deliver(&envelope(Booked { trip })).await.unwrap();
    app.handle_all().await.unwrap();
    assert_eq!(headers::<SeatWanted, _>(&app), ["tenant=blue", ""]);
}

async fn operators_need_no_setting<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = start(propagating(&fixture), "trip").await;
    let fire = SagaAction::FireTimeout("expired".to_owned());
    for (trip, tenant, action) in [(1, "blue", SagaAction::Compensate), (2, "green", fire)] {
        app.deliver(&of_tenant(tenant, Booked { trip }))
            .await
            .unwrap();
        let (sagas, id) = (fixture.outbox.sagas(), trip.to_string());
        sagas.apply("trip", &id, &action, note()).await.unwrap();
        app.handle_all().await.unwrap();
    }
    let returned = headers::<SeatReturned, _>(&app);
    assert_eq!(returned, ["tenant=blue", "tenant=green"]);
}

async fn a_missing_header_comes_from_the_first_reply_that_has_it<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (app, trip) = (start(fixture.outbox.clone(), "trip").await, 1);
    app.deliver(&of_tenant("blue", Booked { trip }))
        .await
        .unwrap();
    app.handle_all().await.unwrap();
    assert_eq!(headers::<SeatWanted, _>(&app), [""]);
    let progress = fixture.texts("SELECT progress FROM inbox_saga").await;
    assert!(!progress[0].contains("headers"), "{progress:?}");
    app.shutdown().await.unwrap();

    let app = start(propagating(&fixture), "trip").await;
    app.deliver(&of_tenant("blue", Replied { trip }))
        .await
        .unwrap();
    app.deliver(&of_tenant("other", Replied { trip }))
        .await
        .unwrap();
    app.handle_all().await.unwrap();
    assert_eq!(headers::<Noted, _>(&app), ["tenant=blue"; 2]);
}
