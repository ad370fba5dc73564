//! A value that would load differently is refused. A cut time and a `Skipped` field are stored.

use std::collections::HashSet;
use std::time::Duration;

use outbox_runtime::prelude::*;
use outbox_runtime::{Skipped, entity};
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;
use time::OffsetDateTime;
use time::serde::rfc3339;
use uuid::Uuid;

use crate::steps::{add, begin, count, get, save};

on_each_database!(
    a_lost_part_is_refused_wherever_it_is_stored,
    cut_times_and_skipped_fields_are_stored,
);

const SECRET: &str = "hunter";

/// Parts that can be lost, beside values of which no digit is cut.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Login {
    #[serde(skip)]
    skipped: String,
    #[serde(default, skip_serializing)]
    unwritten: String,
    #[serde(skip_deserializing)]
    unread: String,
    #[serde(default = "one", skip_serializing_if = "Option::is_none")]
    retries: Option<i64>,
    #[serde(default, skip_serializing_if = "is_not_positive")]
    balance: i64,
    phone: Option<Option<String>>,
    consent: Option<()>,
    extra: Option<Value>,
    refunds: Vec<Refund>,
    id: Uuid,
    owner: Owner,
    #[serde(with = "rfc3339")]
    since: OffsetDateTime,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(transparent)]
struct Owner(i64);

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(untagged)]
enum Refund {
    Full { order: i64 },
    Declined { order: i64 },
}

fn one() -> Option<i64> {
    Some(1)
}

fn is_not_positive(number: &i64) -> bool {
    *number <= 0
}

fn login() -> Login {
    Login {
        skipped: String::new(),
        unwritten: String::new(),
        unread: String::new(),
        retries: Some(3),
        balance: 0,
        phone: None,
        consent: None,
        extra: None,
        refunds: vec![Refund::Full { order: 1 }],
        id: Uuid::from_u128(1),
        owner: Owner(2),
        since: OffsetDateTime::UNIX_EPOCH,
    }
}

/// A change that a load would lose, with what its error says.
type Loss = (fn(&mut Login), &'static str);

const LOSSES: [Loss; 9] = [
    (|login| login.skipped = SECRET.into(), "Skipped`"),
    (|login| login.unwritten = SECRET.into(), "Skipped`"),
    (|login| login.unread = SECRET.into(), "unread` differs"),
    (|login| login.retries = None, "retries` differs"),
    (|login| login.balance = -5, "Skipped`"),
    (|login| login.phone = Some(None), "phone` differs"),
    (|login| login.consent = Some(()), "consent` differs"),
    (|login| login.extra = Some(Value::Null), "extra` differs"),
    (
        |login| login.refunds = vec![Refund::Declined { order: 1 }],
        "`untagged`",
    ),
];

#[domain_event(version = 1)]
enum LoginChanged {
    Added {
        #[serde(with = "time::serde::timestamp")]
        at: OffsetDateTime,
        login: Login,
    },
}

#[entity]
pub struct Device {
    id: i64,
    #[entity(json)]
    login: Login,
}

#[aggregate]
pub struct Keyring {
    id: i64,
    #[aggregate(json)]
    login: Login,
    #[aggregate(children = "device")]
    device: Option<Device>,
    root: AggregateRoot,
}

fn keyring(id: i64) -> Keyring {
    Keyring {
        id,
        login: login(),
        device: Some(Device { id, login: login() }),
        root: AggregateRoot::new(),
    }
}

fn precise_time() -> OffsetDateTime {
    OffsetDateTime::UNIX_EPOCH + Duration::new(59, 999_999_999)
}

async fn a_lost_part_is_refused_wherever_it_is_stored<DB: TestDatabase + Stores<Keyring>>(
    fixture: Fixture<DB>,
) {
    let tables = fixture.outbox.table_sql::<Keyring>();
    fixture.run_sql(&tables).await;
    add(&fixture, &mut keyring(1)).await.unwrap();
    for (lose, problem) in LOSSES {
        let mut new = keyring(2);
        let mut with_root = get::<Keyring, DB>(&fixture, &1).await.unwrap();
        let mut with_child = get::<Keyring, DB>(&fixture, &1).await.unwrap();
        lose(&mut new.login);
        lose(&mut with_root.login);
        lose(&mut with_child.device.as_mut().unwrap().login);
        let (at, login) = (precise_time(), new.login.clone());
        let event = LoginChanged::Added { at, login };
        let raised = begin(&fixture).await.raise(event);
        for result in [
            raised,
            add(&fixture, &mut new).await,
            save(&fixture, &mut with_root).await,
            save(&fixture, &mut with_child).await,
        ] {
            let error = result.expect_err(problem);
            let text = error.to_string();
            assert!(matches!(error, Error::Unstorable(_)), "{text}");
            assert!(text.contains("`login") && text.contains(problem), "{text}");
            assert!(!text.contains(SECRET), "{text}");
        }
    }
    let mut unchanged = get::<Keyring, DB>(&fixture, &1).await.unwrap();
    save(&fixture, &mut unchanged).await.unwrap();
    assert_eq!(count(&fixture, "keyring WHERE version = 2").await, 1);
    assert_eq!(count(&fixture, "device").await, 1);
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct InSeconds(#[serde(with = "time::serde::timestamp")] OffsetDateTime);

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct AsText(
    #[serde(serialize_with = "whole_seconds")]
    #[serde(deserialize_with = "rfc3339::deserialize")]
    OffsetDateTime,
);

fn whole_seconds<S: Serializer>(time: &OffsetDateTime, output: S) -> Result<S::Ok, S::Error> {
    rfc3339::serialize(&time.replace_nanosecond(0).unwrap(), output)
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[serde(from = "u64", into = "u64")]
pub struct Timeout(Duration);

impl From<u64> for Timeout {
    fn from(seconds: u64) -> Self {
        Self(Duration::from_secs(seconds))
    }
}

impl From<Timeout> for u64 {
    fn from(timeout: Timeout) -> Self {
        timeout.0.as_secs()
    }
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Patch {
    #[serde(skip)]
    cache: Skipped<String>,
    #[serde(skip_deserializing)]
    total: Skipped<i64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(deserialize_with = "present")]
    phone: Option<Option<String>>,
    /// A copy writes its items in another order.
    #[serde(serialize_with = "join", deserialize_with = "split")]
    tags: HashSet<char>,
}

fn present<'de, D: Deserializer<'de>>(input: D) -> Result<Option<Option<String>>, D::Error> {
    Option::deserialize(input).map(Some)
}

fn join<S: Serializer>(tags: &HashSet<char>, output: S) -> Result<S::Ok, S::Error> {
    String::from_iter(tags).serialize(output)
}

fn split<'de, D: Deserializer<'de>>(input: D) -> Result<HashSet<char>, D::Error> {
    Ok(String::deserialize(input)?.chars().collect())
}

#[derive(Serialize, Deserialize)]
pub struct WithoutEquality {
    #[serde(skip_deserializing)]
    total: Skipped<i64>,
}

#[domain_event(version = 1)]
struct Reminded {
    at: AsText,
    patch: Patch,
    #[serde(skip)]
    rendered: Skipped<String>,
}

#[aggregate(events(Reminded))]
pub struct Reminder {
    id: i64,
    #[aggregate(json)]
    in_seconds: InSeconds,
    #[aggregate(json)]
    as_text: AsText,
    #[aggregate(json)]
    timeouts: Vec<Timeout>,
    #[aggregate(json)]
    patch: Patch,
    #[aggregate(json)]
    without_equality: WithoutEquality,
    root: AggregateRoot,
}

async fn cut_times_and_skipped_fields_are_stored<DB: TestDatabase + Stores<Reminder>>(
    fixture: Fixture<DB>,
) {
    let tables = fixture.outbox.table_sql::<Reminder>();
    fixture.run_sql(&tables).await;
    let patch = Patch {
        cache: Skipped(SECRET.into()),
        total: Skipped(5),
        phone: Some(None),
        tags: ('a'..='z').collect(),
    };
    let mut reminder = Reminder {
        id: 1,
        in_seconds: InSeconds(precise_time()),
        as_text: AsText(precise_time()),
        timeouts: vec![Timeout(Duration::from_millis(1_999))],
        patch: patch.clone(),
        without_equality: WithoutEquality { total: Skipped(5) },
        root: AggregateRoot::new(),
    };
    reminder.raise(Reminded {
        at: AsText(precise_time()),
        patch: patch.clone(),
        rendered: Skipped(SECRET.into()),
    });
    add(&fixture, &mut reminder).await.unwrap();
    assert_eq!(fixture.events().await, 1);
    let loaded = get::<Reminder, DB>(&fixture, &1).await.unwrap();
    let cut = precise_time().replace_nanosecond(0).unwrap();
    assert_eq!([loaded.in_seconds.0, loaded.as_text.0], [cut; 2]);
    assert_eq!(loaded.timeouts[0].0, Duration::from_secs(1));
    assert!(loaded.patch == patch && loaded.patch.cache.is_empty());
}
