//! A PgBouncer between the program and PostgreSQL.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::Stdio;

use outbox_runtime::App;
use outbox_runtime::broker::InProcessBroker;
use outbox_runtime::prelude::*;
use outbox_runtime::relay::WalOptions;
use outbox_servers::{Setup, command};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, RecordingPublisher, RunningRelay, postgres, quick};
use sqlx::postgres::{PgConnectOptions, PgPoolOptions};
use sqlx::{ConnectOptions, PgPool, Postgres};
use tempfile::TempDir;
use tokio::process::{Child, Command};

use crate::log_tailing::support::{
    SLOTS, assert_publishes, reason_with, start_prepared, tailing, wait_for_stream,
};

typed_id! { pub struct PageId(i64); }

#[domain_event(version = 1)]
struct Opened {
    page: PageId,
}

#[aggregate(table = "pages")]
pub struct Page {
    id: PageId,
    visits: i64,
    root: AggregateRoot,
}

#[idempotent_handler(consumer = "pages.count", key = "{message_id}")]
async fn count<DB: Stores<Page>>(
    event: Envelope<Opened>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<(), outbox_runtime::Error> {
    let mut page = uow.get::<Page>(&event.page).await?;
    page.visits += 1;
    uow.save(&mut page).await
}

/// PgBouncer in front of a test's database. It listens on a socket in its folder.
struct PgBouncer {
    folder: TempDir,
    options: PgConnectOptions,
    _process: Child,
}

impl PgBouncer {
    fn start(program: PathBuf, database: &str, settings: &str) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path();
        // As root, it changes to another user.
        fs::set_permissions(path, Permissions::from_mode(0o777)).unwrap();
        let options: PgConnectOptions = database.parse().unwrap();
        let (host, port) = (options.get_host(), options.get_port());
        let user = options.get_username();
        let text = format!(
            "[databases]\n* = host={host} port={port} user={user}\n\
             [pgbouncer]\nunix_socket_dir = {}\nlisten_addr =\nauth_type = any\n\
             default_pool_size = 5\nignore_startup_parameters = extra_float_digits\n{settings}\n",
            path.display(),
        );
        let file = path.join("pgbouncer.ini");
        fs::write(&file, text).unwrap();
        let mut process = Command::new(program);
        if rustix::process::geteuid().is_root() {
            process.args(["--user", "nobody"]);
        }
        process.arg(file).kill_on_drop(true);
        let process = process.stderr(Stdio::null()).spawn().unwrap();
        let options = options.port(6432).socket(path);
        Self {
            folder,
            options,
            _process: process,
        }
    }

    async fn pool(&self) -> PgPool {
        eventually!(
            self.options.connect().await.is_ok(),
            "PgBouncer in {} does not answer",
            self.folder.path().display()
        );
        let pool = PgPoolOptions::new().max_connections(20);
        pool.connect_lazy_with(self.options.clone())
    }
}

/// The program and its version.
async fn installed() -> (PathBuf, (u32, u32)) {
    let program = command::find("pgbouncer").expect("PgBouncer is installed");
    let output = Command::new(&program).arg("--version").output().await;
    let text = String::from_utf8(output.unwrap().stdout).unwrap();
    let version = text.split_whitespace().nth(1).unwrap();
    let mut numbers = version.split('.').map(|number| number.parse().unwrap());
    let version = (numbers.next().unwrap(), numbers.next().unwrap());
    (program, version)
}

/// The first version that can keep prepared statements in transaction mode.
const KEEPS_STATEMENTS: (u32, u32) = (1, 21);

fn app(pool: PgPool) -> App<Postgres> {
    crate::notes::app(&Outbox::new("test", pool))
        .broker(InProcessBroker::new())
        .relay_options(quick())
        .without_table_check::<crate::notes::Note>()
        .select_consumers(|name| name == "pages.count")
}

async fn create_pages(fixture: &Fixture<Postgres>) {
    let table = "CREATE TABLE pages (id bigint PRIMARY KEY, visits bigint NOT NULL, version bigint NOT NULL)";
    fixture.run_sql(table).await;
    let rows = "INSERT INTO pages SELECT id, 0, 1 FROM generate_series(1, 10) AS id";
    fixture.run_sql(rows).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PgBouncer"]
async fn a_pooler_that_loses_prepared_statements_is_reported_at_startup() {
    let (fixture, (program, version)) = (postgres().await, installed().await);
    create_pages(&fixture).await;
    let settings = match version >= KEEPS_STATEMENTS {
        true => "pool_mode = transaction\nmax_prepared_statements = 0",
        false => "pool_mode = transaction",
    };
    let pooler = PgBouncer::start(program, &fixture.url, settings);
    let error = app(pooler.pool().await).start().await.unwrap_err();
    let text = format!("{error:?}");
    assert!(text.contains("because of 1 problem"), "{text}");
    assert!(text.contains("`max_prepared_statements`"), "{text}");
    // Without an app, the error itself says what to do. Both pools name their statements alike.
    let first = Outbox::new("test", pooler.pool().await);
    let second = Outbox::new("test", pooler.pool().await);
    let answers = [first.migrate().await, second.migrate().await];
    let error = answers.into_iter().find_map(Result::err).unwrap();
    let text = format!("{error:?}");
    assert!(text.contains("`max_prepared_statements`"), "{text}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PgBouncer"]
async fn an_app_works_in_session_mode() {
    let (program, _) = installed().await;
    works_with(program, "pool_mode = session\ndefault_pool_size = 50").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PgBouncer"]
async fn an_app_works_in_transaction_mode_with_prepared_statements() {
    let (program, version) = installed().await;
    assert!(
        version >= KEEPS_STATEMENTS,
        "PgBouncer {version:?} is too old"
    );
    let settings = "pool_mode = transaction\nmax_prepared_statements = 100";
    works_with(program, settings).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PgBouncer"]
async fn log_tailing_works_through_a_pooler_or_names_it() {
    const FORWARDS_REPLICATION: (u32, u32) = (1, 23);
    let (program, version) = installed().await;
    let (_server, fixture) = start_prepared(Setup::default()).await;
    for ignored in ["", ",replication"] {
        let settings = format!(
            "pool_mode = session\ndefault_pool_size = 50\nignore_startup_parameters = extra_float_digits{ignored}"
        );
        let pooler = PgBouncer::start(program.clone(), &fixture.url, &settings);
        let outbox = Outbox::new("test", pooler.pool().await);
        let publisher = RecordingPublisher::new();
        let relay = RunningRelay::start_with(&outbox, &publisher, tailing());
        if version < FORWARDS_REPLICATION {
            reason_with(&relay.health, "`--wal-url` to PostgreSQL itself").await;
        } else {
            wait_for_stream(&fixture, &relay.health).await;
        }
        relay.stop().await;
        fixture.wait_for(SLOTS, 0).await;

        let direct = tailing().wake_from_wal(WalOptions::new().url(&fixture.url));
        let relay = RunningRelay::start_with(&outbox, &publisher, direct);
        wait_for_stream(&fixture, &relay.health).await;
        assert_publishes(&fixture, &publisher).await;
        relay.stop().await;
        fixture.wait_for(SLOTS, 0).await;
    }
}

/// Many units of work at once, each with its effect once.
async fn works_with(program: PathBuf, settings: &str) {
    let fixture = postgres().await;
    create_pages(&fixture).await;
    let pooler = PgBouncer::start(program, &fixture.url, settings);
    let running = app(pooler.pool().await).start().await.unwrap();
    let outbox = Outbox::new("test", pooler.pool().await);
    let writers = (1..=10).map(|page| {
        let outbox = outbox.clone();
        tokio::spawn(async move {
            for _ in 0..20 {
                let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
                let page = PageId::from(page);
                uow.raise(Opened { page }).unwrap();
                uow.commit().await.unwrap();
            }
        })
    });
    for writer in writers.collect::<Vec<_>>() {
        writer.await.unwrap();
    }
    let visits = "SELECT sum(visits)::bigint FROM pages";
    eventually!(
        fixture.number(visits).await >= 200,
        "all events are handled"
    );
    running.shutdown().await.unwrap();
    assert_eq!(fixture.number(visits).await, 200);
}
