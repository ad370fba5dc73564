//! `#[aggregate(require_event)]` refuses a change without an event.

use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::steps::{add, begin, count, get, remove, save};

on_each_database!(
    a_change_without_an_event_stores_nothing,
    each_save_needs_its_own_event_unless_it_changes_nothing,
);

#[domain_event(version = 1, name = "memo.edited")]
struct Edited {}

#[value_object]
#[derive(PartialEq)]
struct Remark {
    body: String,
}

#[aggregate(table = "memo", events(Edited), require_event)]
struct Memo {
    id: i64,
    title: String,
    #[aggregate(children = "remark", position = "position")]
    remarks: Vec<Remark>,
    root: AggregateRoot,
}

const CHANGES: [fn(&mut Memo); 4] = [
    |memo| memo.title.push('!'),
    |memo| memo.remarks[0].body.push('!'),
    |memo| memo.remarks.reverse(),
    |memo| memo.remarks.clear(),
];

fn memo(id: i64) -> Memo {
    Memo {
        id,
        title: "plan".to_owned(),
        remarks: ["a", "b"].map(|body| Remark { body: body.into() }).into(),
        root: AggregateRoot::new(),
    }
}

async fn create<DB: TestDatabase + Stores<Memo>>(fixture: &Fixture<DB>) {
    let tables = "CREATE TABLE memo (id bigint PRIMARY KEY, title text NOT NULL, version bigint NOT NULL);
        CREATE TABLE remark (memo_id bigint NOT NULL, body text NOT NULL, position integer NOT NULL)";
    fixture.run_sql(tables).await;
    let mut memo = memo(1);
    memo.raise(Edited {});
    add(fixture, &mut memo).await.unwrap();
}

#[track_caller]
fn assert_refused(result: Result<()>) {
    assert!(
        matches!(result, Err(Error::MissingEvent { .. })),
        "{result:?}"
    );
}

async fn a_change_without_an_event_stores_nothing<DB: TestDatabase + Stores<Memo>>(
    fixture: Fixture<DB>,
) {
    create(&fixture).await;
    assert_refused(add(&fixture, &mut memo(2)).await);
    assert_refused(remove(&fixture, &mut get::<Memo, DB>(&fixture, &1).await.unwrap()).await);
    for change in CHANGES {
        let mut uow = begin(&fixture).await;
        assert_refused(uow.update(&1, change).await);
        uow.commit().await.unwrap_err();
    }
    let stored = get::<Memo, DB>(&fixture, &1).await.unwrap();
    assert!(stored.title == "plan" && stored.remarks == memo(1).remarks);
    assert_eq!(
        (stored.root.version(), count(&fixture, "memo").await),
        (1, 1)
    );
}

async fn each_save_needs_its_own_event_unless_it_changes_nothing<
    DB: TestDatabase + Stores<Memo>,
>(
    fixture: Fixture<DB>,
) {
    create(&fixture).await;
    let mut memo = get::<Memo, DB>(&fixture, &1).await.unwrap();
    for change in CHANGES {
        save(&fixture, &mut memo).await.unwrap();
        change(&mut memo);
        memo.raise(Edited {});
        save(&fixture, &mut memo).await.unwrap();
    }
    let mut uow = begin(&fixture).await;
    memo.raise(Edited {});
    uow.save(&mut memo).await.unwrap();
    memo.title.clear();
    assert_refused(uow.save(&mut memo).await);
    drop(uow);
    assert_eq!(fixture.events().await, 5);
}
