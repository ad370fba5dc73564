use anyhow::{Result, ensure};
use outbox_runtime::AggregateRoot;
use sqlx::{PgExecutor, PgPool, Row as _};
use uuid::Uuid;

use super::{Cart, Item, QuantityChanged};

const COMMIT: &str = "
    WITH cart AS (
        UPDATE carts SET version = $9 WHERE id = $11 AND version = $12 RETURNING 1
    ), item AS (
        UPDATE cart_items SET quantity = $14 FROM cart WHERE cart_id = $11 AND id = $13 RETURNING 1
    )
    INSERT INTO outbox_message (shard, event_type, schema_version, aggregate_type, aggregate_id,
        correlation_id, producer, message_id, sequence, payload)
    SELECT $1, $2, $3, $4, $5, $6, $7, $8, $9, $10::text::json FROM item";

const LOAD_WITH_JOIN: &str = "
    SELECT carts.id, owner, version, item.id, sku, quantity, price_cents
    FROM carts LEFT JOIN cart_items AS item ON item.cart_id = carts.id
    WHERE carts.id = ANY($1) ORDER BY carts.id, item.id";

const LOAD_WITH_ARRAY: &str = "
    SELECT id, owner, version, ARRAY(
        SELECT ROW(item.id, sku, quantity, price_cents) FROM cart_items AS item
        WHERE item.cart_id = carts.id ORDER BY item.id
    )
    FROM carts WHERE id = ANY($1) ORDER BY id";

/// Stores the changed item and its event, if the cart has this version.
pub(in crate::sections) async fn commit(
    executor: impl PgExecutor<'_>,
    event: &QuantityChanged,
    version: i64,
) -> Result<()> {
    let id = Uuid::now_v7();
    let query = sqlx::query(COMMIT)
        // The shard makes no difference here.
        .bind(7_i16)
        .bind("bench.quantity-changed")
        .bind(1_i32)
        .bind("Cart")
        .bind(event.cart_id.to_string())
        .bind(id.to_string())
        .bind("bench")
        .bind(id)
        .bind(version + 1)
        .bind(serde_json::to_string(event)?)
        .bind(event.cart_id)
        .bind(version)
        .bind(event.item_id)
        .bind(event.quantity);
    let stored = query.execute(executor).await?.rows_affected();
    ensure!(stored == 1, "version conflict");
    Ok(())
}

pub(super) async fn load_with_join(pool: &PgPool, ids: &[i64]) -> Result<Vec<Cart>> {
    let query = sqlx::query(LOAD_WITH_JOIN).bind(ids);
    let mut carts: Vec<Cart> = Vec::with_capacity(ids.len());
    for row in query.fetch_all(pool).await? {
        let id: i64 = row.try_get(0)?;
        if carts.last().is_none_or(|cart| cart.id != id) {
            carts.push(Cart {
                id,
                owner: row.try_get(1)?,
                items: Vec::new(),
                root: AggregateRoot::at_version(row.try_get(2)?),
            });
        }
        let item_id: Option<i64> = row.try_get(3)?;
        if let (Some(cart), Some(id)) = (carts.last_mut(), item_id) {
            cart.items.push(Item {
                id,
                sku: row.try_get(4)?,
                quantity: row.try_get(5)?,
                price_cents: row.try_get(6)?,
            });
        }
    }
    Ok(carts)
}

type ItemRow = (i64, String, i32, i64);
type CartRow = (i64, String, i64, Vec<ItemRow>);

pub(in crate::sections) async fn load_with_array(
    executor: impl PgExecutor<'_>,
    ids: &[i64],
) -> Result<Vec<Cart>> {
    let query = sqlx::query_as(LOAD_WITH_ARRAY).bind(ids);
    let rows: Vec<CartRow> = query.fetch_all(executor).await?;
    let item = |(id, sku, quantity, price_cents): ItemRow| Item {
        id,
        sku,
        quantity,
        price_cents,
    };
    let cart = |(id, owner, version, items): CartRow| Cart {
        id,
        owner,
        items: items.into_iter().map(item).collect(),
        root: AggregateRoot::at_version(version),
    };
    Ok(rows.into_iter().map(cart).collect())
}
