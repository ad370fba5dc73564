//! Combined writes of children whose owners have composite ids.

use std::sync::Arc;

use outbox_runtime::prelude::*;
use outbox_tests::{DeliveryOutcome, message};
use sqlx::Postgres;

use crate::shared::database;
use crate::shop::{Calls, Shop};

#[value_object(id)]
#[derive(Debug, Clone)]
struct BillId {
    tenant: String,
    number: i64,
}

#[aggregate(table = "bill")]
struct Bill {
    #[aggregate(id, embed)]
    id: BillId,
    main_item: i64,
    #[aggregate(children = "item", parent = ["tenant", "bill_number"], unordered)]
    items: Vec<Item>,
    root: AggregateRoot,
}

#[entity]
struct Item {
    id: i64,
    cents: i64,
}

#[domain_event(version = 1)]
struct Corrected {
    tenant: String,
    number: i64,
}

/// Replaces the main item, and changes the other one. The number 0 waits at the gate, so that the others form a batch.
#[idempotent_handler(key = "{message_id}", grouped)]
async fn correct(
    event: Envelope<Corrected>,
    uow: &mut UnitOfWork<'_, Postgres>,
    State(calls): State<Arc<Calls>>,
) -> Result<()> {
    if event.number == 0 {
        calls.at_gate.add_permits(1);
        calls.gate.acquire().await.unwrap().forget();
        return Ok(());
    }
    let (tenant, number) = (event.tenant.clone(), event.number);
    let mut bill = uow.get::<Bill>(&BillId { tenant, number }).await?;
    bill.items.retain(|item| item.id != 1);
    bill.items[0].cents = 20 + number;
    bill.items.push(Item { id: 3, cents: 30 });
    bill.main_item = 3;
    uow.save(&mut bill).await
}

const TABLES: &str = "
    CREATE TABLE bill (
        tenant text, number bigint, main_item bigint NOT NULL, version bigint NOT NULL, PRIMARY KEY (tenant, number)
    );
    CREATE TABLE item (
        tenant text, bill_number bigint, id bigint, cents bigint NOT NULL,
        PRIMARY KEY (tenant, bill_number, id), FOREIGN KEY (tenant, bill_number) REFERENCES bill
    );
    INSERT INTO bill SELECT tenant, n, 1, 1 FROM unnest('{blue,green}'::text[]) AS tenant, generate_series(1, 3) AS n;
    INSERT INTO item SELECT tenant, number, id, 0 FROM bill, generate_series(1, 2) AS id";

/// With a foreign key from the bill to its main item, each save needs a statement of its own.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn children_are_written_for_their_whole_id_also_with_a_key_to_one_of_them() {
    let inner_key = "ALTER TABLE bill ADD FOREIGN KEY (tenant, number, main_item) REFERENCES item";
    for (sql, updates) in [("SELECT 1", 1), (inner_key, 3)] {
        let fixture = database().await;
        fixture.run_sql(TABLES).await;
        fixture.run_sql(sql).await;
        let shop = Shop::start(&fixture.outbox);
        let deliver = |(tenant, number): (&str, i64)| {
            let tenant = tenant.to_owned();
            let event = Corrected { tenant, number };
            shop.subscriber
                .deliver(&message(&event, &number.to_string(), 1))
        };
        let first = deliver(("", 0));
        shop.wait_at_gate().await;
        let others = [("blue", 1), ("blue", 2), ("green", 3)].map(deliver);
        shop.subscriber.wait_until_received().await;
        shop.calls.gate.add_permits(1);
        for answer in others.into_iter().chain([first]) {
            assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
        }
        assert_eq!(shop.stop().await, (0, 0), "{sql}");
        let bills = "SELECT concat_ws(' ', tenant, bill_number, string_agg(id || '=' || cents, ' ' ORDER BY id))
            FROM item GROUP BY tenant, bill_number ORDER BY 1";
        let expected = [
            "blue 1 2=21 3=30",
            "blue 2 2=22 3=30",
            "blue 3 1=0 2=0",
            "green 1 1=0 2=0",
            "green 2 1=0 2=0",
            "green 3 2=23 3=30",
        ];
        assert_eq!(fixture.texts(bills).await, expected, "{sql}");
        let statements =
            "SELECT count(DISTINCT concat(xmin, '/', cmin)) FROM item WHERE id = 2 AND cents > 0";
        assert_eq!(fixture.number(statements).await, updates, "{sql}");
    }
}
