//! What `trace` and `reconcile` share.

use std::time::Duration;

use anyhow::Result;
use futures_util::future::join_all;
use outbox_runtime::inspect::{Services, UnreachableService};

use crate::database::Database;
use crate::errors::explain;
use crate::output::{Severity, Text};
use crate::session::Session;

pub(crate) const MAY_BE_DUPLICATE: &str = "It can also be a skipped duplicate: only the service's own program can check the handler's key.";

#[derive(clap::Args)]
pub(crate) struct ServicesArgs {
    /// The time that an event may need to reach a consumer; after it, the event counts as missing
    #[arg(long, value_name = "AGE", default_value = "1m", value_parser = crate::args::parse_duration)]
    grace: Duration,
}

impl ServicesArgs {
    pub(crate) async fn open(&self, session: &Session) -> Result<Services> {
        let (databases, mut services) = (session.databases()?, Services::new().grace(self.grace));
        let results = join_all(databases.iter().map(Database::open)).await;
        for (Database { name, .. }, result) in databases.iter().zip(results) {
            match result {
                Ok(outbox) => services.add(name, outbox),
                Err(error) => services.add_unreachable(name, explain(&error)),
            }
        }
        Ok(services)
    }
}

pub(crate) fn write_unreachable(text: &mut Text, services: &[UnreachableService]) {
    for UnreachableService { service, error, .. } in services {
        text.verdict(
            Severity::Critical,
            format!("Incomplete without {service}: {error}"),
        );
    }
}

pub(crate) const fn severity(
    unreachable: &[UnreachableService],
    needs_attention: bool,
) -> Severity {
    match (unreachable, needs_attention) {
        ([], false) => Severity::Ok,
        ([], true) => Severity::Warning,
        _ => Severity::Critical,
    }
}
