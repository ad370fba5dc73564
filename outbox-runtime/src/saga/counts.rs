use serde::Serialize;

use crate::service::{Service, store_read};
use crate::store::Error;

const MAX_COUNTED: i64 = 10_000;

/// The number of sagas with one name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct SagaCount {
    /// The `consumer` name of the saga.
    pub saga: String,
    /// Running sagas, including overdue ones.
    pub running: u64,
    /// Overdue sagas.
    pub overdue: u64,
}

impl SagaCount {
    pub(crate) fn new((saga, running, overdue): (String, i64, i64)) -> Self {
        Self {
            saga,
            running: running.unsigned_abs(),
            overdue: overdue.unsigned_abs(),
        }
    }
}

impl Service {
    /// Counts the sagas of each name that has running ones.
    pub(crate) async fn saga_counts(&self) -> Result<Vec<SagaCount>, Error> {
        let rows = store_read!(self, "reading sagas", count_sagas(MAX_COUNTED))?;
        Ok(rows.into_iter().map(SagaCount::new).collect())
    }
}
