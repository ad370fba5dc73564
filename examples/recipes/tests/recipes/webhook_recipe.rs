use std::sync::atomic::{AtomicUsize, Ordering::SeqCst};
use std::time::Duration;

use base64::prelude::{BASE64_STANDARD, Engine};
use futures_util::future::join_all;
use hmac::{Hmac, KeyInit, Mac};
use outbox_runtime::prelude::*;
use outbox_runtime::testing::TestApp;
use recipes::webhook::{WebhookReceived, router};
use sha2::Sha256;
use sqlx::PgPool;
use tokio::net::TcpListener;
use tracing::{Event, Subscriber};
use tracing_subscriber::layer::{Context, Layer, SubscriberExt};

const KEY: &[u8] = b"the secret of the provider";

static LOG_LINES: AtomicUsize = AtomicUsize::new(0);

struct CountsLogLines;

impl<S: Subscriber> Layer<S> for CountsLogLines {
    fn on_event(&self, event: &Event<'_>, _: Context<'_, S>) {
        if event.metadata().target() == "recipes::webhook" {
            LOG_LINES.fetch_add(1, SeqCst);
        }
    }
}

#[ignore = "needs PostgreSQL"]
#[sqlx::test]
async fn a_signed_webhook_is_stored_once(pool: PgPool) -> anyhow::Result<()> {
    let _log =
        tracing::subscriber::set_default(tracing_subscriber::registry().with(CountsLogLines));
    let outbox = Outbox::new("shop", pool);
    let app = TestApp::start(App::new(outbox.clone()).select_consumers(|_| false)).await?;
    assert!(router(outbox.clone(), "whsec_").is_none());
    let routes = router(
        outbox.clone(),
        &format!("whsec_{}\n", BASE64_STANDARD.encode(KEY)),
    )
    .unwrap();
    let listener = TcpListener::bind("127.0.0.1:0").await?;
    let url = format!("http://{}/webhooks/billing", listener.local_addr()?);
    tokio::spawn(axum::serve(listener, routes).into_future());
    let client = reqwest::Client::builder().no_proxy().build()?;
    let send = async |id: &str, key: &[u8], age: i64, [signed, sent]: [&'static str; 2]| {
        let timestamp = outbox.now().unix_timestamp() - age;
        let mac = Hmac::<Sha256>::new_from_slice(key)
            .unwrap()
            .chain_update(format!("{id}.{timestamp}.{signed}"));
        let signatures = format!(
            "v1,b2xk v1,{}",
            BASE64_STANDARD.encode(mac.finalize().into_bytes())
        );
        let request = client
            .post(&url)
            .header("webhook-id", id)
            .header("webhook-timestamp", timestamp);
        let response = request
            .header("webhook-signature", signatures)
            .body(sent)
            .send()
            .await;
        response.unwrap().status().as_u16()
    };
    let (ada, bob) = (r#"{"customer": "ada"}"#, r#"{"customer": "böb"}"#);
    assert_eq!(
        join_all((0..8).map(|_| send("first", KEY, 0, [ada, ada]))).await,
        [200; 8]
    );
    assert_eq!(send("second", KEY, 60, [bob, bob]).await, 200);
    assert_eq!(send("forged", b"another", 0, [ada, ada]).await, 401);
    assert_eq!(send("changed", KEY, 0, [ada, bob]).await, 401);
    assert_eq!(send("recorded", KEY, 3_600, [ada, ada]).await, 401);
    assert_eq!(client.post(&url).send().await?.status(), 401);
    assert_eq!(LOG_LINES.load(SeqCst), 4);
    app.advance(Duration::from_secs(24 * 3_600)).await?;
    assert_eq!(send("first", KEY, 0, [ada, ada]).await, 200);
    app.handle_all().await?;
    let mut stored = Vec::from_iter(
        app.published::<WebhookReceived>()?
            .into_iter()
            .map(|one| (one.event.id, one.event.body)),
    );
    stored.sort();
    assert_eq!(
        stored,
        [("first".into(), ada.into()), ("second".into(), bob.into())]
    );
    Ok(())
}
