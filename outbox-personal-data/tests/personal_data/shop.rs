//! A service that puts a personal value into every place that the runtime has.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_personal_data::{Decrypted, Personal, SubjectKey, SubjectKeys};
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase};

use crate::dialect;

#[domain_event(version = 1, name = "registered")]
pub struct RegisteredV1 {
    pub id: String,
    pub email: String,
}

#[domain_event(version = 2, name = "registered", upcast_from = RegisteredV1)]
#[derive(Debug)]
pub struct Registered {
    pub id: String,
    pub email: Personal<String>,
    pub phone: Option<Personal<String>>,
    pub aliases: Vec<Personal<String>>,
}

impl From<RegisteredV1> for Registered {
    fn from(old: RegisteredV1) -> Self {
        Self {
            email: Personal::legacy(&old.id, old.email),
            id: old.id,
            phone: None,
            aliases: Vec::new(),
        }
    }
}

pub fn registered(id: &str, key: &SubjectKey, value: &str) -> Registered {
    let encrypted = || key.encrypt(value).unwrap();
    Registered {
        id: id.to_owned(),
        email: encrypted(),
        phone: Some(encrypted()),
        aliases: vec![encrypted(), encrypted()],
    }
}

macro_rules! events {
    ($($name:ident),*) => {$(
        #[domain_event(version = 1)]
        pub struct $name {
            pub id: String,
            pub email: Personal<String>,
        }
    )*};
}

events!(ReminderDue, WelcomeWanted, WelcomeSent, Audited);

#[aggregate(table = "customers", events(Registered))]
pub struct Customer {
    pub id: String,
    pub email: Personal<String>,
    pub phone: Option<Personal<String>>,
    #[aggregate(json)]
    pub aliases: Vec<Personal<String>>,
    pub root: AggregateRoot,
}

impl Customer {
    pub fn register(id: &str, key: &SubjectKey, value: &str) -> Self {
        let event = registered(id, key, value);
        let mut customer = Self {
            id: id.to_owned(),
            email: event.email.clone(),
            phone: event.phone.clone(),
            aliases: event.aliases.clone(),
            root: AggregateRoot::new(),
        };
        customer.raise(event);
        customer
    }
}

#[saga(id = String, events(WelcomeWanted))]
struct Onboarding {
    email: Personal<String>,
}

#[saga(consumer = "onboarding", correlate = id)]
impl Onboarding {
    fn registered(event: &Registered, saga: &mut SagaContext<Self>) -> Self {
        let (id, email) = (event.id.clone(), event.email.clone());
        saga.raise(WelcomeWanted { id, email });
        saga.schedule(Self::EXPIRED, Duration::from_secs(3_600));
        let email = event.email.clone();
        Self { email }
    }

    #[timeout]
    fn expired(&mut self, _: &mut SagaContext<Self>) -> Next {
        Next::Complete
    }
}

/// What the handlers have decrypted.
#[derive(Clone, Default)]
pub struct Observer {
    seen: Arc<Mutex<Vec<String>>>,
    pub audit_fails: Arc<AtomicBool>,
}

impl Observer {
    fn record(&self, step: &str, id: &str, value: &Option<Decrypted<String>>) {
        tracing::trace!(step, id, ?value, "decrypted");
        let value = value.as_ref().map_or("erased", |value| value.expose());
        (self.seen.lock().unwrap()).push(format!("{step} {id} {value}"));
    }

    pub fn take(&self) -> Vec<String> {
        let mut seen = std::mem::take(&mut *self.seen.lock().unwrap());
        seen.sort();
        seen
    }
}

#[external_call(name = "welcome", on_unknown = repeat)]
async fn send_welcome(
    event: &WelcomeWanted,
    _: &Call,
    keys: State<SubjectKeys>,
    observer: State<Observer>,
) -> Result<Option<Personal<String>>, CallError> {
    let email = keys.decrypt(&event.email).await;
    let email = email.map_err(CallError::not_sent)?;
    observer.record("call", &event.id, &email);
    let Some(email) = email else { return Ok(None) };
    let key = keys.of(&event.id).await.map_err(CallError::unknown)?;
    let answer = key.encrypt(email.expose()).map_err(CallError::unknown)?;
    Ok(Some(answer))
}

#[idempotent_handler(consumer = "welcome", key = "{event.id}", after = send_welcome)]
async fn welcomed<DB: Backend>(
    event: Envelope<WelcomeWanted>,
    uow: &mut UnitOfWork<'_, DB>,
    Answer(email): Answer<Option<Personal<String>>>,
) -> Result<()> {
    let id = event.id.clone();
    email.map_or(Ok(()), |email| uow.raise(WelcomeSent { id, email }))
}

#[idempotent_handler(consumer = "reminder", key = "{message_id}")]
async fn remind<DB: Backend>(
    event: Envelope<ReminderDue>,
    _: &mut UnitOfWork<'_, DB>,
    keys: State<SubjectKeys>,
    observer: State<Observer>,
) -> Result<(), HandlerError> {
    observer.record("reminder", &event.id, &keys.decrypt(&event.email).await?);
    Ok(())
}

#[idempotent_handler(consumer = "audit", key = "{event.id}")]
async fn audit<DB: Backend>(
    event: Envelope<Registered>,
    uow: &mut UnitOfWork<'_, DB>,
    keys: State<SubjectKeys>,
    observer: State<Observer>,
) -> Result<(), HandlerError> {
    let email = keys.decrypt(&event.email).await?;
    if observer.audit_fails.load(Ordering::SeqCst) {
        let event = &event.event;
        return Err(HandlerError::permanent(format!(
            "can't audit {email:?} of {event:#?}"
        )));
    }
    observer.record("audit", &event.id, &email);
    if email.is_some() {
        let email = keys.of(&event.id).await?.encrypt_legacy(&event.email)?;
        let id = event.id.clone();
        (uow.raise(Audited { id, email })).map_err(HandlerError::permanent)?;
    }
    Ok(())
}

pub async fn create_tables<DB: TestDatabase>(fixture: &Fixture<DB>) {
    let (json, number) = dialect::<DB, _>(("TEXT", "INTEGER"), ("jsonb", "bigint"));
    let table = format!(
        "CREATE TABLE customers (
            id text PRIMARY KEY, email text NOT NULL, phone text, aliases {json} NOT NULL, version {number} NOT NULL)"
    );
    fixture.run_sql(&table).await;
}

pub fn app<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    keys: &SubjectKeys,
    observer: &Observer,
) -> App<DB> {
    App::new(fixture.outbox.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .state(keys.clone())
        .state(observer.clone())
}
