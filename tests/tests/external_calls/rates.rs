//! Rate limits. At one request in an hour, only the test adds tokens.

use std::time::Duration;

use outbox_runtime::Tenants;
use outbox_runtime::app::RunningApp;
use outbox_runtime::backoff::Backoff;
use outbox_runtime::dead_letters::{NextStep, Note, ParkedFilter, ParkedMessage};
use outbox_runtime::inspect::RateQueue;
use outbox_runtime::prelude::*;
use outbox_runtime::retry::RetryPolicy;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, consumer_options, on_each_database, quick};

use super::shop::Behaviour::*;
use super::shop::*;

on_each_database!(
    #[mysql]
    instances_and_tenants_share_a_rate_and_waiting_is_not_a_problem,
    #[ci(all)]
    a_higher_rate_applies_to_waiting_calls,
    #[ci(all)]
    no_call_waits_for_the_turns_of_discarded_messages,
    retries_and_lookups_need_a_token,
    #[ci(all)]
    an_unknown_result_goes_first_only_if_its_key_would_expire,
    #[ci(all)]
    duplicates_share_the_turn_of_their_call,
    #[ci(all)]
    operators_see_a_queue_and_release_it_without_its_limit,
    the_test_kit_does_not_wait,
    a_late_consumer_reads_turns_only_if_it_may_have_a_rate,
);

#[external_call(name = "limited", on_unknown = ask(find), timeout = "10m", rate_limit = "1/h")]
async fn limited(
    _: &ChargeWanted,
    call: &Call,
    provider: State<Provider>,
) -> Result<f64, CallError> {
    provider.charge(call.key(), false).await
}

#[idempotent_handler(consumer = "limited", key = "{message_id}", after = limited)]
async fn paid<DB: Backend>(_: Envelope<ChargeWanted>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

#[domain_event(version = 1)]
struct Greeted {}

#[external_call(name = "unlimited", on_unknown = repeat, handler(consumer = "limited", key = "{message_id}"))]
async fn greet(_: &Greeted, _: &Call) -> Result<(), CallError> {
    Ok(())
}

macro_rules! calls {
    ($($function:ident($($argument:tt)*);)*) => {$(
        #[external_call($($argument)*, handler(key = "{event.order}"))]
        async fn $function(_: &ChargeWanted, call: &Call, provider: State<Provider>) -> Result<(), CallError> {
            provider.charge(call.key(), true).await.map(drop)
        }
    )*};
}

calls! {
    enduring(name = "enduring", on_unknown = retry(within = "24h"), rate_limit = "1/h");
    forgetful(name = "forgetful", on_unknown = retry(within = "2h"), rate_limit = "1/h");
    fast(name = "fast", on_unknown = repeat, rate_limit = "100/s");
}

const HANDLED: &str = "SELECT count(*) FROM inbox_message";
const TURNS: &str = "SELECT count(*) FROM inbox_rate_turn";

async fn instance<DB: TestDatabase>(fixture: &Fixture<DB>, provider: &Provider) -> RunningApp {
    instance_of(fixture, "limited", provider).await
}

pub(super) async fn instance_of<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    consumer: &'static str,
    provider: &Provider,
) -> RunningApp {
    let outbox = Outbox::builder("test", fixture.pool.clone()).tenants(Tenants::header("tenant"));
    let app = App::new(outbox.build().unwrap())
        .state(provider.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(move |name| name == consumer)
        .broker(InProcessBroker::new())
        .relay_options(quick())
        .consumer_options(consumer_options().retry(RetryPolicy::new().max_age(HOUR / 2)));
    app.start().await.unwrap()
}

pub(super) async fn raise<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    tenant: &str,
    event: impl DomainEvent,
) {
    let mut uow = fixture
        .outbox
        .begin(MessageContext::new().header("tenant", tenant))
        .await
        .unwrap();
    uow.raise(event).unwrap();
    uow.commit().await.unwrap();
}

async fn order<DB: TestDatabase>(fixture: &Fixture<DB>, orders: i64) {
    for order in 0..orders {
        raise(fixture, &format!("t{order}"), ChargeWanted { order }).await;
    }
}

/// The parked messages, in the order of their turns.
async fn queue<DB: TestDatabase>(fixture: &Fixture<DB>) -> Vec<ParkedMessage> {
    let (letters, parked) = (fixture.outbox.dead_letters(), ParkedFilter::new().parked());
    let mut messages = letters.list(&parked, None, 100).await.unwrap().messages;
    messages.sort_by_key(|one| one.next_attempt_at);
    messages
}

/// Waits until these are all parked messages, and each waits for the rate.
async fn wait_for_queue<DB: TestDatabase>(fixture: &Fixture<DB>, length: usize) {
    eventually!({
        let messages = queue(fixture).await;
        let later = Some(fixture.outbox.now() + HOUR / 2);
        messages.len() == length && messages.iter().all(|one| one.next_attempt_at > later)
    });
}

async fn discard<DB: TestDatabase>(fixture: &Fixture<DB>, messages: &[ParkedMessage]) {
    let letters = fixture.outbox.dead_letters();
    for message in messages {
        let note = Note::new("ada", "a wrong mailing").unwrap();
        letters.discard(message.id, note).finish().await.unwrap();
    }
}

async fn findings<DB: TestDatabase>(fixture: &Fixture<DB>) -> Vec<String> {
    let findings = fixture.outbox.status().await.unwrap().findings(HOUR);
    findings.into_iter().map(|one| one.problem).collect()
}

async fn instances_and_tenants_share_a_rate_and_waiting_is_not_a_problem<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let provider = Provider::default();
    let instances = [
        instance(&fixture, &provider).await,
        instance(&fixture, &provider).await,
    ];
    order(&fixture, 10).await;
    wait_for_queue(&fixture, 9).await;
    raise(&fixture, "t0", Greeted {}).await;
    fixture.wait_for(HANDLED, 2).await;
    assert_eq!(provider.counts(), (1, 1));
    fixture.age_parked(5 * HOUR).await;
    eventually!(
        findings(&fixture).await.is_empty(),
        "{:?}",
        findings(&fixture).await
    );
    for instance in instances {
        instance.shutdown().await.unwrap();
    }

    // All turns pass during an outage.
    fixture.make_due().await;
    fixture.run_sql("UPDATE inbox_rate SET token_at = 0").await;
    let problems = findings(&fixture).await.join("\n");
    assert!(
        problems.contains("9 message(s) wait for an instance") && problems.contains(" late"),
        "{problems}"
    );
    let running = instance(&fixture, &provider).await;
    wait_for_queue(&fixture, 7).await;
    assert_eq!(provider.counts(), (3, 3));
    assert_eq!(
        fixture
            .number("SELECT count(*) FROM outbox_parked_attempt")
            .await,
        0
    );
    running.shutdown().await.unwrap();

    let note = Note::new("ada", "a wrong mailing").unwrap();
    fixture
        .outbox
        .dead_letters()
        .discard(ParkedFilter::new().parked(), note)
        .finish()
        .await
        .unwrap();
    let _running = instance(&fixture, &provider).await;
    fixture.wait_for(TURNS, 0).await;
}

async fn a_higher_rate_applies_to_waiting_calls<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::default();
    let old = instance(&fixture, &provider).await;
    order(&fixture, 3).await;
    wait_for_queue(&fixture, 2).await;
    old.shutdown().await.unwrap();
    fixture
        .run_sql("UPDATE inbox_rate_turn SET spacing = spacing * 2")
        .await;
    let _new = instance(&fixture, &provider).await;
    wait_for_queue(&fixture, 1).await;
    assert_eq!(provider.counts(), (2, 2));
}

async fn no_call_waits_for_the_turns_of_discarded_messages<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::default();
    let running = instance(&fixture, &provider).await;
    order(&fixture, 8).await;
    wait_for_queue(&fixture, 7).await;
    running.shutdown().await.unwrap();
    let before = queue(&fixture).await;

    // A queue without a gap keeps its turns.
    discard(&fixture, &before[6..]).await;
    let running = instance(&fixture, &provider).await;
    fixture.wait_for(TURNS, 6).await;
    running.shutdown().await.unwrap();
    let turns = |all: &[ParkedMessage]| Vec::from_iter(all.iter().map(|one| one.next_attempt_at));
    assert_eq!(turns(&queue(&fixture).await), turns(&before[..6]));

    // The other two have their turns in five and six hours, and the bucket has one token.
    discard(&fixture, &before[..4]).await;
    let _running = instance(&fixture, &provider).await;
    wait_for_queue(&fixture, 1).await;
    raise(&fixture, "t0", ChargeWanted { order: 8 }).await;
    wait_for_queue(&fixture, 2).await;
    assert!(queue(&fixture).await[1].next_attempt_at < before[3].next_attempt_at);
    assert_eq!(provider.counts(), (2, 2));
}

async fn retries_and_lookups_need_a_token<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::with([Refuse, LoseAnswer]);
    let _running = instance(&fixture, &provider).await;
    order(&fixture, 1).await;
    wait_for_queue(&fixture, 1).await;
    assert_eq!(provider.counts(), (1, 0));
    let waiting = &queue(&fixture).await[0];
    assert_eq!(waiting.attempts, 1);
    assert!(
        waiting.next_attempt_at.unwrap()
            < waiting.failing_since.unwrap() + Duration::from_secs(600)
    );

    fixture.make_due().await;
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked_attempt", 2)
        .await;
    fixture
        .run_sql("UPDATE inbox_call SET lease_until = NULL")
        .await;
    fixture.make_due().await;
    wait_for_queue(&fixture, 1).await;
    assert_eq!(provider.book().lookups, 0);

    fixture
        .run_sql("UPDATE inbox_rate SET token_at = token_at - 3600000000")
        .await;
    fixture.make_due().await;
    fixture.wait_for(HANDLED, 1).await;
    assert_eq!(provider.book().lookups, 1);
    assert_eq!(provider.counts(), (2, 1));
}

async fn an_unknown_result_goes_first_only_if_its_key_would_expire<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    for (consumer, place) in [("enduring", 3), ("forgetful", 0)] {
        let provider = Provider::with([LoseAnswer]);
        let gate = provider.gate.write().await;
        let running = instance_of(&fixture, consumer, &provider).await;
        order(&fixture, 4).await;
        fixture.wait_for(TURNS, 3).await;
        drop(gate);
        eventually!({
            let all = queue(&fixture).await;
            let failed = all.iter().find(|one| one.attempts == 1);
            // Without a turn, it takes the token that the bucket has left.
            failed.map_or(all.len() == 3, |one| one.waits_for_rate)
        });
        let all = queue(&fixture).await;
        assert_eq!(
            all.iter().position(|one| one.attempts == 1).unwrap_or(0),
            place
        );
        running.shutdown().await.unwrap();
        discard(&fixture, &all).await;
        let note = Note::new("ada", "the next round").unwrap();
        fixture
            .outbox
            .forget_consumer(consumer, note)
            .await
            .unwrap();
        fixture.run_sql("DELETE FROM inbox_rate_turn").await;
        fixture.forget_unannounced().await;
    }
}

async fn duplicates_share_the_turn_of_their_call<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::default();
    let _running = instance_of(&fixture, "enduring", &provider).await;
    order(&fixture, 1).await;
    fixture.wait_for(HANDLED, 1).await;
    for _ in 0..5 {
        raise(&fixture, "t0", ChargeWanted { order: 7 }).await;
    }
    wait_for_queue(&fixture, 5).await;
    assert_eq!(fixture.number(TURNS).await, 1);
    assert!(queue(&fixture).await.iter().all(|one| one.waits_for_rate));

    fixture.make_due().await;
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked_message", 0)
        .await;
    assert_eq!(
        (provider.counts(), fixture.number(HANDLED).await),
        ((2, 2), 2)
    );
}

async fn operators_see_a_queue_and_release_it_without_its_limit<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let provider = Provider::default();
    let old = instance_of(&fixture, "enduring", &provider).await;
    order(&fixture, 4).await;
    wait_for_queue(&fixture, 3).await;
    let last = queue(&fixture).await.remove(2);
    assert_eq!(
        last.next_step(),
        NextStep::WaitsForRate(last.next_attempt_at.unwrap())
    );
    let status = fixture.outbox.status().await.unwrap();
    let [RateQueue { call, wait, .. }] = &*status.rate_queues else {
        panic!("{status:?}")
    };
    let error = status.read_at + *wait - last.next_attempt_at.unwrap();
    assert_eq!((&**call, error.whole_minutes()), ("enduring", 0));
    old.shutdown().await.unwrap();

    // The consumer `repeat` stands for a release without the limit.
    fixture
        .run_sql(
            "INSERT INTO outbox_parked_lane (consumer, lane, waits_for, next_attempt_at) \
             SELECT 'repeat', lane, waits_for, next_attempt_at FROM outbox_parked_lane; \
             UPDATE outbox_parked_message SET consumer = 'repeat'",
        )
        .await;
    fixture.forget_unannounced().await;
    let _new = instance_of(&fixture, "repeat", &provider).await;
    assert_eq!(fixture.requeue(ParkedFilter::new().parked()).await, 3);
    fixture.wait_for(HANDLED, 4).await;
    assert_eq!(provider.counts(), (4, 4));
    assert_eq!(fixture.outbox.status().await.unwrap().rate_queues, []);
}

async fn the_test_kit_does_not_wait<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::default();
    let app = start(&fixture, &["limited"], &provider).await;
    order(&fixture, 4).await;
    app.handle_all().await.unwrap();
    assert_eq!(provider.counts(), (5, 5));
}

async fn a_late_consumer_reads_turns_only_if_it_may_have_a_rate<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let policy = RetryPolicy::new().backoff(Backoff::new(HOUR, HOUR));
    let running = app(&fixture, &["repeat"], &Provider::with([Refuse]))
        .broker(InProcessBroker::new())
        .relay_options(quick())
        .consumer_options(consumer_options().retry(policy))
        .start()
        .await
        .unwrap();
    order(&fixture, 1).await;
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked_attempt", 1)
        .await;
    running.shutdown().await.unwrap();
    fixture.make_due().await;

    // Each read of the turns' times fails.
    fixture
        .run_sql("ALTER TABLE inbox_rate_turn RENAME COLUMN turn_at TO hidden")
        .await;
    let problems = findings(&fixture).await.join("\n");
    assert!(problems.contains(" late"), "{problems}");

    // The handler of another program may have a rate.
    let unlink = "UPDATE inbox_consumer SET event_type = 'Unlinked' WHERE consumer = 'repeat' AND event_type NOT LIKE '@%'";
    fixture.run_sql(unlink).await;
    fixture.outbox.status().await.unwrap_err();
}
