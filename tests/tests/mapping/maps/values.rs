//! Values in a map, whose keys have their own columns.

use std::collections::{BTreeMap, HashMap};

use outbox_runtime::prelude::*;
use outbox_runtime::{MappingProblem, entity};
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use super::Place;
use crate::board::{BoardId, TABLES, TaskId, record_writes, take_writes};
use crate::steps::{add, count, get, is_postgres, remove, run_one_of, save, startup_problems};

on_each_database!(
    #[ci(all)]
    each_kind_of_key_and_value_is_stored_in_the_printed_tables,
    #[ci(all)]
    a_save_writes_only_the_changed_entries,
    #[ci(all)]
    keys_that_only_the_database_finds_equal_are_refused,
    #[ci(all)]
    a_table_without_the_key_is_reported,
    a_column_of_both_key_and_value_is_refused,
);

#[value_object(rename_all = "snake_case")]
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum CoverCode {
    Fire,
    Flood,
    Theft,
}

#[value_object]
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Currency(String);

#[value_object]
#[derive(Debug, Clone, PartialEq)]
struct Money {
    cents: i64,
    currency: Currency,
}

#[value_object(children)]
#[derive(Debug, Clone, PartialEq)]
struct Limits(BTreeMap<CoverCode, Option<i64>>);

#[entity]
#[derive(Debug, Clone, PartialEq)]
struct Site {
    id: i64,
    #[entity(children = "site_limit", parent = ["policy_id", "site_id"])]
    #[entity(key_column = "cover", column = "cents")]
    limits: Limits,
}

#[aggregate(table = "map_policy")]
struct Policy {
    id: i64,
    #[aggregate(children = "policy_cover")]
    covers: BTreeMap<CoverCode, Money>,
    #[aggregate(children = "policy_fee", column = "cents")]
    fees: BTreeMap<Currency, i64>,
    #[aggregate(children = "policy_place")]
    places: HashMap<Place, CoverCode>,
    #[aggregate(children = "policy_task", key_column = "task_id")]
    tasks: HashMap<TaskId, Currency>,
    #[aggregate(children = "policy_site")]
    sites: BTreeMap<i64, Site>,
    root: AggregateRoot,
}

fn currency(code: &str) -> Currency {
    Currency(code.to_owned())
}

fn euros(cents: i64) -> Money {
    let currency = currency("EUR");
    Money { cents, currency }
}

fn place(shelf: i32) -> Place {
    Place { aisle: 1, shelf }
}

fn policy(id: i64) -> Policy {
    let limits = Limits([(CoverCode::Fire, Some(5)), (CoverCode::Theft, None)].into());
    let site = |id| {
        let limits = limits.clone();
        (id, Site { id, limits })
    };
    Policy {
        id,
        covers: [(CoverCode::Fire, euros(1)), (CoverCode::Flood, euros(1))].into(),
        // The printed tables keep these keys apart.
        fees: [("a", 1), ("A", 2), ("a ", 3), ("", 4)]
            .map(|(code, cents)| (currency(code), cents))
            .into(),
        places: [(place(1), CoverCode::Fire), (place(2), CoverCode::Fire)].into(),
        tasks: [1, 2].map(|id| (TaskId::from(id), currency("EUR"))).into(),
        sites: [1, 2].map(site).into(),
        root: AggregateRoot::new(),
    }
}

async fn assert_stored<DB: TestDatabase + Stores<Policy>>(fixture: &Fixture<DB>, policy: &Policy) {
    let loaded: Policy = get(fixture, &policy.id).await.unwrap();
    assert_eq!(loaded.covers, policy.covers);
    assert_eq!(loaded.fees, policy.fees);
    assert_eq!(loaded.places, policy.places);
    assert_eq!(loaded.tasks, policy.tasks);
    assert_eq!(loaded.sites, policy.sites);
}

/// The startup problems of this file that contain `text`.
async fn problems_with<DB: TestDatabase>(fixture: &Fixture<DB>, text: &str) -> Vec<String> {
    let mut problems = startup_problems(fixture, file!()).await;
    problems.retain(|problem| problem.contains(text));
    problems
}

async fn each_kind_of_key_and_value_is_stored_in_the_printed_tables<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Policy>,
{
    let tables = fixture.outbox.table_sql::<Policy>();
    let unquoted = tables.replace(['"', '`'], "");
    let keys = unquoted
        .lines()
        .filter_map(|line| line.split("PRIMARY KEY (").nth(1)?.split(')').next());
    let expected = [
        "id",
        "policy_id, cover_code",
        "policy_id, currency",
        "policy_id, aisle, shelf",
        "policy_id, task_id",
        "policy_id, id",
        "policy_id, site_id, cover",
    ];
    assert_eq!(Vec::from_iter(keys), expected);
    fixture.run_sql(&tables).await;
    assert_eq!(problems_with(&fixture, "Policy").await, [""; 0]);
    for id in [1, 2] {
        add(&fixture, &mut policy(id)).await.unwrap();
    }
    assert_stored(&fixture, &policy(1)).await;

    let mut changed: Policy = get(&fixture, &1).await.unwrap();
    changed.covers.remove(&CoverCode::Fire);
    changed.covers.insert(CoverCode::Flood, euros(7));
    changed.covers.insert(CoverCode::Theft, euros(8));
    changed.fees.remove(&currency("a"));
    changed.fees.insert(currency("a "), 9);
    changed.places.remove(&place(1));
    changed.places.insert(place(2), CoverCode::Theft);
    changed.tasks.remove(&TaskId::from(2));
    changed.tasks.insert(TaskId::from(1), currency("CHF"));
    changed.sites.remove(&1);
    changed.sites.get_mut(&2).unwrap().limits.0 =
        [(CoverCode::Fire, None), (CoverCode::Flood, Some(6))].into();
    save(&fixture, &mut changed).await.unwrap();
    assert_stored(&fixture, &changed).await;
    let covers = "SELECT cover_code FROM policy_cover WHERE policy_id = 1 ORDER BY cents";
    assert_eq!(fixture.texts(covers).await, ["flood", "theft"]);

    remove(&fixture, &mut changed).await.unwrap();
    assert_stored(&fixture, &policy(2)).await;
    assert_eq!(count(&fixture, "site_limit").await, 4);
}

/// It has the tables of the other boards.
#[aggregate(table = "board")]
struct TitleBoard {
    #[aggregate(id, embed)]
    id: BoardId,
    #[aggregate(children = "board_task", parent = ["tenant", "board"])]
    #[aggregate(key_column = "id", column = "title")]
    titles: HashMap<i64, String>,
    root: AggregateRoot,
}

async fn a_save_writes_only_the_changed_entries<DB: TestDatabase + Stores<TitleBoard>>(
    fixture: Fixture<DB>,
) {
    fixture.run_sql(TABLES).await;
    let id = super::of_tenant(1);
    let mut board = TitleBoard {
        id: id.clone(),
        titles: [1, 2, 3].map(|id| (id, "old".to_owned())).into(),
        root: AggregateRoot::new(),
    };
    add(&fixture, &mut board).await.unwrap();
    record_writes(&fixture).await;
    let mut board: TitleBoard = get(&fixture, &id).await.unwrap();
    board.titles.remove(&1);
    board.titles.extend([2, 4].map(|id| (id, "new".to_owned())));
    save(&fixture, &mut board).await.unwrap();
    let mut writes = take_writes(&fixture).await;
    writes.sort();
    assert_eq!(writes, ["delete task 1", "insert task 4", "update task 2"]);
    save(&fixture, &mut board).await.unwrap();
    assert_eq!(take_writes(&fixture).await, [""; 0]);
}

#[aggregate(table = "map_cart")]
struct Cart {
    id: i64,
    #[aggregate(children = "cart_line", key_column = "sku", column = "quantity")]
    quantities: BTreeMap<String, i64>,
    root: AggregateRoot,
}

fn cart_tables(sku: &str, key: &str) -> String {
    format!(
        "CREATE TABLE map_cart (id bigint PRIMARY KEY, version bigint NOT NULL);
         CREATE TABLE cart_line (cart_id bigint NOT NULL, sku {sku} NOT NULL, quantity bigint NOT NULL{key});
         INSERT INTO map_cart VALUES (1, 1);
         INSERT INTO cart_line VALUES (1, 'a', 1)"
    )
}

async fn keys_that_only_the_database_finds_equal_are_refused<DB: TestDatabase + Stores<Cart>>(
    fixture: Fixture<DB>,
) {
    if is_postgres::<DB>() {
        let collation = "CREATE COLLATION any_case (provider = icu, locale = 'und-u-ks-level2', deterministic = false)";
        fixture.run_sql(collation).await;
    }
    let [postgres, sqlite, mysql] = [
        "text COLLATE any_case",
        "text COLLATE NOCASE",
        "VARCHAR(9) COLLATE utf8mb4_general_ci",
    ]
    .map(|sku| cart_tables(sku, ", PRIMARY KEY (cart_id, sku)"));
    run_one_of(&fixture, &postgres, &sqlite, &mysql).await;
    let mut cart: Cart = get(&fixture, &1).await.unwrap();
    cart.quantities.insert("A".to_owned(), 2);
    let error = save(&fixture, &mut cart).await.unwrap_err();
    assert!(error.constraint().is_some(), "{error:?}");

    let mut cart: Cart = get(&fixture, &1).await.unwrap();
    assert_eq!(cart.quantities, [("a".to_owned(), 1)].into());
    cart.quantities = [("A".to_owned(), 2)].into();
    save(&fixture, &mut cart).await.unwrap();
    let loaded: Cart = get(&fixture, &1).await.unwrap();
    assert_eq!(loaded.quantities, cart.quantities);
}

async fn a_table_without_the_key_is_reported<DB: TestDatabase + Stores<Cart>>(
    fixture: Fixture<DB>,
) {
    fixture.run_sql(&cart_tables("text", "")).await;
    let problems = problems_with(&fixture, "cart_line").await;
    let expected = "has no unique index on `cart_id`, `sku`, so a save can overwrite another entry of the map; add a primary key";
    assert!(
        matches!(&problems[..], [one] if one.ends_with(expected)),
        "{problems:?}"
    );

    let twin = "INSERT INTO cart_line VALUES (1, 'a', 2)";
    fixture.run_sql(twin).await;
    let expected = "the field `quantities` is a map, but several rows of the table `cart_line` have the same key";
    let error = get::<Cart, DB>(&fixture, &1).await.err().unwrap();
    assert!(format!("{error:?}").contains(expected), "{error:?}");
    let check = fixture
        .outbox
        .check_aggregates(MessageContext::new(), |_: &Cart| Ok::<_, &str>(()));
    let report = check.await.unwrap().to_string();
    assert!(report.contains(expected), "{report}");
}

#[aggregate(table = "map_wallet")]
struct Wallet {
    id: i64,
    #[aggregate(children = "wallet_balance")]
    balances: BTreeMap<Currency, Money>,
    root: AggregateRoot,
}

async fn a_column_of_both_key_and_value_is_refused<DB: TestDatabase + Stores<Wallet>>(
    fixture: Fixture<DB>,
) {
    fixture.run_sql(&fixture.outbox.table_sql::<Wallet>()).await;
    let mut wallet = Wallet {
        id: 1,
        balances: [(currency("CHF"), euros(1))].into(),
        root: AggregateRoot::new(),
    };
    let expected = MappingProblem::DuplicateColumn {
        table: "wallet_balance".to_owned(),
        column: "currency".to_owned(),
    };
    let error = add(&fixture, &mut wallet).await.unwrap_err();
    assert!(
        matches!(&error, Error::Mapping { problem, .. } if *problem == expected),
        "{error:?}"
    );
    assert_eq!(problems_with(&fixture, "`key_column`").await.len(), 1);
}
