//! Columns whose types do not match their fields are found at the start, not at the first load.

use outbox_runtime::app::App;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, bank, on_each_database};
use serde::{Deserialize, Serialize};
use sqlx::Postgres;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::documented_types::{PostgresSample, SqliteSample};
use crate::notes::{Note, problems};

on_each_database!(
    #[ci(all)]
    a_column_that_can_be_written_and_not_read_is_refused,
    #[ci(all)]
    columns_that_fit_are_accepted,
);

/// What differs between the databases.
pub trait ColumnDb: TestDatabase + Stores<Reading> {
    /// Tables that take a row and do not give it back, with what the report says of each.
    const WRONG: &'static [(&'static str, &'static [&'static str])];
    /// Tables that fit.
    const RIGHT: &'static [&'static str];
}

/// Numbers of several sizes.
#[aggregate(table = "readings")]
pub struct Reading {
    id: i64,
    #[aggregate(column = "amount")]
    count: i32,
    total: i64,
    mean: Option<f64>,
    root: AggregateRoot,
}

impl ColumnDb for Postgres {
    const WRONG: &'static [(&'static str, &'static [&'static str])] = &[
        (
            "id bigint, amount smallint, total bigint, mean float8, version bigint",
            &["`amount` has the type INT2", "`i32` needs INT4"],
        ),
        (
            "id bigint, amount int, total numeric, mean float8, version bigint",
            &["`total` has the type NUMERIC", "`i64` needs INT8"],
        ),
        (
            "id bigint, amount int, total bigint, mean real, version int",
            &["`mean` has the type FLOAT4", "f64>` needs FLOAT8"],
        ),
        (
            "id bigint, amount int, total bigint, mean float8, version numeric",
            &["`version` has the type NUMERIC", "needs INT8"],
        ),
    ];
    const RIGHT: &'static [&'static str] = &[
        "id bigint, amount int, total bigint, mean float8, version bigint",
        "id bigint, amount int, total bigint, mean float8, version int",
        "id bigserial, amount serial, total int8, mean double precision NOT NULL, version bigint",
    ];
}

#[cfg(feature = "mysql")]
impl ColumnDb for sqlx::MySql {
    const WRONG: &'static [(&'static str, &'static [&'static str])] = &[
        (
            "id bigint, amount varchar(9), total bigint, mean double, version bigint",
            &["`amount` has the type", "`i32` needs INT"],
        ),
        (
            "id bigint, amount int, total bigint unsigned, mean double, version bigint",
            &["`total` has the type", "`i64` needs BIGINT"],
        ),
        (
            "id bigint, amount int, total bigint, mean decimal(10, 2), version bigint",
            &["`mean` has the type", "f64>` needs DOUBLE"],
        ),
    ];
    const RIGHT: &'static [&'static str] = &[
        "id bigint, amount int, total bigint, mean double, version bigint",
        "id int AUTO_INCREMENT, amount smallint, total mediumint, mean float, version int",
    ];
}

impl ColumnDb for sqlx::Sqlite {
    const WRONG: &'static [(&'static str, &'static [&'static str])] = &[
        (
            "id bigint, amount VARCHAR(9), total bigint, mean REAL, version bigint",
            &["`amount` has the type VARCHAR(9)", "`i32` needs INTEGER"],
        ),
        (
            "id bigint, amount int, total REAL, mean DECIMAL(10, 2), version bigint",
            &[
                "`total` has the type REAL",
                "`i64` needs INTEGER",
                "`mean` has the type DECIMAL(10, 2)",
                "f64>` needs REAL",
            ],
        ),
    ];
    const RIGHT: &'static [&'static str] = &[
        "id INTEGER, amount smallint, total numeric, mean float8, version int",
        "id, amount BOOLEAN, total DATETIME, mean, version UNSIGNED BIG INT",
        "id BLOB, amount BLOB, total DECIMAL(10, 2), mean BLOB, version JSON",
    ];
}

fn app<DB: Backend>(outbox: &Outbox<DB>) -> App<DB> {
    App::new(outbox.clone())
        .without_relay()
        .without_consumers()
        .without_table_check::<bank::Account>()
        .without_table_check::<crate::slow::pgbouncer::Page>()
        .without_table_check::<Note>()
        .without_table_check::<PostgresSample>()
        .without_table_check::<SqliteSample>()
}

async fn create<DB: TestDatabase>(fixture: &Fixture<DB>, columns: &str) {
    let sql = format!(
        "DROP TABLE IF EXISTS readings; CREATE TABLE readings ({columns}, PRIMARY KEY (id))"
    );
    fixture.run_sql(&sql).await;
}

/// Whether a reading can be stored and loaded.
async fn is_loadable<DB: ColumnDb>(fixture: &Fixture<DB>) -> bool {
    let mut reading = Reading {
        id: 1,
        count: 2,
        total: 3,
        mean: Some(4.0),
        root: AggregateRoot::new(),
    };
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    match uow.add(&mut reading).await {
        Err(outbox_runtime::Error::Unstorable(_)) => return false,
        added => added.unwrap(),
    }
    uow.commit().await.unwrap();
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let loaded = uow.get::<Reading>(&1).await;
    loaded.is_ok_and(|loaded| (loaded.count, loaded.total, loaded.mean) == (2, 3, Some(4.0)))
}

async fn a_column_that_can_be_written_and_not_read_is_refused<DB: ColumnDb>(fixture: Fixture<DB>) {
    for (columns, parts) in DB::WRONG {
        create(&fixture, columns).await;
        assert!(!is_loadable(&fixture).await, "{columns}");
        let found = problems(app(&fixture.outbox).without_table_check::<Parcel>()).await;
        assert_eq!(found.len(), 1, "{found:?}");
        let sentence = found[0].message();
        for part in ["`readings`", "change the type"].iter().chain(*parts) {
            assert!(sentence.contains(part), "{part}: {sentence}");
        }
        assert!(found[0].location().unwrap().0.ends_with("column_types.rs"));
    }
}

async fn columns_that_fit_are_accepted<DB: ColumnDb>(fixture: Fixture<DB>) {
    for columns in DB::RIGHT {
        create(&fixture, columns).await;
        assert!(is_loadable(&fixture).await, "{columns}");
        let app = app(&fixture.outbox).without_table_check::<Parcel>();
        app.start().await.unwrap().shutdown().await.unwrap();
    }
}

typed_id! { pub struct ParcelId(Uuid); }
typed_id! { pub struct Depot(String); }

#[derive(Debug, Clone, Copy, PartialEq, sqlx::Type)]
#[sqlx(type_name = "parcel_state", rename_all = "lowercase")]
pub enum State {
    Packed,
    Sent,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Address {
    city: String,
}

#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub struct Money {
    cents: i64,
    currency: String,
    #[value_object(json)]
    parts: Vec<i64>,
}

/// Every kind of column that PostgreSQL has and a field can be.
#[aggregate(table = "post.parcels")]
pub struct Parcel {
    id: ParcelId,
    depot: Depot,
    state: State,
    before: Option<State>,
    states: Vec<State>,
    grams: i32,
    scans: i64,
    code: String,
    short: String,
    tags: Vec<String>,
    #[aggregate(json)]
    from: Address,
    #[aggregate(json)]
    to: Option<Address>,
    #[aggregate(embed)]
    price: Money,
    packed_at: OffsetDateTime,
    seal: Vec<u8>,
    root: AggregateRoot,
}

const PARCELS: &str = "
    CREATE SCHEMA post;
    CREATE TYPE post.parcel_state AS ENUM ('packed', 'sent');
    CREATE DOMAIN post.weight AS int CHECK (VALUE > 0);
    CREATE DOMAIN post.counter AS bigint;
    CREATE DOMAIN post.code AS varchar(20);
    CREATE TABLE post.parcels (
        id uuid PRIMARY KEY, version post.counter NOT NULL, depot text NOT NULL,
        state post.parcel_state NOT NULL, before post.parcel_state, states post.parcel_state[] NOT NULL,
        grams post.weight NOT NULL, scans post.counter NOT NULL, code post.code NOT NULL, short char(3) NOT NULL,
        tags text[] NOT NULL, \"from\" json NOT NULL, \"to\" jsonb NOT NULL,
        price_cents bigint NOT NULL, price_currency varchar(3) NOT NULL, price_parts jsonb NOT NULL,
        packed_at timestamptz NOT NULL, seal bytea NOT NULL)";

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn enums_domains_arrays_and_json_are_accepted_on_postgres() {
    let fixture = outbox_tests::postgres().await;
    fixture.run_sql(PARCELS).await;
    // sqlx looks up the names of custom types in the search path.
    let options = fixture.pool.connect_options();
    let options = (*options).clone().options([("search_path", "public,post")]);
    let pool = sqlx::PgPool::connect_with(options).await.unwrap();
    let outbox = Outbox::new("post", pool);
    let id = ParcelId::from(Uuid::from_u128(7));
    let mut parcel = Parcel {
        id: id.clone(),
        depot: Depot::from("north".to_owned()),
        state: State::Packed,
        before: None,
        states: vec![State::Packed, State::Sent],
        grams: 100,
        scans: 2,
        code: "a".to_owned(),
        short: "abc".to_owned(),
        tags: vec!["x".to_owned()],
        from: Address {
            city: "A".to_owned(),
        },
        to: None,
        price: Money {
            cents: 1,
            currency: "EUR".to_owned(),
            parts: vec![1],
        },
        packed_at: OffsetDateTime::UNIX_EPOCH,
        seal: vec![1, 2],
        root: AggregateRoot::new(),
    };
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    uow.add(&mut parcel).await.unwrap();
    uow.commit().await.unwrap();
    let start = || app(&outbox).without_table_check::<Reading>().start();
    start().await.unwrap().shutdown().await.unwrap();
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    let found = uow.get::<Parcel>(&id).await.unwrap();
    assert_eq!((found.state, found.states), (State::Packed, parcel.states));
    assert_eq!((found.price, found.to), (parcel.price, None));
    // On the same connections.
    fixture
        .run_sql("ALTER TABLE post.parcels ALTER grams TYPE bigint")
        .await;
    let refused = start().await.unwrap_err().to_string();
    assert!(refused.contains("`grams` has the type INT8"), "{refused}");
}
