//! Settings, privileges and tables as an existing database has them.

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_servers::{Kind, Server};
use outbox_tests::{Fixture, mysql, mysql_on};
use sqlx::mysql::MySqlPoolOptions;
use sqlx::{Executor, MySql, MySqlPool};

use crate::{begin, connect_options, refusal};

#[aggregate(table = "cart", unique(status))]
pub struct Cart {
    #[aggregate(generated)]
    id: i64,
    pub status: String,
    #[aggregate(children = "item", unordered)]
    pub items: Vec<Item>,
    root: AggregateRoot,
}

#[entity]
pub struct Item {
    #[entity(generated)]
    id: i64,
    pub quantity: i64,
}

#[aggregate(table = "members")]
pub struct Member {
    id: String,
    #[aggregate(children = "member_role", column = "role", unordered)]
    roles: Vec<String>,
    root: AggregateRoot,
}

#[domain_event(version = 1, key = "{key}")]
pub struct Expired {
    pub key: String,
}

/// Has the open cart 1, with a quantity of 1.
pub async fn shop() -> Fixture<MySql> {
    let fixture = mysql().await;
    let tables = "
        CREATE TABLE cart (id BIGINT AUTO_INCREMENT PRIMARY KEY, status VARCHAR(8) NOT NULL, version BIGINT NOT NULL);
        CREATE TABLE item (id BIGINT AUTO_INCREMENT PRIMARY KEY, cart_id BIGINT NOT NULL, quantity INT NOT NULL, INDEX (cart_id));
        CREATE TABLE members (id VARCHAR(8) PRIMARY KEY, version BIGINT NOT NULL) COLLATE utf8mb4_general_ci;
        CREATE TABLE member_role (member_id VARCHAR(8), role VARCHAR(8)) COLLATE utf8mb4_general_ci;
        INSERT INTO cart VALUES (1, 'open', 1); INSERT INTO item VALUES (1, 1, 1);
        INSERT INTO members VALUES ('mira', 1), ('noor', 1)";
    fixture.pool.execute(tables).await.unwrap();
    fixture
}

pub fn cart(id: i64, status: &str) -> Cart {
    Cart {
        id,
        status: status.to_owned(),
        items: Vec::new(),
        root: AggregateRoot::new(),
    }
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn no_value_is_cut_without_a_strict_mode() {
    let fixture = shop().await;
    let options = MySqlPoolOptions::new().after_connect(|connection, _| {
        Box::pin(async move { connection.execute("SET sql_mode = ''").await.map(drop) })
    });
    let outbox = Outbox::new("test", options.connect_lazy_with(connect_options(&fixture)));
    let write = async |mut uow: UnitOfWork<'_, MySql>, (status, quantity)| {
        let mut cart = cart(2, status);
        cart.items.extend((2..11).map(|id| Item { id, quantity }));
        uow.add(&mut cart).await?;
        uow.raise(Expired {
            key: "k".to_owned(),
        })?;
        uow.commit().await
    };
    for values in [("confidential", 1), ("new", i64::MAX)] {
        let error = format!(
            "{:?}",
            write(begin(&outbox).await, values).await.unwrap_err()
        );
        assert!(
            error.contains("does not fit") && !error.contains("confiden"),
            "{error}"
        );
        let mut transaction = outbox.pool().begin().await.unwrap();
        let joined = outbox.join(&mut transaction, MessageContext::new()).await;
        write(joined.unwrap(), values).await.unwrap_err();
        transaction.commit().await.unwrap();
    }
    write(begin(&outbox).await, ("new", 1)).await.unwrap();
    assert_eq!(fixture.events().await, 1);
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_retry_takes_other_ids_than_auto_increment() {
    let fixture = shop().await;
    for other in [
        "INSERT INTO cart VALUES (NULL, 'old', 1)",
        "INSERT INTO item VALUES (NULL, 1, 1)",
    ] {
        let place = || async {
            let mut uow = begin(&fixture.outbox).await;
            let mut cart = cart(uow.next_id::<Cart>().await?, "new");
            cart.items.push(Item {
                id: uow.next_id::<Item>().await?,
                quantity: 1,
            });
            fixture.pool.execute(other).await?;
            uow.add(&mut cart).await?;
            uow.commit().await
        };
        fixture.outbox.retry(place).await.unwrap();
    }
    let mut uow = begin(&fixture.outbox).await;
    uow.add(&mut cart(1, "again")).await.unwrap();
    assert!(matches!(
        uow.commit().await,
        Err(Error::AlreadyExists { .. })
    ));
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_save_follows_a_trigger_that_its_user_does_not_see() {
    let fixture = shop().await;
    let name = format!("user_{}", &uuid::Uuid::new_v4().simple().to_string()[..16]);
    let users = format!("{name}@'%', {name}@localhost");
    let setup = format!(
        "CREATE USER {users}; GRANT SELECT, INSERT, UPDATE, DELETE ON * TO {users};
         CREATE TRIGGER item_version AFTER UPDATE ON item FOR EACH ROW UPDATE cart SET version = version + 1"
    );
    fixture
        .pool
        .execute(sqlx::AssertSqlSafe(setup))
        .await
        .unwrap();
    let pool = MySqlPool::connect_lazy_with(connect_options(&fixture).username(&name));
    let mut uow = begin(&Outbox::new("test", pool)).await;
    let mut cart = uow.get::<Cart>(&1).await.unwrap();
    for _ in 0..2 {
        cart.items[0].quantity += 1;
        uow.save(&mut cart).await.unwrap();
    }
    uow.commit().await.unwrap();
    fixture.run_sql(&format!("DROP USER {users}")).await;
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn each_load_accepts_another_spelling_of_an_id() {
    let fixture = shop().await;
    let ids = |all: Result<Vec<Member>>| Vec::from_iter(all.unwrap().into_iter().map(|one| one.id));
    let mut uow = begin(&fixture.outbox).await;
    assert_eq!(
        ids(uow.get_many(&["NOOR".to_owned(), "mira".to_owned()]).await),
        ["noor", "mira"]
    );
    let query = sqlx::query(
        "SELECT 'x' UNION ALL SELECT 'Noor' UNION ALL SELECT 'NOOR' UNION ALL SELECT 'mira'",
    );
    assert_eq!(ids(uow.find_all(query).await), ["noor", "mira"]);
    let twice = uow
        .get_many::<Member>(&["mira".to_owned(), "Mira".to_owned()])
        .await;
    assert!(matches!(twice, Err(Error::RepeatedId { .. })));
    for role in ["a", "b"] {
        uow.update(&"Mira".to_owned(), |one: &mut Member| {
            one.roles.push(role.to_owned())
        })
        .await
        .unwrap();
    }
    uow.commit().await.unwrap();
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_function_in_a_query_can_change_its_aggregates() {
    let fixture = shop().await;
    let function = "CREATE FUNCTION claim() RETURNS BIGINT BEGIN UPDATE cart SET version = version + 1; RETURN 1; END";
    fixture.pool.execute(function).await.unwrap();
    let mut uow = begin(&fixture.outbox).await;
    assert_eq!(
        uow.find_all::<Cart>(sqlx::query("SELECT claim()"))
            .await
            .unwrap()
            .len(),
        1
    );
    assert_eq!(fixture.number("SELECT version FROM cart").await, 2);
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn collations_that_prevent_each_load_are_refused_at_startup() {
    let fixture = shop().await;
    let app = || {
        App::new(fixture.outbox.clone())
            .broker(InProcessBroker::new())
            .without_consumers()
    };
    // The tables of other aggregates are missing.
    assert!(!refusal(app()).await.contains("different collations"));
    fixture
        .run_sql(
            "ALTER TABLE member_role CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_unicode_ci",
        )
        .await;
    assert!(
        refusal(app())
            .await
            .contains("`member_role.member_id` have different collations")
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs MySQL"]
async fn the_check_reports_missing_slots_and_early_visible_commits() {
    let server = tokio::task::block_in_place(|| Server::start(Kind::MySql)).unwrap();
    let fixture = mysql_on(server.url()).await;
    let semi_sync = match fixture.texts("SELECT version()").await[0].contains("MariaDB") {
        true => "SET GLOBAL rpl_semi_sync_master_enabled = ON",
        false => "INSTALL PLUGIN rpl_semi_sync_source SONAME 'semisync_source.so';
            SET GLOBAL rpl_semi_sync_source_wait_point = AFTER_COMMIT, GLOBAL rpl_semi_sync_source_enabled = ON",
    };
    let has = async |code| {
        fixture
            .outbox
            .operations()
            .check_database()
            .await
            .unwrap()
            .findings
            .iter()
            .any(|one| one.code == code)
    };
    for (code, cause) in [
        ("missing_slots", "DELETE FROM outbox_slot WHERE slot = 7"),
        ("semi_sync", semi_sync),
    ] {
        assert!(!has(code).await, "{code}");
        fixture.pool.execute(cause).await.unwrap();
        assert!(has(code).await, "{code}");
    }
}
