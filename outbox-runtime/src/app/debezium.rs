use crate::error::problem::Problem;
use crate::store::{Backend, Error};
use crate::unit_of_work::Outbox;

/// Checks that Debezium can publish all events. Otherwise, unpublished events would count as published.
///
/// # Errors
/// If the database can't be read.
pub(super) async fn check<DB: Backend>(
    outbox: &Outbox<DB>,
    slot: &str,
) -> Result<Vec<Problem>, Error> {
    let replication = outbox
        .inner
        .store
        .replication(&mut *outbox.inner.connection().await?, slot)
        .await?;
    let Some(replication) = replication else {
        return Ok(vec![Problem::new(format!(
            "Debezium can't publish an outbox on {}; set a broker with `.broker(..)`",
            DB::NAME
        ))]);
    };
    let mut problems = Vec::new();
    if replication.confirmed.is_none() {
        let slot = slot.to_owned();
        problems.push(Problem::new(Error::NoReplicationSlot { slot }.to_string()));
    }
    if !replication.is_published {
        let table = outbox.names().qualified("outbox_message");
        problems.push(Problem::new(format!(
            "no publication covers inserts into {table} with their payloads; run `CREATE PUBLICATION outbox FOR TABLE \
             {table} WITH (publish = 'insert')` and name it in Debezium's `publication.name`"
        )));
    }
    let parked = outbox.inner.parked_summary(u32::MAX).await?;
    if parked.iter().any(|parked| parked.consumer.is_none()) {
        problems.push(Problem::new(
            "the relay has parked messages, which Debezium does not publish; publish them with \
             `.broker(..)` or discard them before you use Debezium",
        ));
    }
    Ok(problems)
}
