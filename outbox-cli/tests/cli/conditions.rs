//! The service, the command and the console say the same about each job.

use std::collections::BTreeMap;
use std::future::pending;
use std::process::Stdio;
use std::time::Duration;

use outbox_runtime::backoff::Backoff;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::jobs::{JobCondition, JobHandle};
use outbox_runtime::prelude::*;
use outbox_runtime::retry::RetryPolicy;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt, BufReader};

use crate::command::{CONFIRMED, command, outbox};
use crate::console::get;
use crate::rows::{ago, numbers, uuid};

on_each_database!(
    #[slow(mysql)]
    all_six_readers_agree_on_each_condition,
    an_interrupted_call_without_a_parked_message_needs_no_operator,
);

const HOUR: Duration = Duration::from_hours(1);

#[domain_event(version = 1)]
struct SixExport {
    step: String,
}

#[domain_event(version = 1)]
struct SixUpload {}

#[domain_event(version = 1)]
struct SixFailed {}

#[domain_event(version = 1)]
struct SixText {}

#[domain_event(version = 1)]
struct SixGreet {
    user: String,
}

#[external_call(name = "six.export", on_unknown = repeat, timeout = "1h", concurrency = 1, handler(key = "{message_id}"))]
async fn export(event: &SixExport) -> Result<(), CallError> {
    match event.step.as_str() {
        "fail" => Err(CallError::not_sent("the disk is busy")),
        "reject" => Err(CallError::permanent("no such report")),
        _ => pending().await,
    }
}

fn failed(_: Envelope<SixUpload>) -> SixFailed {
    SixFailed {}
}

#[external_call(name = "six.upload", on_unknown = repeat, handler(key = "{message_id}", final_failure = failed))]
async fn upload(_: &SixUpload) -> Result<(), CallError> {
    Err(CallError::permanent("no room"))
}

#[external_call(name = "six.text", on_unknown = repeat, rate_limit = "1/h", handler(key = "{message_id}"))]
async fn text(_: &SixText) -> Result<(), CallError> {
    Ok(())
}

#[idempotent_handler(consumer = "six.greet", key = "{event.user}", shared_key)]
async fn greet<DB: Backend>(_: Envelope<SixGreet>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

struct Job {
    handle: JobHandle,
    consumer: String,
    id: String,
}

struct Readers<'a, DB: TestDatabase> {
    fixture: &'a Fixture<DB>,
    console: String,
}

impl<DB: TestDatabase> Readers<'_, DB> {
    /// Each job has its message id as its correlation id.
    async fn enqueue(&self, event: &str, aggregate: &str, payload: Value) -> Job {
        let number = self.fixture.events().await + 1;
        let id = format!("00000000-0000-4000-8000-{number:012}");
        let insert = format!(
            "INSERT INTO outbox_message (message_id, event_type, aggregate_type, aggregate_id, sequence, correlation_id, payload)
             VALUES ({}, '{event}', 'Report', '{aggregate}', {number}, '{id}', '{payload}')",
            uuid::<DB>(&id)
        );
        self.fixture.run_sql(&insert).await;
        self.fixture.outbox.wake();
        let consumer = format!("six.{}", event["Six".len()..].to_lowercase());
        let handle = json!({"consumer": consumer, "event": event, "id": id, "key": payload["user"], "process": id});
        let handle = handle.to_string().parse().unwrap();
        Job {
            handle,
            consumer,
            id,
        }
    }

    async fn export(&self, aggregate: &str, step: &str) -> Job {
        self.enqueue("SixExport", aggregate, json!({"step": step}))
            .await
    }

    async fn json(&self, arguments: &str) -> Value {
        outbox(&self.fixture.url, &format!("{arguments} --json"))
            .await
            .json()
    }

    async fn wait_for(&self, job: &Job, expected: JobCondition) {
        let read = async || {
            self.fixture
                .outbox
                .job_statuses([&job.handle])
                .await
                .unwrap()[0]
                .condition
        };
        eventually!(
            read().await == expected,
            "{:?} is not {expected:?}",
            read().await
        );
    }

    /// Waits until `job_statuses` gives the condition, and compares the other readers with it.
    async fn expect(&self, job: &Job, expected: JobCondition) {
        self.wait_for(job, expected).await;
        let name = json!(expected);
        let phrase = expected
            .to_string()
            .replace("`concurrency`", "<code>concurrency</code>");

        let trace = async || self.json(&format!("trace {}", job.id)).await;
        let mut traced;
        eventually!(
            {
                traced = trace().await;
                traced["steps"][0]["deliveries"][0]["condition"] == name
            },
            "{name}: {traced}"
        );
        assert_eq!(
            traced["problems"] != json!([]),
            expected.is_stuck(),
            "{traced}"
        );
        let page = get(&self.console, &format!("process?id={}", job.id)).await;
        assert!(page.contains(&phrase), "{phrase}: {page}");
        assert_eq!(page.contains("Stuck here"), expected.is_stuck(), "{page}");

        let list = self
            .json("messages list --state dead,retrying,waiting,discarded")
            .await;
        let all = list["databases"][0]["messages"].as_array().unwrap();
        let Some(listed) = all.iter().find(|one| one["message_id"] == job.id) else {
            assert!(matches!(
                expected,
                JobCondition::Handled | JobCondition::Duplicate
            ));
            return;
        };
        assert_eq!(listed["condition"], name);
        let page = get(&self.console, &format!("message?id={}", listed["id"])).await;
        assert!(
            page.contains(&format!("This job: {phrase}")),
            "{phrase}: {page}"
        );

        let dry_run = self
            .json(&format!("messages discard {} --dry-run", listed["id"]))
            .await;
        assert_eq!(dry_run["sample"][0]["message"]["condition"], name);

        let mut counts = BTreeMap::<_, u64>::new();
        for one in all
            .iter()
            .filter(|one| one["consumer"] == job.consumer && one["state"] != "discarded")
        {
            *counts
                .entry(one["condition"].as_str().unwrap())
                .or_default() += 1;
        }
        let status = self.json("status").await;
        let mut consumers = status["databases"][0]["consumers"]
            .as_array()
            .unwrap()
            .iter();
        let own = consumers.find(|one| one["name"] == job.consumer).unwrap();
        assert_eq!(own.get("conditions").unwrap_or(&json!({})), &json!(counts));
    }
}

async fn all_six_readers_agree_on_each_condition<DB: TestDatabase>(fixture: Fixture<DB>) {
    use JobCondition::*;
    let url = &fixture.url;
    let retry = RetryPolicy::new().backoff(Backoff::new(HOUR * 1_000, HOUR * 1_000));
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(|name| name.starts_with("six."))
        .consumer_options(ConsumerOptions::new().retry(retry))
        .shutdown_deadline(Duration::from_secs(3));
    let app = app
        .broker(DatabaseBroker::new(&fixture.outbox))
        .start()
        .await
        .unwrap();
    let mut console = command(url, "console")
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut lines = BufReader::new(console.stdout.take().unwrap()).lines();
    let readers = Readers {
        fixture: &fixture,
        console: lines.next_line().await.unwrap().unwrap(),
    };

    for expected in [Handled, Duplicate] {
        let job = readers
            .enqueue("SixGreet", "user", json!({"user": "ada"}))
            .await;
        readers.expect(&job, expected).await;
    }
    for expected in [Handled, WaitsForRate] {
        let job = readers.enqueue("SixText", "phone", json!({})).await;
        readers.expect(&job, expected).await;
    }
    let job = readers.enqueue("SixUpload", "file", json!({})).await;
    readers.expect(&job, FailedForGood).await;
    readers
        .expect(&readers.export("busy", "fail").await, Retrying)
        .await;
    let dead = readers.export("lost", "reject").await;
    readers.expect(&dead, Dead).await;
    let blocked = readers.export("lost", "run").await;
    readers.expect(&blocked, Blocked).await;
    for (job, expected) in [(&blocked, Stopped), (&dead, Discarded)] {
        outbox(url, &format!("messages discard {} {CONFIRMED}", job.id))
            .await
            .check(0, &[]);
        readers.expect(job, expected).await;
    }

    let running = readers.export("long", "run").await;
    readers.expect(&running, Running).await;
    let behind = readers.export("long", "run").await;
    readers.expect(&behind, WaitsBehind).await;
    let queued = readers.export("next", "run").await;
    readers.expect(&queued, WaitsForSlot).await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let _ = uow.cancel_job(&behind.handle).await.unwrap();
    uow.commit().await.unwrap();
    readers.expect(&behind, Cancelled).await;
    outbox(url, &format!("consumers pause six.greet {CONFIRMED}"))
        .await
        .check(0, &[]);
    let job = readers
        .enqueue("SixGreet", "user", json!({"user": "bob"}))
        .await;
    readers.expect(&job, Paused).await;

    // The shutdown times out, because the job does not end.
    let _ = app.shutdown().await;
    readers.expect(&running, Interrupted).await;
    readers.expect(&queued, NoWorker).await;
    fixture.add_lease("consumer", HOUR).await;
    readers.expect(&queued, TriedNext).await;
    let age = format!(
        "UPDATE outbox_parked_lane SET next_attempt_at = {} WHERE attempts = 0",
        ago::<DB>("120")
    );
    fixture.run_sql(&age).await;
    readers.expect(&queued, NoWorker).await;
    let work_off = format!(
        "INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type)
         SELECT 'six.export', n, {}, 'SixExport' FROM {}",
        uuid::<DB>("00000000-0000-4000-8000-999999999999"),
        numbers::<DB>(100)
    );
    fixture.run_sql(&work_off).await;
    readers.expect(&queued, WaitsForSlot).await;
}

async fn an_interrupted_call_without_a_parked_message_needs_no_operator<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    crate::command::add_call(&fixture, None).await;
    outbox(&fixture.url, "calls list")
        .await
        .check(0, &["unknown"]);
    let crash = format!(
        "UPDATE inbox_call SET state = 'running', lease_until = {}",
        ago::<DB>("1")
    );
    fixture.run_sql(&crash).await;
    outbox(&fixture.url, "calls list")
        .await
        .check(0, &["retrying"]);
    outbox(&fixture.url, "status").await.check(0, &[]);
}
