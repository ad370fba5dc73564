//! Listings of the chapter on testing.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, crashes, envelope, event, given, raised};
use sqlx::{PgPool, Postgres};

typed_id! { pub struct LampId(String); }

#[domain_event(version = 1)]
#[derive(Debug, Clone, PartialEq)]
pub struct LampSwitched {
    pub lamp_id: LampId,
    pub on: bool,
}

#[domain_event(version = 1)]
pub struct LampForgotten {
    pub lamp_id: LampId,
}

#[aggregate(table = "lamps", events(LampSwitched))]
pub struct Lamp {
    id: LampId,
    on: bool,
    root: AggregateRoot,
}

impl Lamp {
    pub fn new(id: &str) -> Self {
        Self {
            id: lamp_id(id),
            on: false,
            root: AggregateRoot::new(),
        }
    }

    pub fn switch(&mut self, on: bool) {
        if self.on == on {
            return;
        }
        self.on = on;
        self.raise(LampSwitched {
            lamp_id: self.id.clone(),
            on,
        });
    }
}

#[aggregate(table = "meters")]
pub struct Meter {
    id: LampId,
    switched: i64,
    root: AggregateRoot,
}

/// Counts how often a lamp is switched.
#[idempotent_handler(consumer = "meter.count", key = "{message_id}")]
async fn count(event: Envelope<LampSwitched>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let mut meter = uow.get::<Meter>(&event.lamp_id).await?;
    meter.switched += 1;
    uow.save(&mut meter).await
}

/// Plans a reminder when a lamp is switched on.
#[idempotent_handler(consumer = "reminder.plan", key = "{message_id}")]
async fn plan_reminder(
    event: Envelope<LampSwitched>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<()> {
    if event.on {
        let lamp_id = event.lamp_id.clone();
        uow.raise_after(LampForgotten { lamp_id }, HOUR)?;
    }
    Ok(())
}

/// Stands for a service that sends messages to a phone. It ignores an id that it knows.
#[derive(Clone, Default)]
struct Phone(Arc<Mutex<BTreeMap<String, String>>>);

impl Phone {
    async fn send(&self, id: String, text: String) {
        self.0.lock().unwrap().insert(id, text);
    }

    fn messages(&self) -> usize {
        self.0.lock().unwrap().len()
    }
}

#[idempotent_handler(consumer = "reminder.send", key = "{message_id}")]
async fn send_reminder(
    event: Envelope<LampForgotten>,
    uow: &mut UnitOfWork<'_, Postgres>,
    State(phone): State<Phone>,
) -> Result<()> {
    let mut lamp = uow.get::<Lamp>(&event.lamp_id).await?;
    let text = format!("The lamp {} was on for an hour.", event.lamp_id);
    phone
        .send(event.metadata.message_id.to_string(), text)
        .await;
    lamp.switch(false);
    uow.save(&mut lamp).await
}

const HOUR: Duration = Duration::from_secs(3600);

const TABLES: &str = "
    CREATE TABLE lamps (id TEXT PRIMARY KEY, \"on\" BOOLEAN NOT NULL, version BIGINT NOT NULL);
    CREATE TABLE meters (id TEXT PRIMARY KEY, switched BIGINT NOT NULL, version BIGINT NOT NULL);
";

type TestResult = Result<(), Box<dyn std::error::Error>>;

fn lamp_id(id: &str) -> LampId {
    LampId::from(id.to_owned())
}

/// Installs a lamp with its meter, and switches it on.
async fn install(outbox: &Outbox<Postgres>, id: &str) -> Result<()> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let mut meter = Meter {
        id: lamp_id(id),
        switched: 0,
        root: AggregateRoot::new(),
    };
    uow.add(&mut meter).await?;
    let mut lamp = Lamp::new(id);
    lamp.switch(true);
    uow.add(&mut lamp).await?;
    uow.commit().await
}

async fn switched(outbox: &Outbox<Postgres>, id: &str) -> Result<i64> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let meter = uow.get::<Meter>(&lamp_id(id)).await?;
    Ok(meter.switched)
}

#[test]
fn a_lamp_is_switched_off_once() {
    let mut lamp = Lamp::new("kitchen");
    lamp.switch(true);
    let mut lamp = given(lamp);

    lamp.switch(false);
    lamp.switch(false);

    let switched_off = LampSwitched {
        lamp_id: lamp_id("kitchen"),
        on: false,
    };
    assert_eq!(raised(&lamp), [event(switched_off)]);
}

#[test]
fn the_payload_is_what_others_rely_on() -> TestResult {
    let event = LampSwitched {
        lamp_id: lamp_id("kitchen"),
        on: true,
    };
    let payload = r#"{"lamp_id":"kitchen","on":true}"#;
    assert_eq!(event.encode()?, payload);
    assert_eq!(LampSwitched::decode(1, payload)?, event);
    Ok(())
}

#[ignore = "needs PostgreSQL"]
// ANCHOR: app
#[sqlx::test]
async fn the_meter_counts(pool: PgPool) -> TestResult {
    let app = start(pool, &Phone::default()).await?;
    install(app.outbox(), "kitchen").await?;
    app.handle_all().await?;
    assert_eq!(switched(app.outbox(), "kitchen").await?, 1);
    Ok(())
}

async fn start(
    pool: PgPool,
    phone: &Phone,
) -> Result<TestApp<Postgres>, Box<dyn std::error::Error>> {
    sqlx::raw_sql(TABLES).execute(&pool).await?;
    let app = App::new(Outbox::new("house", pool)).state(phone.clone());
    Ok(TestApp::start(app).await?)
}
// ANCHOR_END: app

#[ignore = "needs PostgreSQL"]
#[sqlx::test]
async fn the_meter_counts_on_postgres(pool: PgPool) -> TestResult {
    sqlx::raw_sql(TABLES).execute(&pool).await?;
    let app = App::new(Outbox::new("house", pool)).state(Phone::default());
    let app = TestApp::start(app).await?;
    install(app.outbox(), "kitchen").await?;
    app.handle_all().await?;
    assert_eq!(switched(app.outbox(), "kitchen").await?, 1);
    Ok(())
}

#[ignore = "needs PostgreSQL"]
#[sqlx::test]
async fn events_can_arrive_twice_and_too_early(pool: PgPool) -> TestResult {
    let app = start(pool, &Phone::default()).await?;
    let early = envelope(LampSwitched {
        lamp_id: lamp_id("kitchen"),
        on: false,
    });
    app.deliver(&early).await?; // the meter does not exist yet
    install(app.outbox(), "kitchen").await?;
    app.handle_all().await?;
    app.deliver(&early).await?;
    for event in app.published::<LampSwitched>()? {
        app.deliver(&event).await?;
    }
    assert_eq!(switched(app.outbox(), "kitchen").await?, 2);
    Ok(())
}

#[ignore = "needs PostgreSQL"]
#[sqlx::test]
async fn an_unknown_lamp_is_reported(pool: PgPool) -> TestResult {
    let app = start(pool, &Phone::default()).await?;
    let unknown = LampForgotten {
        lamp_id: lamp_id("attic"),
    };
    app.deliver(&envelope(unknown)).await?;
    let error = app.handle_all().await.unwrap_err().to_string();
    assert!(error.contains("consumer reminder.send: LampForgotten failed"));
    assert!(error.contains("Lamp attic does not exist"));
    Ok(())
}

#[ignore = "needs PostgreSQL"]
#[sqlx::test]
async fn a_reminder_comes_after_an_hour(pool: PgPool) -> TestResult {
    let phone = Phone::default();
    let app = start(pool, &phone).await?;
    install(app.outbox(), "kitchen").await?;
    app.handle_all().await?;
    assert_eq!(phone.messages(), 0);

    app.advance(Duration::from_secs(3600)).await?;
    app.handle_all().await?;
    assert_eq!(phone.messages(), 1);
    Ok(())
}

#[ignore = "needs PostgreSQL"]
// ANCHOR: crash
#[sqlx::test]
async fn a_crash_repeats_no_reminder(pool: PgPool) -> TestResult {
    let phone = Phone::default();
    let app = start(pool, &phone).await?;
    for crash in crashes() {
        let lamp = format!("lamp-{}", crash.step());
        install(app.outbox(), &lamp).await?;
        let forgotten = LampForgotten {
            lamp_id: lamp_id(&lamp),
        };
        app.deliver_with_crash(&envelope(forgotten), &crash).await?;
        assert_eq!(phone.messages(), crash.step() as usize);
    }
    Ok(())
}
// ANCHOR_END: crash
