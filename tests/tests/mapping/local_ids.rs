//! The printed tables of an entity that has children, and whose id is unique only within its aggregate.

use std::collections::BTreeSet;

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::steps::{add, count, get};

on_each_database!(
    #[ci(all)]
    the_parent_in_the_printed_comment_stores_a_second_aggregate,
);

/// Declares a course with lessons. The arguments are those of the lessons' children.
macro_rules! course {
    ($module:ident, $name:literal, $id:ty $(, $($arguments:tt)*)?) => {
        mod $module {
            use super::*;

            #[aggregate(type_name = $name)]
            pub struct Course {
                pub id: i64,
                #[aggregate(children = "lesson", unordered)]
                pub lessons: Vec<Lesson>,
                pub root: AggregateRoot,
            }

            #[entity]
            pub struct Lesson {
                pub id: $id,
                #[entity(children = "exercise", column = "page", $($($arguments)*)?)]
                pub pages: BTreeSet<i64>,
            }
        }
    };
}

course!(plain, "PlainCourse", i64);
course!(random, "RandomCourse", uuid::Uuid);
course!(
    local,
    "LocalCourse",
    i64,
    parent = ["course_id", "lesson_id"]
);

async fn the_parent_in_the_printed_comment_stores_a_second_aggregate<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<plain::Course> + Stores<random::Course> + Stores<local::Course>,
{
    let plain = fixture.outbox.table_sql::<plain::Course>();
    let advice = r#"write `parent = ["course_id", "lesson_id"]` on the field `pages`"#;
    assert_eq!(plain.matches(advice).count(), 1, "{plain}");
    fixture.run_sql(&plain).await;
    fixture
        .run_sql("DROP TABLE exercise; DROP TABLE lesson; DROP TABLE course")
        .await;

    let random = fixture.outbox.table_sql::<random::Course>();
    let tables = fixture.outbox.table_sql::<local::Course>();
    assert!(
        !random.contains("parent") && !tables.contains("parent"),
        "{random}{tables}"
    );
    fixture.run_sql(&tables).await;
    for id in [1, 2] {
        let lessons = vec![local::Lesson {
            id: 1,
            pages: BTreeSet::from([7, id]),
        }];
        let mut course = local::Course {
            id,
            lessons,
            root: AggregateRoot::new(),
        };
        add(&fixture, &mut course).await.unwrap();
    }
    let second: local::Course = get(&fixture, &2).await.unwrap();
    assert_eq!(second.lessons[0].pages, BTreeSet::from([2, 7]));
    assert_eq!(count(&fixture, "exercise").await, 4);
}
