//! Reads all running sagas, and all events that wait, in pages. They are those of all tenants.

use std::panic::{AssertUnwindSafe, catch_unwind};

use super::payloads::{Problem, Program, Table};
use crate::domain::InvalidValue;
use crate::saga::definition::SagaRegistration;
use crate::service::{Service, store_read};
use crate::store::inspect::payloads::StoredPayload;
use crate::store::{ConsumerList, Error, SagaFilter, SagaRow, SagaStatus};
use crate::unit_of_work::Section;

const CHECKING: &str = "checking stored sagas and events";
const SAGAS_PER_PAGE: i64 = 100;

/// In the order in which an event can move.
const EVENT_TABLES: [(Table, &str, &str); 3] = [
    (Table::Recurring, "outbox_recurring", "recurring events"),
    (Table::Scheduled, "outbox_scheduled", "scheduled events"),
    (Table::Parked, "outbox_parked_message", "parked messages"),
];

struct Check<'a> {
    service: &'a Service,
    program: &'a Program<'a>,
    list: ConsumerList,
}

/// Returns a section for each table.
pub(super) async fn check(service: &Service, program: &Program<'_>) -> Result<Vec<Section>, Error> {
    let list = async { store_read!(service, CHECKING, consumer_list()) };
    let list = service.unless_lost(CHECKING, list).await?;
    let check = Check {
        service,
        program,
        list,
    };
    let mut sections = vec![check.sagas().await?];
    for (table, name, rows) in EVENT_TABLES {
        sections.push(check.events(table, Section::new(name, rows)).await?);
    }
    Ok(sections)
}

impl Check<'_> {
    async fn events(&self, table: Table, mut section: Section) -> Result<Section, Error> {
        let mut before = i64::MAX;
        loop {
            let page =
                async { store_read!(self.service, CHECKING, payload_page(table.as_str(), before)) };
            let page = self.service.unless_lost(CHECKING, page).await?;
            let Some(last) = page.last() else {
                return Ok(section);
            };
            before = last.id;
            for row in page.iter().filter(|row| !self.program.skips(row)) {
                section.checked += 1;
                if let Err(problem) = self.program.check(table, row, &self.list) {
                    section.add(describe(problem), 1, Some(row.id.to_string()));
                }
            }
        }
    }

    async fn sagas(&self) -> Result<Section, Error> {
        let mut section = Section::new("inbox_saga", "running sagas");
        let (running, mut after) = (SagaFilter::new().status(SagaStatus::Running), String::new());
        loop {
            let page = async {
                store_read!(
                    self.service,
                    CHECKING,
                    list_sagas(&running, &after, SAGAS_PER_PAGE)
                )
            };
            let page = self.service.unless_lost(CHECKING, page).await?;
            let Some(last) = page.last() else {
                return Ok(section);
            };
            after.clone_from(&last.key);
            for row in page
                .iter()
                .filter(|row| !self.program.is_ignored(&row.saga))
            {
                section.checked += 1;
                let checked = catch_unwind(AssertUnwindSafe(|| self.saga(row)));
                if let Err(cause) =
                    checked.unwrap_or_else(|_| Err("a decoder or an upcast panics".to_owned()))
                {
                    section.add(format!("{}: {cause}", row.saga), 1, Some(row.id.clone()));
                }
            }
        }
    }

    /// Returns the first reason why this program can't continue a saga.
    fn saga(&self, row: &SagaRow) -> Result<(), String> {
        let known = SagaRegistration::all().find(|known| known.name == row.saga).ok_or(
            "this program has no such saga; keep it until these have ended, or ignore it if another program runs it",
        )?;
        let version = row.state_version;
        if !known.decodes(version) {
            return Err(format!(
                "this program has no type for the state v{version}; add it with `upcast_from`"
            ));
        }
        let invalid = |what: &str, mut error: InvalidValue, remedy: &str| {
            error.hide_indexes();
            format!("{what} can't be decoded: {error}; {remedy}")
        };
        let upcast = "increase `version`, and add the former struct with `upcast_from`";
        (known.decode)(version, &row.state).map_err(|error| invalid("the state", error, upcast))?;
        let keep = "keep the type of the id until these sagas have ended";
        let id =
            (known.id_text)(&row.progress.id).map_err(|error| invalid("the id", error, keep))?;
        // The stored text has no NUL, and can begin with a tenant.
        let prefix = row.id.strip_suffix(&id.replace('\0', "\u{fffd}"));
        if !prefix.is_some_and(|prefix| prefix.is_empty() || self.service.tenants.is_some()) {
            return Err(format!(
                "the id is not normalized, so events miss the saga; {keep}"
            ));
        }
        let mut timeouts = row.progress.timeouts.iter().map(|timeout| &timeout.name);
        if let Some(name) = timeouts.find(|name| known.timeout(name).is_none()) {
            return Err(format!(
                "this program has no timeout `{name}`; name it in `renamed_from`"
            ));
        }
        for undo in &row.progress.undos {
            let event = StoredPayload {
                id: 0,
                event_type: undo.event_type.to_string(),
                version: undo.schema_version,
                consumer: None,
                payload: Some(undo.payload.clone().into_bytes()),
            };
            if !self.program.skips(&event) {
                let checked = self.program.check(Table::Scheduled, &event, &self.list);
                checked.map_err(|problem| format!("the compensation {}", describe(problem)))?;
            }
        }
        Ok(())
    }
}

fn describe((problem, reason): (Problem, String)) -> String {
    let (_, remedy) = problem.code_and_remedy();
    let (event_type, version) = (problem.event_type.escape_debug(), problem.version);
    format!("{event_type} v{version}: {reason}; {remedy}")
}
