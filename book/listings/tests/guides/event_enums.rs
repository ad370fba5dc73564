//! Listings about an enum of events.

use outbox_runtime::prelude::*;
use outbox_runtime::testing::envelope;
use sqlx::Postgres;

use crate::{TestResult, outbox, start};

pub const TABLES: &str = "
    CREATE TABLE items (id BIGINT PRIMARY KEY, version BIGINT NOT NULL);
    CREATE TABLE item_lanes (item_id BIGINT PRIMARY KEY, lane TEXT NOT NULL);";

// ANCHOR: declare
#[domain_event(version = 1, name = "item.planned")]
pub struct ItemPlanned {
    pub item_id: i64,
}

#[domain_event(version = 1, name = "item.done")]
pub struct ItemDone {
    pub item_id: i64,
}

#[domain_event(transparent)]
pub enum ItemEvent {
    Planned(ItemPlanned),
    Done(ItemDone),
}

#[aggregate(table = "items", events(ItemEvent))]
pub struct Item {
    id: i64,
    root: AggregateRoot,
}

impl Item {
    pub fn finish(&mut self) {
        self.raise(ItemEvent::Done(ItemDone { item_id: self.id }));
    }
}
// ANCHOR_END: declare

// ANCHOR: handle
#[idempotent_handler(consumer = "item-lanes", key = "{message_id}")]
async fn show_lane(event: &ItemEvent, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let (item_id, lane) = match event {
        ItemEvent::Planned(planned) => (planned.item_id, "planned"),
        ItemEvent::Done(done) => (done.item_id, "done"),
    };
    let sql = "INSERT INTO item_lanes (item_id, lane) VALUES ($1, $2)
               ON CONFLICT (item_id) DO UPDATE SET lane = $2";
    let query = sqlx::query(sql).bind(item_id).bind(lane);
    query.execute(uow.connection().await?).await?;
    Ok(())
}
// ANCHOR_END: handle

// ANCHOR: leave
/// What earlier releases stored. Nothing raises it any more.
#[domain_event(version = 1, name = "item.changed")]
pub enum OldItemEvent {
    Planned(ItemPlanned),
    Done(ItemDone),
}

#[idempotent_handler(consumer = "item-lanes", key = "{message_id}")]
async fn show_old_lane(
    old: Envelope<OldItemEvent>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<()> {
    let event = match old.event {
        OldItemEvent::Planned(planned) => ItemEvent::Planned(planned),
        OldItemEvent::Done(done) => ItemEvent::Done(done),
    };
    show_lane(&event, uow).await
}
// ANCHOR_END: leave

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn both_forms_fill_one_table_in_order() -> TestResult {
    let outbox = outbox().await?;
    let app = start(&outbox, "item-lanes").await?;
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let root = AggregateRoot::new();
    let mut item = Item { id: 1, root };
    let planned = ItemPlanned { item_id: 1 };
    item.root_mut().record(OldItemEvent::Planned(planned));
    item.finish();
    uow.add(&mut item).await?;
    uow.commit().await?;
    app.handle_all().await?;

    let second = ItemEvent::Planned(ItemPlanned { item_id: 2 });
    app.deliver(&envelope(second)).await?;
    for repeated in app.published::<OldItemEvent>()? {
        app.deliver(&repeated).await?;
    }
    let lanes = sqlx::query_scalar("SELECT lane FROM item_lanes ORDER BY item_id");
    let lanes: Vec<String> = lanes.fetch_all(outbox.pool()).await?;
    assert_eq!(lanes, ["done", "planned"]);
    Ok(())
}
