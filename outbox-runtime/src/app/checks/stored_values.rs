//! Decodes some of the states and payloads that wait for days. Otherwise, a changed type would cause dead letters long
//! after its deployment.
//!
//! A failure is a warning and not an error, because another release may read them.

use std::collections::BTreeMap;
use std::panic::catch_unwind;

use crate::error::error_text;
use crate::operator::check::payloads::{Program, Table};
use crate::saga::definition::SagaRegistration;
use crate::service::Service;
use crate::store::inspect::payloads::StoredPayload;
use crate::store::{ConsumerList, Error, SAGA_PLACE, Sample};

const PANIC: &str = "its `Deserialize` or its upcast panics";

/// # Errors
/// If the database can't be read.
pub(in crate::app) async fn warn_about_stored_values(service: &Service) -> Result<(), Error> {
    let samples = service
        .store
        .waiting_samples(&mut *service.acquire().await?)
        .await;
    let samples = samples.map_err(Error::database("checking stored states and payloads"))?;
    let (program, mut failures) = (Program::new(&[]), BTreeMap::new());
    for sample in &samples {
        let problem = match sample.place == SAGA_PLACE {
            true => {
                catch_unwind(|| state_problem(sample)).unwrap_or_else(|_| Some(PANIC.to_owned()))
            }
            false => payload_problem(&program, sample),
        };
        if let Some(reason) = problem {
            failures
                .entry((&*sample.place, &*sample.name, sample.version))
                .or_insert(reason);
        }
    }
    for ((place, name, version), reason) in failures {
        let what = match place {
            SAGA_PLACE => "running sagas have a state".to_owned(),
            _ => format!("{place} events have a payload"),
        };
        tracing::warn!(
            name,
            version,
            "{what} that this program can't read, so they will become dead letters: {reason}; increase `version`, and \
             add the former type with `upcast_from`"
        );
    }
    Ok(())
}

/// The check of the running sagas reports an unknown saga or version.
fn state_problem(sample: &Sample) -> Option<String> {
    let mut sagas = SagaRegistration::all();
    let saga = sagas.find(|saga| saga.name == sample.name && saga.decodes(sample.version))?;
    let error = (saga.decode)(sample.version, &sample.json).err()?;
    Some(error_text::of_error(&error))
}

/// Another check reports an unknown event.
fn payload_problem(program: &Program<'_>, sample: &Sample) -> Option<String> {
    let row = StoredPayload {
        id: 0,
        event_type: sample.name.clone(),
        version: sample.version,
        consumer: None,
        payload: Some(sample.json.clone().into_bytes()),
    };
    let checked = program.check(Table::Scheduled, &row, &ConsumerList::default());
    let (_, reason) = checked.err().filter(|_| program.knows(&sample.name))?;
    Some(reason)
}
