//! Tenants, triggers, row-level security, partitions, and indexes on expressions.

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, Log, TestDatabase, on_each_database};

use crate::money::Cents;
use crate::steps::{
    add, assert_tables_fit, begin, count, get, is_mysql, is_sqlite, remove, run_one_of, save,
    with_one_connection,
};

on_each_database!(
    a_part_of_the_id_is_the_primary_key_and_children_are_archived,
    triggers_can_change_the_version,
    a_taken_key_is_named;
    // MariaDB has no indexes on expressions.
    not_on_mysql:
    doubtful_keys_and_shared_tables_are_reported,
);

#[value_object(id)]
#[derive(Debug, Clone)]
pub struct MenuId {
    tenant: String,
    id: i64,
}

#[entity]
pub struct Dish {
    id: i64,
    price: Cents,
}

#[domain_event(version = 1)]
pub struct Printed;

#[aggregate(events(Printed), unique(id.tenant, title))]
pub struct Menu {
    #[aggregate(embed)]
    id: MenuId,
    title: String,
    #[aggregate(children = "dish", parent = ["tenant", "menu_id"], archive = "deleted_at", unordered)]
    dishes: Vec<Dish>,
    root: AggregateRoot,
}

#[aggregate]
pub struct Buffet {
    #[aggregate(embed)]
    id: MenuId,
    #[aggregate(children = "dish", parent = ["tenant", "menu_id"], unordered)]
    dishes: Vec<Dish>,
    root: AggregateRoot,
}

trait Db: TestDatabase + Stores<Menu> {}
impl<DB: TestDatabase + Stores<Menu>> Db for DB {}

fn tables<DB: Db>() -> String {
    let (time, price) = if is_sqlite::<DB>() {
        ("text", "integer")
    } else {
        ("timestamp", "numeric(9, 1)")
    };
    format!(
        "CREATE TABLE menu (tenant text, title text, version int, id bigint, PRIMARY KEY (id));
         CREATE UNIQUE INDEX by_title ON menu (tenant, title);
         CREATE TABLE buffet (id bigint PRIMARY KEY, tenant text, version int);
         CREATE TABLE dish (id bigint PRIMARY KEY, menu_id bigint REFERENCES menu, tenant text, price {price}, deleted_at {time});"
    )
}

fn menu(tenant: &str, id: i64, title: &str) -> Menu {
    let dishes = vec![Dish {
        id,
        price: Cents(150),
    }];
    Menu {
        id: MenuId {
            tenant: tenant.to_owned(),
            id,
        },
        title: title.to_owned(),
        dishes,
        root: AggregateRoot::new(),
    }
}

async fn a_part_of_the_id_is_the_primary_key_and_children_are_archived<DB: Db>(
    fixture: Fixture<DB>,
) {
    fixture.run_sql(&tables::<DB>()).await;
    assert_tables_fit(&fixture, file!()).await;
    let (mut blue, mut red) = (menu("blue", 1, "a"), menu("red", 1, "a"));
    add(&fixture, &mut blue).await.unwrap();
    assert!(matches!(
        add(&fixture, &mut red).await,
        Err(Error::AlreadyExists { .. })
    ));
    let mut uow = begin(&fixture).await;
    let found: Vec<Menu> = uow
        .find_all(sqlx::query(
            "SELECT tenant, id FROM menu UNION ALL SELECT 'red', 1",
        ))
        .await
        .unwrap();
    assert!(matches!(&*found, [one] if one.id.tenant == "blue"));
    drop(uow);

    blue.dishes.clear();
    save(&fixture, &mut blue).await.unwrap();
    assert!(
        get::<Menu, DB>(&fixture, &blue.id)
            .await
            .unwrap()
            .dishes
            .is_empty()
    );
    // Another tenant can't restore it.
    let mut other = Menu {
        dishes: red.dishes,
        ..menu("red", 2, "a")
    };
    assert!(
        add(&fixture, &mut other)
            .await
            .unwrap_err()
            .constraint()
            .is_some()
    );
    assert_eq!(
        count(&fixture, "dish WHERE deleted_at IS NOT NULL").await,
        1
    );
}

async fn triggers_can_change_the_version<DB: Db>(fixture: Fixture<DB>) {
    // Other connections to SQLite would remember the dropped tables.
    let fixture = with_one_connection(&fixture).await;
    let function =
        "CREATE OR REPLACE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN";
    let raise = "UPDATE menu SET version = version + 1;";
    let of_children = (
        format!(
            "{function} {raise} RETURN coalesce(NEW, OLD); END $$;
             CREATE TRIGGER touch BEFORE INSERT OR DELETE ON dish FOR EACH ROW EXECUTE FUNCTION touch()"
        ),
        format!("CREATE TRIGGER a AFTER INSERT ON dish BEGIN {raise} END; CREATE TRIGGER b AFTER DELETE ON dish BEGIN {raise} END"),
        format!("CREATE TRIGGER a AFTER INSERT ON dish FOR EACH ROW {raise} CREATE TRIGGER b AFTER DELETE ON dish FOR EACH ROW {raise}"),
    );
    let of_root = (
        format!(
            "{function} NEW.version := OLD.version + 1; RETURN NEW; END $$;
             CREATE TRIGGER touch BEFORE UPDATE ON menu FOR EACH ROW EXECUTE FUNCTION touch()"
        ),
        "CREATE TRIGGER a AFTER UPDATE ON menu BEGIN UPDATE menu SET version = OLD.version + 1; END".to_owned(),
        "CREATE TRIGGER a BEFORE UPDATE ON menu FOR EACH ROW SET NEW.version = OLD.version + 1".to_owned(),
    );
    for (id, (postgres, sqlite, mysql), version) in [(1, of_children, 10), (2, of_root, 7)] {
        fixture.run_sql(&tables::<DB>()).await;
        run_one_of(&fixture, &postgres, &sqlite, &mysql).await;
        assert_tables_fit(&fixture, file!()).await;
        let mut menu = menu("blue", id, "a");
        add(&fixture, &mut menu).await.unwrap();
        let mut stale = get::<Menu, DB>(&fixture, &menu.id).await.unwrap();
        let mut uow = begin(&fixture).await;
        for id in [8, 9] {
            menu.dishes.push(Dish {
                id,
                price: Cents(0),
            });
            (0..3).for_each(|_| menu.raise(Printed));
            uow.save(&mut menu).await.unwrap();
        }
        uow.commit().await.unwrap();
        assert_eq!(menu.root.version(), version);
        assert!(
            remove(&fixture, &mut stale)
                .await
                .unwrap_err()
                .is_version_conflict()
        );
        remove(&fixture, &mut menu).await.unwrap();
        fixture
            .run_sql("DROP TABLE dish; DROP TABLE menu; DROP TABLE buffet")
            .await;
    }
}

async fn a_taken_key_is_named<DB: Db>(fixture: Fixture<DB>) {
    let any_case = match is_mysql::<DB>() {
        true => "ALTER TABLE menu MODIFY title text COLLATE utf8mb4_general_ci",
        false => "CREATE UNIQUE INDEX any_case ON menu (tenant, lower(title))",
    };
    fixture.run_sql(&(tables::<DB>() + any_case)).await;
    add(&fixture, &mut menu("blue", 1, "secret")).await.unwrap();
    for title in ["SECRET", "secret"] {
        let error = add(&fixture, &mut menu("blue", 2, title))
            .await
            .unwrap_err();
        assert!(matches!(error, Error::Database { .. }) && error.constraint().is_some());
        assert_eq!(error.taken_key(), Some("id.tenant, title"));
        let text = format!("{error:?}");
        assert!(
            text.contains("is taken by another Menu") && !text.contains(title),
            "{text}"
        );
        let response = axum::response::IntoResponse::into_response(error);
        assert_eq!(response.status(), 409);
        assert_eq!(
            axum::body::to_bytes(response.into_body(), 100)
                .await
                .unwrap(),
            "`id.tenant, title` is already taken"
        );
        if !is_mysql::<DB>() {
            fixture.run_sql("DROP INDEX IF EXISTS any_case").await;
        }
    }
}

async fn doubtful_keys_and_shared_tables_are_reported<DB: Db>(fixture: Fixture<DB>) {
    let (log, _guard) = Log::record();
    fixture.run_sql(&tables::<DB>()).await;
    for (index, warning) in [
        ("tenant, lower(title)", "compares an expression"),
        ("abs(id)", "no unique index on `tenant`, `title`"),
    ] {
        fixture
            .run_sql(&format!(
                "DROP INDEX by_title; CREATE UNIQUE INDEX by_title ON menu ({index})"
            ))
            .await;
        log.clear();
        assert_tables_fit(&fixture, file!()).await;
        for warning in [warning, "both `buffet` and `menu`"] {
            assert_eq!(log.text().matches(warning).count(), 1, "{warning}");
        }
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_partitioned_table_has_each_id_once_and_a_rounded_decimal_is_refused() {
    let fixture = outbox_tests::postgres().await;
    let partitioned = "PRIMARY KEY (id, title)) PARTITION BY LIST (title); CREATE TABLE rest PARTITION OF menu DEFAULT";
    fixture
        .run_sql(
            &tables::<sqlx::Postgres>()
                .replace("PRIMARY KEY (id))", partitioned)
                .replace("REFERENCES menu", ""),
        )
        .await;
    assert_tables_fit(&fixture, file!()).await;
    let mut first = menu("blue", 1, "a");
    add(&fixture, &mut first).await.unwrap();
    assert!(matches!(
        add(&fixture, &mut menu("blue", 1, "b")).await,
        Err(Error::AlreadyExists { .. })
    ));
    for cents in [0, 1_000_000] {
        first.dishes[0].price = Cents(cents);
        save(&fixture, &mut first).await.unwrap();
    }
    first.dishes[0].price = Cents(155);
    let result = save(&fixture, &mut first).await;
    assert!(matches!(result, Err(Error::Unstorable(_))), "{result:?}");
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_policy_of_children_sees_their_new_aggregate() {
    let (fixture, role) = (
        outbox_tests::postgres().await,
        format!("tenant_{}", fastrand::u64(..)),
    );
    let policy = format!(
        "ALTER TABLE dish ENABLE ROW LEVEL SECURITY;
         CREATE POLICY own ON dish USING (EXISTS (SELECT FROM menu WHERE menu.id = menu_id));
         CREATE ROLE {role} IN ROLE pg_read_all_data, pg_write_all_data"
    );
    fixture
        .run_sql(&(tables::<sqlx::Postgres>() + &policy))
        .await;
    let mut uow = begin(&fixture).await;
    let as_tenant = sqlx::query("SELECT set_config('role', $1, true)").bind(&role);
    as_tenant
        .execute(uow.connection().await.unwrap())
        .await
        .unwrap();
    for (id, title) in [(2, "a"), (1, "b")] {
        uow.add(&mut menu("blue", id, title)).await.unwrap();
    }
    uow.commit().await.unwrap();
    assert_eq!(count(&fixture, "dish").await, 2);
    fixture.run_sql(&format!("DROP ROLE {role}")).await;
}
