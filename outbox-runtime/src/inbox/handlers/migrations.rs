use super::Handlers;
use crate::service::Service;
use crate::store::{Error, JOBS_MIGRATION, RATES_MIGRATION};

impl Handlers {
    /// Checks that the tables for `final_failure` and `rate_limit` exist, if a handler needs them.
    ///
    /// # Errors
    /// [`Error::NotMigrated`], or an error of the database.
    pub(crate) async fn check_migrations(&self, service: &Service) -> Result<(), Error> {
        let needed = if self.registrations().any(|one| one.has_final_failure()) {
            JOBS_MIGRATION
        } else if self.calls().any(|call| call.spacing.is_some()) {
            RATES_MIGRATION
        } else {
            return Ok(());
        };
        service.store.require_migration(needed).await
    }
}
