//! The children of many aggregates are written with one statement.

use outbox_runtime::prelude::*;
use outbox_test_support::rng;

use crate::course::{Course, TABLES};
use crate::shared::{COMMITS, database, sharing};
use crate::shop::Step::*;
use crate::shop::{Shop, asked, for_carts};

/// The equal grades of the other courses must not make up for the one that is missing.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_child_that_other_sql_has_removed_fails_only_its_message() {
    for (sql, calls) in [
        ("SELECT 1", 4),
        ("DELETE FROM fee WHERE course_id = '2'", 5),
        ("DELETE FROM grade WHERE course_id = '2'", 5),
    ] {
        let fixture = database().await;
        fixture.run_sql(TABLES).await;
        let rows = "INSERT INTO course SELECT n, 1 FROM generate_series(0, 3) AS n;
            INSERT INTO fee SELECT id, 'entry', 5 FROM course;
            INSERT INTO grade SELECT id, 1 FROM course, generate_series(1, 2)";
        fixture.run_sql(rows).await;
        let shop = Shop::ordinary(&fixture.outbox, sharing()).await;
        let interfere = async || {
            shop.wait_for_calls(4).await;
            fixture.run_sql(sql).await;
            shop.open_gate(0).await;
        };
        let messages = for_carts(4, &[Edit(0), Gate]);
        assert_eq!(shop.handle(&messages, interfere).await, calls, "{sql}");
        shop.stop().await;
        let left = "SELECT (SELECT count(*) FROM fee) + (SELECT count(*) FROM grade)";
        assert_eq!(fixture.number(left).await, 0, "{sql}");
        assert_eq!(fixture.number(COMMITS).await - 1 == 1, calls == 4, "{sql}");
    }
}

mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn random_changes_of_children_in_groups_match_a_model() {
        let (fixture, mut rng) = (database().await, rng());
        fixture.run_sql(TABLES).await;
        let ids = Vec::from_iter((0..40).map(|id| id.to_string()));
        let mut models = Vec::from_iter(ids.iter().map(|id| Course::new(id)));
        let shop = Shop::start(&fixture.outbox);
        for round in 0..25 {
            let mut messages = Vec::new();
            for (id, model) in ids.iter().zip(&mut models) {
                let seed = rng.u64(1..);
                model.edit(seed);
                messages.push(asked([(Edit(seed), id)]));
            }
            assert_eq!(shop.together(&messages).await, ids.len(), "round {round}");
            let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
            let stored = uow.get_many::<Course>(&ids).await.unwrap();
            for (mut stored, model) in stored.into_iter().zip(&mut models) {
                assert_eq!(stored.contents(), model.contents(), "round {round}");
            }
        }
        assert_eq!(shop.stop().await, (0, 0));
    }
}
