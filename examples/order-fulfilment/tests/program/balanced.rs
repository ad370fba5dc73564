//! Complete runs of the program, after which all checks must succeed.

use crate::support::{PostgresDatabase, SqliteFile, balanced, program};
use serde_json::Value;

fn the_sample_balances_twice(url: &str) {
    let first = balanced(&mut program(url));
    assert_eq!(first["this_run"]["orders_placed"], 500);
    assert_eq!(first["this_run"]["relay_restarts"], 1);
    assert!(
        first["this_run"]["messages_repeated_on_purpose"]
            .as_u64()
            .unwrap()
            > 100
    );
    assert!(first["this_run"]["duplicates_absorbed"].as_u64().unwrap() > 100);
    let totals = &first["totals"];
    // The sample contains orders that fail in inventory and in payment, so both compensations are tested.
    for figure in [
        "stock_rejected",
        "payments_declined",
        "deadlines_missed",
        "payments_refunded",
        "stock_released",
        "orders_confirmed",
        "orders_cancelled",
        "payment_answers_lost",
        "payment_failures_stored",
    ] {
        assert!(totals[figure].as_u64().unwrap() > 5, "{figure}: {totals:#}");
    }

    let second = balanced(&mut program(url));
    assert_eq!(second["this_run"]["orders_placed"], 0);
    assert_eq!(second["this_run"]["orders_already_placed"], 500);
    assert_eq!(&second["totals"], totals);
}

fn concurrent_runs_share_the_work(url: &str) {
    let runs = std::thread::scope(|scope| {
        let runs = [(); 2].map(|()| scope.spawn(|| balanced(&mut program(url))));
        runs.map(|run| run.join().unwrap())
    });
    let placed = runs.map(|report| report["this_run"]["orders_placed"].as_u64().unwrap());
    assert_eq!(placed.iter().sum::<u64>(), 500);
}

#[test]
fn invalid_lines_are_reported_and_the_others_are_processed() {
    let file = SqliteFile::new();
    let folder = tempfile::tempdir().unwrap();
    let csv = folder.path().join("orders.csv");
    let text = "\u{feff}order_id,customer_id,sku,quantity,unit_price_cents\r\n\
        o1,c1,s1,2,100\r\n\
        o2,c1,s1,two,100\r\n\
        o1,c1,s1,2,100\r\n\
        o3,c1,s1,1,100\r\n";
    std::fs::write(&csv, text).unwrap();
    let output = program(&file.url())
        .arg("--orders")
        .arg(&csv)
        .output()
        .unwrap();
    let stderr = String::from_utf8(output.stderr.clone()).unwrap();
    assert!(
        stderr.contains("line 3, column quantity: it must be an integer"),
        "{stderr}"
    );
    assert!(
        stderr.contains("line 4, column order_id: duplicate order o1, see line 2"),
        "{stderr}"
    );

    let report = crate::support::report(&output);
    assert_eq!(report["balanced"], true, "{report:#}");
    assert_eq!(report["this_run"]["orders_read"], 4);
    assert_eq!(report["this_run"]["orders_rejected"], 2);
    assert_eq!(report["this_run"]["orders_placed"], 2);
    assert_eq!(report["rejected_lines"][0]["line"], 3);
    assert_eq!(report["rejected_lines"][0]["column"], "quantity");
}

#[test]
fn an_existing_order_with_other_values_is_rejected() {
    let file = SqliteFile::new();
    let folder = tempfile::tempdir().unwrap();
    let csv = folder.path().join("orders.csv");
    let run = |lines: &str| -> Value {
        std::fs::write(
            &csv,
            format!("order_id,customer_id,sku,quantity,unit_price_cents\n{lines}"),
        )
        .unwrap();
        balanced(program(&file.url()).arg("--orders").arg(&csv))
    };
    run("o1,c1,s1,2,100\n");
    let report = run("o1,c1,s1,3,100\no2,c1,s1,1,100\n");
    assert_eq!(report["this_run"]["orders_rejected"], 1);
    assert_eq!(report["this_run"]["orders_placed"], 1);
    assert_eq!(report["totals"]["captured_cents"], 300);
}

#[test]
fn the_tables_contain_all_figures() {
    let file = SqliteFile::new();
    let csv = tempfile::NamedTempFile::new().unwrap();
    let orders = "order_id,customer_id,sku,quantity,unit_price_cents\no1,c1,s1,2,100\n";
    std::fs::write(&csv, orders).unwrap();
    let output = std::process::Command::new(env!("CARGO_BIN_EXE_order-fulfilment"))
        .args(["--database", &file.url()])
        .arg("--orders")
        .arg(csv.path())
        .output()
        .unwrap();
    let stdout = String::from_utf8(output.stdout).unwrap();
    for figure in [
        "orders read",
        "orders rejected",
        "orders placed",
        "orders paid",
        "orders reserved",
        "cancelled",
        "events committed",
        "events published",
        "events handled",
        "duplicates absorbed",
        "All checks succeeded.",
    ] {
        assert!(stdout.contains(figure), "{figure} is missing in\n{stdout}");
    }
    assert!(output.status.success());
}

mod slow {
    use super::*;

    #[test]
    fn the_sample_balances_in_two_runs_on_sqlite() {
        let file = SqliteFile::new();
        the_sample_balances_twice(&file.url());
    }

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn the_sample_balances_in_two_runs_on_postgres() {
        let database = PostgresDatabase::new().await;
        the_sample_balances_twice(&database.url());
        database.drop().await;
    }

    #[cfg(feature = "mysql")]
    #[tokio::test]
    #[ignore = "needs MySQL"]
    async fn the_sample_balances_in_two_runs_on_mysql() {
        crate::support::on_mysql(the_sample_balances_twice).await;
    }

    #[test]
    fn concurrent_runs_share_the_work_on_sqlite() {
        let file = SqliteFile::new();
        concurrent_runs_share_the_work(&file.url());
    }

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn concurrent_runs_share_the_work_on_postgres() {
        let database = PostgresDatabase::new().await;
        concurrent_runs_share_the_work(&database.url());
        database.drop().await;
    }

    #[cfg(feature = "mysql")]
    #[tokio::test]
    #[ignore = "needs MySQL"]
    async fn concurrent_runs_share_the_work_on_mysql() {
        crate::support::on_mysql(concurrent_runs_share_the_work).await;
    }

    #[test]
    fn duplicates_and_relay_restarts_have_no_effect() {
        let file = SqliteFile::new();
        let report =
            balanced(program(&file.url()).args(["--duplicates", "1", "--relay-restarts", "5"]));
        assert_eq!(report["this_run"]["relay_restarts"], 5);
        assert_eq!(report["this_run"]["orders_placed"], 500);
    }

    #[test]
    fn the_checks_find_wrong_entries_of_the_payment_server() {
        let file = SqliteFile::new();
        let csv = tempfile::NamedTempFile::new().unwrap();
        let orders = "order_id,customer_id,sku,quantity,unit_price_cents\n\
            o1,c1,s1,2,100\no2,c2,s1,1,100\n";
        std::fs::write(&csv, orders).unwrap();
        let mut command = program(&file.url());
        command
            .args(["--relay-restarts", "0", "--late-every", "3", "--orders"])
            .arg(csv.path());
        balanced(&mut command);
        let book = std::fs::read_to_string(file.book()).unwrap();
        // Two charges and a refund. Each of them is removed, and then duplicated.
        assert_eq!(book.lines().count(), 3);
        for line in book.split_inclusive('\n') {
            for wrong in [book.replace(line, ""), format!("{book}{line}")] {
                std::fs::write(file.book(), &wrong).unwrap();
                let report = crate::support::report(&command.output().unwrap());
                let checks = report["checks"].as_array().unwrap().iter();
                let failed = checks.filter(|check| check["balanced"] == false);
                assert_eq!(failed.count(), 2, "a sum and an order: {wrong}{report:#}");
            }
        }
    }

    /// Changes rows in the database, to test that the checks can fail.
    #[tokio::test]
    async fn the_checks_find_wrong_rows() {
        let folder = tempfile::tempdir().unwrap();
        let csv = folder.path().join("orders.csv");
        let orders = "order_id,customer_id,sku,quantity,unit_price_cents\n\
            o1,c1,s1,2,100\no2,c1,s1,3,100\no3,c2,s1,1,100\n";
        std::fs::write(&csv, orders).unwrap();
        for (falsify, noticed) in [
            (
                "UPDATE inventory_stock SET on_hand = on_hand - 1",
                "removed from stock",
            ),
            (
                "UPDATE payment_accounts SET spent_cents = spent_cents + 1 WHERE customer_id = 'c1'",
                "spent on accounts",
            ),
            (
                "UPDATE ordering_orders SET status = 'cancelled' WHERE id = 'o1'",
                "orders paid",
            ),
            (
                "UPDATE ordering_orders SET status = 'placed' WHERE id = 'o3'",
                "confirmed + cancelled",
            ),
            (
                "UPDATE ordering_orders SET version = version + 1 WHERE id = 'o1'",
                "changes of orders",
            ),
            (
                "UPDATE inbox_saga SET status = 'running' WHERE id = 'o1'",
                "sagas that have not ended",
            ),
            (
                "DELETE FROM outbox_message WHERE event_type = 'PaymentRefunded'",
                "captured - refunded",
            ),
            (
                "DELETE FROM inbox_message WHERE event_type = 'RefundWanted'",
                "inbox rows",
            ),
            (
                "UPDATE inbox_message SET message_id = randomblob(16) WHERE event_type = 'RefundWanted'",
                "handled twice",
            ),
        ] {
            let file = SqliteFile::new();
            let run = || {
                let mut command = program(&file.url());
                command.arg("--orders").arg(&csv).args([
                    "--relay-restarts",
                    "0",
                    "--late-every",
                    "4",
                ]);
                command
            };
            balanced(&mut run());
            let pool = sqlx::SqlitePool::connect(&file.url()).await.unwrap();
            sqlx::query(falsify).execute(&pool).await.unwrap();
            pool.close().await;

            // The program prints no report if it times out before it has looked up all orders.
            let output = run().args(["--timeout", "5"]).output().unwrap();
            let report = crate::support::report(&output);
            assert_eq!(output.status.code(), Some(1), "{falsify}: {report:#}");
            let mut checks = report["checks"].as_array().unwrap().iter();
            assert!(
                checks.any(|check| check["balanced"] == false
                    && check["name"].as_str().unwrap().contains(noticed)),
                "{falsify}: {report:#}"
            );
        }
    }
}
