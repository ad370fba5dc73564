//! Clients send each request three times at once to two web servers, while connections drop and the servers are killed.

use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;
use std::{env, fs, io};

use axum::Router;
use axum::extract::State;
use axum::http::StatusCode;
use axum::routing::post;
use futures_util::future::join_all;
use futures_util::{StreamExt, stream};
use outbox_runtime::prelude::*;
use outbox_runtime::{IdempotencyKey, Once, OnceRequest};
use outbox_test_support::{eventually, next_rng};
use outbox_tests::bank::{Account, BankDb, SCHEMA};
use outbox_tests::{Fixture, on_each_database};
use sqlx::{PgPool, SqlitePool};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{UnixListener, UnixStream};
use tokio::time::sleep;
use uuid::Uuid;

on_each_database!(
    sixty_requests_sent_three_times_have_one_effect_each,
    #[slow]
    a_thousand_requests_sent_three_times_have_one_effect_each,
);

/// The variables of [`child_process`].
const DATABASE: &str = "OUTBOX_ONCE_DATABASE";
const SOCKET: &str = "OUTBOX_ONCE_SOCKET";
/// A server is killed after this number of requests.
const KILL_EVERY: usize = 20;

/// The web server that the test starts and kills.
#[tokio::test]
#[ignore = "another test starts it as a process"]
async fn child_process() {
    let url = env::var(DATABASE).unwrap();
    #[cfg(feature = "mysql")]
    if url.starts_with("mysql") {
        let pool = sqlx::MySqlPool::connect_lazy(&url).unwrap();
        return serve(Outbox::new("test", pool)).await;
    }
    if url.starts_with("postgres") {
        serve(Outbox::new("test", PgPool::connect_lazy(&url).unwrap())).await;
    } else {
        serve(Outbox::new("test", SqlitePool::connect_lazy(&url).unwrap())).await;
    }
}

async fn serve<DB: BankDb>(outbox: Outbox<DB>) {
    let socket = env::var(SOCKET).unwrap();
    let _ = fs::remove_file(&socket);
    let router = Router::new().route("/", post(handle::<DB>));
    let listener = UnixListener::bind(socket).unwrap();
    let server = axum::serve(listener, router.with_state(outbox));
    server.await.unwrap();
}

async fn handle<DB: BankDb>(
    State(outbox): State<Outbox<DB>>,
    context: MessageContext,
    key: IdempotencyKey,
    body: String,
) -> (StatusCode, String) {
    match open_account(&outbox, context, &key, body.parse().unwrap()).await {
        Ok(answer) => (StatusCode::OK, answer),
        Err(error)
            if error.is_transient() || matches!(error, Error::CommitOutcomeUnknown { .. }) =>
        {
            (StatusCode::SERVICE_UNAVAILABLE, String::new())
        }
        Err(error) => (StatusCode::INTERNAL_SERVER_ERROR, format!("{error:?}")),
    }
}

/// Each execution opens an account with a new id.
async fn open_account<DB: BankDb>(
    outbox: &Outbox<DB>,
    context: MessageContext,
    key: &IdempotencyKey,
    cents: i64,
) -> Result<String> {
    let request = OnceRequest::new("open", "ada", key, &cents)?;
    match outbox.begin_once(context, &request).await? {
        Once::Done(answer) => Ok(answer),
        Once::New(mut uow) => {
            let id = Uuid::new_v4().to_string();
            let mut account = Account::open(&id);
            account.deposit_without_event(cents);
            uow.add(&mut account).await?;
            uow.commit(format!("{cents} {id}")).await
        }
    }
}

/// A child process, which is killed when dropped.
struct Server(Child);

impl Server {
    fn start(url: &str, socket: &Path) -> Self {
        let child = Command::new(env::current_exe().unwrap())
            .args(["--ignored", "--exact", "kills::child_process"])
            .env(DATABASE, url)
            .env(SOCKET, socket)
            .env("PGAPPNAME", "web-server")
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .spawn();
        Self(child.unwrap())
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Returns the response, or an empty text if the client disconnects after `patience`.
async fn send(socket: &Path, number: usize, patience: Option<Duration>) -> io::Result<String> {
    let mut stream = UnixStream::connect(socket).await?;
    let request = format!(
        "POST / HTTP/1.1\r\nhost: test\r\nconnection: close\r\nidempotency-key: \"{number}\"\r\n\
         content-length: 4\r\n\r\n{number:04}"
    );
    stream.write_all(request.as_bytes()).await?;
    let mut response = String::new();
    match patience {
        Some(patience) => sleep(patience).await,
        None => drop(stream.read_to_string(&mut response).await?),
    }
    Ok(response)
}

/// Repeats a request until it gets an answer.
async fn client(sockets: &[PathBuf; 2], number: usize) -> String {
    let mut rng = next_rng();
    loop {
        let patience = (rng.u8(..4) == 0).then(|| Duration::from_millis(rng.u64(..20)));
        let response = send(&sockets[rng.usize(..2)], number, patience).await;
        let response = response.unwrap_or_default();
        match response.split_once("\r\n\r\n") {
            Some((head, answer)) if head.starts_with("HTTP/1.1 200") => return answer.to_owned(),
            Some((head, _)) => assert!(head.starts_with("HTTP/1.1 503"), "{response}"),
            None => sleep(Duration::from_millis(2)).await,
        }
    }
}

async fn each_request_has_one_effect<DB: BankDb>(fixture: Fixture<DB>, requests: usize) {
    fixture.run_sql(SCHEMA).await;
    let folder = tempfile::tempdir().unwrap();
    let sockets = &["0", "1"].map(|name| folder.path().join(name));
    let start = |n: usize| Server::start(&fixture.url, &sockets[n]);
    let mut servers = [Some(start(0)), Some(start(1))];
    let finished = &AtomicUsize::new(0);
    let three_times = |number| async move {
        let answers = join_all([number; 3].map(|number| client(sockets, number))).await;
        assert!(answers.iter().all(|one| *one == answers[0]), "{answers:?}");
        assert!(answers[0].starts_with(&format!("{number} ")), "{answers:?}");
        finished.fetch_add(1, Ordering::Relaxed);
        answers[0].clone()
    };
    let clients = stream::iter(0..requests).map(three_times);
    let faults = async {
        for round in 1..requests / KILL_EVERY {
            eventually!(finished.load(Ordering::Relaxed) >= round * KILL_EVERY);
            servers[round % 2] = None;
            servers[round % 2] = Some(start(round % 2));
            if DB::NAME == "PostgreSQL" {
                let cut = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity \
                           WHERE datname = current_database() AND application_name = 'web-server' AND state <> 'idle'";
                fixture.run_sql(cut).await;
            }
        }
    };
    let (mut answers, ()) = tokio::join!(clients.buffer_unordered(6).collect::<Vec<_>>(), faults);

    let mut accounts = fixture
        .texts("SELECT cents || ' ' || id FROM account")
        .await;
    accounts.sort();
    answers.sort();
    assert_eq!((answers.len(), &answers), (requests, &accounts));
    let keys = fixture.number("SELECT count(*) FROM outbox_request").await;
    let expected = i64::try_from(requests).unwrap();
    assert_eq!([fixture.events().await, keys], [expected; 2]);
}

async fn sixty_requests_sent_three_times_have_one_effect_each<DB: BankDb>(fixture: Fixture<DB>) {
    each_request_has_one_effect(fixture, 60).await;
}

async fn a_thousand_requests_sent_three_times_have_one_effect_each<DB: BankDb>(
    fixture: Fixture<DB>,
) {
    each_request_has_one_effect(fixture, 1_000).await;
}
