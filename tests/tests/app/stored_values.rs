//! Values of sagas and external calls that could not be read back.

use std::panic::catch_unwind;

use outbox_runtime::external_calls::Settlement;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{SagaTest, TestApp, envelope, event};
use outbox_tests::bank::Account;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use serde::{Deserialize, Serialize};

on_each_database!(sagas_and_external_calls_store_nothing_that_is_lost,);

/// `Some(None)` is read back as `None`.
type Score = Option<Option<f64>>;

const LOST: [(Score, &str); 2] = [(Some(Some(f64::NAN)), "is NaN"), (Some(None), "differs")];

/// Only `PartialEq` shows that it has lost its secret.
#[derive(Default, PartialEq, Serialize, Deserialize)]
struct Token {
    #[serde(skip)]
    secret: bool,
}

#[domain_event(version = 1, name = "values.token-wanted")]
struct TokenWanted {
    id: usize,
}

#[saga(id = usize)]
struct Session {
    token: Token,
}

#[saga(consumer = "values.session", correlate = id)]
impl Session {
    fn wanted(_: &TokenWanted, _: &mut SagaContext<Self>) -> Self {
        let token = Token { secret: true };
        Self { token }
    }
}

#[external_call(name = "values.log-in", on_unknown = operator)]
async fn log_in(_: &TokenWanted, _: &Call) -> Result<Token, CallError> {
    Ok(Token { secret: true })
}

#[idempotent_handler(consumer = "values.token", key = "{message_id}", after = log_in)]
async fn use_token<DB: Backend>(
    _: Envelope<TokenWanted>,
    _: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    Ok(())
}

#[domain_event(version = 1, name = "values.scored")]
struct Scored {
    score: Score,
}

/// Asks for the score `LOST[lost]` in the state or in a compensation.
#[domain_event(version = 1, name = "values.review-wanted")]
struct ReviewWanted {
    lost: usize,
    in_state: bool,
}

#[saga(id = usize, events(Scored))]
struct Review {
    score: Score,
}

#[saga(consumer = "values.review", correlate = lost)]
impl Review {
    fn wanted(event: &ReviewWanted, saga: &mut SagaContext<Self>) -> Self {
        let (score, _) = LOST[event.lost];
        if event.in_state {
            return Self { score };
        }
        saga.on_compensate(Scored { score });
        Self { score: None }
    }
}

#[domain_event(version = 1, name = "values.score-wanted")]
struct ScoreWanted {
    lost: usize,
}

#[external_call(name = "values.ask", on_unknown = operator)]
async fn ask(event: &ScoreWanted, _: &Call) -> Result<Scored, CallError> {
    let (score, _) = LOST[event.lost];
    Ok(Scored { score })
}

#[idempotent_handler(consumer = "values.score", key = "{message_id}", after = ask)]
async fn score<DB: Backend>(_: Envelope<ScoreWanted>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

async fn start<DB: TestDatabase>(fixture: &Fixture<DB>) -> TestApp<DB> {
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<crate::life::Order>()
        .without_table_check::<Account>()
        .select_consumers(|name| name.starts_with("values."));
    TestApp::start(app).await.unwrap()
}

async fn sagas_and_external_calls_store_nothing_that_is_lost<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let app = start(&fixture).await;
    for lost in 0..LOST.len() {
        let in_state = lost == 0;
        app.deliver(&envelope(ReviewWanted { lost, in_state }))
            .await
            .unwrap();
        app.deliver(&envelope(ScoreWanted { lost })).await.unwrap();
    }
    app.deliver(&envelope(TokenWanted { id: 1 })).await.unwrap();
    app.handle_all().await.unwrap_err();
    let causes = "SELECT count(DISTINCT cause) FROM outbox_parked_attempt \
                  WHERE cause LIKE '%stored as JSON: `score` %'";
    fixture.wait_for(causes, 4).await;
    let causes = "SELECT count(DISTINCT cause) FROM outbox_parked_attempt \
                  WHERE cause LIKE '%JSON: `token` differs%' OR cause LIKE '%Token` %JSON: the value differs%'";
    fixture.wait_for(causes, 2).await;
    assert_eq!(
        fixture.number("SELECT count(*) FROM inbox_message").await,
        0
    );
    let answers = "SELECT count(answer) FROM inbox_call";
    assert_eq!(fixture.number(answers).await, 0);
}

#[test]
fn the_kit_without_a_database_panics() {
    let text = |panic: Box<dyn std::any::Any + Send>| *panic.downcast::<String>().unwrap();
    for (lost, (score, problem)) in LOST.into_iter().enumerate() {
        let step =
            |in_state| drop(SagaTest::<Review>::new().deliver(ReviewWanted { lost, in_state }));
        for (result, subject) in [
            (
                catch_unwind(|| drop(event(Scored { score }))),
                "`values.scored`",
            ),
            (catch_unwind(|| step(false)), "`values.scored`"),
            (
                catch_unwind(|| step(true)),
                "the state of the saga `values.review`",
            ),
        ] {
            let text = text(result.unwrap_err());
            let expected = format!("{subject} can't be stored as JSON: `score` {problem}");
            assert!(text.contains(&expected), "{text}");
        }
    }
}

#[test]
fn an_operator_can_not_settle_a_call_with_nan() {
    let error = Settlement::happened(&Scored { score: LOST[0].0 }).unwrap_err();
    assert!(error.to_string().contains("`score` is NaN"), "{error}");
}
