//! Two value objects whose fields map to one column.

use outbox_runtime::MappingProblem;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::steps::{add, count, startup_problems};

on_each_database!(equal_columns_are_refused_at_startup_and_at_the_first_write);

#[value_object]
pub struct Price {
    amount: i64,
}

#[value_object]
pub struct Weight {
    amount: i64,
}

#[aggregate(table = "offer")]
pub struct Offer {
    id: i64,
    #[aggregate(embed, prefix = "")]
    price: Price,
    #[aggregate(embed, prefix = "")]
    weight: Weight,
    root: AggregateRoot,
}

async fn equal_columns_are_refused_at_startup_and_at_the_first_write<
    DB: TestDatabase + Stores<Offer>,
>(
    fixture: Fixture<DB>,
) {
    let table = "CREATE TABLE offer (id bigint PRIMARY KEY, amount bigint, version bigint)";
    fixture.run_sql(table).await;
    let problems = startup_problems(&fixture, file!()).await;
    assert_eq!(problems.len(), 1, "{problems:#?}");
    assert!(problems[0].contains("`amount`"), "{problems:#?}");

    let mut offer = Offer {
        id: 1,
        price: Price { amount: 2 },
        weight: Weight { amount: 3 },
        root: AggregateRoot::new(),
    };
    let error = add(&fixture, &mut offer).await.unwrap_err();
    let is_it = matches!(
        &error,
        Error::Mapping { problem: MappingProblem::DuplicateColumn { table, column, .. }, .. }
            if *table == "offer" && *column == "amount"
    );
    assert!(is_it, "{error:?}");
    assert_eq!(count(&fixture, "offer").await, 0);
}
