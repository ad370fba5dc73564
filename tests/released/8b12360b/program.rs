//! A program written against main 8b12360b, with the API that is new since 3cad16b8. It leaves jobs in each state, and messages
//! that are parked for many reasons. Its last process dies during a backlog. `read` must pass on the databases that
//! `write` filled then.
//!
//! ```text
//! v7_program write <url>   fills an empty database, partly in further processes that end without a shutdown
//! v7_program read <url>    migrates it, checks what is stored, drains it, and checks the result
//! ```
//!
//! The URL is `sqlite://<file>`, `postgres://..` or `mysql://..`. The exit code is 0 or 1. `read` changes the database, so
//! give it a copy. The program has no SQL for the runtime's tables, which on PostgreSQL are in the schema `messaging`. They
//! belong to two services: `shop`, and `mailer` with a prefix and a broker of its own. `read` passes for 49 years after
//! `write`. Directly after `write`, it waits up to 3 minutes for leases, claims, turns and scheduled events.
//!
//! Dependencies: outbox-runtime (`sequences`, `sqlx-mysql`, `sqlx-postgres`, `sqlx-sqlite`), async-trait, serde, sqlx and tokio.

use std::collections::{BTreeMap, BTreeSet};
use std::process::{Command, Output, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use outbox_runtime::broker::{
    Acknowledge, BrokerError, Deliveries, Delivery, PublishError, Publisher, Subscriber,
    Subscription,
};
use outbox_runtime::dead_letters::{NextStep, Note, ParkedFilter, ParkedMessage, ParkedState};
use outbox_runtime::external_calls::Settlement;
use outbox_runtime::inbox::{ConsumerOptions, OnUnhandled};
use outbox_runtime::incidents::{IncidentKind, Resolution};
use outbox_runtime::inspect::Status;
use outbox_runtime::jobs::{CancelOutcome, JobHandle, JobState};
use outbox_runtime::operations::Mode;
use outbox_runtime::prelude::*;
use outbox_runtime::relay::RelayOptions;
use outbox_runtime::retention::{Cleaner, Retention};
use outbox_runtime::retry::RetryPolicy;
use outbox_runtime::{Message, entity};
use sqlx::sqlite::{SqliteConnectOptions, SqliteJournalMode};
use tokio::time::{Instant, sleep};

type Outcome<T = ()> = Result<T, Box<dyn std::error::Error + Send + Sync>>;

const FAR: Duration = Duration::from_secs(50 * 365 * 24 * 3600);
/// Longer than the last process of `write` lives.
const LATER: Duration = Duration::from_secs(150);
/// Each file has these rows. The first 20 are handled before the backlog.
const ROWS: i64 = 90;
const FILES: [&str; 3] = ["a", "b", "c"];

/// The consumers that the releases of the shop lack. `audit` belongs to the mailer, and `receipt` moves there.
const FIRST_LACKS: &[&str] = &["audit", "accounting.fees", "history"];
const SECOND_LACKS: &[&str] = &["audit", "fees", "receipt", "retired", "history"];
const THIRD_LACKS: &[&str] = &["audit", "fees", "receipt", "retired"];
const READER_LACKS: &[&str] = &["audit", "fees", "receipt"];

/// An event's `name` is also its correlation id, and says in which state `write` leaves it.
macro_rules! events {
    ($($event:ident),*) => { $(#[domain_event(version = 1)] struct $event { name: String })* };
}
events!(
    Task, Export, Report, Charge, Debit, Text, Fee, Paid, Poison, Audit, Unwanted
);
#[domain_event(version = 1, key = "{name}")]
struct Reminder {
    name: String,
}
#[domain_event(version = 1)]
struct Coded {
    name: Code,
}
#[domain_event(version = 1)]
struct Entry {
    number: i64,
}
#[domain_event(version = 1)]
struct Row {
    file: String,
    number: i64,
}

/// Whether this release refuses to decode some codes.
static IS_STRICT: AtomicBool = AtomicBool::new(false);

#[derive(Debug, Clone, PartialEq, serde::Serialize, serde::Deserialize)]
#[serde(try_from = "String")]
struct Code(String);

impl TryFrom<String> for Code {
    type Error = &'static str;
    fn try_from(text: String) -> Result<Self, Self::Error> {
        if IS_STRICT.load(Ordering::SeqCst) && text.contains("garbled") {
            Err("not a code")
        } else {
            Ok(Self(text))
        }
    }
}

#[value_object(stored_as = i16)]
#[derive(Debug, Clone)]
struct Rating(u8);

impl TryFrom<i16> for Rating {
    type Error = &'static str;
    fn try_from(stars: i16) -> Result<Self, Self::Error> {
        u8::try_from(stars)
            .ok()
            .filter(|stars| (1..=5).contains(stars))
            .map(Self)
            .ok_or("a rating has 1 to 5 stars")
    }
}
impl From<Rating> for i16 {
    fn from(rating: Rating) -> Self {
        rating.0.into()
    }
}

#[domain_event(version = 1, name = "depot.opened")]
struct Opened {
    depot: i64,
}
#[domain_event(version = 1, name = "depot.dock-rated")]
struct Rated {
    dock: i32,
    stars: u8,
}
#[domain_event(transparent)]
enum DepotEvent {
    Opened(Opened),
    Rated(Rated),
}

#[aggregate(events(DepotEvent))]
struct Depot {
    id: i64,
    #[aggregate(children = "dock")]
    docks: BTreeMap<i32, Dock>,
    root: AggregateRoot,
}
#[entity]
struct Dock {
    #[entity(id)]
    number: i32,
    rating: Rating,
}

impl Depot {
    fn rate(&mut self, dock: i32, stars: u8) {
        self.docks.insert(
            dock,
            Dock {
                number: dock,
                rating: Rating(stars),
            },
        );
        self.raise(DepotEvent::Rated(Rated { dock, stars }));
    }
}

/// The handle of a job, as text.
#[aggregate]
struct Job {
    id: String,
    handle: String,
    root: AggregateRoot,
}

/// `effects`, `requests`, `depot` and `ledger`, and one for each file and each consumer of its rows.
#[aggregate]
struct Sheet {
    id: String,
    #[aggregate(json)]
    entries: Vec<String>,
    root: AggregateRoot,
}

async fn record<DB: Stores<Sheet>>(
    uow: &mut UnitOfWork<'_, DB>,
    id: &str,
    entry: String,
) -> Result<()> {
    let mut sheet = uow.get_for_update::<Sheet>(&id.to_owned()).await?;
    sheet.entries.push(entry);
    uow.save(&mut sheet).await
}

/// It keeps each request as "name key". The process that dies prints them, `write` stores them, and `read` continues them.
#[derive(Clone)]
struct Provider {
    mode: String,
    requests: Arc<Mutex<Vec<String>>>,
    may_die: Arc<AtomicBool>,
}

impl Provider {
    fn is_writing(&self) -> bool {
        self.mode != "read"
    }

    async fn send(&self, name: &str, call: &Call) -> Result<Code, CallError> {
        let line = format!("{name} {}", call.key());
        if self.mode == "work" {
            println!("{line}");
        }
        self.requests.lock().unwrap().push(line);
        while name == "answered" && self.is_writing() && !self.may_die.load(Ordering::SeqCst) {
            sleep(Duration::from_millis(1)).await;
        }
        match name {
            "retrying" if !self.is_writing() => {
                Ok(Code(format!("answer to attempt {}", call.attempt())))
            }
            _ if !self.is_writing() => Ok(Code("new answer".into())),
            "killed" | "running" | "cancelled-running" => std::future::pending().await,
            "final" => Err(CallError::permanent("no such bucket")),
            "silent" | "garbled-answer" => Err(CallError::unknown("no response")),
            "retrying" => Err(CallError::not_sent("the storage is busy").retry_after(LATER)),
            _ => Ok(Code("old answer ü".into())),
        }
    }
}

#[idempotent_handler(consumer = "task", key = "{message_id}")]
async fn task<DB: Stores<Sheet>>(
    event: &Task,
    uow: &mut UnitOfWork<'_, DB>,
    provider: State<Provider>,
) -> Result<(), HandlerError> {
    if provider.is_writing() && event.name.ends_with("dead") {
        return Err(HandlerError::permanent("the member is unknown"));
    }
    record(uow, "effects", format!("task {}", event.name))
        .await
        .map_err(HandlerError::transient)
}

/// It shows that the event of a cancelled job was delivered.
#[idempotent_handler(consumer = "witness", key = "{message_id}")]
async fn witness<DB: Stores<Sheet>>(event: &Task, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    if event.name.starts_with("cancelled") {
        record(uow, "effects", format!("seen {}", event.name)).await
    } else {
        Ok(())
    }
}

#[external_call(name = "export.upload", on_unknown = repeat, timeout = "30m")]
async fn upload(event: &Export, call: &Call, provider: State<Provider>) -> Result<Code, CallError> {
    provider.send(&event.name, call).await
}

fn export_failed(event: Envelope<Export>) -> Task {
    Task {
        name: format!("after {}", event.name),
    }
}

#[idempotent_handler(consumer = "export", key = "{message_id}", after = upload, final_failure = export_failed)]
async fn exported<DB: Stores<Sheet>>(
    event: &Export,
    uow: &mut UnitOfWork<'_, DB>,
    Answer(answer): Answer<Code>,
) -> Result<()> {
    record(
        uow,
        "effects",
        format!("export {}: {}", event.name, answer.0),
    )
    .await
}

#[external_call(name = "bank.charge", on_unknown = retry(within = "18250d"))]
async fn charge(event: &Charge, call: &Call, provider: State<Provider>) -> Result<Code, CallError> {
    provider.send(&event.name, call).await
}

#[idempotent_handler(consumer = "charge", key = "{event.name}", after = charge)]
async fn charged<DB: Stores<Sheet>>(
    event: &Charge,
    uow: &mut UnitOfWork<'_, DB>,
    answer: Answer<Code>,
    provider: State<Provider>,
) -> Result<()> {
    if provider.is_writing() && event.name == "answered" {
        std::process::exit(0);
    }
    record(
        uow,
        "effects",
        format!("charge {}: {}", event.name, answer.0.0),
    )
    .await
}

#[external_call(name = "bank.debit", on_unknown = operator, timeout = "10s")]
async fn debit(event: &Debit, call: &Call, provider: State<Provider>) -> Result<Code, CallError> {
    provider.send(&event.name, call).await
}

#[idempotent_handler(consumer = "debit", key = "{event.name}", after = debit)]
async fn debited<DB: Stores<Sheet>>(
    _: &Debit,
    uow: &mut UnitOfWork<'_, DB>,
    Answer(answer): Answer<Code>,
) -> Result<()> {
    record(uow, "effects", format!("debit {}", answer.0)).await
}

#[external_call(name = "sms.send", on_unknown = repeat, rate_limit = "1/m", handler)]
async fn text(event: &Text, call: &Call, provider: State<Provider>) -> Result<(), CallError> {
    provider.send(&event.name, call).await.map(drop)
}

/// Declares a handler that adds a text to a sheet. In the last process of `write`, it takes these milliseconds.
macro_rules! recorder {
    ($function:ident($event:ident: $kind:ty), $millis:literal, $sheet:expr, $text:expr, $($argument:tt)*) => {
        #[idempotent_handler($($argument)*)]
        async fn $function<DB: Stores<Sheet>>($event: &$kind, uow: &mut UnitOfWork<'_, DB>, provider: State<Provider>) -> Result<()> {
            sleep(Duration::from_millis(if provider.mode == "work" { $millis } else { 0 })).await;
            record(uow, $sheet, $text).await
        }
    };
}
recorder!(
    report(event: Report),
    0,
    "effects",
    format!("report {}", event.name),
    consumer = "report",
    key = "{message_id}"
);
recorder!(
    receipt(event: Paid),
    0,
    "effects",
    format!("receipt {}", event.name),
    consumer = "receipt",
    key = "{event.name}"
);
recorder!(
    retired(event: Paid),
    0,
    "effects",
    format!("retired {}", event.name),
    consumer = "retired",
    key = "{message_id}"
);
recorder!(
    audit(event: Audit),
    0,
    "effects",
    format!("audit {}", event.name),
    consumer = "audit",
    key = "{message_id}"
);
recorder!(
    remind(event: Reminder),
    0,
    "effects",
    format!("reminder {}", event.name),
    consumer = "remind",
    key = "{message_id}"
);
recorder!(
    decode(event: Coded),
    0,
    "effects",
    format!("code {}", event.name.0),
    consumer = "decode",
    key = "{message_id}"
);
recorder!(
    fees(event: Fee),
    0,
    "effects",
    format!("fee {}", event.name),
    consumer = "fees",
    key = "{aggregate_id}:{sequence}"
);
recorder!(
    renamed(event: Fee),
    0,
    "effects",
    format!("fee {}", event.name),
    consumer = "accounting.fees",
    renamed_from = "fees",
    key = "{aggregate_id}:{sequence}"
);
recorder!(
    ledger(event: Entry),
    0,
    "ledger",
    event.number.to_string(),
    consumer = "ledger",
    key = "{message_id}",
    sequence(
        of = "{event_type}",
        number = event.number,
        first = 1,
        gap = wait,
        late = dead_letter
    )
);
recorder!(
    import(row: Row),
    500,
    &format!("import {}", row.file),
    row.number.to_string(),
    consumer = "import",
    key = "{message_id}"
);
recorder!(
    index(row: Row),
    500,
    &format!("index {}", row.file),
    row.number.to_string(),
    consumer = "index",
    key = "{message_id}"
);
recorder!(
    history(row: Row),
    700,
    &format!("history {}", row.file),
    row.number.to_string(),
    consumer = "history",
    key = "{message_id}",
    start = beginning
);

#[idempotent_handler(consumer = "depots", key = "{message_id}")]
async fn depots<DB: Stores<Sheet>>(event: &DepotEvent, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    let entry = match event {
        DepotEvent::Opened(opened) => format!("opened {}", opened.depot),
        DepotEvent::Rated(rated) => format!("dock {} gets {}", rated.dock, rated.stars),
    };
    record(uow, "depot", entry).await
}

#[idempotent_handler(consumer = "poison", key = "{message_id}")]
async fn poison<DB: Stores<Sheet>>(
    event: &Poison,
    uow: &mut UnitOfWork<'_, DB>,
    provider: State<Provider>,
) -> Result<()> {
    if provider.is_writing() {
        std::process::exit(3);
    }
    record(uow, "effects", format!("poison {}", event.name)).await
}

/// The mailer's broker. It keeps its messages in memory, and forgets the position of each subscription.
#[derive(Clone, Default)]
struct Tape {
    messages: Arc<Mutex<Vec<Message>>>,
    next: usize,
    is_writing: bool,
}
#[async_trait]
impl Publisher for Tape {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        let publish =
            |message: &Message| match self.is_writing && message.payload.contains("rejected") {
                true => Err(PublishError::permanent("the broker rejects it")),
                false => {
                    self.messages.lock().unwrap().push(message.clone());
                    Ok(())
                }
            };
        messages.iter().map(publish).collect()
    }
}
#[async_trait]
impl Subscriber for Tape {
    async fn subscribe(&self, _: Subscription) -> Result<Box<dyn Deliveries>, BrokerError> {
        Ok(Box::new(self.clone()))
    }
}
#[async_trait]
impl Deliveries for Tape {
    async fn next(&mut self) -> Result<Option<Delivery>, BrokerError> {
        while self.messages.lock().unwrap().len() <= self.next {
            sleep(Duration::from_millis(20)).await;
        }
        let mut delivery = Delivery::new(
            self.messages.lock().unwrap()[self.next].clone(),
            self.clone(),
        );
        delivery.published_at = Some(delivery.message.metadata.occurred_at);
        delivery.decode_error = delivery
            .message
            .payload
            .contains("invalid")
            .then(|| "it is no CloudEvent".into());
        self.next += 1;
        Ok(Some(delivery))
    }
}
#[async_trait]
impl Acknowledge for Tape {
    async fn ack(self: Box<Self>) -> Result<(), BrokerError> {
        Ok(())
    }
}

fn ensure(condition: bool, what: &str) -> Outcome {
    condition.then_some(()).ok_or_else(|| what.into())
}
fn note() -> Note {
    Note::new("ada", "for the test ü").unwrap()
}
fn named(name: &str) -> MessageContext {
    MessageContext::new().correlation_id(name)
}

/// The entries of `STORED` or `DRAINED`, as sorted lines. Each of their lines has a beginning, and its endings after `|`.
fn lines_of(list: &str) -> String {
    let lines = list.lines().filter_map(|line| line.split_once(" | "));
    let mut lines = Vec::from_iter(
        lines.flat_map(|(start, ends)| ends.split(" | ").map(move |end| format!("{start} {end}"))),
    );
    lines.sort();
    lines.join("\n")
}

fn separated(status: &Status) -> Vec<&str> {
    let apart = status.consumers.iter().filter(|one| {
        one.backlog
            .as_ref()
            .is_some_and(|backlog| backlog.is_separated)
    });
    apart.map(|one| one.name.as_str()).collect()
}

struct Service<DB: Backend> {
    shop: Outbox<DB>,
    mailer: Outbox<DB>,
    provider: Provider,
    url: String,
}

impl<DB: Stores<Sheet> + Stores<Job> + Stores<Depot>> Service<DB> {
    fn app(&self, outbox: &Outbox<DB>) -> App<DB> {
        let lease = Duration::from_secs(if self.provider.mode == "crash" { 3 } else { 15 });
        let options = ConsumerOptions::new()
            .poll_interval(Duration::from_millis(200))
            .lease(lease)
            .on_unhandled(OnUnhandled::Park);
        let app = App::new(outbox.clone())
            .retention(Retention::for_age(FAR))
            .relay_options(RelayOptions::default().lease(lease));
        app.state(self.provider.clone())
            .consumer_options(options.retry(RetryPolicy::new().without_max_age()))
    }

    fn shop(&self, lacks: &'static [&str]) -> App<DB> {
        self.app(&self.shop)
            .database_broker()
            .select_consumers(|name| !lacks.contains(&name))
    }

    fn mailer(&self, tape: &Tape, consumers: &'static [&str]) -> App<DB> {
        self.app(&self.mailer)
            .broker(tape.clone())
            .select_consumers(|name| consumers.contains(&name))
    }

    fn spawn(&self, mode: &str) -> Outcome<Output> {
        Ok(Command::new(std::env::current_exe()?)
            .args([mode, &self.url])
            .stderr(Stdio::inherit())
            .output()?)
    }

    /// Commits an event of the aggregate with this id and sequence.
    async fn raise(
        outbox: &Outbox<DB>,
        name: &str,
        (id, sequence): (&str, i64),
        event: impl DomainEvent,
    ) -> Outcome {
        let mut transaction = outbox.pool().begin().await?;
        outbox
            .raise_for_in(&mut transaction, named(name), "Order", id, sequence, event)
            .await?;
        Ok(outbox.commit(transaction).await?)
    }

    async fn raise_rows(&self, numbers: impl Iterator<Item = i64>) -> Outcome {
        let mut transaction = self.shop.pool().begin().await?;
        for (number, file) in numbers.flat_map(|number| FILES.map(|file| (number, file))) {
            self.shop
                .raise_for_in(
                    &mut transaction,
                    named("rows"),
                    "File",
                    file,
                    number,
                    Row {
                        file: file.into(),
                        number,
                    },
                )
                .await?;
        }
        Ok(self.shop.commit(transaction).await?)
    }

    /// Raises or schedules an event, and stores the handle of its job.
    async fn enqueue<E: DomainEvent>(
        &self,
        consumer: &str,
        name: &str,
        delay: Option<Duration>,
        event: fn(String) -> E,
    ) -> Outcome {
        let mut uow = self.shop.begin(named(name)).await?;
        if let Some(delay) = delay {
            uow.raise_after(event(name.into()), delay)?
        } else {
            uow.raise(event(name.into()))?
        }
        let handle = uow.job_for(consumer)?.to_string();
        uow.add(&mut Job {
            id: name.into(),
            handle,
            root: AggregateRoot::new(),
        })
        .await?;
        Ok(uow.commit().await?)
    }

    async fn cancel(&self, name: &str, expected: CancelOutcome) -> Outcome {
        let mut uow = self.shop.begin(MessageContext::new()).await?;
        let handle = uow.get::<Job>(&name.into()).await?.handle.parse()?;
        let outcome = uow.cancel_job(&handle).await?;
        uow.commit().await?;
        ensure(
            outcome == expected,
            &format!("the cancellation of {name} has answered {outcome:?}"),
        )
    }

    async fn requeue(outbox: &Outbox<DB>, name: &str, expected: u64) -> Outcome {
        let done = outbox
            .dead_letters()
            .requeue(ParkedFilter::new().correlation_id(name), note())
            .finish()
            .await?
            .done;
        ensure(
            done == expected,
            &format!("{done} messages {name} were requeued"),
        )
    }

    async fn messages(&self) -> Outcome<Vec<ParkedMessage>> {
        let filter = ParkedFilter::new().states([
            ParkedState::Dead,
            ParkedState::Retrying,
            ParkedState::Waiting,
            ParkedState::Discarded,
        ]);
        let mut messages = self
            .shop
            .dead_letters()
            .list(&filter, None, 100)
            .await?
            .messages;
        messages.extend(
            self.mailer
                .dead_letters()
                .list(&filter, None, 100)
                .await?
                .messages,
        );
        Ok(messages)
    }

    /// What the public API and the provider show, as sorted lines.
    async fn describe(&self) -> Outcome<String> {
        let (requests, mut lines) = (self.provider.requests.lock().unwrap().clone(), Vec::new());
        let mut keys = BTreeMap::<_, Vec<_>>::new();
        for (name, key) in requests.iter().filter_map(|line| line.split_once(' ')) {
            keys.entry(name).or_default().push(key);
        }
        lines.extend(keys.iter().map(|(name, keys)| {
            format!(
                "sent {} with {} key: {name}",
                keys.len(),
                BTreeSet::from_iter(keys).len()
            )
        }));
        for one in self.messages().await? {
            let reason = match one.next_step() {
                NextStep::ResendAndDiscard => ", is invalid",
                NextStep::ReplaceAnswer(_) => ", has an unreadable answer",
                NextStep::SettleCall(_) => ", has an unknown result",
                _ if one.waits_behind.is_some() => ", behind another",
                _ if one.waits_for_program => ", for a program",
                _ if one.waits_for_rate => ", for a turn",
                _ => "",
            };
            let consumer = one.consumer.as_deref().map_or("the relay", |name| {
                if name.is_empty() { "nobody" } else { name }
            });
            lines.push(format!(
                "message {} of {consumer}: {}{reason}",
                one.correlation_id.unwrap_or_default(),
                one.state.as_str()
            ));
        }
        // A restored copy can also have the incident `LostCommits`.
        if self
            .mailer
            .status()
            .await?
            .incidents
            .iter()
            .any(|one| one.kind == IncidentKind::Replay)
        {
            lines.push("incident replay".into());
        }
        let (mut uow, mut rows) = (
            self.shop.begin(MessageContext::new()).await?,
            BTreeMap::new(),
        );
        for sheet in uow
            .find_all::<Sheet>(sqlx::query("SELECT * FROM sheet"))
            .await?
        {
            if let Some((consumer, _)) = sheet.id.split_once(' ') {
                ensure(
                    sheet
                        .entries
                        .iter()
                        .zip(1..)
                        .all(|(row, number): (_, i64)| *row == number.to_string()),
                    "rows are out of order",
                )?;
                *rows.entry(consumer.to_owned()).or_insert(0) += sheet.entries.len() as i64;
            } else if sheet.id == "effects" {
                lines.extend(sheet.entries.iter().map(|what| format!("has {what}")));
            } else if sheet.id != "requests" {
                lines.push(format!("sheet {}: {}", sheet.id, sheet.entries.join(", ")));
            }
        }
        for (consumer, rows) in rows {
            let part = if rows == 0 {
                "no"
            } else if rows == ROWS * FILES.len() as i64 {
                "all"
            } else {
                "some"
            };
            lines.push(format!("rows of {consumer}: {part}"));
        }
        let jobs = uow
            .find_all::<Job>(sqlx::query("SELECT * FROM job"))
            .await?;
        uow.rollback().await?;
        let handles = jobs
            .iter()
            .map(|job| job.handle.parse())
            .collect::<Result<Vec<JobHandle>, _>>()?;
        for (job, status) in jobs.iter().zip(self.shop.job_statuses(&handles).await?) {
            // Claims end and events become due while the database is stored.
            let is_open = matches!(
                status.state,
                JobState::Scheduled | JobState::Waiting | JobState::Running
            );
            let state = if is_open
                && ["soon", "running", "killed", "answered"].contains(&job.id.as_str())
            {
                "open".into()
            } else {
                status.state.to_string()
            };
            let error = status.last_error.unwrap_or_default();
            let error = [
                "the member is unknown",
                "no such bucket",
                "the storage is busy",
            ]
            .into_iter()
            .find(|text| error.contains(text));
            lines.push(format!(
                "job {}: {state}{}",
                job.id,
                error.map_or(String::new(), |text| format!(
                    " after {}, {text}",
                    status.attempts
                ))
            ));
        }
        lines.sort();
        Ok(lines.join("\n"))
    }

    /// Waits up to this number of seconds until the description and the status fit.
    async fn wait(
        &self,
        seconds: u64,
        expected: &str,
        fits: impl Fn(&str, &Status) -> bool,
    ) -> Outcome {
        let deadline = Instant::now() + Duration::from_secs(seconds);
        loop {
            let (start, found) = (Instant::now(), self.describe().await?);
            if fits(&found, &self.shop.status().await?) {
                return Ok(());
            }
            let only = |one: &str, other: &str| {
                Vec::from_iter(
                    one.lines()
                        .filter(|line| !other.lines().any(|same| same == *line)),
                )
                .join("\n")
            };
            ensure(
                Instant::now() < deadline,
                &format!(
                    "expected:\n{}\nbut found:\n{}",
                    only(expected, &found),
                    only(&found, expected)
                ),
            )?;
            // On a busy machine, these reads must leave time for the consumers.
            sleep(
                Duration::from_millis(200)
                    .max(start.elapsed() * 2)
                    .min(Duration::from_secs(3)),
            )
            .await;
        }
    }

    async fn wait_for(&self, texts: &[&str]) -> Outcome {
        self.wait(120, &texts.join("\n"), |found, _| {
            texts.iter().all(|text| found.contains(text))
        })
        .await
    }

    /// Only PostgreSQL makes a first request without parking its message. A cancelled job may still be parked, and turns pass.
    async fn check_stored(&self) -> Outcome {
        let is_kept = |line: &&str| {
            !line.ends_with("of charge: waiting") && !line.starts_with("message cancelled")
        };
        self.wait(0, &lines_of(STORED), |found, _| {
            found
                .replace(", for a turn", "")
                .lines()
                .filter(is_kept)
                .eq(lines_of(STORED).lines())
        })
        .await
    }

    /// The mailer gets dead letters without a handler's failure: of its relay, an invalid message, and the second of two replays.
    async fn fill_mailer(&self) -> Outcome {
        let tape = Tape {
            is_writing: true,
            ..Tape::default()
        };
        let running = self.mailer(&tape, &["audit"]).start().await?;
        for name in ["replayed", "rejected", "invalid"] {
            Self::raise(&self.mailer, name, (name, 1), Audit { name: name.into() }).await?;
        }
        Self::raise(
            &self.mailer,
            "unwanted",
            ("unwanted", 1),
            Unwanted {
                name: "unwanted".into(),
            },
        )
        .await?;
        self.wait_for(&[
            "has audit replayed",
            "rejected of the relay: dead",
            "invalid of nobody: dead",
            "unwanted of nobody: dead",
        ])
        .await?;
        running.shutdown().await?;
        tape.messages
            .lock()
            .unwrap()
            .retain(|message| message.payload.contains("replayed"));
        Cleaner::new(
            self.mailer.clone(),
            Retention::for_age(Duration::from_millis(1)),
        )?
        .clean_once()
        .await?;
        for is_dropped in [true, false] {
            let running = self.mailer(&tape, &["audit"]).start().await?;
            self.wait_for(&["replayed of audit: dead"]).await?;
            if is_dropped {
                self.mailer
                    .operations()
                    .resolve_incident(IncidentKind::Replay, Resolution::Drop, Mode::Apply(note()))
                    .await?;
                self.wait(60, "a dropped replay", |found, _| {
                    !found.contains("replayed of audit")
                })
                .await?;
            }
            running.shutdown().await?;
        }
        Ok(())
    }

    async fn first_release(&self) -> Outcome {
        let (shop, running) = (&self.shop, self.shop(FIRST_LACKS).start().await?);
        let mut uow = shop.begin(named("depot")).await?;
        let mut depot = Depot {
            id: 1,
            docks: BTreeMap::new(),
            root: AggregateRoot::new(),
        };
        depot.raise(DepotEvent::Opened(Opened { depot: 1 }));
        [(7, 5), (2, 1)]
            .into_iter()
            .for_each(|(dock, stars)| depot.rate(dock, stars));
        uow.add(&mut depot).await?;
        for name in ["again-far", "again-soon"] {
            uow.reschedule_after(Reminder { name: name.into() }, Duration::ZERO)
                .await?;
        }
        uow.commit().await?;
        self.raise_rows(1..=20).await?;
        for name in ["done", "dead", "cancelled-dead"] {
            self.enqueue("task", name, None, |name| Task { name })
                .await?;
        }
        self.enqueue("export", "final", None, |name| Export { name })
            .await?;
        self.enqueue("charge", "paid", None, |name| Charge { name })
            .await?;
        Self::raise(
            shop,
            "also-dead",
            ("member", 1),
            Task {
                name: "also-dead".into(),
            },
        )
        .await?;
        Self::raise(
            shop,
            "behind",
            ("member", 2),
            Task {
                name: "behind".into(),
            },
        )
        .await?;
        Self::raise(
            shop,
            "garbled-answer",
            ("garbled", 1),
            Debit {
                name: "garbled-answer".into(),
            },
        )
        .await?;
        Self::raise(
            shop,
            "silent",
            ("silent", 1),
            Debit {
                name: "silent".into(),
            },
        )
        .await?;
        Self::raise(
            shop,
            "first",
            ("fees", 1),
            Fee {
                name: "first".into(),
            },
        )
        .await?;
        Self::raise(
            shop,
            "before-move",
            ("paid", 1),
            Paid {
                name: "before-move".into(),
            },
        )
        .await?;
        for (name, sequence, number) in [("entry", 1, 1), ("outdated", 2, 1), ("early", 3, 3)] {
            Self::raise(shop, name, ("ledger", sequence), Entry { number }).await?;
        }
        self.wait_for(&[
            "job done: done",
            "job dead: failed",
            "job cancelled-dead: failed",
            "has task after final",
            "job paid: done",
        ])
        .await?;
        self.wait_for(&[
            "behind of task",
            "garbled-answer of debit: dead",
            "silent of debit: dead",
            "has fee first",
            "dock 2 gets 1",
        ])
        .await?;
        self.wait_for(&[
            "has receipt",
            "has retired",
            "outdated of ledger: dead",
            "early of ledger",
            "reminder again-far",
            "reminder again-soon",
        ])
        .await?;
        self.wait(120, "no backlog", |_, status| separated(status).is_empty())
            .await?;
        Ok(running.shutdown().await?)
    }

    /// It renames a consumer, lacks two, and can't decode an event and an answer.
    async fn second_release(&self) -> Outcome {
        let shop = &self.shop;
        self.mailer
            .announce_handlers(|name| name == "receipt")
            .await?;
        Self::raise(
            shop,
            "garbled-event",
            ("coded", 1),
            Coded {
                name: Code("garbled-event".into()),
            },
        )
        .await?;
        let garbled = self
            .messages()
            .await?
            .into_iter()
            .find(|one| one.aggregate_id.as_deref() == Some("garbled"));
        let Some(NextStep::SettleCall(call)) = garbled.map(|one| one.next_step()) else {
            return Err("no call is unsettled".into());
        };
        shop.operations()
            .settle_call(
                call,
                &Settlement::happened(&"garbled-answer")?,
                Mode::Apply(note()),
            )
            .await?;
        shop.pause_consumer("report", Mode::Apply(note())).await?;
        IS_STRICT.store(true, Ordering::SeqCst);
        let running = self.shop(SECOND_LACKS).start().await?;
        Self::raise(
            shop,
            "reused-key",
            ("fees", 1),
            Fee {
                name: "reused-key".into(),
            },
        )
        .await?;
        Self::raise(
            shop,
            "after-move",
            ("paid", 2),
            Paid {
                name: "after-move".into(),
            },
        )
        .await?;
        for name in ["paused", "cancelled-paused"] {
            self.enqueue("report", name, None, |name| Report { name })
                .await?;
        }
        self.wait_for(&[
            "garbled-event of decode: dead",
            "has an unreadable answer",
            "reused-key of accounting.fees: dead",
        ])
        .await?;
        self.wait_for(&[
            "after-move of receipt",
            "after-move of retired",
            "message paused of report",
            "cancelled-paused of report",
        ])
        .await?;
        ensure(
            shop.forget_consumer("retired", note()).await?,
            "no consumer was ended",
        )?;
        self.wait_for(&["after-move of retired: dead"]).await?;
        running.shutdown().await?;
        self.cancel("cancelled-paused", CancelOutcome::Cancelled)
            .await?;
        self.cancel("cancelled-dead", CancelOutcome::Cancelled)
            .await?;
        ensure(
            shop.move_consumer("receipt", &self.mailer, Mode::Apply(note()))
                .await?
                .keys
                == 1,
            "the key was not moved",
        )
    }

    /// A process that the poison message ends, unless that has become a dead letter.
    async fn crash(&self) -> Outcome {
        let running = self.shop(SECOND_LACKS).start().await?;
        self.wait_for(&["crashed of poison: dead"]).await?;
        Ok(running.shutdown().await?)
    }

    /// The last process.
    async fn work(&self) -> Outcome {
        let _running = self.shop(THIRD_LACKS).start().await?;
        for name in ["running", "cancelled-running", "retrying"] {
            self.enqueue("export", name, None, |name| Export { name })
                .await?;
        }
        self.raise_rows(21..=ROWS).await?;
        let are_late = |status: &Status| {
            ["import", "index"]
                .iter()
                .all(|name| separated(status).contains(name))
        };
        self.wait(90, "two late consumers", |found, status| {
            are_late(status) && found.contains("rows of history: some")
        })
        .await?;
        self.wait_for(&[
            "key: running",
            "key: cancelled-running",
            "job retrying: retrying",
        ])
        .await?;
        self.enqueue("sms.send", "text-1", None, |name| Text { name })
            .await?;
        self.wait_for(&["job text-1: done"]).await?;
        for name in ["text-2", "text-3"] {
            self.enqueue("sms.send", name, None, |name| Text { name })
                .await?;
        }
        self.wait_for(&[
            "text-2 of sms.send: waiting, for a turn",
            "text-3 of sms.send: waiting, for a turn",
        ])
        .await?;
        for name in ["killed", "answered"] {
            self.enqueue("charge", name, None, |name| Charge { name })
                .await?;
        }
        while !["killed", "answered"].iter().all(|name| {
            self.provider
                .requests
                .lock()
                .unwrap()
                .iter()
                .any(|line| line.starts_with(name))
        }) {
            sleep(Duration::from_millis(10)).await;
        }
        self.cancel("cancelled-running", CancelOutcome::Stopping)
            .await?;
        self.provider.may_die.store(true, Ordering::SeqCst);
        sleep(LATER).await;
        Err("the process has not died".into())
    }

    async fn write(&self) -> Outcome {
        let mut uow = self.shop.begin(MessageContext::new()).await?;
        let of_rows = FILES.iter().flat_map(|file| {
            ["import", "index", "history"].map(|consumer| format!("{consumer} {file}"))
        });
        for id in of_rows.chain(["effects", "requests", "depot", "ledger"].map(String::from)) {
            uow.add(&mut Sheet {
                id,
                entries: Vec::new(),
                root: AggregateRoot::new(),
            })
            .await?;
        }
        uow.commit().await?;
        self.fill_mailer().await?;
        self.first_release().await?;
        self.second_release().await?;
        Self::raise(
            &self.shop,
            "crashed",
            ("crashed", 1),
            Poison {
                name: "crashed".into(),
            },
        )
        .await?;
        ensure(
            (0..12).any(|_| {
                self.spawn("crash")
                    .is_ok_and(|child| child.status.success())
            }),
            "the crashes don't end",
        )?;
        let worker = self.spawn("work")?;
        ensure(worker.status.success(), "the worker has failed")?;

        for (name, delay) in [("far", Some(FAR)), ("soon", Some(LATER)), ("unread", None)] {
            self.enqueue("task", name, delay, |name| Task { name })
                .await?;
            self.enqueue("task", &format!("cancelled-{name}"), delay, |name| Task {
                name,
            })
            .await?;
            self.cancel(&format!("cancelled-{name}"), CancelOutcome::Cancelled)
                .await?;
        }
        self.provider
            .requests
            .lock()
            .unwrap()
            .extend(String::from_utf8(worker.stdout)?.lines().map(String::from));
        let mut uow = self.shop.begin(named("depot")).await?;
        // Both were published before, so their keys are taken.
        uow.reschedule_after(
            Reminder {
                name: "again-far".into(),
            },
            FAR,
        )
        .await?;
        uow.reschedule_after(
            Reminder {
                name: "again-soon".into(),
            },
            LATER,
        )
        .await?;
        uow.update(&1, |depot: &mut Depot| depot.rate(2, 3)).await?;
        let requests = self.provider.requests.lock().unwrap().clone();
        uow.update(&"requests".to_owned(), |sheet: &mut Sheet| {
            sheet.entries = requests
        })
        .await?;
        uow.commit().await?;
        self.check_stored().await
    }

    async fn read(&self) -> Outcome {
        let (shop, mailer, drained) = (&self.shop, &self.mailer, &*lines_of(DRAINED));
        let mut uow = shop.begin(named("depot")).await?;
        let requests = uow.get::<Sheet>(&"requests".into()).await?.entries;
        *self.provider.requests.lock().unwrap() = requests;
        uow.rollback().await?;
        self.check_stored().await?;
        let has_docks = |depot: &Depot| {
            depot
                .docks
                .iter()
                .map(|(key, dock)| (*key, dock.rating.0))
                .eq([(2, 3), (7, 5)])
        };
        let checked = shop
            .check_aggregates(MessageContext::new(), |depot: &Depot| {
                has_docks(depot).then_some(()).ok_or("other docks")
            })
            .await?;
        ensure(
            checked.is_ok() && checked.checked() == 1,
            &checked.to_string(),
        )?;
        let mut uow = shop.begin(named("depot")).await?;
        uow.update(&1, |depot: &mut Depot| depot.rate(4, 2)).await?;
        ensure(
            uow.cancel_scheduled_event(&Reminder {
                name: "again-far".into(),
            })
            .await?,
            "the rescheduled event was not found",
        )?;
        uow.commit().await?;

        for name in [
            "dead",
            "also-dead",
            "garbled-answer",
            "garbled-event",
            "reused-key",
            "after-move",
            "crashed",
        ] {
            Self::requeue(shop, name, 1).await?;
        }
        Self::requeue(mailer, "rejected", 1).await?;
        Self::requeue(mailer, "invalid", 0).await?;
        mailer
            .operations()
            .resolve_incident(
                IncidentKind::Replay,
                Resolution::Handle,
                Mode::Apply(note()),
            )
            .await?;
        Self::raise(shop, "missing", ("ledger", 4), Entry { number: 2 }).await?;
        // The first has a key that was moved.
        for (sequence, name) in (1..).zip(["before-move", "after-move"]) {
            Self::raise(mailer, name, ("paid", sequence), Paid { name: name.into() }).await?;
        }
        let running = [
            self.shop(READER_LACKS).start().await?,
            self.mailer(&Tape::default(), &["audit", "receipt"])
                .start()
                .await?,
        ];
        let others = |text: &str| {
            Vec::from_iter(
                text.lines()
                    .filter(|line| !line.contains("paused"))
                    .map(String::from),
            )
        };
        self.wait(400, drained, |found, _| others(found) == others(drained))
            .await?;
        self.wait_for(&["job paused: waiting"]).await?;
        shop.resume_consumer("report", Mode::Apply(note())).await?;
        let is_idle = |status: &Status| {
            status.running.is_empty()
                && status.rate_queues.is_empty()
                && separated(status).is_empty()
        };
        self.wait(120, drained, |found, status| {
            found == drained && is_idle(status)
        })
        .await?;
        for one in running {
            one.shutdown().await?;
        }
        self.wait(0, drained, |found, _| found == drained).await?;

        // Old handles still cancel, and the cancellations of scheduled jobs outlast retention.
        self.cancel("done", CancelOutcome::TooLate).await?;
        self.cancel("far", CancelOutcome::Cancelled).await?;
        Cleaner::new(shop.clone(), Retention::for_age(Duration::from_millis(1)))?
            .clean_once()
            .await?;
        self.cancel("cancelled-far", CancelOutcome::Cancelled)
            .await?;
        self.wait_for(&["job far: cancelled", "job cancelled-far: cancelled"])
            .await
    }
}

/// After `write`, without the parked messages of `answered`, `killed` and the cancelled jobs.
const STORED: &str = "
has | audit replayed | charge paid: old answer ü | fee first | receipt before-move | retired before-move | seen cancelled-dead
has | reminder again-far | reminder again-soon | task after final | task done
incident | replay
job | far: scheduled | soon: open | unread: waiting | paused: waiting | text-1: done | text-2: waiting | text-3: waiting | done: done | paid: done
job | running: open | killed: open | answered: open | retrying: retrying after 1, the storage is busy
job | dead: failed after 1, the member is unknown | final: failed after 1, no such bucket
job | cancelled-far: cancelled | cancelled-soon: cancelled | cancelled-unread: cancelled | cancelled-paused: cancelled
job | cancelled-dead: cancelled | cancelled-running: cancelled
message | dead of task: dead | also-dead of task: dead | behind of task: waiting, behind another | crashed of poison: dead
message | final of export: discarded | retrying of export: retrying | running of export: waiting
message | silent of debit: dead, has an unknown result | garbled-answer of debit: dead, has an unreadable answer
message | garbled-event of decode: dead | reused-key of accounting.fees: dead | early of ledger: retrying | outdated of ledger: dead
message | after-move of receipt: waiting, for a program | after-move of retired: dead | paused of report: waiting
message | text-2 of sms.send: waiting | text-3 of sms.send: waiting
message | rejected of the relay: dead | invalid of nobody: dead, is invalid | unwanted of nobody: dead | replayed of audit: dead
rows of | history: some | import: some | index: some
sent 1 with 1 key: | answered | cancelled-running | final | garbled-answer | killed | paid | retrying | running | silent | text-1
sheet | depot: opened 1, dock 7 gets 5, dock 2 gets 1 | ledger: 1";

/// After `read`. No cancelled job has run, and no answered or unsettled call was sent again.
const DRAINED: &str = "
has | audit replayed | audit replayed | audit rejected | code garbled-event | debit garbled-answer | fee first | fee reused-key
has | charge paid: old answer ü | charge answered: old answer ü | charge killed: new answer | poison crashed | report paused
has | export running: new answer | export retrying: answer to attempt 2 | reminder again-far | reminder again-soon | reminder again-soon
has | receipt before-move | receipt after-move | retired before-move | retired after-move
has | seen cancelled-dead | seen cancelled-soon | seen cancelled-unread
has | task after final | task done | task dead | task also-dead | task behind | task soon | task unread
job | far: scheduled | soon: done | unread: done | paused: done | text-1: done | text-2: done | text-3: done | done: done | paid: done | dead: done
job | running: done | killed: done | answered: done | retrying: done | final: failed after 1, no such bucket
job | cancelled-far: cancelled | cancelled-soon: cancelled | cancelled-unread: cancelled | cancelled-paused: cancelled
job | cancelled-dead: cancelled | cancelled-running: cancelled
message | final of export: discarded | silent of debit: dead, has an unknown result | outdated of ledger: dead
message | after-move of receipt: waiting, for a program | invalid of nobody: dead, is invalid | unwanted of nobody: dead
rows of | history: all | import: all | index: all
sent 1 with 1 key: | answered | cancelled-running | final | garbled-answer | paid | silent | text-1 | text-2 | text-3
sent 2 with 1 key: | killed | retrying | running
sheet | depot: opened 1, dock 7 gets 5, dock 2 gets 1, dock 2 gets 3, dock 4 gets 2 | ledger: 1, 2, 3";

async fn run<DB: Stores<Sheet> + Stores<Job> + Stores<Depot>>(
    mode: &str,
    url: &str,
    pool: sqlx::Pool<DB>,
) -> Outcome
where
    for<'c> &'c mut DB::Connection: sqlx::Executor<'c, Database = DB>,
{
    let builders = [
        Outbox::builder("shop", pool.clone()),
        Outbox::builder("mailer", pool.clone()).prefix("mailer_"),
    ];
    let [shop, mailer] = builders.map(|builder| {
        if DB::NAME == "PostgreSQL" {
            builder.schema("messaging")
        } else {
            builder
        }
        .build()
    });
    let (shop, mailer) = (shop?, mailer?);
    shop.migrate().await?;
    mailer.migrate().await?;
    for sql in [
        shop.table_sql::<Sheet>(),
        shop.table_sql::<Job>(),
        shop.table_sql::<Depot>(),
    ]
    .into_iter()
    .filter(|_| mode == "write")
    {
        sqlx::raw_sql(sqlx::AssertSqlSafe(sql))
            .execute(&pool)
            .await?;
    }
    IS_STRICT.store(mode == "crash" || mode == "work", Ordering::SeqCst);
    let provider = Provider {
        mode: mode.into(),
        requests: Arc::default(),
        may_die: Arc::default(),
    };
    let service = Service {
        shop,
        mailer,
        provider,
        url: url.into(),
    };
    match mode {
        "write" => service.write().await?,
        "crash" => service.crash().await?,
        "work" => service.work().await?,
        _ => service.read().await?,
    }
    pool.close().await;
    Ok(())
}

async fn connect_and_run() -> Outcome {
    let arguments = Vec::from_iter(std::env::args().skip(1));
    let [mode @ ("write" | "crash" | "work" | "read"), url] =
        Vec::from_iter(arguments.iter().map(String::as_str))[..]
    else {
        return Err("usage: v7_program write|read <url>".into());
    };
    if url.starts_with("postgres") {
        return run(
            mode,
            url,
            sqlx::postgres::PgPoolOptions::new()
                .max_connections(24)
                .connect(url)
                .await?,
        )
        .await;
    }
    if url.starts_with("mysql") {
        return run(
            mode,
            url,
            sqlx::mysql::MySqlPoolOptions::new()
                .max_connections(24)
                .connect(url)
                .await?,
        )
        .await;
    }
    let options = url
        .parse::<SqliteConnectOptions>()?
        .create_if_missing(mode == "write");
    run(
        mode,
        url,
        sqlx::SqlitePool::connect_with(options.journal_mode(SqliteJournalMode::Wal)).await?,
    )
    .await
}

#[tokio::main]
async fn main() {
    if let Err(error) = connect_and_run().await {
        eprintln!("{error}");
        std::process::exit(1);
    }
}
