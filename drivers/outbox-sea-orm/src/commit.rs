use outbox_runtime::{Backend, EventStatement, Outbox};
use sea_orm::{ConnectionTrait, DatabaseTransaction, DbBackend, Statement};

use crate::Result;

/// Inserts the events, commits the transaction, and notifies the relays.
///
/// # Errors
/// SeaORM's error if the insert or the commit fails, or `MustRollBack` if an earlier statement has ended the
/// transaction. Nothing is stored, unless the connection was lost during the commit.
///
/// # Cancel safety
/// After a cancelled call, the transaction is either committed completely or not at all.
pub async fn commit<DB: Backend>(
    outbox: &Outbox<DB>,
    transaction: DatabaseTransaction,
    events: EventStatement,
) -> Result<()> {
    let backend = transaction.get_database_backend();
    // Some errors end a transaction of SQLite, and the events would commit alone. In a transaction, `BEGIN` fails.
    if backend == DbBackend::Sqlite && transaction.execute_unprepared("BEGIN").await.is_ok() {
        return Err(outbox_runtime::Error::MustRollBack.into());
    }
    // So does a deadlock on MySQL. Outside of a transaction, a savepoint is gone at once.
    let probe = "SAVEPOINT outbox_probe; RELEASE SAVEPOINT outbox_probe";
    if backend == DbBackend::MySql && transaction.execute_unprepared(probe).await.is_err() {
        return Err(outbox_runtime::Error::MustRollBack.into());
    }
    let insert = Statement::from_sql_and_values(backend, events.sql(), [events.parameter().into()]);
    transaction.execute_raw(insert).await?;
    transaction.commit().await?;
    outbox.wake();
    Ok(())
}
