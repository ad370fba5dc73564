//! A request is repeated after a crash.

use std::sync::{Arc, Mutex};

use sqlx::SqlitePool;

use super::*;

/// A provider with the key of each charge.
#[derive(Clone, Default)]
struct Bank(Arc<Mutex<Vec<Option<String>>>>);

impl Bank {
    /// Charges unless it knows the key. Returns the number of charges.
    fn charge(&self, key: Option<&str>) -> usize {
        if key.is_none_or(|key| !self.knows(key)) {
            self.0.lock().unwrap().push(key.map(str::to_owned));
        }
        self.charges()
    }

    fn knows(&self, key: &str) -> bool {
        self.0.lock().unwrap().contains(&Some(key.to_owned()))
    }

    fn charges(&self) -> usize {
        self.0.lock().unwrap().len()
    }
}

#[idempotent_handler(consumer = "bank.handler", key = "{event.payment}")]
async fn in_handler(_: &Paid, uow: &mut Uow<'_>, bank: State<Bank>) -> Result<()> {
    note(uow, bank.charge(None)).await
}

#[external_call(name = "bank.keyless", on_unknown = retry(within = "1h"), handler(key = "{event.payment}"))]
async fn without_key(_: &Paid, _: &Call, bank: State<Bank>) -> Result<(), CallError> {
    bank.charge(None);
    Ok(())
}

#[external_call(name = "bank.keyed", on_unknown = retry(within = "1h"))]
async fn with_key(_: &Paid, call: &Call, bank: State<Bank>) -> Result<usize, CallError> {
    Ok(bank.charge(Some(call.key())))
}

#[idempotent_handler(consumer = "bank.keyed", key = "{event.payment}", after = with_key)]
async fn note_answer(_: &Paid, uow: &mut Uow<'_>, Answer(number): Answer<usize>) -> Result<()> {
    note(uow, number).await
}

#[external_call(name = "bank.operator", on_unknown = operator, handler(key = "{event.payment}"))]
async fn with_operator(_: &Paid, _: &Call, bank: State<Bank>) -> Result<(), CallError> {
    bank.charge(None);
    Err(CallError::unknown("the answer is lost"))
}

#[external_call(name = "bank.repeat", on_unknown = repeat, handler(key = "{event.payment}"))]
async fn repeated(_: &Paid, _: &Call, bank: State<Bank>) -> Result<(), CallError> {
    bank.charge(None);
    Ok(())
}

#[external_call(name = "bank.blind", on_unknown = ask(find), handler(key = "{event.payment}"))]
async fn asked_without_key(_: &Paid, _: &Call, bank: State<Bank>) -> Result<(), CallError> {
    bank.charge(None);
    Ok(())
}

/// The key is only a reference, so the bank would charge again.
#[external_call(name = "bank.asked", on_unknown = ask(find), handler(key = "{event.payment}"))]
async fn asked_with_key(_: &Paid, call: &Call, bank: State<Bank>) -> Result<(), CallError> {
    let Bank(charges) = &*bank;
    charges.lock().unwrap().push(Some(call.key().to_owned()));
    Ok(())
}

async fn find(_: &Paid, call: &Call, bank: State<Bank>) -> Result<Lookup<()>, CallError> {
    Ok(match bank.knows(call.key()) {
        true => Lookup::Found(()),
        false => Lookup::NotFound,
    })
}

#[external_call(name = "bank.writes", on_unknown = retry(within = "1h"), handler(key = "{event.payment}"))]
async fn writing(_: &Paid, _: &Call, State(pool): State<SqlitePool>) -> Result<(), CallError> {
    let written = sqlx::query("INSERT INTO notes VALUES (1)").execute(&pool);
    written.await.map(drop).map_err(CallError::unknown)
}

async fn with_bank(prefix: &'static str, bank: &Bank) -> Started<Sqlite> {
    Ok(TestApp::start(with_notes(prefix).await.state(bank.clone())).await?)
}

fn observed(prefix: &'static str) -> Exploration<'static> {
    TestApp::explore(async move || {
        let bank = Bank::default();
        let app = pay(with_bank(prefix, &bank).await?).await?;
        app.observe("charges", bank.charges());
        Ok(app)
    })
}

#[tokio::test]
async fn an_effect_needs_a_call_that_sends_its_key() {
    // Only the table shows the second charge.
    let advice = "an `#[external_call]` that sends `call.key()`";
    advises(paid_with::<Bank>("bank.handler"), advice).await;
    advises(observed("bank.keyless"), "send it `call.key()`").await;
    advises(observed("bank.writes"), "the handler with `after`").await;
    passes(observed("bank.keyed")).await;
}

#[tokio::test]
async fn a_question_needs_the_key() {
    advises(observed("bank.blind"), "let the function of `ask` find").await;
    passes(observed("bank.asked")).await;
}

#[tokio::test]
async fn a_repeated_call_can_have_two_effects() {
    let asserted = |prefix| {
        TestApp::explore(async move || {
            let bank = Bank::default();
            let app = pay(with_bank(prefix, &bank).await?).await?;
            assert_eq!(bank.charges(), 1);
            app.observe("charges", bank.charges());
            Ok(app)
        })
    };
    advises(asserted("bank.repeat"), "`observe` instead of asserting").await;
    passes(observed("bank.repeat")).await;
    passes(asserted("bank.keyed")).await;
}

/// An exploration does not crash such a call. So here, the bank charges and loses its answer.
#[tokio::test]
async fn an_operator_prevents_the_second_effect() {
    let bank = Bank::default();
    let app = with_bank("bank.operator", &bank).await.unwrap();
    let error = pay(app).await.unwrap_err().to_string();
    assert!(error.contains("settle the call"), "{error}");
    assert_eq!(bank.charges(), 1);
}
