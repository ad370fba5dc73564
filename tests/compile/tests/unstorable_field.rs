//! Builds a program with a field that only another database stores. The tests in `ui/` only check their programs.

#![allow(clippy::expect_used)]

mod built;

use built::{build, runtime};

/// A test replaces the first use of one alias.
const NESTED: &str = r#"
use outbox_runtime::{__private::sqlx, prelude::*};
#[value_object] pub struct Note { value: IN_VALUE_OBJECT }
#[entity] pub struct Line { id: i64, value: IN_ENTITY }
#[aggregate] pub struct Order { id: i64, value: IN_AGGREGATE,
    total: i64,
    #[aggregate(embed)] note: Option<Note>,
    #[aggregate(children = "lines", unordered)] lines: Vec<Line>,
    root: AggregateRoot,
}
use std::primitive::{i64 as IN_VALUE_OBJECT, i64 as IN_ENTITY, i64 as IN_AGGREGATE};
"#;

/// Loads and saves the aggregate on both databases.
const HANDLER: &str = r#"
#[domain_event(version = 1)]
pub struct OrderPaid {
    id: i64,
}

#[idempotent_handler(key = "{message_id}")]
async fn clear<DB: Stores<Order>>(event: Envelope<OrderPaid>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    let mut order = uow.get::<Order>(&event.id).await?;
    uow.save(&mut order).await?;
    uow.update(&event.id, |order: &mut Order| order.total = 0).await
}
"#;

mod slow {
    use super::*;

    #[test]
    fn only_code_for_a_database_without_the_type_fails_to_build() {
        let runtime = runtime();
        for (ty, stores, refuses, remedy) in [
            ("u32", "Sqlite", "Postgres", "use `i64` or `i32`"),
            ("Vec<String>", "Postgres", "Sqlite", "(json)]` on it"),
        ] {
            for (line, owner) in (3..).zip(["IN_VALUE_OBJECT", "IN_ENTITY", "IN_AGGREGATE"]) {
                let fields = NESTED.replacen(owner, ty, 1);
                let on = |database| {
                    let handler = HANDLER.replace("<DB: Stores<Order>>", "");
                    build(
                        &runtime,
                        &format!("{fields}{handler} type DB = sqlx::{database};"),
                    )
                };
                assert_eq!(on(stores), [""; 0]);
                let errors = on(refuses);
                assert_eq!(errors.len(), 1, "{errors:#?}");
                assert!(
                    errors[0].starts_with(&format!("program.rs:{line}:")),
                    "{errors:?}"
                );
                assert!(errors[0].contains(remedy), "{errors:?}");
            }
        }
    }
}
