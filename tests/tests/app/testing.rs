//! The test kit, with handlers that fail or call another service.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;

use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, crashes, envelope, event, given, raised};
use outbox_tests::bank::{Account, BankDb, BellRang, Deposited, Opened, SCHEMA, id};
use outbox_tests::{Fixture, on_each_database};

on_each_database!(
    all_events_are_handled_and_returned,
    events_arrive_twice_and_too_early,
    #[slow]
    a_handler_that_keeps_failing_fails_the_test,
    time_passes_for_scheduled_events_and_retries,
    a_handler_crashes_once_at_each_step,
    an_app_continues_after_a_restart,
);

const HOUR: Duration = Duration::from_secs(3600);

/// A service that the handler calls.
#[derive(Clone, Default)]
pub struct BonusService {
    calls: Arc<AtomicUsize>,
    is_down: Arc<AtomicBool>,
}

#[derive(Debug, thiserror::Error)]
pub enum BonusError {
    #[error(transparent)]
    Store(#[from] Error),
    #[error("the bonus service is down")]
    Down,
}

/// Adds a bonus of one cent to each deposit.
#[idempotent_handler(consumer = "bonus", key = "{message_id}")]
async fn add_bonus<DB: Stores<Account>>(
    event: Envelope<Deposited>,
    uow: &mut UnitOfWork<'_, DB>,
    State(service): State<BonusService>,
) -> Result<(), BonusError> {
    let mut account = uow.get::<Account>(&event.account_id).await?;
    service.calls.fetch_add(1, Ordering::SeqCst);
    if service.is_down.load(Ordering::SeqCst) {
        return Err(BonusError::Down);
    }
    account.deposit_without_event(1);
    uow.save(&mut account).await?;
    Ok(())
}

async fn start<DB: BankDb>(fixture: &Fixture<DB>, service: &BonusService) -> TestApp<DB> {
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<crate::life::Order>()
        .select_consumers(|name| name == "bonus")
        .state(service.clone());
    TestApp::start(app).await.unwrap()
}

async fn start_new<DB: BankDb>(fixture: &Fixture<DB>) -> (TestApp<DB>, BonusService) {
    fixture.run_sql(SCHEMA).await;
    let service = BonusService::default();
    (start(fixture, &service).await, service)
}

async fn add<DB: BankDb>(fixture: &Fixture<DB>, mut account: Account) {
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.add(&mut account).await.unwrap();
    uow.commit().await.unwrap();
}

async fn cents<DB: BankDb>(fixture: &Fixture<DB>, account: &str) -> i64 {
    let sql = format!("SELECT cents FROM account WHERE id = '{account}'");
    fixture.number(&sql).await
}

fn deposit(account: &str, cents: i64) -> Deposited {
    Deposited {
        account_id: id(account),
        cents,
    }
}

#[test]
fn raised_events_are_compared_by_their_content() {
    let mut account = given(Account::open("a"));
    assert_eq!(account.root().version(), 1);
    assert!(raised(&account).is_empty());
    account.deposit(5);
    account.close();
    let events = raised(&account);
    assert_eq!(events.len(), 2);
    assert_eq!(events.first(), Some(&event(deposit("a", 5))));
    assert_ne!(events.first(), Some(&event(deposit("a", 6))));
    assert_ne!(
        events.last(),
        Some(&event(Opened {
            account_id: id("a")
        }))
    );
    assert_eq!(
        format!("{events:?}"),
        "[\n    account.deposited v1 {\"account_id\":\"a\",\"cents\":5}, \
         \n    account.closed v1 {\"account_id\":\"a\"}]"
    );
}

#[test]
#[should_panic(expected = "pass each crash to")]
fn an_unused_crash_fails_the_test() {
    crashes().for_each(drop);
}

async fn all_events_are_handled_and_returned<DB: BankDb>(fixture: Fixture<DB>) {
    let (app, service) = start_new(&fixture).await;
    for n in 0..20 {
        let mut account = Account::open(&format!("a{n}"));
        account.deposit(100 + n);
        account.deposit(200 + n);
        add(&fixture, account).await;
    }
    app.handle_all().await.unwrap();
    assert_eq!(service.calls.load(Ordering::SeqCst), 40);
    let wrong = "SELECT count(*) FROM account WHERE cents < 302 OR cents % 2 <> 0";
    assert_eq!(fixture.number(wrong).await, 0);

    let published = app.published::<Deposited>().unwrap();
    let amounts: Vec<_> = published.iter().map(|event| event.cents).collect();
    let expected: Vec<_> = (0..20).flat_map(|n| [100 + n, 200 + n]).collect();
    assert_eq!(amounts, expected);
    assert_eq!(app.published::<Opened>().unwrap().len(), 20);
    assert_eq!(app.published::<BellRang>().unwrap().len(), 0);
}

async fn events_arrive_twice_and_too_early<DB: BankDb>(fixture: Fixture<DB>) {
    let (app, _) = start_new(&fixture).await;
    let early = envelope(deposit("a", 10));
    app.deliver(&early).await.unwrap();
    app.deliver(&early).await.unwrap();
    add(&fixture, Account::without_event("a")).await;
    app.handle_all().await.unwrap();
    assert_eq!(cents(&fixture, "a").await, 1);

    let mut account = Account::open("b");
    account.deposit(10);
    add(&fixture, account).await;
    app.handle_all().await.unwrap();
    for event in app.published::<Deposited>().unwrap() {
        app.deliver(&event).await.unwrap();
    }
    app.handle_all().await.unwrap();
    assert_eq!(cents(&fixture, "b").await, 11);

    let error = app.deliver(&envelope(BellRang { times: 1 })).await;
    let error = error.unwrap_err().to_string();
    assert!(error.contains("has no handler for bell.rang"), "{error}");
}

async fn a_handler_that_keeps_failing_fails_the_test<DB: BankDb>(fixture: Fixture<DB>) {
    let (app, service) = start_new(&fixture).await;
    service.is_down.store(true, Ordering::SeqCst);
    // After failures of several aggregates, the consumer is paused.
    for n in 0..8 {
        let mut account = Account::open(&format!("a{n}"));
        account.deposit(10);
        add(&fixture, account).await;
    }
    let error = app.handle_all().await.unwrap_err().to_string();
    for text in [
        "some events can't be handled:\n",
        "consumer bonus: account.deposited of Account a",
        "time(s): the bonus service is down",
    ] {
        assert!(error.contains(text), "{error}");
    }
    service.is_down.store(false, Ordering::SeqCst);
    app.handle_all().await.unwrap();
    let right = "SELECT count(*) FROM account WHERE cents = 11";
    assert_eq!(fixture.number(right).await, 8);
}

async fn time_passes_for_scheduled_events_and_retries<DB: BankDb>(fixture: Fixture<DB>) {
    let (app, service) = start_new(&fixture).await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise_after(BellRang { times: 1 }, HOUR * 2).unwrap();
    uow.commit().await.unwrap();
    for rang in [0, 0, 1] {
        app.handle_all().await.unwrap();
        assert_eq!(app.published::<BellRang>().unwrap().len(), rang);
        app.advance(HOUR).await.unwrap();
    }

    // By default, retries end after 24 hours.
    service.is_down.store(true, Ordering::SeqCst);
    add(&fixture, Account::without_event("a")).await;
    app.deliver(&envelope(deposit("a", 10))).await.unwrap();
    let dead_letters = fixture.outbox.dead_letters();
    assert_eq!(dead_letters.count(&ParkedFilter::new()).await.unwrap(), 0);
    app.advance(HOUR * 25).await.unwrap();
    app.handle_all().await.unwrap_err();
    assert_eq!(dead_letters.count(&ParkedFilter::new()).await.unwrap(), 1);
}

async fn a_handler_crashes_once_at_each_step<DB: BankDb>(fixture: Fixture<DB>) {
    let (app, service) = start_new(&fixture).await;
    add(&fixture, Account::without_event("a")).await;
    let mut calls = Vec::new();
    for crash in crashes() {
        let event = envelope(deposit("a", 10));
        app.deliver_with_crash(&event, &crash).await.unwrap();
        calls.push(service.calls.swap(0, Ordering::SeqCst));
        assert_eq!(cents(&fixture, "a").await, i64::from(crash.step()));
    }
    // Before the account is loaded, before it is saved, before the commit, and without a crash.
    assert_eq!(calls, [1, 2, 2, 1]);

    let event = envelope(deposit("a", 10));
    app.deliver(&event).await.unwrap();
    let crash = crashes().next().unwrap();
    let error = app.deliver_with_crash(&event, &crash).await.unwrap_err();
    assert!(error.to_string().contains("no handler has run"), "{error}");
}

async fn an_app_continues_after_a_restart<DB: BankDb>(fixture: Fixture<DB>) {
    let (app, service) = start_new(&fixture).await;
    service.is_down.store(true, Ordering::SeqCst);
    let mut account = Account::open("a");
    account.deposit(10);
    add(&fixture, account).await;
    app.handle_all().await.unwrap_err();
    app.shutdown().await.unwrap();

    service.is_down.store(false, Ordering::SeqCst);
    let app = start(&fixture, &service).await;
    app.handle_all().await.unwrap();
    assert_eq!(cents(&fixture, "a").await, 11);
}
