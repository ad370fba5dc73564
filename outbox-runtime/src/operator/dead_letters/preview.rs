use serde::Serialize;
use time::OffsetDateTime;

use super::error::{DeadLetterError, READING};
use super::messages::{DeadLetters, MAX_COUNT};
use super::report::Outcome;
use super::run::{RunState, Selection};
use super::search::Search;
use crate::operator::mode::Mode;
use crate::service::Service;
use crate::store::{Backend, Error, OperatorAction};

const SAMPLE: u32 = 20;

/// The result of [`DeadLetters::preview`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Preview {
    /// Requeue or discard.
    pub action: OperatorAction,
    /// The number of selected messages. Those of a filter are counted up to [`MAX_COUNT`].
    pub selected: u64,
    /// Whether a [bounded](super::ParkedFilter::bounded) search ended early, so that the real run can select more.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_partial: bool,
    /// What would happen to the first 20.
    pub sample: Vec<Outcome>,
    /// The selection for the real run. A filter leaves out messages that are parked or become dead after the preview.
    #[serde(skip)]
    pub selection: Selection,
    /// For a filter, the database's time of the preview. With [`as_of`](super::ParkedFilter::as_of), another process
    /// can make the same selection.
    #[serde(skip)]
    pub as_of: Option<OffsetDateTime>,
}

impl<DB: Backend> DeadLetters<DB> {
    /// Counts the messages, and makes a [dry run](Self::dry_run) of the first ones.
    ///
    /// # Errors
    /// [`DeadLetterError`] if an argument is invalid or the database fails.
    ///
    /// # Cancel safety
    /// Cancel safe: it changes nothing.
    pub async fn preview(
        &self,
        action: OperatorAction,
        selection: Selection,
    ) -> Result<Preview, DeadLetterError> {
        self.outbox.inner.preview_messages(action, selection).await
    }
}

impl Service {
    pub(crate) async fn preview_messages(
        &self,
        action: OperatorAction,
        mut selection: Selection,
    ) -> Result<Preview, DeadLetterError> {
        let (selected, is_partial) = if let Some(ids) = &selection.ids {
            (ids.len() as u64, false)
        } else {
            let store = &*self.store;
            let now = store
                .current_time(&mut *self.connection().await?)
                .await
                .map_err(Error::database(READING))?;
            selection.filter.criteria.as_of = Some(now);
            let filter = &selection.filter;
            let mut search = Search::new(self, filter, i64::MIN)?.bounded(filter.is_bounded);
            let count = search.count(MAX_COUNT.into()).await?;
            let has_stopped = search.stopped_at().is_some();
            (count, has_stopped && count < u64::from(MAX_COUNT))
        };
        let mut run = RunState::new(self, action, selection.clone(), Mode::DryRun);
        run.chunk = SAMPLE;
        let chunk = match selected {
            0 => None,
            _ => run.next_chunk().await?,
        };
        let sample = chunk.map(|chunk| chunk.outcomes).unwrap_or_default();
        Ok(Preview {
            action,
            selected,
            is_partial,
            sample,
            as_of: selection.filter.criteria.as_of,
            selection,
        })
    }
}
