//! Shared commits tell a duplicate from another event with its key.

use crate::shared::{database, sharing};
use crate::shop::Step::*;
use crate::shop::{Shop, asked};

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn another_event_under_the_key_of_a_shared_commit_is_a_dead_letter() {
    let fixture = database().await;
    let shop = Shop::ordinary(&fixture.outbox, sharing()).await;
    let first = [0, 1].map(|cart| asked([(Add, cart), (Gate, cart)]));
    assert_eq!(
        shop.handle(&first, async || shop.open_gate(2).await).await,
        2
    );
    let commits = "SELECT count(DISTINCT CAST(xmin AS text)) FROM inbox_message";
    assert_eq!(fixture.number(commits).await, 2);

    let mut again = first;
    for message in &mut again {
        message.metadata.message_id = asked([(Add, 0)]).metadata.message_id;
    }
    again[1].payload = again[1].payload.replace("Add", "Remove");
    assert_eq!(shop.handle(&again, async || {}).await, 0);
    let dead = "SELECT count(*) FROM outbox_parked WHERE last_cause LIKE '%other content%'";
    assert_eq!(
        (
            fixture.number(dead).await,
            shop.running.consumer.counts().duplicates
        ),
        (1, 1)
    );
}
