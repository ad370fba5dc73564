//! A discriminator in the form of other libraries.

use outbox_runtime::prelude::*;

use crate::steps::startup_problems;

#[aggregate(table = "repairs")]
struct Repair {
    id: i64,
    #[aggregate(
        children = "repair_notes",
        column = "text",
        discriminator(column = "owner_type", value = "Repair"),
        unordered
    )]
    notes: Vec<String>,
    root: AggregateRoot,
}

#[tokio::test]
async fn the_startup_check_names_the_right_form() {
    let fixture = outbox_tests::sqlite().await;
    let tables = "CREATE TABLE repairs (id bigint PRIMARY KEY, version bigint NOT NULL);
                  CREATE TABLE repair_notes (repair_id bigint NOT NULL, owner_type text NOT NULL, text text NOT NULL)";
    fixture.run_sql(tables).await;
    let problems = startup_problems(&fixture, file!()).await;
    assert!(
        problems.len() == 1 && problems[0].contains(r#"`discriminator(owner_type = "Order")`"#),
        "{problems:#?}"
    );
}
