//! Warnings at startup. They are not errors, because another release may continue these sagas.

use std::time::Duration;

use tracing::warn;

use super::definition::SagaRegistration;
use super::raised::has_lost_handlers;
use crate::handler::HandlerRegistration;
use crate::service::Service;
use crate::store::{ConsumerList, Error, PIVOT, SagaFilter, SagaStatus};

/// Maximum number of running sagas to check.
const MAX_CHECKED: i64 = 100_000;
/// How much later than its stored time an instance can have had a handler.
const SEEN_INTERVAL: Duration = Duration::from_hours(1);
const CHECKING: &str = "checking the running sagas";

/// Warns about running sagas that can't continue.
pub(crate) async fn warn_about_sagas(service: &Service) -> Result<(), Error> {
    let (mut connection, store) = (service.connection().await?, &*service.store);
    let kinds = store
        .saga_kinds(&mut *connection, MAX_CHECKED)
        .await
        .map_err(Error::database(CHECKING))?;
    if kinds.is_empty() {
        return Ok(());
    }
    let list = store
        .consumer_list(&mut *connection)
        .await
        .map_err(Error::database(CHECKING))?;
    if kinds.iter().map(|(.., count)| count).sum::<i64>() >= MAX_CHECKED {
        tracing::info!("the check at startup covers only {MAX_CHECKED} running sagas");
    }
    for (saga, version, timeouts, count) in kinds {
        for problem in find_problems(&list, &saga, version, &timeouts) {
            warn!(saga, count, "running sagas can't continue: {problem}");
        }
    }
    let undos = store
        .saga_undos(&mut *connection, MAX_CHECKED)
        .await
        .map_err(Error::database(CHECKING))?;
    for (saga, event_type, count) in undos {
        if let Some(problem) = find_undo_problem(&list, &saga, &event_type) {
            warn!(
                saga,
                event_type, count, "running sagas have stored a compensation, but {problem}"
            );
        }
    }
    for (saga, event_type, unseen_for) in removed_methods(&list) {
        // Only sagas that started while the method existed can wait for its event.
        let filter = SagaFilter::new().saga(saga).status(SagaStatus::Running);
        let filter = filter.older_than(unseen_for.saturating_sub(SEEN_INTERVAL));
        let older = store.list_sagas(&mut *connection, &filter, "", 1).await;
        // An invalid row must not prevent the start.
        if older.is_ok_and(|older| !older.is_empty()) {
            warn!(
                saga,
                event_type,
                "running sagas may wait for an event that has no method in this program; if you renamed it, keep a \
                 method for its former name until they have ended"
            );
        }
    }
    Ok(())
}

fn find_undo_problem(list: &ConsumerList, saga: &str, event_type: &str) -> Option<&'static str> {
    let known = SagaRegistration::all().find(|known| known.name == saga)?;
    if !known.knows_event(event_type) {
        return Some(
            "this program has no such event; keep its type and its handler until they have ended",
        );
    }
    has_lost_handlers(list, event_type).then_some(
        "its handlers in this service have ended; keep one until the sagas have ended, unless another service has it",
    )
}

/// The events for which another release of a saga had a method, with the time since an instance last had it.
fn removed_methods(list: &ConsumerList) -> Vec<(&str, &str, Duration)> {
    let removed = list.handlers.iter().filter(|handler| {
        let key = &handler.key;
        SagaRegistration::all().any(|saga| saga.name == key.consumer)
            && HandlerRegistration::all()
                .all(|own| own.consumer != key.consumer || own.event_type != key.event_type)
    });
    removed
        .map(|one| (&*one.key.consumer, &*one.key.event_type, one.unseen_for))
        .collect()
}

fn find_problems(list: &ConsumerList, saga: &str, version: i64, timeouts: &str) -> Vec<String> {
    let Some(known) = SagaRegistration::all().find(|known| known.name == saga) else {
        let runs = list
            .current()
            .any(|handler| handler.is_running && handler.key.consumer == saga);
        let problem =
            "no running program has this saga; deploy it, or end them with `outbox sagas`";
        return (!runs).then(|| problem.to_owned()).into_iter().collect();
    };
    let is_unknown = !u32::try_from(version).is_ok_and(|version| known.decodes(version));
    let state = is_unknown.then(|| format!("this program can't read the state v{version}; deploy a newer release, or add `upcast_from`"));
    let timeouts = timeouts
        .split_whitespace()
        .filter(|&name| name != PIVOT && known.timeout(name).is_none());
    let timeouts = timeouts.map(|name| {
        format!(
            "this program has no timeout `{name}`; deploy a newer release, or add `renamed_from`"
        )
    });
    state.into_iter().chain(timeouts).collect()
}
