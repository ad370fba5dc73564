use super::report::{HistoryEntry, SagaDetails, SagaSummary};
use crate::operator::dead_letters::ParkedFilter;
use crate::operator::operations::{OperationError, Operations};
use crate::service::{Service, store_read};
use crate::store::{Backend, Error, ParkedMessage, ParkedState, SagaFilter, SagaRow};
use crate::unit_of_work::Outbox;

const MAX_LIMIT: u32 = 1_000;
const READING: &str = "reading sagas";

impl<DB: Backend> Outbox<DB> {
    /// Lists and repairs sagas.
    pub fn sagas(&self) -> Sagas {
        Sagas {
            operations: self.operations(),
        }
    }
}

/// Lists and repairs sagas, from [`Outbox::sagas`]. The program does not need their code.
///
/// ```
/// use outbox_runtime::dead_letters::Note;
/// use outbox_runtime::prelude::*;
/// use outbox_runtime::saga::{SagaAction, SagaFilter};
///
/// async fn repair<DB: Backend>(outbox: &Outbox<DB>) -> Result<(), Box<dyn std::error::Error>> {
///     let sagas = outbox.sagas();
///     for saga in sagas.list(&SagaFilter::new().overdue(), None, 100).await? {
///         println!("{:?}", sagas.show(&saga.saga, &saga.id).await?.history);
///     }
///     let name = "ordering.fulfilment";
///     let action = SagaAction::Compensate;
///     println!("would raise {:?}", sagas.dry_run(name, "17", &action).await?.raised);
///     sagas.apply(name, "17", &action, Note::new("ada", "the warehouse has closed")?).await?;
///     Ok(())
/// }
/// ```
///
/// # Cancel safety
/// All methods are cancel safe. A change is one transaction.
#[derive(Debug, Clone)]
pub struct Sagas {
    pub(super) operations: Operations,
}

impl Sagas {
    /// Lists up to `limit` sagas by name and id. For the next page, pass the last one as `after`.
    ///
    /// # Errors
    /// [`OperationError`] if `limit` is not between 1 and 1,000, or if the database fails.
    pub async fn list(
        &self,
        filter: &SagaFilter,
        after: Option<&SagaSummary>,
        limit: u32,
    ) -> Result<Vec<SagaSummary>, OperationError> {
        self.operations.list_sagas(filter, after, limit).await
    }

    /// Returns a saga with its state, its history and its parked events.
    ///
    /// # Errors
    /// [`OperationError`] if the saga is unknown, or if the database fails.
    pub async fn show(&self, saga: &str, id: &str) -> Result<SagaDetails, OperationError> {
        self.operations.show_saga(saga, id).await
    }
}

impl Operations {
    /// See [`Sagas::list`](crate::saga::Sagas::list).
    pub async fn list_sagas(
        &self,
        filter: &SagaFilter,
        after: Option<&SagaSummary>,
        limit: u32,
    ) -> Result<Vec<SagaSummary>, OperationError> {
        Error::check_range("limit", limit, MAX_LIMIT)?;
        let after = after.map(|last| SagaRow::key_of(&last.saga, &last.id));
        let after = after.transpose()?.unwrap_or_default();
        let rows = store_read!(
            self.service,
            READING,
            list_sagas(filter, &after, limit.into())
        )?;
        Ok(rows.iter().map(SagaSummary::new).collect())
    }

    /// See [`Sagas::show`](crate::saga::Sagas::show).
    pub async fn show_saga(&self, saga: &str, id: &str) -> Result<SagaDetails, OperationError> {
        let mut details = self
            .service
            .saga_details(self.find_saga(saga, id).await?)
            .await?;
        details.parked_events = self.parked_saga_events(saga, id).await?;
        Ok(details)
    }

    /// Returns up to 1,000 events and timeouts of a saga that are parked in this database, or were discarded there.
    ///
    /// The saga can belong to another service. A compensation among them has not had its effect, whatever the saga's
    /// status.
    pub async fn parked_saga_events(
        &self,
        saga: &str,
        id: &str,
    ) -> Result<Vec<ParkedMessage>, OperationError> {
        let filter = ParkedFilter::new().states(ParkedState::ALL);
        let filter = filter
            .aggregate_type(saga.replace('\0', "\u{fffd}"))
            .aggregate_id(id.replace('\0', "\u{fffd}"));
        Ok(self.list_messages(&filter, None, MAX_LIMIT).await?.messages)
    }

    pub(super) async fn find_saga(&self, saga: &str, id: &str) -> Result<SagaRow, OperationError> {
        let row = store_read!(
            self.service,
            READING,
            find_saga(&SagaRow::key_of(saga, id)?)
        )?;
        row.ok_or_else(|| not_found(saga, id))
    }
}

impl Service {
    /// The details without the parked events.
    pub(crate) async fn saga_details(&self, row: SagaRow) -> Result<SagaDetails, Error> {
        let history = store_read!(self, READING, saga_history(&row, MAX_LIMIT.into()))?;
        Ok(SagaDetails {
            summary: SagaSummary::new(&row),
            state: row.state,
            history: history.into_iter().rev().map(HistoryEntry::new).collect(),
            parked_events: Vec::new(),
        })
    }
}

pub(super) fn not_found(saga: &str, id: &str) -> OperationError {
    OperationError::NotFound(format!(
        "unknown saga {saga} {id:?}; use a name and an id from the list of sagas"
    ))
}
