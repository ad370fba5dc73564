//! Finds the tables of this service that another schema or prefix would leave behind.

use super::{CHECKING, Change};
use crate::service::{Service, store_read};
use crate::store::{Error, Names};

/// For a service whose own tables are missing or unused.
pub(super) async fn left_behind(service: &Service) -> Result<Option<Change>, Error> {
    for (schema, prefix, is_near) in store_read!(service, CHECKING, other_outboxes())? {
        // A `search_path` separates copies of a service on purpose.
        let is_copy = service.names().schema().is_none() && schema.is_some() && !is_near;
        let Some(names) = Names::new(schema.as_deref(), &prefix)
            .ok()
            .filter(|_| !is_copy)
        else {
            continue;
        };
        let other = service.beside(&names);
        // A role need not be able to read the tables of other services.
        let owners = match store_read!(other, CHECKING, stored_service_names()) {
            Err(error) if !error.is_transient() => continue,
            owners => owners?,
        };
        if owners.iter().any(|name| name == service.name()) {
            let text = format!(
                "the service `{}` has its outbox in {}, so a second one would leave its waiting events, keys and sagas \
                 behind; give each of its programs the former `schema` and `prefix`",
                service.name(),
                names.qualified("outbox_message"),
            );
            let id = "second outbox".to_owned();
            return Ok(Some(Change { id, text }));
        }
    }
    Ok(None)
}
