//! A call with a `CallClient` is sent again only if none of its requests can have had an effect.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use axum::Router;
use axum::http::{Response, StatusCode};
use axum::response::Redirect;
use axum::routing::{get, post};
use outbox_runtime::CallClient;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use outbox_runtime::retry::RetryPolicy;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_tests::{Fixture, sqlite};
use reqwest::Method;
use sqlx::Sqlite;
use tokio::net::{TcpListener, TcpSocket};

use super::shop::{DEAD, Provider, app};

const UNKNOWN: &str = "the result of the request is unknown";
const NOT_SENT: &str = "the request was not sent or not accepted";
const REJECTED: &str = "the request was rejected";

/// Each request is a method and a URL.
#[domain_event(version = 1)]
struct RequestsWanted {
    requests: Vec<String>,
}

/// Sends all requests, and checks only the status of the last one.
#[external_call(name = "http", on_unknown = operator, handler)]
async fn send_all(
    event: &RequestsWanted,
    _: &Call,
    client: State<CallClient>,
) -> Result<(), CallError> {
    let mut last = None;
    for request in &event.requests {
        let (method, url) = request.split_once(' ').unwrap();
        let request = client.request(method.parse::<Method>().unwrap(), url);
        last = Some(client.send(request).await?);
    }
    CallError::check_status(last.unwrap()).map(drop)
}

fn client() -> CallClient {
    CallClient::new(reqwest::Client::builder().no_proxy()).unwrap()
}

/// A socket that refuses connections until it listens, and its URL.
fn closed_port() -> (TcpSocket, String) {
    let socket = TcpSocket::new_v4().unwrap();
    socket.bind("127.0.0.1:0".parse().unwrap()).unwrap();
    let url = format!("http://{}", socket.local_addr().unwrap());
    (socket, url)
}

/// Starts a provider, and returns its number of charges. `/redirect` charges, and redirects to `receipt`.
fn serve(socket: TcpSocket, receipt: String) -> Arc<AtomicUsize> {
    let charges = Arc::new(AtomicUsize::new(0));
    let counted = Arc::clone(&charges);
    let charge = move || _ = counted.fetch_add(1, Ordering::SeqCst);
    let redirect = {
        let charge = charge.clone();
        move || async move {
            charge();
            Redirect::to(&receipt)
        }
    };
    let router = Router::new()
        .route("/charge", post(move || async move { charge() }))
        .route("/redirect", post(redirect))
        .route("/rates", get(async || ()))
        .route("/busy", post(async || StatusCode::TOO_MANY_REQUESTS));
    tokio::spawn(axum::serve(socket.listen(8).unwrap(), router).into_future());
    charges
}

async fn start(
    fixture: &Fixture<Sqlite>,
    policy: RetryPolicy,
    requests: Vec<String>,
) -> TestApp<Sqlite> {
    let app = app(fixture, &["http"], &Provider::default()).state(client());
    let app = app.consumer_options(ConsumerOptions::new().retry(policy));
    let app = TestApp::start(app).await.unwrap();
    app.deliver(&envelope(RequestsWanted { requests }))
        .await
        .unwrap();
    app
}

#[tokio::test]
async fn a_refused_connection_needs_no_operator() {
    let (fixture, (socket, url)) = (sqlite().await, closed_port());
    let app = start(
        &fixture,
        RetryPolicy::new(),
        vec![format!("POST {url}/charge")],
    )
    .await;
    let failed = "SELECT count(DISTINCT parked_id) FROM outbox_parked_attempt";
    fixture.wait_for(failed, 1).await;
    let charges = serve(socket, url);
    fixture
        .wait_for("SELECT count(*) FROM inbox_message", 1)
        .await;
    app.shutdown().await.unwrap();
    assert_eq!(charges.load(Ordering::SeqCst), 1);
}

#[tokio::test]
async fn a_lost_connection_is_unknown_and_its_error_has_no_url() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}/secret", listener.local_addr().unwrap());
    let client = client();
    let close = async { drop(listener.accept().await) };
    let (sent, ()) = tokio::join!(client.send(client.post(url)), close);
    let error = sent.unwrap_err();
    assert!(matches!(error, CallError::Unknown(_)), "{error:?}");
    assert!(!format!("{error:?}").contains("secret"), "{error:?}");
}

#[test]
fn the_status_decides_whether_and_when_a_request_is_retried() {
    const DAY: u64 = 86_400;
    for (status, header, expected, seconds) in [
        (422, "", REJECTED, 0),
        (401, "", NOT_SENT, 0),
        (429, "30", NOT_SENT, 30),
        (413, "5", NOT_SENT, 5),
        (409, "", UNKNOWN, 0),
        (302, "", UNKNOWN, 0),
        (503, "99999999999", UNKNOWN, DAY),
        (413, "Tue, 01 Jan 2069 00:00:00 GMT", NOT_SENT, DAY),
        (413, "Tuesday, 01-Jan-69 00:00:00 GMT", NOT_SENT, DAY),
        (413, "Tue Jan  1 00:00:00 2069", NOT_SENT, DAY),
        (413, "Tue, 01 Jan 2069 00:00:00 +0000", NOT_SENT, DAY),
    ] {
        let response = Response::builder()
            .status(status)
            .header("retry-after", header);
        let (error, delay) =
            match CallError::check_status(response.body("").unwrap().into()).unwrap_err() {
                CallError::Delayed { delay, source, .. } => (*source, delay.as_secs()),
                error => (error, 0),
            };
        assert_eq!(
            (&*error.to_string(), delay),
            (expected, seconds),
            "{status} {header}"
        );
    }
    assert!(CallError::check_status(Response::new("").into()).is_ok());
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn a_failure_after_a_charge_is_unknown() {
        for (requests, cause, charged) in [
            ("POST up/redirect", UNKNOWN, 1),
            ("POST up/charge, GET down/receipt", UNKNOWN, 1),
            ("POST up/charge, POST up/busy", UNKNOWN, 1),
            ("POST up/charge, GET up/missing", UNKNOWN, 1),
            ("POST up/charge, GET invalid", UNKNOWN, 1),
            ("GET up/rates, POST down/charge", NOT_SENT, 0),
            ("POST up/busy, POST down/charge", NOT_SENT, 0),
            ("POST up/busy", NOT_SENT, 0),
            ("POST invalid", REJECTED, 0),
        ] {
            let (fixture, (socket, up), (_closed, down)) =
                (sqlite().await, closed_port(), closed_port());
            let charges = serve(socket, format!("{down}/receipt"));
            let urls = requests.replace("up", &up).replace("down", &down);
            let all = urls.split(", ").map(str::to_owned).collect();
            let app = start(&fixture, RetryPolicy::new().max_attempts(1), all).await;
            fixture.wait_for(DEAD, 1).await;
            app.shutdown().await.unwrap();
            let causes = fixture
                .texts("SELECT cause FROM outbox_parked_attempt ORDER BY id")
                .await;
            assert!(causes[0].starts_with(cause), "{requests}: {causes:?}");
            assert_eq!(charges.load(Ordering::SeqCst), charged, "{requests}");
        }
    }
}
