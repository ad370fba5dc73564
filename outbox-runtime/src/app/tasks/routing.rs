//! Stores where the events of an outbox are published, for the `outbox` command and for other instances.

use std::time::Duration;

use async_trait::async_trait;
use tokio::time::sleep;
use tracing::{debug, warn};

use crate::broker::Routing;
use crate::coordination::incidents::IncidentKind;
use crate::error::error_text;
use crate::health::{HealthHandle, HealthReason};
use crate::operator::operations::Operations;
use crate::service::{Service, store_write};
use crate::store::Error;
use crate::task::Task;
use crate::unit_of_work::retry;

const STORING: &str = "storing the routing";
/// The health key.
const ROUTING: &str = "routing";
const COMPARE_EVERY: Duration = Duration::from_secs(30);

impl Operations {
    /// The routing with which an [`App`](crate::App) last started. If none has, it is the last one of
    /// [`store_relay_routing`](Self::store_relay_routing).
    pub async fn stored_routing(&self) -> Result<Option<Routing>, Error> {
        if let Err(Error::NotMigrated { found: 0, .. }) = self.check_migrations().await {
            return Ok(None);
        }
        self.service.read_routing().await
    }

    /// Stores the routing of a [`Relay`](crate::relay::Relay) that runs without an [`App`](crate::App). After a cancelled
    /// call, it may or may not be stored.
    pub async fn store_relay_routing(&self, routing: &Routing) -> Result<(), Error> {
        self.service.write_routing("relay", routing).await
    }
}

impl Service {
    /// Stores the routing of an app. A failure is only logged, because the app does not need it.
    pub(in crate::app) async fn store_app_routing(&self, routing: &Routing) {
        let store = async {
            let before = self.read_routing().await?;
            if let Some(before) = before.filter(|before| !before.agrees_with(routing)) {
                warn!(%before, now = %routing, "the routing of events has changed; all their consumers need the new one");
            }
            retry(|| self.write_routing("app", routing)).await
        };
        if let Err(error) = store.await {
            let reason = error_text::of_error(&error);
            warn!(
                reason,
                "can't store the routing; `outbox relay` may need `--namespace`, `--topic` and `--partitions`"
            );
        }
    }

    /// Releases up to 0.1.13 leave their routing when they return to the database, so it proves no mistake.
    pub(in crate::app) async fn warn_about_former_routing(&self) {
        if let Ok(Some(routing)) = self.read_routing().await {
            let remedy = IncidentKind::ChangedBroker.remedy(self.name());
            warn!(%routing, "this process has `DatabaseBroker`, but the service has used another broker; {remedy}");
        }
    }

    /// Each instance stores its routing again. So they notice each other, and the routing of a stopped one disappears.
    async fn compare_routing(&self, own: &Routing, health: &HealthHandle) -> Result<(), Error> {
        let stored = self.read_routing().await?;
        let Some(other) = stored.filter(|stored| !stored.agrees_with(own)) else {
            health.recover(ROUTING);
            return Ok(());
        };
        let problem = format!(
            "another instance publishes to ({other}) instead of ({own}), so consumers miss events"
        );
        let remedy = "give all instances the same options, and republish the events";
        health.alarm(ROUTING, HealthReason::new(problem, remedy));
        self.write_routing("app", own).await
    }

    async fn read_routing(&self) -> Result<Option<Routing>, Error> {
        let parse = |json: String| serde_json::from_str(&json).map_err(sqlx::Error::decode);
        let json = self.store.routing(&mut *self.acquire().await?).await;
        json.and_then(|json| json.map(parse).transpose())
            .map_err(Error::database("reading the routing"))
    }

    async fn write_routing(&self, source: &str, routing: &Routing) -> Result<(), Error> {
        let json = serde_json::to_string(routing)
            .map_err(|error| Error::database(STORING)(sqlx::Error::Encode(error.into())))?;
        store_write!(self, STORING, store_routing(source, &json))
    }
}

/// Reports other instances that publish with another routing.
pub(in crate::app) struct RoutingCheck(
    pub(in crate::app) Service,
    pub(in crate::app) HealthHandle,
    pub(in crate::app) Routing,
);

#[async_trait]
impl Task for RoutingCheck {
    fn name(&self) -> &'static str {
        "comparing the routing"
    }

    async fn begin(&mut self) {
        sleep(COMPARE_EVERY).await;
    }

    async fn tick(&mut self) -> Result<Duration, Error> {
        let Self(service, health, own) = &*self;
        // The role may lack the privileges, and the app does not need them.
        if let Err(error) = service.compare_routing(own, health).await {
            debug!(
                reason = error_text::of_error(&error),
                "can't compare the routing"
            );
        }
        Ok(COMPARE_EVERY)
    }
}

#[cfg(all(test, feature = "sqlx-sqlite", feature = "testing"))]
mod tests {
    use super::*;

    #[tokio::test]
    async fn instances_with_different_routings_are_degraded_until_one_stops() {
        let outbox = crate::Outbox::new("test", crate::testing::sqlite_pool().await.unwrap());
        outbox.migrate().await.unwrap();
        let [first, second] = ["shop", "outbox"].map(|namespace| {
            let routing = Routing {
                namespace: namespace.to_owned(),
                topics: std::collections::BTreeMap::new(),
                partitions: None,
            };
            (routing, HealthHandle::new())
        });
        outbox.inner.store_app_routing(&first.0).await;
        outbox.inner.store_app_routing(&second.0).await;
        for ((routing, health), is_healthy) in [
            (&first, false),
            (&second, false),
            (&first, false),
            (&first, true),
        ] {
            outbox.inner.compare_routing(routing, health).await.unwrap();
            assert_eq!(health.get().is_healthy(), is_healthy, "{}", health.get());
        }
        assert_eq!(
            outbox.operations().stored_routing().await.unwrap(),
            Some(first.0)
        );
    }
}
