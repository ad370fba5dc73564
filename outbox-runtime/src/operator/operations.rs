//! All operations of operators, whatever the database. Start with [`Operations`].

mod message_ref;

use std::sync::Arc;

pub use self::message_ref::MessageRef;
pub use super::error::OperationError;
pub use super::inspect::Pause;
pub use super::mode::Mode;
pub use super::move_consumer::MoveReport;
pub use super::pause::PauseReport;
use super::sagas::ChangeSaga;
use crate::service::{Service, store_read};
use crate::store::{Backend, Error, Migration};
use crate::unit_of_work::Outbox;

impl<DB: Backend> Outbox<DB> {
    /// Returns a handle to this outbox whose type does not name the database, for tools such as the `outbox` command.
    pub fn operations(&self) -> Operations {
        Operations {
            service: self.inner.service.clone(),
            outbox: Arc::new(self.clone()),
        }
    }
}

/// The outbox of a service on any database, from [`Outbox::operations`].
///
/// A tool can keep the services of different databases in one list, and needs no type parameters. A change with a
/// [`Mode`] has a dry run. Each method fails if the database does, or if an argument is out of its range. One that only
/// reads is cancel safe. One that refers to another item has the errors and the cancel safety of that item.
///
/// ```
/// use outbox_runtime::dead_letters::Note;
/// use outbox_runtime::operations::{Mode, Operations};
/// use outbox_runtime::saga::{SagaAction, SagaFilter};
///
/// async fn compensate_overdue(outbox: &Operations) -> Result<(), Box<dyn std::error::Error>> {
///     let action = SagaAction::Compensate;
///     let note = Note::new("ada", "the warehouse has closed")?;
///     for saga in outbox.list_sagas(&SagaFilter::new().overdue(), None, 100).await? {
///         let name = &saga.saga;
///         let id = &saga.id;
///         let report = outbox.change_saga(name, id, &action, Mode::DryRun).await?;
///         if report.unhandled.is_empty() {
///             outbox.change_saga(name, id, &action, Mode::Apply(note.clone())).await?;
///         }
///     }
///     Ok(())
/// }
/// ```
#[derive(Debug, Clone)]
pub struct Operations {
    pub(crate) service: Service,
    pub(super) outbox: Arc<dyn ChangeSaga>,
}

impl Operations {
    /// The service's name.
    pub fn service(&self) -> &str {
        self.service.name()
    }

    /// The name in texts for people. For `default`, which a tool uses if it has only a URL, it is the name in the tables.
    pub async fn shown_name(&self) -> String {
        self.shown_name_for(self.service()).await
    }

    /// `name` is the one that the tool has given to the service.
    pub(super) async fn shown_name_for(&self, name: &str) -> String {
        let stored = match name {
            "default" => store_read!(
                self.service,
                "reading the service's name",
                stored_service_names()
            ),
            _ => Ok(Vec::new()),
        };
        // The next read reports a failure.
        let first = stored.unwrap_or_default().into_iter().next();
        first.unwrap_or_else(|| name.to_owned())
    }

    /// See [`Outbox::migrate`].
    pub async fn migrate(&self) -> Result<(), Error> {
        self.service.migrate().await
    }

    /// See [`Outbox::check_migrations`].
    pub async fn check_migrations(&self) -> Result<(), Error> {
        self.service.store.check_migrations().await
    }

    /// See [`Outbox::missing_migrations`].
    pub async fn missing_migrations(&self) -> Result<Vec<Migration>, Error> {
        self.service.store.missing_migrations().await
    }
}
