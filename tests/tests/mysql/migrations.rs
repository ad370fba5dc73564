//! Each statement of a migration commits alone.

use futures_util::future::join_all;
use outbox_runtime::Outbox;
use outbox_tests::{TestDatabase, mysql};
use sqlx::{AssertSqlSafe, Executor, MySql, MySqlPool};

/// All columns and indexes, and the rows that the migrations insert.
async fn contents(pool: &MySqlPool) -> Vec<String> {
    let mut lines = Vec::new();
    for sql in [
        "SELECT concat_ws(' ', table_name, column_name, column_type, collation_name) FROM information_schema.columns
         WHERE table_schema = database()",
        "SELECT concat_ws(' ', table_name, index_name, column_name) FROM information_schema.statistics
         WHERE table_schema = database()",
        "SELECT concat_ws(' ', version, name, compatible_from) FROM outbox_migration",
        "SELECT count(*) FROM outbox_shard UNION ALL SELECT count(*) FROM outbox_slot",
    ] {
        lines.extend(MySql::texts(pool, sql).await);
    }
    lines.sort();
    lines
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn instances_can_migrate_at_once() {
    let (pool, _) = MySql::create().await;
    let outboxes = [(); 4].map(|()| Outbox::new("test", pool.clone()));
    for result in join_all(outboxes.iter().map(Outbox::migrate)).await {
        result.unwrap();
    }
    assert_eq!(contents(&pool).await, contents(&mysql().await.pool).await);
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_migration_without_the_privilege_alter_fails_and_continues_with_it() {
    let (pool, _) = MySql::create().await;
    let name = format!("user_{}", &uuid::Uuid::new_v4().simple().to_string()[..16]);
    let users = format!("{name}@'%', {name}@localhost");
    let create = AssertSqlSafe(format!("CREATE USER {users}"));
    pool.execute(create).await.unwrap();
    let earlier = "SELECT, INSERT, UPDATE, CREATE, REFERENCES, CREATE VIEW, DROP";
    for (privileges, expected) in [(earlier, &[23, 24, 25][..]), ("ALTER", &[])] {
        let grant = AssertSqlSafe(format!("GRANT {privileges} ON * TO {users}"));
        pool.execute(grant).await.unwrap();
        let options = (*pool.connect_options()).clone().username(&name);
        let outbox = Outbox::new("test", MySqlPool::connect_lazy_with(options));
        let error = outbox.migrate().await.err();
        let is_denied = format!("{error:?}").contains("ALTER command denied");
        assert_eq!(is_denied, !expected.is_empty(), "{error:?}");
        let missing = outbox.missing_migrations().await.unwrap();
        assert_eq!(
            Vec::from_iter(missing.iter().map(|one| one.version)),
            expected
        );
    }
}

mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "needs MySQL"]
    async fn a_migration_that_stops_after_any_statement_can_run_again() {
        let complete = mysql().await;
        let expected = contents(&complete.pool).await;
        let migrations = complete.outbox.migrations();
        let statements = Vec::from_iter(
            migrations
                .iter()
                .flat_map(|one| one.sql.split_inclusive(";\n")),
        );
        assert!(statements.len() > 20, "{statements:?}");
        for done in 1..=statements.len() {
            let (pool, _) = MySql::create().await;
            pool.execute(AssertSqlSafe(statements[..done].concat()))
                .await
                .unwrap();
            let outbox = Outbox::new("test", pool.clone());
            assert_eq!(
                outbox.check_migrations().await.is_ok(),
                done == statements.len(),
                "after {done} statements"
            );

            outbox.migrate().await.unwrap();
            assert_eq!(contents(&pool).await, expected, "after {done} statements");
            pool.close().await;
        }
    }
}
