//! The checks of fields refuse no program that works.

use outbox_runtime::Persist;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use serde::{Deserialize, Serialize};
use serde_json::json;
use sqlx::{Postgres, Sqlite};

on_each_database!(fields_with_self_and_aliases_are_stored);

fn table_on<DB: Backend, A: Persist<DB>>() -> &'static str {
    &A::table().unwrap().table
}

#[aggregate(table = "tagged")]
struct OnlyOnPostgres {
    id: i64,
    tags: Vec<String>,
    root: AggregateRoot,
}

#[aggregate(table = "counted")]
struct OnlyOnSqlite {
    id: i64,
    count: u32,
    root: AggregateRoot,
}

#[test]
fn a_field_that_one_database_stores_compiles() {
    assert_eq!(table_on::<Postgres, OnlyOnPostgres>(), "tagged");
    assert_eq!(table_on::<Sqlite, OnlyOnSqlite>(), "counted");
}

#[tokio::test]
async fn a_field_that_only_sqlite_stores_is_saved_and_loaded() {
    let options = sqlx::sqlite::SqlitePoolOptions::new().max_connections(1);
    let pool = options.connect("sqlite::memory:").await.unwrap();
    let table = "CREATE TABLE counted (id BIGINT PRIMARY KEY, count BIGINT, version BIGINT)";
    sqlx::query(table).execute(&pool).await.unwrap();
    let outbox = Outbox::new("shop", pool);
    outbox.migrate().await.unwrap();
    let (id, count, root) = (1, u32::MAX, AggregateRoot::new());
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    uow.add(&mut OnlyOnSqlite { id, count, root })
        .await
        .unwrap();
    uow.commit().await.unwrap();

    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    assert_eq!(uow.get::<OnlyOnSqlite>(&id).await.unwrap().count, count);
}

#[aggregate(persistence = custom)]
struct Custom {
    id: u64,
    root: AggregateRoot,
}

#[test]
fn custom_persistence_allows_any_field() {
    let root = AggregateRoot::new();
    assert_eq!(Custom { id: 7, root }.id(), &7);
}

/// The glob import of `sea_orm` has a module of this name.
#[cfg(feature = "all-tests")]
mod beside_a_module {
    mod orm {
        pub(super) mod entity {
            pub(crate) type Id = i64;
        }
    }

    use self::orm::*;
    use outbox_runtime::prelude::*;

    #[entity]
    #[derive(sqlx::FromRow)]
    struct Line {
        id: entity::Id,
        #[sqlx(rename = "qty")]
        #[entity(column = "quantity")]
        quantity: i64,
    }

    #[aggregate(table = "carts")]
    pub(super) struct Cart {
        id: i64,
        #[aggregate(children = "lines", unordered)]
        lines: Vec<Line>,
        root: AggregateRoot,
    }
}

#[test]
#[cfg(feature = "all-tests")]
fn the_prelude_has_the_attribute_entity() {
    assert_eq!(table_on::<Sqlite, beside_a_module::Cart>(), "carts");
}

#[aggregate]
#[derive(Default, Serialize)]
struct DerivesBelow {
    #[serde(rename = "number")]
    id: i64,
    #[serde(skip)]
    root: AggregateRoot,
}

#[derive(Default, Serialize)]
#[aggregate]
struct DerivesAbove {
    #[serde(rename = "number")]
    id: i64,
    #[serde(skip)]
    root: AggregateRoot,
}

#[aggregate]
#[derive(Deserialize)]
#[serde(from = "i64")]
struct Converted {
    id: i64,
    root: AggregateRoot,
}

impl From<i64> for Converted {
    fn from(id: i64) -> Self {
        let root = AggregateRoot::new();
        Self { id, root }
    }
}

#[test]
fn derives_that_skip_the_root_work() {
    assert_eq!(json!(DerivesBelow::default()), json!({ "number": 0 }));
    assert_eq!(json!(DerivesAbove::default()), json!({ "number": 0 }));
    assert_eq!(serde_json::from_str::<Converted>("7").unwrap().id, 7);
}

#[value_object]
#[derive(Debug, PartialEq, Serialize, Deserialize)]
struct Tree {
    #[value_object(json)]
    branches: Vec<Self>,
}

type Bytes = Vec<u8>;

#[aggregate(table = "gardens")]
struct Garden {
    id: i64,
    r#type: Bytes,
    #[aggregate(embed, prefix = "")]
    tree: Tree,
    root: AggregateRoot,
}

async fn fields_with_self_and_aliases_are_stored<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Garden>,
{
    let table =
        "CREATE TABLE gardens (id BIGINT PRIMARY KEY, type BYTEA, branches JSON, version BIGINT)";
    fixture.run_sql(table).await;
    let branches = vec![Tree { branches: vec![] }];
    let mut garden = Garden {
        id: 1,
        r#type: vec![7],
        tree: Tree { branches },
        root: AggregateRoot::new(),
    };
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.add(&mut garden).await.unwrap();
    uow.commit().await.unwrap();

    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let loaded = uow.get::<Garden>(&1).await.unwrap();
    assert_eq!((loaded.r#type, loaded.tree), (garden.r#type, garden.tree));
}
