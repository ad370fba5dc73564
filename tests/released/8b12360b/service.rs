//! A service that changes counters and handles their events. Both version 0.1.28 and this version compile it.
//!
//! ```text
//! service <release> load|idle <database URL> <broker URL> <namespace>
//! ```
//!
//! It migrates the database, and runs until its standard input ends. Then it prints the number of its commits.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::broker::{self, BrokerOptions, Topics};
use outbox_runtime::prelude::*;
use sqlx::pool::PoolOptions;
use sqlx::sqlite::SqliteConnectOptions;
use sqlx::{MySql, Pool, Postgres, Sqlite};

type Outcome = Result<(), Box<dyn std::error::Error>>;

/// The name of this process's release.
#[derive(Clone)]
struct Release(String);

#[aggregate(events(Counted))]
struct Counter {
    id: i64,
    number: i64,
    root: AggregateRoot,
}

#[domain_event(version = 1)]
#[derive(Clone)]
struct Counted {
    counter: i64,
    number: i64,
    writer: String,
}

impl Counter {
    fn count(&mut self, release: &Release) {
        self.number += 1;
        self.raise(Counted {
            counter: self.id,
            number: self.number,
            writer: release.0.clone(),
        });
    }
}

/// It is scheduled.
#[domain_event(version = 1)]
struct Due {
    counter: i64,
    number: i64,
    writer: String,
}

/// What a handler leaves. `writer` and `handler` are releases.
#[domain_event(version = 1)]
struct Effect {
    consumer: String,
    counter: i64,
    number: i64,
    writer: String,
    handler: String,
}

impl Release {
    fn effect(&self, consumer: &str, event: &Counted) -> Effect {
        Effect {
            consumer: consumer.to_owned(),
            counter: event.counter,
            number: event.number,
            writer: event.writer.clone(),
            handler: self.0.clone(),
        }
    }
}

#[idempotent_handler(key = "{message_id}")]
async fn batch<DB: Backend>(
    events: &[Envelope<Counted>],
    uow: &mut UnitOfWork<'_, DB>,
    release: State<Release>,
) -> Result<()> {
    events
        .iter()
        .try_for_each(|event| uow.raise(release.effect("batch", event)))
}

/// The events on which `flaky` has failed in this process.
type Failures = Arc<Mutex<BTreeSet<(i64, i64)>>>;

/// It fails once on some events, so one release can find messages that the other one has parked.
#[idempotent_handler(key = "{aggregate_id}:{sequence}")]
async fn flaky<DB: Backend>(
    event: &Counted,
    uow: &mut UnitOfWork<'_, DB>,
    release: State<Release>,
    failures: State<Failures>,
) -> Result<(), HandlerError> {
    if (event.counter + event.number) % 10 == 0
        && failures
            .lock()
            .unwrap()
            .insert((event.counter, event.number))
    {
        return Err(HandlerError::transient("a dependency is down"));
    }
    uow.raise(release.effect("flaky", event))
        .map_err(HandlerError::transient)
}

#[external_call(name = "mail.send", on_unknown = repeat)]
async fn send(_: &Counted, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", after = send)]
async fn mail<DB: Backend>(
    event: &Counted,
    uow: &mut UnitOfWork<'_, DB>,
    release: State<Release>,
) -> Result<()> {
    uow.raise(release.effect("mail", event))?;
    let Counted {
        counter,
        number,
        writer,
    } = event.clone();
    uow.raise_after(
        Due {
            counter,
            number,
            writer,
        },
        Duration::from_secs(1),
    )
}

#[idempotent_handler(key = "{message_id}")]
async fn reminder<DB: Backend>(
    due: &Due,
    uow: &mut UnitOfWork<'_, DB>,
    release: State<Release>,
) -> Result<()> {
    let event = Counted {
        counter: due.counter,
        number: due.number,
        writer: due.writer.clone(),
    };
    uow.raise(release.effect("reminder", &event))
}

async fn run<DB: Stores<Counter>>(
    pool: Pool<DB>,
    [release, mode, _, broker, namespace]: [String; 5],
) -> Outcome {
    let (outbox, release) = (Outbox::new("counting", pool), Release(release));
    outbox.migrate().await?;
    let options = BrokerOptions::new().topics(Topics::new(namespace)?);
    let app = App::new(outbox.clone())
        .broker(broker::open(&broker, options)?)
        .keep_everything()
        .state(release.clone())
        .state(Failures::default());
    let running = app.start().await?;
    let input = std::thread::spawn(|| std::io::read_to_string(std::io::stdin()));
    let mut commits = 0;
    while !input.is_finished() {
        if mode == "load" {
            let mut uow = outbox.begin(MessageContext::new()).await?;
            let mut counter = uow.get_for_update::<Counter>(&(commits % 32)).await?;
            counter.count(&release);
            uow.save(&mut counter).await?;
            uow.commit().await?;
            commits += 1;
        }
        tokio::time::sleep(Duration::from_millis(30)).await;
    }
    running.shutdown().await?;
    println!("{commits}");
    Ok(())
}

#[tokio::main]
async fn main() -> Outcome {
    let arguments: [String; 5] = Vec::from_iter(std::env::args().skip(1))
        .try_into()
        .map_err(|_| "expected five arguments")?;
    let url = &arguments[2];
    if url.starts_with("postgres") {
        run(Pool::<Postgres>::connect(url).await?, arguments).await
    } else if url.starts_with("mysql") {
        run(Pool::<MySql>::connect(url).await?, arguments).await
    } else {
        // On a busy machine, the other process can hold the write lock for longer than sqlx's default.
        let options = url
            .parse::<SqliteConnectOptions>()?
            .busy_timeout(Duration::from_secs(60));
        run(
            PoolOptions::<Sqlite>::new().connect_with(options).await?,
            arguments,
        )
        .await
    }
}
