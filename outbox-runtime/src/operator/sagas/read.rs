use super::error::{MAX_LIMIT, SagasError, not_found};
use super::report::{HistoryEntry, SagaDetails, SagaSummary};
use crate::operator::dead_letters::{DeadLetterError, ParkedFilter};
use crate::service::{Service, store_read};
use crate::store::{Backend, Error, ParkedMessage, ParkedState, SagaFilter, SagaRow};
use crate::unit_of_work::Outbox;

const READING: &str = "reading sagas";

impl<DB: Backend> Outbox<DB> {
    /// Lists and repairs sagas.
    pub fn sagas(&self) -> Sagas<DB> {
        Sagas {
            outbox: self.clone(),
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
///     let (name, action) = ("ordering.fulfilment", SagaAction::Compensate);
///     println!("would raise {:?}", sagas.dry_run(name, "17", &action).await?.raised);
///     sagas.apply(name, "17", &action, Note::new("ada", "the warehouse has closed")?).await?;
///     Ok(())
/// }
/// ```
///
/// # Cancel safety
/// All methods are cancel safe. A change is one transaction.
#[derive(Debug)]
pub struct Sagas<DB: Backend> {
    pub(super) outbox: Outbox<DB>,
}

impl<DB: Backend> Sagas<DB> {
    /// Lists up to `limit` sagas by name and id. For the next page, pass the last one as `after`.
    ///
    /// # Errors
    /// [`SagasError`] if `limit` is not between 1 and 1,000, or if the database fails.
    pub async fn list(
        &self,
        filter: &SagaFilter,
        after: Option<&SagaSummary>,
        limit: u32,
    ) -> Result<Vec<SagaSummary>, SagasError> {
        self.outbox.inner.list_sagas(filter, after, limit).await
    }

    /// Returns a saga with its state, its history and its parked events.
    ///
    /// # Errors
    /// [`SagasError`] if the saga is unknown, or if the database fails.
    pub async fn show(&self, saga: &str, id: &str) -> Result<SagaDetails, SagasError> {
        self.outbox.inner.show_saga(saga, id).await
    }
}

impl Service {
    pub(crate) async fn list_sagas(
        &self,
        filter: &SagaFilter,
        after: Option<&SagaSummary>,
        limit: u32,
    ) -> Result<Vec<SagaSummary>, SagasError> {
        if !(1..=MAX_LIMIT).contains(&limit) {
            return Err(SagasError::Limit(limit));
        }
        let after = after.map(|last| SagaRow::key_of(&last.saga, &last.id));
        let after = after.transpose()?.unwrap_or_default();
        let rows = store_read!(self, READING, list_sagas(filter, &after, limit.into()))?;
        Ok(rows.iter().map(SagaSummary::new).collect())
    }

    pub(crate) async fn show_saga(&self, saga: &str, id: &str) -> Result<SagaDetails, SagasError> {
        let mut details = self.saga_details(self.find_saga(saga, id).await?).await?;
        details.parked_events = self.parked_saga_events(saga, id).await?;
        Ok(details)
    }

    pub(crate) async fn parked_saga_events(
        &self,
        saga: &str,
        id: &str,
    ) -> Result<Vec<ParkedMessage>, SagasError> {
        let filter = ParkedFilter::new().states(ParkedState::ALL);
        let filter = filter
            .aggregate_type(saga)
            .aggregate_id(id.replace('\0', "\u{fffd}"));
        match self.list_messages(&filter, None, MAX_LIMIT).await {
            Ok(page) => Ok(page.messages),
            Err(DeadLetterError::Store(error)) => Err(error.into()),
            Err(_) => Err(not_found(saga, id)),
        }
    }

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

    pub(super) async fn find_saga(&self, saga: &str, id: &str) -> Result<SagaRow, SagasError> {
        let row = store_read!(self, READING, find_saga(&SagaRow::key_of(saga, id)?))?;
        row.ok_or_else(|| not_found(saga, id))
    }
}
