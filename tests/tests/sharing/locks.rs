//! A batch holds the rows of many messages, and must not make other transactions fail for that.

use outbox_test_support::eventually;
use outbox_tests::postgres;

use crate::shop::Step::*;
use crate::shop::{Shop, asked, create_tables, for_carts};

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_batch_gives_way_to_a_transaction_that_locks_in_another_order() {
    let fixture = postgres().await;
    create_tables(&fixture).await;
    for step in [Add, CountLocked, AddLine] {
        let shop = Shop::start(&fixture.outbox);
        shop.together(&for_carts(3, &[Add])).await;
        let mut request = fixture.pool.begin().await.unwrap();
        let lock =
            |id: &'static str| sqlx::query("SELECT FROM cart WHERE id = $1 FOR UPDATE").bind(id);
        lock("2").execute(&mut *request).await.unwrap();
        let continues = async || {
            eventually!(shop.running.consumer.counts().batches_rolled_back == 1);
            lock("0").execute(&mut *request).await.unwrap();
            request.commit().await.unwrap();
        };
        shop.together_with(&for_carts(3, &[step]), continues).await;
        assert_eq!(shop.stop().await, (1, 0), "{step:?}");
    }
    assert_eq!(fixture.events().await, 18);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_batch_takes_one_turn_for_all_tables() {
    let fixture = postgres().await;
    create_tables(&fixture).await;
    let (shop, mut turns) = (Shop::start(&fixture.outbox), Vec::new());
    for [first, second] in [[CountLocked, LockReceipt], [LockReceipt, CountLocked]] {
        let messages = [
            asked([(first, 0), (second, 0), (Gate, 0)]),
            asked([(Schedule, 0)]),
        ];
        let look = async || {
            shop.wait_at_gate().await;
            let held = "SELECT CAST(objid AS text) FROM pg_locks JOIN pg_database AS own ON own.oid = database
                        WHERE locktype = 'advisory' AND datname = current_database()";
            turns.extend(fixture.texts(held).await);
            shop.calls.gate.add_permits(1);
        };
        shop.together_with(&messages, look).await;
    }
    assert!(turns.len() == 2 && turns[0] == turns[1], "{turns:?}");
    assert_eq!(shop.stop().await, (0, 0));
}
