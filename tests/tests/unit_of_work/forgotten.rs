//! A forgotten `add` or `commit` fails or is logged, and `retry` repeats "find or create", but no commit.

use std::panic::AssertUnwindSafe;
use std::sync::atomic::{AtomicUsize, Ordering};

use futures_util::FutureExt;
use outbox_runtime::prelude::*;
use outbox_runtime::{UsageError, is_version_conflict};
use outbox_tests::bank::{Account, BankDb, BellRang, SCHEMA, id};
use outbox_tests::{Fixture, Log, on_each_database};
use tokio::sync::Barrier;

/// A type is logged once in a process, so each test gets an event type of its own for each database.
macro_rules! with_own_events {
    ($($(#$mark:tt)? $name:ident($sqlite:ident, $postgres:ident)),+ $(,)?) => {
        $(
            #[domain_event(version = 1)]
            #[derive(Default)]
            struct $sqlite {
                number: i64,
            }

            #[domain_event(version = 1)]
            #[derive(Default)]
            struct $postgres {
                number: i64,
            }
        )+

        mod logged {
            mod on_sqlite {
                outbox_tests::by_tier! { sqlite: $(
                    ($(#$mark)?)
                    #[tokio::test]
                    async fn $name() {
                        let fixture = outbox_tests::sqlite().await;
                        crate::forgotten::$name::<_, crate::forgotten::$sqlite>(fixture).await;
                    }
                )+ }
            }

            mod on_postgres {
                outbox_tests::by_tier! { postgres: $(
                    ($(#$mark)?)
                    #[tokio::test]
                    #[ignore = "needs PostgreSQL"]
                    async fn $name() {
                        let fixture = outbox_tests::postgres().await;
                        crate::forgotten::$name::<_, crate::forgotten::$postgres>(fixture).await;
                    }
                )+ }
            }
        }
    };
}

with_own_events!(
    an_aggregate_that_outlives_a_commit_is_reported_once(Lost1, Lost2),
    an_aggregate_that_is_dropped_before_a_commit_is_reported(Lost3, Lost4),
    a_dropped_unit_of_work_fails_the_commit_of_its_transaction(Lost7, Lost8),
    deliberate_drops_are_not_reported(Lost9, Lost10),
);

on_each_database!(
    an_attempt_that_succeeds_without_add_or_commit_fails,
    an_attempt_that_has_committed_is_not_repeated,
    find_or_create_succeeds_in_each_race,
    only_an_id_that_was_not_found_is_repeated,
);

const NO_ADD: &str = "dropped without `add`";
const NO_COMMIT: &str = "dropped without `commit`";

/// A new account that has raised `E`.
fn new_account<E: DomainEvent + Default>(name: &str) -> Account {
    let mut account = Account::without_event(name);
    account.root_mut().record(E::default());
    account
}

async fn begin<DB: BankDb>(fixture: &Fixture<DB>) -> UnitOfWork<'static, DB> {
    fixture.outbox.begin(MessageContext::new()).await.unwrap()
}

/// The levels of the lines that contain `text`.
fn levels(log: &Log, text: &str) -> Vec<&'static str> {
    let all = log.text();
    let lines = all.lines().filter(|line| line.contains(text));
    let level = |line: &str| {
        ["WARN", "INFO"]
            .into_iter()
            .find(|level| line.contains(*level))
    };
    lines.filter_map(level).collect()
}

async fn an_aggregate_that_outlives_a_commit_is_reported_once<DB: BankDb, E>(fixture: Fixture<DB>)
where
    E: DomainEvent + Default,
{
    let (log, _guard) = Log::record();
    // After a commit of other changes, an older aggregate may have waited for the next unit of work.
    let account = new_account::<E>("secret");
    let mut uow = begin(&fixture).await;
    uow.raise(E::default()).unwrap();
    uow.commit().await.unwrap();
    drop(account);
    assert_eq!(levels(&log, NO_ADD), ["INFO"]);

    for _ in 0..2 {
        let _account = new_account::<E>("secret");
        begin(&fixture).await.commit().await.unwrap();
    }
    assert_eq!(levels(&log, NO_ADD), ["INFO", "WARN"]);
    let text = log.text();
    assert!(text.contains(E::NAME) && !text.contains("secret"), "{text}");
}

async fn an_aggregate_that_is_dropped_before_a_commit_is_reported<DB: BankDb, E>(
    fixture: Fixture<DB>,
) where
    E: DomainEvent + Default,
{
    let (log, _guard) = Log::record();
    let uow = begin(&fixture).await;
    drop(new_account::<E>("a"));
    assert!(levels(&log, NO_ADD).is_empty());
    uow.commit().await.unwrap();
    assert_eq!(levels(&log, NO_ADD), ["WARN"]);
}

async fn ring<DB: BankDb>(fixture: &Fixture<DB>) -> UnitOfWork<'static, DB> {
    let mut uow = begin(fixture).await;
    uow.raise(BellRang { times: 1 }).unwrap();
    uow
}

async fn an_attempt_that_succeeds_without_add_or_commit_fails<DB: BankDb>(fixture: Fixture<DB>) {
    for (case, text, events) in [
        ("no commit", NO_COMMIT, 0),
        ("no commit after a savepoint", NO_COMMIT, 0),
        ("dropped before the commit", NO_ADD, 0),
        ("dropped after the commit", NO_ADD, 1),
    ] {
        let result = fixture.outbox.retry(|| async {
            let mut uow = ring(&fixture).await;
            match case {
                "no commit" => Ok(()),
                "no commit after a savepoint" => {
                    let savepoint = uow.savepoint().await?;
                    uow.rollback_to(savepoint).await
                }
                "dropped before the commit" => {
                    drop(Account::open("a"));
                    uow.commit().await
                }
                _ => {
                    let _account = Account::open("a");
                    uow.commit().await
                }
            }
        });
        let error = result.await.unwrap_err();
        let shown = error.to_string();
        assert!(
            shown.contains(text) && !error.is_transient(),
            "{case}: {shown}"
        );
        assert_eq!(shown.contains("committed stands"), events == 1, "{case}");
        assert_eq!(fixture.events().await, events, "{case}");
    }
}

async fn an_attempt_that_has_committed_is_not_repeated<DB: BankDb>(fixture: Fixture<DB>) {
    fixture.run_sql(SCHEMA).await;
    fixture
        .run_sql("INSERT INTO account VALUES ('a', 0, 1)")
        .await;
    let outbox = &fixture.outbox;
    for (first, is_repeated, events) in [
        ("commit", false, 1),
        ("inner retry", false, 1),
        ("joined", false, 1),
        ("read", true, 0),
        ("independent", true, 2),
    ] {
        let (attempts, before) = (AtomicUsize::new(0), fixture.events().await);
        let commit = || async { ring(&fixture).await.commit().await };
        let result = outbox.retry(|| async {
            match first {
                "commit" => commit().await?,
                "inner retry" => outbox.retry(commit).await?,
                "independent" => outbox.independently(commit()).await?,
                "joined" => {
                    let mut transaction = fixture.pool.begin().await?;
                    let (context, event) = (MessageContext::new(), BellRang { times: 1 });
                    outbox.raise_in(&mut transaction, context, event).await?;
                    outbox.commit(transaction).await?;
                }
                _ => {
                    let mut uow = begin(&fixture).await;
                    uow.get_for_update::<Account>(&id("a")).await?;
                    uow.commit().await?;
                }
            }
            let mut uow = begin(&fixture).await;
            let mut account = uow.get::<Account>(&id("a")).await?;
            if attempts.fetch_add(1, Ordering::Relaxed) == 0 {
                fixture
                    .run_sql("UPDATE account SET version = version + 1")
                    .await;
            }
            account.deposit_without_event(1);
            uow.save(&mut account).await?;
            uow.commit().await
        });
        let result = result.await;
        assert_eq!(result.is_ok(), is_repeated, "{first}: {result:?}");
        assert_eq!(fixture.events().await - before, events, "{first}");
        if let Err(error) = result {
            assert!(matches!(
                error,
                Error::Usage(UsageError::ConflictAfterCommit { .. })
            ));
            assert!(is_version_conflict(&error) && !error.is_transient());
            assert!(error.to_string().contains("committed stands"), "{error}");
        }
    }
}

async fn a_dropped_unit_of_work_fails_the_commit_of_its_transaction<DB: BankDb, E>(
    fixture: Fixture<DB>,
) where
    E: DomainEvent + Default,
{
    let (log, _guard) = Log::record();
    let outbox = &fixture.outbox;
    begin(&fixture).await.raise(E::default()).unwrap();
    assert_eq!(levels(&log, NO_COMMIT), ["INFO"]);

    let mut transaction = fixture.pool.begin().await.unwrap();
    {
        let joined = outbox.join(&mut transaction, MessageContext::new());
        joined.await.unwrap().raise(E::default()).unwrap();
    }
    assert_eq!(levels(&log, NO_COMMIT), ["INFO"]);
    let refused = outbox.commit(transaction).await;
    assert!(matches!(refused, Err(Error::DroppedUnitOfWork { .. })));

    // Where the mark is a savepoint, the commit of a nested transaction releases it.
    let mut transaction = fixture.pool.begin().await.unwrap();
    let mut nested = sqlx::Connection::begin(&mut *transaction).await.unwrap();
    let joined = outbox.join(&mut nested, MessageContext::new());
    joined.await.unwrap().raise(E::default()).unwrap();
    nested.commit().await.unwrap();
    let is_refused = outbox.commit(transaction).await.is_err();
    assert_eq!(is_refused, DB::NAME == "PostgreSQL");
    assert_eq!(levels(&log, NO_COMMIT) == ["INFO", "WARN"], !is_refused);
    assert_eq!(fixture.events().await, 0);
}

async fn deliberate_drops_are_not_reported<DB: BankDb, E>(fixture: Fixture<DB>)
where
    E: DomainEvent + Default,
{
    fixture.run_sql(SCHEMA).await;
    let (log, _guard) = Log::record();

    // A later unit of work adds it, and the events of the other one are discarded.
    let (mut later, mut discarded) = (new_account::<E>("a"), new_account::<E>("b"));
    begin(&fixture).await.commit().await.unwrap();
    discarded.root_mut().discard_pending();
    drop(discarded);
    let mut uow = begin(&fixture).await;
    uow.add(&mut later).await.unwrap();
    uow.commit().await.unwrap();
    drop(later);

    // An early return before the next unit of work, and one in it.
    drop(new_account::<E>("b"));
    let uow = begin(&fixture).await;
    drop(new_account::<E>("b"));
    drop(uow);

    // The rest of a batch, after its second commit has failed.
    let mut batch = ["b", "a", "c"].map(new_account::<E>);
    for (account, is_new) in batch.iter_mut().zip([true, false]) {
        let mut uow = begin(&fixture).await;
        uow.add(account).await.unwrap();
        assert_eq!(uow.commit().await.is_ok(), is_new);
    }
    drop(batch);

    // A load that fails.
    let mut uow = begin(&fixture).await;
    uow.raise(E::default()).unwrap();
    uow.get::<Account>(&id("missing")).await.unwrap_err();
    drop(uow);

    // A rollback to a savepoint.
    let mut uow = begin(&fixture).await;
    let savepoint = uow.savepoint().await.unwrap();
    drop(new_account::<E>("c"));
    let account = new_account::<E>("c");
    uow.rollback_to(savepoint).await.unwrap();
    uow.commit().await.unwrap();
    drop(account);

    // An attempt that rolls back, and one that fails.
    let rolled_back = fixture.outbox.retry(|| async {
        let _account = new_account::<E>("c");
        let mut uow = begin(&fixture).await;
        uow.raise(E::default())?;
        uow.rollback().await
    });
    rolled_back.await.unwrap();
    let failed = fixture.outbox.retry(|| async {
        let _account = new_account::<E>("c");
        begin(&fixture).await.raise(E::default())?;
        Err::<(), Error>(Error::MustRollBack)
    });
    failed.await.unwrap_err();

    // A panic.
    let panics = AssertUnwindSafe(async {
        let mut uow = begin(&fixture).await;
        uow.raise(E::default()).unwrap();
        assert_eq!(fixture.events().await, -1, "a scripted panic");
    });
    assert!(panics.catch_unwind().await.is_err());

    assert!(!log.text().contains("dropped without"), "{}", log.text());
    assert_eq!(fixture.events().await, 2);
}

/// Hides the variant from the chain of sources.
#[derive(Debug, thiserror::Error)]
#[error(transparent)]
struct Wrapped(#[from] Error);

/// Deposits a cent, and creates the account if it is missing. Before that, it waits for its rival.
async fn find_or_create<DB: BankDb>(
    fixture: &Fixture<DB>,
    name: &str,
    both_missed: &Barrier,
) -> Result<(), Wrapped> {
    let mut uow = begin(fixture).await;
    if let Some(mut account) = uow.find::<Account>(&id(name)).await? {
        account.deposit(1);
        uow.save(&mut account).await?;
    } else {
        both_missed.wait().await;
        let mut account = Account::open(name);
        account.deposit(1);
        uow.add(&mut account).await?;
    }
    Ok(uow.commit().await?)
}

async fn find_or_create_succeeds_in_each_race<DB: BankDb>(fixture: Fixture<DB>) {
    fixture.run_sql(SCHEMA).await;
    for race in 0..10 {
        let (name, barrier) = (race.to_string(), Barrier::new(2));
        let attempt = || find_or_create(&fixture, &name, &barrier);
        let outbox = &fixture.outbox;
        let (first, second) = tokio::join!(outbox.retry(attempt), outbox.retry(attempt));
        first.unwrap();
        second.unwrap();
    }
    let complete = "SELECT count(*) FROM account WHERE cents = 2";
    assert_eq!(fixture.number(complete).await, 10);
    assert_eq!(fixture.events().await, 30);
}

async fn only_an_id_that_was_not_found_is_repeated<DB: BankDb>(fixture: Fixture<DB>) {
    fixture.run_sql(SCHEMA).await;
    for (searched, expected) in [("other", 1), ("a", 3)] {
        let attempts = AtomicUsize::new(0);
        // No attempt finds the row, and each one collides with it.
        let result = fixture.outbox.retry(|| async {
            attempts.fetch_add(1, Ordering::Relaxed);
            fixture.run_sql("DELETE FROM account").await;
            let mut uow = begin(&fixture).await;
            assert!(uow.find::<Account>(&id(searched)).await?.is_none());
            let insert = "INSERT INTO account VALUES ('a', 0, 1)";
            fixture.run_sql(insert).await;
            uow.add(&mut Account::without_event("a")).await?;
            uow.commit().await
        });
        let result = result.await;
        let exists = matches!(result, Err(Error::AlreadyExists { .. }));
        assert!(exists, "{result:?}");
        assert_eq!(attempts.load(Ordering::Relaxed), expected);
    }
}
