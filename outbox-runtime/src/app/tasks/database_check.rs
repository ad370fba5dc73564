use std::time::Duration;

use async_trait::async_trait;
use tokio::time::timeout;

use crate::error::error_text;
use crate::health::{DATABASE, HealthHandle, HealthReason, Problems};
use crate::service::Service;
use crate::store::Error;
use crate::task::Task;

/// The interval between two checks.
const INTERVAL: Duration = Duration::from_secs(5);
/// The time limit for acquiring a connection and a ping.
const TIMEOUT: Duration = Duration::from_secs(5);

/// Checks the database, and updates the readiness. A reached connection limit also degrades the health.
///
/// The check also fails if the pool has no free connection, because requests would have to wait, too.
pub(in crate::app) struct DatabaseCheck(
    pub(in crate::app) Service,
    pub(in crate::app) HealthHandle,
    pub(in crate::app) Problems,
);

#[async_trait]
impl Task for DatabaseCheck {
    fn name(&self) -> &'static str {
        "checking the database"
    }

    async fn tick(&mut self) -> Result<Duration, Error> {
        let Self(service, health, problems) = &*self;
        let answer = timeout(TIMEOUT, ping(service)).await;
        let limit = service
            .reached_limit()
            .map(|problem| HealthReason::new(problem, Service::LIMIT_REMEDY));
        problems.set("the connection limit", limit.clone());
        let reason = match answer {
            Ok(Ok(())) => {
                health.make_ready(DATABASE);
                return Ok(INTERVAL);
            }
            Ok(Err(error @ Error::ReadOnly)) => error.to_string(),
            Ok(Err(error)) => format!(
                "the database can't be reached: {}",
                error_text::of_error(&error)
            ),
            Err(_) => limit.map(|reason| reason.to_string()).unwrap_or(format!(
                "the database did not respond within {} s, or the pool had no free connection",
                TIMEOUT.as_secs()
            )),
        };
        health.make_unready(DATABASE, reason);
        Ok(INTERVAL)
    }
}

async fn ping(service: &Service) -> Result<(), Error> {
    let mut connection = service.acquire().await?;
    if connection.is_read_only() {
        return Err(Error::ReadOnly);
    }
    let answer = service.store.ping(&mut *connection).await;
    answer.map_err(Error::database("answering a ping"))
}
