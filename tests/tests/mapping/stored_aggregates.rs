//! `check_aggregates` and `check_stored`. The first page of a type has 128 aggregates, and later ones about 2,048 rows.

mod keys;
mod statements;
mod tenants;
mod whole;

use outbox_runtime::prelude::*;
use outbox_runtime::{AggregateReport, CustomPersistence, RowLock, entity};
use outbox_tests::{Fixture, Log, TestDatabase, on_each_database};
use tokio::runtime::Handle;
use tokio::task::block_in_place;

use crate::steps::{begin, is_mysql, is_postgres, with_one_connection};

on_each_database!(
    #[ci(all)]
    each_cause_has_its_count_and_its_first_ids,
    #[ci(all)]
    each_aggregate_is_checked_once_at_any_size,
    #[ci(all)]
    composite_ids_follow_their_index,
    #[ci(all)]
    pages_continue_after_an_id_of_any_type,
    #[ci(all)]
    writers_neither_wait_nor_cause_findings,
    #[ci(all)]
    children_of_children_are_checked,
    #[ci(all)]
    a_missing_column_is_an_error,
    the_report_has_a_limited_size,
    custom_persistence_is_refused,
);

#[value_object(rename_all = "snake_case")]
pub enum Phase {
    Open,
    Closed,
}

#[aggregate(table = "claim", archive = "deleted_at")]
pub struct Claim {
    id: i64,
    phase: Phase,
    cents: i64,
    #[aggregate(json)]
    scores: Vec<i32>,
    #[aggregate(children = "damage", archive = "deleted_at", unordered)]
    damages: Vec<Damage>,
    root: AggregateRoot,
}

#[entity]
pub struct Damage {
    id: i64,
    phase: Phase,
    cents: i64,
}

/// Letters and digits. A load changes them to lower case, which sorts after the stored form.
#[value_object(stored_as = String)]
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize)]
#[serde(try_from = "String")]
pub struct Row(String);

impl TryFrom<String> for Row {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        match text.chars().all(char::is_alphanumeric) {
            true => Ok(Self(text.to_lowercase())),
            false => Err(text),
        }
    }
}

impl From<Row> for String {
    fn from(row: Row) -> Self {
        row.0
    }
}

impl std::fmt::Display for Row {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.0.fmt(f)
    }
}

#[value_object(id)]
#[derive(Debug, Clone)]
pub struct SeatId {
    place: i64,
    line: Row,
}

#[aggregate(table = "checked_seat")]
pub struct Seat {
    #[aggregate(id, embed)]
    id: SeatId,
    label: String,
    root: AggregateRoot,
}

#[aggregate(table = "drawer")]
pub struct Drawer {
    id: i64,
    root: AggregateRoot,
}

#[aggregate(table = "drawer")]
pub struct FullDrawer {
    id: i64,
    #[aggregate(children = "sock", parent = "drawer_id", column = "size", unordered)]
    socks: Vec<i64>,
    root: AggregateRoot,
}

#[aggregate(table = "cupboard")]
pub struct Cupboard {
    id: i64,
    #[aggregate(
        children = "jar",
        parent = "cupboard_code",
        references = "code",
        unordered
    )]
    jars: Vec<Jar>,
    root: AggregateRoot,
}

#[entity]
pub struct Jar {
    id: i64,
    #[entity(children = "lid", parent = "jar_id", column = "phase", unordered)]
    lids: Vec<Phase>,
}

#[aggregate(persistence = custom)]
pub struct ByHand {
    id: i64,
    root: AggregateRoot,
}

#[async_trait::async_trait]
impl<DB: Backend> CustomPersistence<DB> for ByHand {
    async fn load(_: &mut DB::Connection, _: &i64, _: RowLock) -> sqlx::Result<Option<Self>> {
        Ok(None)
    }

    async fn insert(&self, _: &mut DB::Connection) -> sqlx::Result<bool> {
        Ok(false)
    }

    async fn update(&self, _: i64, _: &mut DB::Connection) -> sqlx::Result<bool> {
        Ok(false)
    }

    async fn delete(&self, _: i64, _: &mut DB::Connection) -> sqlx::Result<bool> {
        Ok(false)
    }
}

const NOT_NORMALIZED: &str =
    "is not normalized, so a search or a save misses the row; store the value that its type writes";

/// The table `numbers` has 1 to 10,000.
const NUMBERS: &str = "
    CREATE TABLE digits (d bigint);
    INSERT INTO digits VALUES (0), (1), (2), (3), (4), (5), (6), (7), (8), (9);
    CREATE TABLE numbers (n bigint PRIMARY KEY);
    INSERT INTO numbers SELECT 1 + a.d + 10 * b.d + 100 * c.d + 1000 * e.d FROM digits a, digits b, digits c, digits e;";

const CLAIMS: &str = "
    CREATE TABLE claim (
        id bigint PRIMARY KEY, phase text NOT NULL, cents bigint NOT NULL, scores jsonb NOT NULL,
        deleted_at timestamptz, version bigint NOT NULL
    );
    CREATE TABLE damage (
        claim_id bigint NOT NULL, id bigint NOT NULL, phase text NOT NULL, cents bigint NOT NULL, deleted_at timestamptz,
        PRIMARY KEY (claim_id, id)
    );";

/// Creates valid claims with the ids 1 to `count`. Each has three children.
async fn create<DB: TestDatabase>(fixture: &Fixture<DB>, count: u64) {
    let rows = format!(
        "INSERT INTO claim SELECT n, 'open', 3, '[]', NULL, 1 FROM numbers WHERE n <= {count};
         INSERT INTO damage SELECT id, d, 'open', 1, NULL FROM claim, digits WHERE d < 3"
    );
    fixture.run_sql(&[NUMBERS, CLAIMS, &rows].concat()).await;
}

fn adds_up(claim: &Claim) -> Result<(), &'static str> {
    let sum: i64 = claim.damages.iter().map(|one| one.cents).sum();
    (sum == claim.cents).then_some(()).ok_or("wrong total")
}

async fn check<A: Aggregate, DB: TestDatabase + Stores<A>>(
    fixture: &Fixture<DB>,
    rule: impl FnMut(&A) -> Result<(), &'static str> + Send,
) -> AggregateReport {
    let check = fixture.outbox.check_aggregates(MessageContext::new(), rule);
    check.await.unwrap()
}

async fn each_cause_has_its_count_and_its_first_ids<DB: TestDatabase + Stores<Claim>>(
    fixture: Fixture<DB>,
) {
    create(&fixture, 3_000).await;
    let faults = r#"
        UPDATE claim SET phase = concat('secret', id) WHERE id % 20 = 0;
        UPDATE claim SET scores = '["secret"]' WHERE id = 128;
        UPDATE claim SET scores = '[1, 2, "secret"]', deleted_at = '2020-01-01' WHERE id = 129;
        UPDATE damage SET phase = 'secret' WHERE claim_id IN (7, 2999) AND id = 1;
        UPDATE claim SET cents = 4 WHERE id IN (1, 641);
        UPDATE claim SET cents = -1 WHERE id = 9;
        INSERT INTO damage VALUES (11, 5, 'secret', 1, '2020-01-01')"#;
    fixture.run_sql(faults).await;
    let (log, _guard) = Log::record();
    let rule = |claim: &Claim| {
        assert!(claim.cents > 0);
        adds_up(claim)
    };
    let report = check(&fixture, rule).await;
    let first = Vec::from_iter((1..=100).map(|n| (20 * n).to_string())).join(", ");
    let expected = format!(
        r#"Claim: 157 of 3000 stored aggregates failed the check
- a decoder or the rule panics
  count: 1; first ids: 9
- table `claim`: column phase can't be decoded: unknown label: expected one of ["open", "closed"]
  count: 150; first ids: {first}
- table `claim`: column scores can't be decoded: invalid type at `[..]`: expected i32
  count: 2; first ids: 128, 129
- table `damage`: column phase can't be decoded: unknown label: expected one of ["open", "closed"]
  count: 2; first ids: 7, 2999
- the rule failed: wrong total
  count: 2; first ids: 1, 641"#
    );
    assert_eq!(report.to_string(), expected);
    assert!(!report.is_ok());
    let log = log.text();
    assert!(
        log.contains("checking stored aggregates: Claim") && log.contains("128"),
        "{log}"
    );
    assert!(!format!("{report:?} {log}").contains("secret"));
}

async fn each_aggregate_is_checked_once_at_any_size<DB: TestDatabase + Stores<Claim>>(
    fixture: Fixture<DB>,
) {
    create(&fixture, 2_000).await;
    // The check runs before the migrations of the outbox.
    let outbox = Outbox::builder("new", fixture.pool.clone()).prefix("new_");
    let fixture = Fixture {
        outbox: outbox.build().unwrap(),
        ..fixture
    };
    for count in [2_000, 641, 640, 129, 128, 127, 1, 0] {
        fixture
            .run_sql(&format!("DELETE FROM claim WHERE id > {count}"))
            .await;
        let mut seen = Vec::new();
        let rule = |claim: &Claim| {
            seen.push(claim.id);
            adds_up(claim)
        };
        let report = check(&fixture, rule).await;
        assert_eq!(seen, Vec::from_iter(1..=count));
        assert!(report.is_ok());
        assert_eq!(
            report.to_string(),
            format!("Claim: 0 of {count} stored aggregates failed the check")
        );
    }
}

async fn composite_ids_follow_their_index<DB: TestDatabase + Stores<Seat>>(fixture: Fixture<DB>) {
    // The first two pages end with an id that can't be decoded, and the third with one that a load changes.
    let seats = "
        CREATE TABLE checked_seat (place bigint, line text, label text, version bigint, UNIQUE (line, place));
        INSERT INTO checked_seat SELECT n, 'A-secret', 'x', 1 FROM numbers WHERE n <= 2500;
        INSERT INTO checked_seat SELECT n, 'B', 'x', 1 FROM numbers WHERE n <= 2000;
        INSERT INTO checked_seat SELECT n, 'C', 'x', 1 FROM numbers WHERE n <= 10;
        INSERT INTO checked_seat SELECT n, NULL, 'x', 1 FROM numbers WHERE n <= 200;
        INSERT INTO checked_seat VALUES (NULL, 'C', 'x', 1)";
    fixture.run_sql(&[NUMBERS, seats].concat()).await;
    let rule = |seat: &Seat| match seat.id.place {
        1 | 2 | 2_000 => Err("reserved"),
        _ => Ok(()),
    };
    let changed = Vec::from_iter((3..=102).map(|n| format!("{n}/b"))).join(", ");
    assert_eq!(
        check(&fixture, rule).await.to_string(),
        format!(
            "Seat: 4711 of 4711 stored aggregates failed the check
- table `checked_seat`: column line can't be decoded: the `TryFrom` of `Row` refuses the value
  count: 2500
- table `checked_seat`: column line {NOT_NORMALIZED}
  count: 2005; first ids: {changed}
- the id is NULL
  count: 201
- the rule failed: reserved
  count: 5; first ids: 1/b, 2/b, 2000/b, 1/c, 2/c"
        )
    );
}

/// Most of these ids are no `i64`, so only the stored value can begin the next page.
async fn pages_continue_after_an_id_of_any_type<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Drawer> + Stores<FullDrawer>,
{
    fixture.run_sql(NUMBERS).await;
    let labels = Vec::from_iter((1..=300).rev().map(|n| format!("'l{n}'"))).join(", ");
    let own_enum = format!("ENUM({labels})");
    let mixed_case = "concat(CASE WHEN n % 2 = 0 THEN 'a' ELSE 'A' END, n)";
    let types = if is_postgres::<DB>() {
        fixture
            .run_sql(&format!("CREATE TYPE own AS {own_enum}"))
            .await;
        vec![
            ("integer", "n - 200"),
            ("varchar(9)", mixed_case),
            ("char(9)", mixed_case),
            ("uuid", "gen_random_uuid()"),
            ("numeric", "n * 0.1"),
            ("timestamptz", "now() + n * interval '1 microsecond'"),
            ("own", "concat('l', n)::own"),
        ]
    } else if is_mysql::<DB>() {
        vec![
            ("INT", "n - 200"),
            ("BIGINT UNSIGNED", "18446744073709551000 + n"),
            ("VARCHAR(9) COLLATE utf8mb4_general_ci", mixed_case),
            ("VARCHAR(9) COLLATE utf8mb4_bin", mixed_case),
            ("BINARY(16)", "unhex(md5(n))"),
            ("DECIMAL(20, 1)", "100000000000000000 + n * 0.1"),
            ("DATE", "DATE '2020-01-01' + INTERVAL n DAY"),
            ("DATETIME(6)", "DATE '2020-01-01' + INTERVAL n MICROSECOND"),
            ("TIME", "sec_to_time(n)"),
            ("DOUBLE", "n * 0.1"),
            (&own_enum, "concat('l', n)"),
        ]
    } else {
        vec![
            ("INTEGER", "n - 200"),
            ("TEXT COLLATE NOCASE", mixed_case),
            ("BLOB", "randomblob(16)"),
            ("REAL", "n * 0.1"),
            ("BIGINT", "CASE WHEN n < 50 THEN n ELSE concat('a', n) END"),
        ]
    };
    for (ty, value) in types {
        let tables = format!(
            "DROP TABLE IF EXISTS drawer; DROP TABLE IF EXISTS sock;
             CREATE TABLE drawer (id {ty} PRIMARY KEY, version bigint);
             CREATE TABLE sock (drawer_id {ty}, size bigint);
             INSERT INTO drawer SELECT {value}, 1 FROM numbers WHERE n <= 300;
             INSERT INTO sock SELECT id, 42 FROM drawer"
        );
        // With a backtick, the SQL is not translated.
        let mark = if is_mysql::<DB>() { " AS `own`" } else { "" };
        fixture.run_sql(&(tables + mark)).await;
        // A connection's prepared statements have the former types.
        let fixture = with_one_connection(&fixture).await;
        let plain = check(&fixture, |_: &Drawer| Ok(())).await;
        let full = check(&fixture, |_: &FullDrawer| Ok(())).await;
        assert_eq!((plain.checked(), full.checked()), (300, 300), "{ty}");
    }
}

async fn writers_neither_wait_nor_cause_findings<DB: TestDatabase + Stores<Claim>>(
    fixture: Fixture<DB>,
) {
    create(&fixture, 1_000).await;
    let single = with_one_connection(&fixture).await;
    let change =
        "BEGIN; UPDATE claim SET cents = cents + 3; UPDATE damage SET cents = cents + 1; COMMIT";
    // The writer needs the only connection, and the lock of each row.
    let mut totals = Vec::new();
    let rule = |claim: &Claim| {
        if totals.last() != Some(&claim.cents) {
            totals.push(claim.cents);
            block_in_place(|| Handle::current().block_on(single.run_sql(change)));
        }
        adds_up(claim)
    };
    let report = check(&single, rule).await;
    assert!(report.is_ok(), "{report}");
    assert_eq!((report.checked(), totals), (1_000, vec![3, 6, 9]));

    let mut writer = begin(&fixture).await;
    let mut locked = writer.get_for_update::<Claim>(&5).await.unwrap();
    locked.cents = 0;
    writer.save(&mut locked).await.unwrap();
    writer.connection().await.unwrap();
    assert!(check(&single, adds_up).await.is_ok());
    writer.commit().await.unwrap();
    assert!(!check(&single, adds_up).await.is_ok());
}

async fn children_of_children_are_checked<DB: TestDatabase + Stores<Cupboard>>(
    fixture: Fixture<DB>,
) {
    let tables = "
        CREATE TABLE cupboard (id bigint PRIMARY KEY, code bigint UNIQUE, version bigint);
        CREATE TABLE jar (id bigint PRIMARY KEY, cupboard_code bigint);
        CREATE TABLE lid (jar_id bigint PRIMARY KEY, phase text);
        INSERT INTO cupboard SELECT n, -n, 1 FROM numbers WHERE n <= 1500;
        INSERT INTO jar SELECT id + 5000, code FROM cupboard;
        INSERT INTO lid SELECT id, CASE WHEN id IN (5128, 6400) THEN 'ajar' ELSE 'open' END FROM jar";
    fixture.run_sql(&[NUMBERS, tables].concat()).await;
    let rule = |cupboard: &Cupboard| match &*cupboard.jars {
        [jar] if jar.id == cupboard.id + 5_000 && jar.lids.len() == 1 => Ok(()),
        _ => Err("other children"),
    };
    let report = check(&fixture, rule).await;
    let causes = Vec::from_iter(report.causes());
    assert_eq!((report.checked(), causes.len()), (1_500, 1), "{report}");
    assert!(causes[0].0.starts_with("table `lid`: "), "{report}");
    assert_eq!(causes[0].2, ["128", "1400"]);
}

async fn a_missing_column_is_an_error<DB: TestDatabase + Stores<Seat>>(fixture: Fixture<DB>) {
    let seats = "
        CREATE TABLE checked_seat (place bigint, line text, version bigint, PRIMARY KEY (place, line));
        INSERT INTO checked_seat VALUES (1, 'a', 1)";
    fixture.run_sql(seats).await;
    let check = fixture
        .outbox
        .check_aggregates(MessageContext::new(), |_: &Seat| Ok(()));
    let error = check.await.unwrap_err();
    assert!(matches!(error, Error::Database { .. }));
    assert!(error.to_string().contains("migrations"), "{error}");
    assert!(format!("{error:?}").contains("r.label"), "{error:?}");
}

async fn the_report_has_a_limited_size<DB: TestDatabase + Stores<Claim>>(fixture: Fixture<DB>) {
    create(&fixture, 1_000).await;
    let report = check(&fixture, |claim: &Claim| Err(&*claim.id.to_string().leak())).await;
    assert_eq!(report.causes().count(), 101);
    let (cause, count, ids) = report.causes().next().unwrap();
    assert_eq!((cause, count, ids.len()), ("other causes", 900, 100));
}

async fn custom_persistence_is_refused<DB: TestDatabase + Stores<ByHand>>(fixture: Fixture<DB>) {
    let check = fixture
        .outbox
        .check_aggregates(MessageContext::new(), |_: &ByHand| Ok(()));
    let error = check.await.unwrap_err().to_string();
    assert!(
        error.contains("ByHand, because its persistence is custom"),
        "{error}"
    );
}
