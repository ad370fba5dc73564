//! The startup check of a composite id, and of children that refer to another column than the id.

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::steps::{assert_tables_fit, is_mysql, is_postgres, startup_problems};

on_each_database!(
    #[slow]
    references_and_composite_ids_need_a_unique_index
);

#[value_object(id)]
#[derive(Debug, Clone)]
pub struct VoyageId {
    carrier: String,
    number: i64,
}

#[entity]
pub struct PortCall {
    id: i64,
    port: String,
}

#[aggregate(table = "voyage")]
#[allow(dead_code, reason = "only its tables are checked")]
pub struct Voyage {
    #[aggregate(id, embed)]
    id: VoyageId,
    #[aggregate(
        children = "port_call",
        parent = "voyage_row",
        references = "row_id",
        order_by = "arrival"
    )]
    calls: Vec<PortCall>,
    root: AggregateRoot,
}

const TABLES: &str = "
    DROP TABLE IF EXISTS port_call;
    DROP TABLE IF EXISTS voyage;
    CREATE TABLE voyage (
        row_id bigint NOT NULL, carrier text NOT NULL, number bigint NOT NULL, version bigint NOT NULL,
        PRIMARY KEY (carrier, number));
    CREATE UNIQUE INDEX by_row ON voyage (row_id);
    CREATE TABLE port_call (
        voyage_row bigint NOT NULL, id bigint, port text NOT NULL, arrival bigint NOT NULL,
        PRIMARY KEY (voyage_row, id))";

const SHARED: &str =
    "no unique index on `row_id`, so two aggregates can share the children in `port_call`";

async fn references_and_composite_ids_need_a_unique_index<DB: TestDatabase>(fixture: Fixture<DB>) {
    fixture.run_sql(TABLES).await;
    assert_tables_fit(&fixture, file!()).await;
    // A part of the right tables, its replacement, and a part of the report.
    let mut mistakes = vec![
        ("UNIQUE INDEX", "INDEX", SHARED),
        ("(row_id)", "(row_id, carrier)", SHARED),
        ("(row_id)", "(row_id) WHERE number > 0", SHARED),
        ("row_id", "other_id", "no column(s) `row_id`"),
        ("arrival", "departure", "no column(s) `arrival`"),
        (
            "(carrier, number)",
            "(carrier, number, row_id)",
            "no unique index on `carrier`, `number` alone",
        ),
    ];
    // MySQL has no partial indexes.
    mistakes.retain(|(_, wrong, _)| !(is_mysql::<DB>() && wrong.contains("WHERE")));
    if is_postgres::<DB>() {
        let identity = "id bigint GENERATED ALWAYS AS IDENTITY,";
        mistakes.push(("id bigint,", identity, "write `generated` on the id"));
    }
    for (right, wrong, report) in mistakes {
        fixture.run_sql(&TABLES.replace(right, wrong)).await;
        let problems = startup_problems(&fixture, file!()).await;
        assert_eq!(problems.len(), 1, "{wrong}: {problems:#?}");
        assert!(problems[0].contains(report), "{wrong}: {problems:#?}");
    }
}
