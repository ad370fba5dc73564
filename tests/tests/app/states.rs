//! Sagas and calls without a handler take their settings from the app's states.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::AppError;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{SagaTest, TestApp, envelope, event};
use outbox_tests::bank::Account;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

on_each_database!(
    a_configured_timeout_causes_one_call,
    each_missing_state_is_reported_once,
    an_app_with_an_invalid_consumer_option_does_not_start
);

const HOUR: Duration = Duration::from_secs(3_600);

type Sent = Arc<Mutex<Vec<i64>>>;

#[domain_event(version = 1, name = "states.lent")]
struct Lent {
    id: i64,
}

#[domain_event(version = 1, name = "states.extended")]
struct Extended {
    id: i64,
}

#[domain_event(version = 1, name = "states.fined")]
struct Fined {
    cents: i64,
}

#[saga(id = i64, events(Fined))]
struct Loan {}

#[saga(consumer = "states.loan", correlate = id)]
impl Loan {
    fn lent(_: &Lent, saga: &mut SagaContext<Self>, State(time): State<Duration>) -> Self {
        saga.schedule(Self::DUE, time);
        Self {}
    }

    fn extended(
        &self,
        _: &Extended,
        saga: &mut SagaContext<Self>,
        time: State<Duration>,
        factor: State<u32>,
    ) -> Next {
        saga.schedule(Self::DUE, *time * *factor);
        Next::Wait
    }

    #[timeout]
    fn due(&mut self, saga: &mut SagaContext<Self>, State(cents): State<i64>) -> Next {
        saga.raise(Fined { cents });
        Next::Complete
    }

    #[after_end]
    fn too_late(&mut self, _: &Extended, saga: &mut SagaContext<Self>, cents: State<i64>) {
        saga.raise(Fined { cents: *cents + 1 });
    }
}

#[external_call(name = "states.mail", on_unknown = repeat, handler(key = "{event.cents}"))]
async fn mail(event: &Fined, _: &Call, sent: State<Sent>) -> Result<(), CallError> {
    sent.lock().unwrap().push(event.cents);
    Ok(())
}

#[external_call(name = "other", on_unknown = repeat, handler(consumer = "states.copy", key = "{message_id}"))]
async fn copy(_: &Fined, _: &Call) -> Result<(), CallError> {
    Ok(())
}

fn app<DB: TestDatabase>(fixture: &Fixture<DB>) -> App<DB> {
    App::new(fixture.outbox.clone())
        .without_table_check::<crate::life::Order>()
        .without_table_check::<Account>()
        .select_consumers(|name| name.starts_with("states."))
        .state(2_u32)
        .state(50_i64)
}

async fn a_configured_timeout_causes_one_call<DB: TestDatabase>(fixture: Fixture<DB>) {
    let sent = Sent::default();
    let app = app(&fixture).state(3 * HOUR).state(Arc::clone(&sent));
    let app = TestApp::start(app).await.unwrap();
    for id in [1, 2] {
        app.deliver(&envelope(Lent { id })).await.unwrap();
    }
    for expected in [vec![], vec![50]] {
        app.advance(2 * HOUR).await.unwrap();
        app.handle_all().await.unwrap();
        assert_eq!(*sent.lock().unwrap(), expected);
    }
    let consumers = "SELECT consumer FROM inbox_call ORDER BY 1";
    assert_eq!(
        fixture.texts(consumers).await,
        ["states.copy", "states.copy", "states.mail"]
    );
}

async fn each_missing_state_is_reported_once<DB: TestDatabase>(fixture: Fixture<DB>) {
    let Err(AppError::Startup(problems)) =
        app(&fixture).broker(InProcessBroker::new()).start().await
    else {
        panic!("the app has started");
    };
    assert_eq!(problems.len(), 2, "{problems:?}");
    for (problem, name) in problems.iter().zip(["Loan", "mail"]) {
        assert!(
            problem
                .to_string()
                .contains(&format!("`app::states::{name}` needs a state")),
            "{problem}"
        );
    }
}

#[test]
fn each_kind_of_method_gets_its_states() {
    let mut test = SagaTest::<Loan>::new()
        .app_state(HOUR)
        .app_state(2_u32)
        .app_state(50_i64);
    test.deliver(Lent { id: 1 });
    test.deliver(Extended { id: 1 });
    assert_eq!(test.advance(HOUR), []);
    assert_eq!(test.advance(HOUR), [event(Fined { cents: 50 })]);
    assert_eq!(
        test.deliver(Extended { id: 1 }),
        [event(Fined { cents: 51 })]
    );
}

#[test]
#[should_panic = "a state of type `i64`; set it with `SagaTest::app_state`"]
fn a_test_without_a_state_names_it() {
    SagaTest::<Loan>::new()
        .app_state(HOUR)
        .deliver(Lent { id: 1 });
}

async fn an_app_with_an_invalid_consumer_option_does_not_start<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let options = outbox_runtime::inbox::ConsumerOptions::new().concurrency(0);
    let app = App::new(fixture.outbox.clone())
        .database_broker()
        .select_consumers(|_| false);
    let Err(AppError::Startup(problems)) = app.consumer_options(options).start().await else {
        panic!("the app has started");
    };
    let expected = "invalid consumer options: `concurrency` must be at least 1, got 0";
    assert!(
        problems.iter().any(|problem| problem.message() == expected),
        "{problems:?}"
    );
}
