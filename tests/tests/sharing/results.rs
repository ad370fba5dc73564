use outbox_runtime::Outbox;
use outbox_tests::{Fixture, on_each_database};

use crate::shop::Step::*;
use crate::shop::{Shop, ShopDb, asked, create_tables, for_carts};

on_each_database!(
    #[slow]
    random_groups_equal_single_messages_in_some_order,
    #[ci(all)]
    a_failure_or_a_panic_parks_only_its_message,
    handlers_can_wait_for_each_other,
    #[ci(all)]
    a_group_keeps_what_a_trigger_has_changed,
    groups_pause_while_their_handlers_leave_and_then_return,
    an_id_in_another_spelling_is_found,
);

pub async fn content<DB: ShopDb>(fixture: &Fixture<DB>) -> Vec<String> {
    let event = "concat_ws(' ', aggregate_id, sequence, payload, causation_id, correlation_id, traceparent, tracestate, headers)";
    let mut all = Vec::new();
    for sql in [
        "SELECT concat_ws(' ', id, total, note, CAST(history AS text), version) FROM cart ORDER BY 1",
        "SELECT concat_ws(' ', cart_id, number) FROM line ORDER BY 1",
        "SELECT CAST(count(*) AS text) FROM receipt",
        &format!(
            "SELECT {event} FROM outbox_message ORDER BY coalesce(aggregate_id, causation_id), id"
        ),
        &format!("SELECT {event} FROM outbox_scheduled ORDER BY 1"),
    ] {
        all.extend(fixture.texts(sql).await);
    }
    all
}

async fn random_groups_equal_single_messages_in_some_order<DB: ShopDb>(fixture: Fixture<DB>) {
    let (pool, url) = DB::create().await;
    let reference = Fixture {
        outbox: Outbox::new("test", pool.clone()),
        pool,
        url,
    };
    reference.outbox.migrate().await.unwrap();
    create_tables(&fixture).await;
    create_tables(&reference).await;
    let (grouped, single) = (Shop::start(&fixture.outbox), Shop::start(&reference.outbox));
    let (mut rng, mut repeated) = (outbox_test_support::rng(), 0);
    let steps = [
        Count(1),
        Count(2),
        Count(5),
        CountLocked,
        Note,
        Note,
        AddLine,
        Remove,
        Read,
        Schedule,
        Receipt,
        Connection,
    ];
    for carts in [60, 10, 60, 30, 3, 60, 60, 30] {
        let messages = Vec::from_iter((0..rng.usize(5..40)).map(|_| {
            asked(
                (0..rng.usize(0..4))
                    .map(|_| (steps[rng.usize(0..steps.len())], rng.usize(0..carts))),
            )
        }));
        repeated += grouped.together(&messages).await - messages.len();
        let order = std::mem::take(&mut *grouped.calls.ended.lock().unwrap());
        assert_eq!(order.len(), messages.len() + 1);
        for id in &order[1..] {
            single
                .alone(
                    messages
                        .iter()
                        .find(|one| one.metadata.message_id == *id)
                        .unwrap(),
                )
                .await;
        }
        assert_eq!(content(&fixture).await, content(&reference).await);
    }
    assert!(repeated > 0);
    assert_eq!(
        (grouped.stop().await, single.stop().await),
        ((0, 0), (0, 0))
    );
}

async fn a_failure_or_a_panic_parks_only_its_message<DB: ShopDb>(fixture: Fixture<DB>) {
    create_tables(&fixture).await;
    for (round, fault) in [(1, Fail), (2, Panic)] {
        let shop = Shop::start(&fixture.outbox);
        let mut messages = for_carts(9, &[CountLocked]);
        messages.insert(4, asked([(Count(1), "bad"), (fault, "")]));
        shop.together(&messages).await;
        assert_eq!(shop.stop().await, (1, 1));
        assert_eq!(
            fixture
                .number("SELECT CAST(sum(total) AS bigint) FROM cart")
                .await,
            9 * round
        );
        assert_eq!(fixture.events().await, 9 * round);
    }
}

async fn handlers_can_wait_for_each_other<DB: ShopDb>(fixture: Fixture<DB>) {
    create_tables(&fixture).await;
    let shop = Shop::start(&fixture.outbox);
    assert_eq!(shop.together(&for_carts(5, &[Mutex, Count(1)])).await, 5);
    assert_eq!(
        shop.together(&for_carts(5, &[Mutex, Count(1), Connection]))
            .await,
        10
    );
    assert_eq!(shop.stop().await, (0, 0));
    assert_eq!(
        fixture
            .number("SELECT count(*) FROM cart WHERE total = 4")
            .await,
        5
    );
}

async fn groups_pause_while_their_handlers_leave_and_then_return<DB: ShopDb>(fixture: Fixture<DB>) {
    create_tables(&fixture).await;
    let (shop, mut calls) = (Shop::start(&fixture.outbox), Vec::new());
    for ids in [[0; 3]; 5].into_iter().chain([[0, 1, 0]; 2]) {
        calls.push(shop.together(&ids.map(|id| asked([(Count(1), id)]))).await);
    }
    assert_eq!(calls, [5, 3, 5, 3, 3, 4, 4]);
    assert_eq!((shop.stop().await, fixture.events().await), ((0, 0), 21));
}

async fn an_id_in_another_spelling_is_found<DB: ShopDb>(fixture: Fixture<DB>) {
    let collation = "CREATE COLLATION nocase (provider = icu, locale = 'und-u-ks-level2', deterministic = false)";
    if fixture.url.starts_with("postgres") {
        fixture.run_sql(collation).await;
    }
    let tables = fixture.outbox.table_sql::<crate::shop::Cart>();
    let tables = match DB::NAME {
        "MySQL" => tables
            .replace("utf8mb4_0900_bin", "utf8mb4_unicode_ci")
            .replace("utf8mb4_nopad_bin", "utf8mb4_unicode_ci"),
        _ => tables
            .to_lowercase()
            .replace(" text", " text COLLATE nocase"),
    };
    fixture.run_sql(&tables).await;
    let shop = Shop::start(&fixture.outbox);
    shop.together(&["a", "b"].map(|id| asked([(Count(1), id)])))
        .await;
    shop.together(&["a", "A", "B", "c"].map(|id| asked([(Count(1), id)])))
        .await;
    assert_eq!(shop.stop().await, (0, 0));
    assert_eq!(
        fixture
            .texts("SELECT id || total FROM cart ORDER BY id")
            .await,
        ["a13", "b4", "c1"]
    );
}

async fn a_group_keeps_what_a_trigger_has_changed<DB: ShopDb>(fixture: Fixture<DB>) {
    create_tables(&fixture).await;
    let (trigger, update) = (
        "CREATE TRIGGER fee AFTER INSERT ON receipt FOR EACH ROW",
        "UPDATE cart SET total = total + 100",
    );
    let trigger = match DB::NAME {
        "PostgreSQL" => format!(
            "CREATE FUNCTION fee() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN {update}; RETURN NULL; END';
             {trigger} EXECUTE FUNCTION fee()"
        ),
        "MySQL" => format!("{trigger} {update}"),
        _ => format!("{trigger} BEGIN {update}; END"),
    };
    fixture.run_sql(&trigger).await;
    let shop = Shop::start(&fixture.outbox);
    shop.together(&for_carts(2, &[Add])).await;
    let steps = [(Receipt, 0), (CountLocked, 0), (CountLocked, 1)];
    assert_eq!(shop.together(&steps.map(|step| asked([step]))).await, 4);
    assert_eq!(shop.stop().await, (0, 0));
    assert_eq!(
        fixture
            .number("SELECT count(*) FROM cart WHERE total = 102")
            .await,
        2
    );
}
