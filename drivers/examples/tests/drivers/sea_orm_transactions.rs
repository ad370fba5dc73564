//! Failed and cancelled statements of SeaORM, in a unit of work and in its own transaction.

use driver_examples::ItemAdded;
use driver_examples::entities::order;
use outbox_runtime::prelude::*;
use outbox_sea_orm::{Connection, connection};
use outbox_test_support::eventually;
use sea_orm::{
    ActiveModelTrait, ConnectionTrait, DatabaseConnection, EntityTrait, SqlErr, Statement,
    TransactionTrait,
};
use sqlx::sqlite::SqliteConnectOptions;
use sqlx::{AssertSqlSafe, Executor, MySql, MySqlPool, Sqlite, SqlitePool};
use tempfile::TempDir;

use crate::database::{Schema, TABLES};

/// Fails, and ends a transaction of SQLite.
const ENDS_TRANSACTION: &str = "INSERT OR ROLLBACK INTO invoices VALUES (1), (1)";

async fn sqlite() -> (Outbox<Sqlite>, DatabaseConnection, TempDir) {
    let folder = tempfile::tempdir().unwrap();
    let options = SqliteConnectOptions::new().filename(folder.path().join("shop.db"));
    let pool = SqlitePool::connect_with(options.create_if_missing(true));
    let outbox = Outbox::new("shop", pool.await.unwrap());
    outbox.migrate().await.unwrap();
    let db = DatabaseConnection::from(outbox.pool().clone());
    db.execute_unprepared(TABLES).await.unwrap();
    (outbox, db, folder)
}

async fn mysql(test: &str) -> (Outbox<MySql>, DatabaseConnection) {
    let name = format!("{test}_{}", std::process::id());
    let server = MySqlPool::connect_lazy(&outbox_test_support::mysql_url()).unwrap();
    let create = format!("CREATE DATABASE {name}; USE {name}; {TABLES}");
    server.execute(AssertSqlSafe(create)).await.unwrap();
    let pool = MySqlPool::connect_lazy_with((*server.connect_options()).clone().database(&name));
    let outbox = Outbox::new("shop", pool.clone());
    outbox.migrate().await.unwrap();
    (outbox, pool.into())
}

/// The numbers of orders and events.
async fn stored(db: &DatabaseConnection) -> (i64, i64) {
    let sql = "SELECT (SELECT count(*) FROM orders) AS orders, (SELECT count(*) FROM outbox_message) AS events";
    let query = Statement::from_string(db.get_database_backend(), sql);
    let row = db.query_one_raw(query).await.unwrap().unwrap();
    row.try_get_many_by_index().unwrap()
}

/// A unit of work with an order and an event.
async fn begin<DB: Backend>(outbox: &Outbox<DB>, id: i64) -> UnitOfWork<'static, DB>
where
    for<'a> Connection<'a, DB>: ConnectionTrait,
{
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    let db = connection(&mut uow).await.unwrap();
    order::new(id).insert(&db).await.unwrap();
    let event = ItemAdded { cents: 1 };
    uow.raise_for("Order", id, 1, event).unwrap();
    uow
}

async fn entities_commit_with_events<DB: Backend>(outbox: &Outbox<DB>, pool: &DatabaseConnection)
where
    for<'a> Connection<'a, DB>: ConnectionTrait,
{
    begin(outbox, 1).await.rollback().await.unwrap();
    assert_eq!(stored(pool).await, (0, 0));

    let mut uow = begin(outbox, 1).await;
    let db = connection(&mut uow).await.unwrap();
    let (second, third) = tokio::join!(order::new(2).insert(&db), order::new(3).insert(&db));
    assert_eq!((second.unwrap().id, third.unwrap().id), (2, 3));
    let deleted = order::Entity::delete_by_id(2).exec(&db).await.unwrap();
    assert_eq!(deleted.rows_affected, 1);
    assert_eq!(order::Entity::find_by_id(2).one(&db).await.unwrap(), None);
    assert_eq!(order::Entity::find().all(&db).await.unwrap().len(), 2);
    uow.commit().await.unwrap();
    assert_eq!(stored(pool).await, (2, 1));

    let mut uow = begin(outbox, 4).await;
    let db = connection(&mut uow).await.unwrap();
    let error = order::new(4).insert(&db).await.unwrap_err().sql_err();
    assert!(matches!(error, Some(SqlErr::UniqueConstraintViolation(_))));
    uow.rollback().await.unwrap();
}

#[tokio::test]
async fn entities_commit_with_events_on_sqlite() {
    let (outbox, db, _folder) = sqlite().await;
    entities_commit_with_events(&outbox, &db).await;
}

#[tokio::test]
async fn entities_commit_with_events_on_postgres() {
    let outbox = Schema::new("entities").await.outbox;
    entities_commit_with_events(&outbox, &outbox.pool().clone().into()).await;
}

#[tokio::test]
async fn entities_commit_with_events_on_mysql() {
    let (outbox, db) = mysql("entities").await;
    entities_commit_with_events(&outbox, &db).await;
}

async fn an_ignored_failure_forbids_the_commit<DB: Backend>(
    outbox: &Outbox<DB>,
    pool: &DatabaseConnection,
    failing: &str,
) where
    for<'a> Connection<'a, DB>: ConnectionTrait,
{
    let mut uow = begin(outbox, 1).await;
    let db = connection(&mut uow).await.unwrap();
    db.execute_unprepared(failing).await.unwrap_err();
    uow.commit().await.unwrap_err();
    assert_eq!(stored(pool).await, (0, 0));

    for is_failing in [true, false] {
        let transaction = pool.begin().await.unwrap();
        order::new(1).insert(&transaction).await.unwrap();
        if is_failing {
            transaction.execute_unprepared(failing).await.unwrap_err();
        }
        let events = outbox.statement(MessageContext::new());
        let events = events.raise_for("Order", 1, 1, ItemAdded { cents: 1 });
        let result = outbox_sea_orm::commit(outbox, transaction, events.build().unwrap()).await;
        assert_eq!(result.is_err(), is_failing, "{result:?}");
        let rows = i64::from(!is_failing);
        assert_eq!(stored(pool).await, (rows, rows));
    }
}

#[tokio::test]
async fn an_ignored_failure_forbids_the_commit_on_sqlite() {
    let (outbox, db, _folder) = sqlite().await;
    an_ignored_failure_forbids_the_commit(&outbox, &db, ENDS_TRANSACTION).await;
}

#[tokio::test]
async fn an_ignored_failure_forbids_the_commit_on_postgres() {
    let outbox = Schema::new("failure").await.outbox;
    let db = outbox.pool().clone().into();
    an_ignored_failure_forbids_the_commit(&outbox, &db, "SELECT 1 / 0").await;
}

#[tokio::test]
async fn an_ignored_failure_forbids_the_commit_on_mysql() {
    let (outbox, db) = mysql("failure").await;
    // Like a deadlock, it fails and ends the transaction.
    an_ignored_failure_forbids_the_commit(&outbox, &db, "ROLLBACK; SELECT missing").await;
}

/// The statement waits for a lock when it is cancelled. The server continues it, and it fails.
#[tokio::test]
async fn a_cancelled_statement_that_fails_forbids_the_commit() {
    let schema = Schema::new("cancelled").await;
    let pool = DatabaseConnection::from(schema.outbox.pool().clone());
    for uses_sea_orm in [true, false] {
        let other = pool.begin().await.unwrap();
        order::new(2).insert(&other).await.unwrap();
        let mut uow = begin(&schema.outbox, 1).await;
        let insert = "INSERT INTO orders VALUES (2, 0, 1) -- is cancelled";
        let statement = async {
            if uses_sea_orm {
                let db = connection(&mut uow).await.unwrap();
                db.execute_unprepared(insert).await.is_ok()
            } else {
                let connection = uow.connection().await.unwrap();
                sqlx::raw_sql(insert).execute(connection).await.is_ok()
            }
        };
        let waiting = "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND query LIKE '%is cancelled'";
        tokio::select! {
            _ = statement => panic!("the statement did not wait"),
            () = async { eventually!(schema.numbers(waiting).await == [1]) } => {}
        }
        other.commit().await.unwrap();
        uow.commit().await.unwrap_err();
        assert_eq!(stored(&pool).await, (1, 0));
        schema.run("DELETE FROM orders").await;
    }
}
