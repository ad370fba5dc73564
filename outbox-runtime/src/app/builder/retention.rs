//! The retention of an app at startup.

use std::time::Duration;

use super::Setup;
use crate::error::problem::Problem;
use crate::handler::HandlerRegistration;
use crate::retention::{Ages, CleanerPart, Declaration, Retention};
use crate::saga::messages::TIMEOUT_EVENT;
use crate::service::store_read;
use crate::store::Error;

const DEFAULT_AGE: Duration = Duration::from_hours(30 * 24);
/// Each pass executes some statements, even if there is nothing to remove.
pub(super) const DEFAULT_INTERVAL: Duration = Duration::from_secs(3_600);

impl Setup {
    /// Checks the names of `inbox_of`. With a misspelt one, the keys would have the short lifetime.
    pub(super) async fn check_long_keys(&self) -> Result<Vec<Problem>, Error> {
        let names = Vec::from_iter(self.retention.iter().flat_map(Retention::long_consumers));
        if names.is_empty() {
            return Ok(Vec::new());
        }
        let list = store_read!(
            self.service,
            "reading the list of consumers",
            consumer_list()
        )?;
        // A web process without the handlers can start before the first worker.
        let can_know = list.group.is_some() || HandlerRegistration::all().next().is_some();
        let problem = |name: &String| {
            let own = Vec::from_iter(HandlerRegistration::all().filter(|one| one.consumer == name));
            let stored = list.names.stored(name);
            let has_more_rows = list.has(stored, TIMEOUT_EVENT)
                || own
                    .iter()
                    .any(|one| one.after.is_some() || one.event_type == TIMEOUT_EVENT);
            let reason = if has_more_rows {
                "is a saga or has an external call; remove it there, and raise `inbox` instead"
            } else if can_know && own.is_empty() && !list.knows(stored) {
                "is unknown; use the `consumer` of a handler, or start its worker first"
            } else {
                return None;
            };
            Some(Problem::new(format!(
                "the consumer {name:?} in the retention's `inbox_of` {reason}"
            )))
        };
        Ok(names.into_iter().filter_map(problem).collect())
    }

    /// Stores a declared retention, and logs that of the service.
    pub(super) async fn start_retention(
        &self,
        was_format_1: bool,
    ) -> (CleanerPart, Option<Declaration>) {
        let (retention, ages) = match &self.retention {
            Some(own) => (own.clone(), Ages::Declared),
            // The programs of format 1 rely on inbox keys that are never deleted.
            None if was_format_1 => (Retention::new().interval(DEFAULT_INTERVAL), Ages::Default),
            None => (
                Retention::for_age(DEFAULT_AGE)
                    .keep_keys_without_message_id()
                    .interval(DEFAULT_INTERVAL),
                Ages::Default,
            ),
        };
        let declaration = match ages {
            Ages::Declared => Some(Declaration::make(&self.service, &retention).await),
            _ => None,
        };
        let mut cleaner = CleanerPart::new(self.service.clone(), retention);
        (cleaner.health, cleaner.ages) = (self.health.clone(), ages);
        // Each pass reads it again, and reports a failure.
        let _ = cleaner.current().await;
        (cleaner, declaration)
    }
}
