//! Saves generated values of each kind of field. Each loads equal, or is refused with its field's name. A time is cut.

use std::collections::HashMap;
use std::fmt::Debug;

use fastrand::Rng;
use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_test_support::rng;
use outbox_tests::{Fixture, TestDatabase, on_database_servers, on_each_database};
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};
use time::{Date, Duration, OffsetDateTime, UtcOffset};
use uuid::Uuid;

use crate::steps::{add, get, run_one_of, save};

on_each_database!(
    #[slow(mysql)]
    generated_values_load_equal_or_are_refused
);

mod decimals {
    use super::*;

    on_database_servers!(
        #[ci(all)]
        generated_decimals_load_equal_or_are_refused
    );
}

/// The number of values for each field.
const ROUNDS: usize = 12;

/// A field of the aggregate `A`.
struct Kind<A> {
    field: &'static str,
    /// Whether some of its generated values can't be stored.
    may_be_refused: bool,
    generate: fn(&mut A, &mut Rng),
    /// Compares the saved aggregate with the loaded one.
    is_kept: fn(&A, &A) -> bool,
}

/// Lists fields, each with the function that generates its value, and the one that compares it.
macro_rules! kinds {
    ($may_be_refused:literal: $($field:ident = $generate:expr, $is_kept:expr;)*) => {
        [$(Kind::<Self> {
            field: stringify!($field),
            may_be_refused: $may_be_refused,
            generate: |sample, rng| sample.$field = generate(rng, $generate),
            is_kept: |saved, loaded| $is_kept(&saved.$field, &loaded.$field),
        }),*]
    };
}

/// Gives the closure its type.
fn generate<T>(rng: &mut Rng, with: fn(&mut Rng) -> T) -> T {
    with(rng)
}

fn equal<T: PartialEq>(saved: &T, loaded: &T) -> bool {
    saved == loaded
}

fn same_float(saved: &f64, loaded: &f64) -> bool {
    saved == loaded || saved.is_nan() && loaded.is_nan()
}

/// Whether the time has lost at most its digits below a millisecond.
fn cut(saved: &OffsetDateTime, loaded: &OffsetDateTime) -> bool {
    (Duration::ZERO..Duration::MILLISECOND).contains(&(*saved - *loaded))
}

fn one_of<T, const N: usize>(rng: &mut Rng, values: [T; N]) -> T {
    rng.choice(values).unwrap()
}

fn list<T>(rng: &mut Rng, item: fn(&mut Rng) -> T) -> Vec<T> {
    Vec::from_iter((0..rng.usize(0..4)).map(|_| item(rng)))
}

fn integer(rng: &mut Rng) -> i64 {
    let any = rng.i64(..);
    one_of(rng, [0, -1, i64::MIN, i64::MAX, any, any >> 32])
}

fn float(rng: &mut Rng) -> f64 {
    let (any, usual) = (f64::from_bits(rng.u64(..)), rng.f64() * 1e6);
    one_of(rng, [-0.0, 0.1, f64::MAX, f64::NAN, any, usual])
}

/// Texts without NUL, for which PostgreSQL has an error of its own.
fn text(rng: &mut Rng) -> String {
    let any = String::from_iter(list(rng, |rng| rng.char('\u{1}'..)));
    one_of(rng, ["", "01067", "1e5", "null", "a ", "\"\\'\n", &any]).to_owned()
}

fn time(rng: &mut Rng) -> OffsetDateTime {
    let any = rng.i32(0..1_000_000_000);
    let nanoseconds = one_of(rng, [0, 999_999_999, any]);
    let time = OffsetDateTime::from_unix_timestamp(rng.i64(-2_000_000_000..4_000_000_000)).unwrap();
    let offset = UtcOffset::from_hms(rng.i8(-12..=12), 0, 0).unwrap();
    (time + Duration::nanoseconds(nanoseconds.into())).to_offset(offset)
}

#[value_object]
#[derive(Debug, PartialEq)]
pub enum Grade {
    Low,
    High,
}

#[value_object]
#[derive(Debug, PartialEq)]
pub struct Caption(String);

#[value_object]
#[derive(Debug, PartialEq)]
pub enum Extent {
    Unknown,
    Known { width: i64, unit: Option<String> },
}

fn extent(rng: &mut Rng) -> Extent {
    let (width, unit) = (integer(rng), rng.bool().then(|| text(rng)));
    one_of(rng, [Extent::Unknown, Extent::Known { width, unit }])
}

#[derive(Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Document {
    numbers: HashMap<String, i64>,
    ratio: Option<f64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    patch: Option<Option<String>>,
    #[serde(skip)]
    skipped: bool,
}

fn document(rng: &mut Rng) -> Document {
    let entries = list(rng, |rng| (text(rng), integer(rng)));
    Document {
        numbers: entries.into_iter().collect(),
        ratio: rng.bool().then(|| float(rng)),
        patch: rng.bool().then(|| (rng.u8(..4) > 0).then(|| text(rng))),
        skipped: rng.u8(..8) == 0,
    }
}

#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub struct Millis(#[serde(with = "time::serde::timestamp::milliseconds")] OffsetDateTime);

/// A time since 1970. The format itself rounds an earlier one up.
fn millis(rng: &mut Rng) -> Millis {
    Millis(time(rng).max(OffsetDateTime::UNIX_EPOCH))
}

#[entity]
#[derive(Debug, PartialEq)]
pub struct Piece {
    id: i64,
    #[entity(json)]
    document: Document,
}

fn pieces(rng: &mut Rng) -> Vec<Piece> {
    let piece = |id| Piece {
        id,
        document: document(rng),
    };
    Vec::from_iter((0..2).map(piece))
}

#[aggregate]
#[derive(Debug)]
pub struct Specimen {
    id: i64,
    flag: bool,
    small: i16,
    large: i64,
    single: f32,
    ratio: f64,
    title: String,
    code: String,
    note: Option<String>,
    bytes: Vec<u8>,
    token: Uuid,
    day: Date,
    moment: OffsetDateTime,
    grade: Grade,
    caption: Caption,
    #[aggregate(embed)]
    extent: Extent,
    #[aggregate(json)]
    document: Document,
    #[aggregate(json)]
    millis: Millis,
    #[aggregate(children = "piece", order_by = "id")]
    pieces: Vec<Piece>,
    #[aggregate(children = "keyword", column = "word", position = "place")]
    keywords: Vec<String>,
    root: AggregateRoot,
}

impl Specimen {
    fn new() -> Self {
        Self {
            id: 1,
            flag: false,
            small: 0,
            large: 0,
            single: 0.0,
            ratio: 0.0,
            title: String::new(),
            code: String::new(),
            note: None,
            bytes: Vec::new(),
            token: Uuid::nil(),
            day: OffsetDateTime::UNIX_EPOCH.date(),
            moment: OffsetDateTime::UNIX_EPOCH,
            grade: Grade::Low,
            caption: Caption(String::new()),
            extent: Extent::Unknown,
            document: Document::default(),
            millis: Millis(OffsetDateTime::UNIX_EPOCH),
            pieces: Vec::new(),
            keywords: Vec::new(),
            root: AggregateRoot::new(),
        }
    }

    fn kinds() -> Vec<Kind<Self>> {
        let always_stored = kinds! { false:
            flag = Rng::bool, equal;
            small = |rng| rng.i16(..), equal;
            large = integer, equal;
            single = |rng| rng.f32() * 1e6, equal;
            title = text, equal;
            note = |rng| rng.bool().then(|| text(rng)), equal;
            bytes = |rng| list(rng, |rng| rng.u8(..)), equal;
            token = |rng| Uuid::from_u128(rng.u128(..)), equal;
            day = |rng| time(rng).date(), equal;
            moment = time, cut;
            grade = |rng| one_of(rng, [Grade::Low, Grade::High]), equal;
            caption = |rng| Caption(text(rng)), equal;
            extent = extent, equal;
            millis = millis, |saved: &Millis, loaded: &Millis| cut(&saved.0, &loaded.0);
            keywords = |rng| list(rng, text), equal;
        };
        let sometimes_refused = kinds! { true:
            ratio = float, same_float;
            code = text, equal;
            document = document, equal;
            pieces = pieces, equal;
        };
        Vec::from_iter(always_stored.into_iter().chain(sometimes_refused))
    }
}

/// Changes each field of the aggregate 1 until it has stored [`ROUNDS`] values.
async fn check<A: Aggregate<Id = i64> + Debug, DB: TestDatabase + Stores<A>>(
    fixture: &Fixture<DB>,
    kinds: &[Kind<A>],
) {
    let mut rng = rng();
    let mut loaded = get::<A, DB>(fixture, &1).await.unwrap();
    for kind in kinds {
        let (field, mut stored) = (kind.field, 0);
        for _ in 0..50 * ROUNDS {
            let mut sample = loaded;
            (kind.generate)(&mut sample, &mut rng);
            let result = save(fixture, &mut sample).await;
            loaded = get(fixture, &1).await.unwrap();
            match result {
                Ok(()) => {
                    let is_kept = (kind.is_kept)(&sample, &loaded);
                    assert!(is_kept, "`{field}` of {sample:?} is loaded as {loaded:?}");
                    stored += 1;
                }
                Err(Error::Unstorable(refusal)) if kind.may_be_refused => {
                    let text = refusal.to_string();
                    // For a child, the error names the child's own field.
                    let name = if field == "pieces" { "document" } else { field };
                    assert!(text.contains(&format!("field `{name}`")), "{text}");
                }
                Err(error) => panic!("`{field}` of {sample:?}: {error:?}"),
            }
            if stored == ROUNDS {
                break;
            }
        }
        assert_eq!(stored, ROUNDS, "`{field}`");
    }
}

async fn generated_values_load_equal_or_are_refused<DB: TestDatabase + Stores<Specimen>>(
    fixture: Fixture<DB>,
) {
    let tables = |[single, code, bytes, uuid, moment, json]: [&str; 6], option: &str| {
        format!(
            "CREATE TABLE specimen (id bigint PRIMARY KEY, flag boolean, small smallint, large bigint, single {single},
                ratio double precision, title text, code {code}, note text, bytes {bytes}, token {uuid}, day date,
                moment {moment}, grade text, caption text, extent text, extent_width bigint, extent_unit text,
                document {json}, millis {json}, version bigint) {option};
            CREATE TABLE piece (id bigint PRIMARY KEY, specimen_id bigint, document {json}) {option};
            CREATE TABLE keyword (specimen_id bigint, word text, place int) {option}"
        )
    };
    let postgres = ["real", "text", "bytea", "uuid", "timestamptz(3)", "jsonb"];
    // SQLite converts a text in a column of the type `string` to a number.
    let sqlite = ["real", "string", "blob", "blob", "text", "text"];
    let mysql = [
        "float",
        "text",
        "blob",
        "binary(16)",
        "datetime(3)",
        "longtext",
    ];
    let mysql = tables(mysql, "ENGINE InnoDB CHARACTER SET utf8mb4");
    run_one_of(&fixture, &tables(postgres, ""), &tables(sqlite, ""), &mysql).await;
    add(&fixture, &mut Specimen::new()).await.unwrap();
    check(&fixture, &Specimen::kinds()).await;
}

/// SQLite has no decimals.
#[aggregate]
#[derive(Debug, Default)]
pub struct Levy {
    id: i64,
    price: Decimal,
    #[aggregate(json)]
    exact: Decimal,
    root: AggregateRoot,
}

fn decimal(rng: &mut Rng) -> Decimal {
    Decimal::new(rng.i64(-99_999..=99_999), rng.u32(0..=4))
}

impl Levy {
    fn kinds() -> Vec<Kind<Self>> {
        let rounded = kinds!(true: price = decimal, equal;);
        let exact = kinds!(false: exact = decimal, equal;);
        Vec::from_iter(rounded.into_iter().chain(exact))
    }
}

async fn generated_decimals_load_equal_or_are_refused<DB: TestDatabase + Stores<Levy>>(
    fixture: Fixture<DB>,
) {
    let table = "CREATE TABLE levy (id bigint PRIMARY KEY, price numeric(10, 2), exact jsonb, version bigint)";
    fixture.run_sql(table).await;
    let mut levy = Levy {
        id: 1,
        ..Levy::default()
    };
    add(&fixture, &mut levy).await.unwrap();
    check(&fixture, &Levy::kinds()).await;
}
