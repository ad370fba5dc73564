//! A save or a remove changes only the row of its own aggregate.

use outbox_runtime::prelude::*;
use outbox_tests::bank::{Account, BankDb, SCHEMA, id};
use outbox_tests::{Fixture, on_each_database};

on_each_database!(
    a_write_that_hits_several_rows_stores_nothing,
    a_joined_transaction_that_is_committed_anyway_keeps_the_rows,
    a_savepoint_recovers_from_a_write_that_hits_several_rows,
    an_aggregate_with_a_changed_id_is_refused,
);

const TENANTS: &str = "
    CREATE TABLE account (tenant TEXT, id TEXT, cents BIGINT, version BIGINT, PRIMARY KEY (tenant, id));
    INSERT INTO account VALUES ('blue', 'a', 0, 1), ('blue', 'shared', 0, 1), ('red', 'shared', 0, 1),
        ('red', 'z', 0, 1)";
const UNCHANGED: &str = "SELECT count(*) FROM account WHERE cents = 0 AND version = 1";

#[derive(Debug, Clone, Copy)]
enum Write {
    Save,
    SaveWithoutEvent,
    Remove,
}

async fn write<DB: BankDb>(uow: &mut UnitOfWork<'_, DB>, name: &str, write: Write) {
    let mut account = uow.get::<Account>(&id(name)).await.unwrap();
    match write {
        Write::SaveWithoutEvent => account.deposit_without_event(1),
        Write::Save | Write::Remove => account.deposit(1),
    }
    match write {
        Write::Remove => uow.remove(&mut account).await.unwrap(),
        _ => uow.save(&mut account).await.unwrap(),
    }
}

fn assert_several_rows(error: &Error) {
    let is_it =
        matches!(error, Error::SeveralRows { aggregate_id, .. } if aggregate_id == "shared");
    assert!(is_it, "{error:?}");
    assert_eq!(error.failure_kind(), FailureKind::Permanent);
}

async fn a_write_that_hits_several_rows_stores_nothing<DB: BankDb>(fixture: Fixture<DB>) {
    fixture.run_sql(TENANTS).await;
    let commits: [&[&str]; 4] = [
        &["shared"],
        &["a", "shared"],
        &["shared", "z"],
        &["z", "shared", "a"],
    ];
    for names in commits {
        for kind in [Write::Save, Write::SaveWithoutEvent, Write::Remove] {
            for in_transaction in [false, true] {
                let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
                if in_transaction {
                    uow.connection().await.unwrap();
                }
                for name in names {
                    write(&mut uow, name, kind).await;
                }
                assert_several_rows(&uow.commit().await.unwrap_err());
                let stored = (fixture.number(UNCHANGED).await, fixture.events().await);
                assert_eq!(stored, (4, 0), "{names:?}, {kind:?}, {in_transaction}");
            }
        }
    }
}

async fn a_joined_transaction_that_is_committed_anyway_keeps_the_rows<DB: BankDb>(
    fixture: Fixture<DB>,
) {
    fixture.run_sql(TENANTS).await;
    for kind in [Write::Save, Write::SaveWithoutEvent, Write::Remove] {
        let mut transaction = fixture.pool.begin().await.unwrap();
        let uow = fixture.outbox.join(&mut transaction, MessageContext::new());
        let mut uow = uow.await.unwrap();
        write(&mut uow, "shared", kind).await;
        assert_several_rows(&uow.commit().await.unwrap_err());
        transaction.commit().await.unwrap();
        let stored = (fixture.number(UNCHANGED).await, fixture.events().await);
        assert_eq!(stored, (4, 0), "{kind:?}");
    }
}

async fn a_savepoint_recovers_from_a_write_that_hits_several_rows<DB: BankDb>(
    fixture: Fixture<DB>,
) {
    fixture.run_sql(TENANTS).await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    write(&mut uow, "a", Write::Save).await;
    let savepoint = uow.savepoint().await.unwrap();
    write(&mut uow, "shared", Write::Save).await;
    assert_several_rows(&uow.connection().await.map(drop).unwrap_err());
    uow.rollback_to(savepoint).await.unwrap();
    uow.commit().await.unwrap();
    let changed = "SELECT id FROM account WHERE version > 1";
    assert_eq!(fixture.texts(changed).await, ["a"]);
    assert_eq!(fixture.events().await, 1);
}

/// The table of `Account`, with an id that a test can change.
#[aggregate(table = "account")]
struct Renamable {
    id: String,
    cents: i64,
    root: AggregateRoot,
}

async fn an_aggregate_with_a_changed_id_is_refused<DB: BankDb + Stores<Renamable>>(
    fixture: Fixture<DB>,
) {
    fixture.run_sql(SCHEMA).await;
    let rows = "INSERT INTO account VALUES ('a', 1, 1), ('b', 2, 1)";
    fixture.run_sql(rows).await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let loaded = uow.get::<Renamable>(&"a".to_owned()).await.unwrap();
    let mut added = Renamable {
        id: "c".to_owned(),
        cents: 3,
        root: AggregateRoot::new(),
    };
    uow.add(&mut added).await.unwrap();
    uow.commit().await.unwrap();

    for mut aggregate in [loaded, added] {
        let own = std::mem::replace(&mut aggregate.id, "b".to_owned());
        let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
        for result in [
            uow.save(&mut aggregate).await,
            uow.remove(&mut aggregate).await,
        ] {
            let error = result.unwrap_err();
            let is_it = matches!(&error, Error::IdChanged { stored_id, .. } if *stored_id == own);
            assert!(is_it, "{error:?}");
        }
        aggregate.id = own;
        uow.save(&mut aggregate).await.unwrap();
        uow.commit().await.unwrap();
    }
    let rows = "SELECT id || ' ' || cents || ' v' || version FROM account ORDER BY id";
    assert_eq!(fixture.texts(rows).await, ["a 1 v2", "b 2 v1", "c 3 v2"]);
}
