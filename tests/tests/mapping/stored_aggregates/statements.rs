//! What a check costs the server, and how many rows it keeps in memory.

use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use tokio::runtime::Handle;
use tokio::task::block_in_place;

use super::{Claim, adds_up, check, create};
use crate::statements::counted;

on_each_database!(
    #[mysql]
    many_children_make_a_page_smaller
);

async fn many_children_make_a_page_smaller<DB: TestDatabase + Stores<Claim>>(fixture: Fixture<DB>) {
    create(&fixture, 600).await;
    let children = "
        INSERT INTO damage SELECT id, n + 2, 'open', 0, NULL FROM claim, numbers WHERE id BETWEEN 200 AND 219 AND n <= 500;
        INSERT INTO damage SELECT 400, n + 2, 'open', 0, NULL FROM numbers WHERE n <= 8200";
    fixture.run_sql(children).await;
    // Each page has another total. For each, this counts its aggregates and its rows.
    let (mut pages, mut total) = (Vec::new(), 0);
    let rule = |claim: &Claim| {
        if std::mem::replace(&mut total, claim.cents) != claim.cents {
            pages.push((0, 0));
            let change = fixture.run_sql("UPDATE claim SET cents = cents + 1");
            block_in_place(|| Handle::current().block_on(change));
        }
        let (aggregates, rows) = pages.last_mut().unwrap();
        *aggregates += 1;
        *rows += 1 + claim.damages.len();
        Ok(())
    };
    let report = check(&fixture, rule).await;
    assert_eq!((report.is_ok(), report.checked()), (true, 600));
    let all_rows: usize = pages.iter().map(|(_, rows)| rows).sum();
    assert_eq!(all_rows, 600 * 4 + 20 * 500 + 8_200);
    pages.retain(|(_, rows)| *rows >= 8_192);
    assert_eq!(pages, [(1, 8_204)]);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_page_is_one_statement_on_postgres_even_if_each_row_fails() {
    let (fixture, trips) = counted(&outbox_tests::postgres().await).await;
    create(&fixture, 3_000).await;
    // It prepares the statements.
    assert!(check(&fixture, adds_up).await.is_ok());
    let mut counts = Vec::new();
    for change in [
        "UPDATE claim SET cents = 3",
        "UPDATE damage SET phase = claim_id",
        "DELETE FROM claim WHERE id > 100",
    ] {
        fixture.run_sql(change).await;
        trips.take();
        let report = check(&fixture, adds_up).await;
        counts.push((report.is_ok(), trips.take()));
    }
    // Seven pages, and then one. The other statements read the catalog, and test row-level security.
    assert_eq!(counts, [(true, 14), (false, 14), (false, 8)]);
}

#[cfg(feature = "mysql")]
#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_page_is_one_statement_on_mysql_and_reads_only_its_rows() {
    use super::{NUMBERS, Seat, with_one_connection};

    let fixture = with_one_connection(&outbox_tests::mysql().await).await;
    let seats = "
        CREATE TABLE checked_seat (place bigint, line text, label text, version bigint, PRIMARY KEY (line, place));
        INSERT INTO checked_seat SELECT n, 'A-', 'x', 1 FROM numbers";
    fixture.run_sql(&[NUMBERS, seats].concat()).await;
    let status = async |name: &str| {
        let sql = sqlx::AssertSqlSafe(format!("SHOW SESSION STATUS LIKE '{name}'"));
        let row = sqlx::raw_sql(sql).fetch_one(&fixture.pool).await.unwrap();
        sqlx::Row::get::<String, _>(&row, 1).parse::<i64>().unwrap()
    };
    let mut costs = Vec::new();
    // After a `TRUNCATE`, MySQL would prepare a statement again, and count it twice.
    for change in ["DO 0", "DELETE FROM checked_seat"] {
        fixture.run_sql(change).await;
        let before = (
            status("Com_stmt_execute").await,
            status("Handler_read_next").await,
        );
        let report = check(&fixture, |_: &Seat| Ok(())).await;
        let after = (
            status("Com_stmt_execute").await,
            status("Handler_read_next").await,
        );
        costs.push((report.checked(), after.0 - before.0, after.1 - before.1));
    }
    let (full, empty) = (costs[0], costs[1]);
    // Six pages instead of one.
    assert_eq!((full.0, full.1 - empty.1), (10_000, 5));
    assert!((9_000..11_000).contains(&(full.2 - empty.2)), "{costs:?}");
}
