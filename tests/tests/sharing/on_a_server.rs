use outbox_runtime::prelude::*;
use outbox_tests::{Log, RoundTrips, message, postgres};
use sqlx::Postgres;

use crate::shop::Step::*;
use crate::shop::{Shop, asked, create_tables, for_carts};

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_group_overwrites_nothing_of_another_writer() {
    let fixture = postgres().await;
    create_tables(&fixture).await;
    for (other, rolled_back, expected) in [
        (
            "INSERT INTO cart (id, total, history, version) VALUES ('x', 10, '[]', 1)",
            1,
            "31",
        ),
        (
            "UPDATE cart SET total = 20, version = version + 1 WHERE id = 'x'",
            1,
            "61",
        ),
        (
            "UPDATE cart SET note = ' kept' WHERE id = 'x'",
            0,
            "184 kept",
        ),
        ("DELETE FROM cart WHERE id = 'x'", 1, "1"),
    ] {
        let (log, _guard) = Log::record();
        let (shop, before) = (Shop::start(&fixture.outbox), fixture.events().await);
        let messages = [
            asked([(Note, "y")]),
            asked([(Count(1), "z")]),
            asked([(Count(1), "x"), (Gate, "")]),
        ];
        let interfere = async || {
            shop.wait_at_gate().await;
            fixture.run_sql(other).await;
            shop.calls.gate.add_permits(2);
        };
        shop.together_with(&messages, interfere).await;
        assert_eq!(shop.stop().await, (rolled_back, 0), "{other}");
        assert_eq!(
            log.text()
                .matches("a batch of consumer play was rolled back")
                .count() as u64,
            rolled_back
        );
        assert_eq!(
            fixture
                .texts("SELECT concat(total, note) FROM cart WHERE id = 'x'")
                .await,
            [expected]
        );
        assert_eq!(fixture.events().await, before + 3);
    }
}

/// The second case leaves its group, and locks afterwards.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn two_batches_that_lock_in_opposite_orders_do_not_deadlock() {
    let fixture = postgres().await;
    create_tables(&fixture).await;
    for start in [Schedule, Connection] {
        let (one, other) = (Shop::start(&fixture.outbox), Shop::start(&fixture.outbox));
        for shop in [&one, &other] {
            // The first messages beside another instance are handled alone.
            for message in for_carts(101, &[]) {
                shop.alone(&message).await;
            }
            shop.together(&for_carts(2, &[Count(1)])).await;
        }
        let batch = |steps: &[_]| [asked(steps.to_vec()), asked([(Schedule, 0)])];
        let first = batch(&[(start, 0), (CountLocked, 0), (Gate, 0), (CountLocked, 1)]);
        let second = batch(&[(start, 0), (CountLocked, 1), (CountLocked, 0)]);
        let release = async || {
            let waiting = "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";
            fixture.wait_for(waiting, 1).await;
            one.calls.gate.add_permits(2);
        };
        let interfere = async || {
            one.wait_at_gate().await;
            other.together_with(&second, release).await;
        };
        one.together_with(&first, interfere).await;
        assert_eq!((one.stop().await, other.stop().await), ((0, 0), (0, 0)));
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_handler_that_always_leaves_is_logged_once_and_rarely_tried() {
    let fixture = postgres().await;
    create_tables(&fixture).await;
    let (log, _guard) = Log::record();
    let (shop, mut tried) = (Shop::start(&fixture.outbox), Vec::new());
    for batch in 0..38 {
        if shop.together(&for_carts(3, &[Connection])).await > 3 {
            tried.push(batch);
        }
    }
    assert_eq!(tried, [0, 2, 5, 10, 19, 36]);
    assert_eq!(
        log.text()
            .matches("saves commits for sharing::shop::play, but")
            .count(),
        1
    );
    assert_eq!(shop.stop().await, (0, 0));
}

#[domain_event(version = 1)]
struct Pinged {
    hangs: bool,
}

#[idempotent_handler(key = "{message_id}", grouped, timeout = "2s")]
async fn ping(event: Envelope<Pinged>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    uow.raise(Scanned { number: 0 })?;
    if event.hangs {
        std::future::pending::<()>().await;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_call_that_hangs_in_a_group_fails_alone() {
    let fixture = postgres().await;
    let shop = Shop::start(&fixture.outbox);
    let (log, _guard) = Log::record();
    let messages = (0..4).map(|n| message(&Pinged { hangs: n == 2 }, &n.to_string(), 1));
    shop.together(&Vec::from_iter(messages)).await;
    assert_eq!(shop.stop().await, (1, 1));
    assert_eq!(fixture.events().await, 3);
    assert!(
        log.text().contains("of consumer ping (4 messages together"),
        "{}",
        log.text()
    );
}

#[derive(Clone, Copy, sqlx::Type)]
#[sqlx(type_name = "size")]
enum Size {
    Small,
    Large,
}

#[value_object]
enum Phase {
    Packed,
    Sent,
}

#[aggregate(table = "parcel", archive = "removed_at")]
struct Parcel {
    id: uuid::Uuid,
    phase: Phase,
    sizes: Vec<Size>,
    code: Option<String>,
    #[aggregate(json)]
    column1: Vec<u8>,
    root: AggregateRoot,
}

#[domain_event(version = 1)]
struct Scanned {
    number: u8,
}

#[idempotent_handler(key = "{message_id}", grouped)]
async fn scan(event: Envelope<Scanned>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let id = uuid::Uuid::from_u128(event.number.into());
    let Some(mut parcel) = uow.find::<Parcel>(&id).await? else {
        let mut parcel = Parcel {
            id,
            phase: Phase::Packed,
            sizes: vec![Size::Small],
            code: None,
            column1: Vec::new(),
            root: AggregateRoot::new(),
        };
        return uow.add(&mut parcel).await;
    };
    (parcel.phase, parcel.code) = (Phase::Sent, Some(event.number.to_string()));
    parcel.sizes.push(Size::Large);
    parcel.column1.push(event.number);
    uow.save(&mut parcel).await
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn enums_arrays_and_converted_columns_are_written_together() {
    let fixture = postgres().await;
    let tables = "CREATE TYPE size AS ENUM ('Small', 'Large'); CREATE TYPE phase AS ENUM ('Packed', 'Sent');
        CREATE TABLE parcel (
            id uuid PRIMARY KEY, phase phase NOT NULL, sizes size[] NOT NULL, code varchar(9), column1 json NOT NULL,
            removed_at timestamptz, version integer NOT NULL
        )";
    fixture.run_sql(tables).await;
    let shop = Shop::start(&fixture.outbox);
    // The statements are prepared with fewer rows than they get later.
    for numbers in [0..5, 5..13, 0..5, 5..13] {
        let messages = Vec::from_iter(
            numbers.map(|number| message(&Scanned { number }, &number.to_string(), 1)),
        );
        shop.together(&messages).await;
    }
    assert_eq!(shop.stop().await, (0, 0));
    let rows = fixture.texts(
        "SELECT concat_ws(' ', phase, sizes, code, column1, version) FROM parcel ORDER BY id",
    );
    assert_eq!(
        rows.await,
        Vec::from_iter((0..13).map(|n| format!("Sent {{Small,Large}} {n} [{n}] 2")))
    );
}

mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn the_statements_of_a_group_do_not_depend_on_its_size() {
        let fixture = postgres().await;
        create_tables(&fixture).await;
        let trips = RoundTrips::count(&fixture).await;
        let outbox = Outbox::builder("test", trips.pool.clone()).notify(false);
        let shop = Shop::start(&outbox.build().unwrap());
        shop.together(&for_carts(300, &[Count(1)])).await;
        // A claim, the limit for locks, a load, an update, the events and the commit. One statement writes at most 256 aggregates.
        let cases: [(_, &[_], _); 5] = [
            (3, &[Count(1)], 6),
            (200, &[AddLine], 7),
            (200, &[CountLocked], 8),
            (300, &[Count(1)], 7),
            (30, &[Count(1), Receipt, Schedule], 8),
        ];
        for (carts, steps, statements) in cases {
            // The first round prepares them, and a background task can add one to another round.
            let mut fewest = u64::MAX;
            for _ in 0..4 {
                let messages = for_carts(carts, steps);
                assert_eq!(
                    shop.together_with(&messages, async || _ = trips.take())
                        .await,
                    carts
                );
                fewest = fewest.min(trips.take());
            }
            // The message before the batch commits too.
            assert_eq!(fewest, statements + 1, "{carts} {steps:?}");
        }
        assert_eq!(shop.stop().await, (0, 0));
    }
}
