use crate::error::problem::Problem;
use crate::service::Service;
use crate::store::Error;

/// Checks that Debezium can publish all events. Otherwise, unpublished events would count as published.
///
/// # Errors
/// If the database can't be read.
pub(in crate::app) async fn check(service: &Service, slot: &str) -> Result<Vec<Problem>, Error> {
    let replication = service
        .store
        .replication(&mut *service.connection().await?, slot)
        .await?;
    let Some(replication) = replication else {
        return Ok(vec![Problem::new(format!(
            "Debezium can't publish an outbox on {}; set a broker with `.broker(..)`",
            service.store.database_name()
        ))]);
    };
    let mut problems = Vec::new();
    if replication.confirmed.is_none() {
        let slot = slot.to_owned();
        problems.push(Problem::new(Error::NoReplicationSlot { slot }.to_string()));
    }
    if !replication.is_published {
        let table = service.names().qualified("outbox_message");
        problems.push(Problem::new(format!(
            "no publication covers inserts into {table} with their payloads; run `CREATE PUBLICATION outbox FOR TABLE \
             {table} WITH (publish = 'insert')` and name it in Debezium's `publication.name`"
        )));
    }
    let parked = service.parked_summary(u32::MAX).await?;
    if parked.iter().any(|parked| parked.consumer.is_none()) {
        problems.push(Problem::new(
            "the relay has parked messages, which Debezium does not publish; publish them with \
             `.broker(..)` or discard them before you use Debezium",
        ));
    }
    Ok(problems)
}
