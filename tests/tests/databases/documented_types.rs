//! Each cell of the book's table of column types passes the startup check, and a value is stored and loaded.
//! A cell that says "refused" has a type that sqlx does not support.

use std::marker::PhantomData;

use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, bank};
use sqlx::{Postgres, Sqlite};
use time::{Date, OffsetDateTime, PrimitiveDateTime, Time};
use uuid::Uuid;
use uuid::fmt::Hyphenated;

use crate::column_types::{Parcel, Reading};
use crate::notes::Note;

const PAGE: &str = include_str!("../../../book/src/attributes/mapping.md");

/// The rows of the table that all databases support, each with its column.
const COMMON: [(&str, &str); 18] = [
    ("`bool`", "flag"),
    ("`i16`", "small"),
    ("`i32`", "medium"),
    ("`i64`", "large"),
    ("`f32`", "coarse"),
    ("`f64`", "fine"),
    ("`String`", "label"),
    ("`Vec<u8>`", "bytes"),
    ("`uuid::Uuid`", "token"),
    ("`time::OffsetDateTime`", "instant"),
    ("`time::PrimitiveDateTime`", "local_instant"),
    ("`time::Date`", "calendar_day"),
    ("`time::Time`", "clock_time"),
    ("enum with `type_name = \"text\"`", "in_text"),
    ("enum with `type_name = \"varchar\"`", "in_varchar"),
    ("enum with `type_name = \"order_state\"`", "in_enum"),
    ("any type with `json`", "counts"),
    ("the version", "version"),
];

const NOT_ON_POSTGRES: [(&str, &str); 2] = [
    ("`u32`", "natural_number"),
    ("`uuid::fmt::Hyphenated`", "text_token"),
];

#[derive(Debug, PartialEq, sqlx::Type)]
#[sqlx(type_name = "text")]
pub enum InText {
    Placed,
}

#[derive(Debug, PartialEq, sqlx::Type)]
#[sqlx(type_name = "varchar")]
pub enum InVarchar {
    Placed,
}

#[derive(Debug, PartialEq, sqlx::Type)]
#[sqlx(type_name = "order_state")]
pub enum InEnum {
    Placed,
}

#[value_object]
#[derive(Debug, PartialEq)]
pub struct Common {
    flag: bool,
    small: i16,
    medium: i32,
    large: i64,
    coarse: f32,
    fine: f64,
    label: String,
    bytes: Vec<u8>,
    token: Uuid,
    instant: OffsetDateTime,
    local_instant: PrimitiveDateTime,
    calendar_day: Date,
    clock_time: Time,
    in_text: InText,
    in_varchar: InVarchar,
    in_enum: InEnum,
    #[value_object(json)]
    counts: Vec<u64>,
}

#[aggregate(table = "samples")]
pub struct PostgresSample {
    id: i64,
    #[aggregate(embed, prefix = "")]
    common: Common,
    tags: Vec<String>,
    root: AggregateRoot,
}

/// MySQL supports the same types.
#[aggregate(table = "samples")]
pub struct SqliteSample {
    id: i64,
    #[aggregate(embed, prefix = "")]
    common: Common,
    natural_number: u32,
    text_token: Hyphenated,
    root: AggregateRoot,
}

fn common() -> Common {
    let instant = OffsetDateTime::from_unix_timestamp_nanos(1_800_000_000_123_456_000).unwrap();
    Common {
        flag: true,
        small: i16::MIN,
        medium: i32::MIN,
        large: i64::MIN,
        coarse: 0.1,
        fine: 0.1,
        label: "007".to_owned(),
        bytes: vec![0, 255],
        token: Uuid::from_u128(7),
        instant,
        local_instant: PrimitiveDateTime::new(instant.date(), instant.time()),
        calendar_day: instant.date(),
        clock_time: instant.time(),
        in_text: InText::Placed,
        in_varchar: InVarchar::Placed,
        in_enum: InEnum::Placed,
        counts: vec![1, 2],
    }
}

/// The Rust type of each row of the table, and its cell for a database.
fn cells(database: &str) -> Vec<(&'static str, &'static str)> {
    let (_, section) = PAGE.split_once("## Column types").unwrap();
    let lines = section.lines().skip_while(|line| !line.starts_with('|'));
    let rows: Vec<Vec<&str>> = lines
        .take_while(|line| line.starts_with('|'))
        .map(|line| line.split('|').skip(1).map(str::trim).collect())
        .collect();
    let index = rows[0].iter().position(|name| *name == database).unwrap();
    rows[2..].iter().map(|row| (row[0], row[index])).collect()
}

/// Returns `CREATE TABLE` statements that together contain each column type of a database. `own` are the rows that
/// another database refuses.
fn tables(database: &str, own: &[(&'static str, &'static str)]) -> Vec<String> {
    let mut columns = Vec::new();
    for (name, cell) in cells(database).into_iter().filter(|row| row.1 != "refused") {
        let field = COMMON.iter().chain(own).find(|field| field.0 == name);
        let (_, column) = field.unwrap_or_else(|| panic!("no field for {name}"));
        let types: Vec<&str> = cell.split('`').skip(1).step_by(2).collect();
        columns.push((*column, types));
    }
    assert_eq!(columns.len(), COMMON.len() + own.len());
    let count = columns.iter().map(|(_, types)| types.len()).max().unwrap();
    let table = |round: usize| {
        let columns: Vec<String> = columns
            .iter()
            .map(|(column, types)| format!("{column} {} NOT NULL", types[round % types.len()]))
            .collect();
        let columns = columns.join(", ");
        format!("CREATE TABLE samples (id bigint PRIMARY KEY, {columns})")
    };
    (0..count).map(table).collect()
}

/// Starts an app without a check of the other database's aggregate. Then stores the sample, and loads it.
async fn round_trip<DB, A, Other>(fixture: &Fixture<DB>, mut sample: A) -> A
where
    DB: TestDatabase + Stores<A>,
    A: Aggregate,
    Other: Aggregate,
{
    let outbox = &fixture.outbox;
    let app = App::new(outbox.clone())
        .without_relay()
        .without_consumers()
        .without_table_check::<bank::Account>()
        .without_table_check::<crate::slow::pgbouncer::Page>()
        .without_table_check::<Note>()
        .without_table_check::<Reading>()
        .without_table_check::<Parcel>()
        .without_table_check::<Other>();
    app.start().await.unwrap().shutdown().await.unwrap();
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    uow.add(&mut sample).await.unwrap();
    uow.commit().await.unwrap();
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    let loaded = uow.get::<A>(sample.id()).await.unwrap();
    assert_eq!(loaded.root().version(), 1);
    loaded
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn each_documented_type_is_stored_on_postgres() {
    for table in tables("PostgreSQL", &[("`Vec<String>`", "tags")]) {
        let fixture = outbox_tests::postgres().await;
        let sql = format!("CREATE TYPE order_state AS ENUM ('Placed'); {table}");
        fixture.run_sql(&sql).await;
        let sample = PostgresSample {
            id: 1,
            common: common(),
            tags: vec!["a".to_owned(), "b".to_owned()],
            root: AggregateRoot::new(),
        };
        let loaded = round_trip::<_, _, SqliteSample>(&fixture, sample).await;
        assert_eq!(loaded.common, common(), "{table}");
        assert_eq!(loaded.tags, ["a", "b"], "{table}");
    }
}

#[tokio::test]
async fn each_documented_type_is_stored_on_sqlite() {
    for table in tables("SQLite", &NOT_ON_POSTGRES) {
        assert_stored(&outbox_tests::sqlite().await, &table).await;
    }
}

#[cfg(feature = "mysql")]
#[tokio::test]
#[ignore = "needs MySQL"]
async fn each_documented_type_is_stored_on_mysql() {
    for table in tables("MySQL", &NOT_ON_POSTGRES) {
        // With an engine, the fixture does not translate the types.
        let table = table.replace("ENUM", "ENUM('Placed')") + " ENGINE InnoDB";
        assert_stored(&outbox_tests::mysql().await, &table).await;
    }
}

async fn assert_stored<DB: TestDatabase + Stores<SqliteSample>>(
    fixture: &Fixture<DB>,
    table: &str,
) {
    fixture.run_sql(table).await;
    let text_token = Uuid::from_u128(7).hyphenated();
    let sample = SqliteSample {
        id: 1,
        common: common(),
        natural_number: u32::MAX,
        text_token,
        root: AggregateRoot::new(),
    };
    let loaded = round_trip::<_, _, PostgresSample>(fixture, sample).await;
    assert_eq!(loaded.common, common(), "{table}");
    assert_eq!(loaded.natural_number, u32::MAX, "{table}");
    assert_eq!(loaded.text_token, text_token, "{table}");
}

/// `IS_SUPPORTED` is the inherent constant if `T` is a column type of `DB`, and otherwise that of [`Unsupported`].
struct Column<T, DB>(PhantomData<(T, DB)>);

impl<T: sqlx::Type<DB>, DB: sqlx::Database> Column<T, DB> {
    const IS_SUPPORTED: bool = true;
}

trait Unsupported {
    const IS_SUPPORTED: bool = false;
}

impl<T, DB> Unsupported for Column<T, DB> {}

#[test]
fn the_types_that_are_documented_as_refused_are_unsupported() {
    macro_rules! assert_refused {
        ($database:literal, $db:ty) => {
            let types = [
                ("`u32`", Column::<u32, $db>::IS_SUPPORTED),
                ("`Vec<String>`", Column::<Vec<String>, $db>::IS_SUPPORTED),
                (
                    "`uuid::fmt::Hyphenated`",
                    Column::<Hyphenated, $db>::IS_SUPPORTED,
                ),
            ];
            let unsupported = types.iter().filter(|row| !row.1).map(|row| row.0);
            let mut refused = cells($database);
            refused.retain(|row| row.1 == "refused");
            let refused: Vec<_> = refused.iter().map(|row| row.0).collect();
            assert_eq!(refused, unsupported.collect::<Vec<_>>(), $database);
        };
    }
    assert_refused!("PostgreSQL", Postgres);
    assert_refused!("SQLite", Sqlite);
    #[cfg(feature = "mysql")]
    assert_refused!("MySQL", sqlx::MySql);
}
