use serde::Serialize;

use super::error::{DeadLetterError, READING};
use super::messages::{DeadLetters, MAX_COUNT};
use super::report::Outcome;
use super::run::Selection;
use super::search::Search;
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
    /// What would happen to the first 20.
    pub sample: Vec<Outcome>,
    /// The selection for the real run. A filter leaves out messages that are parked or become dead after the preview.
    #[serde(skip)]
    pub selection: Selection,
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
        mut selection: Selection,
    ) -> Result<Preview, DeadLetterError> {
        let selected = if let Some(ids) = &selection.ids {
            ids.len() as u64
        } else {
            let store = &self.outbox.inner.store;
            let now = store
                .current_time(&mut *self.outbox.connection().await?)
                .await
                .map_err(Error::database(READING))?;
            selection.filter.criteria.as_of = Some(now);
            Search::new(&self.outbox, &selection.filter, i64::MIN)?
                .count(MAX_COUNT.into())
                .await?
        };
        let mut run = self.dry_run(action, selection.clone()).chunk_size(SAMPLE);
        let sample = run
            .next_chunk()
            .await?
            .map(|chunk| chunk.outcomes)
            .unwrap_or_default();
        Ok(Preview {
            action,
            selected,
            sample,
            selection,
        })
    }
}
