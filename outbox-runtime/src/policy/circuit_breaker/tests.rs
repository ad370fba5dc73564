use std::time::Duration;

use super::CallKind::{NewMessages, Ordinary, Probe};
use super::Outcome::{Accepted, Answered, Unclear};
use super::*;

const FAILED: Outcome = Outcome::Failed { alone: false };
const ALONE: Outcome = Outcome::Failed { alone: true };
const LONGEST: Duration = Duration::from_secs(8);

fn breaker() -> CircuitBreaker {
    CircuitBreaker::new(3, Backoff::new(Duration::from_secs(1), LONGEST))
}

fn open(now: Instant) -> CircuitBreaker {
    let mut breaker = breaker();
    for _ in 0..2 {
        assert_eq!(breaker.ended(Ordinary, FAILED, now), None);
    }
    assert_eq!(breaker.ended(Ordinary, FAILED, now), Some(Change::Opened));
    breaker
}

fn probe_at(breaker: &CircuitBreaker) -> Instant {
    breaker.next_probe().expect("open")
}

#[test]
fn only_consecutive_failures_open_the_circuit() {
    let now = Instant::now();
    let mut breaker = breaker();
    for _ in 0..10 {
        assert_eq!(breaker.ended(Ordinary, FAILED, now), None);
        assert_eq!(breaker.ended(Ordinary, FAILED, now), None);
        assert_eq!(breaker.ended(Ordinary, Accepted, now), None);
    }
    // A result that shows nothing about the broker does not count.
    for _ in 0..10 {
        assert_eq!(breaker.ended(Ordinary, Unclear, now), None);
    }
    breaker.ended(Ordinary, FAILED, now);
    breaker.ended(Ordinary, FAILED, now);
    breaker.ended(Ordinary, Unclear, now);
    assert_eq!(breaker.circuit(), Circuit::Closed);
    assert_eq!(breaker.allowed_call(now, 7), Some(Ordinary));
    assert_eq!(breaker.ended(Ordinary, FAILED, now), Some(Change::Opened));
    assert_eq!(breaker.allowed_call(now, 7), None);
}

#[test]
fn a_probe_runs_alone_when_it_is_due() {
    let now = Instant::now();
    let mut breaker = open(now);
    let due = probe_at(&breaker);
    assert!(now <= due && due <= now + Duration::from_secs(1));
    if let Some(before) = due.checked_sub(Duration::from_nanos(1)) {
        assert_eq!(breaker.allowed_call(before, 0), Some(NewMessages));
    }
    assert_eq!(
        breaker.allowed_call(due, 1),
        None,
        "an earlier call is running"
    );
    assert_eq!(breaker.allowed_call(due, 0), Some(Probe));
    breaker.began(Probe);
    assert_eq!(
        breaker.circuit(),
        Circuit::HalfOpen {
            since: now.into_std()
        }
    );
    assert_eq!(breaker.next_probe(), None);
    assert_eq!(breaker.allowed_call(due + LONGEST, 0), None);
    assert_eq!(breaker.ended(Probe, Accepted, due), Some(Change::Closed));
    assert_eq!(breaker.circuit(), Circuit::Closed);
    assert_eq!(breaker.allowed_call(due, 7), Some(Ordinary));
}

#[test]
fn the_delay_grows_with_each_failed_probe() {
    let now = Instant::now();
    let mut breaker = open(now);
    let mut longest = Duration::ZERO;
    for wait in 2..40 {
        let due = probe_at(&breaker);
        breaker.began(Probe);
        assert_eq!(breaker.ended(Probe, FAILED, due), Some(Change::StaysOpen));
        let waited = probe_at(&breaker) - due;
        assert!(waited <= breaker.backoff.max_delay(wait));
        longest = longest.max(waited);
        let Circuit::Open { since, .. } = breaker.circuit() else {
            panic!("{:?}", breaker.circuit());
        };
        assert_eq!(since, now.into_std());
    }
    assert!(longest > Duration::from_secs(1), "{longest:?}");
    // After the circuit was closed, the delays start again.
    let due = probe_at(&breaker);
    breaker.began(Probe);
    breaker.ended(Probe, Accepted, due);
    for _ in 0..3 {
        breaker.ended(Ordinary, FAILED, due);
    }
    assert!(probe_at(&breaker) <= due + Duration::from_secs(1));
}

#[test]
fn an_inconclusive_probe_is_repeated_immediately() {
    let now = Instant::now();
    let mut breaker = open(now);
    let due = probe_at(&breaker);
    breaker.began(Probe);
    assert_eq!(breaker.ended(Probe, Unclear, due), Some(Change::StaysOpen));
    assert_eq!(breaker.allowed_call(due, 0), Some(Probe));
}

#[test]
fn an_answer_closes_the_circuit_even_if_no_message_was_accepted() {
    let now = Instant::now();
    let mut breaker = open(now);
    let due = probe_at(&breaker);
    breaker.began(Probe);
    assert_eq!(breaker.ended(Probe, Answered, due), Some(Change::Closed));
    for _ in 0..10 {
        breaker.ended(Ordinary, FAILED, due);
        assert_eq!(breaker.ended(Ordinary, Answered, due), None);
    }
    assert_eq!(breaker.allowed_call(due, 7), Some(Ordinary));
}

#[test]
fn new_messages_can_only_close_the_circuit() {
    let now = Instant::now();
    let mut breaker = open(now);
    let due = probe_at(&breaker);
    for _ in 0..10 {
        breaker.began(NewMessages);
        assert_eq!(breaker.ended(NewMessages, FAILED, now), None);
    }
    assert_eq!(probe_at(&breaker), due, "the next probe is not delayed");
    breaker.began(NewMessages);
    assert_eq!(
        breaker.ended(NewMessages, Accepted, now),
        Some(Change::Closed)
    );
    assert_eq!(breaker.allowed_call(now, 7), Some(Ordinary));
}

#[test]
fn calls_that_began_earlier_can_only_close_the_circuit() {
    let now = Instant::now();
    let mut breaker = open(now);
    let due = probe_at(&breaker);
    for _ in 0..5 {
        assert_eq!(breaker.ended(Ordinary, FAILED, due), None);
        assert_eq!(breaker.ended(Ordinary, Unclear, due), None);
    }
    assert_eq!(probe_at(&breaker), due);
    assert_eq!(breaker.ended(Ordinary, Accepted, due), Some(Change::Closed));
    assert_eq!(breaker.allowed_call(due, 7), Some(Ordinary));
}

#[test]
fn one_aggregate_can_keep_the_circuit_open_but_not_open_it() {
    let now = Instant::now();
    let mut breaker = breaker();
    for _ in 0..10 {
        assert_eq!(breaker.ended(Ordinary, ALONE, now), None);
    }
    assert_eq!(breaker.allowed_call(now, 0), Some(Ordinary));
    assert_eq!(breaker.ended(Ordinary, FAILED, now), Some(Change::Opened));
    let due = probe_at(&breaker);
    breaker.began(Probe);
    assert_eq!(breaker.ended(Probe, ALONE, due), Some(Change::StaysOpen));
}
