use std::time::Duration;

use outbox_runtime::prelude::*;
use sqlx::postgres::PgListener;

/// Longer than a `NOTIFY` payload, which has at most 8,000 bytes.
const LONG: usize = 20_000;

/// An event that exceeds the size of a `NOTIFY` payload.
#[domain_event(version = 1)]
struct LargeEvent {
    text: String,
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_notification_contains_no_data() {
    let fixture = outbox_tests::postgres().await;
    let channel = "SELECT 'outbox_' || 'outbox_message'::regclass::oid";
    let channel = fixture.texts(channel).await.remove(0);
    let mut listener = PgListener::connect_with(&fixture.pool).await.unwrap();
    listener.listen(&channel).await.unwrap();
    for events in 1..=5 {
        let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
        let text = "secret".repeat(LONG);
        uow.raise(LargeEvent { text }).unwrap();
        uow.commit().await.unwrap();
        assert_eq!(fixture.events().await, events);
        let notice = tokio::time::timeout(Duration::from_secs(30), listener.recv());
        let notice = notice.await.expect("a notification arrives").unwrap();
        assert_eq!(
            (notice.channel(), notice.payload()),
            (&channel[..], "events")
        );
    }
}
