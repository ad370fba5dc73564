//! When a provider's `Retry-After` holds back all messages of a call with a rate limit.

use outbox_tests::{Fixture, TestDatabase, on_each_database};

use super::rates::{instance_of, raise};
use super::shop::Behaviour::*;
use super::shop::*;

on_each_database!(
    single_delays_and_their_retries_hold_back_no_other_message,
    #[slow(mysql)]
    two_delays_in_a_row_hold_the_call_until_a_probe_succeeds,
);

const HANDLED: &str = "SELECT count(*) FROM inbox_message";
const FAILURES: &str = "SELECT count(*) FROM outbox_parked_attempt";
const TURNS: &str = "SELECT count(*) FROM inbox_rate_turn";

/// The seconds until the next token, with an error of up to one.
async fn pause<DB: TestDatabase>(fixture: &Fixture<DB>) -> i64 {
    let token_at = fixture.number("SELECT token_at FROM inbox_rate").await;
    token_at / 1_000_000 - fixture.outbox.now().unix_timestamp()
}

async fn single_delays_and_their_retries_hold_back_no_other_message<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let provider = Provider::with([Throttle, Answer, Throttle, Throttle, Throttle]);
    let _running = instance_of(&fixture, "fast", &provider).await;
    for (order, rows, count) in [(0, FAILURES, 1), (1, HANDLED, 1), (2, FAILURES, 2)] {
        raise(&fixture, "t0", ChargeWanted { order }).await;
        fixture.wait_for(rows, count).await;
        assert!(pause(&fixture).await <= 1);
    }
    fixture.make_due().await;
    fixture.wait_for(FAILURES, 4).await;
    assert!(pause(&fixture).await <= 1);
    raise(&fixture, "t0", ChargeWanted { order: 3 }).await;
    fixture.wait_for(HANDLED, 2).await;
    assert_eq!(provider.counts(), (6, 2));
}

async fn two_delays_in_a_row_hold_the_call_until_a_probe_succeeds<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let provider = Provider::with([Throttle, Throttle, Throttle]);
    let _running = instance_of(&fixture, "fast", &provider).await;
    // Returns the seconds from before the request to the next token.
    let throttle = async |order| {
        let before = fixture.outbox.now().unix_timestamp();
        raise(&fixture, "t0", ChargeWanted { order }).await;
        fixture.wait_for(FAILURES, order + 1).await;
        let token_at = fixture.number("SELECT token_at FROM inbox_rate").await;
        assert!(pause(&fixture).await <= 11);
        token_at / 1_000_000 - before
    };
    throttle(0).await;
    assert!(throttle(1).await >= 10);

    // The pause ends, and its probe is throttled too.
    fixture.run_sql("UPDATE inbox_rate SET token_at = 0").await;
    assert!(throttle(2).await >= 10);

    // The next pause lasts until the test ends it.
    let longer = "UPDATE inbox_rate SET token_at = token_at + 280000000";
    fixture.run_sql(longer).await;
    for order in 3..8 {
        raise(&fixture, "t0", ChargeWanted { order }).await;
    }
    fixture.wait_for(TURNS, 5).await;
    assert_eq!(provider.counts(), (3, 0));
    fixture
        .run_sql(
            "UPDATE inbox_rate SET token_at = 0; UPDATE inbox_rate_turn SET turn_at = parked_id; \
             UPDATE outbox_parked_lane SET next_attempt_at = (SELECT min(parked_at) FROM outbox_parked_message) \
             WHERE attempts = 0",
        )
        .await;
    fixture.wait_for(HANDLED, 5).await;
    assert_eq!(provider.counts(), (8, 5));
    assert!(pause(&fixture).await <= 1);
}
