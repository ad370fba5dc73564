//! Decodes some of the states and payloads that wait for days. Otherwise, a changed type would cause dead letters long
//! after its deployment.
//!
//! A failure is a warning and not an error, because another release may read them.

use std::collections::BTreeMap;
use std::panic::catch_unwind;

use crate::error::error_text;
use crate::handler::{EventDecoder, HandlerRegistration};
use crate::saga::definition::SagaRegistration;
use crate::service::Service;
use crate::store::{Error, SAGA_PLACE, Sample};

const PANIC: &str = "its `Deserialize` or its upcast panics";

/// # Errors
/// If the database can't be read.
pub(in crate::app) async fn warn_about_stored_values(service: &Service) -> Result<(), Error> {
    let samples = service
        .store
        .waiting_samples(&mut *service.acquire().await?)
        .await;
    let samples = samples.map_err(Error::database("checking stored states and payloads"))?;
    let mut failures = BTreeMap::new();
    for sample in &samples {
        let check = || match sample.place == SAGA_PLACE {
            true => state_problem(sample),
            false => payload_problem(sample),
        };
        if let Some(reason) = catch_unwind(check).unwrap_or_else(|_| Some(PANIC.to_owned())) {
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

fn payload_problem(sample: &Sample) -> Option<String> {
    let handlers = HandlerRegistration::all().filter(|handler| handler.event_type == sample.name);
    let handlers = handlers.map(|handler| (handler.accepts(sample.version), handler.decode));
    let types = EventDecoder::all().filter(|event| event.name == sample.name);
    let types = types.map(|event| (event.versions.contains(&sample.version), event.decode));
    let decoders: Vec<_> = handlers.chain(types).collect();
    let mut accepting = decoders.iter().filter(|(accepts, _)| *accepts).peekable();
    if accepting.peek().is_none() {
        return (!decoders.is_empty()).then(|| "no type has its version".to_owned());
    }
    let error = accepting.find_map(|(_, decode)| decode(sample.version, &sample.json).err())?;
    Some(error_text::of_error(&error))
}
