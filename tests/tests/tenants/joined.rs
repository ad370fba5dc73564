//! A unit of work leaves the settings of the user's transaction as they were.

use outbox_runtime::prelude::*;
use outbox_tests::postgres;
use sqlx::{PgConnection, Postgres};

use crate::isolation::{Audited, Stock, TABLES, with_policies};
use crate::shop::{nobody, of, tenants};

#[derive(Debug, Clone, Copy, PartialEq)]
enum Outcome {
    Raised,
    Committed,
    DroppedAfterLoad,
    DroppedAfterQuery,
    NotFound,
    Conflict,
    RolledBackToSavepoint,
    OwnSqlCommitted,
    OwnSqlRolledBack,
}

const OUTCOMES: [Outcome; 9] = {
    use Outcome::*;
    [
        Raised,
        Committed,
        DroppedAfterLoad,
        DroppedAfterQuery,
        NotFound,
        Conflict,
        RolledBackToSavepoint,
        OwnSqlCommitted,
        OwnSqlRolledBack,
    ]
};

async fn settings(connection: &mut PgConnection) -> String {
    let sql = "SELECT concat(current_setting('app.tenant', true), current_setting('search_path'),
        current_setting('row_security'), current_setting('lock_timeout'))";
    sqlx::query_scalar(sql).fetch_one(connection).await.unwrap()
}

/// Green's stock 2 has 20 units, and blue's stock 1 has 10.
async fn play(mut uow: UnitOfWork<'_, Postgres>, outcome: Outcome) -> Result<()> {
    match outcome {
        Outcome::Raised => {
            uow.raise(Audited {})?;
            uow.commit().await?;
        }
        Outcome::Committed => {
            uow.update(&2, |stock: &mut Stock| stock.units += 1).await?;
            uow.commit().await?;
        }
        Outcome::DroppedAfterLoad => assert_eq!(uow.get::<Stock>(&2).await?.units, 20),
        Outcome::DroppedAfterQuery => {
            let ids = sqlx::query("SELECT id FROM stock");
            assert_eq!(uow.find_all::<Stock>(ids).await?.len(), 1);
        }
        Outcome::NotFound => assert!(uow.get::<Stock>(&1).await.is_err()),
        Outcome::Conflict => {
            let root = AggregateRoot::new();
            uow.add(&mut Stock {
                id: 2,
                units: 0,
                root,
            })
            .await?;
            assert!(matches!(
                uow.commit().await,
                Err(Error::AlreadyExists { .. })
            ));
        }
        Outcome::RolledBackToSavepoint => {
            let savepoint = uow.savepoint().await?;
            let failing = sqlx::query("SELECT 1 / 0");
            assert!(uow.find_all::<Stock>(failing).await.is_err());
            uow.rollback_to(savepoint).await?;
            assert_eq!(uow.get::<Stock>(&2).await?.units, 20);
        }
        Outcome::OwnSqlCommitted | Outcome::OwnSqlRolledBack => {
            let query = sqlx::query_scalar::<_, i64>("SELECT sum(units)::bigint FROM stock");
            assert_eq!(query.fetch_one(uow.connection().await?).await?, 20);
            match outcome {
                Outcome::OwnSqlCommitted => uow.commit().await?,
                _ => uow.rollback().await?,
            }
        }
    }
    Ok(())
}

/// `begins` has the transactions without a tenant, of blue and of green.
async fn check(outbox: Outbox<Postgres>, begins: [&'static str; 3]) {
    for (begin, is_blue) in begins.into_iter().zip([false, true, false]) {
        let mut transaction = outbox.pool().begin_with(begin).await.unwrap();
        let before = settings(&mut transaction).await;
        let mut uow = outbox.join(&mut transaction, nobody()).await.unwrap();
        uow.raise(Audited {}).unwrap();
        uow.commit().await.unwrap();
        assert_eq!(settings(&mut transaction).await, before);
        transaction.rollback().await.unwrap();
        for outcome in OUTCOMES {
            let mut transaction = outbox.pool().begin_with(begin).await.unwrap();
            let uow = outbox.join(&mut transaction, of("green")).await.unwrap();
            let has_own_sql = matches!(
                outcome,
                Outcome::OwnSqlCommitted | Outcome::OwnSqlRolledBack
            );
            match play(uow, outcome).await {
                Err(Error::Isolation(_)) if is_blue && has_own_sql => {}
                Ok(()) if !(is_blue && has_own_sql) => {}
                result => panic!("{begin}, {outcome:?}: {result:?}"),
            }
            assert_eq!(
                settings(&mut transaction).await,
                before,
                "{begin}, {outcome:?}"
            );
            transaction.rollback().await.unwrap();
        }
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_setting_stays_after_each_outcome() {
    let fixture = postgres().await;
    let builder = Outbox::builder("test", with_policies(&fixture).await);
    fixture
        .run_sql("INSERT INTO stock VALUES (1, 10, 1, 'blue'), (2, 20, 1, 'green')")
        .await;
    let outbox = builder.tenants(tenants().setting("app.tenant")).build();
    let begins = [
        "BEGIN; SET LOCAL row_security = off",
        "BEGIN; SET LOCAL app.tenant = 'blue'",
        "BEGIN; SET LOCAL app.tenant = 'green'",
    ];
    check(outbox.unwrap(), begins).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_search_path_stays_after_each_outcome() {
    let fixture = postgres().await;
    for (tenant, id) in [("blue", 1), ("green", 2)] {
        let schema = format!(
            "BEGIN; CREATE SCHEMA t_{tenant}; SET LOCAL search_path = t_{tenant}; {TABLES}
             INSERT INTO stock VALUES ({id}, {id}0, 1); COMMIT"
        );
        fixture.run_sql(&schema).await;
    }
    let builder = Outbox::builder("test", fixture.pool.clone()).schema("public");
    let outbox = builder.tenants(tenants().schemas("t_", "blue")).build();
    let begins = [
        "BEGIN",
        "BEGIN; SET LOCAL search_path = t_blue",
        "BEGIN; SET LOCAL search_path = t_green, public",
    ];
    check(outbox.unwrap(), begins).await;
}
